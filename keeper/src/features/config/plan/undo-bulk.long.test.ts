import { expect, test } from 'vitest'
import { makeShop } from '../testing/shop.js'

const COUNT = 10_000

test('a change set of 10,000 configs is undone, and its revert ends all holds', async () => {
  const files = (n: number) =>
    Object.fromEntries(Array.from({ length: COUNT }, (_, at) => [`shop/r${at}.json`, `{"n":${n}}`]))
  const shop = makeShop()
  for (const n of [1, 2]) await shop.publish(files(n))
  const { deltas } = await shop.publisher.undo({
    changeSet: '',
    author: 'on-call',
    reason: 'a long reason. '.repeat(10),
  })
  expect(deltas).toHaveLength(COUNT)
  expect((await shop.publish(files(1))).files?.released).toHaveLength(COUNT)
})

import { expect, test } from 'vitest'
import { systemClock } from '../../../base/clock.js'
import { seededRandom } from '../../../base/testing/seeded-random.js'
import { compiled, makeShop } from '../testing/shop.js'
import { Publisher } from './publisher.js'

test.each([true, false])('the warnings of the access check reach the client (dry run: %s)', async (dryRun) => {
  const { member } = makeShop()
  const publisher = new Publisher({
    member,
    clock: systemClock,
    random: seededRandom(1),
    checkChange: () => ['one CA'],
  })
  const output = compiled({ 'push/room.yaml': 'n: 1' })
  const result = await publisher.publish({ source: 'git', action: 'apply', author: 'ops', reason: '', output, dryRun })
  expect(result.diagnostics).toMatchObject([{ severity: 'warning', message: 'one CA' }])
})

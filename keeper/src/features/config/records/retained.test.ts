import { expect, onTestFinished, test, vi } from 'vitest'
import { limits } from '../../../base/limits.js'
import { seededRandom } from '../../../base/testing/seeded-random.js'
import { historyRevisions } from '../../../model/history.js'
import { makeShop, type Shop } from '../testing/shop.js'

const random = seededRandom(3)
const words = (count: number) =>
  Array.from({ length: count }, () => Buffer.from(random.bytes(25)).toString('hex')).join('-')

const kept = (shop: Shop, name: string) => historyRevisions(shop.member.store, 'default', name).length

test('of a large value as many revisions are kept as fit, of a small one beside it all', async () => {
  // Room for six revisions of a value of 10 KB, whose file has the very same bytes.
  const limit = vi.spyOn(limits, 'historyBytesPerConfig', 'get').mockReturnValue(64 * 1024)
  onTestFinished(() => limit.mockRestore())
  const shop = makeShop()
  for (let revision = 0; revision < 10; revision++)
    await shop.publish({ 'push/room.json': JSON.stringify([words(200)]), 'push/common.json': `[${revision}]` })
  expect(kept(shop, 'push/room')).toBe(6)
  expect(kept(shop, 'push/common')).toBe(10)
})

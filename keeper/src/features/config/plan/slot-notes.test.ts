import { expect, test } from 'vitest'
import { readRole } from '../../../model/role.js'
import { makeShop } from '../testing/shop.js'

const others = { 'push/room.yaml': 'max: 1' }
const withRole = (text) => ({ ...others, '_keeper/roles/push/room.yaml': text })

test.each([
  ['its file', others, 1, 'keeps `slots: 1`'],
  ['its slots', withRole('away: 1'), undefined, 'all instances start'],
])('a role loses %s only by an approval', async (_, files, slots, words) => {
  const shop = makeShop()
  await shop.publish(withRole('slots: 1'))
  const { parked } = await shop.publish(files)
  expect(parked.guards).toEqual([{ kind: 'removes', message: expect.stringContaining(words) }])
  await shop.publisher.approve({ id: parked.id, author: 'ann', reason: '' })
  expect(readRole(shop.member.store, 'push/room').slots).toBe(slots)
})

test('the undo of a role file keeps its slots', async () => {
  const shop = makeShop()
  await shop.publish(others)
  await shop.publish(withRole('slots: 1'))
  expect(await shop.publisher.undo({ changeSet: '', author: 'ann', reason: '' })).toMatchObject({ changed: true })
  expect(readRole(shop.member.store, 'push/room').slots).toBe(1)
})

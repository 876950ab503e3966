import { describe, expect, test } from 'vitest'
import { readRecords } from '../../../model/read.js'
import { makeShop, type Shop } from '../testing/shop.js'

const room = (max: number) => ({ 'push/room.yaml': `max: ${max}\n` })
const by = { author: 'ann', reason: 'because' }
const request = (id: string) => ({ id, method: '/test' })
const told = (shop: Shop) => readRecords(shop.member.store, 'default', 'event').flatMap(({ record }) => record.entries)

/** Three revisions of push/room, which a process uses. */
async function shopWithRoom(): Promise<Shop> {
  const shop = makeShop()
  shop.enter('push', 'room', 'room-1')
  for (const max of [1, 2, 3]) await shop.publish(room(max))
  return shop
}

describe('a request that is repeated gets the first answer and changes nothing', () => {
  const tight = { share: 0.1, atLeast: 1 }
  test.each<[string, (shop: Shop) => Promise<unknown>]>([
    ['publish', (shop) => shop.publish(room(4), { request: request('publish') })],
    ['a publish that is parked', (shop) => shop.publish(room(4), { affected: tight, request: request('park') })],
    ['undo', (shop) => shop.publisher.undo({ ...by, changeSet: '', request: request('undo') })],
    [
      'rollback',
      (shop) => shop.publisher.rollback({ ...by, name: 'push/room', stepsBack: 1, request: request('rollback') }),
    ],
  ])('%s', async (_name, ask) => {
    const shop = await shopWithRoom()
    const first = await ask(shop)
    const revision = shop.member.store.revision('system')
    expect(await ask(shop)).toEqual(first)
    expect(shop.member.store.revision('system')).toBe(revision)
  })

  test('approve, release and reject', async () => {
    const shop = await shopWithRoom()
    await shop.publisher.undo({ ...by, changeSet: '' })
    const release = () => shop.publisher.release({ name: 'push/room', author: 'ann', request: request('release') })
    expect([await release(), await release()]).toEqual([true, true])
    for (const decision of ['approve', 'reject'] as const) {
      const { parked } = await shop.publish(room(decision === 'approve' ? 5 : 6), { affected: tight })
      const decide = () => shop.publisher[decision]({ ...by, id: parked?.id ?? '', request: request(decision) })
      const first = await decide()
      expect(await decide()).toEqual(first)
    }
    expect(shop.value('push/room')).toEqual({ max: 5 })
    expect(
      told(shop)
        .map(({ kind }) => kind)
        .filter((kind) => kind === 'released' || kind === 'rejected'),
    ).toEqual(['released', 'rejected'])
  })

  test('also when others published meanwhile, and when the first one was refused', async () => {
    const shop = await shopWithRoom()
    const ask = () => shop.publish(room(4), { request: request('before') })
    const first = await ask()
    await shop.publish(room(9))
    expect(await ask()).toEqual(first)
    expect(shop.value('push/room')).toEqual({ max: 9 })
    const foreign = { source: 'dir:b', ...by, request: request('refused') }
    const refused = await shop.publish(room(5), foreign).catch((error) => error)
    for (let times = 0; times < 2; times++) await shop.publisher.noteRefusal(foreign, refused)
    expect(told(shop).filter(({ kind }) => kind === 'refused')).toHaveLength(1)
    await expect(shop.publish(room(5), foreign)).rejects.toMatchObject({ code: refused.code, message: refused.message })
  })
})

test('an id that was used for another kind of request is refused', async () => {
  const shop = await shopWithRoom()
  await shop.publish(room(4), { request: request('same') })
  const other = { id: 'same', method: '/other' }
  await expect(shop.publisher.undo({ ...by, changeSet: '', request: other })).rejects.toMatchObject({
    code: 'E_INVALID_ARGUMENT',
  })
})

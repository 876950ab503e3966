import { expect, test } from 'vitest'
import { limits } from '../../../base/limits.js'
import { historyAt, historyRevisions } from '../../../model/history.js'
import { readNamespaces, readRecords } from '../../../model/read.js'
import { encodeRecord, recordKey } from '../../../model/records.js'
import { scopeOf } from '../../../runtime/testing/scope.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import { eventsAfter, surplusEvents } from '../../timeline/timeline.js'
import { longClock } from '../testing/long-clock.js'
import { makeShop, put, type Shop } from '../testing/shop.js'
import { Sweeper } from './sweeper.js'

/** A sweeper that has read the clock before. */
async function sweeperOf({ member }: Shop, shift = { aheadMs: 0 }): Promise<Sweeper> {
  const sweeper = new Sweeper({ member, clock: longClock(shift), surplusEvents })
  await sweeper.round(scopeOf(member))
  return sweeper
}
const room = (max: number) => ({ 'push/room.yaml': `max: ${max}\n` })

const day = 86_400_000

/** Gives the history of a config an older time than it has, but for its newest `young` revisions. */
function age(shop: Shop, namespace: string, name: string, young: number): void {
  const { store } = shop.member
  const revisions = historyRevisions(store, namespace, name)
  for (const revision of revisions.slice(0, revisions.length - young)) {
    const record = historyAt(store, namespace, name, revision)
    if (!record) throw new Error(`no r${revision}`)
    const old = { ...record, wallMs: record.wallMs - limits.historyAgeMs - 60_000 }
    put(shop.log, recordKey(namespace, 'history', name, revisionSuffix(revision)), encodeRecord('history', old))
  }
}

test('what is too old goes in every namespace: parked change sets, the timeline, the history', async () => {
  const shop = makeShop()
  const { store } = shop.member
  for (const namespace of ['default', 'staging']) {
    for (const max of [1, 2, 3, 4]) await shop.publish(room(max), { namespace })
    await shop.publish({ 'push/room.yaml': '{}\n' }, { namespace })
  }
  const left = (namespace: string) => [
    readRecords(store, namespace, 'pending').length,
    eventsAfter(store, namespace, 0).length,
    historyRevisions(store, namespace, 'push/room').length,
  ]
  expect(readNamespaces(store)).toEqual(['default', 'staging'])
  const sweep = async (days: number) => {
    const sweeper = await sweeperOf(shop, { aheadMs: days * day })
    await sweeper.round(scopeOf(shop.member))
    await sweeper.historyRound(scopeOf(shop.member))
    return [left('default'), left('staging')]
  }
  expect(await sweep(6)).toEqual([
    [1, 5, 4],
    [1, 5, 4],
  ])
  expect(await sweep(8)).toEqual([
    [0, 6, 4],
    [0, 6, 4],
  ])
  expect(await sweep(91)).toEqual([
    [0, 0, 2],
    [0, 0, 2],
  ])
})

test('nothing goes for its age while the clock is ahead of an earlier reading', async () => {
  const shop = makeShop()
  for (const max of [1, 2, 3, 4]) await shop.publish(room(max))
  const shift = { aheadMs: 0 }
  const sweeper = await sweeperOf(shop, shift)
  shift.aheadMs = 100 * day
  expect(await sweeper.historyRound(scopeOf(shop.member))).toBe(0)
  expect(await sweeper.historyRound(scopeOf(shop.member))).toBe(2)
})

test('what was written while the clock was behind is as young as what was written before it', async () => {
  const shop = makeShop()
  for (const max of [1, 2, 3, 4, 5]) await shop.publish(room(max))
  await shop.publish({ 'push/room.yaml': '{}\n' })
  const { store } = shop.member
  const [, second = 0] = historyRevisions(store, 'default', 'push/room')
  const record = historyAt(store, 'default', 'push/room', second)
  const [parked] = readRecords(store, 'default', 'pending')
  if (!record || !parked) throw new Error('no records')
  shop.remember('push/room', second, { ...record, wallMs: 0 })
  put(shop.log, parked.kv.key, encodeRecord('pending', { ...parked.record, wallMs: 0 }))
  const sweeper = await sweeperOf(shop)
  expect([await sweeper.round(scopeOf(shop.member)), await sweeper.historyRound(scopeOf(shop.member))]).toEqual([0, 0])
})

test('what is live and the value before it stay however old they are, of each name apart', async () => {
  const shop = makeShop()
  for (const max of [1, 2, 3]) await shop.publish({ ...room(max), 'push/room/deep.yaml': `max: ${max}\n` })
  for (const name of ['push/room', 'push/room/deep']) age(shop, 'default', name, 0)
  const live = shop.member.store.get('system', recordKey('default', 'config', 'push/room'))?.modRevision
  expect(await (await sweeperOf(shop)).historyRound(scopeOf(shop.member))).toBe(2)
  const kept = historyRevisions(shop.member.store, 'default', 'push/room')
  expect([kept.length, kept.at(-1)]).toEqual([2, live])
})

test('a leader of a former term takes nothing away', async () => {
  const shop = makeShop()
  for (const max of [1, 2, 3]) await shop.publish(room(max))
  age(shop, 'default', 'push/room', 0)
  await expect((await sweeperOf(shop)).historyRound(scopeOf(shop.member, 2))).rejects.toThrow('term 2 is over')
  expect(historyRevisions(shop.member.store, 'default', 'push/room')).toHaveLength(3)
})

test('more history than one page is swept page by page', async () => {
  const shop = makeShop()
  await shop.publish(room(1))
  const [revision = 0] = historyRevisions(shop.member.store, 'default', 'push/room')
  const record = historyAt(shop.member.store, 'default', 'push/room', revision)
  if (!record) throw new Error('no history')
  for (let at = 1; at <= 1_200; at++) shop.remember('push/other', at, { ...record, wallMs: 1 })
  expect(await (await sweeperOf(shop)).historyRound(scopeOf(shop.member))).toBe(1_198)
})

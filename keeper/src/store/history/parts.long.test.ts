import { expect, test } from 'vitest'
import { sinceVersion } from '../../base/cluster-versions.js'
import { limits } from '../../base/limits.js'
import { del, put, range, TestStore } from '../testing/memory-state.js'
import { isHistory } from './history-codec.js'

const KEYS = 10_500
const nameOf = (at) => `k/${String(at).padStart(6, '0')}`
const names = (count) => Array.from({ length: count }, (_, at) => nameOf(at))
const texts = (kvs) => kvs.map(({ key }) => `${Buffer.from(key)}`)

function storeOf(count, { value = 'v', lease = 0n } = {}) {
  const s = new TestStore()
  s.run({ kind: 'clusterVersion', version: sinceVersion.historyParts })
  if (lease) s.run({ kind: 'leaseGrant', keyspace: 'user', id: lease, ttlSeconds: 60 })
  const puts = names(count).map((key) => put(key, value, { lease }))
  while (puts.length > 0) s.txn({ success: puts.splice(0, 500) })
  return { s, before: s.store.revision('user') }
}

test('a large delete with a compare, a put and previous values is one revision', () => {
  const { s, before } = storeOf(KEYS)
  const versionIs = (operand) => [{ target: 'version', key: Buffer.from(nameOf(0)), comparison: 'equal', operand }]
  const success = [del('k/', 'k0', true), put('done', '1')]
  expect(s.txn({ compares: versionIs(2), success })).toMatchObject({ succeeded: false, revision: before })
  const { revision, results } = s.txn({ compares: versionIs(1), success })
  expect([revision, results[0].deleted]).toEqual([before + 1, KEYS])
  expect(texts(results[0].prevKvs)).toEqual(names(KEYS))
  expect(texts(s.store.range('user', range('a', 'z')).kvs)).toEqual(['done'])
})

test.each([del('k/', 'k0'), { kind: 'leaseRevoke', id: 5n }])(
  'a failure after a large $kind restores every key',
  (operation) => {
    const { s } = storeOf(KEYS, { lease: 5n })
    const hash = s.store.hash()
    expect(s.txn({ success: [put('a', '1'), operation, put('z', '1', { lease: 6n })] }).code).toBe('E_LEASE_NOT_FOUND')
    expect([s.store.hash(), s.store.recomputeHash()]).toEqual([hash, hash])
  },
)

test.each([del('k/', 'k0'), { kind: 'leaseRevoke', id: 5n }])(
  'the history of a large $kind reads from memory and disk',
  async (operation) => {
    const { s, before } = storeOf(KEYS, { lease: 5n })
    s.txn({ success: [put('z', '1'), operation, put('a', '1')] })
    s.put(nameOf(7), 'later')
    expect(s.store.leaseKeys('user', 5n)).toEqual([])
    for (const place of ['memory', 'disk']) {
      if (place === 'disk') await s.restart()
      const past = await s.store.rangeAt('user', range('a', 'zz', { revision: before }))
      expect(texts(past.kvs), place).toEqual(names(KEYS))
      const events = await s.events(before + 1)
      expect(texts(events.map(({ kv }) => kv)), place).toEqual(['z', ...names(KEYS), 'a', nameOf(7)])
      expect(await s.events(before + 1, nameOf(5_000), nameOf(5_002))).toHaveLength(2)
    }
  },
)

test('a read of the past ends if one large revision has written a key in two of its parts', async () => {
  const { s, before } = storeOf(KEYS, { lease: 5n })
  const last = nameOf(KEYS - 1)
  s.txn({ success: [put(last, 'again', { lease: 5n }), { kind: 'leaseRevoke', id: 5n }] })
  const past = await s.store.rangeAt('user', range(nameOf(KEYS - 3), 'k0', { revision: before }))
  expect(past.kvs.map(({ value }) => `${Buffer.from(value)}`)).toEqual(['v', 'v', 'v'])
})

test('a transaction replaces 40 MB, and no record on disk exceeds a frame between members', async () => {
  const { s, before } = storeOf(40, { value: 'x'.repeat(1_000_000) })
  expect(
    s.txn({
      success: names(40)
        .reverse()
        .map((key) => put(key, 'small')),
    }).ok,
  ).toBe(true)
  await s.restart()
  expect(Math.max(...[...s.disk.records.values()].map(({ length }) => length))).toBeLessThan(limits.peerFrameBytesMax)
  const past = await s.store.rangeAt('user', range('k/', 'k0', { revision: before }))
  expect(past.kvs.map(({ value }) => value.length)).toEqual(Array(40).fill(1_000_000))
})

test('compaction keeps the parts of its own revision, and removes earlier parts with their pointers', async () => {
  const { s, before } = storeOf(25_000)
  const compact = async (revision) => {
    s.run({ kind: 'compact', keyspace: 'user', revision })
    for (let flush = 0; flush < 6; flush++) {
      s.flush()
      await s.store.settled()
    }
  }
  s.delete('k/', 'k0')
  s.flush()
  await compact(before + 1)
  expect(await s.events(before + 1)).toHaveLength(25_000)
  await s.restart()
  s.put('last', '1')
  await compact(before + 2)
  expect([...s.disk.records.keys()].filter((key) => isHistory(Buffer.from(key, 'hex')))).toHaveLength(1)
})

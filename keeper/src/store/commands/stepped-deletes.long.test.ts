import { expect, test } from 'vitest'
import { sinceVersion } from '../../base/cluster-versions.js'
import { limits } from '../../base/limits.js'
import { del, put, range, TestStore, txnBody } from '../testing/memory-state.js'
import type { Command, CommandResult, OperationResult } from '../types.js'

const many = 10_000 + 2_500

function storeOf(keys: number, { version = sinceVersion.steppedDeletes, value = 'v' } = {}): TestStore {
  const s = new TestStore()
  s.run({ kind: 'clusterVersion', version })
  fill(s, keys, value)
  return s
}

function fill(s: TestStore, keys: number, value = 'v'): void {
  for (let from = 0; from < keys; from += 500) {
    const some = Array.from({ length: Math.min(500, keys - from) }, (_, at) => from + at)
    s.txn({ success: some.map((at) => put(`k/${String(at).padStart(6, '0')}`, value)) })
  }
}

const only = (result: CommandResult): OperationResult | undefined => (result.ok ? result.results[0] : undefined)
const code = (result: CommandResult) => (result.ok ? 'ok' : result.code)
const left = (s: TestStore): number => s.store.range('user', range('k/', 'k0', { countOnly: true })).count

const wholeRange = (sequence: number): Command => ({
  requestId: { session: 7n, sequence, lowWater: 0 },
  principal: 'test',
  body: txnBody({ success: [del('k/', 'k0')] }),
})

test('a large delete takes a step each time it is proposed, and its answer counts all, across a restart', async () => {
  const s = storeOf(many)
  const command = wholeRange(1)
  expect(only(s.run(command))).toEqual({ kind: 'delete', deleted: 1_000, prevKvs: [], more: true })
  expect(left(s)).toBe(many - 1_000)
  await s.restart()
  let step = s.run(command)
  for (let before = 1_000; only(step)?.kind === 'delete' && left(s) > 0; step = s.run(command)) {
    expect(only(step)).toMatchObject({ deleted: before + 1_000, more: true })
    before += 1_000
  }
  expect(only(step)).toEqual({ kind: 'delete', deleted: many, prevKvs: [] })
  expect(left(s)).toBe(0)
  expect(s.store.hash()).toBe(s.store.recomputeHash())
})

test('a large delete that began in version 5 ends with one step in version 6', () => {
  const s = storeOf(many)
  s.run(wholeRange(1))
  s.run({ kind: 'clusterVersion', version: 6 })
  expect(only(s.run(wholeRange(1)))).toEqual({ kind: 'delete', deleted: many, prevKvs: [] })
})

test('a large delete that is repeated after its end deletes nothing more', () => {
  const s = storeOf(many)
  const command = wholeRange(1)
  while (left(s) > 0) s.run(command)
  fill(s, 3)
  expect(only(s.run(command))).toEqual({ kind: 'delete', deleted: many, prevKvs: [] })
  expect(left(s)).toBe(3)
  expect(only(s.run(wholeRange(2)))).toEqual({ kind: 'delete', deleted: 3, prevKvs: [] })
})

test('a large delete goes on though its session had more results since than are kept', () => {
  const s = storeOf(many)
  s.run(wholeRange(1))
  for (let sequence = 2; sequence < limits.dedupResultsPerSession + 10; sequence++)
    s.run({ ...wholeRange(sequence), body: txnBody({ success: [del('none')] }) })
  expect(only(s.run(wholeRange(1)))).toMatchObject({ deleted: 2_000, more: true })
})

test('up to the limit a delete is one revision, and in a cluster with an older member any number is', () => {
  const small = storeOf(10_000)
  const revision = small.store.revision('user')
  expect(only(small.delete('k/', 'k0'))).toEqual({ kind: 'delete', deleted: 10_000, prevKvs: [] })
  expect(small.store.revision('user')).toBe(revision + 1)
  const old = storeOf(many, { version: sinceVersion.steppedDeletes - 1 })
  expect(only(old.delete('k/', 'k0'))).toEqual({ kind: 'delete', deleted: many, prevKvs: [] })
})

test('a transaction that would delete more than the limit is refused whole', () => {
  const s = storeOf(many)
  const hash = s.store.hash()
  expect(code(s.txn({ success: [put('a', '1'), del('k/', 'k0')] }))).toBe('E_TOO_LARGE')
  expect(code(s.txn({ success: [del('k/', 'k0', true)] }))).toBe('E_TOO_LARGE')
  expect(s.store.hash()).toBe(hash)
})

test('a transaction whose previous values are more than an answer holds is refused whole, and without them done', () => {
  const s = storeOf(9, { value: 'x'.repeat(1_000_000) })
  const hash = s.store.hash()
  const puts = (prevKv: boolean) =>
    Array.from({ length: 9 }, (_, at) => put(`k/${String(at).padStart(6, '0')}`, '', { prevKv }))
  expect(code(s.txn({ success: puts(true) }))).toBe('E_TOO_LARGE')
  expect(s.store.hash()).toBe(hash)
  expect(code(s.txn({ success: puts(false) }))).toBe('ok')
})

test('a range in a transaction ends with what an answer holds, and says that there is more', () => {
  const s = storeOf(9, { value: 'x'.repeat(1_000_000) })
  const found = only(s.txn({ success: [{ kind: 'range', range: range('k/', 'k0') }] }))
  if (found?.kind !== 'range') throw new Error('no range')
  expect(found.result).toMatchObject({ count: 9, more: true })
  expect(found.result.kvs).toHaveLength(8)
})

test('a lease takes more keys than a transaction may delete, and ends with all of them', () => {
  const s = new TestStore()
  s.run({ kind: 'clusterVersion', version: sinceVersion.steppedDeletes })
  s.run({ kind: 'leaseGrant', keyspace: 'user', id: 5n, ttlSeconds: 60 })
  for (let from = 0; from < 10_000; from += 1_000)
    s.txn({ success: Array.from({ length: 1_000 }, (_, at) => put(`l/${from + at}`, 'v', { lease: 5n })) })
  expect(code(s.put('l/one-more', 'v', { lease: 5n }))).toBe('ok')
  s.run({ kind: 'leaseRevoke', keyspace: 'user', id: 5n })
  expect(s.store.get('user', Buffer.from('l/one-more'))).toBeUndefined()
})

test.each(['now', 'in the past'])(
  'a range %s goes on behind a page of so many bytes until it has every key',
  async (when) => {
    const s = storeOf(2_100, { value: 'x'.repeat(2_000) })
    const revision = s.store.revision('user')
    if (when === 'in the past') {
      s.delete('k/000100', 'k/000900')
      fill(s, 50, 'later')
    }
    const keys: string[] = []
    for (let key = 'k/', more = true; more; key = `${keys.at(-1)}\0`) {
      const asked = range(key, 'k0', { revision, bytesMax: 1_000_000, withoutCount: true })
      const page = await s.store.rangeAt('user', asked)
      expect(page.kvs.length).toBeLessThan(500)
      for (const kv of page.kvs) keys.push(Buffer.from(kv.key).toString())
      more = page.more
    }
    expect(keys).toHaveLength(2_100)
    expect(new Set(keys).size).toBe(2_100)
  },
)

import { setTimeout as sleep } from 'node:timers/promises'
import type { KvChange, KvOperation } from '@keeper/sdk'
import { expect } from 'vitest'
import { type Case, codeOf, eventually } from '../contract.js'

const valueBytesMax = 1_536 * 1024

/** The next changes of a watch, in short. */
async function take(watch: AsyncIterator<KvChange>, count: number): Promise<string[]> {
  const lines: string[] = []
  while (lines.length < count) {
    const { type, key, revision, entry, previous }: KvChange = (await watch.next()).value
    lines.push(`r${revision} ${type} ${key} ${previous?.text ?? '-'} ${entry?.text ?? '-'}`)
  }
  return lines
}

export const keyCases: readonly Case[] = [
  {
    name: 'a key has 1 byte to 64 KiB, a value at most 1.5 MiB, a transaction at most 10,000 operations',
    async run({ join }) {
      const { kv } = await join('job', 'a')
      const reads = (length: number) => ({ failure: Array.from({ length }, () => ({ range: 'a' })) })
      const fitting = [kv.put('k'.repeat(65_536), Buffer.alloc(valueBytesMax)), kv.txn(reads(10_000))]
      expect(await Promise.all(fitting.map(codeOf))).toEqual(['ok', 'ok'])
      const large = [
        kv.put('k'.repeat(65_537), ''),
        kv.put('k', Buffer.alloc(valueBytesMax + 1)),
        kv.txn(reads(10_001)),
      ]
      expect(await Promise.all(large.map(codeOf))).toEqual(large.map(() => 'E_TOO_LARGE'))
      expect(await codeOf(kv.put('', 'a'))).toBe('E_INVALID_ARGUMENT')
    },
  },
  {
    name: 'a range returns any amount, and a transaction whose answer exceeds 8 MiB changes nothing',
    async run({ join }) {
      const { kv } = await join('job', 'a')
      for (const key of 'abcdef') await kv.put(key, Buffer.alloc(valueBytesMax))
      expect(await codeOf(kv.delete({ prefix: '' }, { previous: true }))).toBe('E_TOO_LARGE')
      expect((await kv.range({ prefix: '' })).entries.length).toBe(6)
      const [page] = (await kv.txn({ success: [{ range: { prefix: '' } }] })).results
      expect(page?.kind === 'range' && [page.entries.length, page.more, page.count]).toEqual([2, true, 6])
    },
  },
  {
    name: 'a transaction is one revision, and one that changes nothing has none',
    async run({ join }) {
      const { kv } = await join('job', 'a')
      const success: KvOperation[] = ['a', 'b'].map((put) => ({ put, value: '1' }))
      const compare = [{ key: 'a', is: '=', version: 0 }] as const
      expect(await kv.txn({ compare, success })).toMatchObject({ succeeded: true, revision: 2 })
      expect(await kv.txn({ compare, success })).toMatchObject({ succeeded: false, revision: 2 })
      expect(await kv.delete('missing')).toMatchObject({ deleted: 0, revision: 2 })
      expect(await kv.txn({ compare: [{ key: 'missing', is: '!=', value: 'x' }] })).toMatchObject({ succeeded: false })
    },
  },
  {
    name: 'a transaction that writes a key twice or names a missing lease changes nothing',
    async run({ join }) {
      const { kv } = await join('job', 'a')
      const put = { put: 'a', value: '1' }
      const seconds = [put, { delete: { prefix: '' } }, { put: 'b', value: '1', lease: 7n }]
      const codes = seconds.map((second) => codeOf(kv.txn({ success: [put, second] })))
      expect(await Promise.all(codes)).toEqual(['E_DUPLICATE_KEY', 'E_DUPLICATE_KEY', 'E_LEASE_NOT_FOUND'])
      expect(await kv.range({ prefix: '' })).toMatchObject({ count: 0, revision: 1 })
    },
  },
  {
    name: 'a read sees an earlier revision, and no read or watch a future one',
    async run({ join }) {
      const { kv } = await join('job', 'a')
      const { revision } = await kv.put('a', 'old')
      await kv.put('a', 'new')
      await kv.delete('a')
      expect((await kv.get('a', { revision }))?.text).toBe('old')
      const future = [kv.get('a', { revision: 99 }), kv.watch('a', { fromRevision: 99 }).next()]
      expect(await Promise.all(future.map(codeOf))).toEqual(['E_FUTURE_REVISION', 'E_FUTURE_REVISION'])
    },
  },
  {
    name: 'a lease ends after its TTL with all its keys in one revision, unless it is renewed',
    isTimed: true,
    async run({ join, shortTtlMs }) {
      const { kv } = await join('job', 'a')
      const kept = await kv.grantLease(shortTtlMs / 1_000)
      const beganMs = performance.now()
      const { id } = await kv.grantLease(shortTtlMs / 1_000)
      await kv.put('kept', '1', { lease: kept.id })
      for (const key of 'ba') await kv.put(key, '1', { lease: id })
      const deletes = take(kv.watch({ prefix: '' }), 2)
      await kv.keepLeaseAlive(kept.id)
      await deletes
      expect(performance.now() - beganMs).toBeGreaterThanOrEqual(shortTtlMs)
      expect(await deletes).toEqual(['r5 delete a - -', 'r5 delete b - -'])
      await sleep(shortTtlMs)
      expect([await codeOf(kv.keepLeaseAlive(id)), (await kv.get('kept'))?.text]).toEqual(['E_LEASE_NOT_FOUND', '1'])
    },
  },
  {
    name: 'a lease has at least 1 s and an id of its own, and outlives its process',
    async run({ join }) {
      const keeper = await join('job', 'a')
      expect(await keeper.kv.grantLease(0)).toMatchObject({ ttlSeconds: 1 })
      await keeper.kv.grantLease(60, { id: 7n })
      expect(await codeOf(keeper.kv.grantLease(60, { id: 7n }))).toBe('E_LEASE_EXISTS')
      await keeper.leave()
      const { kv } = await join('job', 'b')
      expect([await codeOf(kv.revokeLease(7n)), await codeOf(kv.revokeLease(7n))]).toEqual(['ok', 'E_LEASE_NOT_FOUND'])
    },
  },
  {
    name: 'a watch replays the past and misses nothing while its process is away',
    async run({ join, disconnect, reconnect }) {
      const [reader, { kv }] = [await join('job', 'a'), await join('job', 'b')]
      await kv.put('jobs/a', '1')
      const watch = reader.kv.watch({ prefix: 'jobs/' }, { fromRevision: 1, previous: true })
      expect(await take(watch, 1)).toEqual(['r2 put jobs/a - 1'])
      await disconnect(reader)
      for (const key of ['other', 'jobs/a']) await kv.put(key, '2')
      await reconnect(reader)
      await kv.delete('jobs/a')
      expect(await take(watch, 2)).toEqual(['r4 put jobs/a 1 2', 'r5 delete jobs/a 2 -'])
    },
  },
  {
    name: 'a process has at most 1,000 open calls',
    async run({ join }) {
      const { kv } = await join('job', 'a')
      const codes: string[] = []
      for (let count = 0; count < 1_001; count++) void codeOf(kv.watch('a').next()).then((code) => codes.push(code))
      await eventually(() => expect(codes).toEqual(['E_TOO_MANY']))
    },
  },
]

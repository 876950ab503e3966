import { describe, expect, test } from 'vitest'
import { type Clock, type MonotonicMs, systemClock } from '../../base/clock.js'
import { encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { CommandBody, Operation, StoreReader } from '../../store/types.js'
import { countsForQuota } from '../writes/writes.js'
import { checkTopic, SpaceQuota } from './space-quota.js'

/** Three members who hear each other at once; 1 leads until it gives way. */
class Trio {
  now = 0
  leader = 1
  bytesInUse = 0
  asks = 0
  readonly low = new Set<number>()
  readonly members = new Map([1, 2, 3].map((id) => [id, this.#spaceQuota(id)]))

  tick(): void {
    this.now += limits.diskCheckIntervalMs
    for (const spaceQuota of this.members.values()) spaceQuota.tick()
  }

  /** Who refuses what would make the store larger. */
  async refusing(): Promise<number[]> {
    for (let ticks = 0; ticks < 2; ticks++) {
      this.tick()
      await new Promise((resolve) => setImmediate(resolve))
    }
    return [...this.members].filter(([, spaceQuota]) => spaceQuota.refusal()).map(([id]) => id)
  }

  #spaceQuota(id: number): SpaceQuota {
    const clock: Clock = { ...systemClock, monotonic: () => this.now as MonotonicMs }
    const follower = { match: 5, recentActive: true, isLearner: false }
    const progress = new Map([1, 2, 3].map((member) => [member, { ...follower, match: 5 + member }]))
    const raw = {
      status: () => ({ id, config: { voters: [1, 2, 3], votersOutgoing: [] }, progress }),
      transferLeader: (to: number) => {
        this.leader = to
      },
    } as unknown as RawNode
    return new SpaceQuota({
      raw,
      clock,
      store: { bytesInUse: () => this.bytesInUse } as unknown as StoreReader,
      quotaBytes: 1_000,
      space: () => ({ freeBytes: 1, low: this.low.has(id) }),
      leader: () => (this.leader === id ? 'self' : this.leader),
      ask: async (to, topic, body) => {
        this.asks++
        const other = this.members.get(to)
        return topic === checkTopic ? other.answerCheck(body) : other.answer(body, id)
      },
      wake: () => {},
    })
  }
}

test('members that have space exchange nothing, also after a disk was low', async () => {
  const trio = new Trio()
  await trio.refusing()
  expect(trio.asks).toBe(0)
  trio.low.add(2)
  await trio.refusing()
  trio.low.clear()
  await trio.refusing()
  const asks = trio.asks
  await trio.refusing()
  expect(trio.asks).toBe(asks)
})

describe('the store grows', () => {
  test('on as long as a majority has space', async () => {
    const trio = new Trio()
    expect(await trio.refusing()).toEqual([])
    trio.low.add(3)
    expect(await trio.refusing()).toEqual([])
    expect(trio.members.get(3)?.alarms()).toEqual(['disk-low'])
    trio.low.add(2)
    expect(await trio.refusing()).toEqual([1, 2, 3])
    expect(trio.members.get(1)?.alarms()).toEqual(['cluster-disk-low'])
    expect(trio.members.get(1)?.refusal()).toMatchObject({ code: 'E_NO_SPACE' })
    trio.low.delete(3)
    expect(await trio.refusing()).toEqual([])
  })

  test('under another leader when the disk of the leader is low: one that has space', async () => {
    const trio = new Trio()
    trio.low.add(1)
    expect(await trio.refusing()).toEqual([])
    expect(trio.leader).toBe(3)
    trio.leader = 1
    trio.low.delete(1)
    await trio.refusing()
    trio.low.add(3)
    await trio.refusing()
    trio.low.add(1)
    expect([await trio.refusing(), trio.leader]).toEqual([[1, 2, 3], 1])
  })

  test('not when all disks are low, and the leader stays, also before it has heard of the others', () => {
    const trio = new Trio()
    for (const id of [1, 2, 3]) trio.low.add(id)
    for (let ticks = 0; ticks < 5; ticks++) {
      trio.tick()
      expect(trio.leader).toBe(1)
    }
  })

  test('not over its quota, on the leader or elsewhere', async () => {
    const trio = new Trio()
    trio.bytesInUse = 1_001
    expect(await trio.refusing()).toEqual([1, 2, 3])
    expect(trio.members.get(2)?.alarms()).toEqual(['quota'])
  })
})

const put = (key: string): Operation => ({
  kind: 'put',
  key: encodeText(key),
  value: new Uint8Array(1),
  lease: 0n,
  revisionSuffix: false,
  prevKv: false,
  ignoreValue: false,
  ignoreLease: false,
})
const remove: Operation = { kind: 'delete', key: encodeText('k'), prevKv: false }
const txn = (keyspace: 'user' | 'system', ...success: Operation[]): CommandBody => ({
  kind: 'txn',
  keyspace,
  txn: { compares: [], success, failure: [] },
})
const nested = (...success: Operation[]): Operation => ({
  kind: 'txn',
  txn: { compares: [], success: [], failure: success },
})
const lease: Operation = { kind: 'leaseGrant', id: 1n, ttlSeconds: 1 }

test.each<[string, CommandBody, boolean]>([
  ['a put', txn('user', put('k')), true],
  ['a put in a branch of a branch', txn('user', nested(nested(put('k')))), true],
  ['a delete', txn('user', remove), false],
  ['a lease', { kind: 'leaseGrant', keyspace: 'user', id: 1n, ttlSeconds: 1 }, true],
  ['a compaction', { kind: 'compact', keyspace: 'user', revision: 1 }, false],
  ['the end of a lease', { kind: 'leaseRevoke', keyspace: 'user', id: 1n }, false],
  ['a session', txn('system', lease, put('/default/session/1'), put('/default/instance/a')), false],
  ['a session’s key of a user’s', txn('user', put('/default/session/1')), true],
  ['a config', txn('system', put('/default/config/a'), put('/default/session/1')), true],
])('%s may make the store larger, or may not', (_what, body, expected) => {
  expect(countsForQuota(body)).toBe(expected)
})

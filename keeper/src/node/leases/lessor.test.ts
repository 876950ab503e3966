import { beforeEach, describe, expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { silentLogger } from '../../base/logger.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import type { Keyspace, Lease, StoreReader } from '../../store/types.js'
import { Lessor } from './lessor.js'

/** A lessor whose quorum, leases and clock the test holds in its hand. */
class Fixture {
  readonly clock = new ManualClock()
  readonly leases = new Map<bigint, Lease>()
  readonly revoked: bigint[] = []
  keyspace: Keyspace = 'user'
  quorum = true
  /** What a majority says after an election. */
  readonly ages = new Map<bigint, number>()
  /** Called when a quorum is asked: what the leader learns meanwhile. */
  asked: () => void = () => {}
  readonly alive = new Set<number>()
  revocationFails = false
  revocationHangs = false
  readonly lessor = new Lessor(
    {
      store: {
        lease: (keyspace: Keyspace, id: bigint) => (keyspace === this.keyspace ? this.leases.get(id) : undefined),
        leases: (keyspace: Keyspace) => (keyspace === this.keyspace ? [...this.leases.values()] : []),
      } as unknown as StoreReader,
      clock: this.clock,
      logger: silentLogger,
      confirmLeading: () => {
        this.asked()
        return this.quorum ? Promise.resolve() : new Promise(() => {})
      },
      noteRenewed: async () => {},
      agesOf: async () => this.ages,
      isAlive: (member) => this.alive.has(member),
      revoke: async (_keyspace, id) => {
        this.revoked.push(id)
        if (this.revocationHangs) await new Promise(() => {})
        if (this.revocationFails) throw new Error('no')
        this.leases.delete(id)
      },
      nextTurn: () => Promise.resolve(),
    },
    { confirmMs: 500, gapMs: 1_000, graceMs: 2_000, expiriesPerTickMax: 2 },
  )

  grant(id: bigint, ttlSeconds: number): void {
    this.leases.set(id, { id, keyspace: 'user', ttlSeconds, grantedWallMs: 0, keys: 0 })
    const results = [{ kind: 'leaseGrant', id, ttlSeconds }] as const
    this.lessor.applied({
      index: 1,
      term: 1,
      wallMs: 0,
      results: [{ ok: true, revision: 1, succeeded: true, results }],
      events: [],
    })
  }

  async pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 100) {
      this.clock.advance(100)
      this.lessor.tick()
      await settled()
    }
  }
}

const settled = async () => {
  for (let turn = 0; turn < 10; turn++) await undefined
}

let fixture: Fixture
beforeEach(async () => {
  fixture = new Fixture()
  fixture.lessor.leadership(true)
  await settled()
})

describe('the lessor', () => {
  test('expires a lease after its TTL, not before', async () => {
    fixture.grant(1n, 2)
    await fixture.pass(1_900)
    expect(fixture.revoked).toEqual([])
    await fixture.pass(1_200)
    expect(fixture.revoked).toEqual([1n])
  })

  test('counts the TTL of a delayed renewal from its request, unless a newer renewal came first', async () => {
    for (const id of [1n, 2n]) fixture.grant(id, 3)
    await fixture.pass(2_000)
    await fixture.lessor.renew('user', [2n])
    const delays = new Map([1n, 2n].map((id) => [id, 1_000]))
    await fixture.lessor.renew('user', [1n, 2n], undefined, delays)
    await fixture.pass(1_900)
    expect([fixture.revoked, fixture.lessor.isDueWithin(50), fixture.lessor.isDueWithin(200)]).toEqual([
      [],
      false,
      true,
    ])
    await fixture.pass(300)
    expect(fixture.revoked).toEqual([1n])
    await fixture.pass(1_000)
    expect(fixture.revoked).toEqual([1n, 2n])
  })

  test('postpones the expiry of a session for as long as it is asked to', async () => {
    fixture.keyspace = 'system'
    fixture.grant(1n, 2)
    fixture.lessor.postpone(5_000)
    await fixture.pass(4_900)
    expect(fixture.revoked).toEqual([])
    await fixture.pass(1_200)
    expect(fixture.revoked).toEqual([1n])
  })

  test.each([
    ['user', 0],
    ['system', limits.expiryPostponedMsMax],
  ] as const)('postpones the expiry of a %s lease by %i ms at most', async (keyspace, ms) => {
    fixture.keyspace = keyspace
    fixture.grant(1n, 2)
    fixture.lessor.postpone(3_600_000)
    await fixture.pass(3_100 + ms)
    expect(fixture.revoked).toEqual([1n])
  })

  test('gives a renewed lease its TTL again', async () => {
    fixture.grant(1n, 2)
    await fixture.pass(1_500)
    expect(await fixture.lessor.renew('user', [1n, 9n])).toEqual([9n])
    expect(fixture.lessor.remainingMs('user', 1n)).toBe(2_000)
    await fixture.pass(1_900)
    expect(fixture.revoked).toEqual([])
  })

  test('lets no time pass without a quorum', async () => {
    fixture.grant(1n, 2)
    fixture.quorum = false
    await fixture.pass(10_000)
    expect(fixture.revoked).toEqual([])
    fixture.quorum = true
    await fixture.pass(1_500)
    expect(fixture.revoked).toEqual([])
    await fixture.pass(3_000)
    expect(fixture.revoked).toEqual([1n])
  })

  test('adds the length of a stall and a grace to a lease, up to its TTL', async () => {
    fixture.grant(1n, 10)
    await fixture.pass(7_000)
    fixture.grant(2n, 10)
    await fixture.pass(1_000)
    fixture.clock.advance(60_000)
    await fixture.pass(100)
    expect([1n, 2n].map((id) => fixture.lessor.remainingMs('user', id))).toEqual([4_000, 10_000])
  })

  test('gives no fresh TTL after a time without a quorum', async () => {
    fixture.grant(1n, 30)
    await fixture.pass(25_000)
    fixture.quorum = false
    await fixture.pass(10_000)
    fixture.quorum = true
    await fixture.pass(5_000)
    expect(fixture.revoked).toEqual([])
    await fixture.pass(4_000)
    expect(fixture.revoked).toEqual([1n])
  })

  test('grants one grace between two renewals, however many stalls there are', async () => {
    const stallAfter = async (ms) => {
      await fixture.pass(ms)
      fixture.clock.advance(1_500)
      await fixture.pass(100)
      return fixture.lessor.remainingMs('user', 1n)
    }
    fixture.grant(1n, 6)
    expect([await stallAfter(3_000), await stallAfter(1_000)]).toEqual([5_000, 4_000])
    await fixture.lessor.renew('user', [1n])
    expect(await stallAfter(3_000)).toBe(5_000)
    for (let stall = 0; stall < 12; stall++) await stallAfter(500)
    expect(fixture.revoked).toEqual([1n])
  })

  test('expires a lease whose member falls silent again and again', async () => {
    fixture.grant(1n, 3)
    fixture.grant(2n, 3)
    await fixture.lessor.renew('user', [1n], 2)
    for (let round = 0; round < 5; round++) {
      await fixture.lessor.renew('user', [2n], 2)
      await fixture.pass(1_000)
    }
    expect(fixture.revoked).toEqual([1n])
  })

  test('lets a lease go on after an election at the age that a majority agrees on', async () => {
    fixture.grant(1n, 5)
    fixture.grant(2n, 5)
    fixture.ages.set(1n, 4_000)
    fixture.lessor.leadership(false)
    fixture.lessor.leadership(true)
    await settled()
    expect([fixture.lessor.remainingMs('user', 1n), fixture.lessor.remainingMs('user', 2n)]).toEqual([1_000, 5_000])
    await fixture.pass(2_000)
    expect(fixture.revoked).toEqual([1n])
  })

  test('gives a lease of which nobody knows the age its full TTL after an election', async () => {
    fixture.grant(1n, 2)
    await fixture.pass(1_900)
    fixture.lessor.leadership(false)
    expect(fixture.lessor.remainingMs('user', 1n)).toBeUndefined()
    await expect(fixture.lessor.renew('user', [1n])).rejects.toMatchObject({ code: 'E_NOT_LEADER' })
    fixture.lessor.leadership(true)
    await settled()
    await fixture.pass(1_900)
    expect(fixture.revoked).toEqual([])
  })

  test('gives the leases that came through a member their full TTL when that member falls silent, once', async () => {
    fixture.alive.add(2).add(3)
    for (const id of [1n, 2n, 3n]) fixture.grant(id, 3)
    await fixture.lessor.renew('user', [1n], 2)
    await fixture.lessor.renew('user', [2n], 3)
    await fixture.pass(2_000)
    fixture.alive.delete(2)
    await fixture.pass(1_900)
    expect(fixture.revoked.toSorted()).toEqual([2n, 3n])
    fixture.alive.add(2)
    await fixture.pass(100)
    fixture.alive.delete(2)
    await fixture.pass(2_000)
    expect(fixture.revoked.at(-1)).toBe(1n)
  })

  test('expires no more at once than it may', async () => {
    for (const id of [1n, 2n, 3n, 4n, 5n]) fixture.grant(id, 1)
    const counts: number[] = []
    for (let tick = 0; tick < 20; tick++) {
      await fixture.pass(100)
      counts.push(fixture.revoked.length)
    }
    expect([...new Set(counts)]).toEqual([0, 2, 4, 5])
  })

  test('a lease whose revocation is under way cannot be renewed, and is revoked again if that failed', async () => {
    fixture.revocationFails = true
    fixture.grant(1n, 1)
    await fixture.pass(2_000)
    expect(fixture.revoked.length).toBeGreaterThan(0)
    expect(await fixture.lessor.renew('user', [1n])).toEqual([1n])
    fixture.revocationFails = false
    await fixture.pass(1_500)
    expect(fixture.leases.size).toBe(0)
  })

  test('says of a lease that it is unknown only when everything from before its election is applied', async () => {
    const lease: Lease = { id: 1n, keyspace: 'user', ttlSeconds: 2, grantedWallMs: 0, keys: 0 }
    fixture.asked = () => fixture.leases.set(1n, lease)
    expect(await fixture.lessor.renew('user', [1n])).toEqual([])
    expect(fixture.lessor.remainingMs('user', 1n)).toBe(2_000)
    fixture.asked = () => fixture.leases.delete(1n)
    expect(await fixture.lessor.renew('user', [1n])).toEqual([1n])
  })

  test('a lease whose revocation is under way cannot be renewed beyond a gap: it may be in the log', async () => {
    fixture.revocationHangs = true
    fixture.grant(1n, 1)
    await fixture.pass(2_000)
    expect(fixture.revoked).toEqual([1n])
    fixture.clock.advance(60_000)
    await fixture.pass(500)
    expect(await fixture.lessor.renew('user', [1n])).toEqual([1n])
    fixture.lessor.leadership(false)
    fixture.lessor.leadership(true)
    expect(await fixture.lessor.renew('user', [1n])).toEqual([])
  })
})

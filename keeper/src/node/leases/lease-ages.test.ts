import { beforeEach, describe, expect, test } from 'vitest'
import { KeeperError } from '../../base/errors.js'
import { delayedTopic, LeaseAges, renewedTopic } from './lease-ages.js'

const TICK_MS = 100
const SILENCE_MS = 1_000
const members = [1, 2, 3]

/** Three members; the test says who leads, who answers, and how time passes. */
class Trio {
  readonly ages = new Map<number, LeaseAges>()
  readonly away = new Set<number>()
  voters = members
  /** Members that have not applied the grant. */
  readonly lagging = new Set<number>()
  leader: number | undefined = 1

  constructor() {
    for (const member of members) this.start(member)
  }

  start(self: number): void {
    const ages = new LeaseAges({
      self,
      tickMs: TICK_MS,
      silenceMs: SILENCE_MS,
      leader: () => (this.leader === self ? 'self' : this.leader),
      config: () => ({ voters: this.voters, votersOutgoing: [] }),
      ask: async (to, topic, body) => {
        if (this.away.has(to)) throw new KeeperError('E_TIMEOUT', 'no answer')
        const other = this.at(to)
        if (topic === delayedTopic) return other.answerDelayed(body)
        return topic === renewedTopic ? other.answerRenewed(body) : other.answerAges(body)
      },
      exists: () => !this.lagging.has(self),
      confirmLeading: async () => {},
    })
    this.ages.set(self, ages)
  }

  at(member: number): LeaseAges {
    return this.ages.get(member) as LeaseAges
  }

  pass(ms: number): void {
    for (let passed = 0; passed < ms; passed += TICK_MS) for (const ages of this.ages.values()) ages.tick()
  }

  async agreedAt(member: number, id = 1n): Promise<number | undefined> {
    return (await this.at(member).agreed([id], 100)).get(id)
  }
}

let trio: Trio
beforeEach(() => {
  trio = new Trio()
  trio.pass(10_000)
})

describe('the age of a lease', () => {
  test('is known to the next leader, less the time that the end of the last one may have taken', async () => {
    await trio.at(1).renewed([1n])
    trio.pass(3_000)
    trio.leader = 2
    trio.pass(100)
    expect(await trio.agreedAt(2)).toBe(3_000 - SILENCE_MS + 100)
  })

  test('includes the time for which its renewal waited in a batch', async () => {
    await trio.at(1).renewed([1n, 2n], new Map([[1n, 700]]))
    trio.pass(3_000)
    trio.leader = 2
    trio.pass(100)
    expect((await trio.agreedAt(2, 1n)) - (await trio.agreedAt(2, 2n))).toBe(700)
  })

  test('grows from leader to leader, however often they change', async () => {
    await trio.at(1).renewed([1n])
    for (const leader of [2, 3, 1, 2]) {
      trio.leader = leader
      trio.pass(3_000)
    }
    expect(await trio.agreedAt(2)).toBeGreaterThanOrEqual(4 * (3_000 - SILENCE_MS))
  })

  test('is never more than the time since a renewal that was confirmed, whichever member missed it', async () => {
    for (const missing of members)
      for (const next of members) {
        trio.away.clear()
        trio.leader = members.find((member) => member !== missing) as number
        trio.pass(5_000)
        trio.away.add(missing)
        await trio.at(trio.leader).renewed([1n])
        trio.away.clear()
        trio.pass(500)
        for (const gone of members.filter((member) => member !== next)) {
          trio.away.clear()
          trio.away.add(gone)
          expect(await trio.agreedAt(next)).toBeLessThanOrEqual(500)
        }
      }
  })

  test('does not grow while nobody leads', async () => {
    await trio.at(1).renewed([1n])
    trio.leader = undefined
    trio.pass(60_000)
    expect(await trio.agreedAt(2)).toBe(0)
  })

  test('counts from the start of a member that restarted', async () => {
    trio.start(2)
    trio.start(3)
    trio.pass(700)
    expect(await trio.agreedAt(2)).toBe(700)
  })

  test('is nothing as long as only one member tells it', async () => {
    trio.away.add(1).add(3)
    expect(await trio.agreedAt(2)).toBe(0)
  })
})

test('a renewal that no majority noted is not confirmed', async () => {
  trio.away.add(2).add(3)
  await expect(trio.at(1).renewed([1n])).rejects.toMatchObject({ code: 'E_UNAVAILABLE' })
})

test('time as a learner is no age, because a leader reports renewals to voters only', async () => {
  trio = new Trio()
  trio.voters = [1]
  trio.pass(20_000)
  await trio.at(1).renewed([1n])
  trio.voters = members
  trio.pass(500)
  expect(await trio.agreedAt(2)).toBe(500)
})

test('a member that has not applied the grant gives the lease no age', async () => {
  trio.away.add(1)
  trio.lagging.add(3)
  expect(await trio.agreedAt(2)).toBe(0)
})

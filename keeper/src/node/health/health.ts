import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { Listeners } from '../../base/listeners.js'
import type { Logger } from '../../base/logger.js'
import { jointVote } from '../../raft/quorum.js'
import type { RawNode } from '../../raft/raw-node.js'
import { type MemberId, NONE } from '../../raft/types.js'
import type { PeerRequests } from '../member/peer-requests.js'
import type { FilledOptions } from '../options.js'
import type { Trouble } from '../types.js'
import { DiskWatch } from './disk-watch.js'
import { LoadWatch } from './load-watch.js'
import { type Diagnosis, diagnose, type Measures, type Vitals } from './trouble.js'
import { VitalsExchange } from './vitals-exchange.js'

export interface HealthParts {
  readonly raw: RawNode
  readonly clock: Clock
  readonly logger: Logger
  readonly peerRequests: PeerRequests
  readonly nameOf: (id: MemberId) => string
  /** The other members, learners too. */
  readonly others: () => readonly MemberId[]
  /** The best of these members to lead, or of all. */
  readonly successor: (among?: readonly MemberId[]) => MemberId | undefined
  readonly applied: () => number
  readonly isDiskLow: () => boolean
  readonly isLogFull: () => boolean
  readonly lacksRoomForSnapshot: () => boolean
  /** The age of the oldest request that the leader has not answered. */
  readonly unansweredMs: () => number
  /** Requests a synced write that changes nothing, to measure the disk. */
  readonly probeDisk: () => void
}

/** A vote takes a write at the candidate and one at the voter, and each may wait for an earlier write. */
const writesPerElection = 4
const electionsUntilCutOff = 3

/** Measures this member's progress, and transfers leadership to a member that does much better. */
export class MemberHealth {
  readonly disk: DiskWatch
  /** Called when the kind of the trouble changes, or its effect on clients. */
  readonly changed = new Listeners<[trouble: Trouble | undefined]>()
  readonly #parts: HealthParts
  readonly #tickMs: number
  readonly #cutOffMs: number
  readonly #load: LoadWatch
  readonly #exchange: VitalsExchange
  #diagnosis: Diagnosis | undefined
  /** When the trouble began, and when a leader last transferred leadership because of its own trouble, by the monotonic clock. */
  #troubledAt = 0
  #handedOverAt = Number.NEGATIVE_INFINITY
  /** These times are by `LoadWatch.responsiveMs`, so that a pause of this process does not count as trouble. */
  #hadLeaderAt: number
  #progress: { readonly applied: number; readonly at: number }
  #term = { number: 0, at: 0 }
  #isInDoubt = false

  constructor(parts: HealthParts, { tickMs, electionTimeoutTicks, cpuMs }: FilledOptions) {
    this.#parts = parts
    this.#tickMs = tickMs
    this.#cutOffMs = Math.max(limits.cutOffMs, electionsUntilCutOff * electionTimeoutTicks * tickMs)
    this.#load = new LoadWatch(parts.clock, tickMs, cpuMs)
    this.disk = new DiskWatch(() => this.#now)
    this.#exchange = new VitalsExchange({ ...parts, own: () => this.#vitals(), asked: (one) => this.#asked(one) })
    this.#hadLeaderAt = this.#now
    this.#progress = { applied: 0, at: this.#now }
  }

  get trouble(): Trouble | undefined {
    if (!this.#diagnosis) return undefined
    const { kind, reason, clients } = this.#diagnosis
    return { kind, reason, clients, lastedMs: Math.round(this.#parts.clock.monotonic() - this.#troubledAt) }
  }

  /** The trouble that other members have just reported. */
  troubleOfOthers(): Map<MemberId, Trouble> {
    return new Map([...this.#exchange.fresh()].flatMap(([id, { trouble }]) => (trouble ? [[id, trouble]] : [])))
  }

  /**
   * True while the writes of an election may still run. Raft's timer must wait for them, or disks that are slower than
   * the election timeout would never elect a leader.
   */
  get awaitsVotes(): boolean {
    const { raw } = this.#parts
    if (raw.term !== this.#term.number) this.#term = { number: raw.term, at: this.#now }
    const writeMs = this.disk.newestMs
    return raw.leader === NONE && writeMs > this.#tickMs && this.#now - this.#term.at < writesPerElection * writeMs
  }

  /** True if the last tick came in time, and found no reason to compare this member with the others. */
  get isCalm(): boolean {
    return !this.#isInDoubt && !this.#load.wasLate
  }

  /** Announces the time until the next tick. */
  sleeps(ms: number): void {
    this.#load.sleepMs = ms
  }

  tick(): void {
    this.#load.tick()
    const isSlow = this.disk.newestMs >= limits.diskSlowMs
    if (this.disk.idleMs >= (isSlow ? limits.vitalsMs : limits.diskProbeMs)) this.#parts.probeDisk()
    const own = this.#measure()
    this.#isInDoubt =
      this.#diagnosis !== undefined ||
      own.writeMs >= limits.diskSlowMs ||
      own.waitedMs >= limits.diskSickMs ||
      own.starvedShare > 0 ||
      own.whyBehind !== undefined ||
      Math.max(this.#now - this.#hadLeaderAt, this.#parts.unansweredMs()) >= limits.leaderSilenceMs
    if (!this.#isInDoubt) {
      this.#exchange.unanswering.clear()
      return
    }
    this.#judge(own)
    this.#exchange.ask()
    if (this.#handsOver) this.#handOver()
  }

  get #now(): number {
    return this.#load.responsiveMs()
  }

  #measure(): Measures {
    const { raw, applied, isLogFull, isDiskLow, nameOf, others } = this.#parts
    const { unanswering } = this.#exchange
    if (unanswering.has(raw.leader)) {
      // The leader has been silent since its oldest unanswered request, not only since the request for its vitals.
      const silentMs = this.#parts.unansweredMs() - limits.leaderSilenceMs
      this.#hadLeaderAt = Math.min(this.#hadLeaderAt, this.#now - silentMs)
    } else if (raw.leader !== NONE) this.#hadLeaderAt = this.#now
    const hasWork = raw.commit > applied() || isLogFull()
    if (!hasWork || applied() !== this.#progress.applied) this.#progress = { applied: applied(), at: this.#now }
    const isCutOff = this.#now - this.#hadLeaderAt >= this.#cutOffMs
    const silent = (): MemberId[] => others().filter((id) => unanswering.has(id))
    return {
      writeMs: this.disk.usualMs,
      waitedMs: this.disk.waitedMs,
      isDiskLow: isDiskLow(),
      isBusy: this.#load.isBusy,
      starvedShare: this.#load.starvedShare,
      whyBehind: this.#whyBehind(),
      unheard: isCutOff ? silent().map(nameOf) : undefined,
    }
  }

  #whyBehind(): string | undefined {
    const { lacksRoomForSnapshot, isLogFull } = this.#parts
    if (lacksRoomForSnapshot()) return 'its disk has no room for a snapshot'
    if (this.#now - this.#progress.at < limits.applyStallMs) return undefined
    return isLogFull() ? 'its log is full, because its state does not reach the disk' : 'it applies no committed entry'
  }

  #judge(own: Measures): void {
    const { voters, votersOutgoing } = this.#parts.raw.status().config
    const before = this.#diagnosis
    const diagnosis = diagnose(own, {
      vitals: new Map([...this.#exchange.fresh()].filter(([id]) => voters.includes(id))),
      isMajority: (ids) => jointVote(voters, votersOutgoing, (id) => ids.includes(id)) === 'won',
    })
    this.#diagnosis = diagnosis
    if (!before) this.#troubledAt = this.#parts.clock.monotonic()
    if (before?.kind === diagnosis?.kind && before?.clients === diagnosis?.clients) return
    const { logger } = this.#parts
    if (diagnosis)
      logger.warn({ trouble: diagnosis.kind, clients: diagnosis.clients }, `in trouble: ${diagnosis.reason}`)
    else logger.info({}, 'in trouble no more')
    this.changed.call(this.trouble)
  }

  /**
   * A leader that is only a little slow waits until the slowness has lasted, and waits again after any transfer. Leading itself may cause the slowness, and
   * leadership would then move for ever.
   */
  get #handsOver(): boolean {
    const diagnosis = this.#diagnosis
    if (!diagnosis || this.#parts.raw.role !== 'leader') return false
    if (diagnosis.clients !== 'stay') return diagnosis.better.length > 0
    const now = this.#parts.clock.monotonic()
    const isDue = now - this.#troubledAt >= limits.troubleLastsMs && now - this.#handedOverAt >= limits.handOverRestMs
    return diagnosis.better.length > 0 && isDue
  }

  #handOver(): void {
    const { raw, successor, logger, nameOf } = this.#parts
    const to = successor(this.#diagnosis?.better)
    if (to === undefined || raw.status().leadTransferee !== NONE) return
    logger.warn({ to: nameOf(to) }, `hands the lead over: ${this.#diagnosis?.reason}`)
    this.#exchange.ask({ atOnce: true })
    this.#handedOverAt = this.#parts.clock.monotonic()
    raw.transferLeader(to)
  }

  #asked({ writeMs = 0, handsOver }: Vitals): void {
    if (handsOver) this.#handedOverAt = this.#parts.clock.monotonic()
    // The asker compares its disk with this one, so the measurement must be fresh.
    if (writeMs >= limits.diskSlowMs && this.disk.idleMs >= limits.vitalsMs) this.#parts.probeDisk()
  }

  #vitals(): Vitals {
    const { disk, trouble } = this
    // A shared disk stalls all members, so a single slow write is reported to the others at a lower threshold.
    const writeMs = disk.newestMs >= limits.diskSickMs ? disk.newestMs : disk.usualMs
    return {
      writeMs: disk.idleMs <= limits.vitalsFreshMs ? writeMs : undefined,
      isStarved: this.#load.starvedShare > 0,
      isBehind: this.#whyBehind() !== undefined,
      hasLeader: this.#parts.raw.leader !== NONE,
      handsOver: this.#handsOver,
      trouble,
    }
  }
}

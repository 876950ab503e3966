/** Keeps the cluster time equal on all members, and near the wall clocks of their majority. See the README. */

import { delay, untilNext } from '../base/clock.js'
import type { ClusterClock } from '../base/cluster-clock.js'
import { limits } from '../base/limits.js'
import type { Logger } from '../base/logger.js'
import { differs, type Measurement, majorityOf, measure, nearest } from '../model/clocks.js'
import { isTimingSomething } from './clock-steps.js'
import type { Controller } from './controller.js'
import { type CallingMember, MemberCall, otherMembers } from './member-call.js'

export interface ClockSyncOptions {
  readonly member: CallingMember
  readonly clock: ClusterClock
  readonly logger: Logger
  /** A monotonic clock that also counts while the machine is suspended. */
  readonly uptimeMs?: () => number
}

interface Request {
  /** The asker's machine or cluster time has stepped, so the member should compare the clocks at once. */
  readonly hasNews: boolean
}

interface Answer {
  readonly clusterMs: number
  readonly machineAheadMs: number
  readonly era: number
}

/** Another member's answer, and its cluster time against this member's. */
interface Reading extends Measurement, Answer {
  readonly id: number
}

/** The era of a member that has its time only from its own machine. */
const UNSET = 0

export class ClockSync {
  readonly clock: ClusterClock
  /** How far the cluster time has stepped back in all, since this member started. */
  steppedBackMs = 0
  readonly #options: ClockSyncOptions
  readonly #call: MemberCall<Request, Answer>
  readonly #startedAt: number
  /** Each step that the leader decides raises it. A member takes the time from one with a greater era. */
  #era = UNSET
  /** By member id: its machine's clock minus the cluster time. */
  readonly #machines = new Map<number, number>()
  /** What the last comparison began with. */
  #compared: { readonly at: number; readonly leader: number; readonly machineAheadMs: number } | undefined
  #isRequested = false
  #hasNews = false
  #wake = (): void => {}
  /** On the leader: by how much the majority's clocks differ from the cluster time, and since when. */
  #gap: { readonly byMs: number; readonly sinceAt: number } | undefined
  /** `#suspendedMs` when those clocks last agreed with the cluster time. */
  #suspendedBeforeMs: number

  constructor(options: ClockSyncOptions) {
    const { member, clock } = options
    this.#options = options
    this.clock = clock
    this.#startedAt = clock.monotonic()
    this.#suspendedBeforeMs = this.#suspendedMs
    this.#call = new MemberCall(member, 'clock.read', ({ hasNews }) => {
      this.#isRequested ||= hasNews
      if (hasNews) this.#wake()
      return { clusterMs: clock.wall(), machineAheadMs: clock.machineAheadMs, era: this.#era }
    })
  }

  readonly controller: Controller = {
    name: 'clock',
    runsOn: 'every-member',
    open: ({ wake }) => {
      this.#wake = wake
      return { reconcile: () => this.#check() }
    },
  }

  /** True once the time has come from another member, or from a majority of the machines. */
  get isSet(): boolean {
    return this.#era !== UNSET
  }

  /** On the leader: whether the cluster time will step to the clocks of the majority, if those stay as they are. */
  get willStep(): boolean {
    return this.#gap !== undefined
  }

  /** By member id: how far the clock of its machine is ahead of the cluster time. */
  machines(): Map<number, number> {
    return new Map(this.#machines).set(this.#options.member.status().identity.memberId, this.clock.machineAheadMs)
  }

  /** Asks the other members for the time, for `clockFirstMs` at most. Call it before the keeper serves. */
  async prime(): Promise<void> {
    await this.#compare()
    while (this.#isStarting) {
      await delay(this.clock, limits.clockRetryMs)
      await this.#compare()
    }
  }

  close(): void {
    this.#call.close()
  }

  get #isStarting(): boolean {
    return !this.isSet && this.clock.monotonic() - this.#startedAt < limits.clockFirstMs
  }

  /** The time that the monotonic clock has missed, plus a constant. */
  get #suspendedMs(): number {
    const { uptimeMs } = this.#options
    return uptimeMs ? uptimeMs() - this.clock.monotonic() : 0
  }

  /** Checks this machine's clocks, and asks the other members only if that is due. Returns the time until the next check. */
  async #check(): Promise<number> {
    const last = this.#compared
    if (last && differs(this.clock.machineAheadMs - last.machineAheadMs)) this.#hasNews = true
    const isRecent =
      last?.leader === this.#options.member.status().leader && this.clock.monotonic() - last.at < limits.clockCompareMs
    if (!isRecent || !this.isSet || this.#isRequested || this.#hasNews) await this.#compare()
    if (this.#hasNews) return 0
    return this.#isStarting ? limits.clockRetryMs : untilNext(this.clock, limits.clockCheckMs)
  }

  async #compare(): Promise<void> {
    const { member, clock } = this.#options
    const request = { hasNews: this.#hasNews }
    this.#hasNews = this.#isRequested = false
    this.#compared = { at: clock.monotonic(), leader: member.status().leader, machineAheadMs: clock.machineAheadMs }
    const { answers } = await this.#call.others((id) => this.#read(id, request))
    this.#note(answers)
    // An answer that waited while this process was paused says little about the time.
    const readings = answers.filter(({ errorMs }) => errorMs < limits.clockAskMs)
    const { leader, role } = member.status()
    const [source] = readings
      .filter(({ id, era }) => era > this.#era || (era === this.#era && era !== UNSET && id === leader))
      .sort((a, b) => b.era - a.era || Number(b.id === leader) - Number(a.id === leader))
    if (source || role !== 'leader') this.#gap = undefined
    if (source) return this.#follow(source)
    if (!this.isSet) return this.#set(readings)
    if (role === 'leader') this.#steer(this.#majorityOf(readings))
  }

  async #read(id: number, request: Request): Promise<Reading> {
    const { clock } = this
    const askedAt = clock.monotonic()
    const answer = await this.#call.at(id, request, limits.clockAskMs)
    return { id, ...answer, ...measure(answer.clusterMs, clock.wall(), clock.monotonic() - askedAt) }
  }

  /** A member that misses one answer keeps its last reading, so that its problem does not flicker. */
  #note(readings: readonly Reading[]): void {
    const active = otherMembers(this.#options.member).flatMap(({ id, active }) => (active ? id : []))
    for (const id of this.#machines.keys()) if (!active.includes(id)) this.#machines.delete(id)
    for (const reading of readings) this.#machines.set(reading.id, nearest(reading, 0) + reading.machineAheadMs)
  }

  #follow(source: Reading): void {
    this.#era = source.era
    this.#suspendedBeforeMs = this.#suspendedMs
    this.#move(this.#offsetOf(source))
  }

  /** Sets the time when no member that answers has set it yet, as when all have just started. */
  #set(readings: readonly Reading[]): void {
    const byMs = this.#majorityOf(readings)
    const { leader, role } = this.#options.member.status()
    const ofLeader = readings.find(({ id }) => id === leader)
    if (byMs !== undefined) this.#beginEra(byMs)
    // Without a majority the right clock is unknown, but all members must use the same one.
    else if (ofLeader) this.#move(this.#offsetOf(ofLeader))
    else if (role === 'leader') this.#beginEra(0)
  }

  /** Follows the majority's clocks: a small difference gradually, and a large one by a step once that is safe. */
  #steer(byMs: number | undefined): void {
    const { member, clock } = this.#options
    if (byMs === undefined || !differs(byMs)) {
      this.#gap = undefined
      this.#suspendedBeforeMs = this.#suspendedMs
      clock.slew(byMs ?? 0)
      return
    }
    if (!this.#gap || differs(byMs - this.#gap.byMs)) this.#gap = { byMs, sinceAt: clock.monotonic() }
    const lastedMs = clock.monotonic() - this.#gap.sinceAt
    // After a suspension the wall clocks are right: that time has really passed.
    const wasSuspended = !differs(this.#suspendedMs - this.#suspendedBeforeMs - byMs)
    const isSafe = lastedMs >= limits.clockStepAfterMs && !isTimingSomething(member.store, clock.wall())
    if (wasSuspended || isSafe || lastedMs >= limits.clockStepAfterMsMax) this.#beginEra(byMs)
  }

  #beginEra(byMs: number): void {
    this.#era++
    this.#gap = undefined
    this.#hasNews = true
    this.#suspendedBeforeMs = this.#suspendedMs
    this.#move(byMs)
  }

  /** How far the clocks of a majority of the voters' machines are ahead of the cluster time, if they agree. */
  #majorityOf(readings: readonly Reading[]): number | undefined {
    const { member, clock } = this.#options
    const voters = member.memberList().flatMap(({ id, voter }) => (voter ? id : []))
    const own = voters.includes(member.status().identity.memberId) ? [clock.machineAheadMs] : []
    const others = readings
      .filter(({ id }) => voters.includes(id))
      .map(({ aheadMs, machineAheadMs, errorMs }) => this.#offsetOf({ aheadMs: aheadMs + machineAheadMs, errorMs }))
    return majorityOf([...own, ...others], voters.length)
  }

  /** This machine's clock is more exact than a measurement, so it is used if it lies within the measurement's error. */
  #offsetOf(measurement: Measurement): number {
    const { machineAheadMs } = this.clock
    return nearest(measurement, differs(machineAheadMs - measurement.aheadMs) ? 0 : machineAheadMs)
  }

  #move(byMs: number): void {
    const { clock, logger } = this.#options
    if (!differs(byMs)) {
      clock.slew(byMs)
      return
    }
    clock.step(byMs)
    this.steppedBackMs += Math.max(0, -byMs)
    for (const [id, aheadMs] of this.#machines) this.#machines.set(id, aheadMs - byMs)
    const seconds = Math.round(Math.abs(byMs) / 1_000)
    logger.warn({ byMs: Math.round(byMs) }, `the cluster time steps ${byMs > 0 ? 'ahead' : 'back'} by ${seconds} s`)
  }
}

/** Remembers one process between checks: how it was without the change, and what it has done since. */

import { limits } from '../../base/limits.js'
import { currentRun, isSupervisor } from '../process.js'
import type { DemotedRecord } from '../records/control.js'
import type { ProblemKind } from '../records/problem.js'
import type { Fault } from '../status/fault.js'
import type { LiveRow } from '../status/row.js'
import { isCrash, isLoss } from '../timeline/folding.js'
import type { OldProblems } from './harm.js'
import { isServing } from './outcome.js'
import { type CrashHistory, isNewKindOfExit, pastOf } from './past.js'
import { hasChange, OVERDUE_MS, type ProcessFacts, runsNothing, type Sighting } from './types.js'

/** One process at one check. */
export interface Look
  extends Sighting,
    Pick<
      ProcessFacts,
      'process' | 'health' | 'arrival' | 'isOutdated' | 'isStandby' | 'presence' | 'keys' | 'unjoinedMs'
    >,
    Pick<ProcessFacts, 'final' | 'provenAgoMs' | 'expected' | 'baseline'> {
  readonly row: LiveRow | undefined
  readonly session: bigint | undefined
  readonly old: OldProblems
  /** True if its last session ended without a goodbye, although the keepers were reachable. */
  readonly wasKilled: boolean
  readonly demoted: DemotedRecord | undefined
  /** Its faults that count against a change though it stays healthy. */
  readonly harms: readonly Fault[]
}

/** What is known of a process before the first look at it. */
export interface Beginning {
  readonly wasSick: boolean
  readonly isNewcomer: boolean
  readonly faults: readonly ProblemKind[]
  /** The time for which it was healthy and had no row of its own, by the monotonic clock. */
  readonly well: { readonly sinceAt: number; readonly untilAt: number } | undefined
}

export class Memory {
  /** The kinds of faults that it had without the change. */
  readonly oldFaults: Set<ProblemKind>
  isConcerned = false
  /** True if it was sick without the change. */
  #wasSick: boolean
  /** True if it was sick at its first look already. */
  #isChronic = false
  #isUnrecovered = false
  /** Its crashes at the time when the change could first reach it. */
  #past: CrashHistory | undefined
  /** Its first failure since then: `familiar` if a fault from before the change may explain it. */
  #relapse: 'none' | 'familiar' | 'new' = 'none'
  /** The time of the last recorded failure that came before the change. */
  #excusedUntilMs = 0
  readonly #isNewcomer: boolean
  #last: Look | undefined
  #wasSent = false
  #isApplying = false
  #exits = 0
  #lapses = 0
  #lastTrouble = ''
  #provenMs: number
  /** The incarnation whose end was counted last. */
  #ended: string | undefined
  /** The generation, or else the session, that was starting when the change came, until it is up. */
  #oldStart: number | bigint | undefined
  // By the monotonic clock.
  #exitedAt = Number.NEGATIVE_INFINITY
  #changedAt: number | undefined
  #troubledAt: number | undefined
  #wellAt: number | undefined
  #owingAt: number | undefined

  constructor({ wasSick, isNewcomer, faults, well }: Beginning) {
    this.#wasSick = wasSick
    // A process without a row of its own may have sent its last heartbeat `OVERDUE_MS` ago.
    this.#provenMs = well ? Math.max(0, well.untilAt - well.sinceAt - OVERDUE_MS) : 0
    this.#wellAt = well?.sinceAt
    this.#isNewcomer = isNewcomer
    this.oldFaults = new Set(faults)
  }

  /** Forgets the failures so far, if the process already had the change when their other cause was last seen. */
  forgive(causeAt: number): void {
    if ((this.#changedAt ?? causeAt) > causeAt) return
    this.#exits = 0
    this.#lapses = 0
  }

  /** After a shared outage, the process no longer counts as sick, and a continuing failure is inconclusive. */
  forgetSickness(): void {
    if (this.#isChronic) return
    this.#isUnrecovered ||= this.#wasSick
    this.#wasSick = false
  }

  update(look: Look, now: number): ProcessFacts {
    const { presence, row } = look
    const last = this.#last
    const isChanged = hasChange(look) && look.isConcerned
    if (!look.isReached) this.#excusedUntilMs = recordedFailures(look).at(-1)?.wallMs ?? 0
    if (!this.#past || !last?.isReached) this.#past = pastOf(look.process, look.health, look.reachedMs)
    const past = this.#past
    this.#recallSickness(look, isChanged && this.#changedAt === undefined)
    if (isChanged) this.#noteRelapse(look, past)
    if (isChanged) this.#changedAt ??= now
    const changedMs = now - (this.#changedAt ?? now)
    const delivery = look.delivery ?? row?.change
    const isSent = delivery ? !delivery.isUnsent : !last || presence !== 'silent'
    this.#wasSent ||= isChanged && isSent
    const lastAcks = lastAcksOf(look)
    if (delivery) this.#isApplying = !!delivery.isApplying || (this.#isApplying && delivery.state === 'due')
    else this.#isApplying ||= !!lastAcks?.includes('received')
    const hasExited = this.#countFailures(look, isChanged, now)
    const isOld = ({ kind }: Fault): boolean => this.oldFaults.has(kind) || (kind === 'job-failed' && isOldRun(look))
    const harm = isChanged ? look.harms.find((one) => !isOld(one)) : undefined
    this.#updateTimers(look, harm, hasExited, now)
    this.#isUnrecovered &&= this.#troubledAt !== undefined
    this.#last = look
    return {
      ...look,
      harm,
      changedMs,
      wasSick: this.#wasSick,
      hasRelapsed: this.#relapse === 'new' || (this.#relapse === 'familiar' && past.wasUp),
      isUnrecovered: this.#isUnrecovered,
      isNewcomer: this.#isNewcomer && this.#exits + this.#lapses === 0,
      wasSent: this.#wasSent,
      isApplying: this.#isApplying,
      // After a handover, it is without a session for a moment.
      benchedBy: runsNothing(look) || (look.demoted && !look.process.live) ? this.#failureWithChange(look) : undefined,
      exits: this.#exits,
      lapses: this.#lapses,
      lastTrouble: this.#lastTrouble,
      provenMs: this.#provenMs,
      troubledMs: this.#troubledAt === undefined ? undefined : now - this.#troubledAt,
      wellMs: now - (this.#wellAt ?? now),
      unappliedMs: now - (row?.silentMs ?? 0) - (this.#owingAt ?? now),
      hasMissedBefore: this.oldFaults.has('unmet'),
      // A keeper of 0.14.0 reports only the newest error rate. That can hold a step, but takes nothing back.
      errorReport:
        row?.errorReport ??
        (row?.errors === undefined ? undefined : { kind: 'shares', periods: [[0, 0, row.errors, 1]] }),
    }
  }

  /** A standby cannot fail again, so its last failure keeps counting. A new leader reads it from the records. */
  #failureWithChange(look: Look): string | undefined {
    if (this.#exits + this.#lapses > 0 && this.#lastTrouble) return this.#lastTrouble
    const last = !this.#wasSick && hasChange(look) ? recordedFailures(look).at(-1) : undefined
    return last && last.wallMs >= look.reachedMs && last.wallMs > this.#excusedUntilMs ? last.reason : undefined
  }

  /** The last check without the change decides whether it was sick. Until then, its state at the publish counts. */
  #recallSickness(look: Look, isArriving: boolean): void {
    const { health, process, demoted, reachedMs } = look
    const last = this.#last
    const wasDemoted = !!demoted && demoted.sinceWallMs < reachedMs
    if (!last || isArriving) {
      const wasSeenSick = last ? this.#troubledAt !== undefined : this.#wasSick
      // A failure since the publish may come from the change or a common cause. A rollout records the sick processes at each step.
      const recorded = !last && process.placement ? { ...look, reachedMs: look.old.changeMs } : look
      this.#wasSick = wasSeenSick || wasDemoted || wasSickByRecords(recorded)
    }
    if (!last) this.#isChronic = this.#wasSick
    // The change is not to blame for a start that began without it. But an SDK's `start` may have read it since.
    const start = currentRun(process)?.generation ?? look.session
    if (health.state === 'healthy') this.#oldStart = undefined
    else if (health.state === 'starting' && health.sinceMs < reachedMs) this.#oldStart = start
    const isLate = health.cause === 'late' || (health.cause === 'start-failed' && isSupervisor(process.live?.identity))
    if (isLate && start !== undefined && start === this.#oldStart) this.#wasSick = true
  }

  /** A process that was up, and then crashes in a new way, counts as having been healthy before the change. */
  #noteRelapse(look: Look, past: CrashHistory): void {
    if (this.#relapse !== 'none') return
    const { health, process, reachedMs } = look
    const hasExited = newExits(look, this.#last) > 0
    const exit = pastOf(process, health, reachedMs).since[0] ?? (hasExited ? process.run?.exits.at(-1) : undefined)
    // `crashing` outlasts its last exit, so it is no sign of a new failure.
    const isFailing = health.state === 'unhealthy' && health.cause !== 'crashing'
    if (!exit && !(isFailing && past.wasUp)) return
    this.#relapse = exit && isNewKindOfExit(exit, past) ? 'new' : 'familiar'
    if (this.#relapse !== 'new' || !past.wasUp || !this.#wasSick) return
    this.#wasSick = false
    this.#isChronic = false
    this.#troubledAt = undefined
  }

  #updateTimers(look: Look, harm: Fault | undefined, hasExited: boolean, now: number): void {
    const { health, presence, process, row } = look
    const isFailing =
      presence === 'here'
        ? health.state === 'unhealthy' || (look.delivery?.hasFailed && isSupervisor(process.live?.identity))
        : !process.placement && presence !== 'left' && presence !== 'idle'
    const isTroubled = isFailing || harm || now - this.#exitedAt < limits.crashLoopRecoveredMs
    this.#troubledAt = isTroubled ? (this.#troubledAt ?? now) : undefined
    if (
      hasExited ||
      runsNothing(look) ||
      harm ||
      presence !== 'here' ||
      (health.state !== 'healthy' && health.state !== 'unknown')
    )
      this.#wellAt = undefined
    else if (isServing(look)) {
      this.#wellAt ??= now
      this.#provenMs = Math.max(this.#provenMs, now - look.provenAgoMs - this.#wellAt)
    }
    // The time for an ack counts from the first sign of life, because a process that was cut off has not seen the change.
    const isReporting = (row?.silentMs ?? Number.POSITIVE_INFINITY) <= OVERDUE_MS
    this.#owingAt =
      hasChange(look) && look.delivery?.state === 'due' && isReporting ? (this.#owingAt ?? now) : undefined
  }

  /** Returns true if the process has exited since the last look. */
  #countFailures(look: Look, isChanged: boolean, now: number): boolean {
    const { health, process, final } = look
    const last = this.#last
    const run = currentRun(process)
    const exits = process.placement ? newExits(look, last) : this.#newEnds(look)
    const exit = run?.exits.at(-1)
    if (exits > 0) {
      this.#lastTrouble = exit?.reason ?? (final && isCrash(final) ? (final.reason ?? '') : '')
      if (run || final?.why !== 'left' || isCrash(final)) this.#exitedAt = now
    }
    // The attempt of a sick process may have begun without the change, and a restart for the change is no failure.
    const isOldAttempt = this.#wasSick && run && run.sinceWallMs - (exit?.ageMs ?? 0) < look.reachedMs
    const counted = isChanged && !isOldAttempt && (run || !last || hasChange(last)) ? exits : 0
    this.#exits += counted
    // A change that was taken back caused the earlier failure, so this change has the same mistake.
    const sickSinceMs = process.placement?.unhealthySinceMs ?? run?.failingSinceWallMs ?? 0
    if (counted > 0 && this.#wasSick && look.old.isOfTakenBack(sickSinceMs)) this.#wasSick = false
    if (
      (health.cause === 'probe' || health.cause === 'hung' || health.cause === 'start-failed') &&
      last &&
      last.health.state !== 'unhealthy' &&
      isChanged
    ) {
      this.#lapses++
      this.#lastTrouble = health.reason
    }
    return exits > 0
  }

  /** An expired session counts as an exit only when another process follows it. */
  #newEnds({ final, process: { live }, reachedMs }: Look): number {
    const incarnation = final?.identity.incarnation
    if (!final || incarnation === this.#ended) return 0
    if (live ? live.identity.incarnation === incarnation || !isLoss(final) : !isCrash(final)) return 0
    this.#ended = incarnation
    return Number(final.endedWallMs >= reachedMs)
  }
}

/** True if the failing run of a job began before the change, and so without it. */
function isOldRun({ process: { placement }, reachedMs }: Look): boolean {
  const job = placement?.job
  return ((job?.fault ? job.last : job?.run)?.firingWallMs ?? reachedMs) < reachedMs
}

/** By the keepers' clock, the oldest first. */
function recordedFailures({ process, final, wasKilled, demoted }: Look): { wallMs: number; reason: string }[] {
  const run = currentRun(process)
  const exits = run?.failingSinceWallMs
    ? [{ wallMs: run.failingSinceWallMs, reason: run.exits.at(-1)?.reason ?? '' }]
    : []
  const ends =
    final && (wasKilled || isCrash(final))
      ? [{ wallMs: final.endedWallMs, reason: final.reason || 'it ended without leaving' }]
      : []
  const handovers = demoted ? [{ wallMs: demoted.wallMs, reason: 'it was unhealthy, and handed its slot over' }] : []
  return [...exits, ...ends, ...handovers].sort((a, b) => a.wallMs - b.wallMs)
}

/** The states of the configs of a process that is gone since the change. They outlast an election. */
const lastAcksOf = ({ presence, final, reachedMs }: Look): string[] | undefined =>
  presence === 'silent' && final && final.endedWallMs >= reachedMs
    ? Object.values(final.applied).map(({ state }) => state)
    : undefined

/** The exits that an agent has reported since the last check. At the first check, the exits since the change. */
function newExits({ process, health, reachedMs }: Look, last: Look | undefined): number {
  const run = currentRun(process)
  if (!run) return 0
  const sinceMs = run.failingSinceWallMs ?? 0
  if (!last)
    return sinceMs >= reachedMs ? run.restarts : Math.min(run.restarts, pastOf(process, health, reachedMs).since.length)
  const before = last.process.run
  return Math.max(0, run.restarts - (before?.generation === run.generation ? before.restarts : 0))
}

function wasSickByRecords({ process, health, presence, final, reachedMs, old }: Look): boolean {
  const { placement, live } = process
  const endedMs =
    final && isLoss(final) && final.identity.incarnation !== live?.identity.incarnation ? final.endedWallMs : 0
  if (endedMs < reachedMs && reachedMs - endedMs < limits.verdictCrashedMs && !old.isOfTakenBack(endedMs)) return true
  const { isVictim, ranMs } = pastOf(process, health, reachedMs)
  if (isVictim) return false
  // A placement keeps `unhealthySinceMs` from the previous generation, even after a recovery. So a long-running program is judged by its own health.
  const mayBeUncured = health.state !== 'healthy' && ranMs < limits.verdictCrashedMs
  if (placement?.unhealthySinceMs !== undefined && (placement.wallMs >= reachedMs || mayBeUncured))
    return placement.unhealthySinceMs < reachedMs
  // An instance between two hosts is unhealthy, but its program is not.
  return (
    health.state === 'unhealthy' && presence === 'here' && Math.max(health.sinceMs, placement?.wallMs ?? 0) < reachedMs
  )
}

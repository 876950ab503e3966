/** The one verdict on a change in one role. Pure. README.md has the reasons of its rules. */

import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { isSupervisor, roleOf } from '../process.js'
import { DEPLOYED_LABEL } from '../records/deploy.js'
import type { Cause } from '../records/verdict.js'
import { idleMetricsOf } from './outcome.js'
import type { ErrorEvidence } from './role-errors.js'
import {
  type ChangeVerdict,
  hasChange,
  hasVanished,
  MANY,
  OVERDUE_MS,
  runsNothing,
  sizeOf,
  type VerdictFinding,
  type Witness,
} from './types.js'

export interface Evidence {
  readonly witnesses: readonly Witness[]
  readonly watchMs: number
  /** The current step from 1, and its age. A change without steps has no `step`. */
  readonly step?: number | undefined
  readonly stepMs: number
  /** Findings from outside the role's processes: a `fault` makes the change bad, and an `obstacle` delays it. */
  readonly fault?: VerdictFinding | undefined
  readonly obstacle?: VerdictFinding | undefined
  /** True shortly after an outage of the keepers or a common failure, while processes recover. */
  readonly isRecovering: boolean
  /** True if an operator has sent the change to all, so that only a failure counts. */
  readonly isPromoted?: boolean | undefined
  /** What the error rates say, for each role that has them. */
  readonly errors: readonly Pick<ErrorEvidence, 'fault' | 'lack'>[]
  /** For how long there has been a doubt. */
  readonly doubtMs: number
  /** True if the verdict has been pending for longer than it may. */
  readonly isOverdue: boolean
}

type Witnesses = readonly Witness[]

/** Several failures are inconclusive if they are below this share of the well processes. */
const LONE_SHARE = 1 / 20
/** The change halts if this share of a role has vanished within its watch. */
const VANISHED_SHARE = 1 / 10

export function verdictOf(evidence: Evidence): ChangeVerdict {
  const { witnesses: all, obstacle, isPromoted } = evidence
  const common = commonFailure(all)
  const bad = evidence.fault ?? findFault(evidence, common !== undefined || evidence.isRecovering)
  if (bad) return { is: 'bad', ...bad }
  const doubt = isPromoted ? undefined : (common ?? doubtOf(evidence))
  const lack = obstacle ?? doubt ?? awaited(saying(all, 'due')) ?? (isPromoted ? undefined : lackOfProof(evidence))
  const open = lack && evidence.isOverdue && !lack.isDoubt ? overdue(lack, all) : lack
  if (open)
    return { is: open.isDoubt && evidence.doubtMs > limits.problemStuckMs ? 'inconclusive' : 'pending', ...open }
  return { is: 'good', cause: all.some(isFor) ? 'proven' : 'untried', reason: '' }
}

export const saying = (all: Witnesses, says: Witness['says']): Witness[] => all.filter((one) => one.says === says)

const overdue = ({ reason, ...lack }: VerdictFinding, all: Witnesses): VerdictFinding => ({
  ...lack,
  cause: 'overdue',
  reason: reason || 'no process has stayed well for a whole watch',
  isDoubt: true,
  doubted: instancesOf(saying(all, 'due')),
})

/** A finding names the processes of one role, because only the readers of that role may see it. */
const about = (some: Witnesses): Pick<VerdictFinding, 'role'> => (some[0] ? { role: roleOf(some[0].path) } : {})
const sameRole = (some: Witnesses, like: Witness | undefined): Witness[] =>
  some.filter(({ path }) => like && roleOf(path) === roleOf(like.path))
const instancesOf = (some: Witnesses): string[] => sameRole(some, some[0]).map(({ instance }) => instance)
const namesOf = (some: Witnesses): string => briefList(instancesOf(some))
const isTroubled = ({ troubledMs }: Witness): boolean => troubledMs !== undefined
const troubleOf = ({ health, lastTrouble, delivery }: Witness): string =>
  health.reason || lastTrouble || delivery?.refusal || 'it has just started again'

const beganTogether = (a: Witness, b: Witness | undefined): boolean =>
  Math.abs((a.troubledMs ?? Number.NaN) - (b?.troubledMs ?? Number.NaN)) <= limits.rolloutAlikeMs

/** An idle standby proves nothing. */
const isFor = (one: Witness): boolean => one.says === 'well' && !one.isStandby

/** The processes that lack the change and were healthy. They show what happens without it. */
const controlsOf = (all: Witnesses): Witness[] =>
  all.filter(
    (one) => (!one.isConcerned || !hasChange(one)) && !one.wasSick && (one.presence === 'here' || isTroubled(one)),
  )

const quoted = ({ path, instance, finding, delivery }: Witness): VerdictFinding | undefined =>
  finding && {
    ...finding,
    role: roleOf(path),
    reason: `${instance}${delivery?.refusal || finding.cause === 'needs-restart' ? '' : ':'} ${finding.reason}`,
  }

/** Set if the processes without the change fail about as often as those with it, as when their database is down. */
export function commonFailure(all: Witnesses): VerdictFinding | undefined {
  const controls = controlsOf(all)
  const changed = all.filter((one) => one.wasSent && !one.wasSick)
  const failing = changed.filter((one) => one.says === 'against' || (one.says !== 'nothing' && isTroubled(one)))
  const alike = controls.filter((one) => isTroubled(one) && one.presence === 'here')
  const share = failing.length / sizeOf(changed)
  if (!alike[0] || !share || alike.length / sizeOf(controls) <= share / 2) return undefined
  const reason = `${namesOf(alike)} without the change ${alike.length > 1 ? 'fail' : 'fails'}, too: ${troubleOf(alike[0])}`
  return { cause: 'common-failure', reason, isDoubt: true, ...about(alike) }
}

export function areMostWell(all: Witnesses): boolean {
  const working = all.filter((one) => !runsNothing(one))
  const well = working.filter(
    (one) => one.health.state === 'healthy' && !isTroubled(one) && one.provenAgoMs <= OVERDUE_MS,
  )
  return sizeOf(well) > sizeOf(working) / 2
}

/** Why the change is bad. With `isExcused`, failures have another cause. */
function findFault(evidence: Evidence, isExcused: boolean): VerdictFinding | undefined {
  const { witnesses: all, step = 0, watchMs } = evidence
  const against = saying(all, 'against')
  const certain = against.find(({ finding }) => finding?.cause !== 'failed')
  if (certain) return quoted(certain)
  const raised = evidence.errors.find(({ fault }) => fault)?.fault
  if (raised) return raised
  if (isExcused) return undefined
  const confirmed = against.find((one) => !one.isUnrecovered && haveControlsReported(all, one))
  if (confirmed && !isLone(evidence)) return quoted(confirmed)
  // It is not chance if canaries vanish one after the other, or if most processes show a fault once.
  const gone = vanishedOf(evidence)
  if (
    step > 1 &&
    gone.length > 1 &&
    !all.some((one) => isFor(one) || one.says === 'due') &&
    !evidence.obstacle?.isDoubt
  )
    return { cause: 'vanished', reason: `${namesOf(gone)} fell silent with the change, one after the other` }
  const changed = all.filter((one) => one.wasSent && !one.wasSick)
  const [first, ...others] = changed.filter(
    (one) => one.lastTrouble && one.exits + one.lapses > 0 && one.provenMs < watchMs,
  )
  if (!first || others.length === 0 || others.length + 1 <= sizeOf(changed) / 2) return undefined
  const reason = `${namesOf([first, ...others])} failed with the change: ${first.lastTrouble}`
  return { cause: 'failed', reason, ...about([first]) }
}

/** Probes take longer to fail than a start does. So most controls must have passed one since this process failed. */
function haveControlsReported(all: Witnesses, { troubledMs }: Witness): boolean {
  if (troubledMs === undefined || troubledMs > limits.verdictControlsMs) return true
  const controls = controlsOf(all)
  return sizeOf(controls.filter((one) => !isTroubled(one) && one.provenAgoMs <= troubledMs)) >= sizeOf(controls) / 2
}

function isLone({ witnesses: all, step }: Evidence): boolean {
  const against = saying(all, 'against')
  const others = all.filter((one) => one.wasSent && !one.isStandby && (one.says === 'well' || one.says === 'due'))
  // The failure of a whole role is not a coincidence, however many processes of other roles have the change.
  const isFew = against.length < sizeOf(others) * LONE_SHARE && sameRole(others, against[0]).length > 0
  return step !== 1 && sizeOf(others) >= MANY && (against.length === 1 || isFew)
}

/**
 * The processes without an agent that fell silent within their watch, except those of a lost host. A host counts as lost
 * if none of its processes is healthy, and one that is not suspect fell silent at the same time.
 */
function vanishedOf({ witnesses, watchMs }: Evidence): Witness[] {
  if (!witnesses.some(hasVanished)) return []
  const isSuspect = (one: Witness): boolean => one.wasSent && !one.wasSick && one.provenMs < Math.max(1, watchMs)
  return [...groupBy(witnesses, (one) => one.host).values()].flatMap((some) => {
    const isHostUp = some.some(({ presence, health }) => presence === 'here' && health.state === 'healthy')
    const silent = some.filter(hasVanished)
    const others = isHostUp ? [] : silent.filter((one) => !isSuspect(one)).slice(0, limits.problemProcessesMax)
    return silent.filter((one) => isSuspect(one) && !others.some((other) => beganTogether(one, other)))
  })
}

function doubtOf(evidence: Evidence): VerdictFinding | undefined {
  const { witnesses: all, step, isRecovering } = evidence
  const doubt = (cause: Cause, what: string | undefined, some: Witnesses): VerdictFinding => ({
    cause,
    reason: `${what} · that may have another cause`,
    isDoubt: true,
    doubted: instancesOf(some),
    ...about(some),
  })
  // `keeper exec` reports the failures of its program, so its silence is that of its host.
  const gone = vanishedOf(evidence).filter(({ final }) => !isSupervisor(final?.identity))
  const goneMin = Math.max(1, Math.floor(sizeOf(all) * VANISHED_SHARE))
  const isSuspicious = gone.length >= goneMin || gone.some(({ isApplying }) => isApplying)
  // A rollout without a well process tries one more canary instead.
  if (isSuspicious && (step === undefined || all.some(isFor) || (isRecovering && gone.length > 1)))
    return doubt('vanished', `${namesOf(gone)} fell silent with the change`, gone)
  const against = all.filter(({ says, finding }) => says === 'against' || finding?.cause === 'lone-failure')
  return against[0] && doubt(isRecovering ? 'common-failure' : 'lone-failure', quoted(against[0])?.reason, against)
}

function awaited(some: Witnesses): VerdictFinding | undefined {
  const worst = some.find(({ finding }) => finding?.isDoubt) ?? some.find(({ finding }) => finding)
  const why = worst && quoted(worst)
  if (why?.isDoubt || some.length === 0) return why
  const named = sameRole(some, worst ?? some[0])
  return { cause: 'arriving', reason: `waits for ${namesOf(named)}${why ? ` · ${why.reason}` : ''}`, ...about(named) }
}

/** For how long all processes with the change have been well. */
export function goodMsOf({ witnesses, stepMs }: Evidence): number {
  // A holder that exits comes back as a standby, and its watch must still begin again.
  const well = saying(witnesses, 'well').filter((one) => !one.isStandby || (one.exits > 0 && !runsNothing(one)))
  const counted = well.every(({ isNewcomer }) => isNewcomer) ? well.slice(0, 1) : well.filter((one) => !one.isNewcomer)
  return counted.reduce((ms, { wellMs }) => Math.min(ms, wellMs), stepMs)
}

function lackOfProof(evidence: Evidence): VerdictFinding | undefined {
  const { witnesses: all, watchMs, step } = evidence
  const well = all.filter(isFor)
  // A change without steps has no next canary, so it need not wait for the end of the watch.
  const lack = well.length === 0 && step === undefined ? withoutEvidence(evidence) : undefined
  if (lack) return lack
  const doubtful =
    awaited(well.filter(({ finding }) => finding)) ?? evidence.errors.find(({ lack }) => lack)?.lack ?? unobserved(well)
  const overMs = goodMsOf(evidence) - watchMs
  if (doubtful || overMs < 0) return doubtful ?? { cause: 'watching', reason: '' }
  // The next step must know whether its processes were healthy. So wait for a process that has missed a probe.
  const isUnclear = ({ isReached, health, provenAgoMs }: Witness): boolean =>
    !isReached &&
    health.state === 'healthy' &&
    provenAgoMs > OVERDUE_MS &&
    Math.max(provenAgoMs, overMs) < limits.verdictControlsMs
  const late = watchMs > 0 ? all.filter((one) => (isFor(one) ? one.provenAgoMs > overMs : isUnclear(one))) : []
  if (late.length > 0)
    return { cause: 'watching', reason: `waits for a probe or heartbeat of ${namesOf(late)}`, ...about(late) }
  return well.length > 0 ? undefined : withoutEvidence(evidence)
}

/** A single process without requests delays nothing, but at least one must have served a request with the change. */
function unobserved(well: Witnesses): VerdictFinding | undefined {
  const measured = well.filter(({ expected }) => expected.length > 0).map(idleMetricsOf)
  const idle = measured[0]?.find((metric) => measured.every((some) => some.includes(metric)))
  if (idle === undefined) return undefined
  return {
    cause: 'no-evidence',
    reason: `waits for an observation of ${idle} in ${namesOf(well)}`,
    isDoubt: true,
    ...about(well),
  }
}

/** For a change with which no process is well. Names the next canary, which is never the last healthy process. */
function withoutEvidence(evidence: Evidence): VerdictFinding | undefined {
  const { witnesses: all, step, stepMs, watchMs } = evidence
  const waiting = all.filter(({ isReached, presence }) => !isReached && presence === 'here')
  const sick = saying(all, 'sick')
  const healthy = waiting.filter((one) => !isTroubled(one) && !one.isStandby)
  // If most have become unhealthy since, they get time to recover. Otherwise a failure with the change would go unseen.
  const steady = waiting.filter((one) => one.wasSick || !isTroubled(one))
  const fit = steady.length >= waiting.length / 2 || stepMs > watchMs + limits.rolloutRecoveryMs ? waiting : steady
  const blind = fit.find((one) => one !== healthy[0])
  const next = healthy.length > 1 || !sick[0] ? (healthy[0] ?? fit[0]) : blind
  // A clean exit may be caused by the change. But a deployed instance leaves only because `count` was lowered.
  const left = all.filter(
    (one) =>
      one.presence === 'left' &&
      one.wasSent &&
      !one.isNewcomer &&
      one.final &&
      !one.final.identity.labels[DEPLOYED_LABEL],
  )
  if (left.length > (next ? 1 : 0))
    return {
      cause: 'no-evidence',
      reason: `${namesOf(left)} left with the change, and no process is well with it`,
      isDoubt: true,
      doubted: instancesOf(left),
      ...about(left),
    }
  if (next) return { cause: 'next-canary', reason: `goes to ${next.instance} next`, canary: next.instance }
  if (waiting[0] && !fit[0])
    return { cause: 'common-failure', reason: `${namesOf(waiting)} fell ill without the change`, isDoubt: true }
  if (step && all.every(({ presence }) => presence === 'left'))
    return { cause: 'no-evidence', reason: 'no process is left to try it', isDoubt: true }
  const unproven = sick[0] ? sick : all.filter((one) => one.isConcerned && one.presence === 'silent')
  if (!unproven[0]) return idleOf(all)
  const how = sick[0]
    ? `${sick[1] ? 'are' : 'is'} as unhealthy with the change as before: ${troubleOf(sick[0])}`
    : 'cannot be heard'
  const rest = healthy[0] ? `${healthy[0].instance} is the last healthy process` : 'no process is well with it'
  const gone = sick[0] ? vanishedOf(evidence) : []
  return {
    cause: 'no-evidence',
    reason: `${gone[0] ? `${namesOf(gone)} fell silent with the change · ` : ''}${namesOf(unproven)} ${how} · ${rest}`,
    isDoubt: true,
    doubted: instancesOf([...gone, ...unproven]),
    ...about(unproven),
  }
}

/** A job is not expected to run. */
function idleOf(all: Witnesses): VerdictFinding | undefined {
  const idle = all.filter(
    ({ isConcerned, isStandby, presence, process }) =>
      isConcerned && (isStandby || (presence === 'idle' && !process.placement?.job)),
  )
  if (!idle[0]) return undefined
  const why = idle[0].isStandby ? 'it stands by' : idle[0].health.reason
  const reason = `no process works with the change · ${namesOf(idle)}: ${why}`
  return { cause: 'no-evidence', reason, isDoubt: true, doubted: instancesOf(idle), ...about(idle) }
}

/** Decides what the state of one process shows about a change. Pure. */

import { limits } from '../../base/limits.js'
import { currentRun, instanceOf } from '../process.js'
import type { Cause } from '../records/verdict.js'
import { type Baseline, type MetricState, metricStateSince, metricText } from '../status/expect.js'
import { hasChange, type ProcessFacts, runsNothing, type VerdictFinding, type Witness } from './types.js'

export interface Times {
  /** The revision of the change. 0 for a restart or a drain. */
  readonly revision: number
  readonly watchMs: number
  /** The role's time limit for a start. */
  readonly startMs: number
  /** For how long a `start` may keep failing, if not for `startMs`. */
  readonly failingStartMs?: number
}

/** One exit may be chance. The restart tries the change again, and a second exit decides. */
const EXITS_MAX = 1
/** Without an agent, an end without a goodbye may also be a restart by another supervisor. */
const UNEXPLAINED_EXITS_MAX = 2

export function witnessOf(facts: ProcessFacts, times: Times): Witness {
  const { presence, wasSick, wait, isConcerned, isReached } = facts
  const instance = instanceOf(facts.path)
  const as = (says: Witness['says'], finding?: VerdictFinding): Witness => ({ ...facts, instance, says, finding })
  const against = (cause: Cause, reason: string): Witness => as('against', { cause, reason })
  if (!isReached || !isConcerned) return as('without')
  const failsAsBefore = (facts.delivery?.failingSince ?? times.revision) < times.revision
  const refusal = failsAsBefore ? facts.keys?.fault : refusalOf(facts)
  if (refusal !== undefined) return against(facts.delivery?.hasFailed ? 'failed' : 'refused', refusal)
  if (facts.harm && (facts.troubledMs ?? 0) >= harmMs(facts))
    return against(facts.harm.kind === 'unlisted' ? 'harm' : 'failed', facts.harm.text ?? facts.harm.reason)
  const failure = wasSick ? undefined : failureOf(facts, times)
  if (failure !== undefined) return against('failed', failure)
  if (presence === 'crashed' && facts.wasSent) return as(wasSick ? 'sick' : 'due')
  const isBenched = !!facts.benchedBy && facts.provenMs < times.watchMs
  if (presence !== 'here' && !(isBenched && presence === 'silent')) return as('nothing')
  if (wait?.fault && !hasChange(facts)) return against('cannot-run', wait.fault)
  if (failsAsBefore) return { ...as('sick'), wasSick: true }
  if (wasSick && isUncured(facts, times)) return as('sick')
  // It has lost its slot by its failure, so no restart tries the change again.
  if (isBenched) return as('due', { cause: 'lone-failure', reason: `it stands by after a failure: ${facts.benchedBy}` })
  // A recovery on another host does not clear the change, because the first host may be in another zone.
  const { hosts = [], wallMs: movedMs = 0 } = facts.process.placement?.failedOn ?? {}
  if (!wasSick && movedMs > facts.reachedMs && times.watchMs > 0)
    return as('due', { cause: 'lone-failure', reason: `it has moved, because it kept failing on ${hosts.at(-1)}` })
  if (!isServing(facts) || facts.harm) return as('due', delayOf(facts))
  const metrics = metricsOf(facts, facts.baseline)
  if (metrics?.cause !== 'failed') return as('well', metrics)
  // Without its values from before, an older miss can be neither blamed nor compared.
  if (facts.hasMissedBefore && facts.baseline.size === 0) return as('well')
  return wasSick ? as('sick') : as('against', metrics)
}

/** True if the process is healthy, and runs all of the change. */
export const isServing = (facts: Pick<ProcessFacts, 'health' | 'arrival' | 'keys' | 'unjoinedMs'>): boolean =>
  facts.health.state === 'healthy' &&
  facts.arrival === 'applied' &&
  !facts.keys?.isPending &&
  facts.unjoinedMs === undefined

/** True if a fault from before the change explains why the process is not well. */
export const clearsChange = ({ wasSick, hasRelapsed, hasMissedBefore, says }: Witness): boolean =>
  (wasSick && !hasRelapsed) || (hasMissedBefore && says === 'well')

/** A sick process fails every reload that is checked by its health. Such a failure is not a refusal. */
function refusalOf(facts: ProcessFacts): string | undefined {
  const { delivery, keys, wasSick, health, provenAgoMs, changedMs } = facts
  // Health lags behind the first missed probe, so it counts only after a good one with the change.
  const isStillSick = wasSick && (health.state !== 'healthy' || provenAgoMs > changedMs || runsNothing(facts))
  if (isStillSick) return delivery?.hasFailed ? undefined : delivery?.refusal
  return delivery?.refusal ?? keys?.fault
}

/** One stall makes a process `slow` for several samples. */
const harmMs = ({ harm }: ProcessFacts): number =>
  harm?.kind === 'slow' ? limits.verdictSlowMs : limits.rolloutAlikeMs

const timesText = (count: number): string => (count === 2 ? 'twice' : `${count} times`)

/** An instance that did not run before the change may be a script that ends without leaving. */
const mayBeScript = ({ final, reachedMs }: ProcessFacts): boolean => (final?.inUseSinceWallMs ?? 0) > reachedMs

/** How a process fails with the change, once that is certain. */
function failureOf(facts: ProcessFacts, { watchMs, startMs, failingStartMs = startMs }: Times): string | undefined {
  const { presence, exits, lapses, lastTrouble, troubledMs = 0 } = facts
  // Only a stop by an operator or an agent is ignored. A process that drains by itself may be about to exit again.
  if (!hasChange(facts) || (presence === 'idle' && (facts.process.stopped || facts.process.placement))) return undefined
  const because = lastTrouble && `: ${lastTrouble}`
  if (facts.wellMs < Math.max(watchMs, limits.rolloutRecoveryMs)) {
    const isExplained = lastTrouble || facts.process.placement
    if (isExplained ? exits > EXITS_MAX : exits > UNEXPLAINED_EXITS_MAX && !mayBeScript(facts))
      return `exited ${timesText(exits)}${because}`
    if (lapses > EXITS_MAX) return `became unhealthy ${timesText(lapses)}${because}`
  }
  if (presence === 'crashed' && facts.wasSent && troubledMs >= limits.rolloutAlikeMs)
    return `has ended and is not back${because}`
  if (presence !== 'here') return undefined
  const within = `within ${startMs / 1_000} s`
  if ((facts.unjoinedMs ?? 0) > startMs)
    return `it has not joined ${within}, as the program before did. A program without the SDK needs deploy.up.`
  return (
    healthFailure(facts, failingStartMs) ??
    (facts.unappliedMs > startMs ? `did not apply the change ${within}` : undefined)
  )
}

function healthFailure({ health, troubledMs = 0 }: ProcessFacts, startMs: number): string | undefined {
  const { cause, reason } = health
  const limitMs = Math.max(startMs, limits.launchMsMin)
  // The exits of a crash loop are counted.
  if (cause === undefined || cause === 'crashing') return undefined
  if (cause === 'cannot-start' || cause === 'unplaced') return reason
  // The SDK tries a failed `start` again.
  if (cause === 'start-failed')
    return troubledMs > limitMs ? `not up within ${limitMs / 1_000} s: ${reason}` : undefined
  return cause === 'late' || troubledMs >= limits.rolloutAlikeMs ? reason : undefined
}

/** True if a sick process has tried the change, and has not stayed healthy for a whole watch since. */
function isUncured(facts: ProcessFacts, { watchMs }: Times): boolean {
  const { health, process, exits, lapses, changedMs } = facts
  if (!hasChange(facts)) return false
  if (isServing(facts)) return exits + lapses > 0 && facts.wellMs < Math.max(watchMs, limits.crashLoopRecoveredMs)
  // An attempt that began with the change ends by an exit, by its start timeout, or healthy.
  const isTrying = health.state === 'starting' || (health.cause === 'crashing' && currentRun(process)?.pid)
  return exits + lapses > 0 || (!isTrying && changedMs > limits.waitRecoveryMs)
}

/** Why a process that the change has reached is not well with it yet, if the reason is known. */
function delayOf({
  arrival,
  wait,
  process,
  health,
  harm,
  delivery,
  isOutdated,
}: ProcessFacts): VerdictFinding | undefined {
  if (delivery?.unread && !isOutdated && health.state === 'healthy')
    return { cause: 'needs-restart', reason: `needs a restart: ${delivery.unread}`, isDoubt: true }
  if (arrival === 'awaits-restart' && wait && process.placement)
    return { cause: 'blocked', reason: wait.cause ?? wait.why, isDoubt: wait.isBlocked }
  if (arrival === 'awaits-restart' && !process.placement && health.state === 'healthy')
    return { cause: 'needs-restart', reason: 'needs a restart, and no agent runs it', isDoubt: true }
  if (harm) return { cause: harm.kind === 'unlisted' ? 'harm' : 'arriving', reason: harm.text ?? harm.reason }
  const isIll = health.state === 'unhealthy' || health.state === 'unknown'
  return isIll ? { cause: 'arriving', reason: `it is ${health.state}: ${health.reason}` } : undefined
}

/** What the metrics of `expect` say, unless they are met. Without `baseline`, a miss from before counts too. */
export function metricsOf(
  { expected }: Pick<ProcessFacts, 'expected'>,
  baseline?: Baseline,
): VerdictFinding | undefined {
  const having = (verdict: MetricState): ProcessFacts['expected'] =>
    expected.filter((metric) => metricStateSince(metric, baseline) === verdict)
  const missing = having('missing')
  // A metric that was missing before the change too, or whose selector has a fault, proves nothing against it.
  const lost = missing.filter(({ metric, fault }) => !baseline || (baseline.has(metric) && !fault))
  const failed = [...having('unmet'), ...lost]
  if (failed.length > 0) return { cause: 'failed', reason: failed.map(metricText).join('; ') }
  if (missing.length > 0) return { cause: 'no-evidence', reason: missing.map(metricText).join('; '), isDoubt: true }
  const pending = having('pending').map(({ metric }) => metric)
  if (pending.length === 0) return undefined
  return { cause: 'watching', reason: `no sample of ${pending.join(', ')} with the change is good yet` }
}

/** The histograms of `expect` that have had no observation since the change. */
export const idleMetricsOf = ({ expected }: Pick<ProcessFacts, 'expected'>): string[] =>
  expected.flatMap((one) => (metricStateSince(one, undefined) === 'idle' ? one.metric : []))

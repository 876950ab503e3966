/** What came of a change for one process. Rollouts and `--wait` both decide by this function. */

import { type Arrival, blameOf, type Recorded, type Watched } from './blame.js'
import { type Baseline, type ExpectedMetric, type MetricVerdict, metricText, metricVerdictSince } from './expect.js'
import type { ProcessStatus } from './status.js'

export interface Outcome {
  /**
   * - `old`: the change has not reached the process. `skipped`: waiting for it would not help.
   * - `coming`: it may still settle. `unacknowledged`: only its ack is missing.
   * - `unproven`: it is healthy with the change, and its metrics have yet to show that it meets `expect`.
   * - `refused`: its agent refuses the new settings. `broken`: it fails with the change.
   * - `as-before`: it is as unhealthy as it was without the change.
   */
  readonly is:
    | 'old'
    | 'skipped'
    | 'coming'
    | 'unacknowledged'
    | 'unproven'
    | 'refused'
    | 'broken'
    | 'as-before'
    | 'settled'
  /** For people: the health state, a kind of fault, `not yet`, `scheduled`, or `outdated` (it runs the old program). */
  readonly state: string
  readonly reason: string
  /** For `unproven`: true if time alone will not bring the proof. */
  readonly isBlocked?: boolean
  /** For `settled`: the histograms of `expect` that have had no observation since the change. */
  readonly idle?: readonly string[]
}

/** One change, as one process has met it. */
export interface Exposure {
  readonly arrival: Arrival
  readonly evidence: Watched | Recorded
  readonly isJob?: boolean
  /** The agent's test of changed settings that need no restart. */
  readonly keys?: { readonly isPending: boolean; readonly fault: string | undefined } | undefined
  /** Set if the change cannot affect the process's metrics. */
  readonly isUntouched?: boolean
  /** Its metrics before the change. Without it, every miss since the change counts. */
  readonly baseline?: Baseline | undefined
}

export function outcomeOf({ health, expected }: Pick<ProcessStatus, 'health' | 'expected'>, change: Exposure): Outcome {
  const { arrival, keys } = change
  const as = (is: Outcome['is']): Outcome => ({ is, state: health.state, reason: health.reason })
  if (change.isJob) return { is: 'skipped', state: 'scheduled', reason: 'it is a job' }
  const { failure, isAbsent, isAsBefore, doubt } = blameOf(health, arrival, change.evidence)
  if (failure !== undefined) return { is: 'broken', state: 'unhealthy', reason: failure }
  if (isAbsent || health.state === 'stopped') return as('skipped')
  if (arrival === 'not-reached') return as('old')
  if (keys?.fault && arrival !== 'old-program') return { is: 'refused', state: 'rejected', reason: keys.fault }
  if (health.state === 'unhealthy') return isAsBefore ? as('as-before') : { ...as('coming'), ...doubt }
  if (health.state !== 'healthy') return as('coming')
  if (arrival === 'old-program' || arrival === 'awaits-restart')
    return { is: 'coming', state: 'outdated', reason: 'it waits for its restart; keeper ps says for what' }
  if (keys?.isPending) return { is: 'coming', state: 'outdated', reason: 'its agent tries the new keys of its role' }
  if (doubt) return { is: 'coming', ...doubt }
  if (arrival === 'due') return as('unacknowledged')
  return { ...as('settled'), ...(!change.isUntouched && byMetrics(expected, change.baseline)) }
}

function byMetrics(expected: readonly ExpectedMetric[], baseline: Baseline | undefined): Partial<Outcome> {
  if (expected.length === 0) return {}
  const having = (verdict: MetricVerdict): ExpectedMetric[] =>
    expected.filter((metric) => metricVerdictSince(metric, baseline) === verdict)
  const missing = having('missing')
  // A metric that was missing before the change, too, proves nothing for it or against it.
  const failed = [...having('unmet'), ...missing.filter(({ metric }) => !baseline || baseline.has(metric))]
  const state = having('unmet').length > 0 ? 'unmet' : 'no-metric'
  if (failed.length > 0) return { is: 'broken', state, reason: failed.map(metricText).join('; ') }
  if (missing.length > 0)
    return { is: 'unproven', state: 'not yet', reason: missing.map(metricText).join('; '), isBlocked: true }
  const pending = having('pending').map(({ metric }) => metric)
  if (pending.length > 0)
    return {
      is: 'unproven',
      state: 'not yet',
      reason: `no sample of ${pending.join(', ')} with the change is good yet`,
    }
  return { idle: having('idle').map(({ metric }) => metric) }
}

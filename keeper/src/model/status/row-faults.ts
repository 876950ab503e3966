/** The faults that only a process's keeper sees: in acks, samples and heartbeats. */

import { limits } from '../../base/limits.js'
import { roleOf } from '../process.js'
import { AGENT_ROLE } from '../records/deploy.js'
import type { Refusal } from '../records/process.js'
import { HEAP_METRIC } from '../samples.js'
import { type ExpectedMetric, metricStateOf, metricText } from './expect.js'
import type { Fault } from './fault.js'
import type { LiveRow, UnappliedConfig } from './row.js'

export const refusedFault = ({ principal, reason, lacksPermission }: Refusal): Fault => ({
  kind: 'refused',
  reason,
  principal,
  ...(lacksPermission === false && { facts: { isOfCredential: true } }),
})

/** Lists the faults of one row. A member uses it to select the rows that it sends. */
export function faultsOfRow(row: LiveRow, nowMs: number): Fault[] {
  const ofAccess = accessFaults(row)
  // The other faults of an agent are those of its host.
  if (roleOf(row.path) === AGENT_ROLE) return ofAccess
  const silence = silenceFault(row, nowMs)
  const ofConfigs = (row.unapplied ?? []).flatMap((config) => configFault(config, nowMs) ?? [])
  // A silent process applies no config and sends no sample, so those are no further faults.
  const own = silence
    ? [silence, ...ofConfigs.filter(({ kind }) => kind !== 'behind')]
    : [...ofConfigs, ...expectFaults(row.expected ?? [], nowMs)]
  return [...own, ...loadFaults(row, nowMs), ...ofAccess]
}

function accessFaults({ path, refusal, token }: LiveRow): Fault[] {
  if (refusal) return roleOf(path) === AGENT_ROLE ? [refusedFault(refusal)] : []
  if (!token) return []
  const { principal, endsMs } = token
  const reason = `${principal.replace(':', ' ')} ends at ${new Date(endsMs).toISOString()}`
  return [{ kind: 'token', reason, principal, weight: 'warning' }]
}

function silenceFault({ connected, reader, since, silentMs = 0, refusal }: LiveRow, nowMs: number): Fault | undefined {
  if (reader || since !== undefined) return undefined
  if (!connected) return refusal ? refusedFault(refusal) : { kind: 'away', reason: '', text: 'its connection is lost' }
  if (silentMs <= 2 * limits.heartbeatIntervalMs) return undefined
  // The fault began when the first missed heartbeat was due.
  const sinceMs = Math.round(nowMs - silentMs + limits.heartbeatIntervalMs)
  return { kind: 'blocked', reason: '', text: 'it is connected, but no heartbeat comes', sinceMs }
}

function configFault(
  { name, status, wanted, runs, reason, atUnixMs, failingSince }: UnappliedConfig,
  nowMs: number,
): Fault | undefined {
  // The leader fills in `of`, the number of readers, from the reports of all members.
  const about = { subject: name, facts: { config: { wanted, runs, of: 0, ...(failingSince && { failingSince }) } } }
  const brief = nowMs - atUnixMs < limits.problemBehindMs && ({ weight: 'brief' } as const)
  if (status === 'needs restart') {
    const text = `it needs a restart for ${name} r${wanted}: ${reason}`
    const config = { ...about.facts.config, needsRestart: true } as const
    return { kind: 'behind', reason, text, sinceMs: atUnixMs, ...brief, subject: name, facts: { config } }
  }
  if (status === 'not yet')
    return { kind: 'behind', reason: '', text: `it has not applied ${name} r${wanted}`, ...brief, ...about }
  if (status !== 'rejected' && status !== 'failed') return undefined
  const text = `it ${status === 'failed' ? 'failed on' : 'refuses'} ${name} r${wanted}${reason && `: ${reason}`}`
  return { kind: status, reason, text, sinceMs: atUnixMs, ...about }
}

function loadFaults({ errors = 0, slow }: LiveRow, nowMs: number): Fault[] {
  const faults: Fault[] = []
  if (errors * 100 > limits.problemErrorsPercent) {
    const text = `its error rate is ${Math.round(errors * 100)} %`
    faults.push({ kind: 'errors', reason: '', text, facts: { errors } })
  }
  if (slow) {
    const { lagMs, stallMs, agoMs } = slow
    const seenMs = Math.round(nowMs - agoMs)
    const how =
      stallMs > limits.slowStallMs ? `stalled for ${Math.round(stallMs)} ms` : `is ${Math.round(lagMs)} ms late`
    const text = `its event loop ${how}`
    faults.push({ kind: 'slow', reason: '', text, sinceMs: seenMs, seenMs, facts: { lagMs, stallMs } })
  }
  return faults
}

/** One fault for the metrics that miss their expectation, and one for those that do not arrive. */
export function expectFaults(expected: readonly ExpectedMetric[], nowMs: number): Fault[] {
  const unmet = expected.filter((metric) => metricStateOf(metric) === 'unmet')
  const missing = expected.filter((metric) => metricStateOf(metric) === 'missing')
  const faults: Fault[] = []
  const sinceOf = (some: readonly ExpectedMetric[]): number =>
    Math.round(nowMs - Math.max(...some.map(({ absentMs }) => absentMs)))
  // `unmet` needs two misses, so the fault began one sample before the newest.
  if (unmet.length > 0)
    faults.push({
      kind: 'unmet',
      reason: unmet.map(metricText).join('; '),
      sinceMs: sinceOf(unmet) - limits.sampleIntervalMs,
      ...(unmet.some(({ metric }) => metric === HEAP_METRIC) && { facts: { isOfHeap: true } }),
    })
  if (missing.length > 0) faults.push({ kind: 'no-metric', reason: missing.map(metricText).join('; ') })
  return faults
}

/** Keeps the last values of a process's metrics in its row, because a role's `expect` is judged by them. */

import { limits } from '../../base/limits.js'
import { measureOf, runtimeFields, runtimeReadingsOf, type Sample } from '../../model/samples.js'
import { type RowSamples, workingSince } from '../../session/stream/row.js'
import type { Session } from '../../session/stream/session.js'

interface Arrival {
  readonly sample: Sample
  /** The gauges that were NaN or infinite. */
  readonly notNumbers: readonly string[]
  /** By selector: why it has no reading. */
  readonly faults: ReadonlyMap<string, string>
  readonly at: number
}

/** Call it while `before` still describes the previous sample. A period counts if the process worked all through it. */
export function recordMetrics(session: Session, before: RowSamples, { sample, notNumbers, faults, at }: Arrival): void {
  const workingAt = workingSince(session)
  if (workingAt === undefined || workingAt > before.at) {
    before.metrics?.clear()
    return
  }
  // The program's own metric hides a figure of the runtime that has the same name.
  const given = { ...runtimeReadingsOf(sample), ...sample.metrics }
  const readings = Object.entries(given).filter(([name]) => !notNumbers.includes(name))
  if (readings.length + notNumbers.length + faults.size === 0) return
  before.metrics ??= new Map()
  const { metrics, revisions } = before
  for (const name of notNumbers) metrics.set(name, { at: metrics.get(name)?.at ?? 0, values: [], isNotANumber: true })
  for (const [name, fault] of faults) metrics.set(name, { at: metrics.get(name)?.at ?? 0, values: [], fault })
  for (const [name, reading] of readings) {
    const measure = measureOf(reading)
    const earlier = metrics.get(name)?.values ?? []
    const values = measure ? [...earlier, { measure, revisions }].slice(-limits.metricValuesKept) : earlier
    metrics.set(name, { at, revisions, values })
  }
  // A process may send new names in each sample.
  if (metrics.size > limits.readingsMax + runtimeFields.length)
    for (const name of metrics.keys())
      if (!(name in given) && !notNumbers.includes(name) && !faults.has(name)) metrics.delete(name)
}

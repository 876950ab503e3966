import type { HeldConfig, Life, LifeState, MetricReading, Sample } from '@keeper/proto/wire'
import { advertOf } from '../control/advert.js'
import { cutReason } from '../errors.js'
import type { WorkerReport } from './link.js'

export type WorkerConfig = WorkerReport['configs'][number] & { readonly who: string }

const isRefusal = ({ state }: HeldConfig): boolean => state === 'ACK_STATE_REJECTED' || state === 'ACK_STATE_FAILED'
const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0)
const mean = (numbers: readonly number[]): number => sum(numbers) / Math.max(1, numbers.length)

/** The value with the hash `wanted` is applied only when each worker has applied it. Otherwise the worst one counts. */
export function mergedConfig(own: HeldConfig, wanted: string, workers: readonly WorkerConfig[]): HeldConfig {
  if (isRefusal(own)) return own
  const refusing = workers.find((one) => one.offered === wanted && isRefusal(one))
  const worst = refusing ?? workers.find(({ hash, state }) => hash !== wanted || state !== 'ACK_STATE_APPLIED')
  if (!worst) return { ...own, restartFor: [...new Set([own, ...workers].flatMap((one) => one.restartFor ?? []))] }
  return {
    ...own,
    state: refusing?.state ?? 'ACK_STATE_RECEIVED',
    reason: cutReason(refusing ? `${worst.who}: ${worst.reason}` : `${worst.who} has not applied it`),
    // `-` stands for no value.
    runningHash: worst.runningHash ?? (worst.hash || '-'),
    runningRevision: worst.runningRevision ?? worst.revision ?? 0,
  }
}

/** The instance has the first of these states that any of its processes has, because they share their ports. */
const states = ['ACTIVE', 'DRAINING', 'STOPPING', 'STARTING', 'STANDBY'].map((name) => `LIFE_STATE_${name}`)

export function mergedLife(own: Life, workers: readonly (Life & { readonly pid: number })[]): Life {
  const all = [own, ...workers]
  const state = (states.find((name) => all.some((one) => one.state === name)) ?? 'LIFE_STATE_JOINED') as LifeState
  const given = (key: 'load' | 'errors' | 'probes'): number[] => all.flatMap((one) => one[key] || [])
  // A failed start must not hide behind a process that has started.
  const faultOf = ({ probeFault, reason }: Life): string => probeFault || (state === states[0] && reason) || ''
  const ofWorkers = workers.map((one) => faultOf(one) && `worker ${one.pid}: ${faultOf(one)}`)
  return {
    ...advertOf(all.find((one) => one.metadata || one.weight !== undefined) ?? {}),
    ...own,
    state,
    reason: all.find((one) => one.state === state && one.reason)?.reason ?? '',
    probeFault: cutReason([faultOf(own), ...ofWorkers].find(Boolean) ?? ''),
    probes: given('probes').sort((a, b) => a - b)[0] ?? 0,
    load: Math.round(mean(given('load'))),
    errors: Math.round(mean(given('errors'))),
  }
}

/** Adds up usage, rates and histograms. Gauges give their mean, and delays their greatest. */
export function mergedSample(samples: readonly Sample[]): Sample {
  const all = (key: keyof Sample): number[] => samples.map((one) => Number(one[key] ?? 0))
  const readings = Map.groupBy(
    samples.flatMap((one) => one.readings ?? []),
    ({ name }) => name ?? '',
  )
  return {
    ...samples.toSorted((a, b) => (b.stallUs ?? 0) - (a.stallUs ?? 0))[0],
    ...Object.fromEntries((['cpu', 'rssBytes', 'heapBytes'] as const).map((key) => [key, sum(all(key))])),
    ...Object.fromEntries((['lagUs', 'gcPauseUs'] as const).map((key) => [key, Math.max(...all(key))])),
    readings: Array.from(readings, ([name, same]) => ({ name, ...mergedReading(same) })),
  }
}

function mergedReading(same: readonly MetricReading[]): MetricReading {
  const all = (key: 'value' | 'rate'): number[] => same.map((one) => Number(one[key])).filter(Number.isFinite)
  if (all('rate').length > 0) return { rate: sum(all('rate')) }
  if (all('value').length > 0) return { value: mean(all('value')) }
  if (!same.some(({ histogram }) => histogram)) return same[0] ?? {}
  const counts = new Map<number, number>()
  for (const { upperBound, count } of same.flatMap(({ histogram }) => histogram?.buckets ?? []))
    counts.set(Number(upperBound), (counts.get(Number(upperBound)) ?? 0) + Number(count))
  const buckets = Array.from(counts, ([upperBound, count]) => ({ upperBound, count }))
  return { histogram: { buckets: buckets.sort((a, b) => a.upperBound - b.upperBound) } }
}

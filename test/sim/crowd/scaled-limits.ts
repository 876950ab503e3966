import { limits } from '../../../keeper/src/base/limits.js'

/** The limits that count processes. */
const counts = [
  'admissionBatchMin',
  'admissionBacklogBatch',
  'admissionBatchMax',
  'comeBackPerSecond',
  'reconnectsPerSecond',
  'reconnectStormMin',
  'holdersPerTxnMax',
] as const

/** One simulated process is the work of `scale` real ones, so these limits are divided by it. The result restores them. */
export function scaleLimits(scale: number): () => void {
  const real = Object.fromEntries(counts.map((name) => [name, limits[name]]))
  Object.assign(limits, Object.fromEntries(counts.map((name) => [name, Math.ceil(limits[name] / scale)])))
  return () => void Object.assign(limits, real)
}

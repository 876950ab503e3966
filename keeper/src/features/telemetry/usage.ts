import type { ProcessUsage } from '@keeper/proto'
import { roleOf } from '../../model/process.js'
import type { Session } from '../../session/stream/session.js'
import { shownReadings } from './readings.js'
import { isSlow } from './slow.js'

/** The newest sample of a process, as clients get it. `now` is monotonic. */
export function usageOf({ path, identity, samples }: Session, now: number): ProcessUsage | undefined {
  if (!samples) return undefined
  const { cpu, rssBytes, lagUs, metrics, heapBytes = 0, gcPauseUs = 0, goroutines = 0, mutexWait = 0 } = samples.newest
  const stallUs = Math.max(samples.newest.stallUs, samples.earlierStallUs)
  return {
    role: roleOf(path),
    name: identity.instance,
    version: identity.version ?? '',
    cpu,
    rssBytes,
    lagUs,
    stallUs,
    heapBytes,
    gcPauseUs,
    goroutines,
    mutexWait,
    ageMs: Math.round(now - samples.at),
    metricsJson: JSON.stringify(shownReadings(metrics)),
    slow: isSlow({ lagUs, stallUs }),
  }
}

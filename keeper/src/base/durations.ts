import { systemClock } from './clock.js'
import { getOrInsert } from './maps.js'

/** Upper bounds of the buckets, as etcd's histograms of disk time have them: 1 ms, doubled 13 times. */
export const bucketsMs: readonly number[] = Array.from({ length: 14 }, (_, at) => 2 ** at)

/** A histogram of durations. Unlike prom-client's, it counts a whole batch in one call and allocates nothing. */
export class Durations {
  /** One count per bucket, and a last one for longer durations. Not cumulative. */
  readonly counts: number[] = new Array(bucketsMs.length + 1).fill(0)
  sumMs = 0

  observe(ms: number, count = 1): void {
    const at = ms <= 1 ? 0 : Math.min(Math.ceil(Math.log2(ms)), bucketsMs.length)
    this.counts[at] = (this.counts[at] ?? 0) + count
    this.sumMs += ms * count
  }
}

/** How long a keeper's work takes. Only `/metrics` reads it, so the simulator measures nothing. */
export class Timings {
  /** Synced writes of the Raft log. */
  readonly fsync = new Durations()
  /** Synced writes of the state. */
  readonly flush = new Durations()
  /** From the proposal of a command until it is applied here. */
  readonly commit = new Durations()
  /** By method. The keeper's services give the names, so their number is fixed. */
  readonly requests = new Map<string, Durations>()

  request(method: string): Durations {
    return getOrInsert(this.requests, method, () => new Durations())
  }
}

/** Records the time until `work` resolves, `count` times. Returns `work` itself, so it adds no delay. */
export function timed<T>(durations: Durations | undefined, work: Promise<T>, count = 1): Promise<T> {
  if (!durations) return work
  const began = systemClock.monotonic()
  // The caller handles a failure.
  work.then(() => durations.observe(systemClock.monotonic() - began, count), ignore)
  return work
}

const ignore = (): void => {}

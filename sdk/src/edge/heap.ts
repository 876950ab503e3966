/** Reads V8's heap, and estimates from it how long a profile would pause the process. */

import { getHeapSpaceStatistics } from 'node:v8'
import { limits } from '../limits.js'

/** Starting the CPU profiler walks the whole heap. That takes a fixed time, plus this much for each MB of small objects, and less for large and young ones. */
const MS_PER_MB = { small: 1.4, other: 0.3 }
const FIXED_MS = 10

const usedIn = (spaces: RegExp): number =>
  getHeapSpaceStatistics().reduce((sum, one) => sum + (spaces.test(one.space_name) ? one.space_used_size : 0), 0)

/** The heap in use, without the young generation, which is mostly garbage. */
export const lastingHeapBytes = (): number => usedIn(/^(?!new_)/)

function estimateMs(): number {
  const other = usedIn(/^new_|large_object/)
  return FIXED_MS + ((usedIn(/./) - other) * MS_PER_MB.small + other * MS_PER_MB.other) / 1e6
}

/** Estimates the pause of a profile. It corrects the estimate if this machine is slower. */
export class PauseJudge {
  #slowness = 1

  expectedMs(): number {
    return Math.round(estimateMs() * this.#slowness)
  }

  /** Runs and times the step that pauses the process. Only this thread's CPU time counts, so that load does not. */
  async measuring<T>(step: () => Promise<T>): Promise<T> {
    const [expectedMs, cpuBefore] = [estimateMs(), process.threadCpuUsage()]
    const result = await step()
    const { user, system } = process.threadCpuUsage(cpuBefore)
    const tookMs = (user + system) / 1_000
    if (tookMs > limits.profilePauseMsMax) this.#slowness = Math.max(this.#slowness, tookMs / expectedMs)
    return result
  }
}

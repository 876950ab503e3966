/** Runs before each test file, and notes its wall and CPU time for `test/cost-table.ts`. */

import { afterAll } from 'vitest'
import { ownCpuSeconds } from './harness/cpu-time.js'

export interface FileCost {
  readonly wallSeconds: number
  readonly cpuSeconds: number
}

declare module 'vitest' {
  interface TaskMeta {
    cost?: FileCost
  }
}

const startMs = performance.now()
const startCpuSeconds = ownCpuSeconds()

// Hooks run in reverse order, so this one runs after the file has stopped its processes.
// biome-ignore lint/correctness/noEmptyPattern: vitest demands that the first parameter is destructured.
afterAll(({}, file) => {
  file.meta.cost = {
    wallSeconds: (performance.now() - startMs) / 1000,
    cpuSeconds: ownCpuSeconds() - startCpuSeconds,
  }
})

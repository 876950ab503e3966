/** Runs `work`, and returns its result with the CPU time that it took. Unlike the clock, that does not grow on a busy machine. */
export function withCpuTime<T>(work: () => T): { result: T; cpuMs: number } {
  const before = process.cpuUsage()
  const result = work()
  return { result, cpuMs: process.cpuUsage(before).user / 1000 }
}

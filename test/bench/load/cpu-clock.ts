import { readdir, readFile } from 'node:fs/promises'

/**
 * CPU seconds of a process' living threads. The scheduler counts nanoseconds, and /proc/PID/stat only ticks of 10 ms.
 * It does not suit a program whose threads come and go.
 */
export async function fineCpuSeconds(pid: number): Promise<number> {
  let nanoseconds = 0
  for (const thread of await readdir(`/proc/${pid}/task`))
    nanoseconds += Number.parseInt(await readFile(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10)
  return nanoseconds / 1e9
}

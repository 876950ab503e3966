/** CPU time of processes, from /proc. */

import { existsSync, readFileSync } from 'node:fs'

const ticksPerSecond = 100

/** User and system time of a process, and of its children that have exited. */
export function readCpu(pid: number): { own: number; children: number } {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  const [user = 0, system = 0, childUser = 0, childSystem = 0] = fields.slice(11, 15).map(Number)
  return { own: (user + system) / ticksPerSecond, children: (childUser + childSystem) / ticksPerSecond }
}

/**
 * CPU seconds of this process and of the processes that it waited for. A program that outlives its parent, as after the
 * kill of an agent, is missing. Without /proc, all children are.
 */
export function ownCpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6 + (existsSync('/proc/self/stat') ? readCpu(process.pid).children : 0)
}

/**
 * Reads Linux's processes from /proc. Agents and `keeper exec` share it; on other systems it finds nothing.
 * Reads are synchronous, except those that need the memory of the other process.
 */

import { closeSync, existsSync, openSync, readdirSync, readSync } from 'node:fs'
import { readdir, readFile, stat } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { attempt } from '../errors.js'

/** The `startTicks` of a process that does not exist. */
export const NO_START_TICKS = -1

/** Identifies a process uniquely, because a pid is never reused within one clock tick of one boot. */
export interface ProcessId {
  readonly bootId: string
  readonly pid: number
  readonly startTicks: number
}

export interface Stat {
  readonly name: string
  readonly parent: number
  readonly group: number
  readonly session: number
  readonly startTicks: number
  /** Its own time, and that of the children that it has waited for. */
  readonly cpuSeconds: number
  /** With the pages of mapped files. `memoryOf` leaves those out. */
  readonly rssBytes: number
  /** True if the process has forked but not called exec yet. */
  readonly isFork: boolean
  /** True if a signal or a debugger has stopped the process. */
  readonly isSuspended: boolean
}

/** One buffer for all reads, because `readFileSync` would stat and allocate for each file. */
const buffer = Buffer.allocUnsafe(8_192)

/** Reads a file below /proc. Returns '' if the process is gone, or hidden from this user. */
function read(file: string): string {
  let descriptor: number | undefined
  try {
    descriptor = openSync(`/proc/${file}`, 'r')
    return buffer.toString('utf8', 0, readSync(descriptor, buffer))
  } catch {
    return ''
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}

export const bootId = read('sys/kernel/random/boot_id').trim()
const TICKS_PER_SECOND = 100
const PAGE_BYTES = bytesIn(read('self/smaps'), 'KernelPageSize') ?? 4_096
const PF_FORKNOEXEC = 0x40

/** The time since boot. All processes of a host share this clock, and it cannot be set. */
export const uptimeMs = (): number => Math.round(Number.parseFloat(read('uptime')) * 1_000)

/** Reads a process's status. Returns undefined if it is gone or a zombie. */
export function statOf(pid: number): Stat | undefined {
  const text = read(`${pid}/stat`)
  // The name may hold spaces and brackets.
  const nameEnd = text.lastIndexOf(')')
  // `fields[n]` is field n + 3 of /proc/PID/stat in proc(5).
  const fields = text.slice(nameEnd + 2).split(' ', 22)
  if (text === '' || fields[0] === 'Z' || fields[0] === 'X') return undefined
  return {
    name: text.slice(text.indexOf('(') + 1, nameEnd),
    parent: Number(fields[1]),
    group: Number(fields[2]),
    session: Number(fields[3]),
    startTicks: Number(fields[19]),
    cpuSeconds: fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0) / TICKS_PER_SECOND,
    rssBytes: Number(fields[21]) * PAGE_BYTES,
    isSuspended: fields[0]?.toUpperCase() === 'T',
    isFork: (Number(fields[6]) & PF_FORKNOEXEC) !== 0,
  }
}

/** Identifies the process that has this pid now. `startTicks` is -1 if there is none. */
export const identify = (pid: number): ProcessId => ({
  bootId,
  pid,
  startTicks: statOf(pid)?.startTicks ?? NO_START_TICKS,
})

export const exists = (pid: number): boolean => statOf(pid) !== undefined

/** Whether this exact process is alive and leads a session, as every process that an agent starts does. */
export function isAlive(id: ProcessId): boolean {
  const stat = id.bootId === bootId && id.pid > 1 ? statOf(id.pid) : undefined
  return stat !== undefined && stat.startTicks === id.startTicks && stat.session === id.pid
}

/** A cheap check: true if some process has this pid. False is inconclusive, because a process may hide its `exe`. */
export const seemsAlive = (pid: number): boolean => existsSync(`/proc/${pid}/exe`)

/** Sends a signal; 0 only tests for the process. Returns false if it is gone, or this user may not signal it. */
export const signal = (pid: number, name: string | 0): boolean => attempt(() => process.kill(pid, name)) ?? false

/** Lists all pids except 1 and this process's own. */
export function otherPids(): number[] {
  try {
    return readdirSync('/proc')
      .map(Number)
      .filter((pid) => pid > 1 && pid !== process.pid)
  } catch {
    return []
  }
}

/** Returns a process's marker: its environment variable KEEPER_PROCESS, or KEEPER_EXEC under `keeper exec`, or ''. */
export async function markerOf(pid: number): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    const environment = await readFile(`/proc/${pid}/environ`, 'utf8').catch(() => undefined)
    // The environment is empty for a moment during exec, so an empty one is read again. A kernel thread (session 0)
    // never has one.
    if (environment !== '' || attempt === 4 || !statOf(pid)?.session)
      return /(?:^|\0)KEEPER_(?:PROCESS|EXEC)=([^\0]*)/.exec(environment ?? '')?.[1] ?? ''
    await sleep(attempt * 2)
  }
}

/** Returns a process's command line, or the title that it has written there. */
export const titleOf = (pid: number): string => read(`${pid}/cmdline`)

export async function readMarkers(): Promise<Set<string>> {
  const markers = new Set<string>()
  for (const pid of otherPids()) markers.add(await markerOf(pid))
  return markers
}

function bytesIn(text: string, key: string): number | undefined {
  const found = new RegExp(`^${key}:\\s+(\\d+)`, 'm').exec(text)
  return found ? Number(found[1]) * 1_024 : undefined
}

/** The sum of two sizes in a file of /proc; undefined if the kernel lacks one. */
function sumIn(text: string, anonymousKey: string, sharedKey: string): number | undefined {
  const [anonymous, shared] = [bytesIn(text, anonymousKey), bytesIn(text, sharedKey)]
  return anonymous === undefined || shared === undefined ? undefined : anonymous + shared
}

/**
 * Returns a process's resident memory that the kernel cannot drop: anonymous, shared and tmpfs pages. The pages of
 * other mapped files are the kernel's file cache. Undefined if the process is gone, or the kernel does not tell.
 */
export const memoryOf = (pid: number): number | undefined => sumIn(read(`${pid}/status`), 'RssAnon', 'RssShmem')

/** As `memoryOf`, with each page divided among the processes that share it. The kernel needs about 20 ms for each GB. */
export async function shareOf(pid: number): Promise<number | undefined> {
  const text = await readFile(`/proc/${pid}/smaps_rollup`, 'utf8').catch(() => '')
  // Before Linux 5.3 there is only the sum with the file cache.
  return sumIn(text, 'Pss_Anon', 'Pss_Shmem') ?? bytesIn(text, 'Pss')
}

export function descriptorsOf(pid: number): Promise<number> {
  const folder = `/proc/${pid}/fd`
  // From Linux 6.2 on the folder's size is the count. A list of 500,000 sockets takes a second.
  return stat(folder)
    .then(async ({ size }) => size || (await readdir(folder)).length)
    .catch(() => 0)
}

/** Linux's processes, by /proc. Reads are synchronous, because they never wait for a disk. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { readdir, readFile, stat } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'

/** Names one process for ever: pids are reused, but not within one clock tick of one boot. */
export interface ProcessId {
  readonly bootId: string
  readonly pid: number
  readonly startTicks: number
}

interface Stat {
  readonly session: number
  readonly startTicks: number
  readonly cpuSeconds: number
}

/** Empty when the process is gone, or belongs to a user who hides it. */
function read(file: string): string {
  try {
    return readFileSync(`/proc/${file}`, 'utf8')
  } catch {
    return ''
  }
}

function list(folder: string): string[] {
  try {
    return readdirSync(`/proc/${folder}`)
  } catch {
    return []
  }
}

const bootId = read('sys/kernel/random/boot_id').trim()
const TICKS_PER_SECOND = 100

/** Undefined for a process that is gone, or a zombie. */
function statOf(pid: number): Stat | undefined {
  const text = read(`${pid}/stat`)
  // The name before them may hold spaces and brackets.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ', 20)
  if (text === '' || fields[0] === 'Z' || fields[0] === 'X') return undefined
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0)
  return { session: Number(fields[3]), startTicks: Number(fields[19]), cpuSeconds: ticks / TICKS_PER_SECOND }
}

export const identify = (pid: number): ProcessId => ({ bootId, pid, startTicks: statOf(pid)?.startTicks ?? -1 })

export const exists = (pid: number): boolean => statOf(pid) !== undefined

/** An agent starts each process as the leader of a session, so any other process is not the agent's. */
export function isAlive(id: ProcessId): boolean {
  const stat = id.bootId === bootId && id.pid > 1 ? statOf(id.pid) : undefined
  return stat !== undefined && stat.startTicks === id.startTicks && stat.session === id.pid
}

/** A quick look: true if some process with this pid runs. False says nothing, because a process may hide its program. */
export const seemsAlive = (pid: number): boolean => existsSync(`/proc/${pid}/exe`)

/** False when the process is gone, or this user may not signal it. */
export function signal(pid: number, name: string): boolean {
  try {
    return process.kill(pid, name)
  } catch {
    return false
  }
}

const otherPids = (): number[] =>
  list('')
    .map(Number)
    .filter((pid) => pid > 1 && pid !== process.pid)

/** Its KEEPER_PROCESS. This read alone can block, because it needs the memory of the other process. */
async function markerOf(pid: number): Promise<string | undefined> {
  const environment = await readFile(`/proc/${pid}/environ`, 'utf8').catch(() => '')
  return /(?:^|\0)KEEPER_PROCESS=([^\0]*)/.exec(environment)?.[1]
}

/** The markers of all living processes. */
export async function readMarkers(): Promise<Set<string>> {
  const markers = new Set<string>()
  for (const pid of otherPids()) markers.add((await markerOf(pid)) ?? '')
  return markers
}

/** Is `pid` in the session of `leader`, or does it have its marker? */
export async function belongs(pid: number, marker: string, leader?: ProcessId): Promise<boolean> {
  const stat = statOf(pid)
  if (!stat || stat.startTicks < (leader?.startTicks ?? 0)) return false
  // Once a session is empty, its number may go to another process.
  if (stat.session === leader?.pid && (isAlive(leader) || !exists(leader.pid))) return true
  return (await markerOf(pid)) === marker
}

/** Kills all that belongs to a process, also what it forks meanwhile. Resolves when nothing is left. */
export async function killAll(marker: string, leader?: ProcessId): Promise<void> {
  for (let pauseMs = 5; ; pauseMs = Math.min(1_000, pauseMs * 2)) {
    let isAnyLeft = false
    for (const pid of otherPids()) if ((await belongs(pid, marker, leader)) && signal(pid, 'SIGKILL')) isAnyLeft = true
    if (!isAnyLeft) return
    await sleep(pauseMs)
  }
}

/** A process and its descendants. */
function treeOf(pid: number): number[] {
  const tree = new Set([pid])
  for (const one of tree)
    for (const child of read(`${one}/task/${one}/children`).split(' ')) if (child !== '') tree.add(Number(child))
  return [...tree]
}

/** What a process and its descendants have used so far, and hold. */
export function spentBy(pid: number): { readonly cpuSeconds: number; readonly rssBytes: number } {
  const spent = { cpuSeconds: 0, rssBytes: 0 }
  for (const one of treeOf(pid)) {
    spent.cpuSeconds += statOf(one)?.cpuSeconds ?? 0
    spent.rssBytes += Number(/^VmRSS:\s+(\d+)/m.exec(read(`${one}/status`))?.[1] ?? 0) * 1_024
  }
  return spent
}

/** The open descriptors of a process and its descendants. */
export async function descriptorsOf(pid: number): Promise<number> {
  let count = 0
  for (const one of treeOf(pid)) {
    const folder = `/proc/${one}/fd`
    // From Linux 6.2 on the folder's size is the count. A list of 500,000 sockets takes a second.
    count += await stat(folder)
      .then(async ({ size }) => size || (await readdir(folder)).length)
      .catch(() => 0)
  }
  return count
}

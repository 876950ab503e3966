/**
 * Counts the workers that have ended without leaving, because a primary that replaces them hides the crashes from its agent. Each worker has a file while it
 * runs, because all may crash at once. After a crash the time is added to the file's name.
 */

import { mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { limits } from '../limits.js'

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Ignores an error of `work`, because a lost count must not end the program. */
function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}

/** Makes the end of this process a crash, unless it exits with 0 or calls the returned function first. */
export function markRunning(folder: string): () => void {
  const file = join(folder, String(process.pid))
  attempt(() => mkdirSync(folder))
  attempt(() => writeFileSync(file, ''))
  const unmark = (): void => {
    process.off('exit', onExit)
    attempt(() => rmSync(file))
    attempt(() => rmdirSync(folder))
  }
  const onExit = (code: number): void => void (code === 0 && unmark())
  process.on('exit', onExit)
  return unmark
}

/** The ages of the recent crashes. `lostPid` has ended, though its parent may not know yet. */
export function crashAgesMs(folder: string, nowMs: number, lostPid?: number): number[] {
  return (attempt(() => readdirSync(folder)) ?? []).flatMap((name) => {
    const [pid = 0, atMs] = name.split('-').map(Number)
    if (atMs === undefined && pid !== lostPid && isAlive(pid)) return []
    const ageMs = Math.abs(nowMs - (atMs ?? nowMs))
    if (atMs === undefined) attempt(() => renameSync(join(folder, name), join(folder, `${pid}-${Math.round(nowMs)}`)))
    if (ageMs < limits.workerCrashesMs) return [ageMs]
    attempt(() => rmSync(join(folder, name)))
    return []
  })
}

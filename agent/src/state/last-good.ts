/** Each version of a program has its own folders of last good values, so it never starts with another's configs. */

import { basename, join } from 'node:path'
import { hashOf } from '../files/file-set.js'
import { limits } from '../limits.js'
import type { Machine } from '../machine.js'
import type { Program } from '../protocol.js'
import type { Saved } from './saved-state.js'

/** Identifies a program's version: a hash of the fields whose change restarts its processes. */
export const keyOf = ({ command, artefact, env, ports, user, limits, data }: Program): string =>
  hashOf(JSON.stringify([command, artefact, env, ports, user, limits, ...(data ? [data] : [])])).slice(0, 16)

/**
 * Returns the folder with a program version's last good values. `kind` is `configs` for the session that the agent
 * keeps for the program, or `state-USER` for the program's own KEEPER_STATE_DIR.
 */
export function lastGoodFolder(folder: string, kind: string, saved: Saved, program: Program): string {
  const key = keyOf(program)
  // The folder of `firstVersion` was made by an older agent, and keeps its name without a suffix.
  return join(folder, key === saved.firstVersion ? kind : `${kind}@${key}`)
}

/** Whether this version has had a session here, and so has last good values to start from. */
export const hasJoinedBefore = ({ versions = [] }: Saved, program: Program): boolean =>
  versions.includes(keyOf(program))

export function noteJoined(saved: Saved, program: Program): void {
  const key = keyOf(program)
  saved.versions = [key, ...(saved.versions ?? []).filter((one) => one !== key)].slice(0, limits.spareArtefacts + 1)
}

/** Assigns an older agent's single folder for all versions to the version that used it last, if that is known. */
export function claimSharedFolders(saved: Saved): void {
  if (saved.versions) return
  const { order, report, started, session } = saved
  const { state, restarts, generation } = report
  const hasRun =
    session !== undefined ||
    (generation === order.generation && (restarts > 0 || ['running', 'stopping', 'stopped', 'done'].includes(state)))
  saved.versions = hasRun ? [keyOf((started?.launch.order ?? order).program)] : []
  if (saved.versions[0]) saved.firstVersion = saved.versions[0]
}

/** Removes the folders of all versions except `program` and those that joined most recently. */
export function removeOldFolders(machine: Machine, folder: string, saved: Saved, program: Program): Promise<void> {
  const kept = [keyOf(program), ...(saved.versions ?? [])]
  return removeFolders(machine, folder, (key = saved.firstVersion) => kept.includes(key ?? ''))
}

/** Removes the folders of last good values that `isKept` does not name. Only that of an older agent has no key. */
export function removeFolders(machine: Machine, folder: string, isKept: (key?: string) => boolean): Promise<void> {
  const isUsed = (path: string): boolean => {
    const [found, key] = /^(?:configs|state-.+?)(?:@(\w{16}))?$/.exec(basename(path)) ?? []
    // An entry that is no folder of last good values, such as the log, always stays.
    return !found || isKept(key)
  }
  return machine.removeLeftovers(folder, isUsed, 0).catch(() => {})
}

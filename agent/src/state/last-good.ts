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
export const lastGoodFolder = (folder: string, kind: string, program: Program): string =>
  join(folder, `${kind}@${keyOf(program)}`)

/** Whether this version has had a session here, and so has last good values to start from. */
export const hasJoinedBefore = ({ versions }: Saved, program: Program): boolean => versions.includes(keyOf(program))

export function noteJoined(saved: Saved, program: Program): void {
  const key = keyOf(program)
  saved.versions = [key, ...saved.versions.filter((one) => one !== key)].slice(0, limits.spareArtefacts + 1)
}

/** Removes the folders of all versions except `program` and those that joined most recently. */
export function removeOldFolders(machine: Machine, folder: string, saved: Saved, program: Program): Promise<void> {
  const kept = [keyOf(program), ...saved.versions]
  return removeFolders(machine, folder, (key) => kept.includes(key))
}

/** Removes the folders of last good values that `isKept` does not name. */
export function removeFolders(machine: Machine, folder: string, isKept: (key: string) => boolean): Promise<void> {
  const isUsed = (path: string): boolean => {
    const key = /^(?:configs|state-.+)@(\w{16})$/.exec(basename(path))?.[1]
    // An entry that is no folder of last good values, such as the log, always stays.
    return key === undefined || isKept(key)
  }
  return machine.removeLeftovers(folder, isUsed, 0).catch(() => {})
}

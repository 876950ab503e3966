/** The clock, processes, files and connections that an agent uses. The simulator injects its own. */

import { chown, mkdir, readdir, stat, statfs } from 'node:fs/promises'
import { hostname, totalmem } from 'node:os'
import { join } from 'node:path'
import { type JoinOptions, Keeper } from '@keeper/sdk'
import { Artefacts, type AskLogin } from './artefacts/artefacts.js'
import { whyNotRunnable } from './launch/command.js'
import type { InitMark } from './launch/init-mark.js'
import type { Child } from './launch/parent.js'
import { type Ending, readEnding, spawnProgram, watchEnding } from './launch/parent.js'
import { limits } from './limits.js'
import type { ProgramLog } from './logs/log.js'
import { Log } from './logs/log.js'
import type { AgentOptions } from './options.js'
import type { AllowList } from './permissions/allow-list.js'
import { removeTree } from './permissions/as-user.js'
import { DataFolders } from './state/data.js'
import type { Launch, Saved, Started } from './state/saved-state.js'
import { StateFile } from './state/state-file.js'
import { Exits } from './supervise/exits.js'
import * as proc from './system/proc.js'
import { recentListeners, type TcpListener } from './system/sockets.js'
import { Tree } from './system/tree.js'

export type ProcessTree = Pick<Tree, 'find' | 'signal' | 'end' | 'spent' | 'descriptors' | 'isSuspended'>
export type Session = Pick<Keeper, 'call' | 'leave' | 'onConnection' | 'status' | 'program'>
export type ExitFiles = Pick<Exits, 'paths' | 'read' | 'add' | 'scrub' | 'flush'>
export type SavedFile = Pick<StateFile, 'save' | 'remove'>
export type ArtefactFolder = Pick<Artefacts, 'fetch' | 'prune'>
export type DataMark = Pick<InitMark, 'isDue' | 'begin' | 'succeed' | 'settle'>
export type DataFolder = Pick<DataFolders, 'list' | 'open' | 'remove' | 'sweep'> & { markOf(path: string): DataMark }

export interface Machine {
  readonly pid: number
  readonly proc: Pick<typeof proc, 'bootId' | 'exists' | 'seemsAlive' | 'isAlive' | 'signal'>
  treeOf(leader: proc.ProcessId | undefined, marker: string): ProcessTree
  readEnding(started: Started): Ending | undefined
  watchEnding(started: Started, onChange: () => void): () => void
  isFull(folder: string): Promise<boolean>
  hostname(): string
  /** The memory of the machine, or the limit of the agent's container if that is lower. */
  memoryBytes(): number
  /** The listening TCP sockets, as they were at most `ageMs` ago. It binds no port. */
  listeners(ageMs: number): Promise<readonly TcpListener[]>
  readonly whyNotRunnable: typeof whyNotRunnable
  /** Counts from the machine's boot, so the next agent can compare its readings with this one's. */
  monotonicMs(): number
  wallMs(): number
  /** Returns a function that cancels the timer. */
  setTimer(delayMs: number, fire: () => void): () => void
  join(options: JoinOptions): Promise<Session>
  spawn(host: AgentOptions, launch: Launch, log: ProgramLog): Promise<Child>
  openState(folder: string, saved: Saved, logLine: (line: string) => void): SavedFile
  openLog(folder: string): ProgramLog
  openExits(dataDir: string, logLine: (line: string) => void): ExitFiles
  openArtefacts(folder: string, allowed: AllowList, askLogin: AskLogin): ArtefactFolder
  openData(folder: string): DataFolder
  /** Makes a folder that only this user may read. Does nothing on a full disk. */
  makePrivateFolder(folder: string, uid: number): Promise<void>
  /** Removes the old folders below `parent` that are not in use. */
  removeLeftovers(parent: string, isUsed: (folder: string) => boolean, ageMs?: number): Promise<void>
}

export const sleep = (machine: Machine, delayMs: number): Promise<void> =>
  new Promise((resolve) => machine.setTimer(delayMs, resolve))

/** Returns a wall clock that ignores forward steps, so that such a step makes nothing old enough to be deleted. */
export function cautiousClock(machine: Pick<Machine, 'monotonicMs' | 'wallMs'>): () => number {
  const offsetMs = machine.wallMs() - machine.monotonicMs()
  return () => Math.min(machine.wallMs(), machine.monotonicMs() + offsetMs)
}

export const thisMachine: Machine = {
  pid: process.pid,
  proc,
  treeOf: (leader, marker) => new Tree(leader, marker),
  readEnding,
  watchEnding,
  // Root may use the reserved blocks.
  isFull: (folder) =>
    statfs(folder).then(
      ({ bfree, bavail, bsize }) => (process.getuid?.() === 0 ? bfree : bavail) * bsize < limits.fullBytes,
      () => false,
    ),
  hostname,
  memoryBytes: () => Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY),
  listeners: recentListeners,
  whyNotRunnable,
  monotonicMs: () => Number(process.hrtime.bigint()) / 1e6,
  wallMs: () => Date.now(),
  setTimer(delayMs, fire) {
    const timer = setTimeout(fire, delayMs)
    return () => clearTimeout(timer)
  },
  join: (options) => Keeper.join(options),
  spawn: spawnProgram,
  openState: (folder, saved, logLine) => new StateFile(folder, saved, logLine),
  openLog: (folder) => new Log(folder),
  openExits: (dataDir, logLine) => new Exits(dataDir, logLine),
  openArtefacts: (folder, allowed, askLogin) => new Artefacts(folder, allowed, askLogin),
  openData: (folder) => new DataFolders(folder),
  makePrivateFolder: (folder, uid) =>
    mkdir(folder, { mode: 0o700 }).then(
      () => chown(folder, uid, -1),
      () => {},
    ),
  async removeLeftovers(parent, isUsed, ageMs = limits.leftoverMs) {
    for (const name of await readdir(parent)) {
      const folder = join(parent, name)
      if (isUsed(folder)) continue
      const isOld = cautiousNowMs() - (await stat(folder)).mtimeMs > ageMs
      // Checked again, because the folder may have come into use during the `stat`.
      if (isOld && !isUsed(folder)) await removeTree(folder)
    }
  },
}

const cautiousNowMs = cautiousClock(thisMachine)

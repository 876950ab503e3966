/**
 * Finds evidence of a reload in the workers of a program. A master that refuses its new file stays healthy, and its
 * check does not notice a port that is in use. Agents and `keeper exec` share this.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { limits } from '../limits.js'
import { otherPids, type Stat, statOf, titleOf } from '../system/proc.js'
import { Listeners } from '../system/sockets.js'

/**
 * `seen`: new workers have taken over. `refused`: none runs, though this program starts one for each reload. `ended`:
 * such a program is gone.
 */
export type ReloadOutcome =
  { readonly state: 'seen' | 'unseen' } | { readonly state: 'refused' | 'ended'; readonly why: string }

export interface ReloadWatch {
  /** True if the program starts new workers for each reload, so that their absence is a refusal. */
  readonly expectsWorkers: boolean
  /** Resolves with undefined if `signal` aborts first, or `untilMs` after the reload signal. */
  outcome(signal: AbortSignal, untilMs?: number): Promise<ReloadOutcome | undefined>
}

export const isHaproxy = (pid: number): boolean => statOf(pid)?.name === 'haproxy'

/** The master of HAProxy that the process is, or has started. */
export const haproxyMasterOf = (pid: number): number | undefined =>
  [...new ProcessTree(pid).workers().values()].find(isHaproxy)

/**
 * The masters that are known to replace their workers at a signal. Other programs are assumed to keep their workers, as PostgreSQL does, until a reload shows
 * otherwise.
 */
const replacers: readonly { readonly signals: readonly string[]; matches(pid: number): boolean }[] = [
  { signals: ['SIGHUP'], matches: (pid) => titleOf(pid).startsWith('nginx: master process') },
  { signals: ['SIGUSR2', 'SIGHUP'], matches: isHaproxy },
]

export class Workers {
  /** The workers that an earlier reload has replaced. They may still serve long connections. */
  #retired: ReadonlySet<number> = new Set()
  /** The signal at which the program has replaced all its workers. */
  #replacesAt: string | undefined

  /** Call it just before the signal `name`. */
  watch(pid: number, name: string): ReloadWatch {
    const tree = new ProcessTree(pid)
    const old = tree.workers()
    const masters = [...new Set(old.values())]
    const expectsWorkers =
      (this.#replacesAt === name && old.size > 0) ||
      replacers.some(({ signals, matches }) => signals.includes(name) && masters.some(matches))
    const sentAt = performance.now()
    let found = old.size > 0 ? undefined : unseen
    if (!found) void this.#await(tree, new Set(old.keys()), name, expectsWorkers).then((outcome) => (found = outcome))
    return {
      expectsWorkers,
      async outcome(signal, untilMs = Number.POSITIVE_INFINITY) {
        while (!found && !signal.aborted && performance.now() - sentAt < untilMs) await sleep(limits.workersPollMs)
        return found
      },
    }
  }

  /** A new worker alone is no evidence, however long it lives: it may still be reading its file, or trying its ports. */
  async #await(tree: ProcessTree, old: ReadonlySet<number>, name: string, isExpected: boolean): Promise<ReloadOutcome> {
    const program = statOf(tree.root)?.name ?? 'the program'
    const current = [...old].filter((pid) => !this.#retired.has(pid))
    const listeners = new Listeners(current.filter((pid) => !isOfNginx(pid)))
    // A reload parses the file as a check does, so it gets the same timeout.
    const limitMs = isExpected ? limits.checkMs : limits.newWorkerMs
    // The child that serves one request ends soon. So does a worker that fails after its master has ended the old ones.
    const steadyMs = isExpected ? 0 : limits.steadyWorkerMs
    const firstSeenAt = new Map<number, number>()
    for (const beganAt = performance.now(); ;) {
      await sleep(limits.workersPollMs, undefined, { ref: false })
      const now = performance.now()
      const workers = tree.workers()
      if (!statOf(tree.root)) return isExpected ? { state: 'ended', why: `${program} ended after ${name}` } : unseen
      const fresh = [...workers.keys()].filter((pid) => !old.has(pid))
      for (const pid of fresh) if (!firstSeenAt.has(pid)) firstSeenAt.set(pid, now)
      const isSteady = fresh.some((pid) => now - (firstSeenAt.get(pid) ?? now) >= steadyMs)
      const left = current.filter((pid) => workers.has(pid))
      if (isSteady && left.every((pid) => isShuttingDown(pid) || listeners.hasClosed(pid))) {
        this.#retired = old
        if (left.length === 0) this.#replacesAt = name
        return { state: 'seen' }
      }
      if (now - beganAt <= limitMs + (fresh.length > 0 ? steadyMs : 0)) continue
      if (!isExpected || fresh.length > 0) return unseen
      const within = `within ${limitMs / 1_000} s of ${name}`
      return {
        state: 'refused',
        why: `${program} keeps its old file: it started no new worker ${within}. Its log says why`,
      }
    }
  }
}

const isOfNginx = (pid: number): boolean => titleOf(pid).startsWith('nginx: ')
const isShuttingDown = (pid: number): boolean => titleOf(pid).startsWith('nginx: worker process is shutting down')

const unseen: ReloadOutcome = { state: 'unseen' }

/** The descendants of a process. Each scan reads only them and the host's new processes. */
class ProcessTree {
  readonly root: number
  #strangers: ReadonlySet<number> = new Set()

  constructor(root: number) {
    this.root = root
  }

  /** Maps each worker to its master. A worker is a fork of its parent, or runs the same program. */
  workers(): Map<number, number> {
    const pids = otherPids()
    const children = new Map<number, [number, Stat][]>()
    for (const pid of pids) {
      const stat = this.#strangers.has(pid) ? undefined : statOf(pid)
      if (stat) children.set(stat.parent, [...(children.get(stat.parent) ?? []), [pid, stat]])
    }
    const names = new Map([[this.root, statOf(this.root)?.name]])
    const workers = new Map<number, number>()
    // The loop also visits the entries that it adds.
    for (const [parent, parentName] of names)
      for (const [pid, { name, isFork }] of children.get(parent) ?? []) {
        // A worker's own children serve requests, and say nothing about the master.
        if (isFork || name === parentName) workers.set(pid, parent)
        else names.set(pid, name)
      }
    this.#strangers = new Set(pids.filter((pid) => !names.has(pid) && !workers.has(pid)))
    return workers
  }
}

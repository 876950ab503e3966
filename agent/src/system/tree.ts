/** Finds, measures and signals a program with all its descendants. Agents and `keeper exec` share it. */

import { setTimeout as sleep } from 'node:timers/promises'
import { limits } from '../limits.js'
import * as proc from './proc.js'

/** A process as it was first seen. `parent` therefore names the original parent, even after that parent has exited. */
type Seen = proc.Stat & { marker?: string; isMarkerFinal?: boolean; reading?: Promise<void> | undefined }

/**
 * A listing of all processes of the host. One listing serves all trees. `hasNewMarker` is set when a marker
 * was read after the listing, so that the trees search it again.
 */
const processList = { all: new Map<number, Seen>(), atMs: Number.NEGATIVE_INFINITY, hasNewMarker: false }

/** Lists the host's processes. Unless `isExact`, it reuses a recent listing and the known processes' stats. */
function listHostProcesses(isExact: boolean): ReadonlyMap<number, Seen> {
  if (!isExact && performance.now() - processList.atMs < limits.processListMs) return processList.all
  const all = new Map<number, Seen>()
  for (const pid of proc.otherPids()) {
    const known = processList.all.get(pid)
    const stat = known && !isExact ? known : proc.statOf(pid)
    if (stat)
      all.set(pid, stat.startTicks === known?.startTicks ? Object.assign(known, { session: stat.session }) : stat)
  }
  // An unchanged listing keeps its identity, so that trees can skip it.
  const isSame =
    !isExact &&
    !processList.hasNewMarker &&
    all.size === processList.all.size &&
    [...all.keys()].every((pid) => processList.all.has(pid))
  Object.assign(processList, { all: isSame ? processList.all : all, atMs: performance.now(), hasNewMarker: false })
  return processList.all
}

/**
 * Reads a process's marker: its environment variable KEEPER_PROCESS. The value is not final before exec, because a
 * fork of a parent shell gets its marker only then.
 */
function readMarker(pid: number, one: Seen): Promise<void> {
  if (one.reading) return one.reading
  const isFinal = proc.statOf(pid)?.isFork === false
  one.reading = proc.markerOf(pid).then((marker) => {
    Object.assign(one, { marker: one.marker || marker, isMarkerFinal: isFinal, reading: undefined })
    if (marker) processList.hasNewMarker = true
  })
  return one.reading
}

/** A kernel that does not tell the kinds of memory apart gives only their sum. */
const memoryOf = (pid: number): number => proc.memoryOf(pid) ?? proc.statOf(pid)?.rssBytes ?? 0

export interface Spent {
  readonly cpuSeconds: number
  /** Resident memory without the kernel's file cache. Shared pages count once. */
  readonly rssBytes: number
  /** The highest `rssBytes` so far. */
  readonly peakBytes: number
}

/**
 * A process belongs to the tree if its parent does, if it is in the leader's session, or if its KEEPER_PROCESS is the
 * marker. Once it is a member, it stays one.
 */
export class Tree {
  readonly #leader: proc.ProcessId | undefined
  readonly #marker: string | undefined
  /** The start ticks of each member, by pid. */
  readonly #members = new Map<number, number>()
  /** How many bytes the members' summed RSS counts more than once, and for which pids and when that was measured. */
  #shared = { bytes: 0, pids: '', atMs: 0 }
  #peakBytes = 0
  #grownFrom: ReadonlyMap<number, Seen> | undefined

  /** With a marker, a living `leader` counts only if it leads a session, because a state file may name any pid. */
  constructor(leader: proc.ProcessId | undefined, marker?: string) {
    const isOwn = (id: proc.ProcessId): boolean => marker === undefined || proc.isAlive(id) || !proc.exists(id.pid)
    this.#leader = leader?.bootId === proc.bootId && leader.pid > 1 && isOwn(leader) ? leader : undefined
    this.#marker = marker
    if (this.#leader) this.#members.set(this.#leader.pid, this.#leader.startTicks)
  }

  /** The living members, after an exact search. */
  async find(): Promise<number[]> {
    const all = listHostProcesses(true)
    this.#grow(all)
    const unknown = [...all].filter(([pid, one]) => this.#mayJoin(pid, one) && !one.marker && !one.isMarkerFinal)
    if (this.#marker !== undefined && unknown.length > 0) {
      await Promise.all(unknown.map(([pid, one]) => readMarker(pid, one)))
      this.#grow(all)
    }
    return this.#living().map(([pid]) => pid)
  }

  /** Signals each member once. Resolves with those that got it, as `pid 7 (name)`. */
  async signal(name: string): Promise<string[]> {
    return (await this.find()).flatMap((pid) => {
      const label = `pid ${pid} (${proc.statOf(pid)?.name ?? ''})`
      return proc.signal(pid, name) ? [label] : []
    })
  }

  /** Resolves when no member is left. Once `isOverdue`, it kills them, and all that they fork meanwhile. */
  async end(isOverdue = (): boolean => true): Promise<void> {
    for (let pauseMs = 5; ; pauseMs = Math.min(limits.treePauseMsMax, pauseMs * 2)) {
      // Signal 0 only tests whether a process exists.
      const name = isOverdue() ? 'SIGKILL' : 0
      // Checking the known members is much cheaper than a search. Members that cannot be signalled are ignored.
      const isAnyLeft = name === 0 && this.#living().some(([pid]) => proc.signal(pid, name))
      if (!isAnyLeft && (await this.find()).filter((pid) => proc.signal(pid, name)).length === 0) return
      await sleep(pauseMs)
    }
  }

  /** Measures CPU time and memory. Above `limitBytes` it is exact. Below, the count of shared pages may be stale. */
  async spent(limitBytes = Number.POSITIVE_INFINITY): Promise<Spent> {
    const all = listHostProcesses(false)
    if (all !== this.#grownFrom) this.#grow(all)
    const living = this.#living()
    const resident = living.map(([pid]) => memoryOf(pid))
    const sum = resident.reduce((all, bytes) => all + bytes, 0)
    const largest = resident.reduce((most, bytes) => Math.max(most, bytes), 0)
    const pids = living.map(([pid]) => pid).join()
    const isStale = pids !== this.#shared.pids || performance.now() - this.#shared.atMs > limits.sharedMs
    if (living.length < 2) this.#shared = { bytes: 0, pids, atMs: 0 }
    else if (isStale || sum > limitBytes) {
      let own = await this.#shares()
      // A fork that ends between two reads leaves its pages counted one and a half times.
      if (own > limitBytes) own = Math.min(own, await this.#shares())
      this.#shared = { bytes: Math.max(0, sum - own), pids, atMs: performance.now() }
    }
    const rssBytes = Math.max(largest, sum - this.#shared.bytes)
    this.#peakBytes = Math.max(this.#peakBytes, rssBytes)
    const cpuSeconds = living.reduce((all, [, one]) => all + one.cpuSeconds, 0)
    return { cpuSeconds, rssBytes, peakBytes: this.#peakBytes }
  }

  isSuspended(): boolean {
    return this.#living().some(([, { isSuspended }]) => isSuspended)
  }

  async descriptors(): Promise<number> {
    let count = 0
    for (const [pid] of this.#living()) count += await proc.descriptorsOf(pid)
    return count
  }

  /** The summed PSS. If the kernel hides it, as from root without CAP_SYS_PTRACE, a fork counts as fully shared. */
  async #shares(): Promise<number> {
    let sum = 0
    for (const [pid, { isFork }] of this.#living()) {
      const whole = memoryOf(pid)
      sum += Math.min(whole, (await proc.shareOf(pid)) ?? (isFork ? 0 : whole))
    }
    return sum
  }

  #living(): [number, proc.Stat][] {
    return [...this.#members].flatMap(([pid, startTicks]): [number, proc.Stat][] => {
      const stat = proc.statOf(pid)
      if (stat?.startTicks === startTicks) return [[pid, stat]]
      this.#members.delete(pid)
      return []
    })
  }

  /** Whether a process could become a member: it is none yet, and it is not older than the leader. */
  #mayJoin(pid: number, { startTicks }: Seen): boolean {
    return startTicks >= (this.#leader?.startTicks ?? 0) && this.#members.get(pid) !== startTicks
  }

  #grow(all: ReadonlyMap<number, Seen>): void {
    this.#grownFrom = all
    const leader = this.#leader
    // Once a session is empty, its number may go to another process.
    const session = leader && (all.get(leader.pid) ?? leader).startTicks === leader.startTicks ? leader.pid : undefined
    const belongs = (pid: number, one: Seen): boolean => {
      const parentTicks = this.#members.get(one.parent)
      const isChild = parentTicks !== undefined && parentTicks === (all.get(one.parent)?.startTicks ?? parentTicks)
      if (one.session === session || (isChild && parentTicks <= one.startTicks)) return true
      if (this.#marker === undefined) return false
      // A daemon has left its session and its parent. Its marker is read in the background, for the next call.
      if (one.marker === undefined && one.session !== all.get(one.parent)?.session) {
        one.marker = ''
        void readMarker(pid, one)
      }
      return one.marker === this.#marker
    }
    for (let isGrowing = true; isGrowing;) {
      isGrowing = false
      for (const [pid, one] of all)
        if (this.#mayJoin(pid, one) && belongs(pid, one)) {
          this.#members.set(pid, one.startTicks)
          isGrowing = true
        }
    }
  }
}

import { limits } from '../../base/limits.js'
import { parentOf } from '../../store/tree/tree.js'
import { EventType, type NodeEvent } from '../../store/tree/types.js'
import { eventFrame } from './wire.js'

/** Kinds of watches, as bits: a connection may have several on one path. */
export const Watch = { data: 1, children: 2, persistent: 4, recursive: 8, any: 15 } as const

const ONE_SHOT = Watch.data | Watch.children

/** The kinds of watches on a node that each event of that node fires. */
const firedBy = {
  [EventType.created]: Watch.any & ~Watch.children,
  [EventType.dataChanged]: Watch.any & ~Watch.children,
  [EventType.deleted]: Watch.any,
  [EventType.childrenChanged]: Watch.children | Watch.persistent,
}

export interface Watcher {
  /** Whether the client may read the node. Checked for persistent watches, which also cover nodes created later. */
  maySee(event: NodeEvent): boolean
  notify(frame: Buffer): void
}

type WatchLimits = Readonly<Record<'zkWatchBytesMax' | 'zkConnectionWatchBytesMax', number>>

const bytesOf = (path: string): number => 300 + path.length

export class ZnodeWatches {
  readonly #limits: WatchLimits
  /** Path → watcher → the bits of its `Watch` kinds. */
  readonly #byPath = new Map<string, Map<Watcher, number>>()
  readonly #byWatcher = new Map<Watcher, { readonly paths: Set<string>; bytes: number }>()
  /** A separate index, because each event checks all ancestors of its node for recursive watches. */
  readonly #recursive = new Map<string, Set<Watcher>>()
  #bytes = 0

  constructor(bounds: WatchLimits = limits) {
    this.#limits = bounds
  }

  /** Counts the pairs of a watched path and a connection. */
  count(): number {
    return [...this.#byWatcher.values()].reduce((sum, { paths }) => sum + paths.size, 0)
  }

  /** Counts the connections that watch something, and the different paths that they watch. */
  spread(): { readonly connections: number; readonly paths: number } {
    const connections = [...this.#byWatcher.values()].filter(({ paths }) => paths.size > 0).length
    return { connections, paths: this.#byPath.size }
  }

  pathsOf(watcher: Watcher): string[] {
    return [...(this.#byWatcher.get(watcher)?.paths ?? [])]
  }

  kindsOf(watcher: Watcher, path: string): number {
    return this.#byPath.get(path)?.get(watcher) ?? 0
  }

  /** Adds a watch. Returns false if it would exceed a memory limit. */
  add(watcher: Watcher, path: string, kind: number): boolean {
    const kinds = this.kindsOf(watcher, path)
    if (kinds === 0) {
      const own = this.#byWatcher.get(watcher) ?? { paths: new Set<string>(), bytes: 0 }
      const { zkWatchBytesMax, zkConnectionWatchBytesMax } = this.#limits
      const bytes = bytesOf(path)
      if (this.#bytes + bytes > zkWatchBytesMax || own.bytes + bytes > zkConnectionWatchBytesMax) return false
      this.#bytes += bytes
      own.bytes += bytes
      own.paths.add(path)
      this.#byWatcher.set(watcher, own)
    }
    this.#byPath.set(path, (this.#byPath.get(path) ?? new Map()).set(watcher, kinds | kind))
    if (kind === Watch.recursive) this.#recursive.set(path, (this.#recursive.get(path) ?? new Set()).add(watcher))
    return true
  }

  remove(watcher: Watcher, path: string, kinds: number): void {
    const own = this.#byWatcher.get(watcher)
    if (!own?.paths.has(path)) return
    if (kinds & Watch.recursive) deleteFrom(this.#recursive, path, watcher)
    const left = this.kindsOf(watcher, path) & ~kinds
    if (left !== 0) {
      this.#byPath.get(path)?.set(watcher, left)
      return
    }
    deleteFrom(this.#byPath, path, watcher)
    own.paths.delete(path)
    own.bytes -= bytesOf(path)
    this.#bytes -= bytesOf(path)
  }

  forget(watcher: Watcher): void {
    for (const path of this.pathsOf(watcher)) this.remove(watcher, path, Watch.any)
    this.#byWatcher.delete(watcher)
  }

  /** Notifies each connection once, however many of its watches the event fires. */
  fire(event: NodeEvent): void {
    const { type, path } = event
    const direct = this.#byPath.get(path)
    const checksAncestors = this.#recursive.size > 0 && type !== EventType.childrenChanged
    if (!direct && !checksAncestors) return
    const notified = new Set<Watcher>()
    for (const [watcher, kinds] of direct ?? []) {
      const fired = kinds & firedBy[type]
      if (fired & ONE_SHOT) this.remove(watcher, path, fired & ONE_SHOT)
      if (fired & ONE_SHOT || (fired !== 0 && watcher.maySee(event))) notified.add(watcher)
    }
    for (let above = path; checksAncestors && above !== '/';) {
      above = parentOf(above)
      for (const watcher of this.#recursive.get(above) ?? []) if (watcher.maySee(event)) notified.add(watcher)
    }
    if (notified.size === 0) return
    const frame = eventFrame(type, path)
    for (const watcher of notified) watcher.notify(frame)
  }
}

function deleteFrom(index: Map<string, Set<Watcher> | Map<Watcher, number>>, path: string, watcher: Watcher): void {
  const watchers = index.get(path)
  if (watchers?.delete(watcher) && watchers.size === 0) index.delete(path)
}

import { resolve } from 'node:path'
import { FSWatcher } from 'chokidar'
import type { FolderFollower } from './read-tree.js'

export interface FolderWatchOptions {
  /** An entry of a folder changed. The event is `rename` also for creation and deletion. `path` is below the root. */
  readonly onEvent: (event: string, path: string) => void
  /** A folder cannot be watched. */
  readonly onError: (error: unknown) => void
}

/** chokidar for the `raw` events of one folder. */
class FolderEvents extends FSWatcher {
  constructor(folder: string) {
    // Only a persistent watcher handles the error that Windows raises for a deleted folder.
    super({ persistent: true, atomic: false, followSymlinks: false, ignored: (path) => resolve(path) !== folder })
    // CHOKIDAR_USEPOLLING overrides the constructor's options, and a polled folder does not report writes to its files.
    const backendCapabilities = {
      kind: 'native-per-directory',
      polling: false,
      recursive: false,
      perDirectory: true,
    } as const
    this.options = { ...this.options, usePolling: false, backendCapabilities }
  }

  /**
   * Disables chokidar's directory listing, because it stats every entry after each event, even the ignored ones.
   * No option turns it off.
   */
  override createScanStream(): undefined {
    return undefined
  }
}

interface WatchedFolder {
  /** The path relative to the root. Symlinks can give a folder several paths; any of them will do. */
  path: string
  readonly id: string
  /** Resolves once the watch is ready to report events, or has ended. */
  readonly ready: Promise<void>
  close(): void
}

/** Reports the events of the folders that a TreeReader visits. */
export class FolderWatch implements FolderFollower {
  readonly #options: FolderWatchOptions
  /** By real path. */
  readonly #watches = new Map<string, WatchedFolder>()
  /** The real paths that `follow` got since the last `done`. */
  #seen = new Set<string>()

  constructor(options: FolderWatchOptions) {
    this.#options = options
  }

  follow(path: string, real: string, id: string): Promise<void> {
    this.#seen.add(real)
    if (this.#watches.get(real)?.id !== id) this.#stop(real)
    const followed = this.#watches.get(real) ?? this.#start(path, real, id)
    followed.path = path
    this.#watches.set(real, followed)
    return followed.ready
  }

  done(): void {
    for (const real of this.#watches.keys()) if (!this.#seen.has(real)) this.#stop(real)
    this.#seen = new Set()
  }

  /** Stops watching a folder and its subfolders, which may have been replaced. False if none was watched. */
  drop(path: string): boolean {
    const before = this.#watches.size
    for (const [real, one] of this.#watches) if (one.path === path || one.path.startsWith(`${path}/`)) this.#stop(real)
    return this.#watches.size < before
  }

  close(): void {
    for (const real of this.#watches.keys()) this.#stop(real)
  }

  #start(path: string, real: string, id: string): WatchedFolder {
    const watcher = new FolderEvents(real)
    const { promise: ready, resolve: onReady } = Promise.withResolvers<void>()
    const followed: WatchedFolder = { path, id, ready, close: () => void watcher.close().then(onReady) }
    watcher.on('ready', onReady)
    watcher.on('raw', (event, name) => this.#options.onEvent(event, [followed.path, name].filter(Boolean).join('/')))
    watcher.on('error', (error) => {
      this.#stop(real)
      this.#options.onError(error)
    })
    watcher.add(real)
    return followed
  }

  #stop(real: string): void {
    this.#watches.get(real)?.close()
    this.#watches.delete(real)
  }
}

import { lstat } from 'node:fs/promises'
import { join } from 'node:path'
import { type CancelTimer, type Clock, type MonotonicMs, systemClock } from '../../base/clock.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { SourceTree } from '../types.js'
import { FolderWatch } from './folder-watch.js'
import { isGitBusy } from './git.js'
import { nameOf, whyIgnored } from './naming.js'
import { DirectoryReader, type DirectoryReading, identityOf } from './read-tree.js'
import { differences, UnfinishedFiles } from './unfinished.js'

export interface WatchOptions {
  /** The first tree, and then every tree that differs from the one before. */
  readonly onTree: (tree: SourceTree) => void
  /** The directory vanished or cannot be watched. Called once until it recovers. The last tree stays valid. */
  readonly onProblem: (error: KeeperError) => void
  /** The directory that had vanished is back; a tree follows if it differs. */
  readonly onBack?: () => void
  readonly clock?: Clock
  /** Quiet time when several paths changed; default limits.settleManyMs. */
  readonly settleManyMs?: number
  /** How often to check whether the directory itself was removed or replaced. */
  readonly rootCheckMs?: number
  /** How often to scan all files, for file systems that send no events. */
  readonly rescanMs?: number
  /** Scans the directory with this pause between two scans, and uses no events. */
  readonly pollMs?: number | undefined
}

export interface TreeWatch {
  /**
   * Rereads the whole directory. Resolves after a read that began after the call, and after `onTree` if the tree has
   * changed. It also resolves if the directory cannot be read.
   */
  flush(): Promise<void>
  close(): Promise<void>
}

/**
 * Watches a directory of config files and emits whole trees, debounced. An editor's rename, a checkout of many files
 * and a swapped Kubernetes mount each give one tree. When the directory vanishes the last tree stays, and watching
 * resumes when it returns.
 */
export const watchTree = (dir: string, options: WatchOptions): TreeWatch => new TreeWatcher(dir, options)

/** The longest that events can delay a tree. */
const settleLongestMs = 10_000
/** The longest that repeated changes of the same files can delay a tree. */
const settleRepeatedMs = 1_000
/** Each new path extends `settleRepeatedMs` by this much, because copying a directory keeps touching new paths. */
const settlePathMs = 50
/** The longest wait for git's lock. Git holds it for a checkout, but also while somebody writes a commit message. */
const gitWaitLongestMs = 2_000
const rootCheckMsDefault = 500
/** The pause between two rescans is at least this many times the duration of a scan. */
const rescanPauseFactor = 20

/** A batch of events that is being debounced. */
interface Changes {
  /** The changed paths; '' means the whole tree. */
  readonly paths: Set<string>
  readonly since: MonotonicMs
  /** When the newest path was added. */
  lastPathAt: MonotonicMs
}

class TreeWatcher implements TreeWatch {
  readonly #dir: string
  readonly #options: WatchOptions
  readonly #clock: Clock
  readonly #reader: DirectoryReader
  readonly #folders: FolderWatch
  readonly #unfinished = new UnfinishedFiles()
  /** Identity of the directory that is followed. */
  #watched = ''
  #hasReportedWatchError = false
  /** The events since the last read. */
  #changes: Changes | undefined
  /** The resolve functions of the pending `flush` calls. */
  #flushes: (() => void)[] = []
  #cancelSettle: CancelTimer = () => {}
  #cancelCheck: CancelTimer = () => {}
  #cancelScan: CancelTimer = () => {}
  /** The tree of the newest reading or scan, settled or not. */
  #seen: SourceTree | undefined
  #last: DirectoryReading | undefined
  /** The message of the problem that was last reported. Undefined while the directory is healthy. */
  #problem: string | undefined
  #isClosed = false
  /** The queue that serializes reads of the directory. */
  #work = Promise.resolve()

  constructor(dir: string, options: WatchOptions) {
    this.#dir = dir
    this.#options = options
    this.#clock = options.clock ?? systemClock
    this.#folders = new FolderWatch({
      onEvent: (event, path) => this.#onEvent(event, path),
      onError: (error) => this.#onWatchError(error),
    })
    this.#reader = new DirectoryReader(dir, options.pollMs ? undefined : this.#folders)
    void this.flush()
    this.#scheduleCheck()
    this.#scheduleScan(0)
  }

  flush(): Promise<void> {
    if (this.#isClosed) return Promise.resolve()
    const isQuiet = this.#changes === undefined
    // The path '' means the whole tree. If events are being debounced, the flush waits for their read.
    this.#touch('')
    if (isQuiet) void this.#enqueue(() => this.#readAndEmit())
    return new Promise((resolve) => this.#flushes.push(resolve))
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#cancelSettle()
    this.#cancelCheck()
    this.#cancelScan()
    await this.#work
    for (const resolve of this.#flushes.splice(0)) resolve()
    this.#folders.close()
  }

  #enqueue(step: () => Promise<void>): Promise<void> {
    const run = async () => {
      if (this.#isClosed) return
      try {
        await step()
      } catch (thrown) {
        this.#reportProblem(asKeeperError(thrown))
      }
    }
    this.#work = this.#work.then(run)
    return this.#work
  }

  /** Records a change at `path` and restarts the debounce timer. */
  #touch(path: string): void {
    if (this.#isClosed) return
    const now = this.#clock.monotonic()
    this.#changes ??= { paths: new Set(), since: now, lastPathAt: now }
    if (!this.#changes.paths.has(path)) this.#changes.lastPathAt = now
    this.#changes.paths.add(path)
    this.#settle(this.#changes)
  }

  #settle(changes: Changes): void {
    const { settleManyMs = limits.settleManyMs } = this.#options
    const isOne = changes.paths.size === 1 && !changes.paths.has('')
    this.#settleIn(Math.max(0, Math.min(isOne ? limits.settleOneMs : settleManyMs, this.#leftMs(changes))))
  }

  #settleIn(delayMs: number): void {
    this.#cancelSettle()
    this.#cancelSettle = this.#clock.setTimer(delayMs, () => void this.#enqueue(() => this.#settled()))
  }

  /** How much longer `changes` may delay the tree. */
  #leftMs({ paths, since, lastPathAt }: Changes): number {
    const joiningMs = Math.min(lastPathAt - since, paths.size * settlePathMs)
    return since + Math.min(settleLongestMs, settleRepeatedMs + joiningMs) - this.#clock.monotonic()
  }

  async #settled(): Promise<void> {
    const changes = this.#changes
    if (!changes) return
    if (this.#clock.monotonic() - changes.since < gitWaitLongestMs && (await isGitBusy(this.#dir))) {
      changes.paths.add('')
      return this.#settleIn(limits.settleManyMs)
    }
    await this.#readAndEmit()
  }

  /** Reads the changed files and emits the tree, unless new events have arrived or a file looks half written. */
  async #readAndEmit(): Promise<void> {
    const [changes, flushes] = [this.#changes, this.#flushes]
    this.#changes = undefined
    this.#flushes = []
    this.#cancelSettle()
    const reading = await this.#read(changes?.paths ?? new Set())
    if (reading && !this.#isClosed) {
      // Events that arrived during the read may have made it inconsistent. Read again while the debounce has time left.
      const all = changes && this.#changes && mergeChanges(changes, this.#changes)
      if (all && this.#leftMs(all) > 0) {
        this.#changes = all
        this.#flushes.push(...flushes)
        return this.#settle(all)
      }
      const now = this.#clock.monotonic()
      const waitMs = this.#last ? this.#unfinished.waitMs(this.#last.tree, reading.tree, now) : 0
      if (waitMs > 0) {
        this.#changes = { paths: (all ?? changes)?.paths ?? new Set(['']), since: now, lastPathAt: now }
        this.#flushes.push(...flushes)
        return this.#settleIn(waitMs)
      }
      this.#emit(reading)
    }
    for (const resolve of flushes) resolve()
  }

  async #read(paths: ReadonlySet<string>): Promise<DirectoryReading | undefined> {
    try {
      await this.#watchRoot()
      const isWhole = paths.has('') || paths.size === 0 || this.#problem !== undefined
      const reading = isWhole ? await this.#reader.read() : await this.#reader.update(paths)
      if (this.#options.pollMs) this.#touchDifferences(reading.tree)
      this.#seen = reading.tree
      return reading
    } catch (thrown) {
      this.#folders.close()
      this.#watched = ''
      this.#reportProblem(this.#readErrorOf(thrown))
      return undefined
    }
  }

  /** Drops all folder watches if the directory was replaced. */
  async #watchRoot(): Promise<void> {
    const root = await identityOf(this.#dir)
    if (root === this.#watched) return
    this.#folders.close()
    this.#watched = root
  }

  #onEvent(event: string, path: string): void {
    const name = path.slice(path.lastIndexOf('/') + 1)
    if (this.#isClosed || isUnwatched(path)) return
    // Kubernetes updates a mount by swapping its `..data` symlink, which may change every file.
    if (path.split('/').some((part) => part.startsWith('..'))) this.#touch('')
    else if (nameOf(path, this.#reader.formats).kind !== 'ignored') {
      this.#unfinished.note(event, path)
      this.#touch(path)
    } else if (event === 'rename') void this.#onIgnoredEntry(path, name)
  }

  /** Handles a created or deleted entry that is no config. A folder triggers a full read; a temporary file does not. */
  async #onIgnoredEntry(path: string, name: string): Promise<void> {
    if (this.#folders.drop(path)) return this.#touch('')
    const stats = await lstat(join(this.#dir, path)).catch(() => undefined)
    if (stats && !stats.isFile() && name !== '') this.#touch('')
  }

  #onWatchError(thrown: unknown): void {
    if (this.#hasReportedWatchError || this.#isClosed) return
    this.#hasReportedWatchError = true
    const reason = asKeeperError(thrown).message
    const message = `cannot watch ${this.#dir} (${reason}): changes arrive late; start the keeper with --config-poll 1s`
    this.#options.onProblem(new KeeperError('E_UNAVAILABLE', message, {}, { cause: thrown }))
  }

  #emit(reading: DirectoryReading): void {
    // After a problem, ignore an empty tree, because a directory that was just recreated is empty at first.
    if (this.#problem !== undefined && reading.tree.files.length === 0 && this.#last?.tree.files.length !== 0) return
    if (this.#problem !== undefined) this.#options.onBack?.()
    this.#problem = undefined
    const isSame = this.#last !== undefined && sameTree(this.#last.tree, reading.tree)
    this.#last = reading
    if (!isSame) this.#options.onTree(reading.tree)
  }

  #reportProblem(error: KeeperError): void {
    if (this.#problem === error.message || this.#isClosed) return
    this.#problem = error.message
    this.#options.onProblem(error)
  }

  #readErrorOf(thrown: unknown): KeeperError {
    const code = (thrown as NodeJS.ErrnoException).code
    const kept = this.#last ? ': keeping the last configs until it is back' : ': waiting for it'
    const isGone = code === 'ENOENT' || code === 'ENOTDIR'
    const message = isGone
      ? `there is no directory ${this.#dir}`
      : `cannot read ${this.#dir} (${code ?? String(thrown)})`
    return new KeeperError(isGone ? 'E_NOT_FOUND' : 'E_UNAVAILABLE', message + kept, {}, { cause: thrown })
  }

  #scheduleCheck(): void {
    const delayMs = this.#options.rootCheckMs ?? rootCheckMsDefault
    this.#cancelCheck = this.#clock.setTimer(delayMs, () => {
      void this.#enqueue(() => this.#check()).then(() => {
        if (!this.#isClosed) this.#scheduleCheck()
      })
    })
  }

  /** Detects that the directory itself was removed, restored or replaced. */
  async #check(): Promise<void> {
    const root = await identityOf(this.#dir).catch(() => '')
    if ((root !== this.#watched || this.#problem !== undefined) && !this.#changes) this.#touch('')
  }

  #scheduleScan(lastScanMs: number): void {
    const { pollMs, rescanMs = limits.rescanMs } = this.#options
    const delayMs = pollMs ?? Math.max(rescanMs, lastScanMs * rescanPauseFactor)
    if (!this.#isClosed) this.#cancelScan = this.#clock.setTimer(delayMs, () => void this.#scan())
  }

  /** Finds changes that sent no event. It runs outside the `#work` queue, so that it does not delay a saved file. */
  async #scan(): Promise<void> {
    const [begun, seen] = [this.#clock.monotonic(), this.#seen]
    const tree = await this.#reader.scan().catch(() => undefined)
    // Use the scan only if no event is pending and no read has finished meanwhile. Otherwise it may be stale.
    if (!this.#changes && this.#seen === seen) {
      if (tree) this.#touchDifferences(tree)
      else this.#touch('')
    }
    this.#scheduleScan(this.#clock.monotonic() - begun)
  }

  /** Records the differences from the last seen tree as if events had reported them. */
  #touchDifferences(tree: SourceTree): void {
    if (this.#seen && sameTree(this.#seen, tree)) return
    this.#touch('')
    for (const [path] of differences(this.#seen ?? tree, tree)) this.#touch(path)
    this.#seen = tree
  }
}

const mergeChanges = (earlier: Changes, later: Changes): Changes => {
  const paths = new Set([...earlier.paths, ...later.paths])
  const lastPathAt = paths.size > earlier.paths.size ? later.lastPathAt : earlier.lastPathAt
  return { paths, since: earlier.since, lastPathAt }
}

/** Ignores folders and files that are not configs, except those of Kubernetes mounts (`..data`). */
const isUnwatched = (path: string): boolean =>
  path !== '' &&
  path.split('/').some((part, index) => !part.startsWith('..') && whyIgnored(part, index === 0) !== undefined)

/** Same files with the same bytes, same problems. */
function sameTree(a: SourceTree, b: SourceTree): boolean {
  return (
    a.files.length === b.files.length &&
    a.files.every((file, index) => {
      const other = b.files[index]
      return other?.path === file.path && Buffer.compare(other.bytes, file.bytes) === 0
    }) &&
    JSON.stringify(a.problems) === JSON.stringify(b.problems)
  )
}

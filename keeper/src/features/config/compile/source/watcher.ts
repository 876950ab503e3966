import { lstat } from 'node:fs/promises'
import { join } from 'node:path'
import { type CancelTimer, type Clock, type MonotonicMs, systemClock } from '../../../../base/clock.js'
import { asKeeperError, KeeperError } from '../../../../base/errors.js'
import { limits } from '../../../../base/limits.js'
import type { SourceTree } from '../types.js'
import { FolderWatch } from './folder-watch.js'
import { isGitBusy } from './git.js'
import { nameOf, whyIgnored } from './naming.js'
import { identityOf, type Reading, TreeReader } from './read-tree.js'
import { differences, UnfinishedFiles } from './unfinished.js'

export interface WatchOptions {
  /** The first tree, and then every tree that differs from the one before. */
  readonly onTree: (tree: SourceTree) => void
  /** The directory vanished, or cannot be watched: said once until it is well again. The last tree stays. */
  readonly onProblem: (error: KeeperError) => void
  /** The directory that had vanished is back; a tree follows if it differs. */
  readonly onBack?: () => void
  readonly clock?: Clock
  /** Quiet time after the last event when one path changed; default limits.settleOneMs. */
  readonly settleOneMs?: number
  /** The same when several did; default limits.settleManyMs. */
  readonly settleManyMs?: number
  /** How often to look whether the directory itself was taken away or replaced. */
  readonly rootCheckMs?: number
  /** How often to look at every file without having heard anything, for file systems that tell nothing. */
  readonly rescanMs?: number
  /** Scans the directory with this pause between two scans, and uses no events. */
  readonly pollMs?: number | undefined
}

export interface TreeWatch {
  /**
   * Reads the whole directory anew. Resolves when a tree that was read after the call was given to onTree, if it
   * differs from the last one, or when the directory cannot be read.
   */
  flush(): Promise<void>
  close(): Promise<void>
}

/**
 * Watches a directory of config files and gives whole trees, each once things have settled: an editor's rename, a
 * checkout of many files, a swapped Kubernetes mount are one tree each. When the directory vanishes the last tree
 * stays, and watching goes on when it returns.
 */
export const watchTree = (dir: string, options: WatchOptions): TreeWatch => new TreeWatcher(dir, options)

/** No run of events puts a tree off longer than this. */
const settleLongestMs = 10_000
/** Files that change again and again put a tree off for so long. */
const settleRepeatedMs = 1_000
/** A copy touches new paths all the time: each puts the tree off for so much longer. */
const settlePathMs = 50
/** Git holds its lock for a checkout, but also while somebody writes a commit's message. */
const gitWaitLongestMs = 2_000
const rootCheckMsDefault = 500
/** A rescan may take this share of the time between two. */
const rescanShare = 20

/** Events that belong together. */
interface Changes {
  /** Where something happened; '' stands for the whole tree. */
  readonly paths: Set<string>
  readonly since: MonotonicMs
  /** When the newest of the paths joined the others. */
  joinedAt: MonotonicMs
}

class TreeWatcher implements TreeWatch {
  readonly #dir: string
  readonly #options: WatchOptions
  readonly #clock: Clock
  readonly #reader: TreeReader
  readonly #folders: FolderWatch
  readonly #unfinished = new UnfinishedFiles()
  /** Identity of the directory that is followed. */
  #watched = ''
  #isToldUnwatched = false
  /** What happened since the last reading. */
  #changes: Changes | undefined
  /** Resolve the calls of `flush`. */
  #flushes: (() => void)[] = []
  #cancelSettle: CancelTimer = () => {}
  #cancelCheck: CancelTimer = () => {}
  #cancelScan: CancelTimer = () => {}
  /** The tree of the newest reading or scan, settled or not. */
  #seen: SourceTree | undefined
  #last: Reading | undefined
  #problem: string | undefined
  #isClosed = false
  /** Everything that looks at the directory, one after the other. */
  #work: Promise<void>

  constructor(dir: string, options: WatchOptions) {
    this.#dir = dir
    this.#options = options
    this.#clock = options.clock ?? systemClock
    this.#folders = new FolderWatch({
      onEvent: (event, path) => this.#onEvent(event, path),
      onError: (error) => this.#onUnwatched(error),
    })
    this.#reader = new TreeReader(dir, undefined, options.pollMs ? undefined : this.#folders)
    this.#work = Promise.resolve()
    void this.flush()
    this.#planCheck()
    this.#planScan(0)
  }

  flush(): Promise<void> {
    if (this.#isClosed) return Promise.resolve()
    const isQuiet = this.#changes === undefined
    this.#touch('')
    if (isQuiet) void this.#enqueue(() => this.#look())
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
        this.#tell(asKeeperError(thrown))
      }
    }
    this.#work = this.#work.then(run)
    return this.#work
  }

  /** Remembers that something happened at `path` and waits for quiet anew. */
  #touch(path: string): void {
    if (this.#isClosed) return
    const now = this.#clock.monotonic()
    this.#changes ??= { paths: new Set(), since: now, joinedAt: now }
    if (!this.#changes.paths.has(path)) this.#changes.joinedAt = now
    this.#changes.paths.add(path)
    this.#settle(this.#changes)
  }

  #settle(changes: Changes): void {
    const { settleOneMs = limits.settleOneMs, settleManyMs = limits.settleManyMs } = this.#options
    const isOne = changes.paths.size === 1 && !changes.paths.has('')
    this.#settleIn(Math.max(0, Math.min(isOne ? settleOneMs : settleManyMs, this.#leftMs(changes))))
  }

  #settleIn(delayMs: number): void {
    this.#cancelSettle()
    this.#cancelSettle = this.#clock.setTimer(delayMs, () => void this.#enqueue(() => this.#settled()))
  }

  /** How much longer `changes` may put the tree off. */
  #leftMs({ paths, since, joinedAt }: Changes): number {
    const joiningMs = Math.min(joinedAt - since, paths.size * settlePathMs)
    return since + Math.min(settleLongestMs, settleRepeatedMs + joiningMs) - this.#clock.monotonic()
  }

  async #settled(): Promise<void> {
    const changes = this.#changes
    if (!changes) return
    if (this.#clock.monotonic() - changes.since < gitWaitLongestMs && (await isGitBusy(this.#dir))) {
      changes.paths.add('')
      return this.#settleIn(limits.settleManyMs)
    }
    await this.#look()
  }

  /** Reads what changed and gives the tree, unless more is happening already or a file looks half written. */
  async #look(): Promise<void> {
    const [changes, flushes] = [this.#changes, this.#flushes]
    this.#changes = undefined
    this.#flushes = []
    this.#cancelSettle()
    const reading = await this.#read(changes?.paths ?? new Set())
    if (reading && !this.#isClosed) {
      const all = changes && this.#changes && joined(changes, this.#changes)
      if (all && this.#leftMs(all) > 0) {
        this.#changes = all
        this.#flushes.push(...flushes)
        return this.#settle(all)
      }
      const now = this.#clock.monotonic()
      const waitMs = this.#last ? this.#unfinished.waitMs(this.#last.tree, reading.tree, now) : 0
      if (waitMs > 0) {
        this.#changes = { paths: (all ?? changes)?.paths ?? new Set(['']), since: now, joinedAt: now }
        this.#flushes.push(...flushes)
        return this.#settleIn(waitMs)
      }
      this.#give(reading)
    }
    for (const resolve of flushes) resolve()
  }

  async #read(paths: ReadonlySet<string>): Promise<Reading | undefined> {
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
      this.#tell(this.#lossOf(thrown))
      return undefined
    }
  }

  /** Follows the directory that stands under the name now; another one may have taken its place. */
  async #watchRoot(): Promise<void> {
    const root = await identityOf(this.#dir)
    if (root === this.#watched) return
    this.#folders.close()
    this.#watched = root
  }

  #onEvent(event: string, path: string): void {
    const name = path.slice(path.lastIndexOf('/') + 1)
    if (this.#isClosed || isUnwatched(path)) return
    if (path.split('/').some((part) => part.startsWith('..'))) this.#touch('')
    else if (nameOf(path).kind !== 'ignored') {
      this.#unfinished.note(event, path)
      this.#touch(path)
    } else if (event === 'rename') void this.#onOther(path, name)
  }

  /** A folder that came or went changes the tree; a temporary file does not. */
  async #onOther(path: string, name: string): Promise<void> {
    if (this.#folders.drop(path)) return this.#touch('')
    const stats = await lstat(join(this.#dir, path)).catch(() => undefined)
    if (stats && !stats.isFile() && name !== '') this.#touch('')
  }

  #onUnwatched(thrown: unknown): void {
    if (this.#isToldUnwatched || this.#isClosed) return
    this.#isToldUnwatched = true
    const reason = asKeeperError(thrown).message
    const message = `cannot watch ${this.#dir} (${reason}): changes arrive late; start the keeper with --config-poll 1s`
    this.#options.onProblem(new KeeperError('E_UNAVAILABLE', message, {}, { cause: thrown }))
  }

  #give(reading: Reading): void {
    // A directory that comes, or comes back, is empty first.
    if (this.#problem !== undefined && reading.tree.files.length === 0 && this.#last?.tree.files.length !== 0) return
    if (this.#problem !== undefined) this.#options.onBack?.()
    this.#problem = undefined
    const isSame = this.#last !== undefined && sameTree(this.#last.tree, reading.tree)
    this.#last = reading
    if (!isSame) this.#options.onTree(reading.tree)
  }

  #tell(error: KeeperError): void {
    if (this.#problem === error.message || this.#isClosed) return
    this.#problem = error.message
    this.#options.onProblem(error)
  }

  #lossOf(thrown: unknown): KeeperError {
    const code = (thrown as NodeJS.ErrnoException).code
    const kept = this.#last ? ': keeping the last configs until it is back' : ': waiting for it'
    return code === 'ENOENT' || code === 'ENOTDIR'
      ? new KeeperError('E_NOT_FOUND', `there is no directory ${this.#dir}${kept}`, {}, { cause: thrown })
      : new KeeperError(
          'E_UNAVAILABLE',
          `cannot read ${this.#dir} (${code ?? String(thrown)})${kept}`,
          {},
          { cause: thrown },
        )
  }

  #planCheck(): void {
    const delayMs = this.#options.rootCheckMs ?? rootCheckMsDefault
    this.#cancelCheck = this.#clock.setTimer(delayMs, () => {
      void this.#enqueue(() => this.#check()).then(() => {
        if (!this.#isClosed) this.#planCheck()
      })
    })
  }

  /** Notices that the directory itself went, came back or was replaced. */
  async #check(): Promise<void> {
    const root = await identityOf(this.#dir).catch(() => '')
    if ((root !== this.#watched || this.#problem !== undefined) && !this.#changes) this.#touch('')
  }

  #planScan(lastScanMs: number): void {
    const { pollMs, rescanMs = limits.rescanMs } = this.#options
    const delayMs = pollMs ?? Math.max(rescanMs, lastScanMs * rescanShare)
    if (!this.#isClosed) this.#cancelScan = this.#clock.setTimer(delayMs, () => void this.#scan())
  }

  /** Finds changes that sent no event. It runs beside `#work`, so that a saved file does not wait for it. */
  async #scan(): Promise<void> {
    const [begun, seen] = [this.#clock.monotonic(), this.#seen]
    const tree = await this.#reader.scan().catch(() => undefined)
    if (!this.#changes && this.#seen === seen) {
      if (tree) this.#touchDifferences(tree)
      else this.#touch('')
    }
    this.#planScan(this.#clock.monotonic() - begun)
  }

  /** Stands in for events: a tree that differs from the one before has not settled. */
  #touchDifferences(tree: SourceTree): void {
    if (this.#seen && sameTree(this.#seen, tree)) return
    this.#touch('')
    for (const [path] of differences(this.#seen ?? tree, tree)) this.#touch(path)
    this.#seen = tree
  }
}

const joined = (earlier: Changes, later: Changes): Changes => {
  const paths = new Set([...earlier.paths, ...later.paths])
  const joinedAt = paths.size > earlier.paths.size ? later.joinedAt : earlier.joinedAt
  return { paths, since: earlier.since, joinedAt }
}

/** Folders and files that are no configs need no watching, but for Kubernetes' own (`..data`). */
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

import { type Clock, delay } from '../../../base/clock.js'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import type { TreeWatch, WatchOptions } from '../../../compiler/source/watcher.js'
import type { CompileOutput, SourceTree, TreeCompiler } from '../../../compiler/types.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { RecordChange } from '../../../runtime/record-watch.js'
import { parkedError } from '../plan/parking.js'
import type { Publisher } from '../publish/publisher.js'
import type { PublishRequest } from '../requests.js'
import type { AffectedLimit } from '../types.js'
import type { LeaseCondition, PublisherLease } from './publisher-lease.js'
import { SourceReport } from './source-report.js'
import type { DirectoryState, SourceOutcome } from './types.js'

export type WatchTree = (directory: string, options: WatchOptions) => Pick<TreeWatch, 'close' | 'flush'>

export interface DirectorySourceOptions {
  readonly directory: string
  readonly source: string
  readonly author?: string
  /** If true, the first publish takes over configs that other sources own. */
  readonly takeover?: boolean
  /** The directory's location, `host:/path`. */
  readonly place?: string
  /** A change set above this limit is parked. Default: limits.watchAffectedShare of the live processes. */
  readonly affected?: AffectedLimit
  readonly watch: WatchTree
  readonly compiler: TreeCompiler
  readonly publisher: Pick<Publisher, 'publish' | 'noteRefusal'>
  readonly logger: Logger
  readonly clock: Clock
  /** The commit that the directory is at; empty outside a repository. */
  readonly commitOf?: (directory: string) => Promise<string>
  /** Reports changes of holds, parked change sets and sources, because a refused tree may be accepted after them. */
  readonly records?: (listener: (change: RecordChange) => void) => () => void
  /** Without a lease this member always publishes. */
  readonly lease?: (
    onChange: () => void,
  ) => Pick<PublisherLease, 'start' | 'close' | 'holder' | 'condition' | 'pass' | 'contend'>
  /** Called for every tree in order, except trees that a newer one replaced while they were queued. */
  readonly onOutcome?: (outcome: SourceOutcome) => void
}

/** Refusals that the publisher itself writes into the timeline. */
const recordedByPublisher = new Set(['E_PARKED', 'E_DECLINED'])

/** Refusals that may end without an edit of the files. */
const transientRefusals = new Set(['E_NOT_OWNER', 'E_STALE_SOURCE', 'E_PARKED', 'E_DECLINED', 'E_SETTINGS_DIFFER'])

/** Refusals that another member might not get. This member releases the lease after them. */
const memberSpecificRefusals = new Set(['E_STALE_SOURCE', 'E_SETTINGS_DIFFER'])

/**
 * Compiles and publishes the trees of a watched directory, one after the other. A tree is the directory's content at
 * one moment. If several trees arrive during a publish, only the newest is kept. A refused tree changes nothing and is
 * reported in `state`. The tree is tried again when a hold is released or the cause of the refusal changes.
 */
export class DirectorySource {
  readonly #options: DirectorySourceOptions
  readonly #stop = new AbortController()
  readonly #report: SourceReport
  readonly #lease: ReturnType<NonNullable<DirectorySourceOptions['lease']>> | undefined
  #stopRecords: () => void = () => {}
  #watcher: ReturnType<WatchTree> | undefined
  /** The newest tree. */
  #tree: SourceTree | undefined
  /** Whether `#tree` must be published. */
  #due = false
  #running: Promise<void> | undefined
  /** Cleared after the first publish, because two sources would otherwise take configs from each other for ever. */
  #takeover: boolean
  /** The revision of the lease under which the directory was last read. */
  #readFor: number | undefined

  constructor(options: DirectorySourceOptions) {
    this.#options = options
    this.#takeover = options.takeover ?? false
    this.#report = new SourceReport(options)
    this.#lease = options.lease?.(() => this.#schedulePublish())
  }

  start(): void {
    this.#stopRecords = this.#options.records?.((change) => this.#recordChanged(change)) ?? this.#stopRecords
    this.#lease?.start()
    this.#watcher = this.#options.watch(this.#options.directory, {
      clock: this.#options.clock,
      onTree: (tree) => {
        this.#tree = tree
        this.#lease?.contend()
        this.#schedulePublish()
      },
      onProblem: (error) => this.#report.note({ kind: 'refused', error, diagnostics: [] }),
      onBack: () => this.#report.onDirectoryBack(),
    })
  }

  /** Stops watching, and waits for a publish in flight. */
  async close(): Promise<void> {
    this.#stop.abort(new KeeperError('E_STOPPED', 'the directory is no longer watched'))
    this.#stopRecords()
    await this.#watcher?.close()
    this.#due = false
    await this.#running
    await this.#lease?.close()
  }

  state(): DirectoryState {
    const { source, directory } = this.#options
    return { source, directory, namespace: DEFAULT_NAMESPACE, ...this.#report.state() }
  }

  isPublishedElsewhere(): boolean {
    return this.#lease?.holder() !== undefined && this.#lease.condition() === undefined
  }

  #schedulePublish(): void {
    if (this.#stop.signal.aborted || !this.#tree) return
    this.#due = true
    this.#running ??= this.#drain().finally(() => {
      this.#running = undefined
    })
  }

  async #drain(): Promise<void> {
    while (this.#due && this.#tree) {
      this.#due = false
      const outcome = await this.#publish(this.#tree)
      if (!outcome) continue
      this.#report.note(outcome)
      if (outcome.kind === 'refused') await this.#onRefused(outcome.error)
    }
  }

  async #onRefused(error: KeeperError): Promise<void> {
    if (memberSpecificRefusals.has(error.code)) await this.#lease?.pass()
    if (!recordedByPublisher.has(error.code) && this.#report.isNewRefusal(error))
      await this.#options.publisher.noteRefusal(this.#attribution(), error)
  }

  /** Publishes a tree, with retries. Returns undefined if the tree is obsolete or the watch has stopped. */
  async #publish(tree: SourceTree): Promise<SourceOutcome | undefined> {
    let output: CompileOutput | undefined
    for (let attempt = 0; ; attempt++) {
      // `condition` is undefined unless this member holds the lease. Its `operand` differs for each acquisition.
      const condition = this.#lease?.condition()
      if (this.#lease && !condition) return this.#standby(this.#lease)
      if (condition && condition.operand !== this.#readFor) return this.#reread(condition)
      try {
        output ??= await this.#options.compiler.compile(tree)
        return await this.#propose(output, tree, condition)
      } catch (thrown) {
        const error = asKeeperError(thrown)
        if (!error.kind.retry) return { kind: 'refused', error, diagnostics: output?.diagnostics ?? [] }
        this.#report.onRetry(error)
        if (!(await this.#backOff(attempt))) return undefined
      }
    }
  }

  /** Rereads the directory after taking the lease, because the previous holder may have published newer files. */
  async #reread({ operand }: LeaseCondition): Promise<undefined> {
    await this.#watcher?.flush()
    this.#readFor = operand
    this.#due = !this.#stop.signal.aborted
  }

  #standby(lease: Pick<PublisherLease, 'holder'>): SourceOutcome {
    const holder = lease.holder()
    const since = holder ? new Date(holder.sinceWallMs).toISOString() : ''
    const reason = holder
      ? `${holder.name} publishes for ${this.#options.source} since ${since}, from ${holder.directory}`
      : `no member publishes for ${this.#options.source} yet`
    return { kind: 'standby', reason, diagnostics: [] }
  }

  /** Waits before the next attempt. False when this tree is obsolete. */
  async #backOff(attempt: number): Promise<boolean> {
    const backoffMs = Math.min(limits.sourceRetryMaxMs, limits.publishBackoffMs * 2 ** Math.min(attempt, 16))
    await delay(this.#options.clock, backoffMs, this.#stop.signal).catch(() => {})
    return !this.#stop.signal.aborted && !this.#due
  }

  async #propose(output: CompileOutput, tree: SourceTree, condition?: LeaseCondition): Promise<SourceOutcome> {
    const guardedBy = condition && { guardedBy: [condition] }
    const result = await this.#options.publisher.publish({ ...(await this.#request(output, tree)), ...guardedBy })
    const { diagnostics } = result
    this.#takeover = false
    if (result.parked)
      return { kind: 'refused', error: parkedError(result.parked.id, result.parked.guards), diagnostics }
    if (result.changed) return { kind: 'published', result, diagnostics }
    return { kind: 'unchanged', revision: result.revision, diagnostics, held: result.held ?? [] }
  }

  async #request(output: CompileOutput, tree: SourceTree): Promise<PublishRequest> {
    const { place, directory, commitOf, compiler, affected = defaultAffectedLimit } = this.#options
    return {
      ...this.#attribution(),
      output,
      action: 'watch',
      takeover: this.#takeover,
      affected,
      recompile: () => compiler.compile(tree),
      gitCommit: ((await commitOf?.(directory)) ?? '').slice(0, 12),
      ...(place !== undefined && { place }),
    }
  }

  #attribution() {
    const { author = 'watcher', source, directory } = this.#options
    return { source, author, reason: `changed in ${directory}` }
  }

  /** Publishes the newest tree again if this record change may affect the outcome. */
  #recordChanged({ kind, path, kv }: RecordChange): void {
    const { held, lastErrorCode } = this.#report.state()
    // An empty kind means that any record may have changed.
    const all = kind === ''
    // A hold that kept one of this source's configs from being published may have been released.
    const isHoldReleased = kind === 'hold' && !kv && held.includes(path)
    if ((all || isHoldReleased) && held.length > 0) this.#schedulePublish()
    // Another source took its prefixes over, or somebody published for this source by hand.
    if ((all || kind === 'source') && path === this.#options.source && !this.#running) this.#schedulePublish()
    // Records that this source writes itself arrive before its outcome is known. No error is set then, so nothing
    // happens.
    // A refusal may end when a source, a member or a parked change set is written.
    const others = kind === 'source' || kind === 'member' || (kind === 'pending' && kv !== undefined)
    if ((all || others) && transientRefusals.has(lastErrorCode)) this.#schedulePublish()
  }
}

const defaultAffectedLimit: AffectedLimit = { share: limits.watchAffectedShare, atLeast: limits.watchAffectedMin }

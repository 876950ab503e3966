import type { Clock, MonotonicMs } from '../../base/clock.js'
import { type Durations, timed } from '../../base/durations.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { entryBytes } from '../../raft/entry-bytes.js'
import type { MemoryStorage } from '../../raft/memory-storage.js'
import type { ConfState, Entry } from '../../raft/types.js'
import type { MemberDisk } from '../../storage/types.js'
import type { StateFlush, StateMachine } from '../../store/types.js'
import { FlushStagger } from './flush-stagger.js'

/** When the state is flushed, and how much of the log stays for followers that lag. */
export interface FlushPolicy {
  /** Flush at this amount of dirty state. A flush is one write, and is held in memory twice while it runs. */
  readonly stateBytes: number
  /** Flush at this amount of new large values. Each is written only once. */
  readonly valueBytes: number
  /** Flush at this amount of applied log at the latest. `flush-stagger.ts` usually triggers earlier. */
  readonly logBytes: number
  /** Flush at this number of applied entries. */
  readonly entries: number
  /** Flush after this time, if anything was applied. */
  readonly intervalMs: number
  /**
   * Flush early once `restBytes` of log are applied and `restMs` have passed since the last flush. This frees memory:
   * until the flush, the data is both in the log and in the dirty state.
   */
  readonly restBytes: number
  readonly restMs: number
  /** The most entries that stay in the log after a flush, for followers that lag. */
  readonly tailEntries: number
  /** The most bytes of such entries. */
  readonly tailBytes: number
}

export const defaultFlushPolicy: FlushPolicy = {
  stateBytes: 16 * 1024 * 1024,
  valueBytes: 512 * 1024,
  logBytes: 12 * 1024 * 1024,
  entries: 20_000,
  intervalMs: 30_000,
  restBytes: 1024 * 1024,
  restMs: 3_000,
  tailEntries: 5_000,
  tailBytes: 8 * 1024 * 1024,
}

/** What was applied since the last flush. */
export interface SinceFlush {
  readonly stateBytes: number
  readonly valueBytes: number
  readonly bytes: number
  readonly entries: number
  readonly ms: number
}

export const flushIsDue = (policy: FlushPolicy, since: SinceFlush): boolean =>
  since.entries > 0 &&
  (since.bytes >= policy.logBytes ||
    since.stateBytes >= policy.stateBytes ||
    since.valueBytes >= policy.valueBytes ||
    since.entries >= policy.entries ||
    since.ms >= policy.intervalMs ||
    (since.bytes >= policy.restBytes && since.ms >= policy.restMs))

/** The distance between staggered flush points, as a fraction of `logBytes`. */
const STAGGER_SHARE = 2 / 3
/** A flush point is skipped unless this fraction of `logBytes` was applied since the last flush. */
const STAGGER_SHARE_MIN = 1 / 3

export interface FlusherParts {
  readonly disk: MemberDisk
  readonly log: MemoryStorage
  readonly store: StateMachine
  readonly clock: Clock
  readonly logger: Logger
  readonly policy: FlushPolicy
  readonly durations?: Durations | undefined
  readonly confState: () => ConfState
  /** This member's stagger offset: 0 ≤ share < 1. */
  readonly share: () => number
  readonly fault: (error: unknown) => void
  /** Called when a flush has ended. The log may then have room for more entries. */
  readonly done: () => void
}

/**
 * Makes applied state durable in the background, then truncates the log below it. Appends continue meanwhile. The
 * previous flush stays on disk until the next is complete, so a crash always leaves one intact.
 */
export class Flusher {
  readonly #parts: FlusherParts
  readonly #stagger: FlushStagger
  #isAtFlushPoint = false
  #flushedIndex: number
  #bytes = 0
  #entries = 0
  #lastFlushAt: MonotonicMs
  #running: Promise<void> | undefined
  /** True while a snapshot is about to replace the state. A flush must not overwrite that snapshot. */
  #isBlocked = false
  /** Payload of the entries in `log`. */
  #logBytes: number
  /** A flush that failed because the disk was full. It is retried before any other. */
  #retry: { readonly flush: StateFlush; readonly confState: ConfState } | undefined

  constructor(parts: FlusherParts, flushedIndex: number) {
    this.#parts = parts
    this.#stagger = new FlushStagger(parts.policy.logBytes * STAGGER_SHARE, parts.share)
    this.#flushedIndex = flushedIndex
    this.#lastFlushAt = parts.clock.monotonic()
    this.#logBytes = bytesOf(logEntries(parts.log, parts.log.firstIndex(), parts.log.lastIndex() + 1))
  }

  get flushedIndex(): number {
    return this.#flushedIndex
  }

  get logBytes(): number {
    return this.#logBytes
  }

  /** Call before appending `entries` to `log`, where they may overwrite others. */
  appending(entries: readonly Entry[]): void {
    const first = entries[0]?.index
    if (first === undefined) return
    const { log } = this.#parts
    const replaced = logEntries(log, Math.max(first, log.firstIndex()), log.lastIndex() + 1)
    this.#logBytes += bytesOf(entries) - bytesOf(replaced)
  }

  applied(entry: Entry): void {
    const bytes = entryBytes(entry)
    this.#bytes += bytes
    this.#entries++
    const isAtFlushPoint = this.#stagger.applied(entry, bytes)
    this.#isAtFlushPoint ||= isAtFlushPoint && this.#bytes >= this.#parts.policy.logBytes * STAGGER_SHARE_MIN
  }

  maybeFlush(): void {
    if (this.#isBlocked || this.#running || (this.#entries === 0 && !this.#retry)) return
    const { clock, policy } = this.#parts
    const ms = clock.monotonic() - this.#lastFlushAt
    const due = this.#retry
      ? ms >= limits.diskCheckIntervalMs
      : this.#isAtFlushPoint || flushIsDue(policy, { ...this.#since(), ms })
    if (due) this.#begin()
  }

  /**
   * Flushes the applied state after any running flush, and calls `onCapture` as it captures the state. Rejects with
   * the disk's error, or with E_UNAVAILABLE while a snapshot replaces the state.
   */
  async flushNow(onCapture: () => void = () => {}): Promise<void> {
    // Another caller may start a flush first. Two at once could overwrite each other's `#retry`.
    while (this.#running) await this.settled()
    if (this.#isBlocked)
      throw new KeeperError('E_UNAVAILABLE', "the state is being replaced by the leader's: ask again")
    onCapture()
    if (this.#entries === 0 && !this.#retry) return
    this.#begin()
    await this.#running
  }

  /** Resolves when no flush is running. */
  async settled(): Promise<void> {
    await this.#running?.catch(() => {})
  }

  /** Blocks new flushes until `replaced`. Resolves when no flush is running. */
  async pause(): Promise<void> {
    this.#isBlocked = true
    await this.settled()
  }

  /** Resumes flushing after a snapshot at `index` has durably replaced all state. */
  replaced(index: number): void {
    this.#isBlocked = false
    this.#retry = undefined
    this.#flushedIndex = index
    this.#logBytes = 0
    this.#reset()
  }

  #begin(): void {
    const { store, confState, fault } = this.#parts
    const pending = this.#retry ?? { flush: store.takeFlush(), confState: confState() }
    if (this.#retry) this.#lastFlushAt = this.#parts.clock.monotonic()
    else this.#reset()
    this.#retry = undefined
    const done = this.#complete(pending.flush, pending.confState)
    this.#running = done
    done
      .catch((error) => {
        if (!(error instanceof KeeperError) || error.code !== 'E_NO_SPACE') return fault(error)
        this.#retry = pending
        this.#parts.logger.warn({ error }, 'flush waits for space')
      })
      .finally(() => {
        if (this.#running === done) this.#running = undefined
        this.#parts.done()
      })
  }

  async #complete(flush: StateFlush, confState: ConfState): Promise<void> {
    const { disk, log, policy, logger, store } = this.#parts
    const index = flush.appliedIndex
    await timed(this.#parts.durations, disk.flush(flush, confState))
    store.flushed()
    if (index <= this.#flushedIndex) return
    this.#flushedIndex = index
    // The snapshot has no data here: the flushed state on disk is its content.
    log.createSnapshot(index, confState, new Uint8Array())
    // A single member has no followers that need a log tail.
    const keepFrom = isAlone(confState) ? index + 1 : tailStart(log, index, policy)
    if (keepFrom > log.firstIndex()) {
      await disk.truncateLog(keepFrom - 1)
      this.#logBytes -= bytesOf(logEntries(log, log.firstIndex(), keepFrom))
      log.compact(keepFrom - 1)
    }
    logger.debug({ index, firstIndex: log.firstIndex() }, 'state flushed')
  }

  #since(): Omit<SinceFlush, 'ms'> {
    const { store } = this.#parts
    const [stateBytes, valueBytes] = [store.unflushedBytes(), store.unflushedValueBytes()]
    return { bytes: this.#bytes, entries: this.#entries, stateBytes, valueBytes }
  }

  #reset(): void {
    this.#bytes = 0
    this.#entries = 0
    this.#isAtFlushPoint = false
    this.#lastFlushAt = this.#parts.clock.monotonic()
  }
}

/** Index of the first entry to keep, given a flush at `flushed`: the policy's tail, and everything above the flush. */
export function tailStart(log: MemoryStorage, flushed: number, policy: FlushPolicy): number {
  const tail = logEntries(log, log.firstIndex(), flushed + 1)
  let bytes = 0
  let start = flushed + 1
  for (let i = tail.length - 1; i >= 0 && flushed + 1 - start < policy.tailEntries; i--) {
    const entry = tail[i] as Entry
    bytes += entryBytes(entry)
    if (bytes > policy.tailBytes) break
    start = entry.index
  }
  return start
}

const isAlone = ({ voters, learners, votersOutgoing, learnersNext }: ConfState): boolean =>
  voters.length + learners.length + votersOutgoing.length + learnersNext.length <= 1

const logEntries = (log: MemoryStorage, low: number, high: number): readonly Entry[] =>
  low < high ? log.entries(low, high, Number.POSITIVE_INFINITY) : []

const bytesOf = (entries: readonly Entry[]): number => entries.reduce((sum, entry) => sum + entryBytes(entry), 0)

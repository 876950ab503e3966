import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Entry, HardState } from '../raft/types.js'
import type { LogHead } from './log-records.js'
import type { LogSegments } from './log-segments.js'
import { fitsMark, type MarkWriter } from './marks.js'
import type { Append } from './types.js'
import type { WriteGate } from './write-gate.js'

/** The entry just before the log's first: the last one that the state flush covers. */
export interface LogBase {
  readonly index: number
  /** The entry's checksum, which also covers all entries before it. */
  readonly chain: number
}

interface Waiting extends Append {
  resolve(): void
  reject(reason: unknown): void
}

/**
 * Appends to the log in groups. Appends that arrive during one synced write share the next. Each write also updates the
 * mark, a separate record of where the log ends (see marks.ts).
 */
export class LogWriter {
  readonly #segments: LogSegments
  readonly #marks: MarkWriter
  readonly #gate: WriteGate
  /** The log epoch, which is incremented when the whole log is replaced. */
  #epoch: number
  #base: LogBase
  /** Checksums of the entries after the base. */
  #chains: number[]
  /** The number of synced appends so far. Recovery compares the log's number with the mark's. */
  #sequence: number
  #hardState: HardState
  /** The last index including queued appends. */
  #submitted: number
  /** True if the next append starts a new log in a fresh segment. */
  #startsNewLog = false
  #queue: Waiting[] = []
  #writeLoop: Promise<void> | undefined

  constructor(
    parts: { segments: LogSegments; marks: MarkWriter; gate: WriteGate },
    start: { epoch: number; base: LogBase; chains: readonly number[]; sequence: number; hardState: HardState },
  ) {
    this.#segments = parts.segments
    this.#marks = parts.marks
    this.#gate = parts.gate
    this.#epoch = start.epoch
    this.#base = start.base
    this.#chains = [...start.chains]
    this.#sequence = start.sequence
    this.#hardState = start.hardState
    this.#submitted = this.lastIndex
  }

  /** Index of the last durable entry. */
  get lastIndex(): number {
    return this.#base.index + this.#chains.length
  }

  get epoch(): number {
    return this.#epoch
  }

  /** Resolves when the entries and their mark are durable; see MemberDisk.append. */
  append(append: Append): Promise<void> {
    this.#gate.check()
    this.#submit(append.entries)
    return new Promise((resolve, reject) => {
      this.#queue.push({ ...append, resolve, reject })
      this.#writeLoop ??= this.#run()
    })
  }

  /** Resolves when every append made before is durable; rejects when one failed. */
  written(): Promise<void> {
    return this.append({ entries: [] })
  }

  /** Resolves when no write is queued or in flight. Never rejects. */
  async idle(): Promise<void> {
    while (this.#writeLoop) await this.#writeLoop
    await this.#segments.idle()
  }

  /** Checksum of the durable entry at `index`, which must not lie below the base. Throws E_INTERNAL. */
  chainAt(index: number): number {
    const chain = index === this.#base.index ? this.#base.chain : this.#chains[index - this.#base.index - 1]
    if (chain === undefined) throw new KeeperError('E_INTERNAL', `entry ${index} is not in the log`)
    return chain
  }

  /** Moves the base to a flush at `index`, and drops the checksums up to it. */
  rebase(index: number): void {
    const chain = this.chainAt(index)
    this.#chains.splice(0, index - this.#base.index)
    this.#base = { index, chain }
  }

  /** Drops the segments that hold only entries at or below `index`. */
  async truncate(index: number): Promise<void> {
    if (index > this.#base.index)
      throw new KeeperError('E_INTERNAL', `log truncated at ${index}, above the flush at ${this.#base.index}`)
    await this.#gate.run(() => this.#segments.drop(this.#epoch, index))
  }

  /** Starts an empty log after `base`, and drops the old log. */
  async restart(epoch: number, base: LogBase): Promise<void> {
    await this.idle()
    this.#epoch = epoch
    this.#base = base
    this.#chains = []
    this.#submitted = base.index
    this.#startsNewLog = true
    const commit = Math.max(this.#hardState.commit, base.index)
    await this.append({ entries: [], hardState: { ...this.#hardState, commit }, force: true })
    await this.#gate.run(() => this.#segments.keepNewest())
  }

  /** Replaces a damaged log with `entries`, as one record in a new segment. Writes no mark. */
  rewrite(entries: readonly Entry[]): Promise<LogHead> {
    const append = { entries, hardState: this.#hardState, first: this.#base.index + 1 }
    return this.#gate.run(async () => {
      await this.#segments.startNewLog(entries)
      const { chains, head, done } = this.#begin(append, this.#base.chain, this.#base.index)
      await done
      this.#sequence = head.sequence
      this.#chains = [...chains]
      this.#submitted = this.lastIndex
      return head
    })
  }

  /** Drops the old log after `rewrite`. */
  dropRewritten(): Promise<void> {
    return this.#gate.run(() => this.#segments.keepNewest())
  }

  /** Checks that the indexes are contiguous, and advances `#submitted`. A refused batch changes nothing. */
  #submit(entries: readonly Entry[]): void {
    let last = this.#submitted
    for (const [at, { index }] of entries.entries()) {
      // The first entry may overwrite a suffix of the log, but no flushed entry. The others must follow without a gap.
      const fits = at === 0 ? index > this.#base.index && index <= last + 1 : index === last + 1
      if (!fits) throw new KeeperError('E_INTERNAL', `entry ${index} appended to a log that ends at ${last}`)
      last = index
    }
    this.#submitted = last
  }

  /** Writes until the queue is empty. The first write starts synchronously, so that no other work can delay it. */
  async #run(): Promise<void> {
    while (this.#queue.length > 0) await this.#writeGroup(takeGroup(this.#queue))
    this.#writeLoop = undefined
  }

  async #writeGroup(group: readonly Waiting[]): Promise<void> {
    try {
      await this.#gate.run(() => this.#write(merge(group)))
      for (const { resolve } of group) resolve()
    } catch (thrown) {
      for (const { reject } of group) reject(thrown)
    }
  }

  async #write({ entries, hardState = this.#hardState, force }: Append): Promise<void> {
    // Raft needs only entries, term and vote to be durable. A new commit index alone waits for the next record.
    const mustBeDurable =
      entries.length > 0 || force || hardState.term !== this.#hardState.term || hardState.vote !== this.#hardState.vote
    this.#hardState = hardState
    if (!mustBeDurable) return
    if (this.#startsNewLog) await this.#segments.startNewLog(entries)
    else if (!this.#segments.fits(entries)) await this.#segments.rotate(entries)
    this.#startsNewLog = false
    const first = entries[0]?.index ?? this.lastIndex + 1
    const chainBefore = this.chainAt(first - 1)
    const { head, chains, entryBytes, done } = this.#begin({ entries, hardState, first }, chainBefore, this.lastIndex)
    // A mark with a copy of the entries is written in parallel with the log. A mark without one must follow the log.
    if (fitsMark(entries)) {
      const redo = { chainBefore, count: entries.length, bytes: entryBytes }
      await Promise.all([done, this.#marks.update({ head, redo })])
    } else {
      await done
      await this.#marks.update({ head, redo: undefined })
    }
    this.#sequence = head.sequence
    // Drop the checksums of the entries that this append overwrote.
    this.#chains.length = first - this.#base.index - 1
    for (const chain of chains) this.#chains.push(chain)
  }

  #begin(
    { entries, hardState, first }: { entries: readonly Entry[]; hardState: HardState; first: number },
    chainBefore: number,
    previousLastIndex: number,
  ): ReturnType<LogSegments['begin']> & { readonly head: LogHead } {
    const [sequence, lastIndex] = [this.#sequence + 1, first + entries.length - 1]
    const head = { sequence, epoch: this.#epoch, hardState, lastIndex }
    return this.#segments.begin({ head, chainBefore, entries }, previousLastIndex)
  }
}

/** Removes and returns the oldest appends that fit into `logGroupBytesMax`, at least one. */
function takeGroup(queue: Waiting[]): Waiting[] {
  let bytes = 0
  const over = queue.findIndex(({ entries }, at) => {
    for (const entry of entries) bytes += entry.data.length
    return at > 0 && bytes > limits.logGroupBytesMax
  })
  return queue.splice(0, over === -1 ? queue.length : over)
}

/**
 * Merges appends into one. Where their indexes overlap, the later append replaces the earlier one's entries. The
 * result is also valid if some of the appends are already in the log.
 */
export function merge(group: readonly Append[]): Append {
  if (group.length === 1 && group[0]) return group[0]
  const entries: Entry[] = []
  for (const append of group) {
    const [first] = append.entries
    const start = entries[0]
    if (first && start) entries.length = Math.min(entries.length, Math.max(0, first.index - start.index))
    for (const entry of append.entries) entries.push(entry)
  }
  const hardState = group.findLast((append) => append.hardState)?.hardState
  return { entries, force: group.some((append) => append.force), ...(hardState && { hardState }) }
}

import { type Clock, delay } from '../base/clock.js'
import { asKeeperError, KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Logger } from '../base/logger.js'
import type { StateReader } from '../store/types.js'
import { merge } from './log-writer.js'
import { type OpenOptions, openMemberDisk } from './member-disk.js'
import { SpaceGuard } from './space-guard.js'
import type { Append, DiskSpace, MemberDisk, RawDisk, Recovered, SnapshotView, StagedSnapshot } from './types.js'

type RecordStream = AsyncIterable<{ key: Uint8Array; value: Uint8Array }>

type Parts = Readonly<{ clock: Clock; logger: Logger; guard: SpaceGuard }>

/** An unacknowledged write, which may have to be retried. */
interface PendingWrite {
  /** Set if the write is an append. */
  readonly append?: Append
  attempt(disk: MemberDisk): Promise<void>
  resolve(): void
  reject(error: unknown): void
}

/**
 * Like `openMemberDisk`, but the disk survives running out of space. It then deletes the ballast (a filler file),
 * reopens and verifies the folder as after a crash, and retries the unacknowledged writes. Writes wait while there is
 * no space at all. Any other failed write halts the member.
 *
 * A plain retry would be unsafe. After a failed write, LevelDB's write-ahead log may end in a partial record, and
 * later records would be lost. After a failed fsync, the kernel may have dropped pages that it still serves from cache.
 * Reopening rewrites that log as a synced table, and checks that every acknowledged append survived.
 */
export async function openReopeningDisk(
  raw: RawDisk,
  options: OpenOptions,
  { clock, logger }: { clock: Clock; logger: Logger },
): Promise<MemberDisk> {
  const guard = new SpaceGuard({ raw, clock, logger })
  const disk = await openMemberDisk(raw, options).catch(async (error) => {
    if (!isFull(error)) throw error
    await guard.giveUpBallast()
    return await openMemberDisk(raw, options)
  })
  await guard.start()
  return new ReopeningDisk(raw, options, disk, { clock, logger, guard })
}

/** True for E_NO_SPACE, and for a write that was refused after an earlier E_NO_SPACE. */
const isFull = (error: unknown): boolean =>
  error instanceof KeeperError &&
  (error.code === 'E_NO_SPACE' || (error.code === 'E_DISK' && error.cause !== error && isFull(error.cause)))

class ReopeningDisk implements MemberDisk {
  readonly recovered: Recovered
  readonly reader: StateReader
  readonly #raw: RawDisk
  readonly #options: OpenOptions
  readonly #parts: Parts
  #disk: MemberDisk
  /** Unacknowledged writes, in order of arrival. */
  readonly #pending = new Set<PendingWrite>()
  readonly #attempts = new Set<Promise<void>>()
  #reopening: Promise<void> | undefined
  /** Attempts to reopen since the last successful write. */
  #reopenAttempts = 0
  /** Set once writes no longer wait for space: on shutdown, or after reopening failed. */
  #ended: KeeperError | undefined
  readonly #stopWaiting = new AbortController()
  /** The last entry and the term that were acknowledged. */
  #last: { index: number; term: number } | undefined
  #term = 0

  constructor(raw: RawDisk, options: OpenOptions, disk: MemberDisk, parts: Parts) {
    this.recovered = disk.recovered
    this.#raw = raw
    // Drop `keep`, because the store is not reloaded after a reopen.
    const { keep, ...rest } = options
    this.#options = rest
    this.#disk = disk
    this.#parts = parts
    const currentReader = () => this.#readingNow()
    this.reader = {
      get generation() {
        return currentReader().generation
      },
      getSync: (key) => currentReader().getSync(key),
      get: (key) => this.#reading((current) => current.reader.get(key)),
      iterate: (range) => this.#streaming((current) => current.reader.iterate(range)),
    }
  }

  async append(batch: Parameters<MemberDisk['append']>[0]): Promise<void> {
    const { entries, hardState } = batch
    this.#parts.guard.wrote(entries.reduce((bytes, { data }) => bytes + data.length, 0))
    await this.#perform((disk) => disk.append(batch), batch)
    const last = entries.at(-1)
    if (last) this.#last = { index: last.index, term: last.term }
    if (hardState) this.#term = hardState.term
  }

  async flush(...[flush, confState]: Parameters<MemberDisk['flush']>): Promise<void> {
    const { bytes = 0 } = flush
    await this.#parts.guard.reserve(bytes)
    if (!(await this.#parts.guard.hasRoom(bytes)))
      throw new KeeperError('E_NO_SPACE', `a flush of ${bytes} bytes has no room on the disk`)
    this.#parts.guard.wrote(bytes)
    await this.#perform((disk) => disk.flush(flush, confState))
  }

  truncateLog(index: number): Promise<void> {
    return this.#perform((disk) => disk.truncateLog(index))
  }

  setCondition(...change: Parameters<MemberDisk['setCondition']>): Promise<void> {
    return this.#perform((disk) => disk.setCondition(...change))
  }

  async installSnapshot(snapshot: Parameters<MemberDisk['installSnapshot']>[0]): Promise<void> {
    // Installing may drop acknowledged entries even if it then fails, so `#verify` must not expect them.
    this.#last = undefined
    await this.#perform((disk) => disk.installSnapshot(snapshot))
    this.#last = undefined
  }

  /** Stages a snapshot. After a full disk the sender must resend it, because the stream can be read only once. */
  async stageSnapshot(records: RecordStream): Promise<StagedSnapshot> {
    await this.#reopening
    await this.#parts.guard.reserve(limits.stateLogBytesMax)
    const disk = this.#disk
    try {
      const staged = await disk.stageSnapshot(this.#counted(records))
      return { ...staged, discard: () => this.#discard(disk, staged) }
    } catch (thrown) {
      // The error may also come from a reopen, which closes the folder while the snapshot is being written.
      const reopened = disk !== this.#disk || this.#reopening !== undefined
      if (!isFull(thrown) && !reopened) throw thrown
      if (!reopened) this.#noteFull(disk, thrown)
      throw new KeeperError('E_NO_SPACE', 'a snapshot has no room on the disk', {}, { cause: thrown })
    }
  }

  stateRecords(): RecordStream {
    return this.#streaming((disk) => disk.stateRecords())
  }

  kept(): ReturnType<MemberDisk['kept']> {
    return this.#disk.kept()
  }

  openSnapshot(): Promise<SnapshotView> {
    return this.#reading((disk) => disk.openSnapshot())
  }

  space(): DiskSpace {
    return this.#parts.guard.space
  }

  opening(): Promise<void> | undefined {
    return this.#reopening?.catch(() => {})
  }

  waitNoMore(): void {
    this.#ended ??= new KeeperError('E_NO_SPACE', 'the disk is full, and this keeper stops')
    this.#stopWaiting.abort(this.#ended)
  }

  async close(): Promise<void> {
    this.waitNoMore()
    await this.#parts.guard.close()
    await this.#reopening?.catch(() => {})
    await this.#disk.close()
  }

  // -- writes

  #perform(attempt: PendingWrite['attempt'], append?: Append): Promise<void> {
    return new Promise((resolve, reject) => {
      const write = { attempt, resolve, reject, ...(append && { append }) }
      this.#pending.add(write)
      if (!this.#reopening) this.#try(write)
    })
  }

  #try(write: PendingWrite): void {
    const disk = this.#disk
    const attempt = write.attempt(disk).then(
      () => {
        this.#reopenAttempts = 0
        this.#pending.delete(write)
        write.resolve()
      },
      (error) => {
        // Never reopen a damaged folder: its files must be preserved for examination.
        if (isFull(error) && !this.recovered.damaged && !this.#ended) return this.#noteFull(disk, error)
        this.#pending.delete(write)
        write.reject(error)
      },
    )
    this.#attempts.add(attempt)
    void attempt.finally(() => this.#attempts.delete(attempt))
  }

  #noteFull(disk: MemberDisk, error: unknown): void {
    // One reopen serves all failed writes. An error from a disk object that was already replaced is stale.
    if (this.#reopening || disk !== this.#disk) return
    this.#parts.logger.error({ error }, 'the disk is full: writes wait')
    this.#reopening = this.#reopen().finally(() => {
      this.#reopening = undefined
    })
    this.#reopening.then(
      () => {
        this.#parts.logger.warn({}, 'the data folder was opened again: writes go on')
        this.#retryPending()
      },
      (failed) => {
        this.#ended ??= failed
        for (const write of this.#pending) write.reject(failed)
        this.#pending.clear()
      },
    )
  }

  /**
   * Retries the pending writes. Appends are merged, because the log may already hold some, partly overwritten by
   * later ones.
   */
  #retryPending(): void {
    const pending = [...this.#pending]
    const appends = pending.filter(({ append }) => append)
    const others = pending.filter(({ append }) => !append)
    this.#pending.clear()
    if (appends.length > 0) {
      const append = merge(appends.flatMap((write) => write.append ?? []))
      this.#pending.add({
        append,
        attempt: (disk) => disk.append(append),
        resolve: () => {
          for (const { resolve } of appends) resolve()
        },
        reject: (error) => {
          for (const { reject } of appends) reject(error)
        },
      })
    }
    for (const write of others) this.#pending.add(write)
    for (const write of [...this.#pending]) this.#try(write)
  }

  async #reopen(): Promise<void> {
    const { guard } = this.#parts
    await guard.giveUpBallast()
    while (this.#attempts.size > 0) await Promise.all(this.#attempts)
    await this.#disk.close().catch(() => {})
    for (; ; this.#reopenAttempts++) {
      // The first attempt runs at once, because deleting the ballast has just freed space.
      if (this.#reopenAttempts > 0) await this.#untilRoom()
      try {
        this.#disk = await openMemberDisk(this.#raw, { ...this.#options, create: false, keepStaged: true })
        break
      } catch (thrown) {
        if (!isFull(thrown)) throw asKeeperError(thrown)
      }
    }
    this.#reopenAttempts++
    this.#verify(this.#disk.recovered)
  }

  async #untilRoom(): Promise<void> {
    const { clock, guard } = this.#parts
    do await delay(clock, limits.diskCheckIntervalMs, this.#stopWaiting.signal)
    while (!(await guard.hasRoom(0)))
  }

  /**
   * Checks that the last acknowledged term and entry survived. Opening has checked it too; this is a cheap safeguard.
   */
  #verify({ damaged, reason, notes, entries, flush, hardState }: Recovered): void {
    const fault = (what: string) => new KeeperError('E_CORRUPT', `after the disk was full: ${what}`, { reason, notes })
    if (damaged) throw fault([reason, ...notes].join(': '))
    if (hardState.term < this.#term) throw fault(`term ${this.#term} was acknowledged, ${hardState.term} is there`)
    const last = this.#last
    if (!last || last.index <= flush.index) return
    // The acknowledged entry may be gone only if unacknowledged entries of a newer term have replaced it.
    const stored = entries[last.index - flush.index - 1]
    const isLost = stored ? stored.term < last.term : (entries.at(-1)?.term ?? 0) <= last.term
    if (isLost) throw fault(`entry ${last.index} was acknowledged and is not there`)
  }

  // -- snapshots and reads

  async *#counted(records: RecordStream): RecordStream {
    const { guard } = this.#parts
    for await (const record of records) {
      guard.wrote(record.key.length + record.value.length)
      if (guard.space.low) throw new KeeperError('E_NO_SPACE', 'the disk is almost full')
      yield record
    }
  }

  /** Deletes a staged snapshot. If that is not possible now, the next start deletes it. */
  async #discard(disk: MemberDisk, staged: StagedSnapshot): Promise<void> {
    await this.#reopening?.catch(() => {})
    // After a reopen, `staged` belongs to a closed database.
    if (disk !== this.#disk) return
    await staged.discard().catch((error) => {
      if (!isFull(error)) throw error
      this.#noteFull(disk, error)
    })
  }

  /** The reader for synchronous callers. Throws while the folder is being reopened. */
  #readingNow(): StateReader {
    if (this.#reopening) throw new KeeperError('E_UNAVAILABLE', 'the disk was full, and its folder is opened again')
    return this.#disk.reader
  }

  /** Runs `read`, and runs it again if a reopen interrupted it. */
  async #reading<T>(read: (disk: MemberDisk) => Promise<T>): Promise<T> {
    for (;;) {
      await this.#reopening
      const disk = this.#disk
      try {
        return await read(disk)
      } catch (thrown) {
        // Without a reopen during the read, the error is genuine.
        if (disk === this.#disk && !this.#reopening) throw thrown
      }
    }
  }

  /**
   * Opens the stream at once if possible, to fix its view. A stream that a reopen interrupts fails with
   * E_UNAVAILABLE.
   */
  #streaming(open: (disk: MemberDisk) => RecordStream): RecordStream {
    const disk = this.#disk
    return this.#reopening ? this.#streamAfterReopen(open) : this.#mapReopenError(disk, open(disk))
  }

  async *#streamAfterReopen(open: (disk: MemberDisk) => RecordStream): RecordStream {
    await this.#reopening
    yield* this.#mapReopenError(this.#disk, open(this.#disk))
  }

  async *#mapReopenError(disk: MemberDisk, stream: RecordStream): RecordStream {
    try {
      yield* stream
    } catch (thrown) {
      if (disk === this.#disk && !this.#reopening) throw thrown
      throw new KeeperError('E_UNAVAILABLE', 'the disk was full, and its folder is opened again', {}, { cause: thrown })
    }
  }
}

import { type CancelTimer, type Clock, untilNext } from '../base/clock.js'
import { limits } from '../base/limits.js'
import type { Logger } from '../base/logger.js'
import type { DiskSpace, RawDisk } from './types.js'

export interface SpaceGuardParts {
  readonly raw: RawDisk
  readonly clock: Clock
  readonly logger: Logger
}

/**
 * Free-space thresholds for a file system of this size, in bytes. Growth stops below `low` and resumes above `ample`.
 * `room` is the headroom kept for essential writes.
 */
export const spaceThresholds = (totalBytes: number) => {
  const low = Math.min(limits.diskLowBytes, totalBytes * limits.diskLowShare)
  const ballast = Math.floor(Math.min(limits.ballastBytes, totalBytes * limits.ballastShare))
  return { low, ample: low * 1.25, ballast, room: low / 4 }
}

/**
 * Monitors free disk space: periodically, and sooner after heavy writing. Below the low threshold the store should
 * not grow. The remaining space is for essential writes: elections, deletes, compaction and flushes.
 *
 * It also maintains two filler files. The ballast is deleted when the disk is full, to make room for those writes. The
 * reserve is deleted when LevelDB has no room to open its database.
 */
export class SpaceGuard {
  readonly #parts: SpaceGuardParts
  #space: DiskSpace = { freeBytes: Number.POSITIVE_INFINITY, low: false }
  #thresholds = spaceThresholds(Number.POSITIVE_INFINITY)
  /** Bytes written since the last measurement. */
  #written = 0
  /** The size of the ballast file; 0 if there is none. */
  #ballast = 0
  /** True if the disk was full since the last check, so the `ample` threshold applies. */
  #wasFull = false
  /** True if the reserve file is known to be large enough. */
  #reserved = false
  #reserving: Promise<void> = Promise.resolve()
  #checking: Promise<void> | undefined
  #cancel: CancelTimer = () => {}
  /** The periodic background check. */
  #work: Promise<void> = Promise.resolve()
  #closed = false

  constructor(parts: SpaceGuardParts) {
    this.#parts = parts
  }

  get space(): DiskSpace {
    return this.#space
  }

  /** Checks once, and then periodically. */
  async start(): Promise<void> {
    await this.check()
    this.#scheduleCheck()
  }

  /** Counts `bytes` that are about to be written. Measures free space early once they add up to half the headroom. */
  wrote(bytes: number): void {
    this.#written += bytes
    if (this.#written > this.#thresholds.room / 2) void this.check()
  }

  /** Resolves with true if there is space for `bytes` more, plus the headroom. */
  async hasRoom(bytes: number): Promise<boolean> {
    await this.check()
    return this.#space.freeBytes > bytes + this.#thresholds.room
  }

  /**
   * Call before `next` bytes of state are written. It reserves the space that a later open of the folder needs, so that
   * other programs cannot take that space. If the disk lacks the space, the state is still written, because the flush
   * lets the member truncate its log.
   */
  reserve(next: number): Promise<void> {
    this.#reserving = this.#reserving.then(() => this.#reserve(next))
    return this.#reserving
  }

  /** Measures free space now. If that fails, the previous value stays. */
  check(): Promise<void> {
    this.#checking ??= this.#measure().finally(() => {
      this.#checking = undefined
    })
    return this.#checking
  }

  /** Deletes the ballast, because the disk is full. Reopening the folder may consume the reserve as well. */
  async giveUpBallast(): Promise<void> {
    this.#ballast = 0
    this.#reserved = false
    this.#wasFull = true
    await this.#parts.raw.setBallast(0).catch((error) => this.#parts.logger.warn({ error }, 'ballast stays'))
    // A check in flight measured the disk before the ballast was deleted.
    await this.#checking
    // That check has cleared the flag.
    this.#wasFull = true
    await this.check()
  }

  /** Stops monitoring. Resolves when no background work touches the folder any more. */
  async close(): Promise<void> {
    this.#closed = true
    this.#cancel()
    await Promise.all([this.#work, this.#reserving])
  }

  #scheduleCheck(): void {
    if (this.#closed) return
    const { clock } = this.#parts
    this.#cancel = clock.setTimer(untilNext(clock, limits.diskCheckIntervalMs), () => {
      this.#work = this.check()
        .then(() => (this.#reserved ? undefined : this.reserve(0)))
        .then(() => this.#keepBallast())
        .finally(() => this.#scheduleCheck())
    })
  }

  async #measure(): Promise<void> {
    const { raw, logger } = this.#parts
    this.#written = 0
    const found = await raw.space().catch((error) => void logger.warn({ error }, 'free space is not known'))
    if (!found) return
    const { freeBytes, totalBytes } = found
    this.#thresholds = spaceThresholds(totalBytes)
    // Hysteresis: a disk that was low or full stays low until free space reaches `ample`.
    const low = freeBytes < (this.#space.low || this.#wasFull ? this.#thresholds.ample : this.#thresholds.low)
    this.#wasFull = false
    if (low !== this.#space.low)
      logger.warn(
        { freeBytes },
        low ? 'the disk is almost full: writes that need space are refused' : 'the disk has space again',
      )
    this.#space = { freeBytes, low }
  }

  async #reserve(next: number): Promise<void> {
    const { raw, logger } = this.#parts
    const reserved = await raw.reserve({ next, leave: next + this.#thresholds.room }).catch((error) => {
      logger.warn({ error }, 'the reserve cannot be made')
      return false
    })
    if (!reserved && this.#reserved)
      logger.warn(
        { bytes: next },
        'no room for a reserve: if it is killed while the disk is full, this keeper may not start',
      )
    this.#reserved = reserved
  }

  /** Creates the ballast while there is plenty of space, and deletes it just before writes would fail. */
  async #keepBallast(): Promise<void> {
    const { freeBytes, low } = this.#space
    if (this.#closed) return
    if (this.#ballast > 0 && freeBytes < this.#thresholds.room) return await this.giveUpBallast()
    if (this.#ballast > 0 || low || freeBytes < this.#thresholds.ample + this.#thresholds.ballast) return
    this.#ballast = this.#thresholds.ballast
    await this.#parts.raw.setBallast(this.#ballast).catch(() => {
      this.#ballast = 0
    })
  }
}

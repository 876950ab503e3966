import { ByteWriter } from '../base/codec.js'
import { limits } from '../base/limits.js'
import type { FoundLog } from './recover-log.js'
import {
  type NewRecord,
  padToPage,
  recordBytesMax,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
  type WrittenRecord,
  writeRecord,
  writeSegmentHeader,
} from './segment-records.js'
import type { RawLog, RawSegment } from './types.js'

type UsedSegment = RawSegment & { readonly header: SegmentHeader }

/** A buffer that grew beyond this size is not reused. */
const KEPT_BYTES_MAX = 1024 * 1024

/**
 * Appends records to the newest segment, and rotates when it is full. The next segment is preallocated in the
 * background, by recycling an obsolete one if possible. So an append normally neither waits for a new file nor hits
 * a full disk midway. Appends must not overlap, nor must calls of `drop` and `keepNewest`.
 */
export class LogSegments {
  readonly #raw: RawLog
  #current: RawSegment | undefined
  /** Offset of the next record; 0 in a segment without a header yet. */
  #at = 0
  /** The checksum of the last record, which seeds the checksum of the next. */
  #link: number
  /** Segments with records, oldest first. */
  #used: UsedSegment[]
  /** Preallocated segments, in order of use. */
  #ready: RawSegment[]
  /** Obsolete segments, to be recycled or deleted. */
  #obsolete: RawSegment[]
  #numberMax: number
  /** Segments are made, renumbered and removed one after another. */
  #housekeeping: Promise<unknown> = Promise.resolve()
  #making: Promise<void> | undefined
  /** Two alternating buffers, because marks.ts still refers to the previous append's bytes. */
  #writers = [new ByteWriter(4096), new ByteWriter(4096)]

  constructor(raw: RawLog, { segments, end }: Pick<FoundLog, 'segments' | 'end'>) {
    const isUsed = (segment: (typeof segments)[number]): segment is UsedSegment => segment.header !== undefined
    const upTo = end?.number ?? 0
    // A stale segment may lie past the log's end. New records must go into segments with greater numbers, or recovery
    // could replay the stale segment after them.
    const lastWrittenNumber = Math.max(upTo, ...segments.filter(isUsed).map(({ number }) => number))
    this.#raw = raw
    this.#used = segments.filter(isUsed).filter(({ number }) => number <= upTo)
    this.#ready = segments.filter(({ number }) => number > lastWrittenNumber)
    this.#obsolete = segments.filter(
      (one) => one.number <= lastWrittenNumber && !this.#used.some(({ number }) => number === one.number),
    )
    this.#numberMax = segments.at(-1)?.number ?? 0
    this.#current = this.#used.at(-1)
    this.#at = end?.at ?? 0
    this.#link = end?.link ?? 0
  }

  fits(entries: NewRecord['entries']): boolean {
    return this.#current !== undefined && this.#at + recordBytesMax(entries) <= this.#current.bytes
  }

  /** Switches to a segment with room for the entries. Rejects with E_NO_SPACE or E_DISK. */
  async rotate(entries: NewRecord['entries']): Promise<void> {
    const bytes = SEGMENT_HEADER_BYTES + recordBytesMax(entries)
    await this.#making
    const [next] = this.#ready
    if (!next || next.bytes < bytes) await this.#serialized(() => this.#make(Math.max(bytes, this.#bytesNext()), next))
    this.#current = this.#ready.shift()
    this.#at = 0
  }

  /** Starts a new log in a fresh segment, so that all earlier segments can be dropped. */
  async startNewLog(entries: NewRecord['entries']): Promise<void> {
    await this.rotate(entries)
    this.#link = 0
  }

  /** Starts writing a record, which must fit. `lastIndex` is the log's last index before it. */
  begin(record: Omit<NewRecord, 'link'>, lastIndex: number): WrittenRecord & { readonly done: Promise<void> } {
    const current = this.#current as RawSegment
    const header = { number: current.number, epoch: record.head.epoch, lastIndex, link: this.#link }
    const writer = this.#nextWriter()
    if (this.#at === 0) writeSegmentHeader(writer, header)
    const written = writeRecord(writer, { ...record, link: this.#link })
    const at = this.#at
    const end = at + writer.length
    const bytes = padToPage(writer, at, current.bytes).finish()
    const done = this.#raw.write(current.number, at, bytes).then(() => {
      this.#at = end
      this.#link = written.sum
      // Only a segment's first record puts the segment into use.
      if (at > 0) return
      this.#used.push({ ...current, header })
      void this.preallocate()
    })
    return { ...written, done }
  }

  /**
   * Prepares the next segment if none is ready. Never rejects: after a failure, the append that needs the segment
   * tries again and gets the error.
   */
  preallocate(): Promise<void> {
    if (this.#ready.length > 0) return Promise.resolve()
    this.#making ??= this.#serialized(async () => {
      if (this.#ready.length === 0) await this.#make(this.#bytesNext())
    })
      .catch(() => {})
      .finally(() => {
        this.#making = undefined
      })
    return this.#making
  }

  /** Releases the segments that a flush at `index` fully covers. Rejects with E_DISK. */
  async drop(epoch: number, index: number): Promise<void> {
    // A header's `lastIndex` is the log's last index before that segment. If the flush covers that index, all
    // earlier segments are obsolete. The segment itself stays.
    const first = this.#used.findLastIndex(({ header }) => header.epoch === epoch && header.lastIndex <= index)
    if (first > 0) this.#obsolete.push(...this.#used.splice(0, first))
    await this.#recycle()
  }

  /** Releases all segments but the newest. Rejects with E_DISK. */
  async keepNewest(): Promise<void> {
    this.#obsolete.push(...this.#used.splice(0, this.#used.length - 1))
    await this.#recycle()
  }

  /** Resolves when nothing is being made or removed. */
  async idle(): Promise<void> {
    await this.#housekeeping.catch(() => {})
  }

  /** Recycles obsolete segments until enough are ready, and deletes the rest. */
  #recycle(): Promise<void> {
    return this.#serialized(async () => {
      const { max } = this.#raw.segmentBytes
      while (this.#ready.length < limits.logSegmentsReady) {
        const at = this.#obsolete.findIndex(({ bytes }) => bytes >= this.#bytesNext() && bytes <= max)
        const [used] = at < 0 ? [] : this.#obsolete.splice(at, 1)
        if (!used) break
        const number = ++this.#numberMax
        await this.#raw.renumber(used.number, number)
        this.#ready.push({ number, bytes: used.bytes })
      }
      const gone = this.#obsolete.splice(0).map(({ number }) => number)
      if (gone.length > 0) await this.#raw.remove(gone)
    })
  }

  /** Creates a ready segment: a new last one, or a replacement for `instead`, which is too small. */
  async #make(bytes: number, instead?: RawSegment): Promise<void> {
    const number = instead?.number ?? ++this.#numberMax
    await this.#raw.make(number, bytes)
    const made = { number, bytes }
    this.#ready = instead ? [made, ...this.#ready.filter((one) => one.number !== number)] : [...this.#ready, made]
  }

  /** Returns the next segment's size. Sizes start small and double, so that an idle keeper uses little space. */
  #bytesNext(): number {
    const { min, max } = this.#raw.segmentBytes
    return Math.min(max, Math.max(min, (this.#current?.bytes ?? 0) * 2))
  }

  #nextWriter(): ByteWriter {
    const [used, next] = this.#writers as [ByteWriter, ByteWriter]
    this.#writers = [next, used.length > KEPT_BYTES_MAX ? new ByteWriter(4096) : used]
    return next.truncate(0)
  }

  #serialized<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#housekeeping.then(work, work)
    this.#housekeeping = done.catch(() => {})
    return done
  }
}

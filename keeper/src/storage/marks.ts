import { attempt } from '../base/attempt.js'
import { crc32 } from '../base/checksum.js'
import { ByteReader, ByteWriter } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import { readConfState, writeConfState } from '../raft/entry-codec.js'
import type { ConfState, Entry } from '../raft/types.js'
import { ENTRY_HEADER_BYTES, type LogHead, readHead, writeHead } from './log-records.js'
import { RECORD_VERSION, unseal } from './record.js'
import { readEntries } from './segment-records.js'
import { emptyConfState } from './state-records.js'
import { MARK_SLOT_BYTES, type RawDisk } from './types.js'

/**
 * A mark records where the log ends, in a file of its own, so that recovery can detect a lost tail.
 *
 * The log alone cannot show that. A last record with a bad checksum may be a torn, unacknowledged write, or an
 * acknowledged one that was corrupted later. A segment that reverted to an older content looks valid.
 *
 * There are three possible times to write the mark:
 * - Periodically. This leaves the newest acknowledgements unprotected. A follower that forgets one may help elect a
 *   leader that lacks a committed entry.
 * - After each log sync, before the acknowledgement. This doubles the latency of a single writer.
 * - In parallel with the log sync. After a crash, a missing last batch could then be either unfinished or lost.
 *
 * Keeper writes in parallel, and removes the ambiguity by copying the batch into the mark. Recovery replays a batch
 * that is only in the mark, which is correct whether or not it was acknowledged. An append is acknowledged only when
 * both writes are durable. A batch too large for a slot is written to the log first and marked afterwards; at that
 * size the bytes cost more than the second sync.
 *
 * Median latency (ext4 on an SSD, one writer) is 0.22 ms for one synced write, and 0.24 ms for two parallel ones. With
 * three members on one machine it is 0.30 and 0.43 ms. Marks inside the log file would save that 0.1 ms, but a log
 * restored from an old copy would look complete. The mark file has a fixed size, so a sync writes no metadata. Its two
 * slots alternate, so a torn write damages only the newer mark.
 *
 * So any single fault in the state, the log or the mark file is detected or repaired. The loss of both the newest mark
 * and the log tail that it describes goes undetected.
 */
export interface Mark {
  /** Counts writes of marks: the higher of two is the newer. */
  readonly number: number
  /** Where the log ends once the newest append is done. */
  readonly head: LogHead
  /** A copy of the newest append; absent if it was already in the log when this mark was written. */
  readonly redo?: Redo
  /** The newest durable flush. Recovery uses it to detect a state that has lost a flush. */
  readonly flush: { readonly number: number; readonly index: number; readonly term: number }
  readonly confState: ConfState
}

/** An append to replay if the log lacks it. */
export interface Redo {
  /** Checksum of the entry before the first. */
  readonly chainBefore: number
  readonly count: number
  /** The entries, encoded as in a log record. */
  readonly bytes: Uint8Array
}

export const redoneEntries = ({ bytes, count, chainBefore }: Redo): readonly Entry[] =>
  readEntries(bytes, count, chainBefore)?.entries ?? []

export const emptyMark: Mark = {
  number: 0,
  head: { sequence: 0, epoch: 0, hardState: { term: 0, vote: 0, commit: 0 }, lastIndex: 0, chain: 0 },
  flush: { number: 0, index: 0, term: 0 },
  confState: emptyConfState,
}

const KEY = new TextEncoder().encode('mark 2')
const KEY_SUM = crc32(KEY)
/** Bytes of a slot that entries may take; the rest is for everything else in a mark. */
const REDO_BYTES_MAX = MARK_SLOT_BYTES - 8 * 1024

export const fitsMark = (entries: readonly Entry[]): boolean =>
  entries.reduce((bytes, entry) => bytes + entry.data.length + ENTRY_HEADER_BYTES, 0) <= REDO_BYTES_MAX

/**
 * Layout: a length, a checksummed record of all fields but the entries, then the entries, which `head.chain`
 * protects. The rest of the slot is left over from older marks.
 */
export function encodeMark(mark: Mark, writer = new ByteWriter(512)): Uint8Array {
  writer.uint32(0).byte(RECORD_VERSION).uint(mark.number)
  writeHead(writer, mark.head).uint(mark.flush.number).uint(mark.flush.index).uint(mark.flush.term)
  writeConfState(writer, mark.confState).boolean(mark.redo !== undefined)
  if (mark.redo) writer.uint32(mark.redo.chainBefore).uint(mark.redo.count).uint(mark.redo.bytes.length)
  writer.uint32(crc32(writer.finish(4), KEY_SUM))
  writer.patchUint32(0, writer.length - 4)
  if (mark.redo) writer.raw(mark.redo.bytes)
  return writer.finish()
}

/** Throws E_CORRUPT, E_DATA_VERSION. */
export function decodeMark(slot: Uint8Array): Mark {
  const outer = new ByteReader(slot)
  const record = outer.raw(outer.uint32())
  const reader = new ByteReader(unseal(KEY, record).body)
  const number = reader.uint()
  const head = readHead(reader)
  const flush = { number: reader.uint(), index: reader.uint(), term: reader.uint() }
  const confState = readConfState(reader)
  const redo = reader.boolean() ? readRedo(reader, outer, head) : undefined
  return { number, head, flush, confState, ...(redo && { redo }) }
}

function readRedo(reader: ByteReader, outer: ByteReader, head: LogHead): Redo {
  const redo = { chainBefore: reader.uint32(), count: reader.uint(), bytes: Buffer.from(outer.raw(reader.uint())) }
  if (readEntries(redo.bytes, redo.count, redo.chainBefore)?.chain !== head.chain)
    throw new KeeperError('E_CORRUPT', `the entries of mark ${head.sequence} do not match their checksum`)
  return redo
}

/** The newest valid mark and its slot. A damaged slot is ignored, because a crash may have torn it. */
export async function newestMark(raw: RawDisk): Promise<{ mark: Mark; slot: 0 | 1 } | undefined> {
  const [first, second] = (await raw.readMarks()).map((slot) => slot && attempt(() => decodeMark(slot), 'E_CORRUPT'))
  if (first && (!second || first.number > second.number)) return { mark: first, slot: 0 }
  return second && { mark: second, slot: 1 }
}

/** Writes marks one at a time, alternating the slots. Changes that arrive during a write share the next one. */
export class MarkWriter {
  readonly #raw: RawDisk
  readonly #writer = new ByteWriter(4096)
  #mark: Mark
  #slot: 0 | 1
  /** The write in flight, and the one queued after it. */
  #current: Promise<void> | undefined
  #next: Promise<void> | undefined

  /** `newest` is what is on disk now, in `slot`. */
  constructor(raw: RawDisk, newest: Mark, slot: 0 | 1) {
    this.#raw = raw
    this.#mark = newest
    this.#slot = slot
  }

  /**
   * Resolves when a mark with this change is durable. A change without the key `redo` keeps the previous `redo`. The
   * caller must not modify the bytes of a `redo` until a later update replaces it.
   */
  update(change: Partial<Omit<Mark, 'number' | 'redo'>> & { redo?: Redo | undefined }): Promise<void> {
    const { redo, ...rest } = 'redo' in change ? change : { ...change, redo: this.#mark.redo }
    const { redo: _old, ...mark } = this.#mark
    this.#mark = { ...mark, ...rest, ...(redo && { redo }) }
    if (!this.#current) return this.#begin()
    this.#next ??= this.#current.then(() => {
      this.#next = undefined
      return this.#begin()
    })
    return this.#next
  }

  /** Writes the current mark. The write starts synchronously, so that no other work can delay it. */
  #begin(): Promise<void> {
    const writing = this.#write()
    this.#current = writing
    writing.then(
      () => {
        if (!this.#next) this.#current = undefined
      },
      // After a failure `#current` stays rejected, so no further mark is written.
      () => {},
    )
    return writing
  }

  async #write(): Promise<void> {
    this.#mark = { ...this.#mark, number: this.#mark.number + 1 }
    this.#slot = this.#slot === 0 ? 1 : 0
    await this.#raw.writeMark(this.#slot, encodeMark(this.#mark, this.#writer.truncate(0)))
  }
}

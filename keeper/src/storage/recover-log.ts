/** Reads and verifies the log at startup, and checks that it is complete. Writes nothing. */

import type { Entry } from '../raft/types.js'
import type { LogHead } from './log-records.js'
import type { Mark } from './marks.js'
import type { Damage } from './recover.js'
import {
  type FoundRecord,
  readRecord,
  readSegmentHeader,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
} from './segment-records.js'
import type { Manifest } from './state-records.js'
import type { RawLog, RawSegment } from './types.js'

/** A segment and its header. The header is absent if the segment has not been written under this number. */
export type FoundSegment = RawSegment & { readonly header?: SegmentHeader }

export interface FoundLog {
  /** Undefined when there is none or it is damaged. */
  readonly head: LogHead | undefined
  /** Entries after the flush, up to the first invalid one. */
  readonly entries: readonly Entry[]
  /** Checksum of each of `entries`. */
  readonly chains: readonly number[]
  readonly damage?: Damage
  /** All segment files, used or not, ordered by number. */
  readonly segments: readonly FoundSegment[]
  /** Where the last record ends; undefined when there is none. */
  readonly end?: LogEnd
}

export interface LogEnd {
  readonly number: number
  readonly at: number
  /** Checksum of the last record. It seeds the checksum of the next record. */
  readonly link: number
}

/**
 * Reads the entries after the flush, and compares the log's end with `mark`, the newest record of where it should end
 * (see marks.ts). Rejects with E_DATA_VERSION or E_DISK.
 */
export async function readLog(raw: RawLog, flush: Manifest, mark: Mark): Promise<FoundLog> {
  const segments = await readHeaders(raw)
  const used = segments.filter(({ header }) => header)
  let scan = new Scan(flush)
  for (const start of starts(used, flush)) {
    scan = new Scan(flush)
    await scan.read(raw, used.slice(start))
    if (scan.head) break
  }
  const { head, entries, chains, end } = scan
  const damage = scan.gap() ?? compareHead(scan, flush, mark) ?? undefined
  const found = { head, segments, ...(end && { end }), ...(damage && { damage: scan.classify(damage) }) }
  return scan.gap() ? { ...found, entries: [], chains: [] } : { ...found, entries, chains }
}

async function readHeaders(raw: RawLog): Promise<FoundSegment[]> {
  const found: FoundSegment[] = []
  for (const { number, bytes } of await raw.segments()) {
    const header = readSegmentHeader(await raw.read(number, 0, SEGMENT_HEADER_BYTES), number)
    found.push({ number, bytes, ...(header && { header }) })
  }
  return found.sort((a, b) => a.number - b.number)
}

/**
 * Returns the positions in `used` at which the scan may start, best first. The best is the newest segment whose
 * predecessors the flush fully covers. Its first record may be torn, so older segments follow as fallbacks. The last
 * resort is the oldest segment.
 */
function starts(used: readonly FoundSegment[], flush: Manifest): number[] {
  const good = [...used.keys()].reverse().filter((at) => {
    const { header } = used[at] as FoundSegment
    return header?.epoch === flush.logEpoch && header.lastIndex <= flush.index
  })
  return good.at(-1) === 0 || used.length === 0 ? good : [...good, 0]
}

/** Reads consecutive segments record by record. */
class Scan {
  readonly #flush: Manifest
  head: LogHead | undefined
  entries: Entry[] = []
  chains: number[] = []
  end: LogEnd | undefined
  /** Checksum of the entry before the first of `entries`. */
  #chainBefore = 0
  /** True if there are non-zero bytes after the last valid record. */
  #hasTrailingBytes = false

  constructor(flush: Manifest) {
    this.#flush = flush
  }

  async read(raw: RawLog, segments: readonly FoundSegment[]): Promise<void> {
    for (const { number, bytes, header } of segments) {
      // Stop at a segment that does not continue the last record: its `link` must be that record's checksum.
      if (!header || (this.end && header.link !== this.end.link)) return
      const content = Buffer.from(await raw.read(number, 0, bytes))
      if (!this.#readSegment(number, content, header.link)) return
    }
  }

  /** Reads one segment. Returns false if none of its records continues the log. */
  #readSegment(number: number, content: Buffer, before: number): boolean {
    let at = SEGMENT_HEADER_BYTES
    let link = before
    for (;;) {
      const record = readRecord(content, at, link)
      if (!record || (this.head && record.head.sequence !== this.head.sequence + 1)) break
      this.#add(record)
      at = record.end
      link = record.sum
      this.end = { number, at, link }
    }
    this.#hasTrailingBytes = content.subarray(at, at + 4).some((byte) => byte !== 0)
    return at > SEGMENT_HEADER_BYTES
  }

  /** Adds a record's entries, replacing any from the first one's index on. */
  #add({ head, entries, chains, chainBefore }: FoundRecord): void {
    const { index, logEpoch } = this.#flush
    this.head = head
    if (head.epoch !== logEpoch || entries.length === 0) return
    const first = entries[0]?.index ?? 0
    const kept = Math.max(0, first - (this.entries[0]?.index ?? first))
    this.entries.length = Math.min(this.entries.length, kept)
    this.chains.length = this.entries.length
    // Skip the entries that the flush already covers.
    const skipped = Math.max(0, index + 1 - first)
    if (this.entries.length === 0) this.#chainBefore = skipped === 0 ? chainBefore : (chains[skipped - 1] ?? 0)
    for (let at = skipped; at < entries.length; at++) {
      this.entries.push(entries[at] as Entry)
      this.chains.push(chains[at] as number)
    }
  }

  /** Reports damage unless the entries continue the flush. */
  gap(): Damage | undefined {
    const { index, chain } = this.#flush
    const first = this.entries[0]?.index
    if (first === undefined) return undefined
    if (first !== index + 1) return { reason: 'hole', detail: `entry ${index + 1} is missing before ${first}` }
    if (this.#chainBefore === chain) return undefined
    return { reason: 'hole', detail: `entry ${first} does not follow the flush before it` }
  }

  /** Reclassifies a lost tail as a bad checksum if invalid bytes follow the last record. */
  classify(damage: Damage): Damage {
    if (damage.reason !== 'lost-tail' || !this.#hasTrailingBytes) return damage
    return { reason: 'bad-sum', detail: `${damage.detail}; the data after it does not match its checksum` }
  }
}

const sameEnd = (a: LogHead, b: LogHead): boolean =>
  a.epoch === b.epoch && a.lastIndex === b.lastIndex && a.chain === b.chain

/** Reports damage unless the log ends where its head and the mark say. */
export function compareHead(
  { head, entries, chains }: Pick<FoundLog, 'head' | 'entries' | 'chains'>,
  flush: Manifest,
  mark: Mark,
): Damage | undefined {
  const sequence = head?.sequence ?? 0
  // The log may lack the newest append if the mark has a copy of it, because recovery replays that copy.
  const redone = mark.redo && sequence === mark.head.sequence - 1
  if (sequence < mark.head.sequence && !redone)
    return { reason: 'lost-tail', detail: `append ${mark.head.sequence} was durable, the log knows ${sequence}` }
  // The log may be one append ahead of the mark, because a crash can come between the two writes.
  if (sequence > mark.head.sequence + 1)
    return { reason: 'bad-sum', detail: `the marks end at append ${mark.head.sequence}, the log at ${sequence}` }
  if (head && sequence === mark.head.sequence && !sameEnd(head, mark.head))
    return { reason: 'hole', detail: `append ${sequence} of the log is not the one that the marks record` }
  if (Math.max(head?.epoch ?? 0, mark.head.epoch) > flush.logEpoch)
    return { reason: 'hole', detail: 'the log follows a snapshot that the state does not have' }
  const last = flush.index + entries.length
  // A head of an older log epoch means that a snapshot replaced the log, so the log must end at the flush.
  const expected = head?.epoch === flush.logEpoch ? head : { lastIndex: flush.index, chain: flush.chain }
  if (last < expected.lastIndex)
    return { reason: 'hole', detail: `the log ends at ${last} instead of ${expected.lastIndex}` }
  if (last > expected.lastIndex || (chains.at(-1) ?? flush.chain) !== expected.chain)
    return { reason: 'hole', detail: `entry ${last} is not the one the log ended with` }
  return undefined
}

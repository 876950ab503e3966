/** Encodes the head, which records where the log ends. Segment files and marks.ts share it. */

import type { ByteReader, ByteWriter } from '../base/codec.js'
import type { HardState } from '../raft/types.js'

/** Upper bound on the encoded size of an entry without its data. */
export const ENTRY_HEADER_BYTES = 24

/** The end of the log and the hard state. `sequence` counts synced appends. */
export interface LogHead {
  readonly sequence: number
  /** The log epoch. It is incremented when the whole log is replaced. Entries of other epochs count as deleted. */
  readonly epoch: number
  readonly hardState: HardState
  readonly lastIndex: number
  /** Checksum of the last entry and, through it, of every one before it. */
  readonly chain: number
}

export function writeHead(writer: ByteWriter, head: LogHead): ByteWriter {
  const { term, vote, commit } = head.hardState
  writer.uint(head.sequence).uint(head.epoch).uint(term).uint(vote).uint(commit)
  return writer.uint(head.lastIndex).uint32(head.chain)
}

export const readHead = (reader: ByteReader): LogHead => ({
  sequence: reader.uint(),
  epoch: reader.uint(),
  hardState: { term: reader.uint(), vote: reader.uint(), commit: reader.uint() },
  lastIndex: reader.uint(),
  chain: reader.uint32(),
})

/**
 * The keys and records of the `state` database. A *flush* writes the store's state to it, and a *manifest* describes
 * one flush. To *seal* a record is to add a format version and a checksum. The keys are:
 *
 *     m <number u64>             manifest of a flush; the newest two are kept
 *     s <generation u32> <key>   a record of the state
 *
 * The generation increases when a snapshot replaces the whole state. One batch with a manifest that names the new
 * generation makes the switch. Leftover records of the old generation are ignored.
 */

import { asBuffer, ByteReader, ByteWriter } from '../base/codec.js'
import { readConfState, writeConfState } from '../raft/entry-codec.js'
import type { ConfState } from '../raft/types.js'
import { seal, unseal } from './record.js'

// The first byte of a key: ASCII `m` or `s`.
const MANIFEST = 0x6d
const STATE = 0x73
/** The bytes of a state record's key before the store's own key: `s` and the generation. */
const PREFIX = 5

/** Describes the state after one flush. */
export interface Manifest {
  /** 1 for the first flush; 0 stands for a state never flushed. */
  readonly number: number
  /** Checksum of the previous manifest; 0 for the first flush, or the first after damage. */
  readonly link: number
  /** The Raft index and term of the last log entry that the state includes. */
  readonly index: number
  readonly term: number
  /** Checksum of the log entry at `index`. Log checksums are chained, so the next entry's must continue from it. */
  readonly chain: number
  readonly generation: number
  /** Identifies the log that continues this state. It is incremented when the whole log is replaced. */
  readonly logEpoch: number
  /** The Raft membership at `index`. */
  readonly confState: ConfState
  /** The number of state records in the generation, and the sum of their checksums modulo 2^48. */
  readonly count: number
  readonly sum: number
}

export const emptyConfState: ConfState = {
  voters: [],
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
}

export const emptyManifest: Manifest = {
  number: 0,
  link: 0,
  index: 0,
  term: 0,
  chain: 0,
  generation: 0,
  logEpoch: 0,
  confState: emptyConfState,
  count: 0,
  sum: 0,
}

// These update `Manifest.sum` when a state record is written or deleted.
export const addToSum = (sum: number, checksum: number): number => (sum + checksum) % 2 ** 48
export const takeFromSum = (sum: number, checksum: number): number => (sum - checksum + 2 ** 48) % 2 ** 48

export function manifestKey(number: number): Buffer {
  const key = Buffer.allocUnsafe(9)
  key[0] = MANIFEST
  key.writeBigUInt64BE(BigInt(number), 1)
  return key
}

/** The number in a manifest's key; undefined for the key of another record. */
export const manifestNumber = (key: Uint8Array): number | undefined =>
  key[0] === MANIFEST ? Number(asBuffer(key).readBigUInt64BE(1)) : undefined

/** The key range of all manifests. `high` is exclusive. */
export const allManifests = { low: Uint8Array.of(MANIFEST), high: Uint8Array.of(MANIFEST + 1) }

export function stateKey(generation: number, key: Uint8Array): Buffer {
  const whole = Buffer.allocUnsafe(PREFIX + key.length)
  whole[0] = STATE
  whole.writeUInt32BE(generation, 1)
  whole.set(key, PREFIX)
  return whole
}

/** Strips the prefix from a state record's key, which leaves the key that the store uses. */
export const userKey = (key: Uint8Array): Uint8Array => key.subarray(PREFIX)

export const generationOf = (key: Uint8Array): number => asBuffer(key).readUInt32BE(1)

/** The key range of the generations `from` to `to`, both included. */
export const generationRange = (from: number, to = from): { low: Buffer; high: Buffer } => ({
  low: stateKey(from, new Uint8Array(0)),
  high: stateKey(to + 1, new Uint8Array(0)),
})

/** Encodes a manifest. The returned `sum` is the record's checksum (the next manifest's `link`), not `Manifest.sum`. */
export function sealManifest(manifest: Manifest): { key: Buffer; record: Buffer; sum: number } {
  const key = manifestKey(manifest.number)
  const writer = new ByteWriter().uint(manifest.number).uint32(manifest.link)
  writer.uint(manifest.index).uint(manifest.term).uint32(manifest.chain)
  writer.uint(manifest.generation).uint(manifest.logEpoch)
  writeConfState(writer, manifest.confState).uint(manifest.count).uint(manifest.sum)
  return { key, ...seal(key, writer.finish()) }
}

/** Decodes a manifest. The returned `sum` is the record's checksum. Throws E_CORRUPT or E_DATA_VERSION. */
export function unsealManifest(key: Uint8Array, record: Uint8Array): { manifest: Manifest; sum: number } {
  const { body, sum } = unseal(key, record)
  const reader = new ByteReader(body)
  const manifest = {
    number: reader.uint(),
    link: reader.uint32(),
    index: reader.uint(),
    term: reader.uint(),
    chain: reader.uint32(),
    generation: reader.uint(),
    logEpoch: reader.uint(),
    confState: readConfState(reader),
    count: reader.uint(),
    sum: reader.uint(),
  }
  return { manifest, sum }
}

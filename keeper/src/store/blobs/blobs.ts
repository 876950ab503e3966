/**
 * Content-addressed values that may be larger than an entry. Each chunk arrives in its own command, and the blob
 * becomes readable once its SHA-256 matches. A large blob can instead be composed of pieces, which are blobs
 * themselves, so that shared content is stored and replicated once.
 */

import { createHash, type Hash } from 'node:crypto'
import { asBuffer, ByteReader, ByteWriter } from '../../base/codec.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { numberBytes, prefixEnd } from '../keys/kv-codec.js'
import { keyView } from '../pages/page.js'
import type { PagedMap } from '../pages/paged-map.js'
import type { BlobPiece, CommandBody } from '../types.js'
import { BlobCache } from './blob-cache.js'

export interface BlobTables {
  /** Hash → manifest. */
  readonly blobs: PagedMap
  /** Hash and chunk number → bytes. A composed blob has one chunk: the concatenated hashes of its pieces. */
  readonly blobChunks: PagedMap
}

type BlobPut = Extract<CommandBody, { kind: 'blobPut' }>
type BlobCompose = Extract<CommandBody, { kind: 'blobCompose' }>

/** The limit on running hashes of incomplete blobs. Dropping one only costs re-reading the blob's chunks. */
const SUMS_MAX = 64

const EMPTY = Buffer.alloc(0)
const HASH_BYTES = 32
const isHash = (hash: string): boolean => /^[0-9a-f]{64}$/.test(hash)
const hashBytes = (hash: string): Buffer => Buffer.from(hash, 'hex')
const hexOf = (key: Uint8Array): string => asBuffer(key).toString('hex')
const distinct = (keys: readonly Buffer[]): Iterable<Buffer> => new Map(keys.map((key) => [hexOf(key), key])).values()
const chunkKey = (hash: Uint8Array, chunk: number): Buffer => Buffer.concat([hash, numberBytes(chunk)])

export class Blobs {
  readonly #tables: BlobTables
  readonly #cache = new BlobCache()
  /** For blobs whose chunks arrive in order: the running hash and the next chunk number. Oldest first. */
  readonly #sums = new Map<string, { readonly sum: Hash; next: number }>()

  constructor(tables: BlobTables) {
    this.#tables = tables
  }

  has(hash: string): boolean {
    return isHash(hash) && this.#manifest(hashBytes(hash))?.whole === true
  }

  /**
   * Lets the cache serve a large blob from the caller's immutable bytes until they are garbage-collected. This avoids
   * a second copy.
   */
  cacheWeakly(hash: string, bytes: Uint8Array): void {
    if (bytes.length > limits.blobCachedBytesMax && this.bytesOf(hash) === bytes.length)
      this.#cache.remember(hash, bytes)
  }

  /** The blob's bytes; undefined if it is missing or incomplete. */
  read(hash: string): Buffer | undefined {
    const manifest = isHash(hash) ? this.#manifest(hashBytes(hash)) : undefined
    if (!manifest?.whole) return undefined
    const known = this.#cache.get(hash)
    if (known) return known
    const blob = this.#assemble(hashBytes(hash), manifest)
    // Do not cache a piece, because it is read only once, for a comparison.
    return manifest.users > 0 ? blob : this.#cache.add(hash, blob)
  }

  /** The blob's size; 0 if it is missing or incomplete. */
  bytesOf(hash: string): number {
    const manifest = isHash(hash) ? this.#manifest(hashBytes(hash)) : undefined
    return manifest?.whole ? manifest.bytes : 0
  }

  /**
   * All blobs that are not pieces of others. Includes incomplete ones, because the garbage collector must see them.
   */
  hashes(): string[] {
    const hashes: string[] = []
    this.#tables.blobs.scan(EMPTY, undefined, (page, slot) => {
      if (decodeManifest(this.#tables.blobs.peek(page, slot)).users === 0) hashes.push(hexOf(keyView(page, slot)))
      return true
    })
    return hashes
  }

  /** The blob's pieces in order, or the blob itself if it is not composed. Empty if it is missing or incomplete. */
  pieces(hash: string): readonly BlobPiece[] {
    const manifest = isHash(hash) ? this.#manifest(hashBytes(hash)) : undefined
    if (!manifest?.whole) return []
    if (!manifest.composed) return [{ hash, bytes: manifest.bytes }]
    return this.#pieceKeys(hashBytes(hash)).map((key) => ({ hash: hexOf(key), bytes: this.#manifest(key)?.bytes ?? 0 }))
  }

  /**
   * Composes a blob of pieces, which are kept as long as it exists. Does nothing if the blob is already complete. It
   * trusts the proposer's hash. Throws E_NOT_FOUND for a missing piece, E_INVALID_ARGUMENT or E_TOO_LARGE.
   */
  compose({ hash, pieces }: BlobCompose): void {
    if (!isHash(hash) || !pieces.every(isHash))
      throw invalidArgument(`no SHA-256 in hex: ${[hash, ...pieces].find((one) => !isHash(one))}`)
    if (pieces.length < 1 || pieces.length > limits.blobPiecesMax)
      throw invalidArgument(`${pieces.length} pieces, limit ${limits.blobPiecesMax}`)
    const key = hashBytes(hash)
    const old = this.#manifest(key)
    if (old?.whole) return
    // An incomplete upload of the same blob is discarded.
    if (old) this.delete(hash)
    const keys = pieces.map(hashBytes)
    const bytes = this.#bytesOfPieces(keys)
    for (const piece of distinct(keys)) this.#addReferences(piece, 1)
    this.#tables.blobChunks.put(chunkKey(key, 0), Buffer.concat(keys), undefined, true)
    this.#tables.blobs.put(
      key,
      encodeManifest({ chunks: 1, received: 1, bytes, whole: true, users: 0, composed: true }),
    )
  }

  /**
   * Stores a chunk, unless the blob is already complete. If the last chunk reveals a hash mismatch, it drops all
   * chunks and returns false. Throws E_INVALID_ARGUMENT or E_TOO_LARGE.
   */
  put(blob: BlobPut): boolean {
    const hash = checked(blob)
    const old = this.#manifest(hash)
    if (old?.whole) return true
    if (old && old.chunks !== blob.chunks)
      throw invalidArgument(`blob ${blob.hash} has ${old.chunks} chunks, not ${blob.chunks}`)
    const received = this.#addChunk(hash, blob, old)
    this.#addToSum(blob)
    if (received.received < received.chunks) return true
    return this.#finish(hash, blob.hash, received)
  }

  /** Deletes a blob, unless it is a piece of another. */
  delete(hash: string): void {
    if (!isHash(hash)) throw invalidArgument(`no SHA-256 in hex: ${hash}`)
    const key = hashBytes(hash)
    this.#sums.delete(hash)
    const manifest = this.#manifest(key)
    if (!manifest || manifest.users > 0) return
    if (manifest.composed) for (const piece of distinct(this.#pieceKeys(key))) this.#addReferences(piece, -1)
    this.#tables.blobs.delete(key)
    for (const chunk of this.#tables.blobChunks.keys(key, prefixEnd(key))) this.#tables.blobChunks.delete(chunk)
  }

  #addChunk(hash: Uint8Array, blob: BlobPut, old: Manifest | undefined): Manifest {
    const key = chunkKey(hash, blob.chunk)
    const replaced = this.#tables.blobChunks.get(key)
    const manifest = {
      chunks: blob.chunks,
      received: (old?.received ?? 0) + (replaced ? 0 : 1),
      bytes: (old?.bytes ?? 0) + blob.bytes.length - (replaced?.length ?? 0),
      whole: false,
      users: 0,
      composed: false,
    }
    if (manifest.bytes > limits.blobBytesMax)
      throw new KeeperError('E_TOO_LARGE', `blob of more than ${limits.blobBytesMax} bytes`)
    this.#tables.blobChunks.put(key, blob.bytes, replaced, true)
    this.#tables.blobs.put(hash, encodeManifest(manifest))
    return manifest
  }

  /** Hashes chunks as they arrive, which avoids reading them all from disk at the end. */
  #addToSum({ hash, chunk, bytes }: BlobPut): void {
    const known = chunk === 0 ? { sum: createHash('sha256'), next: 0 } : this.#sums.get(hash)
    this.#sums.delete(hash)
    // A chunk out of order drops the running hash. `#sumOf` then reads all chunks from the table.
    if (known?.next !== chunk) return
    known.sum.update(bytes)
    known.next++
    this.#sums.set(hash, known)
    const [oldest] = this.#sums.keys()
    if (this.#sums.size > SUMS_MAX && oldest !== undefined) this.#sums.delete(oldest)
  }

  #finish(key: Buffer, hash: string, manifest: Manifest): boolean {
    const hashMatches = this.#sumOf(key, hash, manifest) === hash
    if (hashMatches) this.#tables.blobs.put(key, encodeManifest({ ...manifest, whole: true }))
    else this.delete(hash)
    this.#sums.delete(hash)
    return hashMatches
  }

  #sumOf(key: Buffer, hash: string, { chunks }: Manifest): string {
    const known = this.#sums.get(hash)
    if (known?.next === chunks) return known.sum.digest('hex')
    const sum = createHash('sha256')
    this.#eachChunk(key, (chunk) => sum.update(chunk))
    return sum.digest('hex')
  }

  #manifest(hash: Uint8Array): Manifest | undefined {
    const bytes = this.#tables.blobs.get(hash)
    return bytes && decodeManifest(bytes)
  }

  #assemble(hash: Uint8Array, { chunks, bytes, composed }: Manifest): Buffer {
    if (chunks === 1 && !composed) return this.#onlyChunk(hash)
    const whole = Buffer.allocUnsafeSlow(bytes)
    let end = 0
    for (const piece of composed ? this.#pieceKeys(hash) : [hash])
      this.#eachChunk(piece, (chunk) => {
        end += chunk.copy(whole, end)
      })
    return whole
  }

  #onlyChunk(hash: Uint8Array): Buffer {
    let only: Buffer = EMPTY
    this.#eachChunk(hash, (chunk) => {
      only = chunk
    })
    return only
  }

  #pieceKeys(hash: Uint8Array): Buffer[] {
    const list = this.#onlyChunk(hash)
    return Array.from({ length: list.length / HASH_BYTES }, (_, at) =>
      list.subarray(at * HASH_BYTES, (at + 1) * HASH_BYTES),
    )
  }

  #bytesOfPieces(keys: readonly Buffer[]): number {
    let bytes = 0
    for (const key of keys) {
      const manifest = this.#manifest(key)
      if (!manifest?.whole) throw new KeeperError('E_NOT_FOUND', `no blob ${hexOf(key)} to be a piece of another`)
      if (manifest.composed) throw invalidArgument(`blob ${hexOf(key)} is made of pieces, so it cannot be a piece`)
      bytes += manifest.bytes
    }
    if (bytes > limits.blobBytesMax)
      throw new KeeperError('E_TOO_LARGE', `blob of more than ${limits.blobBytesMax} bytes`)
    return bytes
  }

  #addReferences(piece: Buffer, more: number): void {
    const manifest = this.#manifest(piece)
    if (manifest) this.#tables.blobs.put(piece, encodeManifest({ ...manifest, users: manifest.users + more }))
  }

  /** Visits the chunks in order, loading one at a time. */
  #eachChunk(hash: Uint8Array, visit: (chunk: Buffer) => void): void {
    const { blobChunks } = this.#tables
    blobChunks.scan(hash, prefixEnd(hash), (page, slot) => {
      if (keyView(page, slot).length === hash.length) return true
      visit(blobChunks.valueAt(page, slot))
      return true
    })
  }
}

function checked({ hash, chunk, chunks, bytes }: BlobPut): Buffer {
  if (!isHash(hash)) throw invalidArgument(`no SHA-256 in hex: ${hash}`)
  if (chunks < 1 || chunks > limits.blobChunksMax || chunk >= chunks)
    throw invalidArgument(`chunk ${chunk} of ${chunks}, limit ${limits.blobChunksMax}`)
  if (bytes.length > limits.blobChunkBytes)
    throw new KeeperError('E_TOO_LARGE', `chunk of ${bytes.length} bytes, limit ${limits.blobChunkBytes}`)
  return hashBytes(hash)
}

/** A blob's metadata. */
interface Manifest {
  readonly chunks: number
  readonly received: number
  readonly bytes: number
  /** True if all chunks are there and their SHA-256 matched. */
  readonly whole: boolean
  /** Reference count: the number of blobs that contain it as a piece. */
  readonly users: number
  /** True if the blob consists of pieces. */
  readonly composed: boolean
}

/** Encodes a manifest. It omits `users` and `composed` when both are unset, to match the bytes of older members. */
function encodeManifest({ chunks, received, bytes, whole, users, composed }: Manifest): Buffer {
  const to = new ByteWriter(32).uint(chunks).uint(received).uint(bytes).boolean(whole)
  if (users > 0 || composed) to.uint(users).boolean(composed)
  return to.finish()
}

/** Throws E_CORRUPT for malformed bytes. */
function decodeManifest(encoded: Uint8Array): Manifest {
  const from = new ByteReader(encoded)
  const [chunks, received, bytes, whole] = [from.uint(), from.uint(), from.uint(), from.boolean()]
  const [users, composed] = from.remaining > 0 ? [from.uint(), from.boolean()] : [0, false]
  return { chunks, received, bytes, whole, users, composed }
}

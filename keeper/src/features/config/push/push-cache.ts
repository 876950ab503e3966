/**
 * Caches encoded pushes. Each distinct value and each distinct set of values is encoded once, however many sessions get
 * it. The sets form a trie. A session follows one edge for each changed config, in name order, so equal sets reach the
 * same node and share its frames.
 */

import {
  configChange,
  joinParts,
  joinPush,
  type LoadedPart,
  lengthOf,
  type Parts,
  partsOfChange,
  partsOfPush,
} from '@keeper/proto'
import { KeeperError } from '../../../base/errors.js'
import { getOrInsert } from '../../../base/maps.js'
import type { BlobPiece } from '../../../store/types.js'
import { ChunkFrames, type PushFrames } from './chunk-frames.js'
import { DeltaJobs, type DeltaJobsOptions } from './delta-jobs.js'
import type { Spellings } from './spellings.js'
import type { PushTarget } from './target.js'

/** The length of the hash prefix that is sent as a checksum. A wrong value passes with a probability of 1 in 2^64. */
const CHECK_BYTES = 8

export interface PushCacheOptions {
  readonly spellings: Spellings
  readonly storeEpoch: number
  /** A longer push is sent as chunks of this size. */
  readonly chunkBytes: number
  readonly bytesMax: number
  readonly deltas: Omit<DeltaJobsOptions, 'pieces' | 'blob' | 'onReady'>
  /** See `DeltaJobsOptions.pieces`. */
  pieces(hash: string): readonly BlobPiece[]
  /** Canonical JSON of a hash; undefined if the store has no such blob. */
  blob(hash: string): Uint8Array | undefined
}

/** A set of changes; the root is the empty one. */
export class PushNode {
  /** The newest revision among the changes. */
  readonly revision: number
  readonly target: PushTarget | undefined
  readonly parent: PushNode | undefined
  /** True if the set is for one process. The cache does not keep it, so that no process can fill the cache. */
  readonly isPrivate: boolean
  readonly #children = new Map<PushTarget, PushNode>()
  /** The chunks of a large push are kept only while a stream sends them, so that large values do not stay in memory. */
  frames: PushFrames | WeakRef<ChunkFrames> | undefined

  constructor(parent?: PushNode, target?: PushTarget) {
    this.parent = parent
    this.target = target
    this.isPrivate = parent?.isPrivate === true || target?.raised !== undefined
    this.revision = Math.max(parent?.revision ?? 0, target?.revision ?? 0)
  }

  /** The set with one change more. */
  with(target: PushTarget): PushNode {
    const known = this.#children.get(target)
    if (known) return known
    const child = new PushNode(this, target)
    if (!child.isPrivate) this.#children.set(target, child)
    return child
  }

  /** The changes in the order they were added. */
  targets(): PushTarget[] {
    const before = this.parent?.targets() ?? []
    return this.target ? [...before, this.target] : before
  }
}

export class PushCache {
  readonly spellings: Spellings
  readonly #options: PushCacheOptions
  readonly #changes = new Map<PushTarget, Parts>()
  readonly #deltas: DeltaJobs
  /** A target sent as a delta → its brief form, which has a short checksum instead of the hashes. */
  readonly #briefs = new WeakMap<PushTarget, PushTarget>()
  #root = new PushNode()
  #bytes = 0
  /** ConfigChanges serialized and pushes joined since the start. */
  readonly made = { changes: 0, pushes: 0 }

  /** Called when deltas that `from` had to defer are ready. */
  onDeltas: () => void = () => {}

  constructor(options: PushCacheOptions) {
    const { deltas, blob, pieces } = options
    this.#options = options
    this.spellings = options.spellings
    this.#deltas = new DeltaJobs({ ...deltas, blob, pieces, onReady: () => this.onDeltas() })
  }

  /** Bytes kept for the next process that needs them. */
  get bytes(): number {
    return this.#bytes
  }

  get root(): PushNode {
    return this.#root
  }

  /**
   * Clears the cache after a change of values, and cancels the delta jobs of the configs in `names`, or of all configs.
   * Do not call it while a push is being sent to many sessions, or they would not share the encoded bytes.
   */
  clear(names?: ReadonlySet<string>): void {
    this.#root = new PushNode()
    this.#changes.clear()
    this.#deltas.clear(names)
    this.#bytes = 0
  }

  /**
   * The target as it is sent to a process that runs with the value of `baseHash`: as a difference where that is much
   * smaller, in the brief form if asked for. Undefined while the difference is being made.
   */
  from(baseHash: string, target: PushTarget, brief = false): PushTarget | undefined {
    // `opened` is not in the store, so no delta can be computed for it.
    if (target.kind !== 'value' || target.opened || target.raised || baseHash === '') return target
    const sent = this.#deltas.from(baseHash, target)
    const delta = brief && sent?.delta
    return sent && delta ? getOrInsert(this.#briefs, sent, () => ({ ...sent, delta: { ...delta, brief: true } })) : sent
  }

  trim(): void {
    // The empty set keeps all delta jobs running.
    if (this.#bytes > this.#options.bytesMax) this.clear(new Set())
  }

  /** The frames of a push of this set: one, or the chunks of one. */
  frames(node: PushNode): PushFrames {
    const known = node.frames instanceof WeakRef ? node.frames.deref() : node.frames
    return known ?? this.#join(node)
  }

  #join(node: PushNode): PushFrames {
    this.made.pushes++
    const { chunkBytes } = this.#options
    const storeEpoch = node.target?.raised?.storeEpoch ?? this.#options.storeEpoch
    const changes = node.targets().map((target) => this.#change(target, node.revision))
    const push = partsOfPush(storeEpoch, node.revision, changes)
    const bytes = lengthOf(push)
    if (bytes > chunkBytes) {
      const frames = new ChunkFrames(push, chunkBytes)
      node.frames = new WeakRef(frames)
      return frames
    }
    if (!node.isPrivate) this.#bytes += bytes
    const frames = [{ bytes: joinPush(push) }]
    node.frames = frames
    return frames
  }

  #change(target: PushTarget, pushRevision: number): Parts {
    if (target.delta?.brief) return [this.#encodeBrief(target, target.delta.bytes, pushRevision)]
    if (target.raised) return this.#encode({ ...target, revision: target.raised.revision })
    const known = this.#changes.get(target)
    if (known) return known
    const parts = this.#encode(target)
    // A change that is larger than a chunk is kept by its frames alone.
    if (lengthOf(parts) > this.#options.chunkBytes) return parts
    const change = [joinParts(parts)]
    this.#changes.set(target, change)
    this.#bytes += lengthOf(change)
    return change
  }

  /** Encodes only the fields that the process cannot derive, so that a small delta has little overhead. */
  #encodeBrief(target: PushTarget, delta: Uint8Array, pushRevision: number): Uint8Array {
    const { name, revision, hash, syntax = '', wantsReceipt = false } = target
    this.made.changes++
    const check = Buffer.from(hash.slice(0, 2 * CHECK_BYTES), 'hex')
    const startOnly = [...(target.startOnly ?? [])]
    return configChange.encode({
      name,
      delta,
      check,
      startOnly,
      syntax,
      units: target.units?.text ?? '',
      wantsReceipt,
      ...(revision !== pushRevision && { revision }),
    })
  }

  #encode(target: PushTarget): Parts {
    this.made.changes++
    const { name, revision, hash, committedUnixMs, syntax = '', wantsReceipt = false } = target
    const common = { name, revision, committedUnixMs, wantsReceipt, units: target.units?.text ?? '' }
    if (target.kind !== 'value') return [configChange.encode({ ...common, removed: true })]
    const startOnly = [...(target.startOnly ?? [])]
    if (target.delta) {
      const { baseHash, bytes: delta } = target.delta
      return [configChange.encode({ ...common, hash, baseHash, delta, startOnly, syntax })]
    }
    const value = target.opened ?? this.#valueOf(hash)
    const secrets = { secret: target.storedHash !== undefined, shortSecrets: [...(target.shortSecrets ?? [])] }
    return partsOfChange({ ...common, hash, value, ...secrets, startOnly, syntax })
  }

  /** A large value is read from the store while it is sent. */
  #valueOf(hash: string): Uint8Array | LoadedPart {
    const { pieces, blob, chunkBytes } = this.#options
    const stored = new StoredValue(pieces(hash), blob)
    return stored.pieces > 1 && stored.length > chunkBytes ? stored : (blob(hash) ?? new Uint8Array())
  }
}

/** A value stored in pieces, which are read only as they are sent. */
export class StoredValue implements LoadedPart {
  readonly length: number
  readonly #pieces: readonly BlobPiece[]
  readonly #blob: (hash: string) => Uint8Array | undefined
  /** Each piece is in memory once, as long as any stream sends it. */
  readonly #known: (WeakPiece | undefined)[] = []

  constructor(pieces: readonly BlobPiece[], blob: (hash: string) => Uint8Array | undefined) {
    this.length = pieces.reduce((sum, { bytes }) => sum + bytes, 0)
    this.#pieces = pieces
    this.#blob = blob
  }

  get pieces(): number {
    return this.#pieces.length
  }

  /**
   * Returns views of the pieces that cover a byte range. Throws the store's errors. Throws E_UNAVAILABLE if a piece is
   * missing, which means that a newer value has replaced this one.
   */
  read(from: number, to: number): Uint8Array[] {
    const found: Uint8Array[] = []
    let start = 0
    for (const [at, { bytes }] of this.#pieces.entries()) {
      const [begin, end] = [Math.max(from - start, 0), Math.min(to - start, bytes)]
      if (begin < end) found.push(this.#read(at).subarray(begin, end))
      start += bytes
    }
    return found
  }

  #read(at: number): Uint8Array {
    const known = this.#known[at]
    const cached = known?.buffer.deref()
    if (known && cached) return new Uint8Array(cached, known.offset, known.length)
    const { hash } = this.#pieces[at] as BlobPiece
    const bytes = this.#blob(hash)
    if (!bytes) throw new KeeperError('E_UNAVAILABLE', `a piece of the value is gone while it is sent: ${hash}`)
    const { buffer, byteOffset: offset, length } = bytes
    this.#known[at] = { buffer: new WeakRef(buffer), offset, length }
    return bytes
  }
}

/** A weak reference to a piece's memory, which lives as long as any view of it. */
interface WeakPiece {
  readonly buffer: WeakRef<ArrayBufferLike>
  readonly offset: number
  readonly length: number
}

import { LRUCache } from 'lru-cache'
import { asBuffer } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import { unpooled } from '../../base/shared-bytes.js'

/** The limit on weak references to large blobs. */
const REMEMBERED_MAX = 64
/** The key and the objects of one entry. */
const ENTRY_BYTES = 400

/** An LRU cache of blobs, with weak references to large ones. Keys are content hashes, so no entry goes stale. */
export class BlobCache {
  readonly #blobs = new LRUCache<string, Buffer>({
    maxSize: limits.blobCacheBytes,
    sizeCalculation: ({ length }) => length + ENTRY_BYTES,
  })
  readonly #large = new LRUCache<string, WeakRef<Uint8Array>>({ max: REMEMBERED_MAX })

  get(hash: string): Buffer | undefined {
    return this.#blobs.get(hash) ?? this.#remembered(hash)
  }

  add(hash: string, blob: Buffer): Buffer {
    if (blob.length > limits.blobCachedBytesMax) return this.remember(hash, blob)
    const kept = unpooled(blob)
    this.#blobs.set(hash, kept)
    return kept
  }

  /** Caches a large blob by weak reference. */
  remember<B extends Uint8Array>(hash: string, blob: B): B {
    this.#large.set(hash, new WeakRef(blob))
    return blob
  }

  #remembered(hash: string): Buffer | undefined {
    const blob = this.#large.get(hash)?.deref()
    return blob && asBuffer(blob)
  }
}

import { limits } from '../../base/limits.js'
import { asBuffer } from '../pages/page.js'

/** The limit on weak references to large blobs. */
const REMEMBERED_MAX = 64

/** An LRU cache of blobs, with weak references to large ones. Keys are content hashes, so no entry goes stale. */
export class BlobCache {
  /** Least recently used first. */
  readonly #blobs = new Map<string, Buffer>()
  readonly #large = new Map<string, WeakRef<Uint8Array>>()
  #bytes = 0

  get(hash: string): Buffer | undefined {
    const found = this.#blobs.get(hash)
    if (!found) return this.#remembered(hash)
    this.#blobs.delete(hash)
    this.#blobs.set(hash, found)
    return found
  }

  /** Caches `blob` and returns it. */
  add(hash: string, blob: Buffer): Buffer {
    if (blob.length > limits.blobCachedBytesMax) return this.remember(hash, blob)
    this.#blobs.set(hash, blob)
    this.#bytes += blob.length
    for (const [oldest, { length }] of this.#blobs) {
      if (this.#bytes <= limits.blobCacheBytes) break
      this.#blobs.delete(oldest)
      this.#bytes -= length
    }
    return blob
  }

  /** Caches a large blob by weak reference. */
  remember<B extends Uint8Array>(hash: string, blob: B): B {
    this.#large.delete(hash)
    this.#large.set(hash, new WeakRef(blob))
    for (const [oldest] of this.#large) {
      if (this.#large.size <= REMEMBERED_MAX) break
      this.#large.delete(oldest)
    }
    return blob
  }

  #remembered(hash: string): Buffer | undefined {
    const blob = this.#large.get(hash)?.deref()
    return blob && asBuffer(blob)
  }
}

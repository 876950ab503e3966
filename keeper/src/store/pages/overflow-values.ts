/**
 * Values too large for a page, by id. With a `FlushedValues` they leave memory once they are flushed, and are read
 * from disk on demand, because most large values are old and rarely read.
 */

export interface FlushedValues {
  /** Binds the source to the current state on disk, because a later snapshot reuses the ids for other values. */
  begin(): void
  /** Throws E_UNAVAILABLE while the disk cannot be read, E_CORRUPT. */
  read(id: number): Buffer
}

/** Values of this size or more count towards the flush policy's `valueBytes`. */
const LARGE_BYTES_MIN = 8 * 1024

const largeBytes = (length: number): number => (length < LARGE_BYTES_MIN ? 0 : length)

export class OverflowValues {
  readonly #source: FlushedValues | undefined
  #nextId = 1
  readonly #inMemory = new Map<number, Buffer>()
  /** Id → size, for values that are only on disk. */
  readonly #onDisk = new Map<number, number>()
  /** The values that no flush has taken yet. */
  readonly #fresh = new Map<number, Buffer>()
  #freshLargeBytes = 0
  /** The ids of the values that the flush in progress writes. */
  #taken: number[] = []
  /** The ids of dropped values that the next flush must delete from disk. */
  #freed: number[] = []

  constructor(source?: FlushedValues) {
    this.#source = source
  }

  /**
   * Stores a value and returns its id. Copies it, unless it is `fixed` (immutable) and fills at least half of its
   * buffer.
   */
  keep(value: Uint8Array, fixed = false): number {
    const id = this.#nextId++
    const { buffer, byteOffset, length } = value
    const kept = fixed && 2 * length >= buffer.byteLength ? Buffer.from(buffer, byteOffset, length) : Buffer.from(value)
    this.#inMemory.set(id, kept)
    this.#fresh.set(id, kept)
    this.#freshLargeBytes += largeBytes(kept.length)
    return id
  }

  /** The caller must not modify the result. Throws like `FlushedValues.read`. */
  get(id: number): Buffer {
    return this.#inMemory.get(id) ?? (this.#source as FlushedValues).read(id)
  }

  has(id: number): boolean {
    return this.#inMemory.has(id) || this.#onDisk.has(id)
  }

  /** Bytes of the values in memory. */
  get heldBytes(): number {
    let bytes = 0
    for (const { length } of this.#inMemory.values()) bytes += length
    return bytes
  }

  /** Unflushed bytes in values of at least `LARGE_BYTES_MIN`. */
  get freshLargeBytes(): number {
    return this.#freshLargeBytes
  }

  drop(id: number): void {
    this.#inMemory.delete(id)
    this.#onDisk.delete(id)
    this.#freshLargeBytes -= largeBytes(this.#fresh.get(id)?.length ?? 0)
    const wasUnflushed = this.#fresh.delete(id)
    if (!wasUnflushed) this.#freed.push(id)
  }

  /** What a flush has to write and to delete. */
  take(): { readonly values: [id: number, value: Buffer][]; readonly freedValues: number[] } {
    const values = [...this.#fresh]
    const freedValues = this.#freed
    if (this.#source) this.#taken.push(...this.#fresh.keys())
    this.#fresh.clear()
    this.#freshLargeBytes = 0
    this.#freed = []
    return { values, freedValues }
  }

  /** Evicts the values of the last `take` from memory. Call once they are readable on disk. */
  flushed(): void {
    this.#evict(this.#taken)
    this.#taken = []
  }

  /** Adds a flushed value while loading. */
  restore(id: number, value: Buffer): void {
    this.#inMemory.set(id, value)
    this.#nextId = Math.max(this.#nextId, id + 1)
  }

  /** Call when loading is complete. */
  restored(): void {
    if (this.#source) this.#evict([...this.#inMemory.keys()])
  }

  #evict(ids: readonly number[]): void {
    if (ids.length > 0) this.#source?.begin()
    for (const id of ids) {
      // A value is missing here if it was dropped while the flush ran.
      const value = this.#inMemory.get(id)
      if (value) this.#onDisk.set(id, value.length)
      this.#inMemory.delete(id)
    }
  }
}

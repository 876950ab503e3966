/** A cache that drops the least recently used entries when their sizes add up to more than its limit. */
export class Lru<Value> {
  /** The least recently used first. */
  readonly #entries = new Map<string, Value>()
  readonly #sizeMax: number
  readonly #sizeOf: (value: Value, key: string) => number
  #size = 0

  constructor(sizeMax: number, sizeOf: (value: Value, key: string) => number) {
    this.#sizeMax = sizeMax
    this.#sizeOf = sizeOf
  }

  /** The sum of the entries' sizes. */
  get size(): number {
    return this.#size
  }

  /** The least recently used first. */
  get entries(): ReadonlyMap<string, Value> {
    return this.#entries
  }

  get(key: string): Value | undefined {
    const value = this.#entries.get(key)
    if (value === undefined) return undefined
    this.#entries.delete(key)
    this.#entries.set(key, value)
    return value
  }

  /** An entry above the limit is not kept, and displaces no other. */
  set(key: string, value: Value): void {
    this.#delete(key)
    const size = this.#sizeOf(value, key)
    if (size > this.#sizeMax) return
    this.#entries.set(key, value)
    this.#size += size
    if (this.#size <= this.#sizeMax) return
    for (const oldest of this.#entries.keys()) {
      this.#delete(oldest)
      if (this.#size <= this.#sizeMax) return
    }
  }

  #delete(key: string): void {
    const value = this.#entries.get(key)
    if (value === undefined) return
    this.#entries.delete(key)
    this.#size -= this.#sizeOf(value, key)
  }
}

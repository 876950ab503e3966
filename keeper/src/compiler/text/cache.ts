/** A two-generation cache. `evictUnused` drops the entries that were not used since its previous call. */
export class Generations<V> {
  #young = new Map<string, V>()
  #old = new Map<string, V>()

  get(key: string, make: () => V): V {
    const value = this.#young.get(key) ?? this.#old.get(key) ?? make()
    this.#young.set(key, value)
    return value
  }

  evictUnused(): void {
    this.#old = this.#young
    this.#young = new Map()
  }
}

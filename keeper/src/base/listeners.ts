/** Calls listeners in the order of registration. A listener that is removed during a dispatch is skipped. */
export class Listeners<Args extends readonly unknown[]> {
  readonly #listeners = new Set<(...args: Args) => void>()

  add(listener: (...args: Args) => void): () => void {
    // Wrap it, so that the same function can be registered twice.
    const own = (...args: Args) => listener(...args)
    this.#listeners.add(own)
    return () => void this.#listeners.delete(own)
  }

  call(...args: Args): void {
    for (const listener of this.#listeners) listener(...args)
  }
}

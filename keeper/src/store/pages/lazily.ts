/**
 * An iterable that calls `walk` for each iteration. `walk` should call a top-level generator function, because V8
 * discards the optimized code of a generator function that is created anew each time.
 */
export const lazily = <T>(walk: () => Iterator<T>): Iterable<T> => new Lazy(walk)

class Lazy<T> implements Iterable<T> {
  readonly #walk: () => Iterator<T>

  constructor(walk: () => Iterator<T>) {
    this.#walk = walk
  }

  [Symbol.iterator](): Iterator<T> {
    return this.#walk()
  }
}

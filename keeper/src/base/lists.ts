/** As `Map.groupBy`, with a type that says that no group is empty. */
export const groupBy = <T, Key = string>(items: readonly T[], keyOf: (item: T) => Key): Map<Key, [T, ...T[]]> =>
  Map.groupBy(items, (item) => keyOf(item)) as Map<Key, [T, ...T[]]>

/** The items in their order, at most `size` in each batch. */
export const batchesOf = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size))

/** The items in their order, in batches whose sizes add up to `sizeMax` at most. A larger item has a batch of its own. */
export function batchesBySize<T>(items: readonly T[], sizeMax: number, sizeOf: (item: T) => number): T[][] {
  const batches: T[][] = []
  let room = 0
  for (const item of items) {
    const size = sizeOf(item)
    if (size > room || batches.length === 0) {
      batches.push([])
      room = sizeMax
    }
    batches.at(-1)?.push(item)
    room -= size
  }
  return batches
}

/** `a/b/c` gives `a`, `a/b` and `a/b/c`. */
export const pathsDownTo = (path: string): string[] =>
  path.split('/').map((_, at, segments) => segments.slice(0, at + 1).join('/'))

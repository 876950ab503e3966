/** As `Map.groupBy`, with a type that says that no group is empty. */
export const groupBy = <T, Key = string>(items: readonly T[], keyOf: (item: T) => Key): Map<Key, [T, ...T[]]> =>
  Map.groupBy(items, (item) => keyOf(item)) as Map<Key, [T, ...T[]]>

/** The items in their order, at most `size` in each batch. */
export const batchesOf = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size))

/** `a/b/c` gives `a`, `a/b` and `a/b/c`. */
export const pathsDownTo = (path: string): string[] =>
  path.split('/').map((_, at, segments) => segments.slice(0, at + 1).join('/'))

/** Parses a range such as `9000-9099`, or a single port, into its first and last port. The keepers use it too. */
export function rangeOf(range: string | number | boolean): readonly [first: number, last: number] {
  const [first = 0, last = first] = String(range).split('-').map(Number)
  return [first, last]
}

/** Formats a list for a message, such as `a, b, c and 4 more`. `names` may be only the first of `count` names. */
export function briefList(names: readonly string[], shown = 5, count = names.length): string {
  const some = names.slice(0, shown)
  return `${some.join(', ')}${count > some.length ? ` and ${count - some.length} more` : ''}`
}

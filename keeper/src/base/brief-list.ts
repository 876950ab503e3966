/** Formats a list for a message, such as `a, b, c and 4 more`. */
export const briefList = (names: readonly string[], shown = 5): string =>
  names.length > shown ? `${names.slice(0, shown).join(', ')} and ${names.length - shown} more` : names.join(', ')

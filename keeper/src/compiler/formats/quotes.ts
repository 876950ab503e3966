/**
 * The index of the quote that closes the one at `open`, or -1. With `escapes`, a quote after a backslash does not
 * close. A loop and not a pattern, because a pattern can overflow the stack on a long text.
 */
export function closingQuote(text: string, open: number, escapes: boolean): number {
  const quote = text[open]
  for (let at = open + 1; at < text.length; at++) {
    if (text[at] === quote) return at
    if (escapes && text[at] === '\\') at++
  }
  return -1
}

/** Quotes the output of a command in a reason. Agents and `keeper exec` share it. */

import { folded, Mask } from '@keeper/sdk/mask'
import { limits } from '../limits.js'

/** How much of the beginning and of the end of a long output is shown. */
export interface Excerpt {
  readonly headChars: number
  readonly tailChars: number
}

/**
 * Masks the output, then puts it on one line, then cuts it. `output` is the whole as one part, or its head and tail as
 * two parts if the middle was not read.
 */
export function quoteOutput(output: readonly string[], mask: Mask | undefined, excerpt: Excerpt): string {
  const { headChars, tailChars } = excerpt
  const [head = '', tail] = output.map((part) => folded((mask ?? new Mask([])).pieces(part)))
  if (tail === undefined && head.length <= headChars + tailChars) return head
  const start = head.slice(0, -limits.checkMarginChars).slice(0, headChars)
  const end = (tail?.slice(limits.checkMarginChars) ?? head).slice(-tailChars)
  return headChars === 0 ? `…${end}` : `${start} … ${end}`
}

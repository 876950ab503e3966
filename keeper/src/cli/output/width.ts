/** Measures text in the columns of a terminal: a Chinese character or an emoji takes two, a combining mark none. */

import { createRequire } from 'node:module'
import type { LRUCache } from 'lru-cache'

// The bundler follows the call below, because it has this name and a literal argument.
const require = createRequire(import.meta.url)

/** The library is loaded at its first use, because its Unicode tables would slow the start of every command. */
const measure = (text: string): number => (require('string-width') as typeof import('string-width')).default(text)

/** The rows of a table repeat few runs. */
let runWidths: LRUCache<string, number> | undefined

// The library takes microseconds for each character, so the most common ones are counted without it.
const ownSigns = /[·…→×█░│]/g
const commonChinese = /[\u4e00-\u9fff]/g
const nonAscii = /\P{ASCII}/u
/**
 * Other characters, with the one before them, to which a mark belongs. A run is short, because the library's time grows
 * with the square of the length.
 */
const runs = /\p{ASCII}?\P{ASCII}{1,256}/gu

/** The columns of a text without colours. An ASCII control counts as one, because an `Output` shows a sign for it. */
export function widthOf(text: string): number {
  if (!nonAscii.test(text)) return text.length
  const rest = text.replace(ownSigns, ' ').replace(commonChinese, '  ')
  let width = rest.length
  for (const run of rest.match(runs) ?? []) {
    runWidths ??= new (require('lru-cache') as typeof import('lru-cache')).LRUCache({ max: 256, memoMethod: measure })
    width += runWidths.memo(run) - run.length
  }
  return width
}

/** The columns of the widest text; 0 for none. */
export const widest = (texts: readonly string[]): number => texts.reduce((max, text) => Math.max(max, widthOf(text)), 0)

/** Appends spaces until the text takes `columns`. */
export const padded = (text: string, columns: number): string => text + ' '.repeat(Math.max(0, columns - widthOf(text)))

/** The code units of the longest emoji, for each of its two columns. */
const UNITS_PER_COLUMN_MAX = 8

/** The longest beginning of a text that fits into `columns`. It splits no emoji, and no letter from its marks. */
export function beginning(text: string, columns: number): string {
  const head = text.slice(0, (columns + 1) * UNITS_PER_COLUMN_MAX)
  if (widthOf(head) <= columns) return head
  if (!nonAscii.test(head)) return head.slice(0, columns)
  let width = 0
  for (const { segment, index } of new Intl.Segmenter().segment(head)) {
    width += widthOf(segment)
    if (width > columns) return head.slice(0, index)
  }
  return head
}

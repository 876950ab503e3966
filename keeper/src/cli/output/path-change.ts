/** A changed path in one short line: for the log of a keeper, and for a change without a diff. */

import { briefList } from '../../base/brief-list.js'
import { shownValue, visible } from '../../base/safe-text.js'
import { beginning } from './width.js'

/** See `PathChange` in admin.proto. */
export interface ShortChange {
  readonly pointer: string
  readonly beforeJson: string
  readonly afterJson: string
}

/** `/maxConnections 1000 → 2000`. Long values are cut, and begin shortly before their first difference. */
export function pathChange(change: ShortChange): string {
  const { pointer } = change
  const [before, after] = [shownValue(pointer, change.beforeJson), shownValue(pointer, change.afterJson)]
  let same = 0
  while (same < before.length && before[same] === after[same]) same++
  // True if truncation would hide the difference.
  const isHidden = before !== after && cut(before) === cut(after)
  const items = isHidden ? changedItems(before, after) : []
  if (items.length > 0) return `${pointer || '/'} ${briefList(items)}`
  // The cut may split a surrogate pair, so a leading low surrogate is dropped.
  const shown = (text: string): string =>
    cut(isHidden ? `…${text.slice(same - 20).replace(/^[\udc00-\udfff]/, '')}` : text)
  return `${pointer || '/'} ${shown(before) || '(none)'} → ${shown(after) || '(gone)'}`
}

/** The objects that were removed from and added to a list, such as lines of the access file. Empty for other values. */
function changedItems(...texts: [before: string, after: string]): string[] {
  // JSON.parse would round a number of 16 digits or more.
  if (!texts.every((text) => text.startsWith('[{') && !/[:,[]-?\d{16}/.test(text))) return []
  try {
    const [before = [], after = []] = texts.map((text) =>
      (JSON.parse(text) as unknown[]).map((item) => visible(JSON.stringify(item))),
    )
    const only = (mark: string, own: string[], other: Set<string>): string[] =>
      own.flatMap((item) => (other.has(item) ? [] : `${mark} ${item}`))
    const items = [...only('-', before, new Set(after)), ...only('+', after, new Set(before))]
    return items.every((item) => item.length <= 200) ? items : []
  } catch {
    // The JSON is truncated.
    return []
  }
}

/** Shortens a text that is wider than 60 columns. */
export const cut = (text: string): string => (beginning(text, 60) === text ? text : `${beginning(text, 57)}…`)

/** Records with programs differ a thousandfold in size, and a transaction must fit into one entry of the log. */

import { limits } from '../../base/limits.js'

/** The first items, at most `countMax` and about `programsPerTxnBytes`; at least one, if there is any. */
export function firstOf<Item>(items: readonly Item[], countMax: number): Item[] {
  let bytes = 0
  return items.slice(0, countMax).filter((item, at) => {
    bytes += Buffer.byteLength(JSON.stringify(item))
    return at === 0 || bytes <= limits.programsPerTxnBytes
  })
}

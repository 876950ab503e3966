/** Limits a batch by bytes: records with programs vary a thousandfold, and a transaction must fit one log entry. */

import { limits } from '../../base/limits.js'

/** Returns the first items, up to `countMax` and `limits.programsPerTxnBytes`. It always includes the first item. */
export function firstOf<Item>(items: readonly Item[], countMax: number): Item[] {
  let bytes = 0
  return items.slice(0, countMax).filter((item, at) => {
    bytes += Buffer.byteLength(JSON.stringify(item))
    return at === 0 || bytes <= limits.programsPerTxnBytes
  })
}

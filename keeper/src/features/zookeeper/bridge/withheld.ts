/** Just after a restore, the children of a role's node are those of the snapshot. No client may read or watch them. */

import { isRoleLine, readLines } from '../../../model/bridge.js'
import { isJustRestored, listsWithheld } from '../../../model/restored.js'
import { isWithin } from '../../../store/tree/tree.js'
import type { StoreReader } from '../../../store/types.js'

/**
 * Throws E_UNAVAILABLE if the node belongs to a list that the keepers withhold. That closes the connection, because
 * clients keep their caches through a lost connection, and read again on the next one.
 */
export function expectListed(store: StoreReader, path: string, { isRecursive = false } = {}): void {
  if (!isJustRestored(store)) return
  const isOfList = (parent: string): boolean => isWithin(path, parent) || (isRecursive && isWithin(parent, path))
  if (readLines(store).some((line) => isRoleLine(line) && isOfList(line.to))) throw listsWithheld()
}

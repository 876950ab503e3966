/** A stored verdict as one client may see it. */

import type { ChangeVerdict } from '@keeper/proto'
import type { StoreReader } from '../../store/types.js'
import { HIDDEN_REASON, type ReadRights } from '../revert-reasons.js'
import { verdictOnWire } from './examination.js'
import { type LeaderProgress, noProgress, verdictAt } from './told.js'

/** Null for a change without a verdict. The evidence of a role needs the permission to read that role. */
export function shownVerdict(
  reader: ReadRights,
  store: StoreReader,
  revision: number,
  leader: LeaderProgress = noProgress,
): ChangeVerdict | null {
  const told = verdictAt(store, revision, leader)
  if (!told) return null
  if (told.role === '' || reader.may('read', told.role)) return verdictOnWire(told)
  return verdictOnWire({ ...told, role: '', reason: told.reason && HIDDEN_REASON, doubted: [], tally: undefined })
}

/** The faults of instances that rendered lists leave out. */

import type { StoreReader } from '../../store/types.js'
import { readRecords } from '../read.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import type { Fault } from './fault.js'

/** By path. Of several lists that leave an instance out, the latest counts, because a change may be its cause. */
export function readUnlisted(store: StoreReader, role: string): Map<string, Fault> {
  const omissions = readRecords(store, DEFAULT_NAMESPACE, 'unlisted', role)
    .flatMap(({ record }) => record.omissions)
    .sort((a, b) => a.sinceWallMs - b.sinceWallMs)
  return new Map(
    omissions.map(({ instance, config, reason, sinceWallMs }) => [
      `${role}/${instance}`,
      // The text does not name the config, because a reader of the role need not be allowed to know it.
      {
        kind: 'unlisted',
        subject: config,
        reason,
        text: `a rendered list leaves it out: ${reason}`,
        sinceMs: sinceWallMs,
      },
    ]),
  )
}

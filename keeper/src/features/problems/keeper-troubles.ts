/** The trouble that keepers report about themselves outside the log, so that it shows even if nothing commits. */

import { limits } from '../../base/limits.js'
import { readMemberName } from '../../model/read.js'
import type { Problem, ProblemKind } from '../../model/records/problem.js'
import type { Actor } from '../../runtime/transact.js'

export function keeperTroubles({ member, clock }: Actor): Pick<Problem, 'kind' | 'subject' | 'reason' | 'sinceMs'>[] {
  // Only a keeper that has a leader can tell that another keeper is cut off, and not the whole cluster.
  const isShown = (kind: ProblemKind): boolean => kind !== 'keeper-cut-off' || hasLeader
  const { leader, trouble: own } = member.status()
  const hasLeader = leader !== 0 && own?.kind !== 'keeper-cut-off'
  return member.memberList().flatMap(({ id, trouble }) => {
    if (!trouble || trouble.lastedMs < limits.troubleLastsMs || !isShown(trouble.kind)) return []
    const { kind, reason, lastedMs } = trouble
    return { kind, subject: readMemberName(member.store, id), reason, sinceMs: Math.round(clock.wall() - lastedMs) }
  })
}

/** Gathers the rows of a rollout's processes from all members. */

import { AGENT_ROLE } from '../../model/records/deploy.js'
import type { Rollout } from '../../model/rollout/record.js'
import type { LiveRow, RowFilter } from '../../model/status/row.js'
import type { Rows } from '../processes/types.js'

export interface Reported {
  readonly rows: readonly LiveRow[]
  /** True if every active member has answered and knew the newest step. */
  readonly isComplete: boolean
}

/** Asks for the roles with steps, and for the agents, whose heartbeats prove that their reports are current. */
const filterOf = ({ record: { id, names, roles }, revision }: Rollout): RowFilter => ({
  roles: [AGENT_ROLE, ...roles.map(({ role }) => role)],
  change: { rollout: id, names, revision },
})

export async function gatherReports(all: Rows, rollout: Rollout): Promise<Reported> {
  const { rows, isCurrentAt } = await all.gather(filterOf(rollout))
  return { rows: rows.filter(({ change }) => change), isComplete: isCurrentAt(rollout.modRevision) }
}

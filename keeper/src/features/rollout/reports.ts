/** Gathers the rows of a rollout's processes from all members. */

import { sinceVersion } from '../../base/cluster-versions.js'
import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { type Rollout, readRollout } from '../../model/rollout/record.js'
import type { Delivery, LiveRow, RowFilter } from '../../model/status/row.js'
import { ClusterRows, type MemberRow } from '../../runtime/cluster-rows.js'
import { otherMembers } from '../../runtime/member-call.js'
import type { Platform } from '../feature.js'
import type { Rows } from '../processes/types.js'

export interface Reported {
  readonly rows: readonly LiveRow[]
  /** True if every active member has answered and knew the newest step. */
  readonly isComplete: boolean
}

/** A row as members before cluster version `sinceVersion.status` ask for it and send it. */
interface OlderReport extends MemberRow, Delivery, Pick<LiveRow, 'silentMs' | 'provenAgoMs' | 'errors'> {
  /** `cluster/role` */
  readonly role: string
  readonly instance: string
}

/** Asks for the roles with steps, and for the agents, whose heartbeats prove that their reports are current. */
const filterOf = ({ record: { id, names, roles }, revision }: Rollout): RowFilter => ({
  roles: [AGENT_ROLE, ...roles.map(({ role }) => role)],
  change: { rollout: id, names, revision },
})

export class Reports {
  readonly #member: Platform['member']
  readonly #rows: Rows
  readonly #older: ClusterRows<OlderReport>

  constructor(member: Platform['member'], rows: Rows) {
    this.#member = member
    this.#rows = rows
    this.#older = new ClusterRows<OlderReport>(
      { member, limits },
      {
        topic: 'rollout.reports',
        rows: (query) => this.#olderReportsHere((query as { id: string }).id),
        keyOf: ({ role, instance }) => `${role}/${instance}`,
      },
    )
  }

  close(): void {
    this.#older.close()
  }

  async gather(rollout: Rollout): Promise<Reported> {
    if (this.#member.store.clusterVersion() >= sinceVersion.status) {
      const { rows, isCurrentAt } = await this.#rows.gather(filterOf(rollout))
      return { rows: rows.filter(({ change }) => change), isComplete: isCurrentAt(rollout.modRevision) }
    }
    const { rows, revisions } = await this.#older.gather({ id: rollout.record.id })
    const isCurrent = (id: number): boolean => (revisions.get(id) ?? -1) >= rollout.modRevision
    return {
      rows: rows.map(rowOf),
      isComplete: otherMembers(this.#member).every(({ id, active }) => !active || isCurrent(id)),
    }
  }

  #olderReportsHere(id: string): OlderReport[] {
    const rollout = readRollout(this.#member.store, DEFAULT_NAMESPACE, id)
    const rows = rollout ? this.#rows.here(filterOf(rollout)) : []
    // Of two reports with one key the later one counts, and that must be the one of the session.
    return rows.toReversed().flatMap(olderReportOf)
  }
}

function olderReportOf({ path, member, connected, reader, atUnixMs = 0, change, ...row }: LiveRow): OlderReport[] {
  if (!change) return []
  const { errors, provenAgoMs } = row
  const silentMs = change.state === 'due' ? row.silentMs : undefined
  const where = {
    role: roleOf(path),
    instance: instanceOf(path),
    member,
    connected,
    ...(reader && { reader, atUnixMs }),
  }
  return [{ ...where, ...change, errors, provenAgoMs, silentMs }]
}

const rowOf = ({ role, instance, state, refusal, isUnchanged, ...row }: OlderReport): LiveRow => ({
  ...row,
  path: `${role}/${instance}`,
  change: { state, ...(refusal !== undefined && { refusal }), ...(isUnchanged && { isUnchanged }) },
})

import type { RoleSummary } from '@keeper/proto'
import type { LabelledReading } from '../../http/metrics.js'
import { healthStates } from '../../model/health.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { readRole, readRoleNames } from '../../model/role.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'
import type { HealthCounts } from './health-counts.js'

export function roleMetrics(
  { member: { store }, quorum }: Pick<Platform, 'member' | 'quorum'>,
  counts: HealthCounts,
): LabelledReading[] {
  return [
    {
      name: 'keeper_role_processes',
      help: 'Processes of a role by health; the same at every keeper that has a quorum.',
      labels: ['role', 'health'],
      *readAll() {
        // The current time, and since when this member has had a leader. Health is judged against both.
        const moment = quorum.moment()
        for (const role of rolesOf(store, counts)) {
          const byHealth = counts.count(role, moment)
          for (const health of healthStates) yield { labels: { role, health }, value: byHealth[health] }
        }
      },
    },
    {
      name: 'keeper_role_wanted',
      help: 'Processes that a role shall have: deploy.count, or else its slots; the same at every keeper.',
      labels: ['role'],
      readAll: () => wantedCounts(store).map(([role, value]) => ({ labels: { role }, value })),
    },
  ]
}

/**
 * Summarizes each role file. `wanted` is the number of processes that the role should have. `slots` is 0 for a role
 * without slots. `deployed` means that agents run the role, and `job` that they run it on a schedule.
 */
export const roleSummaries = (store: StoreReader): (RoleSummary & { role: string })[] =>
  readRoleNames(store).map((role) => {
    const { deploy, slots } = readRole(store, role)
    const wanted = deploy?.count ?? slots
    return {
      role,
      ...(wanted !== undefined && { wanted }),
      slots: slots ?? 0,
      deployed: deploy !== undefined,
      job: deploy?.schedule !== undefined,
    }
  })

const wantedCounts = (store: StoreReader): (readonly [role: string, count: number])[] =>
  roleSummaries(store).flatMap(({ role, wanted }) => (wanted === undefined ? [] : [[role, wanted] as const]))

/** Returns the roles that have processes or should have some. It omits the built-in role under which agents join. */
function rolesOf(store: StoreReader, counts: HealthCounts): string[] {
  const roles = new Set([...wantedCounts(store).map(([role]) => role), ...counts.roles()])
  return [...roles].filter((role) => role !== AGENT_ROLE)
}

import type { LabelledReading } from '../../http/metrics.js'
import { type HealthState, healthStates, type Moment, readDoubtful, readHealth } from '../../model/health.js'
import { readProcess, roleOf } from '../../model/process.js'
import { readPaths } from '../../model/read.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { deployedPaths, readRole, readRoleNames } from '../../model/role.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'

/** What `/metrics` says of each role. */
export function roleMetrics({ member: { store }, quorum }: Platform): LabelledReading[] {
  return [
    {
      name: 'keeper_role_processes',
      help: 'Processes of a role by health; the same at every keeper that has a quorum.',
      labels: ['role', 'health'],
      *readAll() {
        const moment = quorum.moment()
        for (const role of rolesOf(store)) {
          const all = statesOf(store, role, moment)
          for (const health of healthStates)
            yield { labels: { role, health }, value: all.filter((state) => state === health).length }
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

/** One for each process that the role shall have, has placed or has a session of. */
function statesOf(store: StoreReader, name: string, moment: Moment): HealthState[] {
  const role = readRole(store, name)
  const doubtful = readDoubtful(store, name, moment)
  const live = new Set(readPaths(store, DEFAULT_NAMESPACE, 'instance', name))
  const placed = readPaths(store, DEFAULT_NAMESPACE, 'placement', name)
  const paths = new Set([...deployedPaths(name, role.deploy?.count ?? 0), ...placed, ...live])
  return Array.from(paths, (path) =>
    live.has(path) && !doubtful.has(path) ? 'healthy' : readHealth(store, readProcess(store, path), moment, role).state,
  )
}

const wantedCounts = (store: StoreReader): (readonly [role: string, count: number])[] =>
  readRoleNames(store).flatMap((role) => {
    const { deploy, slots } = readRole(store, role)
    const count = deploy?.count ?? slots
    return count === undefined ? [] : [[role, count] as const]
  })

/** The roles that shall have processes, or have some. */
function rolesOf(store: StoreReader): string[] {
  const found = (['placement', 'instance'] as const).flatMap((kind) => readPaths(store, DEFAULT_NAMESPACE, kind))
  const roles = new Set([...wantedCounts(store).map(([role]) => role), ...found.map(roleOf)])
  return [...roles].filter((role) => role !== AGENT_ROLE)
}

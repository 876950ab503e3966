/** The live views of roles and hosts. Degraded ones come first. */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { roleFileName } from '../../model/role.js'
import { searchFor } from '../../model/timeline/filter.js'
import { isMixed } from '../../model/versions.js'
import type { Facts } from './facts.js'
import { countsOf, type ReportedProcess } from './processes.js'
import { pageOf, type Query } from './query.js'
import type { HostRow, LiveViews, RoleRow, Versions } from './types.js'

interface Fleet {
  readonly facts: Facts
  readonly processes: readonly ReportedProcess[]
}

/** Compares names in natural order: `room-2` comes before `room-10`. */
export const { compare } = new Intl.Collator('en', { numeric: true })

/** Whether a role lacks healthy processes or slot holders. A process with unknown health counts as healthy. */
const isShort = ({ wanted = 0, healthy, counts, slots, slotsHeld }: RoleRow): boolean =>
  healthy + counts.unknown < wanted || slotsHeld < slots

export function roleList({ facts, processes }: Fleet, query: Query<'roles'>): LiveViews['roles'] {
  const byRole = groupBy(processes, ({ row }) => row.role)
  const files = new Map(facts.roles.map((one) => [one.role, one]))
  const held = new Set(facts.status.held.map(({ name }) => name))
  const all = [...new Set([...files.keys(), ...byRole.keys()])].map((role): RoleRow => {
    const some = byRole.get(role) ?? []
    const rows = some.map(({ row }) => row)
    const { wanted, slots = 0, deployed = false, job = false } = files.get(role) ?? {}
    return {
      role,
      ...(typeof wanted === 'number' && !job && { wanted }),
      healthy: some.filter(({ health, row }) => health?.state === 'healthy' && row.health !== 'unknown').length,
      counts: countsOf(rows),
      slots,
      slotsHeld: rows.filter(({ slot }) => slot).length,
      versions: [...new Set(rows.flatMap(({ version }) => version ?? []))],
      file: files.has(role) ? roleFileName(role) : '',
      deployed,
      job,
      held: held.has(roleFileName(role)),
    }
  })
  const isFound = searchFor(query.q)
  const found = all
    .filter(({ role }) => isFound(role))
    .sort((a, b) => Number(isShort(b)) - Number(isShort(a)) || compare(a.role, b.role))
  return {
    total: all.length,
    short: all.filter(isShort).length,
    paused: Boolean(facts.automation?.pausedBy),
    ...pageOf(found, query),
  }
}

export const versionsOf = ({ versions }: Facts): Versions => ({
  isMixed: isMixed(versions),
  groups: versions.map(({ agents, ...group }) => ({
    ...group,
    agents: agents.slice(0, limits.consoleVersionAgentsMax),
    agentCount: agents.length,
  })),
})

const isDown = ({ state }: HostRow): boolean => state !== 'up'

export function hostList({ facts, processes }: Fleet, query: Query<'hosts'>): LiveViews['hosts'] {
  const { fleet } = facts
  const sampled = groupBy(
    processes.filter(({ usage, placement }) => usage && placement),
    ({ row }) => row.host,
  )
  const unknown = groupBy(
    processes.filter(({ row }) => row.deployed && row.health === 'unknown'),
    ({ row }) => row.host,
  )
  const stuck = facts.problems.filter(({ kind }) => kind === 'drain-stuck')
  const all = (fleet?.hosts ?? []).map(
    ({ name, state, labels, processes, up, drainedBy, drainedReason, ...host }): HostRow => {
      const here = sampled.get(name) ?? []
      const sum = (figure: 'cpu' | 'rssBytes'): number => here.reduce((total, { row }) => total + (row[figure] ?? 0), 0)
      return {
        name,
        state,
        labels,
        processes,
        up,
        unknown: unknown.get(name)?.length ?? 0,
        stopped: host.stopped,
        stuck: stuck.find(({ subject }) => subject === name)?.count ?? 0,
        drainedBy,
        drainedReason,
        version: host.version,
        sinceMs: Number(host.sinceMs),
        memoryBytes: Number(host.memoryBytes),
        ...(here.length > 0 && { cpu: sum('cpu'), rssBytes: sum('rssBytes') }),
      }
    },
  )
  const isFound = searchFor(query.q)
  const found = all
    .filter(({ name, state, version, labels }) =>
      isFound([name, state, version, ...Object.entries(labels).map((pair) => pair.join('='))].join(' ')),
    )
    .sort(
      // Hosts that are down come first, then those with the most processes that are not up.
      (a, b) =>
        Number(isDown(b)) - Number(isDown(a)) || b.processes - b.up - (a.processes - a.up) || compare(a.name, b.name),
    )
  return {
    total: all.length,
    down: all.filter(isDown).length,
    brake: fleet?.brake ?? '',
    versions: versionsOf(facts),
    ...pageOf(found, query),
  }
}

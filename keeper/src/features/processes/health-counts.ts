import {
  type HealthState,
  hasQuorum,
  healthStates,
  type Moment,
  readHealth,
  readPossiblyUnhealthy,
} from '../../model/health.js'
import { processKinds, readProcess, roleOf } from '../../model/process.js'
import { hasRecord, readPaths } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { deployedPaths, readRole, roleOfFile } from '../../model/role.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'

/** The paths of a role's instances that have a session or a placement. Each path is in exactly one of the sets. */
interface Paths {
  /** The paths that were healthy at the last count, and whose records have not changed since. */
  readonly healthy: Set<string>
  readonly others: Set<string>
}

const listingKinds = ['instance', 'placement'] as const

/**
 * Counts the processes of roles by health. A healthy process never turns unhealthy without a record change, so a count
 * re-evaluates only the processes that were not healthy, or whose records have changed.
 */
export class HealthCounts implements Controller {
  readonly name = 'health-counts'
  readonly runsOn = 'every-member'
  readonly watches = [...processKinds, 'host', 'config'] as const
  readonly #store: StoreReader
  /** By role. Undefined before the first count, and after a change that may concern many processes. */
  #roles: Map<string, Paths> | undefined

  constructor(store: StoreReader) {
    this.#store = store
  }

  open(): Reconciler {
    this.#roles = undefined
    return {
      changed: (change) => {
        this.#changed(change)
        return false
      },
    }
  }

  /** The roles that have a process with a session or a placement. */
  roles(): string[] {
    return [...this.#read().keys()].sort()
  }

  /** The paths of the processes that are placed or have a session, and are not healthy. */
  notHealthy(moment: Moment): string[] {
    return [...this.#read()].flatMap(([role, { others }]) => {
      if (others.size > 0 || !hasQuorum(moment)) this.count(role, moment)
      return [...others]
    })
  }

  /** Counts the role's processes that are wanted, placed or have a session. */
  count(name: string, moment: Moment): Record<HealthState, number> {
    const store = this.#store
    const role = readRole(store, name)
    const { healthy, others } = this.#read().get(name) ?? noPaths()
    // Without a quorum `ledSinceMs` lies in the future, and no earlier result can be trusted.
    if (moment.ledSinceMs > moment.nowMs) {
      for (const path of healthy) others.add(path)
      healthy.clear()
    }
    // One pass over the role's reports is cheaper than reading many processes one by one.
    const possiblyUnhealthy = others.size > healthy.size / 4 ? readPossiblyUnhealthy(store, name, moment) : others
    const healthOfPath = (path: string): HealthState => readHealth(store, readProcess(store, path), moment, role).state
    const counts = Object.fromEntries(healthStates.map((state) => [state, 0])) as Record<HealthState, number>
    counts.healthy = healthy.size
    for (const path of deployedPaths(name, role.deploy?.count ?? 0))
      if (!healthy.has(path) && !others.has(path)) counts[healthOfPath(path)]++
    for (const path of others) {
      const state = possiblyUnhealthy.has(path) ? healthOfPath(path) : 'healthy'
      counts[state]++
      if (state !== 'healthy') continue
      others.delete(path)
      healthy.add(path)
    }
    return counts
  }

  #read(): Map<string, Paths> {
    if (this.#roles) return this.#roles
    const roles = new Map<string, Paths>()
    for (const kind of listingKinds)
      for (const path of readPaths(this.#store, DEFAULT_NAMESPACE, kind)) add(roles, path)
    this.#roles = roles
    return roles
  }

  #changed({ kind, path, kv }: RecordChange): void {
    const roles = this.#roles
    if (!roles || (kind === 'config' && roleOfFile(path) === undefined)) return
    const role = roleOf(path)
    // A path without an instance part belongs to a record about the whole role, such as a stop.
    if (kind === 'host' || kind === 'config' || path === role) {
      this.#roles = undefined
      return
    }
    const paths = roles.get(role)
    // A changed process must be evaluated again, so move it out of `healthy`.
    if (paths?.healthy.delete(path)) paths.others.add(path)
    if (kind !== 'instance' && kind !== 'placement') return
    if (kv || listingKinds.some((one) => hasRecord(this.#store, one, path))) add(roles, path)
    else if (paths) {
      const wasListed = paths.others.delete(path)
      if (wasListed && paths.others.size + paths.healthy.size === 0) roles.delete(role)
    }
  }
}

const noPaths = (): Paths => ({ healthy: new Set(), others: new Set() })

function add(roles: Map<string, Paths>, path: string): void {
  const paths = roles.get(roleOf(path)) ?? noPaths()
  roles.set(roleOf(path), paths)
  paths.others.add(path)
}

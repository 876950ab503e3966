import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { getOrInsert } from '../../base/maps.js'
import type { StoreReader } from '../../store/types.js'
import { type Health, hasQuorum, type Moment, readHealth, readPossiblyUnhealthy, uncheckedHealth } from '../health.js'
import { instanceOf, type Process, readProcess, roleOf } from '../process.js'
import { hasRecord, readRecord } from '../read.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { type RoleSpec, readRole } from '../role.js'
import type { Fault } from './fault.js'
import { readUnlisted } from './record-faults.js'
import type { LiveRow } from './row.js'
import { faultsOfRow } from './row-faults.js'
import { type ProcessStatus, statusOf } from './status.js'

/** A process whose level is `wrong` or `unknown`: `TroubledProcess` on the wire. */
export interface Troubled extends Pick<ProcessStatus, 'condition' | 'reason'> {
  readonly role: string
  readonly instance: string
}

/** Reads the status of processes at one moment. Create one for each round, because it caches what it has read. */
export class StatusReader {
  readonly #store: StoreReader
  readonly #moment: Moment
  readonly #rows: ReadonlyMap<string, readonly LiveRow[]>
  readonly #silent: readonly number[]
  readonly #roles = new Map<string, RoleSpec>()
  readonly #ofRoles = new Map<string, Map<string, ProcessStatus>>()
  readonly #processes = new Map<string, Process>()
  readonly #unlisted = new Map<string, ReadonlyMap<string, Fault>>()

  /** `rows` are those that the members have sent, and `silent` the members that did not answer. */
  constructor(store: StoreReader, moment: Moment, rows: readonly LiveRow[] = [], silent: readonly number[] = []) {
    this.#store = store
    this.#moment = moment
    this.#rows = groupBy(rows, ({ path }) => path)
    this.#silent = silent
  }

  roleAt(path: string): RoleSpec {
    const name = roleOf(path)
    return getOrInsert(this.#roles, name, () => readRole(this.#store, name))
  }

  processAt(path: string): Process {
    return getOrInsert(this.#processes, path, () => readProcess(this.#store, path))
  }

  #unlistedOf(role: string): ReadonlyMap<string, Fault> {
    return getOrInsert(this.#unlisted, role, () => readUnlisted(this.#store, role))
  }

  /** `health` replaces the one that the records give. */
  of(process: Process, health?: Health): ProcessStatus {
    const { path } = process
    const rows = this.#rows.get(path) ?? []
    const role = this.roleAt(path)
    const isSilent = rows.some(({ member }) => this.#silent.includes(member))
    return statusOf({
      process,
      role,
      rows,
      health: health ?? readerHealth(process, rows) ?? readHealth(this.#store, process, this.#moment, role),
      final: readRecord(this.#store, DEFAULT_NAMESPACE, 'lastword', path)?.record,
      unlisted: this.#unlistedOf(roleOf(path)).get(path),
      keeper: isSilent ? 'silent' : hasQuorum(this.#moment) ? undefined : 'cut-off',
      nowMs: this.#moment.nowMs,
    })
  }

  /** By path: the processes of a role that may not be fine, or of which metrics are expected. All others are fine. */
  ofRole(role: string): Map<string, ProcessStatus> {
    return getOrInsert(this.#ofRoles, role, () => this.#readRole(role))
  }

  #readRole(role: string): Map<string, ProcessStatus> {
    const paths = readPossiblyUnhealthy(this.#store, role, this.#moment)
    for (const path of this.#unlistedOf(role).keys()) if (hasRecord(this.#store, 'instance', path)) paths.add(path)
    const isNotable = (row: LiveRow): boolean =>
      !!row.expected?.length || faultsOfRow(row, this.#moment.nowMs).length > 0
    for (const [path, rows] of this.#rows) if (roleOf(path) === role && rows.some(isNotable)) paths.add(path)
    return new Map(Array.from(paths, (path) => [path, this.of(this.processAt(path))]))
  }
}

/** The health of a program that only reads by HTTP, and so has no record. */
function readerHealth({ live, placement }: Process, rows: readonly LiveRow[]): Health | undefined {
  const reader = live || placement ? undefined : rows.find((row) => row.reader)
  if (!reader) return undefined
  return reader.connected ? uncheckedHealth(0) : { state: 'unknown', reason: 'it has stopped reading', sinceMs: 0 }
}

/** The first of the processes that are `wrong` or `unknown`. */
export const troubledOf = (statuses: Iterable<readonly [path: string, ProcessStatus]>): Troubled[] =>
  [...statuses]
    .filter(([, { level }]) => level === 'wrong' || level === 'unknown')
    .slice(0, limits.problemProcessesMax)
    .map(([path, { condition, reason, faults }]) => {
      // The reason of a refusal may quote its config, which the reader of this list need not be allowed to see.
      const config = faults.find(({ kind }) => kind === condition)?.facts?.config
      return {
        role: roleOf(path),
        instance: instanceOf(path),
        condition,
        reason: config ? `r${config.wanted}` : reason,
      }
    })

/** The one call by which a member asks the others for their processes. */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import type { Labels } from '../../model/audience.js'
import { pathOf, roleOf } from '../../model/process.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import type { ProblemKind } from '../../model/records/problem.js'
import { labelsOf } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { labelsOfPath, parseSelector, selects } from '../../model/selector.js'
import type { LiveRow, RowFilter } from '../../model/status/row.js'
import { faultsOfRow } from '../../model/status/row-faults.js'
import { ClusterRows, type Needed } from '../../runtime/cluster-rows.js'
import { otherMembers } from '../../runtime/member-call.js'
import type { SessionHub } from '../../session/hub/hub.js'
import type { Session } from '../../session/stream/session.js'
import type { LedgerEntry } from '../../session/types.js'
import type { Platform } from '../feature.js'
import { RowMaker, type RowMakerOptions } from './row-maker.js'
import type { GatheredRows, Rows } from './types.js'

export interface RowsOptions extends Pick<Platform, 'member' | 'clock'>, Pick<RowMakerOptions, 'usageOf'> {
  readonly hub: Pick<SessionHub, 'sessions' | 'remoteSessions'>
  /** The ledger rows of the programs that read from this member by HTTP. */
  readerRows(configs: readonly string[] | 'all' | 'unapplied'): readonly LedgerEntry[]
}

export class ProcessRows implements Rows {
  readonly #options: RowsOptions
  readonly #cluster: ClusterRows<LiveRow>

  constructor(options: RowsOptions) {
    this.#options = options
    this.#cluster = new ClusterRows<LiveRow>(
      { member: options.member, limits },
      {
        topic: 'processes.rows',
        rows: (filter, needed) => this.here(filter, needed),
        keyOf: ({ path, reader }) => (reader ? `${path} http` : path),
      },
    )
  }

  close(): void {
    this.#cluster.close()
  }

  async gather(filter: RowFilter): Promise<GatheredRows> {
    const { rows, revisions } = await this.#cluster.gather(filter)
    const others = otherMembers(this.#options.member)
    return {
      rows,
      silent: others.flatMap(({ id }) => (revisions.has(id) ? [] : id)),
      isCurrentAt: (revision) => others.every(({ id, active }) => !active || (revisions.get(id) ?? -1) >= revision),
    }
  }

  here(filter: RowFilter, needed: Needed = () => true): LiveRow[] {
    const { hub, clock, readerRows } = this.#options
    const { paths, change, withReaders, withDetails, onlyFaulty } = filter
    const maker = new RowMaker(this.#options, filter)
    if (filter.watch) return this.#ofWatch(maker, new Set(filter.watch.paths))
    const isSelected = selectionOf(filter)
    const nowMs = clock.wall()
    const rows: LiveRow[] = []
    const add = (path: string, labels: Labels, make: () => LiveRow): void => {
      if (!isSelected(path, labels)) return
      const row = make()
      if (!onlyFaulty || faultsOfRow(row, nowMs).length > 0) rows.push(row)
    }
    /** By role: how many processes have no fault except a pending ack. Only the first few get a row. */
    const updating = new Map<string, number>()
    const needsRow = (session: Session): boolean => {
      const glance = onlyFaulty && isSelected(session.path, session.labels) ? maker.glanceAt(session) : 'unclear'
      if (glance !== 'updating') return glance === 'unclear'
      const role = roleOf(session.path)
      const count = (updating.get(role) ?? 0) + 1
      updating.set(role, count)
      return count <= limits.problemProcessesMax
    }
    for (const session of paths ? paths.flatMap((path) => hub.sessions.at(path) ?? []) : hub.sessions.all())
      if (session.namespace === DEFAULT_NAMESPACE && needsRow(session))
        add(session.path, session.labels, () => maker.ofSession(session))
    for (const [path, entries] of groupBy(readerRows(withReaders ? 'all' : (change?.names ?? 'unapplied')), pathOf))
      add(path, labelsOfPath(path), () => maker.ofReader(path, entries))
    for (const remote of withDetails ? hub.remoteSessions() : []) {
      const { identity, member } = remote.record
      if (remote.namespace === DEFAULT_NAMESPACE && needed(member, remote.since))
        add(pathOf(identity), labelsOf(identity), () => maker.ofRemote(remote))
    }
    return onlyFaulty ? firstOfEachFault(rows, updating, nowMs) : rows
  }

  #ofWatch(maker: RowMaker, named: ReadonlySet<string>): LiveRow[] {
    const { hub, readerRows } = this.#options
    const rows: LiveRow[] = []
    const alike = new Map<string, { readonly row: LiveRow; count: number; provenAgoMs: number }>()
    const fold = (key: string, provenAgoMs: number, make: () => LiveRow): void => {
      const group = alike.get(key) ?? { row: make(), count: 0, provenAgoMs }
      group.count++
      group.provenAgoMs = Math.max(group.provenAgoMs, provenAgoMs)
      alike.set(key, group)
    }
    for (const session of hub.sessions.all()) {
      const isNamed = named.has(session.path)
      if (session.namespace !== DEFAULT_NAMESPACE || (!isNamed && roleOf(session.path) === AGENT_ROLE)) continue
      const likeness = isNamed ? undefined : maker.likenessOf(session)
      if (likeness) fold(likeness.key, likeness.provenAgoMs, () => maker.ofSession(session))
      else rows.push(maker.ofSession(session))
    }
    for (const [path, entries] of groupBy(readerRows('all'), pathOf)) {
      const row = maker.ofReader(path, entries)
      if (!row.changed?.[0]) continue
      if (row.changed.some(({ delivery }) => delivery.refusal)) rows.push(row)
      else fold(`${roleOf(path)} ${JSON.stringify(row.changed)}`, 0, () => row)
    }
    return [...rows, ...Array.from(alike.values(), ({ row, ...group }) => ({ ...row, ...group }))]
  }
}

function selectionOf({ roles, paths, target }: RowFilter): (path: string, labels: Labels) => boolean {
  const selector = target ? parseSelector(target) : undefined
  const [someRoles, somePaths] = [roles && new Set(roles), paths && new Set(paths)]
  return (path, labels) =>
    (!someRoles || someRoles.has(roleOf(path))) &&
    (!somePaths || somePaths.has(path)) &&
    (!selector || selects(selector, labels))
}

/** Keeps the first rows of each role and set of faults. The `count` of the last one includes the omitted rows. */
function firstOfEachFault(rows: readonly LiveRow[], updating: ReadonlyMap<string, number>, nowMs: number): LiveRow[] {
  const keyOf = (role: string, kinds: readonly ProblemKind[]): string => [role, ...kinds].join()
  const withoutRow = new Map(
    Array.from(updating, ([role, count]) => [keyOf(role, ['behind']), Math.max(0, count - limits.problemProcessesMax)]),
  )
  const kindsOf = (row: LiveRow): ProblemKind[] => faultsOfRow(row, nowMs).map(({ kind }) => kind)
  const groups = [...groupBy(rows, (row) => keyOf(roleOf(row.path), kindsOf(row)))]
  const each = Math.max(1, Math.min(limits.problemProcessesMax, Math.floor(limits.symptomsMax / groups.length)))
  return groups.slice(0, limits.symptomsMax).flatMap(([key, all]) => {
    const count = all.length + (withoutRow.get(key) ?? 0)
    return all.slice(0, each).map((row, at) => (at === each - 1 ? { ...row, count: count - at } : row))
  })
}

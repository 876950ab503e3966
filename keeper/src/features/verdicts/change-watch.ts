/** Finds the processes that a change without steps has reached, of whatever role, and examines them together. No I/O. */

import { groupBy } from '../../base/lists.js'
import { runsWantedProgram } from '../../model/health.js'
import { changeSetAt } from '../../model/history.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import type { ChangeSetRecord } from '../../model/records/config.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { deployedPaths, readRole, restartMsOf, roleFileName, roleOfFile } from '../../model/role.js'
import { isAtLastStep } from '../../model/rollout/record.js'
import type { ChangedValue, Delivery, LiveRow } from '../../model/status/row.js'
import { Concerned, namesReachedBy } from '../../model/verdict/concerned.js'
import { Examination } from '../../model/verdict/examination.js'
import { harmOf, OldProblems } from '../../model/verdict/harm.js'
import type { Terms } from '../../model/verdict/look.js'
import { clearsChange } from '../../model/verdict/outcome.js'
import type { WatchProgress } from '../../model/verdict/read.js'
import type { Watched } from '../../model/verdict/stored.js'
import { OVERDUE_MS, type Sighting, type Witness } from '../../model/verdict/types.js'
import type { StoreReader } from '../../store/types.js'
import type { Watch, WatchRound } from './types.js'

/** The worst first. */
const deliveryOrder: readonly Delivery['state'][] = ['refused', 'spread', 'due', 'restart', 'has']

const FAILING_START_SHARE = 1 / 4

const readsNone: Delivery = { state: 'has', isUnchanged: true }

export class ChangeWatch implements Watch {
  readonly id: string
  readonly names: ReadonlySet<string>
  readonly tracked = new Set<string>()
  readonly examination: Examination
  readonly #watched: Watched
  readonly #concerned: Concerned
  readonly #old: OldProblems
  /** The roles that it has reached so far. */
  readonly #roles = new Set<string>()
  /** The processes that a later rollout has reached before its last step, and that were not `#troubled` then. */
  readonly #canaries = new Set<string>()
  #troubled = new Set<string>()
  /** The time in which the processes without a row of their own have been well with the change. */
  #well: { readonly sinceAt: number; readonly untilAt: number } | undefined
  /** True once all those processes have had the change at the same check. */
  #hasArrived = false

  constructor(store: StoreReader, watched: Watched, set: ChangeSetRecord) {
    this.id = set.id
    this.#watched = watched
    this.#concerned = new Concerned(store, namesReachedBy(store, set), watched.revision)
    this.names = set.undoes === undefined ? this.#concerned.names : new Set()
    this.#old = new OldProblems(store, set.wallMs)
    this.examination = new Examination(this.#old, watched.record.errorDoubts)
    for (const role of [...this.#concerned.names].flatMap((name) => roleOfFile(name) ?? []))
      for (const path of this.#isStepped(role) ? [] : deployedPaths(role, readRole(store, role).deploy?.count ?? 0))
        this.tracked.add(path)
  }

  reaches(round: WatchRound, role: string): boolean {
    this.#sight(round)
    return this.#roles.has(role)
  }

  judge(round: WatchRound): WatchProgress {
    const { store, now, moment, statuses } = round
    const { record, revision } = this.#watched
    const well = this.#well ?? { sinceAt: now, untilAt: now }
    const witnesses = [...this.#sight(round)].flatMap(([role, sightings]) => {
      const present = sightings.filter(({ path, count }) => {
        const process = count ? undefined : statuses.processAt(path)
        return process && (process.live || process.placement || round.rows.has(path))
      })
      return this.examination.examine(round, role, {
        well,
        sightings,
        terms: this.#termsOf(round, role),
        statuses: new Map(present.map(({ path }) => [path, statuses.of(statuses.processAt(path))])),
      })
    })
    const harm = harmOf(this.#old.bystandersOf(store, [...this.#concerned.names], moment.nowMs))
    const incomplete = { cause: 'arriving', reason: 'waits for the reports of keepers' } as const
    const isSpreading = witnesses.some(({ delivery }) => delivery?.state === 'spread')
    const isRestarting = witnesses.some(({ arrival, process }) => arrival === 'awaits-restart' && process.placement)
    const specs = Array.from(this.#roles, (role) => statuses.roleAt(role))
    const graceMs = Math.max(0, ...specs.map((spec) => (isRestarting ? restartMsOf(spec) : spec.startMs)))
    const judged = this.examination.judge(round, {
      witnesses,
      watchMs: record.watchMs,
      deadlineMs: isSpreading ? undefined : record.watchMs + graceMs,
      fault: harm.fault,
      obstacle: harm.obstacle ?? (round.isCurrentAt(revision) ? undefined : incomplete),
    })
    const isArriving = isSpreading || witnesses.some(({ count, arrival }) => count && arrival === 'due')
    this.#well = { sinceAt: isArriving && !this.#hasArrived ? now : well.sinceAt, untilAt: now }
    this.#hasArrived ||= !isArriving
    this.#track(witnesses, now - well.sinceAt)
    const pathsOf = (test: (one: Witness) => boolean): string[] => witnesses.filter(test).map(({ path }) => path)
    this.#troubled = new Set(pathsOf((one) => one.troubledMs !== undefined || !!judged.doubted?.includes(one.instance)))
    const isDoubted = ({ presence }: Witness): boolean => presence === 'silent' && judged.cause === 'vanished'
    return {
      judged,
      sick: pathsOf((one) => clearsChange(one) && one.says !== 'against'),
      failing: pathsOf((one) => one.says === 'against' || one.finding?.cause === 'lone-failure' || isDoubted(one)),
      gone: pathsOf((one) => one.says === 'nothing' && !isDoubted(one)),
    }
  }

  /** Stops tracking a process separately once it is like the healthy processes that share a row. */
  #track(witnesses: readonly Witness[], plainMs: number): void {
    for (const one of witnesses) {
      const isProven = one.wellMs >= plainMs && one.provenAgoMs <= OVERDUE_MS
      const isWell = one.says === 'well' ? isProven : one.says === 'without' && one.troubledMs === undefined
      const hasPast =
        one.exits + one.lapses > 0 || one.wasSick || one.expected.length > 0 || one.errorReport?.kind === 'counts'
      if (!one.count && (!isWell || hasPast || !one.delivery)) this.tracked.add(one.path)
      else {
        this.tracked.delete(one.path)
        this.examination.forget(one.path)
      }
    }
  }

  #isStepped(role: string): boolean {
    return this.#watched.record.subject.steppedRoles?.includes(role) === true
  }

  /** By role, for the roles that the change has reached. */
  #sight(round: WatchRound): Map<string, Sighting[]> {
    const { rows, statuses } = round
    const concerned = this.#concerned
    const byRole = groupBy([...new Set([...rows.keys(), ...round.exceptions, ...this.tracked])], roleOf)
    const sightings = new Map<string, Sighting[]>()
    for (const [role, paths] of byRole) {
      if (role === AGENT_ROLE || this.#isStepped(role)) continue
      const deliveries = paths.map((path) => this.#deliveryIn(rows.get(path), round))
      const isRead = this.#roles.has(role) || deliveries.some((one) => one && !one.isUnchanged)
      const some = paths.flatMap((path, at): Sighting[] => {
        const known = deliveries[at]
        const isConcerned = known
          ? !known.isUnchanged || concerned.hasFileOf(role)
          : concerned.reachesDeployed(path, statuses.roleAt(role), isRead) || !!concerned.endWithIt(path, isRead)
        if (!known && !isConcerned && !this.tracked.has(path)) return []
        const delivery = rows.get(path)?.connected || known?.refusal ? known : undefined
        const { wallMs: reachedMs } = this.#watched.record
        const { count } = rows.get(path) ?? {}
        return [{ path, delivery, isConcerned, count, reachedMs, isReached: true, wait: round.waitOf(path) }]
      })
      if (some.some(({ isConcerned }) => isConcerned)) this.#roles.add(role)
      if (this.#roles.has(role)) sightings.set(role, this.#withoutCanaries(role, some, round))
    }
    return sightings
  }

  /** Omits the canaries of a later rollout, because their failures count against that rollout. */
  #withoutCanaries(role: string, all: Sighting[], { rollouts }: WatchRound): Sighting[] {
    const early = rollouts.find(
      ({ revision, record }) =>
        revision > this.#watched.revision && record.roles.some((part) => part.role === role && !isAtLastStep(part)),
    )
    for (const { path, count } of early ? all : [])
      if (!count && !this.#troubled.has(path) && early?.hasReached(role, instanceOf(path))) this.#canaries.add(path)
    const others = all.filter(({ path, count }) => count || !this.#canaries.has(path))
    return others.some(({ isConcerned }) => isConcerned) ? others : all
  }

  #deliveryIn(row: LiveRow | undefined, { newest, store }: WatchRound): Delivery | undefined {
    if (!row) return undefined
    const { revision } = this.#watched
    const own = ({ name, wanted, runs, delivery }: ChangedValue): Delivery => {
      // A later change inherits a failure that began with this one.
      if (wanted === revision || (delivery.failingSince ?? wanted) <= revision) return delivery
      // The process lags behind a later change, or has refused it. The refusal of an undo counts against the newest watched change.
      const isOfLater =
        !delivery.refusal || changeSetAt(store, wanted)?.undoes === undefined || (newest.get(name) ?? 0) > revision
      if (isOfLater && runs >= revision) return { state: 'has' }
      return isOfLater && delivery.refusal ? { state: 'due' } : delivery
    }
    const [worst = readsNone] = (row.changed ?? [])
      .filter(({ name, wanted }) => wanted >= revision && this.#concerned.names.has(name))
      .map(own)
      .sort((a, b) => deliveryOrder.indexOf(a.state) - deliveryOrder.indexOf(b.state))
    return worst
  }

  #termsOf({ store, statuses }: WatchRound, role: string): Terms {
    const { revision, record } = this.#watched
    // It does not wait for a program that a later change set deploys.
    const newest = readRecord(store, DEFAULT_NAMESPACE, 'config', roleFileName(role))?.modRevision ?? 0
    const hasRoleFile = this.#concerned.hasFileOf(role) && newest <= revision
    return {
      revision,
      hasRoleFile,
      awaitsHosts: hasRoleFile,
      watchMs: record.watchMs,
      startMs: statuses.roleAt(role).startMs,
      // All processes have the change, so waiting for the whole start timeout would be too long an outage.
      failingStartMs: statuses.roleAt(role).startMs * FAILING_START_SHARE,
      hasProgram: (process, spec) => !hasRoleFile || runsWantedProgram(process, spec),
    }
  }
}

/** Looks at the processes that a followed change concerns, and reads its verdict, for `Changes.Follow`. */

import { limits } from '../../../base/limits.js'
import { groupBy } from '../../../base/lists.js'
import { getOrInsert } from '../../../base/maps.js'
import { matches } from '../../../model/audience.js'
import { runsWantedProgram } from '../../../model/health.js'
import { changeSetAt } from '../../../model/history.js'
import { instanceOf, processKinds, roleOf } from '../../../model/process.js'
import { hasRecord, inOnePass, readPaths, readRecord } from '../../../model/read.js'
import { hasListMark } from '../../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { deployedPaths, readRole, readRoleNames, roleFileName } from '../../../model/role.js'
import { readPendingForSlots } from '../../../model/slot-count.js'
import { StatusReader, type Troubled, troubledOf } from '../../../model/status/read.js'
import type { Delivery } from '../../../model/status/row.js'
import { Concerned } from '../../../model/verdict/concerned.js'
import { type VerdictView, worseOf } from '../../../model/verdict/examination.js'
import { OldProblems } from '../../../model/verdict/harm.js'
import { type LookTerms, lookAt, type Scene, type Sight } from '../../../model/verdict/look.js'
import {
  type LeaderProgress,
  noProgress,
  rolloutAt,
  unprovenRevisions,
  verdictAt,
} from '../../../model/verdict/read.js'
import { type FaultStanding, type Settled, settledOf } from '../../../model/verdict/settled.js'
import { judgedRevisionOf, readWatched, storesVerdicts } from '../../../model/verdict/stored.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigContext } from '../context.js'
import { NextLook } from './next-look.js'

export interface Followed {
  readonly namespace: string
  readonly names: readonly string[]
  /** The revision of the followed change set; 0 if nothing has changed. */
  readonly revision: number
  readonly selector: Readonly<Record<string, string>>
}

/** What the ledger says of a process. `appliedMs` is undefined for a reader by HTTP. */
export interface LedgerReader {
  readonly delivery: Delivery
  readonly appliedMs: number | undefined
}
export type LedgerReaders = ReadonlyMap<string, LedgerReader>

/** The result of one check of the processes. */
export interface Assessment {
  readonly settled: ReadonlyMap<string, Settled>
  readonly statuses: StatusReader
  readonly leader: LeaderProgress
  /** The revisions whose verdicts count: the followed one, or else those of the live configs that are not proven. */
  readonly revisions: readonly number[]
  /** True while the change shuts out a process that does not get it, or leaves one out of a list. */
  readonly isHarming: boolean
  /** True if a role of the processes names its `errors`. */
  readonly countsErrors: boolean
}

export const readsNone: Delivery = { state: 'has', isUnchanged: true }

/** A change of one of these may end a wait. */
const watchedKinds = [...processKinds, 'lastword', 'unlisted', 'slot', 'host', 'verdict', 'rollout'] as const

export class SettlingProcesses {
  readonly #context: ConfigContext
  readonly #followed: Followed
  readonly #concerned: Concerned
  readonly #old: OldProblems
  readonly #hasLists: boolean
  /** The processes so far, because one that exits loses its ledger rows. */
  readonly #counted = new Set<string>()
  readonly #next: NextLook
  readonly #unwatch: () => void
  #last: Assessment | undefined

  /** `wake` is called when another look is due. */
  constructor(context: ConfigContext, followed: Followed, wake: () => void) {
    const { store } = context.member
    const set = changeSetAt(store, judgedRevisionOf(store, followed.revision))
    this.#context = context
    this.#followed = followed
    this.#concerned = new Concerned(store, followed.names, followed.revision)
    this.#old = new OldProblems(store, set?.wallMs ?? context.quorum.moment().nowMs)
    this.#hasLists = followed.names.some((name) => hasLists(store, name))
    this.#next = new NextLook(context.clock, wake)
    this.#unwatch = watchRecords(context.member, DEFAULT_NAMESPACE, watchedKinds, () => this.#next.after(this.#restMs))
  }

  close(): void {
    this.#unwatch()
    this.#next.cancel()
  }

  /** The least time between two looks, so that records that keep changing do not keep the keeper busy. */
  get #restMs(): number {
    return Math.max(limits.ledgerCoalesceMs, this.#counted.size * limits.waitRestPerProcessMs)
  }

  get storesVerdicts(): boolean {
    return storesVerdicts(this.#context.member.store, DEFAULT_NAMESPACE)
  }

  /** The last look, unless the next one is due. */
  get recent(): Assessment | undefined {
    return this.#next.isDue ? undefined : this.#last
  }

  /** The concerned processes that are not fine. */
  async troubled(): Promise<Troubled[]> {
    const { member, quorum, rows } = this.#context
    const roles = [...new Set(Array.from(this.#counted, roleOf))]
    if (roles.length === 0) return []
    const faulty = await rows.gather({ roles, onlyFaulty: true })
    const recent = faulty.rows.length === 0 ? this.recent : undefined
    const statuses = recent?.statuses ?? new StatusReader(member.store, quorum.moment(), faulty.rows)
    return troubledOf(roles.flatMap((role) => [...statuses.ofRole(role)]).filter(([path]) => this.#counted.has(path)))
  }

  /** Undefined if no record has a verdict, as during an upgrade. */
  verdict(
    { revisions, leader }: Pick<Assessment, 'revisions' | 'leader'>,
    ignoresSteps = false,
  ): VerdictView | undefined {
    const { store } = this.#context.member
    const [first, ...others] = revisions.flatMap((one) => verdictAt(store, one, leader, ignoresSteps) ?? [])
    const isProven = this.#followed.revision === 0 && this.storesVerdicts
    if (!first) return isProven ? { is: 'good', cause: 'proven', reason: '', role: '' } : undefined
    return others.reduce(worseOf, first)
  }

  async assess(readers: LedgerReaders): Promise<Assessment> {
    const { member, clock, quorum, progressAtLeader } = this.#context
    const { store } = member
    const { names, revision } = this.#followed
    this.#next.begin()
    const beganMs = quorum.moment().nowMs
    this.#count(readers)
    const paths = groupBy([...this.#counted], roleOf)
    // A change that goes back during the wait is no longer live, and must still fail it.
    const wentBack = this.#last?.revisions.filter((one) => readWatched(store, one)?.record.end?.as === 'went-back')
    const revisions =
      revision > 0 ? [revision] : [...new Set([...(wentBack ?? []), ...unprovenRevisions(store, names).values()])]
    const withMetrics = [...paths.keys()].filter(
      (role) => readRole(store, role).expect.length > 0 || readRole(store, role).errors,
    )
    const at = clock.monotonic()
    const [gathered, leader = noProgress] = await Promise.all([
      withMetrics[0] ? this.#context.rows.gather({ roles: withMetrics, change: { names, revision } }) : undefined,
      revisions[0] ? progressAtLeader?.(revisions.map((one) => judgedRevisionOf(store, one))) : undefined,
    ])
    const moment = quorum.moment()
    const scene = { store, moment, now: at, statuses: new StatusReader(store, moment, gathered?.rows), rows: undefined }
    const { standingOf, notes } = this.#standings({ revisions, leader })
    const wait = { nowMs: moment.nowMs, hasLists: this.#hasLists }
    const settled = new Map<string, Settled>()
    for (const [role, some] of paths) {
      const reslotting = new Map(this.#concerned.hasFileOf(role) ? readPendingForSlots(store, role) : [])
      const look = this.#lookerAt(scene, role)
      const settle = (path: string, reader: LedgerReader | undefined): Settled => {
        const own = { appliedMs: reader?.appliedMs ?? 0, reslots: reslotting.get(path) }
        return settledOf(look(path, reader), { ...wait, ...own, standing: standingOf(path) })
      }
      const { deploy, slots } = scene.statuses.roleAt(role)
      const notable = scene.statuses.ofRole(role)
      const isPlainRole = !deploy && !slots && !this.#hasLists && reslotting.size === 0
      // Processes that are done and healthy share their delivery, so the result for the first stands for all.
      const alike = new Map<Delivery, Settled>()
      const note = (path: string): void => {
        const reader = readers.get(path)
        const isPlain = isPlainRole && reader?.delivery.state === 'has' && !notable.has(path) && !notes.has(path)
        const one = isPlain ? getOrInsert(alike, reader.delivery, () => settle(path, reader)) : settle(path, reader)
        if (one.sight.presence !== 'left') settled.set(path, one)
      }
      inOnePass(store, () => some.forEach(note))
    }
    let steadyMs = 0
    for (const one of settled.values()) steadyMs = Math.max(steadyMs, one.steadyMs ?? 0)
    if (steadyMs > 0) this.#next.after(steadyMs - beganMs + 1)
    // Metrics and timeouts change no record.
    this.#next.after(Math.max(limits.waitHealthMs, this.#restMs))
    const isHarming = this.#old.bystandersOf(store, names, moment.nowMs).length > 0
    const countsErrors = [...paths.keys()].some((role) => readRole(store, role).errors)
    this.#last = { settled, statuses: scene.statuses, leader, revisions, isHarming, countsErrors }
    return this.#last
  }

  /** `notes` has the paths that the verdict lists as sick, failing or gone. */
  #standings(known: Pick<Assessment, 'revisions' | 'leader'>): {
    readonly standingOf: (path: string) => FaultStanding
    readonly notes: ReadonlySet<string>
  } {
    const { store } = this.#context.member
    const { is, tally, role } = this.verdict(known) ?? {}
    const watches = Object.values(known.leader.watches).flatMap((one) => one ?? [])
    const parts = known.revisions.flatMap((revision) => rolloutAt(store, revision)?.record.roles ?? [])
    const sick = new Set([
      ...watches.flatMap((one) => one.sick),
      ...(tally?.sickBefore ?? []).map((instance) => `${role}/${instance}`),
      ...parts.flatMap((part) =>
        [...Object.keys(part.unhealthy ?? {}), ...(part.excused ?? [])].map((instance) => `${part.role}/${instance}`),
      ),
    ])
    const failing = new Set(watches.flatMap((one) => one.failing))
    const gone = new Set(watches.flatMap((one) => one.gone))
    const standingOf = (path: string): FaultStanding => {
      if (sick.has(path)) return 'sick'
      if (is === 'good' || gone.has(path)) return 'gone'
      if (is !== 'pending') return 'blamed'
      return failing.has(path) ? 'failing' : 'open'
    }
    return { standingOf, notes: new Set([...sick, ...failing, ...gone]) }
  }

  /** Also counts the instances that a changed role file asks for, and those that are down or have ended. */
  #count(readers: LedgerReaders): void {
    const { member, quorum } = this.#context
    const { store } = member
    const concerned = this.#concerned
    for (const [path, { appliedMs }] of readers) if (appliedMs !== undefined) this.#counted.add(path)
    const reading = new Set(Array.from(this.#counted, roleOf))
    const statuses = new StatusReader(store, quorum.moment())
    const ended = this.#last || this.#followed.revision === 0 ? [] : readPaths(store, DEFAULT_NAMESPACE, 'lastword')
    const wanted = readRoleNames(store).flatMap((role) => {
      const spec = statuses.roleAt(role)
      const hasFile = concerned.hasFileOf(role)
      if (!spec.deploy) return hasFile ? readPaths(store, DEFAULT_NAMESPACE, 'instance', role) : []
      return deployedPaths(role, spec.deploy.count).filter(
        (path) =>
          !this.#counted.has(path) &&
          concerned.reachesDeployed(path, spec, reading.has(role)) &&
          (hasFile || statuses.of(statuses.processAt(path)).health.state !== 'healthy'),
      )
    })
    const { selector } = this.#followed
    const isForAll = Object.keys(selector).length === 0
    for (const path of [...wanted, ...ended.filter((one) => concerned.endWithIt(one, reading.has(roleOf(one))))])
      if (isForAll || matches(selector, concerned.labelsOf(path))) this.#counted.add(path)
  }

  #lookerAt(scene: Scene, role: string): (path: string, reader: LedgerReader | undefined) => Sight {
    const { store, statuses } = scene
    const { revision } = this.#followed
    const rollout = rolloutAt(store, revision)
    // Do not wait for a program that a later change set deploys.
    const newest = readRecord(store, DEFAULT_NAMESPACE, 'config', roleFileName(role))?.modRevision ?? 0
    const hasRoleFile = this.#concerned.hasFileOf(role) && (revision === 0 || newest <= revision)
    const terms: LookTerms = {
      hasRoleFile,
      awaitsHosts: hasRoleFile,
      hasProgram: (process, spec) => !hasRoleFile || runsWantedProgram(process, spec),
    }
    const known = statuses.ofRole(role)
    return (path, reader) => {
      const delivery = reader?.delivery ?? (hasRecord(store, 'instance', path) ? readsNone : undefined)
      const isReached = rollout?.hasReached(role, instanceOf(path)) ?? true
      const sighting = { path, delivery, isReached, reachedMs: this.#old.changeMs, isConcerned: true }
      return lookAt(scene, terms, sighting, known.get(path))
    }
  }
}

const hasLists = (store: StoreReader, name: string): boolean =>
  !!readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.record.variants.some(({ hash }) =>
    hasListMark(store.blob(hash)),
  )

/** Puts the roles that a change concerns on trial, for `Changes.Follow`. */

import { limits } from '../../../base/limits.js'
import { groupBy } from '../../../base/lists.js'
import { inAudience, matches } from '../../../model/audience.js'
import { runsWantedProgram } from '../../../model/health.js'
import { changeSetAt } from '../../../model/history.js'
import { readPlaced } from '../../../model/placements.js'
import { instanceOf, readProcess, roleOf } from '../../../model/process.js'
import { hasRecord, readPaths, readRecord } from '../../../model/read.js'
import { AGENT_ROLE, hasListMark } from '../../../model/records/deploy.js'
import { configsRead, labelsOf } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { deployedPaths, readRole, readRoleNames, roleFileName } from '../../../model/role.js'
import { type Rollout, readRollouts } from '../../../model/rollout/record.js'
import { labelsOfPath } from '../../../model/selector.js'
import { readPendingForSlots } from '../../../model/slot-count.js'
import { StatusReader, type Troubled, troubledOf } from '../../../model/status/read.js'
import type { Delivery } from '../../../model/status/row.js'
import { type Harm, harmOf, OldProblems } from '../../../model/verdict/harm.js'
import { type Settled, settledOf } from '../../../model/verdict/settled.js'
import {
  byPath,
  type Judged,
  leftOut,
  type Scene,
  stepOver,
  type Terms,
  Trial,
  worseOf,
} from '../../../model/verdict/trial.js'
import type { Finding, Witness } from '../../../model/verdict/types.js'
import { isRoleLost, neededWithoutProof } from '../../../model/verdict/verdict.js'
import {
  bystandersOf,
  earlierVictims,
  endedWith,
  type Repeated,
  recentlyRepeated,
} from '../../../model/verdict/victims.js'
import type { StoreReader } from '../../../store/types.js'
import type { ConfigContext } from '../context.js'

export interface Followed {
  readonly namespace: string
  readonly names: readonly string[]
  /** The revision of the followed change set; 0 if nothing has changed. */
  readonly revision: number
  readonly selector: Readonly<Record<string, string>>
  readonly watchMs: number | undefined
}

/** What the ledger says of a process. `appliedMs` is undefined for a reader by HTTP. */
export interface Reader {
  readonly delivery: Delivery
  readonly appliedMs: number | undefined
}
export type Readers = ReadonlyMap<string, Reader>

/** One look at the processes. */
export interface Hearing {
  readonly scene: Scene
  readonly witnesses: ReadonlyMap<string, readonly Witness[]>
  readonly settled: ReadonlyMap<string, Settled>
  readonly harm: Harm
}

/** What the verdict needs beyond the processes. `isWaived` selects those that the client's goal does without. */
export interface Circumstances {
  readonly fault: Finding | undefined
  readonly obstacle: Finding | undefined
  readonly needsRollout: boolean
  /** True if the goal allows for some processes of a role, and never for the loss of all. */
  readonly needsEachRole: boolean
  isWaived(witness: Witness): boolean
}

export const rolloutAt = (store: StoreReader, revision: number): Rollout | undefined =>
  readRollouts(store, DEFAULT_NAMESPACE).find((one) => one.revision === revision)

export class SettlingProcesses {
  readonly #context: ConfigContext
  readonly #followed: Followed
  readonly #old: OldProblems
  /** The revision at which the processes got the change, if that was before its own change set and rollout. */
  readonly #adopted: number | undefined
  readonly #repeated: readonly Repeated[]
  readonly #hasLists: boolean
  /** The processes so far, because one that exits loses its ledger rows. True for those that the ledger did not list. */
  readonly #counted = new Map<string, boolean>()
  /** By path: when the values that this change repeats reached a process that was lost with them. */
  readonly #reachedEarlier = new Map<string, number>()
  readonly #trials = new Map<string, Trial>()
  #last: Hearing | undefined

  constructor(context: ConfigContext, followed: Followed) {
    const { store } = context.member
    this.#adopted = changeSetAt(store, followed.revision)?.secret?.adopts
    const set = changeSetAt(store, this.#adopted ?? followed.revision)
    this.#context = context
    this.#followed = followed
    const { nowMs } = context.quorum.moment()
    this.#old = new OldProblems(store, set?.wallMs ?? nowMs)
    this.#repeated = recentlyRepeated(store, followed, nowMs)
    this.#hasLists = followed.names.some((name) => hasLists(store, name))
  }

  /** The pause between two looks. */
  get pauseMs(): number {
    return Math.max(limits.waitHealthMs, this.#counted.size / 10)
  }

  /** The last look, unless the next one is due. */
  get recent(): Hearing | undefined {
    return this.#last && this.#context.clock.monotonic() - this.#last.scene.now < this.pauseMs ? this.#last : undefined
  }

  /** The concerned processes that are not fine. */
  async troubled({ witnesses }: Hearing): Promise<Troubled[]> {
    const { member, quorum, rows } = this.#context
    const roles = [...witnesses.keys()]
    if (roles.length === 0) return []
    const concerned = new Set([...witnesses.values()].flat().map(({ path }) => path))
    const faulty = await rows.gather({ roles, onlyFaulty: true })
    const statuses = new StatusReader(member.store, quorum.moment(), faulty.rows)
    return troubledOf(roles.flatMap((role) => [...statuses.ofRole(role)]).filter(([path]) => concerned.has(path)))
  }

  async hear(readers: Readers): Promise<Hearing> {
    const { member, clock, quorum } = this.#context
    const { names, revision, watchMs } = this.#followed
    const paths = groupBy([...new Set([...this.#count(readers), ...readers.keys()])], roleOf)
    // A plain wait asks the members only for metrics.
    const asked = [...paths.keys()].filter(
      (role) => watchMs !== undefined || readRole(member.store, role).expect.length > 0,
    )
    const now = clock.monotonic()
    const filter = { roles: [AGENT_ROLE, ...asked], change: { names, revision } }
    const rows = asked.length > 0 ? (await this.#context.rows.gather(filter)).rows : []
    const [{ store }, moment] = [member, quorum.moment()]
    const statuses = new StatusReader(store, moment, rows)
    const scene = { store, moment, now, statuses, rows: watchMs === undefined ? undefined : byPath(rows) }
    const witnesses = new Map(Array.from(paths, ([role, some]) => [role, this.#hearRole(scene, role, some, readers)]))
    const settled = new Map<string, Settled>()
    const wait = {
      nowMs: moment.nowMs,
      isChange: revision > 0,
      isWatched: watchMs !== undefined,
      hasLists: this.#hasLists,
    }
    for (const [role, all] of witnesses) {
      const reslotting = new Map(names.includes(roleFileName(role)) ? readPendingForSlots(store, role) : [])
      for (const one of all.filter(({ path, presence }) => this.#counted.has(path) && presence !== 'left')) {
        const [appliedMs, reslots] = [readers.get(one.path)?.appliedMs ?? 0, reslotting.get(one.path)]
        settled.set(one.path, settledOf(one, { ...wait, appliedMs, reslots }))
      }
    }
    const earlier = bystandersOf(store, this.#repeated, moment.nowMs)
    const harm = harmOf([...this.#old.bystandersOf(store, names, moment.nowMs), ...earlier])
    this.#last = { scene, witnesses, settled, harm }
    return this.#last
  }

  async verdict(
    { scene, witnesses, harm }: Hearing,
    { isWaived, needsRollout, ...given }: Circumstances,
  ): Promise<Judged> {
    const { revision, watchMs = 0 } = this.#followed
    const rollout = rolloutAt(scene.store, revision)
    const { id, roles = [], ended } = rollout?.record ?? {}
    const wentBack: Finding | undefined =
      ended?.as === 'reverted' ? { cause: 'went-back', reason: 'it went back' } : undefined
    const fault = wentBack ?? given.fault ?? harm.fault
    const obstacle = given.obstacle ?? harm.obstacle
    const ofSite = this.#trialOf('').judge(scene, { obstacle, fault, witnesses: [], watchMs: 0 })
    const isNeeded = neededWithoutProof([...witnesses.values()].flat())
    const heard = (one: Witness): Witness => (isWaived(one) && !isNeeded(one) ? leftOut(one) : one)
    const ofRoles = [...witnesses]
      .filter(([role]) => ended || !rollout?.part(role))
      .map(([role, all]) =>
        this.#trialOf(role).judge(scene, {
          watchMs,
          witnesses: given.needsEachRole && isRoleLost(all) ? all : all.map(heard),
        }),
      )
    const running = ended ? [] : roles
    const progress = needsRollout && running.length > 0 ? await this.#context.rollouts?.() : undefined
    // Only the end of a rollout says that it is good or bad.
    const ofSteps = running.map(({ role }): Judged => {
      if (!needsRollout) return { ...ofSite, cause: ofSite.is === 'good' ? 'proven' : ofSite.cause }
      const judged = progress?.[`${id} ${role}`]?.judged ?? ofSite
      // A verdict goes to the readers of the role that decided, so it must not name the instances of this one.
      const { tally } = judged.role === role ? judged : ofSite
      return judged.is === 'inconclusive' ? judged : { ...judged, ...stepOver, tally }
    })
    return [...ofSteps, ...ofRoles].reduce(worseOf, ofSite)
  }

  #trialOf(role: string): Trial {
    const trial = this.#trials.get(role) ?? new Trial(role, this.#old)
    this.#trials.set(role, trial)
    return trial
  }

  #countEnded(readers: Readers): void {
    const { member, quorum } = this.#context
    const roles = new Set(Array.from(readers.keys(), roleOf))
    const change = { ...this.#followed, reads: (role: string): boolean => roles.has(role) }
    const victims = earlierVictims(member.store, change, quorum.moment().nowMs)
    for (const { path, changeMs } of victims) this.#reachedEarlier.set(path, changeMs)
    for (const { path, final } of [...endedWith(member.store, change), ...victims])
      if (matches(change.selector, labelsOf(final.identity))) this.#counted.set(path, true)
  }

  #count(readers: Readers): Iterable<string> {
    const { member, quorum } = this.#context
    const counted = this.#counted
    if (!this.#last) this.#countEnded(readers)
    for (const [path, { appliedMs }] of readers)
      if (appliedMs !== undefined && !counted.has(path)) counted.set(path, false)
    const statuses = new StatusReader(member.store, quorum.moment())
    const isFine = (path: string): boolean => statuses.of(readProcess(member.store, path)).health.state === 'healthy'
    // Also wait for an instance that a changed role file asks for (`isWanted`), or that is not healthy yet.
    for (const { path, isWanted } of instancesConcerned(
      member.store,
      this.#followed,
      new Set(Array.from(counted.keys(), roleOf)),
    ))
      if (isWanted || (!counted.has(path) && !isFine(path))) counted.set(path, true)
    return counted.keys()
  }

  #hearRole(scene: Scene, role: string, paths: readonly string[], readers: Readers): Witness[] {
    const { store } = scene
    const { names, revision, watchMs = 0 } = this.#followed
    const rollout = rolloutAt(store, revision)
    const part = this.#adopted && rollout?.record.ended ? undefined : rollout?.part(role)
    // Do not wait for a program that a later change set deploys.
    const newest = readRecord(store, DEFAULT_NAMESPACE, 'config', roleFileName(role))?.modRevision ?? 0
    const hasRoleFile = names.includes(roleFileName(role)) && (revision === 0 || newest <= revision)
    const hasProgram: Terms['hasProgram'] = (process, spec) => !hasRoleFile || runsWantedProgram(process, spec)
    // Only the leader knows why a restart waits. It is blocked if no other one is under way.
    const isBlocked = !this.#last?.witnesses.get(role)?.some(({ health }) => health.state === 'starting')
    const wait = { why: 'it waits for its restart; keeper ps says for what', isBlocked }
    const sightings = paths.map((path) => ({
      path,
      wait,
      delivery: readers.get(path)?.delivery ?? (hasRecord(store, 'instance', path) ? readsNone : undefined),
      isReached: rollout?.hasReached(role, instanceOf(path)) ?? true,
      reachedMs: this.#reachedEarlier.get(path) ?? (part && rollout?.record.ended?.wallMs) ?? this.#old.changeMs,
      isConcerned: this.#counted.get(path) === true,
    }))
    const { startMs } = scene.statuses.roleAt(role)
    const isAfterRollout = Boolean(part && rollout?.record.ended)
    const watchedMs = revision === 0 ? 0 : isAfterRollout ? part?.watchMs : undefined
    return this.#trialOf(role).hear(
      scene,
      { ...part, isAfterRollout, watchedMs, watchMs, startMs, hasRoleFile, awaitsHosts: hasRoleFile, hasProgram },
      sightings,
    )
  }
}

const hasLists = (store: StoreReader, name: string): boolean =>
  !!readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.record.variants.some(({ hash }) =>
    hasListMark(store.blob(hash)),
  )

export const readsNone: Delivery = { state: 'has', isUnchanged: true }

/**
 * Lists the instances of roles whose role file changed; these have `isWanted` set. Also lists the deployed instances of
 * roles that read a changed config.
 */
function instancesConcerned(
  store: StoreReader,
  { names, selector }: Followed,
  readingRoles: ReadonlySet<string>,
): { path: string; isWanted: boolean }[] {
  const configs = names.flatMap((name) => readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.record ?? [])
  return readRoleNames(store).flatMap((role) => {
    const { deploy } = readRole(store, role)
    const isWanted = names.includes(roleFileName(role))
    const deployed = deployedPaths(role, deploy?.count ?? 0)
    // A key of `render` is a config name, optionally followed by `#` and a pointer.
    const rendered = Object.keys(deploy?.program.render ?? {}).map((key) => key.split('#')[0])
    const reads = (): boolean =>
      readingRoles.has(role) ||
      names.some((name) => name === role || rendered.includes(name)) ||
      deployed.some((path) => hasRead(store, path, names))
    if (!isWanted && (!deploy || !reads())) return []
    const placed = new Map(readPlaced(store, role).map(({ path, labels }) => [path, labels]))
    const paths = deploy ? deployed : readPaths(store, DEFAULT_NAMESPACE, 'instance', role)
    return paths.flatMap((path) => {
      const live = readRecord(store, DEFAULT_NAMESPACE, 'instance', path)?.record
      const labels = { ...labelsOfPath(path), ...placed.get(path), ...(live && labelsOf(live.identity)) }
      const getsIt = isWanted || configs.some(({ audience, removed }) => removed || inAudience(audience, labels))
      return getsIt && matches(selector, labels) ? [{ path, isWanted }] : []
    })
  })
}

/** Did this instance's previous process read one of the configs? The `lastword` record describes that process. */
function hasRead(store: StoreReader, path: string, names: readonly string[]): boolean {
  return configsRead(readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)?.record).some((name) =>
    names.includes(name),
  )
}

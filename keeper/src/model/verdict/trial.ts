/** Gathers the evidence on one change in one role, and asks `verdictOf`. It reads the store, and no clock. */

import type { ChangeVerdict as WireVerdict } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import type { StoreReader } from '../../store/types.js'
import { type Health, hasQuorum, type Moment } from '../health.js'
import {
  heldSlotOf,
  instanceOf,
  isSupervisor,
  isUnmanaged,
  keysCheckOf,
  type Process,
  restartReasonOf,
} from '../process.js'
import { hasRecord, readRecord, readSessionId } from '../read.js'
import { AGENT_ROLE, isKept } from '../records/deploy.js'
import type { ProblemKind } from '../records/problem.js'
import type { FinalStateRecord } from '../records/process.js'
import type { RoleRollout, Tally } from '../records/rollout.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { deployedPaths, type RoleSpec } from '../role.js'
import type { StatusReader } from '../status/read.js'
import type { LiveRow } from '../status/row.js'
import type { ProcessStatus } from '../status/status.js'
import { isCrash } from '../timeline/folding.js'
import { Baselines } from './baselines.js'
import type { OldProblems } from './harm.js'
import { type Look, Memory } from './memory.js'
import { type Times, witnessOf } from './outcome.js'
import {
  type ChangeVerdict,
  type Facts,
  hasChange,
  hasVanished,
  runsNothing,
  type Sighting,
  type Witness,
} from './types.js'
import { areMostWell, commonFailure, type Evidence, goodMsOf, higherErrors, saying, verdictOf } from './verdict.js'

/** The fleet at one look. */
export interface Scene {
  readonly store: StoreReader
  readonly moment: Moment
  /** When the rows were asked for, by the monotonic clock. */
  readonly now: number
  /** By path, with those of the agents. Without them, no probe or heartbeat is awaited. */
  readonly rows: ReadonlyMap<string, LiveRow> | undefined
  readonly statuses: StatusReader
}

export interface Terms extends Times, Pick<RoleRollout, 'unhealthy' | 'excused' | 'mustJoin'> {
  /** True if the change has the role's file. */
  readonly hasRoleFile: boolean
  /** True if an instance that no host takes counts. A rollout stops no process before its next host is certain. */
  readonly awaitsHosts?: boolean
  /** True if the trial begins at the end of the role's rollout. */
  readonly isAfterRollout?: boolean
  hasProgram(process: Process, role: RoleSpec): boolean
}

export interface Judged extends ChangeVerdict {
  readonly role: string
  readonly goodMs: number
  readonly doubtMs: number
  readonly tally: Tally
}

const healthy: Health = { state: 'healthy', reason: '', sinceMs: 0 }
const harmKinds: readonly ProblemKind[] = ['unlisted', 'job-failed']
/** These count only while no process lacks the change. Until then, the error rates are compared. */
const loadKinds: readonly ProblemKind[] = ['errors', 'slow', 'memory']

export class Trial {
  readonly #role: string
  readonly #old: OldProblems
  readonly #memories = new Map<string, Memory>()
  readonly #baselines = new Baselines()
  #step: { readonly number: number | undefined; readonly at: number } | undefined
  #worseAt: number | undefined
  #doubtAt: number | undefined
  #commonAt = Number.NEGATIVE_INFINITY
  /** Until when most processes had not recovered. A later failure is a process's own. */
  #unwellAt = Number.NEGATIVE_INFINITY

  constructor(role: string, old: OldProblems) {
    this.#role = role
    this.#old = old
  }

  /** Looks at these processes, and returns what each says. */
  hear(scene: Scene, terms: Terms, sightings: readonly Sighting[]): Witness[] {
    const statuses = scene.statuses.ofRole(this.#role)
    const wanted = new Set(deployedPaths(this.#role, scene.statuses.roleAt(this.#role).deploy?.count ?? 0))
    const waiting = sightings.filter(({ isReached }) => !isReached)
    // If most processes without the change are left out too, the list itself has changed.
    const isListBroken =
      waiting.filter(({ path }) => statuses.get(path)?.faults.some(({ kind }) => kind === 'unlisted')).length >
      waiting.length / 2
    const counted = waiting.length === 0 ? [...harmKinds, ...loadKinds] : harmKinds
    const [isNewcomer, excused] = [this.#memories.size > 0, new Set(terms.excused)]
    const witnesses = sightings.map((sighting): Witness => {
      const { path, delivery } = sighting
      const wasSick = sighting.isReached && Object.hasOwn(terms.unhealthy ?? {}, instanceOf(path))
      const memory =
        this.#memories.get(path) ??
        new Memory({
          wasSick,
          provenMs: terms.watchedMs ?? 0,
          isNewcomer: isNewcomer && !wanted.has(path),
          faults: this.#old.kindsOf(path),
        })
      this.#memories.set(path, memory)
      memory.isConcerned ||= sighting.isConcerned || (!!delivery && delivery.state !== 'old' && !delivery.isUnchanged)
      const seen = lookAt(scene, terms, { ...sighting, isConcerned: memory.isConcerned }, statuses.get(path), wanted)
      if (!hasChange(seen)) for (const { kind } of seen.harms) memory.oldFaults.add(kind)
      if (isListBroken) memory.oldFaults.add('unlisted')
      const harms = seen.harms.filter(({ kind }) => counted.includes(kind))
      const look = { ...seen, harms, baseline: this.#baselines.of(path), old: this.#old }
      const witness = witnessOf(memory.update(look, scene.now), terms)
      return excused.has(witness.instance) && witness.says !== 'well' ? leftOut(witness) : witness
    })
    this.#baselines.learn(witnesses)
    return witnesses.some(hasVanished) ? witnesses.map((one) => withHost(scene.store, one)) : witnesses
  }

  judge(scene: Scene, given: Omit<Evidence, 'stepMs' | 'isRecovering' | 'worseMs' | 'doubtMs'>): Judged {
    const [{ now }, { witnesses, step }] = [scene, given]
    if (!this.#step || this.#step.number !== step) this.#step = { number: step, at: now }
    const isRecovering = this.#recover(scene, witnesses)
    this.#worseAt = higherErrors(witnesses) ? (this.#worseAt ?? now) : undefined
    const [worseMs, doubtMs] = [now - (this.#worseAt ?? now), Math.floor(now - (this.#doubtAt ?? now))]
    const evidence = { ...given, stepMs: now - this.#step.at, isRecovering, worseMs, doubtMs }
    const verdict = verdictOf(evidence)
    // One that doubts single processes is only the aftermath.
    if (verdict.cause === 'common-failure' && !verdict.doubted) this.#commonAt = now
    this.#doubtAt = verdict.isDoubt ? (this.#doubtAt ?? now) : undefined
    const goodMs = verdict.cause === 'watching' || verdict.is === 'good' ? Math.floor(goodMsOf(evidence)) : 0
    return { role: this.#role, ...verdict, goodMs, doubtMs: verdict.isDoubt ? doubtMs : 0, tally: tallyOf(witnesses) }
  }

  /** Forgets what a common failure or an outage of the keepers has caused. Returns true while processes may recover. */
  #recover({ now, moment }: Scene, witnesses: readonly Witness[]): boolean {
    if (commonFailure(witnesses)) this.#commonAt = now
    const isAfterCommon = now - this.#commonAt < limits.rolloutRecoveryMs
    if (this.#commonAt === now || (isAfterCommon && !areMostWell(witnesses))) this.#unwellAt = now
    // A program may exit or be late because it could not get its configs.
    const ledMs = moment.nowMs - moment.ledSinceMs
    const isAfterOutage =
      moment.ledSinceMs > this.#old.changeMs &&
      ledMs < limits.rolloutRecoveryMs &&
      witnesses.some(({ process }) => process.placement)
    for (const memory of this.#memories.values()) {
      if (isAfterCommon) memory.forgetSickness()
      if (now - this.#unwellAt < limits.rolloutAlikeMs) memory.forgive(this.#commonAt, 'common-failure')
      if (isAfterOutage) memory.forgive(now - ledMs + limits.sessionTtlMs, 'outage')
    }
    return isAfterCommon || isAfterOutage
  }
}

const withHost = (store: StoreReader, one: Witness): Witness => ({
  ...one,
  host: (readRecord(store, DEFAULT_NAMESPACE, 'instance', one.path)?.record ?? one.final)?.identity.host,
})

/** A process that an operator has chosen to go on without. */
export const leftOut = (one: Witness): Witness => ({
  ...one,
  says: 'nothing',
  presence: 'idle',
  hasRun: false,
  isConcerned: false,
  finding: undefined,
  troubledMs: undefined,
})

function lookAt(
  scene: Scene,
  terms: Terms,
  sighting: Sighting,
  known: ProcessStatus | undefined,
  wanted: ReadonlySet<string>,
): Omit<Look, 'baseline' | 'old'> {
  const { store, statuses, rows, moment } = scene
  const { path, delivery, isReached } = sighting
  const [row, role] = [rows?.get(path), statuses.roleAt(path)]
  // Most processes of a large role are fine, and need no further read.
  const isPlain = !known && delivery && !wanted.has(path) && !role.slots && !hasRecord(store, 'lastword', path)
  const process: Process = isPlain ? { path } : statuses.processAt(path)
  const { placement, live } = process
  const isGone = !delivery && !live && !placement && !wanted.has(path)
  const status = known ?? (live || isGone || !wanted.has(path) ? undefined : statuses.of(process))
  const final = isPlain || placement ? undefined : readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)?.record
  const health = isGone ? goneHealth(final) : (status?.health ?? healthy)
  const hasProgram = isPlain || isGone || health.cause === 'unplaced' || terms.hasProgram(process, role)
  const isOutdated = !hasProgram || restartReasonOf(process) !== undefined
  // A program that a restore has found keeps its configs.
  const awaitsRestart = isOutdated || delivery?.state === 'restart' || (placement !== undefined && isKept(placement))
  // A process without a session counts as applied only if its health is not checked at all.
  const delivered = (delivery ? delivery.state === 'has' : health.isUnchecked) ? 'applied' : 'due'
  const agentAgoMs = placement && rows ? provenAgoMsOf(rows.get(`${AGENT_ROLE}/${placement.host}`)) : 0
  return {
    path,
    delivery,
    isReached,
    reachedMs: sighting.reachedMs,
    isConcerned: sighting.isConcerned,
    wait: sighting.wait,
    process,
    health,
    final,
    wasKilled: final !== undefined && final.why !== 'left' && !hasEndedByOutage(final, sighting, moment),
    demoted: role.slots ? readRecord(store, DEFAULT_NAMESPACE, 'demoted', path)?.record : undefined,
    row,
    session: readSessionId(store, path),
    agentAgoMs,
    isOutdated,
    isAfterRollout: terms.isAfterRollout === true,
    reachedAgoMs: moment.nowMs - sighting.reachedMs,
    isStandby: role.slots !== undefined && live !== undefined && !heldSlotOf(process),
    arrival: !isReached || delivery?.state === 'spread' ? 'not-reached' : awaitsRestart ? 'awaits-restart' : delivered,
    presence: isGone ? absenceOf(final, role) : presenceOf(scene, process, health, isOutdated, terms),
    keys: terms.hasRoleFile && hasProgram && isReached ? keysCheckOf(process, role.deploy?.program) : undefined,
    unjoinedMs: terms.mustJoin && health.isUnchecked ? moment.nowMs - health.sinceMs : undefined,
    provenAgoMs: row ? provenAgoMsOf(row) : agentAgoMs,
    harms: status?.faults.filter(({ weight }) => !weight) ?? [],
    expected: status?.expected ?? [],
  }
}

/** A process that left during an outage was not heard. Its session ends soon after that. */
const hasEndedByOutage = (
  { endedWallMs }: FinalStateRecord,
  { reachedMs }: Sighting,
  { ledSinceMs }: Moment,
): boolean =>
  reachedMs < ledSinceMs &&
  ledSinceMs - limits.quorumCheckMs <= endedWallMs &&
  endedWallMs <= ledSinceMs + limits.sessionTtlMs + limits.hungAfterMs

/** A reader by HTTP has no age of proof. */
const provenAgoMsOf = (row: LiveRow | undefined): number =>
  row?.connected ? (row.provenAgoMs ?? 0) : Number.POSITIVE_INFINITY

const goneHealth = (final: FinalStateRecord | undefined): Health => ({
  state: 'unknown',
  reason: final?.reason || 'its session ran out',
  sinceMs: final?.endedWallMs ?? Number.POSITIVE_INFINITY,
})

/** In a role that agents run, only a smaller `count` makes an instance disappear. */
function absenceOf(final: FinalStateRecord | undefined, { deploy }: RoleSpec): Facts['presence'] {
  if (deploy) return 'left'
  return final?.why !== 'left' ? 'silent' : isCrash(final) ? 'crashed' : 'left'
}

function presenceOf(
  scene: Scene,
  process: Process,
  health: Health,
  isOutdated: boolean,
  terms: Terms,
): Facts['presence'] {
  const { store, moment } = scene
  const { placement, live } = process
  // `keeper exec` also drains after a crash. Only its end says how the program has fared.
  if (health.state === 'stopped' && !placement && !process.stopped && isSupervisor(live?.identity)) return 'here'
  if (health.state === 'stopped' || placement?.job || (isOutdated && isUnmanaged(process))) return 'idle'
  if (placement?.host === '') return terms.awaitsHosts ? 'here' : 'idle'
  if (!hasQuorum(moment)) return 'here'
  const host = placement && readRecord(store, DEFAULT_NAMESPACE, 'host', placement.host)?.record
  if (host && host.state !== 'up' && (isOutdated || !live)) return 'silent'
  // By then it should have reconnected, or count as hung.
  const unknownMs = health.sinceMs > 0 ? moment.nowMs - Math.max(health.sinceMs, moment.ledSinceMs) : 0
  return health.state === 'unknown' && unknownMs > limits.sessionTtlMs + limits.hungAfterMs ? 'silent' : 'here'
}

function tallyOf(all: readonly Witness[]): Tally {
  const present = all.filter(
    ({ presence, hasRun }) => presence === 'here' || (hasRun && presence !== 'left' && presence !== 'idle'),
  )
  const counted = present.filter((one) => !runsNothing(one) || one.benchedBy || one.exits + one.lapses > 0)
  const others = counted.filter((one) => !one.isConcerned || !hasChange(one))
  const sick = present.filter(({ wasSick }) => wasSick).map(({ instance }) => instance)
  return {
    changed: counted.length - others.length,
    changedWell: saying(counted, 'well').length,
    unchanged: others.length,
    unchangedWell: others.filter(({ health }) => health.state === 'healthy').length,
    sickBefore: sick.slice(0, limits.problemProcessesMax),
    sickBeforeCount: sick.length,
    idleStandbys: present.length - counted.length,
  }
}

const ranks: readonly ChangeVerdict['is'][] = ['bad', 'inconclusive', 'pending', 'good']

const rankOf = ({ is, cause }: Judged): number =>
  2 * ranks.indexOf(is) + Number(cause === 'watching' || cause === 'untried')

/** The verdict on a change is the worst of those in its roles. */
export const worseOf = (a: Judged, b: Judged): Judged => (rankOf(b) < rankOf(a) ? b : a)

/** A good step is not yet a good change. */
export const stepOver = { is: 'pending', cause: 'arriving' } as const

export const verdictOnWire = ({ is, cause, reason, role, tally, doubted = [] }: Judged): WireVerdict => ({
  state: is,
  cause,
  reason,
  role,
  doubted: doubted.slice(0, limits.problemProcessesMax),
  ...tally,
})

/** Indexes rows by path. The row of a session takes the place of one that the process has as an HTTP reader. */
export const byPath = (rows: readonly LiveRow[]): Map<string, LiveRow> =>
  new Map(rows.toSorted((a, b) => Number(!a.reader) - Number(!b.reader)).map((row) => [row.path, row]))

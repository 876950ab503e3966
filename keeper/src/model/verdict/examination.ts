/** Gathers the evidence on one change, and asks `verdictOf`. It reads the store, and no clock. */

import type { ChangeVerdict as WireVerdict } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import type { StoreReader } from '../../store/types.js'
import { instanceOf, roleOf } from '../process.js'
import { readRecord } from '../read.js'
import type { ProblemKind } from '../records/problem.js'
import type { ErrorDoubts, Tally } from '../records/verdict.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { isDeployed } from '../role.js'
import type { LiveRow } from '../status/row.js'
import type { ProcessStatus } from '../status/status.js'
import { Baselines } from './baselines.js'
import type { OldProblems } from './harm.js'
import { lookAt, type Scene, type Terms } from './look.js'
import { type Beginning, Memory } from './memory.js'
import { witnessOf } from './outcome.js'
import { type ErrorEvidence, RoleErrors } from './role-errors.js'
import {
  type ChangeVerdict,
  hasChange,
  hasVanished,
  runsNothing,
  type Sighting,
  sizeOf,
  type Witness,
} from './types.js'
import { areMostWell, commonFailure, type Evidence, goodMsOf, saying, verdictOf } from './verdict.js'

export interface Judged extends ChangeVerdict {
  readonly role: string
  readonly goodMs: number
  readonly doubtMs: number
  readonly tally: Tally
  readonly errorRates?: Pick<ErrorEvidence, 'changed' | 'without'> | undefined
}

const harmKinds: readonly ProblemKind[] = ['unlisted', 'job-failed']
/** These count only while no process lacks the change. */
const loadKinds: readonly ProblemKind[] = ['slow', 'memory']

export interface RoleLook {
  readonly terms: Terms
  readonly sightings: readonly Sighting[]
  /** The statuses of the processes that may not be fine. */
  readonly statuses: ReadonlyMap<string, ProcessStatus>
  /** The time for which the processes without a row of their own have been healthy with the change. */
  readonly well?: Beginning['well']
}

type Given = Omit<Evidence, 'stepMs' | 'isRecovering' | 'errors' | 'doubtMs' | 'isOverdue'> & {
  /** How long the verdict may stay pending after the change last reached a new process. Undefined stops that timer. */
  readonly deadlineMs: number | undefined
}

export class Examination {
  readonly #old: OldProblems
  readonly #inherited: ErrorDoubts
  readonly #memories = new Map<string, Memory>()
  readonly #baselines = new Map<string, Baselines>()
  readonly #errors = new Map<string, RoleErrors>()
  #step: { readonly number: number | undefined; readonly at: number } | undefined
  /** The most processes that have had the change, and since when. */
  #reach = { size: -1, at: 0 }
  #doubtAt: number | undefined
  #commonAt = Number.NEGATIVE_INFINITY
  /** The last time at which most processes had not recovered. A later failure counts against the single process. */
  #unwellAt = Number.NEGATIVE_INFINITY

  /** `inherited` are the stored doubts of an earlier leader. */
  constructor(old: OldProblems, inherited: ErrorDoubts = {}) {
    this.#old = old
    this.#inherited = inherited
  }

  /** Returns the evidence from each of these processes of a role. */
  examine(scene: Scene, role: string, { terms, sightings, statuses, well }: RoleLook): Witness[] {
    const spec = scene.statuses.roleAt(role)
    const baselines = this.#baselines.get(role) ?? new Baselines()
    this.#baselines.set(role, baselines)
    const waiting = sightings.filter(({ isReached }) => !isReached)
    const counted = waiting.length === 0 ? [...harmKinds, ...loadKinds] : harmKinds
    const excused = new Set(terms.excused)
    const witnesses = sightings.map((sighting): Witness => {
      const { path, delivery } = sighting
      const memory =
        this.#memories.get(path) ??
        new Memory({
          well,
          wasSick: sighting.isReached && Object.hasOwn(terms.unhealthy ?? {}, instanceOf(path)),
          isNewcomer:
            this.#step !== undefined && (well ? !!delivery || isDeployed(path, spec) : !isDeployed(path, spec)),
          faults: this.#old.kindsOf(path),
        })
      this.#memories.set(path, memory)
      memory.isConcerned ||= sighting.isConcerned || (!!delivery && delivery.state !== 'old' && !delivery.isUnchanged)
      const seen = lookAt(scene, terms, { ...sighting, isConcerned: memory.isConcerned }, statuses.get(path))
      if (!hasChange(seen)) for (const { kind } of seen.harms) memory.oldFaults.add(kind)
      const harms = seen.harms.filter(({ kind }) => counted.includes(kind))
      const look = { ...seen, harms, baseline: baselines.of(path), old: this.#old }
      const witness = witnessOf(memory.update(look, scene.now), terms)
      return excused.has(witness.instance) && witness.says !== 'well' ? leftOut(witness) : witness
    })
    baselines.learn(witnesses)
    const errors =
      this.#errors.get(role) ?? new RoleErrors(role, (wallMs) => this.#old.isOfTakenBack(wallMs), this.#inherited[role])
    this.#errors.set(role, errors)
    errors.learn(witnesses, excused, scene.moment.nowMs)
    return witnesses.some(hasVanished) ? witnesses.map((one) => withHost(scene.store, one)) : witnesses
  }

  get errorDoubts(): ErrorDoubts {
    return { ...this.#inherited, ...Object.fromEntries(Array.from(this.#errors, ([role, { doubt }]) => [role, doubt])) }
  }

  /** Drops the memory of a process that needs no row of its own. */
  forget(path: string): void {
    this.#memories.delete(path)
  }

  judge(scene: Scene, { deadlineMs, ...given }: Given): Judged {
    const { now } = scene
    const { witnesses, step } = given
    if (!this.#step || this.#step.number !== step) this.#step = { number: step, at: now }
    const size = sizeOf(witnesses.filter((one) => hasChange(one) && !one.isNewcomer && !one.count))
    if (size > this.#reach.size || deadlineMs === undefined)
      this.#reach = { size: Math.max(size, this.#reach.size), at: now }
    const isRecovering = this.#recover(scene, witnesses)
    const errors = [...this.#errors.values()].flatMap((one) => one.judge(step, scene.moment.nowMs) ?? [])
    const doubtMs = Math.floor(now - (this.#doubtAt ?? now))
    const evidence = {
      ...given,
      isRecovering,
      doubtMs,
      stepMs: now - this.#step.at,
      errors,
      isOverdue: deadlineMs !== undefined && now - Math.max(this.#reach.at, this.#step.at) > deadlineMs,
    }
    const verdict = verdictOf(evidence)
    // A doubt about named processes does not restart the recovery timer.
    if (verdict.cause === 'common-failure' && !verdict.doubted) this.#commonAt = now
    this.#doubtAt = verdict.isDoubt ? (this.#doubtAt ?? now) : undefined
    const goodMs = verdict.cause === 'watching' || verdict.is === 'good' ? Math.floor(goodMsOf(evidence)) : 0
    const first = witnesses.find(({ wasSick }) => wasSick) ?? witnesses.find(({ isConcerned }) => isConcerned)
    const role = verdict.role ?? errors[0]?.role ?? (first ? roleOf(first.path) : '')
    const counted = errors.find((one) => one.role === role)
    const tally = { ...tallyOf(witnesses, role), ...(counted?.summary && { errors: counted.summary }) }
    const errorRates = counted && { changed: counted.changed, without: counted.without }
    return { ...verdict, role, goodMs, doubtMs: verdict.isDoubt ? doubtMs : 0, tally, errorRates }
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
    // A start that an agent's backoff has delayed finds the keepers, so its exit is the program's own.
    const mayExitOfOutage = isAfterOutage && ledMs < limits.sessionTtlMs + limits.hungAfterMs
    for (const memory of this.#memories.values()) {
      if (isAfterCommon) memory.forgetSickness()
      if (now - this.#unwellAt < limits.rolloutAlikeMs) memory.forgive(this.#commonAt)
      if (mayExitOfOutage) memory.forgive(now - ledMs + limits.sessionTtlMs)
    }
    return isAfterCommon || isAfterOutage
  }
}

const withHost = (store: StoreReader, one: Witness): Witness => ({
  ...one,
  host: (readRecord(store, DEFAULT_NAMESPACE, 'instance', one.path)?.record ?? one.final)?.identity.host,
})

/** A process that an operator has chosen to go on without. */
const leftOut = (one: Witness): Witness => ({
  ...one,
  says: 'nothing',
  presence: 'idle',
  wasSent: false,
  isConcerned: false,
  finding: undefined,
  troubledMs: undefined,
})

function tallyOf(all: readonly Witness[], role: string): Tally {
  const present = all.filter(
    ({ presence, wasSent }) => presence === 'here' || (wasSent && presence !== 'left' && presence !== 'idle'),
  )
  const counted = present.filter((one) => !runsNothing(one) || one.benchedBy || one.exits + one.lapses > 0)
  const others = counted.filter((one) => !one.isConcerned || !hasChange(one))
  const sick = present.filter(({ wasSick }) => wasSick)
  const named = sick.filter(({ path }) => roleOf(path) === role).slice(0, limits.problemProcessesMax)
  return {
    changed: sizeOf(counted) - sizeOf(others),
    changedWell: sizeOf(saying(counted, 'well')),
    unchanged: sizeOf(others),
    unchangedWell: sizeOf(others.filter(({ health }) => health.state === 'healthy')),
    sickBefore: named.map(({ instance }) => instance),
    sickBeforeCount: sick.length,
    idleStandbys: present.length - counted.length,
  }
}

const ranks: readonly ChangeVerdict['is'][] = ['bad', 'inconclusive', 'pending', 'good']

const rankOf = ({ is, cause }: VerdictView): number =>
  2 * ranks.indexOf(is) + Number(cause === 'watching' || cause === 'untried')

/** The verdict on a change is the worst of those in its roles. */
export const worseOf = <One extends VerdictView>(a: One, b: One): One => (rankOf(b) < rankOf(a) ? b : a)

/** Replaces the verdict `good` on one step, because later steps have yet to prove the change. */
export const stepOver = { is: 'pending', cause: 'arriving' } as const

/** A verdict as clients get it. `ChangeVerdict` in rollout.proto explains the fields. */
export interface VerdictView extends Pick<Judged, 'is' | 'cause' | 'reason' | 'role' | 'doubted'> {
  readonly tally?: Tally | undefined
  readonly revision?: number
  readonly fate?: 'may-go-back' | 'went-back' | 'stays' | 'is-undo'
  readonly watchLeftMs?: number
}

export const verdictOnWire = ({ is, cause, reason, role, tally, doubted = [], ...rest }: VerdictView): WireVerdict => ({
  revision: rest.revision ?? 0,
  fate: rest.fate ?? '',
  watchLeftMs: rest.watchLeftMs ?? 0,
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

import { limits } from '../../base/limits.js'
import { isControlPaused, readRecord, readRecords } from '../../model/read.js'
import type { Guard } from '../../model/records/config.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { isAtLastStep, type Rollout, readRollout, readRollouts } from '../../model/rollout/record.js'
import { writeEnd, writeParts, writeRollout } from '../../model/rollout/writes.js'
import { StatusReader } from '../../model/status/read.js'
import { byPath, Examination, type Judged, worseOf } from '../../model/verdict/examination.js'
import { harmOf, OldProblems } from '../../model/verdict/harm.js'
import { readWatched, resultOf, writeVerdict } from '../../model/verdict/stored.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import { allSettled, termCondition } from '../../runtime/controller.js'
import type { Tx } from '../../runtime/transact.js'
import type { RolloutConfigs } from '../config/types.js'
import type { Platform } from '../feature.js'
import type { Rows } from '../processes/types.js'
import type { CompareCanary } from '../telemetry/types.js'
import { CanaryWatch } from './canary-profiles.js'
import { type Evaluation, evaluate, type LeaderView } from './role-watch.js'
import type { Deployments } from './types.js'

export interface RolloutControllerOptions extends Pick<Platform, 'member' | 'clock' | 'quorum'> {
  readonly configs: RolloutConfigs
  readonly rows: Rows
  readonly deployments: Deployments
  readonly compareCanary: CompareCanary
}

interface Watched {
  readonly old: OldProblems
  /** By role. */
  readonly examinations: Map<string, Examination>
  readonly canary: CanaryWatch
  evaluated: readonly Evaluation[]
}

const namespace = DEFAULT_NAMESPACE

/**
 * Drives rollouts during one leader term: begins steps, ends rollouts and reverts them. Each write is conditional on
 * the term and on the revision of the rollout that was evaluated.
 */
export class RolloutSteps implements Reconciler {
  readonly #options: RolloutControllerOptions
  readonly #scope: Scope
  /** By rollout. A new leader begins anew, and so watches the step again. */
  readonly #watched = new Map<string, Watched>()

  constructor(options: RolloutControllerOptions, scope: Scope) {
    this.#options = options
    this.#scope = scope
  }

  /** Returns the progress of each role in each running rollout, keyed by `ROLLOUT_ID ROLE`. */
  progress(): Record<string, LeaderView | undefined> {
    return Object.fromEntries(
      [...this.#watched].flatMap(([id, { evaluated, canary }]) =>
        evaluated.map(({ role, progress }) => {
          const profiles = canary.failureOf(role)
          return [`${id} ${role}`, { ...progress, ...(profiles && { profiles }) }]
        }),
      ),
    )
  }

  async reconcile(): Promise<number> {
    const running = readRollouts(this.#options.member.store, namespace).filter(({ record }) => !record.ended)
    for (const id of this.#watched.keys()) if (!running.some(({ record }) => record.id === id)) this.#watched.delete(id)
    return Math.min(...(await allSettled(running.map((rollout) => this.#evaluate(rollout)))))
  }

  /** Evaluates a rollout and acts on it. Returns the time until the next evaluation. */
  async #evaluate(rollout: Rollout): Promise<number> {
    const { member, clock, quorum, configs, deployments } = this.#options
    const { id, roles, names, wallMs } = rollout.record
    const now = clock.monotonic()
    // The heartbeats of the agents prove that their reports are current.
    const gathered = await this.#options.rows.gather({
      roles: [AGENT_ROLE, ...roles.map(({ role }) => role)],
      change: { rollout: id, names, revision: rollout.revision },
    })
    const rows = gathered.rows.filter(({ change }) => change)
    const isComplete = gathered.isCurrentAt(rollout.modRevision)
    const [{ store }, moment] = [member, quorum.moment()]
    const statuses = new StatusReader(store, moment, rows)
    const round = { store, moment, now, statuses, rows: byPath(rows), rollout, deployments, isComplete }
    const watched: Watched = this.#watched.get(id) ?? {
      old: new OldProblems(store, wallMs),
      examinations: new Map(),
      canary: new CanaryWatch(this.#options.compareCanary, this.#scope),
      evaluated: [],
    }
    this.#watched.set(id, watched)
    const { old, examinations } = watched
    const outside = harmOf(old.bystandersOf(store, names, moment.nowMs))
    watched.evaluated = roles.map((part) => {
      const examination = examinations.get(part.role) ?? new Examination(old, { [part.role]: part.errorDoubt })
      examinations.set(part.role, examination)
      const evaluation = evaluate(examination, part, round, outside)
      watched.canary.advance(rollout, part, evaluation.pair, evaluation.progress.goodMs)
      return evaluation
    })
    const intervalMs = Math.max(limits.rolloutCheckMs, rows.length * limits.rolloutCheckPerProcessMs)
    const pauseMs = Math.min(intervalMs, limits.rolloutCheckMaxMs)
    const verdict = watched.evaluated.map(({ progress }) => progress.judged).reduce(worseOf)
    const doubting = roles.flatMap((part) => {
      const errorDoubt = examinations.get(part.role)?.errorDoubts[part.role]
      return !errorDoubt === !part.errorDoubt ? [] : { ...part, errorDoubt }
    })
    if (doubting.length > 0 && verdict.is !== 'bad')
      await this.#scope.transact((tx) => (isUnchanged(tx, rollout) ? writeParts(tx, rollout, doubting) : undefined))
    if (isControlPaused(store)) return pauseMs
    if (verdict.is !== 'bad') await this.#scope.transact((tx) => advance(tx, rollout, watched.evaluated))
    else if (rollout.record.neverGoesBack) await this.#scope.transact((tx) => writeBad(tx, rollout, verdict))
    else await configs.takeBack([id], resultOf(verdict, 'bad', clock.wall()), termCondition(this.#scope))
    return pauseMs
  }
}

const isUnchanged = ({ store }: Tx, { record, modRevision }: Rollout): boolean =>
  readRollout(store, namespace, record.id)?.modRevision === modRevision

/** Stores the verdict of a rollout that stays. */
function writeBad(tx: Tx, { revision }: Rollout, verdict: Judged): void {
  const watched = readWatched(tx.store, revision)
  if (watched && watched.record.result?.is !== 'bad')
    writeVerdict(tx, watched, { result: resultOf(verdict, 'bad', tx.wallMs) })
}

/** Writes the `swapped` roles, or begins the next step of one role whose step is `over`, or ends the rollout. */
function advance(tx: Tx, rollout: Rollout, evaluated: readonly Evaluation[]): void {
  const over = evaluated.flatMap((one) => one.over ?? [])
  const swapped = evaluated.flatMap((one) => one.swapped ?? [])
  if (!isUnchanged(tx, rollout)) return
  const by = { author: 'keeper', reason: '', wallMs: tx.wallMs }
  const next = over.find((part) => !isAtLastStep(part))
  if (swapped.length > 0) {
    // This read makes the swap conflict with a restart that has begun meanwhile.
    for (const { role } of swapped) tx.list('placement', role)
    const parts = swapped.map((part) => ({ ...part, stepWallMs: tx.wallMs }))
    writeRollout(tx, rollout, parts, 'goes to unhealthy processes first', by)
  } else if (next) {
    const step = next.step + 1
    const what = `begins step ${step} of ${next.turns.length}`
    writeRollout(tx, rollout, [{ ...next, step, stepWallMs: tx.wallMs }], what, by)
  } else if (over.length === rollout.record.roles.length) writeEnd(tx, rollout, { ...by, as: 'done' }, over)
}

/** Publishes parked change sets once the rollout or hold that they wait for (`behind`) has ended, oldest first. */
export const waitingChanges = ({ member: { store }, configs }: RolloutControllerOptions): Controller => ({
  name: 'waiting change sets',
  runsOn: 'leader',
  watches: ['rollout', 'pending', 'hold', 'paused'],
  open: (scope) => ({
    async reconcile() {
      const isOver = ({ kind, behind }: Guard): boolean => {
        if (behind === undefined) return false
        if (kind === 'hold') return !readRecord(store, namespace, 'hold', behind)
        const rollout = readRollout(store, namespace, behind)
        return !rollout || rollout.record.ended !== undefined
      }
      const next = readRecords(store, namespace, 'pending')
        .sort((a, b) => a.kv.createRevision - b.kv.createRevision)
        // A guard without `behind` needs an approval, so its change set never resumes here.
        .find(({ record }) => !record.rejected && record.guards.every(isOver))
      if (!next || isControlPaused(store)) return undefined
      await configs.resume(next.record.id, termCondition(scope))
      return limits.rolloutCheckMs
    },
  }),
})

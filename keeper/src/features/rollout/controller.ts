import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../../model/process.js'
import { isControlPaused, readRecord, readRecords } from '../../model/read.js'
import type { Guard } from '../../model/records/config.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import type { RoleRollout } from '../../model/records/rollout.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import { isAtLastStep, type Rollout, readRollout, readRollouts } from '../../model/rollout/record.js'
import { writeEnd, writeRollout } from '../../model/rollout/writes.js'
import { StatusReader } from '../../model/status/read.js'
import type { LiveRow } from '../../model/status/row.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import { allSettled } from '../../runtime/controller.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { Tx } from '../../runtime/transact.js'
import type { Compare } from '../../store/types.js'
import type { RolloutConfigs } from '../config/types.js'
import type { Platform } from '../feature.js'
import type { Reported, Reports } from './reports.js'
import { type Evaluation, type Progress, RoleWatch } from './role-watch.js'
import type { Deployments } from './types.js'

export interface ControllerOptions extends Pick<Platform, 'member' | 'clock' | 'quorum'> {
  readonly configs: RolloutConfigs
  readonly reports: Pick<Reports, 'gather'>
  readonly deployments: Deployments
}

interface Watched {
  readonly watch: RoleWatch
  step: number
  progress?: Progress
}

const namespace = DEFAULT_NAMESPACE

/**
 * Returns the role's record after a step. `turns` lists the instances of each step. If no process ran the change, the
 * instance `substituteCanary` gets an extra step as the canary.
 */
function afterStep(
  part: RoleRollout,
  { substituteCanary, unhealthy, added, progress: { silent, processes } }: Evaluation,
): RoleRollout {
  const turns = part.turns.flatMap((names, at) => {
    if (at < part.step || substituteCanary === undefined) return [names]
    const others = names.filter((name) => name !== substituteCanary)
    return at === part.step ? [[substituteCanary], others] : [others]
  })
  // `passedOver` counts the silent processes that an operator chose to skip. It shrinks when they come back.
  const passedOver = Math.min(part.passedOver ?? 0, silent)
  const all = isAtLastStep(part) ? processes + added : turns.flat().length
  return { ...part, turns, silent, passedOver, unhealthy: isAtLastStep(part) ? {} : unhealthy, processes: all }
}

/** The role's record after unhealthy processes have swapped places with healthy ones of the current step. */
function afterSwaps(part: RoleRollout, { swaps, unhealthy }: Evaluation): RoleRollout {
  const other = new Map(swaps.flatMap(([out, into]) => [[out, into] as const, [into, out] as const]))
  const turns = part.turns.map((names) => names.map((name) => other.get(name) ?? name))
  return { ...part, turns, unhealthy }
}

/**
 * Drives rollouts during one leader term: begins steps, ends rollouts and reverts them. Each write is conditional on
 * the term and on the revision of the rollout that was evaluated.
 */
export class RolloutSteps implements Reconciler {
  readonly #options: ControllerOptions
  readonly #scope: Scope
  /** By rollout, then by role. */
  readonly #watched = new Map<string, Map<string, Watched>>()

  constructor(options: ControllerOptions, scope: Scope) {
    this.#options = options
    this.#scope = scope
  }

  /** Returns the progress of each role in each running rollout, keyed by `ROLLOUT_ID ROLE`. */
  progress(): Record<string, Progress | undefined> {
    return Object.fromEntries(
      [...this.#watched].flatMap(([id, roles]) => [...roles].map(([role, one]) => [`${id} ${role}`, one.progress])),
    )
  }

  /** Records each join from the log, because a process may start and exit between two rounds. */
  changed({ kind, path, kv }: RecordChange): boolean {
    if (kind !== 'instance') return true
    if (!kv || this.#watched.size === 0) return false
    const { instance, incarnation } = decodeRecord('instance', kv.value).identity
    for (const [id, roles] of this.#watched)
      if (readRollout(this.#options.member.store, namespace, id)?.hasReached(roleOf(path), instance))
        roles.get(roleOf(path))?.watch.tracker.recordIncarnation(instance, incarnation)
    return false
  }

  async reconcile(): Promise<number> {
    const running = readRollouts(this.#options.member.store, namespace).filter(({ record }) => !record.ended)
    for (const id of this.#watched.keys()) if (!running.some(({ record }) => record.id === id)) this.#watched.delete(id)
    return Math.min(...(await allSettled(running.map((rollout) => this.#evaluate(rollout)))))
  }

  /** Evaluates a rollout and acts on it. Returns the time until the next evaluation. */
  async #evaluate(rollout: Rollout): Promise<number> {
    const { member, clock, reports, configs } = this.#options
    const askedMs = clock.monotonic()
    const reported = await reports.gather(rollout)
    const evaluated = rollout.record.roles.map((part) => ({
      part,
      ...this.#evaluateRole(rollout, part, reported, askedMs),
    }))
    const intervalMs = Math.max(limits.rolloutCheckMs, reported.rows.length * limits.rolloutCheckPerProcessMs)
    const pauseMs = Math.min(intervalMs, limits.rolloutCheckMaxMs)
    if (isControlPaused(member.store)) return pauseMs
    const refused = reported.rows.find(({ change }) => change?.refusal)
    const fault = refused
      ? `${instanceOf(refused.path)} ${refused.change?.refusal}`
      : evaluated.find((one) => one.fault)?.fault
    if (fault !== undefined) {
      await configs.revert(rollout.record.id, fault.slice(0, limits.eventTextChars), termCondition(this.#scope))
      return pauseMs
    }
    const over = evaluated
      .filter(({ part, isStepOver }) => isStepOver && !part.paused)
      .map(({ part, ...evaluation }) => afterStep(part, evaluation))
    const swapped = evaluated
      .filter(({ part, swaps }) => swaps.length > 0 && !part.paused)
      .map(({ part, ...evaluation }) => afterSwaps(part, evaluation))
    await this.#scope.transact((tx) => advance(tx, rollout, over, swapped))
    return pauseMs
  }

  #evaluateRole(rollout: Rollout, part: RoleRollout, { rows, isComplete }: Reported, askedMs: number): Evaluation {
    const { member, clock, quorum, deployments } = this.#options
    const { role } = part
    const watched = this.#watchedOf(rollout, part)
    const [deployed, moment] = [deployments.processes(role), quorum.moment()]
    const evaluation = watched.watch.evaluate(rollout, part, {
      nowMs: clock.monotonic(),
      rows: byInstance(
        rows.filter(({ connected }) => connected),
        role,
      ),
      moment,
      askedMs,
      agents: byInstance(rows, AGENT_ROLE),
      deployed: deployed ?? [],
      statuses: new StatusReader(member.store, moment, rows).ofRole(role),
      isComplete: isComplete && deployed !== undefined,
      fetching: part.restarts ? deployments.fetching(role) : { missing: [] },
      brake: deployments.brake(),
      sessionStateOf(instance) {
        if (readRecord(member.store, namespace, 'instance', role, instance)) return 'alive'
        // The `lastword` record says how the instance's last session ended.
        return readRecord(member.store, namespace, 'lastword', role, instance)?.record.why === 'left' ? 'left' : 'lost'
      },
    })
    watched.progress = evaluation.progress
    return evaluation
  }

  /** Returns the role's watch, after recording the processes of the steps that have just begun. */
  #watchedOf(rollout: Rollout, { role, step, turns }: RoleRollout): Watched {
    const roles = this.#watched.get(rollout.record.id) ?? new Map<string, Watched>()
    const watched = roles.get(role) ?? { watch: new RoleWatch(), step: 0 }
    this.#watched.set(rollout.record.id, roles.set(role, watched))
    for (const instance of turns.slice(watched.step, step).flat()) {
      const live = readRecord(this.#options.member.store, namespace, 'instance', role, instance)
      if (live) watched.watch.tracker.recordIncarnation(instance, live.record.identity.incarnation)
    }
    watched.step = step
    return watched
  }
}

/** The rows of one role. The row of a session takes the place of one that the same process has as an HTTP reader. */
function byInstance(rows: readonly LiveRow[], role: string): Map<string, LiveRow> {
  const found = new Map<string, LiveRow>()
  for (const row of rows)
    if (roleOf(row.path) === role && !(row.reader && found.has(instanceOf(row.path))))
      found.set(instanceOf(row.path), row)
  return found
}

/** Writes the `swapped` roles, or begins the next step of one role whose step is `over`, or ends the rollout. */
function advance(tx: Tx, rollout: Rollout, over: readonly RoleRollout[], swapped: readonly RoleRollout[]): void {
  if (readRollout(tx.store, namespace, rollout.record.id)?.modRevision !== rollout.modRevision) return
  const by = { author: 'keeper', reason: '', wallMs: tx.wallMs }
  const next = over.find((part) => !isAtLastStep(part))
  if (swapped.length > 0) {
    // This read makes the swap conflict with a restart that has begun meanwhile.
    for (const { role } of swapped) tx.list('placement', role)
    const parts = swapped.map((part) => ({ ...part, stepWallMs: tx.wallMs }))
    writeRollout(tx, rollout, parts, 'goes to unhealthy processes first', by)
  } else if (next) {
    const step = next.step + 1
    writeRollout(
      tx,
      rollout,
      [{ ...next, step, stepWallMs: tx.wallMs }],
      `begins step ${step} of ${next.turns.length}`,
      by,
    )
  } else if (over.length === rollout.record.roles.length) writeEnd(tx, rollout, { ...by, as: 'done' }, over)
}

const termCondition = ({ term = 0 }: Scope): Compare[] => [{ target: 'term', term }]

/** Publishes parked change sets once the rollout or hold that they wait for (`behind`) has ended, oldest first. */
export const waitingChanges = ({ member: { store }, configs }: ControllerOptions): Controller => ({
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

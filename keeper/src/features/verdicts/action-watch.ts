/** Examines a restart or a drain in the same way as a change. No I/O. */

import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { currentRun, instanceOf, type Process, roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import type { VerdictRecord, WatchedAction } from '../../model/records/verdict.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { restartMsOf } from '../../model/role.js'
import { StatusReader } from '../../model/status/read.js'
import { Examination } from '../../model/verdict/examination.js'
import { OldProblems } from '../../model/verdict/harm.js'
import type { Scene } from '../../model/verdict/look.js'
import type { WatchProgress } from '../../model/verdict/read.js'
import { hasObeyed, runsNothing, type VerdictFinding, type Witness } from '../../model/verdict/types.js'
import type { StoreReader } from '../../store/types.js'
import type { Watch, WatchRound } from './types.js'

const about = (path: string, cause: VerdictFinding['cause'], reason: string, isDoubt = false): VerdictFinding => ({
  cause,
  isDoubt,
  role: roleOf(path),
  reason: `${instanceOf(path)}: ${reason}`,
})

export class ActionWatch implements Watch {
  readonly names = new Set<string>()
  /** Empty for the shortest watch, which reads only the records, and so waits for no heartbeat or metric. */
  readonly tracked: ReadonlySet<string>
  readonly examination: Examination
  readonly #record: VerdictRecord
  readonly #action: WatchedAction
  readonly #sick: ReadonlySet<string>

  constructor(store: StoreReader, record: VerdictRecord, action: WatchedAction) {
    this.tracked = new Set(record.watchMs > limits.waitSteadyMs ? action.paths : [])
    this.#record = record
    this.#action = action
    this.#sick = new Set(action.sick)
    this.examination = new Examination(new OldProblems(store, record.wallMs), record.errorDoubts)
  }

  reaches(): boolean {
    return false
  }

  judge(round: WatchRound): WatchProgress {
    const { store, moment } = round
    const { watchMs } = this.#record
    const scene: Scene =
      this.tracked.size > 0 ? round : { ...round, rows: undefined, statuses: new StatusReader(store, moment) }
    // An instance has no placement once its role's count is smaller.
    const all = this.#action.paths.map((path) => scene.statuses.processAt(path)).filter(({ placement }) => placement)
    const byRole = groupBy(
      all.filter((one) => this.#mustComeUp(one)),
      ({ path }) => roleOf(path),
    )
    const witnesses = [...byRole].flatMap(([role, some]) => this.#examine(scene, round, role, some))
    const open = [
      ...witnesses.flatMap(({ says, path, health }) =>
        says === 'nothing' ? about(path, 'no-evidence', health.reason, true) : [],
      ),
      ...all.flatMap((one) => (this.#mustComeUp(one) ? [] : (this.#awaited(round, one) ?? []))),
    ]
    const restartMs = Math.max(0, ...all.map(({ path }) => restartMsOf(scene.statuses.roleAt(path))))
    // Progress extends a process's drain and start, and a job leaves its host only when its attempt has ended.
    const isMoving = all.some((one) => one.placement?.job?.isDue || scene.statuses.of(one).health.state === 'starting')
    const judged = this.examination.judge(scene, {
      watchMs,
      // No values have changed, so a healthy standby is as good as a holder.
      witnesses: witnesses.flatMap((one) =>
        one.says === 'well' && runsNothing(one) ? [] : { ...one, isStandby: runsNothing(one) },
      ),
      // A process that exits once is watched a second time.
      deadlineMs: isMoving ? undefined : 2 * watchMs + restartMs,
      fault: open.find(({ cause }) => cause === 'failed'),
      obstacle: open.find(({ isDoubt }) => isDoubt) ?? open[0],
    })
    const end = judged.is === 'pending' ? this.#earlyEnd(round, all, judged) : undefined
    return { judged: end ? { ...judged, ...end, is: 'inconclusive' } : judged, sick: [], failing: [], gone: [] }
  }

  /** After a drain, a sick or stopped process only has to leave the host. A job is judged by its run. */
  #mustComeUp({ path, placement, stopped }: Process): boolean {
    return !placement?.job && (this.#action.kind === 'restart' || (!stopped && !this.#sick.has(path)))
  }

  #examine(scene: Scene, { waitOf }: WatchRound, role: string, some: readonly Process[]): Witness[] {
    const { statuses } = scene
    const { watchMs, wallMs } = this.#record
    const sick = some.filter(({ path }) => this.#sick.has(path))
    const reached = { delivery: { state: 'has' }, isReached: true, isConcerned: true, reachedMs: wallMs } as const
    return this.examination.examine(scene, role, {
      sightings: some.map(({ path }) => ({ ...reached, path, wait: waitOf(path) })),
      // Without rows, no metric would ever arrive.
      statuses: new Map(some.map((one) => [one.path, { ...statuses.of(one), ...(!scene.rows && { expected: [] }) }])),
      terms: {
        revision: 0,
        watchMs,
        startMs: statuses.roleAt(role).startMs,
        hasRoleFile: false,
        awaitsHosts: true,
        hasProgram: (process) => hasObeyed(this.#action, process),
        unhealthy: Object.fromEntries(sick.map(({ path }) => [instanceOf(path), undefined])),
      },
    })
  }

  /** What the action still awaits of a process that need not come up, or why its run has failed. */
  #awaited({ waitOf, statuses, moment }: WatchRound, process: Process): VerdictFinding | undefined {
    const { path, placement, stopped } = process
    const wait = waitOf(path)
    if (!hasObeyed(this.#action, process))
      return about(path, 'blocked', wait?.why ?? 'it is not its turn yet', wait?.isBlocked)
    if (this.#action.kind === 'drain' || !placement?.job) return undefined
    const { isDue, last } = placement.job
    const { health } = statuses.of(process)
    if (stopped) return about(path, 'no-evidence', health.reason, true)
    // The next firing may have begun since.
    if (isDue && (last?.firingWallMs ?? 0) < this.#record.wallMs) {
      const run = currentRun(process)
      if (health.state === 'healthy' && run && moment.nowMs - run.sinceWallMs >= this.#record.watchMs) return undefined
      const isDown = health.state === 'unhealthy' && run?.state !== 'running'
      return about(path, 'arriving', health.reason || 'its run has just begun', isDown)
    }
    return last && last.result !== 'succeeded' && last.result !== 'stopped'
      ? about(path, 'failed', `its run did not succeed: ${last.reason}`)
      : undefined
  }

  /** Why the leader stops waiting, though the examination would go on. */
  #earlyEnd(
    { store, moment }: WatchRound,
    all: readonly Process[],
    { reason }: VerdictFinding,
  ): VerdictFinding | undefined {
    const { kind, target } = this.#action
    const isResumed = kind === 'drain' && !readRecord(store, DEFAULT_NAMESPACE, 'host', target)?.record.drained
    if (isResumed && all.some(({ placement }) => placement?.host === target && !placement.leaving))
      return { cause: 'blocked', role: '', reason: `${target} is no longer drained` }
    const { wallMs, watchMs } = this.#record
    return moment.nowMs - wallMs > watchMs + limits.actionWatchMaxMs ? { cause: 'overdue', reason } : undefined
  }
}

import { delay } from '../../base/clock.js'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecord, readRecords } from '../../model/read.js'
import type { Guard } from '../../model/records/config.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import { isAtLastStep, type RoleRollout, type Rollout, readRollout, readRollouts } from '../../model/rollout/record.js'
import { writeEnd, writeRollout } from '../../model/rollout/writes.js'
import { Writes } from '../../model/writes.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { Compare } from '../../store/types.js'
import type { RolloutConfigs } from '../config/types.js'
import type { Platform } from '../feature.js'
import type { Reported, Reports } from './reports.js'
import { type Judgement, type Progress, RoleWatch } from './role-watch.js'
import type { Deployments } from './types.js'

export interface ControllerOptions extends Pick<Platform, 'member' | 'clock' | 'logger'> {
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

/** A role whose step is over. A step that nobody ran has proved nothing, so a stand-in gets a step of its own. */
function afterStep(part: RoleRollout, { standIn, progress: { silent, processes } }: Judgement): RoleRollout {
  const turns = part.turns.flatMap((turn, at) =>
    at === part.step && standIn !== undefined ? [[standIn], turn.filter((name) => name !== standIn)] : [turn],
  )
  const passedOver = Math.min(part.passedOver ?? 0, silent)
  return { ...part, turns, silent, passedOver, ...(isAtLastStep(part) && { processes }) }
}

/**
 * Carries rollouts out during one term of the leader: begins steps, ends rollouts, takes them back, and begins the
 * change sets that waited. Each write compares the term and the rollout as it was judged.
 */
export class Controller {
  readonly #options: ControllerOptions
  readonly #inTerm: Compare
  readonly #stop = new AbortController()
  readonly #unwatch: () => void
  /** By rollout, then by role. */
  readonly #watched = new Map<string, Map<string, Watched>>()
  /** The work under way, by name. */
  readonly #tasks = new Map<string, Promise<void>>()

  constructor(options: ControllerOptions, term: number) {
    this.#options = options
    this.#inTerm = { target: 'term', term }
    const kinds = ['rollout', 'pending', 'hold', 'paused', 'instance'] as const
    this.#unwatch = watchRecords(options.member, namespace, kinds, (change) => {
      if (change.kind === 'instance') this.#joined(change)
      else if (change.kind !== 'hold' || change.deleted) this.#findWork()
    })
    this.#findWork()
  }

  /** By `id role`. */
  progress(): Record<string, Progress | undefined> {
    return Object.fromEntries(
      [...this.#watched].flatMap(([id, roles]) => [...roles].map(([role, one]) => [`${id} ${role}`, one.progress])),
    )
  }

  async stop(): Promise<void> {
    this.#unwatch()
    this.#stop.abort()
    await Promise.all(this.#tasks.values())
  }

  #findWork(): void {
    for (const { record } of readRollouts(this.#options.member.store, namespace))
      if (!record.ended) this.#repeat(record.id, () => this.#look(record.id))
    if (this.#nextWaiting()) this.#repeat('waiting', () => this.#resume())
  }

  /** Runs `round` until it gives undefined. A number is the pause before the next round. */
  #repeat(name: string, round: () => Promise<number | undefined>): void {
    const { clock, logger } = this.#options
    const { signal } = this.#stop
    if (this.#tasks.has(name) || signal.aborted) return
    const run = async () => {
      for (let pauseMs: number | undefined = 0; pauseMs !== undefined; ) {
        await delay(clock, pauseMs, signal).catch(() => {})
        if (signal.aborted) return
        pauseMs = await round().catch((thrown: unknown) => {
          const err = asKeeperError(thrown)
          logger[err.kind.retry ? 'debug' : 'warn']({ err, rollout: name }, 'a rollout goes on a little later')
          return limits.rolloutRetryMs
        })
      }
      this.#tasks.delete(name)
      this.#findWork()
    }
    this.#tasks.set(name, run())
  }

  async #look(id: string): Promise<number | undefined> {
    const { member, reports, configs } = this.#options
    const rollout = readRollout(member.store, namespace, id)
    if (!rollout || rollout.record.ended) {
      this.#watched.delete(id)
      return undefined
    }
    const reported = await reports.gather(rollout)
    const judged = rollout.record.roles.map((part) => ({ part, ...this.#judge(rollout, part, reported) }))
    const lookMs = Math.max(limits.rolloutLookMs, reported.reports.length * limits.rolloutLookPerProcessMs)
    const pauseMs = Math.min(lookMs, limits.rolloutLookMaxMs)
    if (this.#isPaused()) return pauseMs
    const refused = reported.reports.find(({ refusal }) => refusal)
    const fault = refused ? `${refused.instance} ${refused.refusal}` : judged.find((one) => one.fault)?.fault
    if (fault !== undefined) {
      await configs.revert(id, fault.slice(0, limits.eventTextChars), [this.#inTerm])
      return 0
    }
    const over = judged
      .filter(({ part, isStepOver }) => isStepOver && !part.paused)
      .map(({ part, ...judgement }) => afterStep(part, judgement))
    return (await this.#advance(rollout, over)) ? 0 : pauseMs
  }

  #judge(rollout: Rollout, part: RoleRollout, { reports, isComplete }: Reported): Judgement {
    const { member, clock, deployments } = this.#options
    const { role } = part
    const watched = this.#watchedOf(rollout, part)
    const deployed = deployments.processes(role)
    const judgement = watched.watch.judge(rollout, part, {
      nowMs: clock.monotonic(),
      reports: reports.filter((report) => report.role === role),
      deployed: deployed ?? [],
      isComplete: isComplete && deployed !== undefined,
      fetching: part.restarts ? deployments.fetching(role) : { missing: [] },
      brake: deployments.brake(),
      fateOf(instance) {
        if (readRecord(member.store, namespace, 'instance', role, instance)) return 'alive'
        return readRecord(member.store, namespace, 'lastword', role, instance)?.record.why === 'left' ? 'left' : 'lost'
      },
    })
    watched.progress = judgement.progress
    return judgement
  }

  /** Tells the watch of the processes whose turn has just come. */
  #watchedOf(rollout: Rollout, { role, step, turns }: RoleRollout): Watched {
    const roles = this.#watched.get(rollout.record.id) ?? new Map<string, Watched>()
    const watched = roles.get(role) ?? { watch: new RoleWatch(), step: 0 }
    this.#watched.set(rollout.record.id, roles.set(role, watched))
    for (const instance of turns.slice(watched.step, step).flat()) {
      const live = readRecord(this.#options.member.store, namespace, 'instance', role, instance)
      if (live) watched.watch.saw(instance, live.record.identity.incarnation)
    }
    watched.step = step
    return watched
  }

  /** Taken from the log, because a process may come and go between two looks. */
  #joined({ kv, deleted }: RecordChange): void {
    if (!kv || deleted || this.#watched.size === 0) return
    const { identity } = decodeRecord('instance', kv.value)
    const role = `${identity.cluster}/${identity.role}`
    for (const [id, roles] of this.#watched)
      if (readRollout(this.#options.member.store, namespace, id)?.hasTurn(role, identity.instance))
        roles.get(role)?.watch.saw(identity.instance, identity.incarnation)
  }

  /** Begins the next step of one role whose step is `over`, or ends the rollout. True if it wrote. */
  async #advance(rollout: Rollout, over: readonly RoleRollout[]): Promise<boolean> {
    const { member, clock } = this.#options
    const by = { author: 'keeper', reason: '', wallMs: clock.wall() }
    const writes = new Writes()
    const next = over.find((part) => !isAtLastStep(part))
    if (next) {
      const step = next.step + 1
      writeRollout(writes, rollout, [{ ...next, step }], `begins step ${step} of ${next.turns.length}`, by)
    } else if (over.length === rollout.record.roles.length) writeEnd(writes, rollout, { ...by, as: 'done' }, over)
    else return false
    const txn = { compares: [this.#inTerm, ...writes.compares], success: writes.puts, failure: [] }
    return (await proposeBody(member, 'system', { kind: 'txn', keyspace: 'system', txn })).succeeded
  }

  async #resume(): Promise<number | undefined> {
    const id = this.#nextWaiting()
    if (id === undefined) return undefined
    await this.#options.configs.resume(id, [this.#inTerm])
    return limits.rolloutLookMs
  }

  /** The oldest parked change set that waits for nothing any more. */
  #nextWaiting(): string | undefined {
    const { store } = this.#options.member
    if (this.#isPaused()) return undefined
    const isOver = ({ kind, behind }: Guard) => {
      if (behind === undefined) return false
      if (kind === 'hold') return !readRecord(store, namespace, 'hold', behind)
      const rollout = readRollout(store, namespace, behind)
      return !rollout || rollout.record.ended !== undefined
    }
    return readRecords(store, namespace, 'pending')
      .sort((a, b) => a.kv.createRevision - b.kv.createRevision)
      .find(({ record }) => !record.rejected && record.guards.every(isOver))?.record.id
  }

  #isPaused(): boolean {
    return readRecord(this.#options.member.store, namespace, 'paused', 'control') !== undefined
  }
}

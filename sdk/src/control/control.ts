import { isDeepStrictEqual } from 'node:util'
import type { Plain, ServerFrame__Output } from '@keeper/proto/wire'
import { checkedJson, checkObject, invalidArgument, waitOf } from '../arguments.js'
import type { Caller, Calls } from '../core/calls.js'
import type { Stage } from '../core/readiness.js'
import { cutReason, type KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { Metrics, type Reading } from '../telemetry/metrics.js'
import { type CaptureProfile, Profiler } from '../telemetry/profiler.js'
import { rereading } from '../telemetry/rereading.js'
import { Sampler, type Usage } from '../telemetry/sampler.js'
import { Selections } from '../telemetry/selections.js'
import { OwnAdvert } from './advert.js'
import { Commands } from './commands.js'
import { Discovery, type DiscoveryDeps } from './discovery.js'
import type { HandlerScope } from './handler-scope.js'
import { Handlers } from './handlers.js'
import { HealthCheck } from './health-check.js'
import { Hiding } from './hiding.js'
import { Lifecycle, type LifecycleDeps } from './lifecycle.js'
import { Locks } from './lock.js'
import { Shares } from './shares.js'
import type { Answer, CommandCallOptions, HealthFunction, Labels, LifeState } from './types.js'

export interface ControlDeps
  extends Omit<DiscoveryDeps, 'call'>,
    Pick<LifecycleDeps, 'lease' | 'starting' | 'rememberedPolicy' | 'resumedSlot'> {
  readonly calls: Calls
  readonly scope: HandlerScope
  /** True for an agent or `keeper exec`, which scrape the metrics of a program. */
  readonly isSupervisor?: boolean
  /** Samples the process's resource usage; absent in a simulation. */
  readonly takeUsage?: (() => Usage | undefined) | undefined
  /** Called when `isHolding` may have changed. */
  holdingChanged(): void
  /** As `Readiness.follow`. */
  follow(stage: Stage): void
  /** Profiles the process; absent where that is forbidden. */
  readonly captureProfile?: CaptureProfile | undefined
  /** Replaces the call `life.hidden`. */
  readonly hidden?: ((signal: AbortSignal) => Promise<unknown>) | undefined
}

type Scheduled = 'change' | 'passing state'

const statesOfJoin: ReadonlySet<LifeState> = new Set(['standby', 'starting'])

/**
 * The part of a session besides configs and keys: lifecycle, commands, locks, discovery, handlers and telemetry. It
 * sends their state to the keeper again after each welcome.
 */
export class Control {
  readonly call: Caller = (method, request, parts) => this.#deps.calls.call(method, request, parts)
  readonly lifecycle: Lifecycle
  readonly commands: Commands
  readonly locks: Locks
  readonly metrics: Metrics
  readonly selections: Selections
  readonly shares: Shares
  readonly advert: OwnAdvert
  readonly sampler: Sampler
  readonly #profiler: Profiler
  readonly handlers: Handlers
  readonly discovery: Discovery
  readonly hiding: Hiding
  readonly #deps: ControlDeps
  #live = false
  /** Why a report is scheduled for the end of this turn of the event loop. */
  #scheduled: Scheduled | undefined
  #reportedState: LifeState = 'joined'
  /** The JSON of the command list that was last reported on this stream. */
  #reportedCommands = ''
  #health: HealthCheck | undefined
  /** The number of passed probes of a supervised program. */
  #probes = 0
  #probeFault = ''

  constructor(deps: ControlDeps) {
    this.#deps = deps
    const { runtime, log, scope } = deps
    this.metrics = new Metrics(runtime, log)
    this.selections = new Selections(runtime)
    this.shares = new Shares(runtime, () => this.#reportLifecycleSoon())
    this.advert = new OwnAdvert({ runtime, isLive: () => this.#live, report: () => this.#reportLifecycleSoon() })
    const totals = async (): Promise<Record<string, Reading>> =>
      this.#isWorking ? this.selections.read('counted') : {}
    this.sampler = new Sampler({
      runtime,
      metrics: { read: () => this.#readMetrics() },
      totals: deps.isSupervisor ? rereading(totals) : totals,
      takeUsage: deps.takeUsage,
      countGoroutines: deps.captureProfile?.countGoroutines,
      send: (frame) => deps.send(frame),
    })
    this.#profiler = new Profiler({
      runtime,
      capture: deps.captureProfile,
      sendPart: (part) => this.call('profile.part', part),
    })
    this.commands = new Commands({
      runtime,
      answer: (ack) => deps.send({ commandAcks: { acks: [ack] } }),
      changed: () => this.#reportLifecycleSoon(),
    })
    const { call } = this
    this.hiding = new Hiding({ runtime, log, ask: deps.hidden ?? ((signal) => call('life.hidden', {}, { signal })) })
    this.discovery = new Discovery({ ...deps, call })
    this.handlers = new Handlers({
      runtime,
      log,
      call,
      scope,
      choosable: async (role) => {
        const list = await this.discovery.list(this, role)
        // A strategy may choose by load, so the keepers must send the loads.
        list.used(true)
        return [...list.choosable]
      },
    })
    this.locks = new Locks(deps)
    this.lifecycle = new Lifecycle({
      ...deps,
      report: ({ state, reason }) => {
        // On standby no program runs, so the probe results are reset.
        if (state === 'standby') [this.#probes, this.#probeFault] = [0, '']
        this.#health?.follow(state)
        const isRetrying = state === 'standby' && reason !== '' && !this.lifecycle.takesSlots
        if (isRetrying) deps.follow('retrying')
        else deps.follow(state === 'joined' || state === 'starting' ? state : 'running')
        // A process that joins usually passes these states in one turn of the event loop, and reports only the last.
        const isPassing = this.#reportedState === 'joined' && statesOfJoin.has(state) && reason === ''
        if (isPassing && !this.isHolding && this.#scheduled !== 'change') this.#reportLifecycleSoon('passing state')
        else this.#reportLifecycle()
      },
      healthHang: () => this.#health?.hang,
      hidden: (signal) => this.hiding.wait(signal),
      endCommands: () => this.commands.end(),
      outside: scope.outside,
    })
  }

  /** Whether this process holds or waits for a slot or lock, which it loses without confirmed heartbeats. */
  get isHolding(): boolean {
    return this.locks.areUsed || this.lifecycle.takesSlots
  }

  /** The check of the health function; undefined without one. */
  get health(): HealthCheck | undefined {
    return this.#health
  }

  /** As `Keeper.health`. */
  checkHealthBy(healthFunction: HealthFunction): () => void {
    const { runtime, log } = this.#deps
    const replaceBy = (next: HealthCheck | undefined): void => {
      this.#health?.stop()
      this.#health = next
      next?.follow(this.lifecycle.report.state)
      this.#reportLifecycle()
    }
    const health = new HealthCheck({ runtime, log, changed: () => this.#reportLifecycle() }, healthFunction)
    replaceBy(health)
    return () => {
      if (this.#health === health) replaceBy(undefined)
    }
  }

  /**
   * Records the result of a health probe, and reports it. `fault` is '' if the probe passed, the reason if it failed,
   * and undefined to reset the count of passed probes.
   */
  probed(fault: string | undefined): void {
    if (fault === '') this.#probes++
    if (fault === undefined) this.#probes = 0
    this.#probeFault = cutReason(fault ?? '')
    this.#reportLifecycle()
  }

  welcomed(): void {
    this.#live = true
    this.sampler.start()
    this.hiding.welcomed()
    this.#reportedCommands = ''
    this.#reportLifecycle()
    this.discovery.welcomed()
    this.#deps.calls.welcomed()
  }

  disconnected(): void {
    this.#deps.calls.disconnected()
    this.hiding.disconnected()
    this.#live = false
    this.advert.disconnected()
    this.discovery.disconnected()
    this.#profiler.stop()
    this.sampler.stop()
  }

  receive(frame: ServerFrame__Output): void {
    if (frame.assignment) {
      const before = this.lifecycle.policy
      this.lifecycle.assigned(frame.assignment)
      this.selections.assigned(frame.assignment)
      if (!isDeepStrictEqual(before, this.lifecycle.policy)) this.#deps.goodChanged()
      this.#deps.holdingChanged()
    }
    for (const command of frame.commands?.commands ?? [])
      if (command.kind === 'keeper:profile') void this.#profiler.receive(command)
      else this.#deps.scope.outside(() => this.commands.receive(command))
    for (const result of frame.results?.results ?? []) this.#deps.calls.onResult(result)
    if (frame.presence) this.discovery.receive(frame.presence)
  }

  /** As `Keeper.command`. */
  async command<Result>(
    to: string | Labels,
    name: string,
    args: unknown,
    options: CommandCallOptions,
  ): Promise<readonly Answer<Result>[]> {
    checkObject('options', options)
    const { id = newId(this.#deps.runtime), atOnce, timeoutMs } = options
    if (typeof to !== 'string') checkObject('to', to)
    if (typeof name !== 'string' || name === '') throw invalidArgument('command: its name is missing')
    for (const [option, value] of Object.entries({ atOnce, timeoutMs }))
      if (value !== undefined && !(Number.isInteger(value) && value > 0))
        throw invalidArgument(`${option}: expected a whole number above 0, got ${String(value)}`)
    // `call` identifies this call across reconnects. `id` may be reused by a later call.
    const call = newId(this.#deps.runtime)
    const handler = this.#deps.scope.current
    const sent = {
      id: String(id),
      call,
      ...(typeof to === 'string' ? { target: to, labels: {} } : { labels: { ...to } }),
      name,
      argsJson: checkedJson('args', args),
      atOnce: atOnce ?? 0,
      timeoutMs: timeoutMs ?? 0,
    }
    // Answers come in numbered parts, because together they may exceed a frame. A repeated call sends them again.
    const parts: (readonly Plain.InstanceAnswer[])[] = []
    const onPart = ({ part, answers }: Plain.CommandAnswers): void => void parts.splice(part, Infinity, answers)
    const body = (): Plain.CommandRun => ({ ...sent, handler: handler?.fence })
    await this.call('command.run', body, { ...waitOf(options, limits.commandTimeoutMs), onPart })
    return parts.flat().map(answerOf<Result>)
  }

  /** Gives up slots and locks after the session expired, because they may have new holders. */
  sessionEnded(): void {
    this.locks.loseAll('its session ended')
    this.lifecycle.sessionEnded()
  }

  /**
   * Shuts down, because a newer process joined as the same instance. The discovery lists are emptied after `stop`,
   * because they get no more updates.
   */
  fenced(error: KeeperClientError): void {
    this.disconnected()
    this.locks.loseAll('another process has the name of this one')
    this.close(error)
    void this.lifecycle.fenced().then(() => this.discovery.fenced(error))
  }

  /** The process left or was fenced: open and later calls reject with `error`. */
  close(error: KeeperClientError): void {
    this.hiding.close()
    this.shares.stop()
    this.advert.disconnected()
    this.#health?.stop()
    this.#health = undefined
    this.discovery.close(error)
    this.sampler.stop()
    this.#profiler.stop()
    this.#live = false
    this.locks.loseAll('this process left its keepers')
    this.#deps.calls.close(error)
  }

  /** In other states the keepers ignore the series, and a supervisor may have no program to scrape. */
  get #isWorking(): boolean {
    return this.#reportedState === 'active' || this.#reportedState === 'joined'
  }

  async #readMetrics(): Promise<Record<string, Reading>> {
    const selected = this.#isWorking ? this.selections.read('sampled', (name) => this.metrics.has(name)) : {}
    return { ...(await this.metrics.read()), ...this.shares.readings, ...(await selected) }
  }

  #reportLifecycleSoon(what: Scheduled = 'change'): void {
    if (!this.#scheduled) this.#deps.runtime.defer(() => this.#scheduled && this.#reportLifecycle())
    this.#scheduled = what
  }

  #reportLifecycle(): void {
    this.#scheduled = undefined
    if (!this.#live) return
    const { state, epoch, needsSlot, reason, hang } = this.lifecycle.report
    const probes = this.#health?.probes ?? this.#probes
    const probeFault = hang ?? this.#health?.fault ?? this.#probeFault
    const { served } = this.commands
    const text = JSON.stringify(served)
    const sameCommands = text === this.#reportedCommands
    this.#reportedCommands = text
    this.#reportedState = state
    this.#deps.send({
      life: {
        state: `LIFE_STATE_${state.toUpperCase() as Uppercase<typeof state>}`,
        epoch,
        needsSlot,
        reason,
        load: this.shares.stepOf('load'),
        errors: this.shares.stepOf('errors'),
        ...(probes > 0 && { probes }),
        ...(probeFault !== '' && { probeFault }),
        ...this.advert.value,
        ...(sameCommands ? { sameCommands } : { commands: served }),
      },
    })
  }
}

const newId = (runtime: Runtime): string => Buffer.from(runtime.randomBytes(12)).toString('hex')

const answerOf = <Result>({ instance, state, reason, resultJson }: Plain.InstanceAnswer): Answer<Result> => ({
  instance,
  state,
  ...(reason !== undefined && { reason }),
  ...(resultJson !== '' && { result: JSON.parse(resultJson) }),
})

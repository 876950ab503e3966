import { type Assignment__Output, toSafe } from '@keeper/proto/wire'
import { invalidArgument } from '../arguments.js'
import { cutReason, KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import { type Activation, activate, type HeldSlot, type SlotAssignment } from './activation.js'
import { DesiredState } from './desired-state.js'
import type { SessionLease } from './hold.js'
import {
  activationOf,
  type Callbacks,
  callbacksOf,
  type LifecycleState,
  reportedStateOf,
  type Working,
} from './lifecycle-state.js'
import { defaultPolicy, type RolePolicy } from './role-policy.js'
import { StartRetry } from './start-retry.js'
import { type Ending, runTask, type TaskOutcome, within } from './task.js'
import type { LifeState, Slot } from './types.js'

export interface LifeReport {
  readonly state: LifeState
  /** The epoch of the slot that it holds; in `standby`, of the slot that it released last. */
  readonly epoch: number
  readonly needsSlot: boolean
  /** Why it went back to standby. */
  readonly reason: string
  /** Names the callback that has not returned, and so keeps this standby from taking a slot. */
  readonly hang: string | undefined
}

export interface LifecycleDeps {
  readonly runtime: Runtime
  readonly log: Logger
  /** Called at each change. */
  report(life: LifeReport): void
  /** Called before each `start`. */
  starting(): void
  /** As `HealthCheck.hang`. */
  healthHang(): string | undefined
  /** Resolves when no process picks this one any more, at a timeout, or when `signal` aborts. */
  hidden(signal: AbortSignal): Promise<void>
  readonly lease: SessionLease
  /** The role's policy from the last-good file. */
  readonly rememberedPolicy: RolePolicy | undefined
  /** A slot taken over from a predecessor. The process then begins as its active holder. */
  readonly resumedSlot?: SlotAssignment | undefined
  /** Aborts the running commands, and resolves when they have ended. */
  endCommands(): Promise<void>
  /** As `HandlerScope.outside`. */
  outside<Result>(run: () => Result): Result
}

/**
 * The lifecycle state machine of a process. It calls `start`, `drain` and `stop`, one at a time, until the goal of
 * `DesiredState` is reached. Without a keeper the process starts alone, unless it needs a slot.
 */
export class Lifecycle {
  readonly #deps: LifecycleDeps
  readonly #desired: DesiredState
  readonly #retry: StartRetry
  #isReconciling = false
  /** The newest call of `#reconcile`. */
  #reconciled: Promise<void> | undefined
  /** Only `#enter` changes it. */
  #state: LifecycleState
  /** The last reason for a missing slot that was logged. */
  #warning: string | undefined
  /** The callback sets whose `start` resolved after its timeout, and whose `stop` has not been called yet. */
  readonly #unstopped: Callbacks[] = []
  /** The calls of `stop` that have timed out and still run. */
  readonly #overdueStops = new Set<Promise<Ending>>()
  #hasProgramEnded = false

  constructor(deps: LifecycleDeps) {
    this.#deps = deps
    this.#desired = new DesiredState(deps.runtime, deps.lease, deps.rememberedPolicy ?? defaultPolicy)
    this.#retry = new StartRetry(deps.runtime, () => this.#advance())
    const { resumedSlot } = deps
    this.#state = resumedSlot ? { name: 'resumed', activation: this.#activate(resumedSlot) } : { name: 'joined' }
  }

  get report(): LifeReport {
    const state = this.#state
    const hang = this.#hang
    return {
      state: reportedStateOf(state),
      epoch: activationOf(state) ? (this.slot?.epoch ?? 0) : this.#desired.lostEpoch,
      needsSlot: this.#desired.needsSlot,
      // Keepers prefer standbys without a reason. They do not take a slot from an unhealthy holder for a standby with one.
      reason: cutReason(('reason' in state && state.reason) || (hang ?? '')),
      hang,
    }
  }

  get slot(): HeldSlot | undefined {
    return activationOf(this.#state)?.slot
  }

  /** The last policy from the keepers, in this run or an earlier one. */
  get policy(): RolePolicy {
    return this.#desired.policy
  }

  /** Does this process run in a slot, or may it be given one? */
  get takesSlots(): boolean {
    return this.#desired.takesSlots
  }

  /** Throws E_INVALID_ARGUMENT when it was called before. */
  run(callbacks: Callbacks, needsSlot: boolean): void {
    const state = this.#state
    if (callbacksOf(state)) throw invalidArgument('run was called before: call it only once')
    this.#desired.needsSlot = needsSlot
    if (state.name === 'resumed') this.#becomeActive({ callbacks, activation: state.activation })
    else this.#becomeStandby(callbacks)
    this.#advance()
  }

  assigned(assignment: Assignment__Output): void {
    this.#desired.assigned(assignment)
    const { slot } = this
    const epoch = toSafe(assignment.epoch)
    if (slot && epoch !== slot.epoch)
      this.#takenOver(epoch > slot.epoch ? `epoch ${epoch} holds it` : 'the keepers took it')
    this.#advance()
  }

  /** Proceeds without an assignment. */
  startAlone(): void {
    this.#desired.startAlone()
    this.#advance()
  }

  /** Called when a confirmed heartbeat has extended `aliveUntilMs`. An assigned slot (epoch not '0') may now start. */
  confirmed(): void {
    if (!this.slot && this.#desired.assignment?.epoch !== '0') this.#advance()
  }

  /** Drains and stops the process if it has started, and ends the commands. Never rejects. */
  async leave(): Promise<void> {
    this.#desired.leave()
    this.#retry.cancel()
    this.#advance()
    while (this.#isReconciling) await this.#reconciled
    await this.#deps.endCommands()
  }

  /** Records that the supervised program has ended. A drain is then useless, and would delay its next start. */
  programEnded(): void {
    this.#hasProgramEnded = true
    this.#interrupt()
  }

  /** Resets after `leave` while the session continues, so that `run` may be called again. */
  forget(): void {
    this.#desired.forget()
    this.#enter({ name: 'joined' })
  }

  /** Gives up the slot after the session expired, because it may have a new holder. */
  sessionEnded(): void {
    if (this.slot && this.policy.keepWhenCutOff) return
    this.#desired.giveUpAssigned()
    this.#takenOver('its session ended')
  }

  /** Stops permanently, because a newer process joined as the same instance. */
  async fenced(): Promise<void> {
    this.#desired.fence()
    this.slot?.lose('another process has the name of this one')
    await this.leave()
  }

  /** As `LifeReport.hang`. */
  get #hang(): string | undefined {
    if (this.#state.name !== 'standby' || !this.takesSlots) return undefined
    return this.#deps.healthHang() ?? (this.#overdueStops.size > 0 ? 'its last stop has not returned' : undefined)
  }

  /** Loses the slot to a successor that may be running. With `whenCutOff: keep`, `stop` still gets its full time. */
  #takenOver(reason: string): void {
    if (!this.policy.keepWhenCutOff) activationOf(this.#state)?.exclusive?.lose(reason)
    this.slot?.lose(reason)
  }

  /** Runs callbacks until the state matches the goal. */
  #advance(): void {
    this.#interrupt()
    this.#warnWithoutSlots()
    // A loop that is running reads the goal again after its current step.
    if (!this.#isReconciling && (callbacksOf(this.#state) || this.#unstopped.length > 0))
      this.#reconciled = this.#deps.outside(() => this.#reconcile())
  }

  /** Warns once if a process that needs a slot cannot get one. */
  #warnWithoutSlots(): void {
    const warning = callbacksOf(this.#state) && this.#desired.whyNoSlot
    if (warning && warning !== this.#warning)
      this.#deps.log.warn({}, `keeper: this process stands by, because it needs a slot and ${warning}`)
    this.#warning = warning
  }

  /** Aborts the signal of a `start` or `drain` whose work has become pointless. */
  #interrupt(): void {
    const desired = this.#desired
    const state = this.#state
    if (state.name === 'starting' && !desired.goal(state.activation).runs)
      state.activation.controller.abort(desired.abortReason(this.slot))
    if (state.name === 'draining' && (desired.assignment?.atOnce || this.slot?.isLost || this.#hasProgramEnded))
      state.drain.abort(desired.abortReason(this.slot))
  }

  /** Runs steps until the process has reached its goal, or must wait. */
  async #reconcile(): Promise<void> {
    this.#isReconciling = true
    for (let step = this.#nextStep(); step; step = this.#nextStep()) await step
    this.#isReconciling = false
  }

  /** Begins the step that brings the process nearer to its goal. Returns undefined if there is none. */
  #nextStep(): Promise<void> | undefined {
    const state = this.#state
    if (state.name === 'resumed') return undefined
    const goal = this.#desired.goal(activationOf(state))
    if ('activation' in state) {
      const { controller, slot } = state.activation
      const stays = goal.runs && !controller.signal.aborted && goal.slot?.epoch === slot?.epoch
      // A pending `stop` of an earlier `start` would also end the current work, so the current work is stopped first.
      return stays && this.#unstopped.length === 0 ? undefined : this.#end(state, goal.runs || goal.drain)
    }
    const unstopped = this.#unstopped.shift()
    if (unstopped) return this.#stop(unstopped)
    if (state.name === 'joined') return undefined
    if (goal.runs && !this.#retry.isPending)
      return goal.slot && this.#hang ? this.#refuse(goal.slot) : this.#begin(state.callbacks, goal.slot)
    // A stopped process releases an assigned slot, so that another process can take it.
    if (this.#desired.isStopped && this.#desired.giveUpAssigned()) this.#deps.report(this.report)
    return undefined
  }

  #activate(assigned: SlotAssignment | undefined): Activation {
    const { runtime, lease } = this.#deps
    const onSlotEnd = (epoch: number): void => {
      this.#desired.giveUp(epoch)
      this.#advance()
    }
    return activate({ runtime, lease, policy: () => this.policy, onSlotEnd }, assigned)
  }

  /** Gives a slot back without a start, unless the hang ends meanwhile. */
  async #refuse({ epoch }: SlotAssignment): Promise<void> {
    await new Promise<void>((resolve) => this.#deps.runtime.setDeadline(limits.refuseSlotAfterMs, resolve))
    if (this.#hang && this.#desired.giveUp(epoch)) this.#deps.report(this.report)
  }

  /** Calls `start`. If it fails, the process releases its slot and goes back to standby. */
  async #begin(callbacks: Callbacks, assigned: SlotAssignment | undefined): Promise<void> {
    const working = this.#becomeStarting(callbacks, assigned)
    const { controller, slot } = working.activation
    this.#deps.starting()
    const outcome = await this.#call('start', controller, callbacks, slot)
    if (outcome.kind === 'done') {
      this.#retry.succeeded()
      if (!controller.signal.aborted) this.#becomeActive(working)
      return
    }
    slot?.lose(outcome.reason)
    controller.abort(new KeeperClientError('E_STOPPED', 'start failed'))
    if (outcome.kind === 'late') await this.#stopLateStart(working, outcome)
    if (this.#desired.isStopped) return this.#becomeStandby(callbacks)
    this.#warn('start', outcome)
    this.#becomeStandby(callbacks, this.#retry.failed(outcome.reason, this.policy.startMs))
  }

  /** A `start` that timed out may still succeed, and then gets its `stop`: here, or later through `#unstopped`. */
  async #stopLateStart(working: Working, { ended, reason }: Extract<TaskOutcome, { kind: 'late' }>): Promise<void> {
    if (this.slot) this.#becomeStopping(working, reason)
    const ending = await this.#keepSlotUntil(ended)
    if (ending?.kind === 'done') return await this.#stop(working.callbacks)
    void ended.then(({ kind }) => {
      if (kind !== 'done') return
      this.#unstopped.push(working.callbacks)
      this.#advance()
    })
  }

  /** Ends an activation: drains if asked to, stops, and goes back to standby. */
  async #end(working: Working, drains: boolean): Promise<void> {
    const { callbacks, activation } = working
    const why = this.#desired.abortReason(activation.slot)
    if (drains && !activation.slot?.isLost && !this.#hasProgramEnded) {
      const drain = this.#becomeDraining(working)
      await this.#deps.hidden(drain.signal)
      if (!drain.signal.aborted) this.#warn('drain', await this.#call('drain', drain, callbacks))
    }
    this.#becomeStopping(working)
    activation.controller.abort(why)
    await this.#stop(callbacks)
    if (this.#desired.isLeaving) await this.#deps.endCommands()
    this.#becomeStandby(callbacks)
  }

  /** Calls `stop`. Its signal aborts when the keepers may name a successor. */
  async #stop(callbacks: Callbacks): Promise<void> {
    const controller = new AbortController()
    const unbind = activationOf(this.#state)?.exclusive?.bind(controller)
    const outcome = await this.#call('stop', controller, callbacks)
    unbind?.()
    this.#warn('stop', outcome)
    this.slot?.lose('it was given back')
    if (outcome.kind !== 'late') return
    const { ended } = outcome
    this.#overdueStops.add(ended)
    void ended.then(() => {
      const hang = this.#hang
      this.#overdueStops.delete(ended)
      if (hang) this.#deps.report(this.report)
    })
    await this.#keepSlotUntil(ended)
  }

  /** Keeps the slot until a timed-out callback has ended, because it may still do work, but for one TTL at most. */
  async #keepSlotUntil(ended: Promise<Ending>): Promise<Ending | undefined> {
    return this.slot && (await within(this.#deps.runtime, this.#deps.lease.ttlMs, ended))
  }

  #warn(name: string, outcome: TaskOutcome): void {
    if (outcome.kind !== 'done') this.#deps.log.warn({ reason: outcome.reason }, `${name} failed: ${outcome.reason}`)
  }

  #call(name: keyof Callbacks, controller: AbortController, callbacks: Callbacks, slot?: Slot): Promise<TaskOutcome> {
    return runTask(this.#deps.runtime, (task) => callbacks[name]?.({ ...task, ...(slot && { slot }) }), {
      limitMs: this.policy[`${name}Ms`],
      controller,
      endsOnAbort: name === 'drain',
    })
  }

  /** The report of `standby` frees the slot, so the work of the slot must have ended. */
  #becomeStandby(callbacks: Callbacks, reason = ''): void {
    activationOf(this.#state)?.exclusive?.lose('it was given back')
    this.#enter({ name: 'standby', callbacks, reason })
  }

  #becomeStarting(callbacks: Callbacks, assigned: SlotAssignment | undefined): Working {
    const working = { callbacks, activation: this.#activate(assigned) }
    this.#enter({ name: 'starting', ...working })
    return working
  }

  #becomeActive({ callbacks, activation }: Working): void {
    this.#enter({ name: 'active', callbacks, activation })
  }

  /** Returns the controller that cuts the drain short. */
  #becomeDraining({ callbacks, activation }: Working): AbortController {
    const drain = new AbortController()
    this.#enter({ name: 'draining', callbacks, activation, drain })
    return drain
  }

  #becomeStopping({ callbacks, activation }: Working, reason = ''): void {
    this.#enter({ name: 'stopping', callbacks, activation, reason })
  }

  #enter(state: LifecycleState): void {
    this.#state = state
    this.#deps.report(this.report)
  }
}

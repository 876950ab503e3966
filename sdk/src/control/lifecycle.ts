import { type Assignment__Output, toSafe } from '@keeper/proto/wire'
import { cutReason, KeeperClientError } from '../errors.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import { type Activation, activate, type HeldSlot, type SlotAssignment } from './activation.js'
import { DesiredState } from './desired-state.js'
import type { SessionLease } from './hold.js'
import { defaultPolicy, type RolePolicy } from './role-policy.js'
import { StartRetry } from './start-retry.js'
import { type Ending, type Outcome, runTask, within } from './task.js'
import type { Life, LifeState, Slot, StartTask } from './types.js'

/** The lifecycle state that this process reports to the keepers. */
export interface LifeReport {
  readonly state: LifeState
  /** The epoch of the slot that it holds; in `standby`, of the slot that it released last. */
  readonly epoch: number
  readonly needsSlot: boolean
  /** Why it went back to standby. */
  readonly reason: string
}

export interface LifecycleDeps {
  readonly runtime: Runtime
  readonly log: Logger
  /** Called at each change. */
  report(life: LifeReport): void
  /** Resolves when no process picks this one any more, or after a short timeout. */
  hidden(): Promise<void>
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
  /** The callbacks that were given to `run`. */
  #hooks: Life<StartTask> | undefined
  #state: LifeState = 'joined'
  #reason = ''
  /** The last reason for a missing slot that was logged. */
  #warning: string | undefined
  /** The callback sets whose `start` resolved after its timeout, and whose `stop` has not been called yet. */
  readonly #unstopped: (Life<StartTask> | undefined)[] = []
  #active: Activation | undefined
  /** Set while the process drains. */
  #drain: AbortController | undefined
  /** The newest run of the loop that calls the callbacks. */
  #advancing: Promise<void> | undefined
  #isAdvancing = false
  /** Something changed since the last reconciliation. */
  #isDue = false

  constructor(deps: LifecycleDeps) {
    this.#deps = deps
    this.#desired = new DesiredState(deps.runtime, deps.lease, deps.rememberedPolicy ?? defaultPolicy)
    this.#retry = new StartRetry(deps.runtime, () => this.#advance())
    if (!deps.resumedSlot) return
    this.#activate(deps.resumedSlot)
    this.#state = 'active'
  }

  get report(): LifeReport {
    const epoch = this.#active ? (this.slot?.epoch ?? 0) : this.#desired.lostEpoch
    return { state: this.#state, epoch, needsSlot: this.#desired.needsSlot, reason: this.#reason }
  }

  get slot(): HeldSlot | undefined {
    return this.#active?.slot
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
  run(life: Life<StartTask>, needsSlot: boolean): void {
    if (this.#hooks) throw new KeeperClientError('E_INVALID_ARGUMENT', 'run was called before: call it only once')
    this.#hooks = life
    this.#desired.needsSlot = needsSlot
    this.#setState(this.#active ? this.#state : 'standby')
    this.#advance()
  }

  /** Takes a new assignment from the keepers. */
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
    this.#desired.isLeaving = true
    this.#retry.cancel()
    this.#advance()
    while (this.#isAdvancing) await this.#advancing
    await this.#deps.endCommands()
  }

  /** Resets after `leave` while the session continues, so that `run` may be called again. */
  forget(): void {
    this.#hooks = undefined
    this.#desired.needsSlot = false
    this.#desired.isLeaving = false
    this.#setState('joined')
  }

  /** Gives up the slot after the session expired, because it may have a new holder. */
  sessionEnded(): void {
    if (this.slot && this.policy.keepWhenCutOff) return
    this.#desired.giveUpAssigned()
    this.#takenOver('its session ended')
  }

  /** Stops permanently, because a newer process joined as the same instance. */
  async fenced(): Promise<void> {
    this.#desired.isFenced = true
    this.slot?.lose('another process has the name of this one')
    await this.leave()
  }

  /** Loses the slot to a successor that may be running. With `whenCutOff: keep`, `stop` still gets its full time. */
  #takenOver(reason: string): void {
    if (!this.policy.keepWhenCutOff) this.#active?.exclusive?.lose(reason)
    this.slot?.lose(reason)
  }

  /** Runs callbacks until the state matches the goal. Only one such loop runs at a time. */
  #advance(): void {
    this.#isDue = true
    this.#interrupt()
    this.#warnWithoutSlots()
    if (this.#isAdvancing || (!this.#hooks && this.#unstopped.length === 0)) return
    // This needs a flag, because `#run` may re-enter here before it has returned its promise.
    this.#isAdvancing = true
    this.#advancing = this.#deps.outside(() => this.#run())
  }

  /** Warns once if a process that needs a slot cannot get one. */
  #warnWithoutSlots(): void {
    const warning = this.#hooks && this.#desired.whyNoSlot
    if (warning && warning !== this.#warning)
      this.#deps.log.warn({}, `keeper: this process stands by, because it needs a slot and ${warning}`)
    this.#warning = warning
  }

  /** Aborts the signal of a `start` or `drain` whose work has become pointless. */
  #interrupt(): void {
    const desired = this.#desired
    if (this.#state === 'starting' && !desired.goal(this.#active).runs)
      this.#active?.controller.abort(desired.abortReason(this.slot))
    if (desired.assignment?.atOnce || this.slot?.isLost) this.#drain?.abort(desired.abortReason(this.slot))
  }

  /** Releases an assigned slot that this process will not start with, so that another process can take it. */
  #decline(): void {
    if (this.#desired.isStopped && this.#desired.giveUpAssigned()) this.#setState('standby', this.#reason)
  }

  async #run(): Promise<void> {
    while (this.#isDue) {
      this.#isDue = false
      await this.#reconcile()
    }
    this.#isAdvancing = false
  }

  /** Takes one step after another, until the process is where its goal wants it or must wait. */
  async #reconcile(): Promise<void> {
    for (;;) {
      const goal = this.#desired.goal(this.#active)
      const active = this.#active
      if (active) {
        const stays = goal.runs && !active.controller.signal.aborted && goal.slot?.epoch === active.slot?.epoch
        // A pending `stop` of an earlier `start` would also end the current work, so the current work is stopped first.
        if (stays && this.#unstopped.length === 0) return
        await this.#end(active, goal.runs || goal.drain)
      } else if (this.#unstopped.length > 0) {
        await this.#stop(this.#unstopped.shift())
      } else {
        if (!this.#hooks) return
        if (!goal.runs || this.#retry.isPending) return this.#decline()
        await this.#begin(goal.slot)
      }
    }
  }

  #activate(assigned: SlotAssignment | undefined): Activation {
    const { runtime, lease } = this.#deps
    const onSlotEnd = (epoch: number): void => {
      this.#desired.giveUp(epoch)
      this.#advance()
    }
    this.#active = activate({ runtime, lease, policy: () => this.policy, onSlotEnd }, assigned)
    return this.#active
  }

  /** Calls `start`. If it fails, the process releases its slot and goes back to standby. */
  async #begin(assigned: SlotAssignment | undefined): Promise<void> {
    const { controller, slot } = this.#activate(assigned)
    this.#setState('starting')
    const outcome = await this.#call('start', controller, this.#hooks, slot)
    if (outcome.kind === 'done') {
      this.#retry.succeeded()
      if (!controller.signal.aborted) this.#setState('active')
      return
    }
    slot?.lose(outcome.reason)
    controller.abort(new KeeperClientError('E_STOPPED', 'start failed'))
    if (outcome.kind === 'late') await this.#stopLateStart(outcome)
    this.#releaseSlot()
    if (this.#desired.isStopped) return this.#setState('standby')
    this.#warn('start', outcome)
    this.#retry.failed()
    this.#setState('standby', outcome.reason)
  }

  /** A `start` that timed out may still succeed, and then gets its `stop`: here, or later through `#unstopped`. */
  async #stopLateStart({ ended, reason }: Extract<Outcome, { kind: 'late' }>): Promise<void> {
    const life = this.#hooks
    if (this.slot) this.#setState('stopping', reason)
    const ending = await this.#keepSlotUntil(ended)
    if (ending?.kind === 'done') return await this.#stop(life)
    void ended.then(({ kind }) => {
      if (kind !== 'done') return
      this.#unstopped.push(life)
      this.#advance()
    })
  }

  /** Calls `stop`. Its signal aborts when the keepers may name a successor. */
  async #stop(life: Life<StartTask> | undefined): Promise<void> {
    const controller = new AbortController()
    const unbind = this.#active?.exclusive?.bind(controller)
    const outcome = await this.#call('stop', controller, life)
    unbind?.()
    this.#warn('stop', outcome)
    this.slot?.lose('it was given back')
    if (outcome.kind === 'late') await this.#keepSlotUntil(outcome.ended)
  }

  /** Marks the process as inactive. The keepers free its slot when they get the next report. */
  #releaseSlot(): void {
    this.#active?.exclusive?.lose('it was given back')
    this.#active = undefined
  }

  /** Keeps the slot until a timed-out callback has ended, because it may still do work, but for one TTL at most. */
  async #keepSlotUntil(ended: Promise<Ending>): Promise<Ending | undefined> {
    return this.slot && (await within(this.#deps.runtime, this.#deps.lease.ttlMs, ended))
  }

  /** Ends an activation: drains if asked to, stops, and goes back to standby. */
  async #end({ slot, controller }: Activation, drain: boolean): Promise<void> {
    const why = this.#desired.abortReason(this.slot)
    if (drain && !slot?.isLost) {
      this.#setState('draining')
      this.#drain = new AbortController()
      await this.#deps.hidden()
      if (!this.#drain.signal.aborted) this.#warn('drain', await this.#call('drain', this.#drain))
      this.#drain = undefined
    }
    this.#setState('stopping')
    controller.abort(why)
    await this.#stop(this.#hooks)
    if (this.#desired.isLeaving) await this.#deps.endCommands()
    this.#releaseSlot()
    this.#setState('standby')
  }

  #warn(name: string, outcome: Outcome): void {
    if (outcome.kind !== 'done') this.#deps.log.warn({ reason: outcome.reason }, `${name} failed: ${outcome.reason}`)
  }

  /** Runs one callback, with the timeout that the role's policy gives it. */
  #call(
    name: 'start' | 'drain' | 'stop',
    controller: AbortController,
    life: Life<StartTask> | undefined = this.#hooks,
    slot?: Slot,
  ): Promise<Outcome> {
    return runTask(this.#deps.runtime, (task) => life?.[name]?.({ ...task, ...(slot && { slot }) }), {
      limitMs: this.policy[`${name}Ms`],
      controller,
      endsOnAbort: name === 'drain',
    })
  }

  #setState(state: LifeState, reason = ''): void {
    this.#state = state
    this.#reason = cutReason(reason)
    this.#deps.report(this.report)
  }
}

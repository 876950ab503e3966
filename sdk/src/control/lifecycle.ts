import { type Assignment__Output, toSafe } from '@keeper/proto/wire'
import { cutReason, KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import { Hold, type HoldOptions, type SessionLease } from './hold.js'
import { defaultPolicy, policyOf, type RolePolicy, slotEndsAtMs, stopEndsAtMs } from './role-policy.js'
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

/** The desired state of this process. */
type Goal = { readonly runs: false; readonly drain: boolean } | { readonly runs: true; readonly slot?: SlotAssignment }
export type SlotAssignment = Pick<Slot, 'number' | 'epoch' | 'of'>
type HeldSlot = Hold & Slot

interface Active {
  readonly controller: AbortController
  readonly slot?: HeldSlot
  /** A second lease on the slot, which ends when the keepers may name a successor: the deadline for `stop`. */
  readonly exclusive?: Hold
}

/**
 * The lifecycle state machine of a process. The keepers send the desired state, and this class calls `start`, `drain`
 * and `stop`, one at a time, until it is reached. Without a keeper the process starts alone, unless it needs a slot.
 */
export class Lifecycle {
  readonly #deps: LifecycleDeps
  #hooks: Life<StartTask> | undefined
  #needsSlot = false
  #state: LifeState = 'joined'
  #reason = ''
  #assignment: Assignment__Output | undefined
  #policy: RolePolicy
  /** No assignment will come, because no keeper answers, or the keeper is too old. */
  #alone = false
  #leaving = false
  #isFenced = false
  #warning = ''
  /** The callback sets whose `start` resolved after its timeout, and whose `stop` has not been called yet. */
  readonly #unstopped: (Life<StartTask> | undefined)[] = []
  /** From the call of `start` until it has failed or `stop` has ended. */
  #active: Active | undefined
  #drain: AbortController | undefined
  #advancing: Promise<void> | undefined
  #isAdvancing = false
  /** Something changed since the last reconciliation. */
  #isDue = false
  /** This process has lost or released all epochs up to this one. An assignment with epoch 0 has no slot. */
  #lostEpoch = 0
  #failures = 0
  #cancelRetry: CancelTimer | undefined

  constructor(deps: LifecycleDeps) {
    this.#deps = deps
    this.#policy = deps.rememberedPolicy ?? defaultPolicy
    if (!deps.resumedSlot) return
    const controller = new AbortController()
    this.#active = { controller, ...this.#hold(deps.resumedSlot, controller) }
    this.#state = 'active'
  }

  get report(): LifeReport {
    const epoch = this.#active ? (this.slot?.epoch ?? 0) : this.#lostEpoch
    return { state: this.#state, epoch, needsSlot: this.#needsSlot, reason: this.#reason }
  }

  get slot(): HeldSlot | undefined {
    return this.#active?.slot
  }

  /** The last policy from the keepers, in this run or an earlier one. */
  get policy(): RolePolicy {
    return this.#policy
  }

  /** Does this process run in a slot, or may it be given one? */
  get takesSlots(): boolean {
    return this.#needsSlot || this.#policy.hasSlots
  }

  /** Throws E_INVALID_ARGUMENT when it was called before. */
  run(life: Life<StartTask>, needsSlot: boolean): void {
    if (this.#hooks) throw new KeeperClientError('E_INVALID_ARGUMENT', 'run was called before: call it only once')
    this.#hooks = life
    this.#needsSlot = needsSlot
    this.#setState(this.#active ? this.#state : 'standby')
    this.#advance()
  }

  /** Takes a new assignment from the keepers. */
  assigned(assignment: Assignment__Output): void {
    this.#assignment = assignment
    this.#policy = policyOf(assignment)
    this.#alone = false
    const { slot } = this
    const epoch = toSafe(assignment.epoch)
    if (slot && epoch !== slot.epoch)
      this.#takenOver(epoch > slot.epoch ? `epoch ${epoch} holds it` : 'the keepers took it')
    this.#advance()
  }

  /** Proceeds without an assignment. */
  startAlone(): void {
    this.#alone = true
    this.#advance()
  }

  /** Called when a confirmed heartbeat has extended `aliveUntilMs`. An assigned slot (epoch not '0') may now start. */
  confirmed(): void {
    if (!this.slot && this.#assignment?.epoch !== '0') this.#advance()
  }

  /** Drains and stops the process if it has started, and ends the commands. Never rejects. */
  async leave(): Promise<void> {
    this.#leaving = true
    this.#cancelRetry?.()
    this.#advance()
    while (this.#isAdvancing) await this.#advancing
    await this.#deps.endCommands()
  }

  /** Resets after `leave` while the session continues, so that `run` may be called again. */
  forget(): void {
    this.#hooks = undefined
    this.#needsSlot = false
    this.#leaving = false
    this.#setState('joined')
  }

  /** Gives up the slot after the session expired, because it may have a new holder. */
  sessionEnded(): void {
    if (this.slot && this.#policy.keepWhenCutOff) return
    this.#lostEpoch = Math.max(this.#lostEpoch, toSafe(this.#assignment?.epoch ?? '0'))
    this.#takenOver('its session ended')
  }

  /** Stops permanently, because a newer process joined as the same instance. */
  async fenced(): Promise<void> {
    this.#isFenced = true
    this.slot?.lose('another process has the name of this one')
    await this.leave()
  }

  /** Loses the slot to a successor that may be running. With `whenCutOff: keep`, `stop` still gets its full time. */
  #takenOver(reason: string): void {
    if (!this.#policy.keepWhenCutOff) this.#active?.exclusive?.lose(reason)
    this.slot?.lose(reason)
  }

  #goal(): Goal {
    const assignment = this.#assignment
    if (this.#leaving || this.#isFenced) return { runs: false, drain: !this.slot?.isLost }
    if (!assignment) {
      if (this.#alone && !this.takesSlots) return { runs: true }
      return this.#active ? { runs: true, ...(this.slot && { slot: this.slot }) } : { runs: false, drain: false }
    }
    if (assignment.stopped) return { runs: false, drain: !assignment.atOnce }
    if (!assignment.hasSlots && !this.#needsSlot) return { runs: true }
    const epoch = toSafe(assignment.epoch)
    if (epoch <= this.#lostEpoch) return { runs: false, drain: true }
    // After a lost stream the slot is valid only once a heartbeat is confirmed. `takesSlots` speeds heartbeats up.
    if (epoch !== this.slot?.epoch && !assignment.keepWhenCutOff && !this.#isAlive())
      return { runs: false, drain: false }
    return { runs: true, slot: { number: assignment.slot, epoch, of: assignment.slots } }
  }

  #isAlive(): boolean {
    return this.#deps.runtime.monotonicMs() < slotEndsAtMs(this.#deps.lease, this.#policy)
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
    const why = this.#assignment
      ? !this.#policy.hasSlots && 'its role has none: set `slots` in _keeper/roles/CLUSTER/ROLE.yaml'
      : this.#alone && 'no keeper can give it one'
    const warning = this.#hooks && this.takesSlots && why
    if (warning && warning !== this.#warning)
      this.#deps.log.warn({}, `keeper: this process stands by, because it needs a slot and ${warning}`)
    this.#warning = warning || ''
  }

  /** Aborts the signal of a `start` or `drain` whose work has become pointless. */
  #interrupt(): void {
    if (this.#state === 'starting' && !this.#goal().runs) this.#active?.controller.abort(this.#stopped())
    if (this.#assignment?.atOnce || this.slot?.isLost) this.#drain?.abort(this.#stopped())
  }

  /** Returns the abort reason for the signal of `start`. */
  #stopped(): KeeperClientError {
    if (this.#isFenced) return new KeeperClientError('E_FENCED', 'another process has the name of this one')
    const { stopped, resized, hasSlots } = this.#assignment ?? {}
    // Without `stopped`, it is a resize if the role now has slots and the process has none, or the reverse.
    const isResized = stopped ? resized : hasSlots === !this.slot
    return isResized && !this.#leaving
      ? new KeeperClientError('E_STOPPED', 'the number of slots changed', { resized: true })
      : new KeeperClientError('E_STOPPED', 'this process is no longer active')
  }

  /** Releases an assigned slot that this process will not start with, so that another process can take it. */
  #decline(): void {
    const epoch = toSafe(this.#assignment?.epoch ?? '0')
    if (epoch <= this.#lostEpoch || !(this.#assignment?.stopped || this.#leaving)) return
    this.#lostEpoch = epoch
    this.#setState('standby', this.#reason)
  }

  async #run(): Promise<void> {
    while (this.#isDue) {
      this.#isDue = false
      await this.#reconcile()
    }
    this.#isAdvancing = false
  }

  async #reconcile(): Promise<void> {
    for (;;) {
      const goal = this.#goal()
      const active = this.#active
      if (active) {
        const stays = goal.runs && !active.controller.signal.aborted && goal.slot?.epoch === active.slot?.epoch
        // A pending `stop` of an earlier `start` would also end the current work, so the current work is stopped first.
        if (stays && this.#unstopped.length === 0) return
        await this.#end(active, goal.runs || goal.drain)
      } else if (this.#unstopped.length > 0) await this.#stop(this.#unstopped.shift())
      else {
        if (!this.#hooks) return
        if (!goal.runs || this.#cancelRetry) return this.#decline()
        await this.#begin(goal.slot)
      }
    }
  }

  async #begin(assigned: SlotAssignment | undefined): Promise<void> {
    const controller = new AbortController()
    this.#active = { controller, ...(assigned && this.#hold(assigned, controller)) }
    const { slot } = this
    this.#setState('starting')
    const outcome = await this.#call('start', controller, this.#hooks, slot)
    if (outcome.kind === 'done') {
      this.#failures = 0
      if (!controller.signal.aborted) this.#setState('active')
      return
    }
    slot?.lose(outcome.reason)
    controller.abort(new KeeperClientError('E_STOPPED', 'start failed'))
    if (outcome.kind === 'late') await this.#stopLateStart(outcome)
    this.#releaseSlot()
    if (this.#leaving || this.#assignment?.stopped) return this.#setState('standby')
    this.#warn('start', outcome)
    this.#retryLater()
    this.#setState('standby', outcome.reason)
  }

  async #stopLateStart({ ended, reason }: Extract<Outcome, { kind: 'late' }>): Promise<void> {
    const life = this.#hooks
    if (this.slot) this.#setState('stopping', reason)
    if ((await this.#keepSlotUntil(ended))?.kind === 'done') return await this.#stop(life)
    void ended.then(({ kind }) => {
      if (kind !== 'done') return
      this.#unstopped.push(life)
      this.#advance()
    })
  }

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

  async #end({ slot, controller }: Active, drain: boolean): Promise<void> {
    const why = this.#stopped()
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
    if (this.#leaving) await this.#deps.endCommands()
    this.#releaseSlot()
    this.#setState('standby')
  }

  #warn(name: string, outcome: Outcome): void {
    if (outcome.kind !== 'done') this.#deps.log.warn({ reason: outcome.reason }, `${name} failed: ${outcome.reason}`)
  }

  #call(
    name: 'start' | 'drain' | 'stop',
    controller: AbortController,
    life: Life<StartTask> | undefined = this.#hooks,
    slot?: Slot,
  ): Promise<Outcome> {
    return runTask(this.#deps.runtime, (task) => life?.[name]?.({ ...task, ...(slot && { slot }) }), {
      limitMs: this.#policy[`${name}Ms`],
      controller,
      endsOnAbort: name === 'drain',
    })
  }

  #hold(
    { number, epoch, of }: SlotAssignment,
    controller: AbortController,
  ): Pick<Required<Active>, 'slot' | 'exclusive'> {
    const { runtime, lease } = this.#deps
    const options: HoldOptions = {
      runtime,
      what: `slot ${number}`,
      code: 'E_SLOT_LOST',
      untilMs: () => stopEndsAtMs(lease),
      outlivesLease: () => this.#policy.keepWhenCutOff,
    }
    const onEnd = (): void => {
      this.#lostEpoch = Math.max(this.#lostEpoch, epoch)
      this.#advance()
    }
    const slot = new Hold(epoch, { ...options, untilMs: () => slotEndsAtMs(lease, this.#policy), onEnd })
    slot.bind(controller)
    return { slot: Object.assign(slot, { number, of }), exclusive: new Hold(epoch, options) }
  }

  #retryLater(): void {
    const delayMs = Math.min(limits.startRetryMsMax, limits.startRetryFirstMs * 2 ** Math.min(this.#failures++, 16))
    this.#cancelRetry?.()
    const cancel = this.#deps.runtime.setTimer(delayMs, () => {
      this.#cancelRetry = undefined
      this.#advance()
    })
    this.#cancelRetry = () => {
      cancel()
      this.#cancelRetry = undefined
    }
  }

  #setState(state: LifeState, reason = ''): void {
    this.#state = state
    this.#reason = cutReason(reason)
    this.#deps.report(this.report)
  }
}

import { type Assignment__Output, toSafe } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import type { Runtime } from '../runtime.js'
import type { Activation, HeldSlot, SlotAssignment } from './activation.js'
import type { SessionLease } from './hold.js'
import { policyOf, type RolePolicy, slotEndsAtMs } from './role-policy.js'

/** Whether this process should run, and in which slot. If it should not, `drain` says whether it drains first. */
export type Goal =
  { readonly runs: false; readonly drain: boolean } | { readonly runs: true; readonly slot?: SlotAssignment }

/** The keepers' orders for this process. */
type Orders =
  | { readonly name: 'awaited' }
  /** No assignment will come, because no keeper answers. */
  | { readonly name: 'alone' }
  | { readonly name: 'assigned'; readonly assignment: Assignment__Output }

/** `leaving` begins at the call of `leave`. `fenced` is final: a newer process has joined as the same instance. */
type Membership = 'staying' | 'leaving' | 'fenced'

/** Decides what this process should do, from the keepers' assignment and from its own calls. It runs no callback. */
export class DesiredState {
  /** True if the process runs only in a slot, whatever its role says. */
  needsSlot = false
  readonly #runtime: Runtime
  readonly #lease: SessionLease
  #orders: Orders = { name: 'awaited' }
  #membership: Membership = 'staying'
  #policy: RolePolicy
  #lostEpoch = 0

  constructor(runtime: Runtime, lease: SessionLease, policy: RolePolicy) {
    this.#runtime = runtime
    this.#lease = lease
    this.#policy = policy
  }

  /** The newest assignment. One with epoch 0 has no slot. */
  get assignment(): Assignment__Output | undefined {
    return this.#orders.name === 'assigned' ? this.#orders.assignment : undefined
  }

  /** The last policy from the keepers, in this run or an earlier one. */
  get policy(): RolePolicy {
    return this.#policy
  }

  /** This process has lost or released all epochs up to this one. */
  get lostEpoch(): number {
    return this.#lostEpoch
  }

  /** Does this process run in a slot, or may it be given one? */
  get takesSlots(): boolean {
    return this.needsSlot || this.#policy.hasSlots
  }

  /** True if the process leaves or is fenced. */
  get isLeaving(): boolean {
    return this.#membership !== 'staying'
  }

  /** True if the process leaves, or the keepers have stopped it. */
  get isStopped(): boolean {
    return this.isLeaving || Boolean(this.assignment?.stopped)
  }

  /** Why a process that takes slots cannot get one; undefined if it can, or if that is not known yet. */
  get whyNoSlot(): string | undefined {
    if (!this.takesSlots) return undefined
    if (!this.assignment) return this.#orders.name === 'alone' ? 'no keeper can give it one' : undefined
    return this.#policy.hasSlots ? undefined : 'its role has none: set `slots` in _keeper/roles/CLUSTER/ROLE.yaml'
  }

  assigned(assignment: Assignment__Output): void {
    this.#orders = { name: 'assigned', assignment }
    this.#policy = policyOf(assignment)
  }

  /** Proceeds without an assignment, unless one has come. */
  startAlone(): void {
    if (this.#orders.name === 'awaited') this.#orders = { name: 'alone' }
  }

  leave(): void {
    if (this.#membership === 'staying') this.#membership = 'leaving'
  }

  fence(): void {
    this.#membership = 'fenced'
  }

  /** Forgets the calls of `run` and `leave`. */
  forget(): void {
    this.needsSlot = false
    if (this.#membership === 'leaving') this.#membership = 'staying'
  }

  /** Gives up all epochs up to `epoch` for good. Returns false if they were given up before. */
  giveUp(epoch: number): boolean {
    if (epoch <= this.#lostEpoch) return false
    this.#lostEpoch = epoch
    return true
  }

  /** As `giveUp`, for the epoch of the newest assignment. */
  giveUpAssigned(): boolean {
    return this.giveUp(toSafe(this.assignment?.epoch ?? '0'))
  }

  /** Returns the goal of a process that is in the activation `active`, or in none. */
  goal(active: Activation | undefined): Goal {
    const { assignment } = this
    const slot = active?.slot
    if (this.isLeaving) return { runs: false, drain: !slot?.isLost }
    if (!assignment) {
      if (this.#orders.name === 'alone' && !this.takesSlots) return { runs: true }
      return active ? { runs: true, ...(slot && { slot }) } : { runs: false, drain: false }
    }
    if (assignment.stopped) return { runs: false, drain: !assignment.atOnce }
    if (!assignment.hasSlots && !this.needsSlot) return { runs: true }
    const epoch = toSafe(assignment.epoch)
    if (epoch <= this.#lostEpoch) return { runs: false, drain: true }
    // After a lost stream the slot is valid only once a heartbeat is confirmed. `takesSlots` speeds heartbeats up.
    if (epoch !== slot?.epoch && !assignment.keepWhenCutOff && !this.#isLeaseValid())
      return { runs: false, drain: false }
    return { runs: true, slot: { number: assignment.slot, epoch, of: assignment.slots } }
  }

  /** Returns the reason with which a stop aborts the callbacks' signals. `slot` is the one that the process holds. */
  abortReason(slot: HeldSlot | undefined): KeeperClientError {
    if (this.#membership === 'fenced')
      return new KeeperClientError('E_FENCED', 'another process has the name of this one')
    const { stopped, resized, hasSlots } = this.assignment ?? {}
    // Without `stopped`, it is a resize if the role now has slots and the process has none, or the reverse.
    const isResized = stopped ? resized : hasSlots === !slot
    return isResized && !this.isLeaving
      ? new KeeperClientError('E_STOPPED', 'the number of slots changed', { resized: true })
      : new KeeperClientError('E_STOPPED', 'this process is no longer active')
  }

  #isLeaseValid(): boolean {
    return this.#runtime.monotonicMs() < slotEndsAtMs(this.#lease, this.#policy)
  }
}

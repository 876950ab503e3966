import type { Runtime } from '../runtime.js'
import { Hold, type HoldOptions, type SessionLease } from './hold.js'
import { type RolePolicy, slotEndsAtMs, stopEndsAtMs } from './role-policy.js'
import type { Slot } from './types.js'

export type SlotAssignment = Pick<Slot, 'number' | 'epoch' | 'of'>

export type HeldSlot = Hold & Slot

/** Lasts from the call of `start` until it has failed or `stop` has ended. */
export interface Activation {
  /** Aborts the signal of `start`. */
  readonly controller: AbortController
  readonly slot?: HeldSlot
  /** A second lease on the slot, which ends when the keepers may name a successor: the deadline for `stop`. */
  readonly exclusive?: Hold
}

export interface ActivationDeps {
  readonly runtime: Runtime
  readonly lease: SessionLease
  policy(): RolePolicy
  /** Called once, when the slot is lost or released. */
  onSlotEnd(epoch: number): void
}

/** Begins an activation, in the slot `assigned` if there is one. The loss of that slot aborts `controller`. */
export function activate(
  { runtime, lease, policy, onSlotEnd }: ActivationDeps,
  assigned: SlotAssignment | undefined,
): Activation {
  const controller = new AbortController()
  if (!assigned) return { controller }
  const { number, epoch, of } = assigned
  const options: Omit<HoldOptions, 'untilMs'> = {
    runtime,
    what: `slot ${number}`,
    code: 'E_SLOT_LOST',
    outlivesLease: () => policy().keepWhenCutOff,
  }
  const hold = new Hold(epoch, {
    ...options,
    untilMs: () => slotEndsAtMs(lease, policy()),
    onEnd: () => onSlotEnd(epoch),
  })
  hold.bind(controller)
  const exclusive = new Hold(epoch, { ...options, untilMs: () => stopEndsAtMs(lease) })
  return { controller, slot: Object.assign(hold, { number, of }), exclusive }
}

import type { Assignment__Output } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import type { SessionLease } from './hold.js'
import type { Slot } from './types.js'

/** The lifecycle settings from a role file. The last-good file keeps them for a start without keepers. */
export type RolePolicy = Pick<Assignment__Output, 'hasSlots' | 'keepWhenCutOff' | 'startMs' | 'drainMs' | 'stopMs'>

export const defaultPolicy: RolePolicy = {
  hasSlots: false,
  keepWhenCutOff: false,
  startMs: limits.startTimeoutMs,
  drainMs: limits.drainTimeoutMs,
  stopMs: limits.stopTimeoutMs,
}

/** Copies the policy from an assignment, and replaces each timeout of 0 with its default. */
export const policyOf = ({ hasSlots, keepWhenCutOff, startMs, drainMs, stopMs }: RolePolicy): RolePolicy => ({
  hasSlots,
  keepWhenCutOff,
  startMs: startMs || defaultPolicy.startMs,
  drainMs: drainMs || defaultPolicy.drainMs,
  stopMs: stopMs || defaultPolicy.stopMs,
})

/** Returns the deadline for `stop` in a slot holder that reaches no keeper. The keepers may then name a successor. */
export const stopEndsAtMs = ({ aliveUntilMs, ttlMs }: SessionLease): number =>
  aliveUntilMs + ttlMs * limits.cutOffStopShareMin

/**
 * Returns when a holder that reaches no keeper gives up its slot. If the stop timeout is short, that is early enough
 * for `stop` to use the whole timeout. Otherwise it is the end of the lease, because an earlier time would stop the
 * holder at every leader election.
 */
export function slotEndsAtMs(lease: SessionLease, { keepWhenCutOff, stopMs }: RolePolicy): number {
  const fits = !keepWhenCutOff && stopMs <= lease.ttlMs * limits.cutOffStopShareMax
  return fits ? Math.min(lease.aliveUntilMs, stopEndsAtMs(lease) - stopMs) : lease.aliveUntilMs
}

/** A held slot with its session. A restarted supervisor uses it to keep the slot for a program that still runs. */
export interface SlotHolding {
  /** The random id of the process run that took the slot. */
  readonly incarnation: string
  /** Without `session` the process opens a new one, and claims the slot by its incarnation and epoch. */
  readonly session?: { readonly id: string; readonly secret: string; readonly attempts: number }
  readonly ttlMs: number
  /** How long ago the newest confirmed heartbeat was sent. */
  readonly confirmedAgoMs: number
  readonly slot: Pick<Slot, 'number' | 'epoch' | 'of'>
  readonly policy: RolePolicy
}

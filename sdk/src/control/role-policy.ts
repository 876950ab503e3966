import type { Assignment__Output } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import type { SessionLease } from './hold.js'

/** The lifecycle settings from a role file. The last-good file keeps them for a start without keepers. */
export type RolePolicy = Pick<Assignment__Output, 'hasSlots' | 'keepWhenCutOff' | 'startMs' | 'drainMs' | 'stopMs'>

export const defaultPolicy: RolePolicy = {
  hasSlots: false,
  keepWhenCutOff: false,
  startMs: limits.startTimeoutMs,
  drainMs: limits.drainTimeoutMs,
  stopMs: limits.stopTimeoutMs,
}

/** A time limit of 0 means the default. */
export const policyOf = ({ hasSlots, keepWhenCutOff, startMs, drainMs, stopMs }: RolePolicy): RolePolicy => ({
  hasSlots,
  keepWhenCutOff,
  startMs: startMs || defaultPolicy.startMs,
  drainMs: drainMs || defaultPolicy.drainMs,
  stopMs: stopMs || defaultPolicy.stopMs,
})

/** The deadline for `stop` in a slot holder that is cut off. After it the keepers may name a successor. */
export const stopEndsAtMs = ({ aliveUntilMs, ttlMs }: SessionLease): number =>
  aliveUntilMs + ttlMs * limits.cutOffStopShareMin

/**
 * The time at which a holder that is cut off gives up its slot. With a short stop timeout that is early enough for
 * `stop` to get all of it. With a long one it is not, because every leader election would then stop the holder.
 */
export function slotEndsAtMs(lease: SessionLease, { keepWhenCutOff, stopMs }: RolePolicy): number {
  const fits = !keepWhenCutOff && stopMs <= lease.ttlMs * limits.cutOffStopShareMax
  return fits ? Math.min(lease.aliveUntilMs, stopEndsAtMs(lease) - stopMs) : lease.aliveUntilMs
}

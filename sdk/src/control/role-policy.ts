import type { Assignment__Output } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import type { SessionLease } from './hold.js'

/** What a role file demands of each process. The last-good file keeps it for a start without keepers. */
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

/** When `stop` of a holder that is cut off must have ended, because the keepers may name a successor. */
export const stopEndsAtMs = ({ aliveUntilMs, ttlMs }: SessionLease): number =>
  aliveUntilMs + ttlMs * limits.cutOffStopShareMin

/**
 * When a holder that is cut off loses its slot. A short `stop` begins early enough to get its whole time limit. A long one
 * does not, because every election would then stop the holder.
 */
export function slotEndsAtMs(lease: SessionLease, { keepWhenCutOff, stopMs }: RolePolicy): number {
  const fits = !keepWhenCutOff && stopMs <= lease.ttlMs * limits.cutOffStopShareMax
  return fits ? Math.min(lease.aliveUntilMs, stopEndsAtMs(lease) - stopMs) : lease.aliveUntilMs
}

import type { RolePolicy } from './role-policy.js'
import type { Slot } from './types.js'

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

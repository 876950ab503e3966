import type { RolePolicy } from './role-policy.js'
import type { Slot } from './types.js'

/** A held slot with its session. A restarted supervisor uses it to keep the slot for a program that still runs. */
export interface SlotHolding {
  readonly incarnation: string
  /** Without `session` the process opens a new one, and claims the slot by its incarnation and epoch. */
  readonly session?: { readonly id: string; readonly secret: string; readonly attempts: number }
  readonly ttlMs: number
  readonly confirmedAgoMs: number
  readonly slot: Pick<Slot, 'number' | 'epoch' | 'of'>
  readonly policy: RolePolicy
}

/** The states of `Lifecycle`. Each holds the data that exists only in that state. */

import type { Activation } from './activation.js'
import type { Life, LifeState, StartTask } from './types.js'

export type Callbacks = Life<StartTask>

/** The data of the states from the call of `start` to the end of `stop`. */
export interface Working {
  readonly callbacks: Callbacks
  readonly activation: Activation
}

/**
 * ```text
 * joined ─run─▶ standby ─▶ starting ─▶ active ─▶ draining ─▶ stopping ─▶ standby
 *                          resumed ─run─▲
 * ```
 * A stop may skip `active` and `draining`. A failed `start` goes back to `standby`.
 */
export type LifecycleState =
  | { readonly name: 'joined' }
  /** The process holds the slot of its predecessor, and has not called `run` yet. */
  | { readonly name: 'resumed'; readonly activation: Activation }
  /** `reason` says why the last `start` failed. It is empty if that did not fail. */
  | { readonly name: 'standby'; readonly callbacks: Callbacks; readonly reason: string }
  | (Working & { readonly name: 'starting' })
  | (Working & { readonly name: 'active' })
  /** `drain` cuts the drain short. */
  | (Working & { readonly name: 'draining'; readonly drain: AbortController })
  /** `reason` is set while the process waits for a `start` that timed out. */
  | (Working & { readonly name: 'stopping'; readonly reason: string })

export const reportedStateOf = ({ name }: LifecycleState): LifeState => (name === 'resumed' ? 'active' : name)

export const activationOf = (state: LifecycleState): Activation | undefined =>
  'activation' in state ? state.activation : undefined

/** Undefined before `run`. */
export const callbacksOf = (state: LifecycleState): Callbacks | undefined =>
  'callbacks' in state ? state.callbacks : undefined

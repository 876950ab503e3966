/** Decides from a site's last answer whether its wave passes, waits or stops. No I/O. */

import type { ChangeVerdict__Output } from '@keeper/proto'
import type { WaitGoal } from '../following.js'
import { isHalted } from '../rollouts.js'

export interface Situation {
  readonly verdict: Pick<ChangeVerdict__Output, 'state' | 'cause'>
  /** False if the keepers give only counts and no verdict. No keeper then sets a deadline. */
  readonly isJudged: boolean
  readonly isRollingOut: boolean
  /** True if a goal of a few processes is reached, and the rollout goes on. */
  readonly isEarly: boolean
  readonly waitedMs: number
  /** Undefined until the watch begins. `--timeout` does not count from then on. */
  readonly watchedMs: number | undefined
}

export function moveAt(
  { verdict, isJudged, isRollingOut, isEarly, waitedMs, watchedMs }: Situation,
  { timeoutMs, hasDefaultTimeout }: Pick<WaitGoal, 'timeoutMs' | 'hasDefaultTimeout'>,
  watchMs: number,
): 'pass' | 'wait' | 'stop' {
  const isLate = waitedMs > timeoutMs
  // The keepers watch a rollout in its last step. A goal of a few processes is reached earlier, so the client times the watch.
  if (verdict.state === 'good') return isEarly && (watchedMs ?? 0) < watchMs ? 'wait' : 'pass'
  if (verdict.state === 'bad') return 'stop'
  // A halted rollout may go on by itself, so `--timeout` waits for it.
  if (isHalted(verdict)) return isRollingOut && !hasDefaultTimeout && !isLate ? 'wait' : 'stop'
  if (verdict.cause === 'needs-restart' && !isRollingOut) return 'stop'
  return isLate && watchedMs === undefined && (!hasDefaultTimeout || !isJudged) ? 'stop' : 'wait'
}

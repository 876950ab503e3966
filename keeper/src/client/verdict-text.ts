/** Formats verdicts for all commands and the console. */

import type { ChangeVerdict__Output, PlannedWatch__Output } from '@keeper/proto'
import { spokenDuration } from '../base/duration-text.js'
import { oneLine } from '../base/one-line.js'

type Shown = Pick<ChangeVerdict__Output, 'state' | 'role' | 'reason' | 'fate' | 'watchLeftMs'> & {
  readonly revision: string | number
}

/** One or two words for a table. */
export function verdictWord({ state, cause, fate }: Pick<ChangeVerdict__Output, 'state' | 'cause' | 'fate'>): string {
  if (state === 'good') return cause === 'untried' || cause === 'cleared' ? cause : state
  if (state === 'bad') return fate === 'went-back' ? 'went back' : state
  return state === 'pending' ? state : 'inconclusive'
}

/** What the keepers do with a new change. `name` is its revision, such as `r12`; without one, the text is for a plan. */
export function watchText({ watchMs, goesBack }: PlannedWatch__Output, name?: string): string {
  const how = watchMs > 0 ? `for ${spokenDuration(watchMs, 1)}` : 'at each step'
  if (name) return `${name} is watched ${how}, and ${goesBack ? 'goes back if' : 'stays even if'} processes fail`
  return `it would be watched ${how}, and ${goesBack ? 'go back if' : 'stay even if'} processes fail`
}

/**
 * `r12 went back: push/room: room-0 exited twice`. Undefined for a verdict that is `good`, and for a pending one whose
 * watch is unknown.
 */
export function verdictText(
  { state, role, reason, fate, watchLeftMs, revision }: Shown,
  siteOption = '',
  namesUndo = true,
): string | undefined {
  const name = Number(revision) > 0 ? `r${revision}` : 'the change'
  const why = oneLine([role, reason].filter(Boolean).join(': '))
  const undo =
    namesUndo && Number(revision) > 0 && fate !== 'is-undo' ? ` · go back: keeper undo ${name}${siteOption}` : ''
  if (state === 'good') return undefined
  if (state === 'bad' && fate === 'may-go-back') return `${name} is bad: ${why}`
  if (state === 'bad')
    return fate === 'went-back' ? `${name} went back: ${why}` : `${name} is bad, and stays: ${why}${undo}`
  if (state !== 'pending') return `${name} is inconclusive, and stays: ${why}${undo}`
  if (watchLeftMs === 0) return undefined
  const then = fate === 'may-go-back' ? 'goes back if processes fail' : 'stays even if processes fail'
  return `${name} is watched for ${spokenDuration(watchLeftMs, 1)} more, and ${then}`
}

/** `the restart is bad: push/room: room-0: exited twice`, for a verdict that is final and not `good`. */
export const actionVerdictText = (kind: 'restart' | 'drain', { state, role, reason }: Shown): string =>
  oneLine([`the ${kind} is ${state === 'bad' ? 'bad' : 'inconclusive'}`, role, reason].filter(Boolean).join(': '))

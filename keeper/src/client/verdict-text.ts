/** The words for a verdict. Every command and the console use them. */

import type { ChangeVerdict__Output } from '@keeper/proto'
import { oneLine } from '../base/one-line.js'
import { spokenDuration } from '../base/times.js'

type Shown = Pick<ChangeVerdict__Output, 'state' | 'role' | 'reason' | 'fate' | 'watchLeftMs'> & {
  readonly revision: string | number
}

/**
 * `r12 went back: push/room: room-0 exited twice`. Undefined for a verdict that is `good`, and for a pending one whose
 * watch is unknown.
 */
export function verdictText(
  { state, role, reason, fate, watchLeftMs, revision }: Shown,
  siteOption = '',
): string | undefined {
  const name = Number(revision) > 0 ? `r${revision}` : 'the change'
  const why = oneLine([role, reason].filter(Boolean).join(': '))
  const undo = Number(revision) > 0 ? ` · go back: keeper undo ${name}${siteOption}` : ''
  if (state === 'good') return undefined
  if (state === 'bad')
    return fate === 'went-back' ? `${name} went back: ${why}` : `${name} is bad, and stays: ${why}${undo}`
  if (state !== 'pending') return `${name} is inconclusive, and stays: ${why}${undo}`
  if (watchLeftMs === 0) return undefined
  const then = fate === 'may-go-back' ? 'goes back if processes fail' : 'stays even if processes fail'
  return `${name} is watched for ${spokenDuration(watchLeftMs, 1)} more, and ${then}`
}

import type { VNode } from 'preact'
import type { HostRow } from '../../features/console/types.js'
import { drainState } from '../../model/drain.js'
import { stateWord, t } from '../words.js'
import { mark } from './inline.js'

export function hostState(host: HostRow): VNode {
  const { state, drainedBy, stuck = 0 } = host
  const health = state !== 'up' || stuck > 0 ? 'wrong' : drainedBy ? 'change' : 'fine'
  return (
    <span class={health}>
      {mark(health)}
      {stateWord(state === 'up' && drainedBy ? drainState(host) : state)}
      {stuck > 0 && t(', {0} process cannot leave|, {0} processes cannot leave', stuck)}
    </span>
  )
}

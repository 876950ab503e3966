import type { Process } from '../process.js'
import type { WatchedAction } from '../records/verdict.js'

/** True once the leader has begun to restart the process, or has taken it from the drained host. */
export const hasObeyed = ({ kind, target }: WatchedAction, { placement }: Pick<Process, 'placement'>): boolean =>
  kind === 'drain' ? placement?.host !== target : placement?.restart === undefined && !placement?.leaving

/** What rollouts need to know of the processes that agents run. Other features may import this file. */

import type { Wait } from '../../model/verdict/types.js'

/** The download progress of a role's newest artefact. Silent hosts do not count. */
export interface Fetching {
  /** The hosts that have not reported the artefact as fetched and checked. */
  readonly missing: readonly string[]
  /** Why a host cannot fetch the artefact. The text names the host. */
  readonly fault?: string
}

/** The scheduler's state. The leader reads it several times a second during a rollout. */
export interface Deployments {
  waitOf(path: string): Wait | undefined
  fetching(role: string): Fetching
  /** Returns why the scheduler has halted (too many hosts are silent); undefined if it has not. */
  brake(): string | undefined
}

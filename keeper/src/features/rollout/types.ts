/** What rollouts need to know of the processes that agents run. Other features may import this file. */

import type { Health } from '../../model/health.js'

/** One instance of a role with `deploy`. */
export interface DeployedProcess {
  readonly instance: string
  /** Empty while the instance has no host. */
  readonly host: string
  /** False while its host is silent, it has no host, or an operator stopped it. A rollout skips it. */
  readonly reachable: boolean
  /** Revision of the role file whose program its agent is ordered to run; 0 if none. */
  readonly revision: number
  readonly health: Health
  readonly up: boolean
  /** Unplanned exits since it got this program. */
  readonly exits: number
  /** The reason of the last exit, such as `exit code 1`. */
  readonly lastExit?: string
  /** True if the process needs a restart to apply a changed file, and that restart has not begun. */
  readonly awaitsRestart: boolean
  /** The state of the agent's test of changed role file settings. Absent if there is no such test. */
  readonly keys?: { readonly isPending: boolean; readonly fault: string | undefined }
  /** Why the scheduler delays the instance's next step. `isBlocked` means that time alone will not end the wait. */
  readonly wait?: {
    readonly why: string
    readonly cause?: string
    readonly isBlocked?: boolean
    /** Why no host can run its new program. */
    readonly fault?: string
  }
}

/** The download progress of a role's newest artefact. Silent hosts do not count. */
export interface Fetching {
  /** The hosts that have not reported the artefact as fetched and checked. */
  readonly missing: readonly string[]
  /** Why a host cannot fetch the artefact. The text names the host. */
  readonly fault?: string
}

/** The scheduler's state. The leader reads it several times a second during a rollout. */
export interface Deployments {
  /** Empty for a role without `deploy`. Undefined while a new leader waits for the reports of the agents. */
  processes(role: string): readonly DeployedProcess[] | undefined
  fetching(role: string): Fetching
  /** Returns why the scheduler has halted (too many hosts are silent); undefined if it has not. */
  brake(): string | undefined
}

/** What rollouts need to know of the processes that agents run. Other features may import this file. */

import type { Health } from '../../model/health.js'

/** One name of a role with `deploy`. */
export interface DeployedProcess {
  readonly instance: string
  /** Empty while no host takes it. */
  readonly host: string
  /** False while its host is silent, it has no host, or an operator stopped it. A rollout passes it over. */
  readonly reachable: boolean
  /** Revision of the role file whose program its agent is told to run; 0 if none. */
  readonly revision: number
  readonly health: Health
  readonly up: boolean
  /** Exits that nobody asked for, since it got this program. */
  readonly exits: number
  /** How it exited last, as `exit code 1`. */
  readonly lastExit?: string
  /** It takes a changed file only by a restart, which has not begun. */
  readonly awaitsRestart: boolean
  /** How its agent's trial of changed keys stands. Absent: there is none. */
  readonly keys?: { readonly isPending: boolean; readonly fault: string | undefined }
  /** Why the scheduler does not take its next step, and whether that needs more than time. */
  readonly wait?: {
    readonly why: string
    readonly cause?: string
    readonly isBlocked?: boolean
    /** No host can run the program that it shall get. */
    readonly fault?: string
  }
}

/** How far the hosts of a role are with the artefact of its newest role file. Silent hosts do not count. */
export interface Fetching {
  /** Hosts that have not reported it as fetched and checked. */
  readonly missing: readonly string[]
  /** Why a host cannot have it, with the name of the host. */
  readonly fault?: string
}

/** The scheduler's knowledge. The leader asks several times a second while a rollout is under way. */
export interface Deployments {
  /** Empty for a role without `deploy`. Undefined while a new leader waits for the reports of the agents. */
  processes(role: string): readonly DeployedProcess[] | undefined
  fetching(role: string): Fetching
  /** Why the brake is on; undefined while it is off. */
  brake(): string | undefined
}

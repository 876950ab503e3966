/** What the SDK of a process can profile, read from the name that it gave in its hello. */

import { isSupervisor } from '../../model/process.js'
import type { ProcessIdentity } from '../../model/records/process.js'

export interface Runtime {
  /** `program`: an agent or `keeper exec` speaks for it, and has its profiles if it is a Go program with `pprof`. */
  readonly is: 'node' | 'go' | 'program' | 'other'
  /** True before 0.14.0. Such an SDK runs one capture at a time, and does not judge the pause of an unasked one. */
  readonly isOlder: boolean
}

export function runtimeOf(identity: ProcessIdentity | undefined): Runtime {
  const [, name, minor] = /^(@keeper\/sdk|keeper-go) (?:0\.(\d+)\.)?/.exec(identity?.sdk ?? '') ?? []
  const is = isSupervisor(identity) ? 'program' : name === 'keeper-go' ? 'go' : name ? 'node' : 'other'
  return { is, isOlder: Number(minor) < FIRST_MINOR }
}

const FIRST_MINOR = 14

export const mayBeGo = ({ is }: Runtime): boolean => is === 'go' || is === 'program'

/** True if it takes profiles of different kinds at the same time. */
export const isConcurrent = (runtime: Runtime): boolean => mayBeGo(runtime) && !runtime.isOlder

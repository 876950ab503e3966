import { isSupervisor } from '../../model/process.js'
import type { ProcessIdentity } from '../../model/records/process.js'

/** `program`: an agent or `keeper exec` speaks for it, and has its profiles if it is a Go program with `pprof`. */
export type Runtime = 'node' | 'go' | 'program' | 'other'

export function runtimeOf(identity: ProcessIdentity | undefined): Runtime {
  if (isSupervisor(identity)) return 'program'
  if (identity?.sdk.startsWith('keeper-go ')) return 'go'
  return identity?.sdk.startsWith('@keeper/sdk ') ? 'node' : 'other'
}

/** Such a process also takes profiles of different kinds at the same time. */
export const mayBeGo = (runtime: Runtime): boolean => runtime === 'go' || runtime === 'program'

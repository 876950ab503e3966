import type { ProcessProfile } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import type { Agents } from '../deploy/types.js'
import type { Platform } from '../feature.js'

export interface StacksOptions extends Agents {
  /** Requests a goroutine profile through the process's session. Never rejects. */
  goroutines(path: string): Promise<ProcessProfile>
  /** Returns an error if `keeper profile off` applies to the process. */
  switchedOff(path: string): KeeperError | undefined
}

export type StacksContext = Platform & StacksOptions

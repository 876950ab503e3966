import type { ArtefactFolder, DataFolder, ExitFiles, Machine } from './machine.js'
import type { AgentOptions } from './options.js'
import type { AllowList } from './permissions/allow-list.js'
import type { Stack } from './protocol.js'
import type { Secrets } from './secrets/secrets.js'
import type { Saved } from './state/saved-state.js'

export interface Host extends AgentOptions {
  readonly machine: Machine
  readonly allowed: AllowList
  readonly artefacts: ArtefactFolder
  readonly data: DataFolder
  readonly exits: ExitFiles
  readonly secrets: Secrets
  /** The KEEPER_PROCESS values of the processes that were alive when the agent started. */
  readonly survivors: ReadonlySet<string>
  /** Resolves when the keepers' first orders have arrived, or after a timeout. No process starts before that. */
  readonly firstOrders: Promise<void>
  /** True while the host shuts down. All processes then stop, and none starts. */
  isShuttingDown: boolean
  /** Why logs cannot be written; empty if they can. */
  diskFault: string
  states(): readonly Saved[]
  /** Resolves when the process of a session has drained and stopped, or when the keepers cannot be reached. */
  drain(request: { path: string; session: string; why: string }, signal: AbortSignal): Promise<void>
  /** Asks the keepers for the stack of a process. Never rejects: `error` says why there is none. */
  stack(path: string): Promise<Stack>
  /** Sends the reports that have changed. Resolves when the keepers have them, or cannot be reached. */
  report(): Promise<void>
}

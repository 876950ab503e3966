import type { Client } from './core/client.js'
import type { ProgramMemory } from './program-link.js'
import type { Runtime } from './runtime.js'

export interface KeeperParts {
  readonly client: Client
  readonly runtime: Runtime
  readonly programMemory?: ProgramMemory | undefined
  /** Drops one `Keeper`'s reference to a shared client. Returns true for the last one. Absent if it is not shared. */
  release?(): boolean
  /** Releases the resources, after the client has left. */
  end(): Promise<void>
}

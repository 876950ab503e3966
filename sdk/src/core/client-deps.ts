/** What a `Client` is given: its identity, its means of I/O, and the memory of an earlier run. */

import type { ProcessIdentity } from '@keeper/proto/wire'
import type { ControlDeps } from '../control/control.js'
import type { RememberedPeers } from '../control/peer-list.js'
import type { RolePolicy, SlotHolding } from '../control/role-policy.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import type { Transport } from '../transport.js'
import type { ConfigSetDeps } from './config-set.js'
import type { SavedVersion } from './config-version.js'
import type { FeedDeps } from './feed.js'

/** Where the content of a last-good file came from. Files of releases up to 0.12.0 lack it. */
export interface Origin {
  /** The configured endpoints, and those that the keepers named. */
  readonly endpoints: readonly string[]
  readonly storeEpoch: number
  readonly labels: Readonly<Record<string, string>>
  /** By config: `ConfigSelectors.labels`, unless that is empty. */
  readonly selectors: readonly (readonly [name: string, labels: readonly string[]])[]
}

/** The content of the last-good file. */
export interface Memory {
  readonly clusterId: string
  readonly endpoint: string | undefined
  readonly good: ReadonlyMap<string, SavedVersion>
  /** The discovery lists by role; absent if there are none. */
  readonly lists?: ReadonlyMap<string, RememberedPeers>
  /** Absent in files of earlier versions. */
  readonly policy?: RolePolicy | undefined
  readonly origin?: Origin | undefined
}

/** The session of a predecessor, with its slot if it has held one. */
export type Resumed = Omit<SlotHolding, 'slot' | 'policy'> & Partial<SlotHolding>

export interface ClientDeps
  extends Pick<ConfigSetDeps, 'fill' | 'shown'>,
    Pick<ControlDeps, 'takeUsage' | 'captureProfile'> {
  readonly runtime: Runtime
  readonly transport: Transport
  readonly log: Logger
  readonly identity: ProcessIdentity
  readonly namespace: string
  readonly sdk: string
  readonly endpoints: readonly string[]
  readonly ttlMs: number
  readonly memory: Memory
  /** Has this process joined twice as the same instance, with different options? */
  isNamedTwice?(): boolean
  readonly resumed?: Resumed | undefined
  /** Set in a worker, whose lead has the session of the instance. */
  readonly worker?: Pick<FeedDeps, 'offered'> & Pick<ControlDeps, 'hidden'>
  confirmed?(): void
  /** As `Hello.is_companion`. */
  readonly isCompanion?: boolean
  /** True for an agent or `keeper exec`, which write values to the files of a program. */
  readonly isSupervisor?: boolean
  /** As `Hello.yields`. */
  yields?(): boolean
  /** Something that the last-good file keeps has changed. */
  goodChanged(): void
  /** As `Saver.catchUp`. */
  catchUp?(names: readonly string[], then: () => void): void
}

import type { Clock } from '../base/clock.js'
import type { Logger } from '../base/logger.js'
import type { Random } from '../base/random.js'
import type { Route } from '../http/listener.js'
import type { LabelledReading, Reading } from '../http/metrics.js'
import type { QuorumWatch } from '../node/events/quorum-watch.js'
import type { SystemKeys } from '../node/events/system-keys.js'
import type { UserEvents } from '../node/events/user-events.js'
import type { Member } from '../node/types.js'
import type { Controller, Controllers } from '../runtime/controller.js'
import type { SessionFeature } from '../session/feature.js'
import type { Service } from '../session/grpc/types.js'
import type { Gate } from '../session/rights.js'

/** What every feature may use of its keeper. */
export interface Platform {
  readonly member: Member
  readonly memberName: string
  readonly version: string
  /** When this keeper began, milliseconds since the Unix epoch. */
  readonly startedUnixMs: number
  readonly clock: Clock
  /** Fit for secrets. */
  readonly random: Random
  readonly logger: Logger
  /** Tells who a client is. The gRPC and HTTP ports have asked for the permission before a handler runs. */
  readonly access: Gate
  /** Events of the system keyspace, by key. */
  readonly systemKeys: SystemKeys
  /** Events of the user keyspace. */
  readonly userEvents: UserEvents
  /** Runs background work. A feature lists its own in `Feature.controllers`. */
  readonly controllers: Controllers
  /** Reads that may give old values while there is no quorum. */
  readonly quorum: QuorumWatch
}

/** One feature of a keeper. `assemble.ts` lists them all. */
export interface Feature {
  /** Served on the gRPC port. */
  readonly services?: readonly Service[]
  /** Its part of the session streams: frames that it handles, sessions that it is told of. */
  readonly sessions?: SessionFeature
  /** Served on the HTTP port. */
  readonly routes?: readonly Route[]
  /** Told by `/metrics`. */
  readonly metrics?: readonly (Reading | LabelledReading)[]
  /** Its work in the background. They run after `start`, and end before `stop`. */
  readonly controllers?: readonly Controller[]
  /** Begins what is no controller; the ports are open by then. */
  start?(): void
  /** Ends its work in the background. Requests are still served. */
  stop?(): Promise<void> | void
  /** Releases the rest. The ports are closed by then. */
  close?(): Promise<void> | void
}

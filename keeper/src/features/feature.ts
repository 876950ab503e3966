import type { Clock } from '../base/clock.js'
import type { Logger } from '../base/logger.js'
import type { Random } from '../base/random.js'
import type { LabelledReading, ScrapedMetric } from '../http/metrics.js'
import type { Route } from '../http/route.js'
import type { QuorumWatch } from '../node/events/quorum-watch.js'
import type { SystemKeys } from '../node/events/system-keys.js'
import type { UserEvents } from '../node/events/user-events.js'
import type { Member } from '../node/types.js'
import type { Controller, Controllers } from '../runtime/controller.js'
import type { SessionFeature } from '../session/feature.js'
import type { Service } from '../session/grpc/types.js'
import type { Gate } from '../session/rights.js'

/** The keeper's shared services, which every feature may use. */
export interface Platform {
  readonly member: Member
  readonly memberName: string
  readonly version: string
  /** When this keeper started, in milliseconds since the Unix epoch. */
  readonly startedUnixMs: number
  readonly clock: Clock
  /** Cryptographically secure. */
  readonly random: Random
  readonly logger: Logger
  /** Identifies clients. The gRPC and HTTP ports check the permission before a handler runs. */
  readonly access: Gate
  readonly systemKeys: SystemKeys
  readonly userEvents: UserEvents
  /** Runs background work. A feature lists its own in `Feature.controllers`. */
  readonly controllers: Controllers
  /** Tracks whether there is a quorum, and allows stale reads while there is none. */
  readonly quorum: QuorumWatch
}

/** One feature of a keeper. `assemble.ts` lists them all. */
export interface Feature {
  readonly services?: readonly Service[]
  /** Handles the feature's frames on session streams, and is notified when sessions open and end. */
  readonly sessions?: SessionFeature
  readonly routes?: readonly Route[]
  /** Exported at `/metrics`. */
  readonly metrics?: readonly (ScrapedMetric | LabelledReading)[]
  /** The feature's background work. Controllers start after `start`, and stop before `stop`. */
  readonly controllers?: readonly Controller[]
  /** Starts other background work. The ports are open by then. */
  start?(): void
  /** Stops the background work that `start` began. Requests are still served. */
  stop?(): Promise<void> | void
  /** Releases its remaining resources. The ports are closed by then. */
  close?(): Promise<void> | void
}

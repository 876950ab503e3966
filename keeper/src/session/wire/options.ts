/** The options of a SessionHub. The hub does I/O, reads time and draws random numbers only through them. */

import type { Reply, RequestBatch__Output } from '@keeper/proto'
import type { Clock } from '../../base/clock.js'
import type { limits as defaults } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import type { Random } from '../../base/random.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import type { Member } from '../../node/types.js'
import type { Rights } from '../rights.js'

/** The entries of base/limits.ts that bound sessions. */
export type SessionLimits = { readonly [K in keyof typeof defaults]: number }

/** A session as other modules see it. */
export interface SessionView {
  readonly id: bigint
  readonly namespace: string
  readonly principal: string
  readonly rights: Rights
  readonly identity: ProcessIdentity
}

export interface SessionHubOptions {
  readonly member: Member
  readonly memberName: string
  readonly clock: Clock
  /** Cryptographically secure, except in the simulator. */
  readonly random: Random
  readonly logger: Logger
  /**
   * Executes a batch whose requests all wait for the same thing: nothing, a quorum or the log. Resolves with the
   * replies, in any order. A request without a reply is executed again; see `RequestsOptions.execute`.
   */
  readonly executeRequests: (session: SessionView, batch: RequestBatch__Output) => Promise<readonly Reply[]>
  /** Which namespaces are served here; `default` alone when absent. */
  readonly namespaces?: (namespace: string) => boolean
  readonly limits?: Partial<SessionLimits>
}

/** The one row of a process at this member: its session, stream, lifecycle, configs and last sample. */

import type { ServerFrame } from '@keeper/proto'
import type { MonotonicMs } from '../../base/clock.js'
import type { KeeperError } from '../../base/errors.js'
import { pathOf } from '../../model/process.js'
import { labelsOf, type ProcessIdentity, type Refusal } from '../../model/records/process.js'
import type { Rights } from '../rights.js'
import type { Connection, EncodedFrame, LedgerEntry } from '../types.js'
import type { RowConfigs, RowLife, RowRequests, RowSamples } from './row.js'

/** The sending side of a session's stream. `ClientStream` implements it. */
export interface OutboundStream {
  readonly connection: Connection
  readonly rights: Rights
  readonly ended: boolean
  send(frame: EncodedFrame): boolean
  control(frame: ServerFrame): void
  goodbye(error: KeeperError, reconnectAfterMs?: number): void
  end(): void
}

export interface SessionInit {
  readonly id: bigint
  readonly namespace: string
  readonly rights: Rights
  readonly identity: ProcessIdentity
  /** The number of this stream among all streams that the session has had, at any member. It starts at 1. */
  readonly attachment: number
  readonly member: number
  readonly ttlMs: number
  readonly openedWallMs: number
  readonly attachedAt: MonotonicMs
  /** As `Hello.is_companion`. */
  readonly isCompanion?: boolean
}

/** The rows of the processes whose newest stream is, or was, at this member. */
export interface LocalSessions {
  all(): Iterable<Session>
  /** The session of `cluster/role/instance` in the default namespace. */
  at(path: string): Session | undefined
}

const noRoles: readonly string[] = []

export class Session {
  readonly id: bigint
  readonly namespace: string
  readonly principal: string
  readonly rights: Rights
  readonly identity: ProcessIdentity
  /** `cluster/role/instance` */
  readonly path: string
  readonly labels: Readonly<Record<string, string>>
  readonly attachment: number
  readonly member: number
  readonly ttlMs: number
  readonly openedWallMs: number
  readonly attachedAt: MonotonicMs
  readonly isCompanion: boolean
  /** Undefined until the process has reported its lifecycle state on this stream. */
  life: RowLife | undefined
  configs: RowConfigs | undefined
  /** Undefined until the first sample on this stream. */
  samples: RowSamples | undefined
  /** Undefined until it reports the totals of its role's `errors`. */
  requests: RowRequests | undefined
  /** The roles whose instances the process has asked for. */
  discovers = noRoles
  /** Why this keeper ended the stream, if the process lost its permission to join. */
  refusal: Refusal | undefined
  /** The stream, while there is one. */
  stream: OutboundStream | undefined
  /** True while the stream is full. Nothing is pushed until it is writable again. */
  slow = false
  /** True once the process has asked to leave, so the deletion of its record is expected. */
  leaving = false
  /** The sequence number of the newest heartbeat received. */
  beat = 0
  /** When that heartbeat arrived. */
  beatAt = Number.NEGATIVE_INFINITY
  /** The sequence number of the newest heartbeat whose lease renewal a quorum confirmed. */
  confirmedBeat = 0
  /** The event-loop lag that the process reported in its last heartbeat. */
  lagMs = 0
  /** When the last frame arrived. */
  lastSeenAt = 0 as MonotonicMs
  /** When a renewal of its lease was last queued. */
  renewedAt = 0 as MonotonicMs

  constructor(init: SessionInit) {
    this.id = init.id
    this.namespace = init.namespace
    this.principal = init.rights.principal
    this.rights = init.rights
    this.identity = init.identity
    this.path = pathOf(init.identity)
    this.labels = labelsOf(init.identity)
    this.attachment = init.attachment
    this.member = init.member
    this.ttlMs = init.ttlMs
    this.openedWallMs = init.openedWallMs
    this.attachedAt = init.attachedAt
    this.isCompanion = init.isCompanion === true
  }

  get connected(): boolean {
    return this.stream !== undefined
  }

  /** True if the stream accepts a frame now. Otherwise `SessionFeature.writable` is called when it does. */
  get takesFrames(): boolean {
    return this.stream !== undefined && !this.slow
  }

  /** The configs that the process runs with. */
  get ledger(): readonly LedgerEntry[] {
    return this.configs?.entries() ?? []
  }

  send(frame: EncodedFrame): void {
    if (this.stream && !this.stream.send(frame)) this.slow = true
  }
}

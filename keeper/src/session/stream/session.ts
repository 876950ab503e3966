/** One session on this member: its process, its stream, and the time of its last frame. */

import type { ServerFrame } from '@keeper/proto'
import type { MonotonicMs } from '../../base/clock.js'
import type { KeeperError } from '../../base/errors.js'
import { labelsOf, type ProcessIdentity } from '../../model/records/process.js'
import type { Rights } from '../rights.js'
import type { Connection, EncodedFrame } from '../types.js'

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
  /** When this stream began. */
  readonly attachedAt: MonotonicMs
}

export class Session {
  readonly id: bigint
  readonly namespace: string
  readonly principal: string
  readonly rights: Rights
  readonly identity: ProcessIdentity
  readonly labels: Readonly<Record<string, string>>
  readonly attachment: number
  readonly member: number
  readonly ttlMs: number
  readonly openedWallMs: number
  readonly attachedAt: MonotonicMs
  /** The stream, while there is one. */
  stream: OutboundStream | undefined
  /** True while the stream is full. Nothing is pushed until it is writable again. */
  slow = false
  /** True once the process has asked to leave, so the deletion of its record is expected. */
  leaving = false
  /** The sequence number of the newest heartbeat received. */
  beat = 0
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
    this.labels = labelsOf(init.identity)
    this.attachment = init.attachment
    this.member = init.member
    this.ttlMs = init.ttlMs
    this.openedWallMs = init.openedWallMs
    this.attachedAt = init.attachedAt
  }

  get connected(): boolean {
    return this.stream !== undefined
  }

  /** True if the stream accepts a frame now. Otherwise `SessionFeature.writable` is called when it does. */
  get takesFrames(): boolean {
    return this.stream !== undefined && !this.slow
  }

  /** Sends a frame on the stream, if there is one. */
  send(frame: EncodedFrame): void {
    if (this.stream && !this.stream.send(frame)) this.slow = true
  }
}

/** One session on this member: the process that it belongs to, its stream, and when the process was last heard. */

import type { MonotonicMs } from '../../base/clock.js'
import { labelsOf, type ProcessIdentity } from '../../model/records/process.js'
import type { Rights } from '../rights.js'
import type { EncodedFrame } from '../types.js'
import type { ClientStream } from './client-stream.js'

export interface SessionInit {
  readonly id: bigint
  readonly namespace: string
  readonly rights: Rights
  readonly identity: ProcessIdentity
  /** Which stream of the session this is, counted over all members. */
  readonly attachment: number
  readonly member: number
  readonly ttlMs: number
  readonly openedWallMs: number
  /** When this attachment began. */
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
  stream: ClientStream | undefined
  /** The stream took no more: nothing is pushed until it is writable. */
  slow = false
  /** The process is ending the session: what the log says of it next is no surprise. */
  leaving = false
  /** The newest heartbeat that came, and the newest whose renewal a quorum confirmed. */
  beat = 0
  confirmedBeat = 0
  lagMs = 0
  heardAt = 0 as MonotonicMs
  /** When its lease was last handed to be renewed. */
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

  /** Does the stream take a frame now? If not, `writable` of SessionFeature says when. */
  get takesFrames(): boolean {
    return this.stream !== undefined && !this.slow
  }

  /** Sends a frame on the stream, if there is one. */
  send(frame: EncodedFrame): void {
    if (this.stream && !this.stream.send(frame)) this.slow = true
  }
}

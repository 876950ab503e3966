/** Dispatches the frames of open sessions. Heartbeats, requests, calls and leaves are built in; features add more. */

import { type ClientFrame__Output, toSafe } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import type { ClientFrameKind, FrameHandler } from '../feature.js'
import type { HeartbeatReplies } from '../liveness/heartbeat-replies.js'
import type { SessionRenewals } from '../liveness/lease-renewals.js'
import type { SessionCalls } from '../stream/calls.js'
import type { Requests } from '../stream/requests.js'
import type { Session } from '../stream/session.js'
import { mayHaveFreeText } from '../wire/free-text.js'
import type { HubComponents } from './parts.js'
import type { SessionTable } from './session-table.js'

export interface FrameHandlersOptions {
  readonly parts: HubComponents
  readonly table: SessionTable
  readonly renewals: SessionRenewals
  readonly replies: HeartbeatReplies
  readonly requests: Requests
  readonly calls: SessionCalls
}

export class FrameHandlers {
  readonly #options: FrameHandlersOptions
  readonly #builtIn: Partial<Record<ClientFrameKind, FrameHandler>>

  constructor(options: FrameHandlersOptions) {
    const { requests, table } = options
    this.#options = options
    this.#builtIn = {
      heartbeat: (session, frame) => frame.heartbeat && this.#heartbeat(session, frame.heartbeat),
      requests: (session, frame) =>
        session.stream && frame.requests && requests.take(session.stream, session, frame.requests),
      calls: (session, frame) => frame.calls && options.calls.take(session, frame.calls.calls),
      leave: (session, { leave }) =>
        session.stream && void table.leave(session, session.stream, leave?.reason, leave?.exitCode),
    }
  }

  take(session: Session, frame: ClientFrame__Output): void {
    const { stream } = session
    if (!stream || session.leaving) return
    const { parts, requests } = this.#options
    session.lastSeenAt = parts.clock.monotonic()
    const builtIn = frame.kind && this.#builtIn[frame.kind]
    const handler = builtIn ?? (frame.kind && parts.features.handlerOf(frame.kind, session))
    if (handler) {
      // Throws if the principal may not send this frame.
      session.rights.ask(`frame ${frame.kind}`, frame)
      if (frame.kind && mayHaveFreeText(frame.kind)) parts.features.mask(session, frame[frame.kind] ?? {})
      handler(session, frame)
    } else {
      const what = frame.kind ?? 'unknown'
      const message = `this keeper does not serve ${what} frames`
      requests.refuse(stream, new KeeperError('E_UNSUPPORTED', message, { frame: what }))
    }
    if (handler && !builtIn) this.#renewIfDue(session)
  }

  /** A feature's frame renews the lease only when heartbeats are missing, so that a push causes no extra renewal. */
  #renewIfDue(session: Session): void {
    const { lastSeenAt, beatAt, renewedAt, ttlMs } = session
    const intervalMs = this.#options.parts.pace.heartbeatIntervalMs(ttlMs)
    if (lastSeenAt - beatAt > intervalMs && lastSeenAt - renewedAt >= intervalMs / 2) this.#renew(session)
  }

  #renew(session: Session): void {
    const { parts, renewals } = this.#options
    const { id, ttlMs, lastSeenAt, renewedAt, beat, confirmedBeat } = session
    session.renewedAt = lastSeenAt
    renewals.add(id, confirmedBeat >= beat ? parts.pace.renewalPauseMs(ttlMs, lastSeenAt - renewedAt) : 0)
  }

  #heartbeat(session: Session, beat: NonNullable<ClientFrame__Output['heartbeat']>): void {
    session.lagMs = beat.eventLoopLagMs
    const sequence = toSafe(beat.sequence)
    this.#renew(session)
    session.beat = sequence
    session.beatAt = session.lastSeenAt
    this.#options.replies.send(session)
  }
}

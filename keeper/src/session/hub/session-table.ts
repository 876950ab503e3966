import { KeeperError } from '../../base/errors.js'
import type { FinalStateRecord, SessionRecord } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { causeInSentence } from '../../model/sentences.js'
import type { ClientStream } from '../stream/client-stream.js'
import type { LocalSessions, OutboundStream, Session } from '../stream/session.js'
import { newerStream } from '../stream/session-records.js'
import type { InstanceEntry } from '../types.js'
import type { HubComponents } from './parts.js'

export class SessionTable implements LocalSessions {
  readonly #parts: HubComponents
  /** Keyed by the session id in decimal, the form that it has in the record's key. */
  readonly #sessions = new Map<string, Session>()
  /** Companion sessions have a stream like other sessions, but do not count as processes. */
  readonly #companions = new Map<string, Session>()
  /** The sessions of the default namespace, by path. */
  readonly #byPath = new Map<string, Session>()

  constructor(parts: HubComponents) {
    this.#parts = parts
  }

  get size(): number {
    return this.#sessions.size
  }

  get(id: string): Session | undefined {
    return this.#sessions.get(id) ?? this.#companions.get(id)
  }

  at(path: string): Session | undefined {
    return this.#byPath.get(path)
  }

  all(): Iterable<Session> {
    return this.#sessions.values()
  }

  /** The sessions of processes, and the companions. */
  *streamed(): Iterable<Session> {
    yield* this.#sessions.values()
    yield* this.#companions.values()
  }

  add(session: Session): void {
    const id = String(session.id)
    if (session.isCompanion) {
      this.#companions.set(id, session)
      return
    }
    this.#sessions.set(id, session)
    if (session.namespace === DEFAULT_NAMESPACE) this.#byPath.set(session.path, session)
    this.#parts.remote.delete(id)
  }

  /** Drops the session's earlier stream at this member, because a new stream replaces it. */
  forget(id: bigint): void {
    const before = this.get(String(id))
    if (before) this.#drop(before)
  }

  /** Detaches an ended stream. Its session stays until the session record is deleted. */
  detach(stream: ClientStream): void {
    const { session } = stream
    // A session that was dropped no longer points to this stream, and its features need no second notice.
    if (session?.stream !== stream) return
    session.stream = undefined
    this.#parts.features.detached(session)
  }

  /** Drops a session that a newer stream took over, here or at another member. `since` is that record's revision. */
  fence(session: Session, record: SessionRecord, since: number): void {
    session.stream?.goodbye(newerStream())
    this.#drop(session)
    this.#parts.remote.put(session.namespace, String(session.id), record, since)
  }

  /** Handles a deleted session record: the session expired or left, or a newer process took its instance name. */
  lost(session: Session): void {
    const holder = this.#parts.log.instance(session.namespace, session.identity)
    const replaced = !session.isCompanion && holder !== undefined && holder.session !== String(session.id)
    if (!session.leaving) {
      if (!session.isCompanion) this.#keepFinalState(session, replaced ? 'replaced' : 'expired')
      session.stream?.goodbye(
        replaced
          ? new KeeperError('E_FENCED', 'a newer process has this instance name')
          : new KeeperError('E_SESSION_UNKNOWN', 'the session expired'),
      )
    }
    this.#drop(session)
  }

  /**
   * Handles the end of another member's session. That member writes the final state: how the process ended, and its
   * configs. That member may be down, so the leader writes a minimal final state after a grace period. A stored final
   * state keeps the ended process from taking its instance name back from a newer process.
   */
  lostElsewhere(namespace: string, { identity }: SessionRecord): void {
    const { member, clock, limits, log, logger } = this.#parts
    if (member.status().role !== 'leader') return
    const endedWallMs = clock.wall()
    clock.setTimer(limits.finalStateGraceMs, () => {
      log.writeBareFinalState(namespace, identity, endedWallMs).catch((err: unknown) => {
        logger.warn({ err, instance: identity.instance }, 'the end of a session was not recorded')
      })
    })
  }

  /** Ends a session at the request of its process. */
  async leave(session: Session, stream: OutboundStream, reason = '', exitCode?: number): Promise<void> {
    session.leaving = true
    try {
      const short = reason.slice(0, this.#parts.limits.eventTextChars)
      // The program's age and memory are only available in the text of the reason.
      const cause =
        exitCode === undefined ? undefined : { ...causeInSentence(reason), kind: 'exited' as const, exitCode }
      const finalState = { ...this.#finalState(session, 'left'), ...(short !== '' && { reason: short }), cause }
      await this.#parts.log.leave(session, session.id, session.isCompanion ? undefined : finalState)
    } catch (err) {
      // The lease expires anyway.
      this.#parts.logger.warn({ err, instance: session.identity.instance }, 'a leave was not written')
      session.leaving = false
    }
    stream.end()
  }

  *instances(): Iterable<InstanceEntry> {
    for (const [sessionId, { namespace, identity, connected, member }] of this.#sessions)
      yield { namespace, identity, sessionId, connected, member }
  }

  #drop(session: Session): void {
    this.#sessions.delete(String(session.id))
    this.#companions.delete(String(session.id))
    if (this.#byPath.get(session.path) === session) this.#byPath.delete(session.path)
    // `ended` must be the last call to a feature. Clearing the stream first prevents a later `detached`.
    session.stream = undefined
    this.#parts.features.ended(session)
  }

  #keepFinalState(session: Session, why: FinalStateRecord['why']): void {
    this.#parts.log.writeFinalState(session.namespace, this.#finalState(session, why)).catch((err: unknown) => {
      this.#parts.logger.warn(
        { err, instance: session.identity.instance },
        'the final state of a session was not written',
      )
    })
  }

  #finalState(session: Session, why: FinalStateRecord['why']): FinalStateRecord {
    const rows = session.ledger
    return {
      v: 1,
      identity: session.identity,
      endedWallMs: this.#parts.clock.wall(),
      inUseSinceWallMs: session.openedWallMs,
      why,
      ...(why === 'replaced' && session.connected && { wasConnected: true }),
      refusal: session.refusal,
      ...(session.discovers.length > 0 && {
        discovers: session.discovers.slice(-this.#parts.limits.problemProcessesMax),
      }),
      applied: Object.fromEntries(rows.map(({ name, revision, hash, state }) => [name, { revision, hash, state }])),
    }
  }
}

/**
 * Writes sessions to the store: a lease, a session record and an instance record. Each change is one compare-and-swap
 * transaction, so that only one of two competing members or streams wins. The `lastword` record of an instance holds
 * the final state of its last session.
 */

import { createHash, timingSafeEqual } from 'node:crypto'
import { ignoring } from '../../base/attempt.js'
import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'
import { isAgentsSession } from '../../model/process.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import {
  type FinalStateRecord,
  type InstanceRecord,
  type ProcessIdentity,
  type SessionRecord,
  unknownConfigs,
} from '../../model/records/process.js'
import { decodeRecord, encodeRecord, recordKey } from '../../model/records.js'
import { putOf, unchanged } from '../../model/writes.js'
import type { Member } from '../../node/types.js'
import type { Command, CommandResult, Compare, KeyValue, Operation } from '../../store/types.js'

/** The limit on attempts of one change, which can conflict with other streams. */
const ATTEMPTS_MAX = 8

export interface Opened {
  readonly id: bigint
  /** Set for a new session only. */
  readonly secret?: Uint8Array
  readonly record: SessionRecord
}

export interface JoiningSession {
  readonly namespace: string
  readonly identity: ProcessIdentity
  readonly principal: string
  readonly principals: readonly string[]
  /** The process's own number for this connection attempt; 0 if it does not number them. */
  readonly attempt: number
  /** True if the process has had a session before. Any other process with its instance name is then newer. */
  readonly hadSession: boolean
  /** The greatest revision of this keeper cluster that the process has seen in a session; 0 if that is not known. */
  readonly seenRevision: number
  /** As `Hello.is_companion`. */
  readonly isCompanion?: boolean
  /** As `Hello.yields`. */
  readonly yields?: boolean
  /** True while the stream is still open. */
  isWaiting(): boolean
}

interface Attempt<T> {
  readonly compares: readonly Compare[]
  readonly success: readonly Operation[]
  readonly outcome: T
}

export class SessionLog {
  readonly #member: Member
  readonly #clock: Clock
  readonly #random: Random

  constructor(member: Member, clock: Clock, random: Random) {
    this.#member = member
    this.#clock = clock
    this.#random = random
  }

  session(namespace: string, id: bigint): SessionRecord | undefined {
    const kv = this.#get(sessionKey(namespace, id))
    return kv && decodeRecord('session', kv.value)
  }

  /** Returns the record of the process that currently runs as this instance, from the local store. */
  instance(namespace: string, identity: ProcessIdentity): InstanceRecord | undefined {
    const kv = this.#get(instanceKey(namespace, identity))
    return kv && decodeRecord('instance', kv.value)
  }

  /**
   * Opens a session: writes its lease, session record and instance record. Any earlier session of the instance ends.
   * Rejects with the errors of `Member.propose`, or with E_UNAVAILABLE if every attempt conflicts with another process
   * that joins as the same instance.
   */
  open(joining: JoiningSession, ttlSeconds: number): Promise<Opened> {
    const secret = this.#random.bytes(16)
    const secretHash = sha256(secret).toString('hex')
    return this.#attempt(joining, () => this.#planOpen(joining, ttlSeconds, secret, secretHash))
  }

  /**
   * Resumes a session on a new stream, and increments `attachment`, the count of its streams. Rejects with
   * E_SESSION_UNKNOWN, E_UNAUTHENTICATED (wrong secret, or another process's session), E_FENCED (a newer process has
   * its instance name), or the errors of `open`.
   */
  async attach(joining: JoiningSession, id: bigint, secret: Uint8Array): Promise<Opened> {
    // A lagging member catches up first, so that it does not refuse a live session.
    if (!this.session(joining.namespace, id)) await this.#member.linearizableRead()
    return this.#attempt(joining, () => this.#planAttach(joining, id, secret))
  }

  /** Ends a session and stores its final state, if it has one. Returns false if the session had already ended. */
  async leave(
    joining: Pick<JoiningSession, 'namespace' | 'principal'>,
    id: bigint,
    finalState: FinalStateRecord | undefined,
  ): Promise<boolean> {
    const kv = this.#get(sessionKey(joining.namespace, id))
    if (!kv) return false
    const result = await this.#member.propose({
      principal: joining.principal,
      body: txnBody(
        [unchanged(kv.key, kv)],
        [...(finalState ? [this.#putFinalState(joining.namespace, finalState)] : []), { kind: 'leaseRevoke', id }],
      ),
    })
    return result.ok && result.succeeded
  }

  /**
   * Writes a minimal final state for an ended session. It writes nothing if a final state of this process or a later
   * one is stored, or if the process has joined again.
   */
  async writeBareFinalState(namespace: string, identity: ProcessIdentity, endedWallMs: number): Promise<void> {
    const { key, kv, stored } = this.#finalStateOf(namespace, identity)
    if (stored && (stored.identity.incarnation === identity.incarnation || stored.endedWallMs > endedWallMs)) return
    const holder = this.instance(namespace, identity)
    if (holder?.identity.incarnation === identity.incarnation) return
    const why = holder ? 'replaced' : 'expired'
    const finalState: FinalStateRecord = { v: 1, identity, endedWallMs, why, ...unknownConfigs(stored) }
    await this.#member.propose({
      principal: 'system',
      body: txnBody([unchanged(key, kv)], [this.#putFinalState(namespace, finalState)]),
    })
  }

  async writeFinalState(namespace: string, finalState: FinalStateRecord): Promise<void> {
    const { incarnation } = finalState.identity
    const { stored } = this.#finalStateOf(namespace, finalState.identity)
    // The process has left through another member, while this one was cut off.
    if (stored?.why === 'left' && stored.identity.incarnation === incarnation) return
    // If an agent has stored why the process ended, keep that. Add the configs, which only this member knows.
    const state =
      stored?.reason && stored.identity.incarnation === incarnation
        ? { ...stored, applied: finalState.applied, discovers: finalState.discovers }
        : finalState
    await this.#member.propose({ principal: 'system', body: txnBody([], [this.#putFinalState(namespace, state)]) })
  }

  #finalStateOf(namespace: string, { cluster, role, instance }: ProcessIdentity) {
    const key = recordKey(namespace, 'lastword', cluster, role, instance)
    const kv = this.#get(key)
    return { key, kv, stored: kv && decodeRecord('lastword', kv.value) }
  }

  #putFinalState(namespace: string, finalState: FinalStateRecord): Operation {
    const { key, stored: before } = this.#finalStateOf(namespace, finalState.identity)
    const follows = before && (finalState.inUseSinceWallMs ?? 0) - before.endedWallMs < limits.verdictCrashedMs
    const { inUseSinceWallMs } = follows ? before : finalState
    const record = { ...finalState, inUseSinceWallMs }
    // Lease 0 means no lease, so the final state outlives the session.
    return putOf(key, encodeRecord('lastword', record), 0n)
  }

  #planOpen(joining: JoiningSession, ttlSeconds: number, secret: Uint8Array, secretHash: string): Attempt<Opened> {
    const { namespace, identity, principal, attempt } = joining
    const id = this.#newId()
    const openedWallMs = this.#clock.wall()
    const member = this.#member.status().identity.memberId
    const counted = attempt > 0 ? { attempt } : {}
    const record: SessionRecord = {
      v: 1,
      identity,
      secretHash,
      attachment: 1,
      ...counted,
      member,
      principal,
      principals: severalOf(joining),
      openedWallMs,
      isCompanion: joining.isCompanion || undefined,
    }
    const at = { session: sessionKey(namespace, id), instance: instanceKey(namespace, identity) }
    const outcome = { id, secret, record }
    const opening: Operation[] = [
      { kind: 'leaseGrant', id, ttlSeconds },
      putOf(at.session, encodeRecord('session', record), id),
    ]
    if (joining.isCompanion) return { compares: [unchanged(at.session, undefined)], success: opening, outcome }
    // `holder` is the instance record of the session that has this instance name now, if there is one.
    const holder = this.#get(at.instance)
    if (joining.yields && holder && !isAgentsSession(decodeRecord('instance', holder.value).identity))
      throw newerProcessError()
    this.#refuseReturn(joining, holder)
    this.#refuseDelayed(joining, holder)
    const instance: InstanceRecord = {
      v: 1,
      session: String(id),
      identity,
      startedWallMs: openedWallMs,
      ...this.#principalsOf(joining),
    }
    return {
      compares: [unchanged(at.session, undefined), unchanged(at.instance, holder)],
      success: [
        ...opening,
        // Put before the old lease is revoked. The record then belongs to the new lease, and survives the revocation.
        putOf(at.instance, encodeRecord('instance', instance), id),
        ...this.#revokeOf(holder),
      ],
      outcome,
    }
  }

  /** Throws E_FENCED if a process whose session ended tries to take its instance name back from a newer process. */
  #refuseReturn(joining: JoiningSession, holder: KeyValue | undefined): void {
    const { namespace, identity, hadSession } = joining
    if (!this.#mayBeNewer(holder, joining)) return
    if (hadSession) throw newerProcessError()
    // A client need not send `hadSession`. Then a stored final state is the evidence.
    if (this.#finalStateOf(namespace, identity).stored?.identity.incarnation === identity.incarnation)
      throw newerProcessError()
  }

  /**
   * True if another process has the instance name, and may have joined after this process. A process sees no revision after its session has ended. So a holder
   * that registered at a revision that this process has seen is its predecessor, which reappeared when the store was rolled back.
   */
  #mayBeNewer(holder: KeyValue | undefined, { namespace, identity, seenRevision }: JoiningSession): boolean {
    if (!holder || decodeRecord('instance', holder.value).identity.incarnation === identity.incarnation) return false
    const session = this.#get(sessionKey(namespace, holder.lease))
    return !session || session.createRevision >= seenRevision
  }

  /** Refuses a delayed hello whose process has since joined elsewhere. Otherwise the hello would fence that session. */
  #refuseDelayed({ namespace, identity, attempt }: JoiningSession, holder: KeyValue | undefined): void {
    const current = holder && this.session(namespace, holder.lease)
    if (current?.identity.incarnation !== identity.incarnation) return
    if (attempt > 0 && attempt < (current.attempt ?? 0)) throw newerStream()
  }

  #revokeOf(holder: KeyValue | undefined): Operation[] {
    const known = holder && this.#member.store.lease('system', holder.lease)
    return known ? [{ kind: 'leaseRevoke', id: known.id }] : []
  }

  #planAttach(joining: JoiningSession, id: bigint, secret: Uint8Array): Attempt<Opened> {
    const { namespace, identity, attempt, principal } = joining
    const key = sessionKey(namespace, id)
    const kv = this.#get(key)
    if (!kv) throw this.#endedSessionError(joining)
    const before = decodeRecord('session', kv.value)
    checkOwner(before, identity, secret)
    // A lower attempt number marks a delayed hello: the process has already connected again.
    if (attempt > 0 && attempt < (before.attempt ?? 0)) throw newerStream()
    const member = this.#member.status().identity.memberId
    const counted = attempt > 0 ? { attempt } : {}
    // A renewed token or certificate may have another name.
    const attachment = before.attachment + 1
    const record: SessionRecord = {
      ...before,
      ...counted,
      identity,
      attachment,
      member,
      principal,
      principals: severalOf(joining),
    }
    const instanceChange = this.#instanceChange(joining, id)
    return {
      compares: [unchanged(key, kv), ...instanceChange.compares],
      success: [putOf(key, encodeRecord('session', record), id), ...instanceChange.success],
      outcome: { id, record },
    }
  }

  /**
   * Returns the error for resuming an ended session. It is E_FENCED if a newer process has the instance name. Otherwise
   * the old process would open a new session, and the two would replace each other for ever.
   */
  #endedSessionError(joining: JoiningSession): KeeperError {
    return !joining.isCompanion &&
      this.#mayBeNewer(this.#get(instanceKey(joining.namespace, joining.identity)), joining)
      ? newerProcessError()
      : new KeeperError('E_SESSION_UNKNOWN', 'the session ended or never existed')
  }

  /** Returns an agent's principals for its instance record. The scheduler uses them to check what the host may run. */
  #principalsOf({ identity, principals }: JoiningSession): Pick<InstanceRecord, 'principals'> {
    const isAgent = `${identity.cluster}/${identity.role}` === AGENT_ROLE
    return isAgent ? { principals } : {}
  }

  /** The change of the instance record, which is needed when labels, addresses or an agent's principals changed. */
  #instanceChange(joining: JoiningSession, id: bigint) {
    const key = instanceKey(joining.namespace, joining.identity)
    const kv = this.#get(key)
    const known = kv && decodeRecord('instance', kv.value)
    // The instance record is changed only if it still belongs to this session.
    if (!kv || known?.session !== String(id)) return { compares: [], success: [] }
    const record: InstanceRecord = { ...known, identity: joining.identity, ...this.#principalsOf(joining) }
    if (JSON.stringify(record) === JSON.stringify(known)) return { compares: [], success: [] }
    return { compares: [unchanged(key, kv)], success: [putOf(key, encodeRecord('instance', record), id)] }
  }

  async #attempt<T>({ principal, isWaiting }: JoiningSession, plan: () => Attempt<T>): Promise<T> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      if (!isWaiting()) throw new KeeperError('E_CONNECTION', 'the stream is gone')
      const { compares, success, outcome } = plan()
      const result = await this.#propose({ principal, body: txnBody(compares, success) })
      if (result?.ok && result.succeeded) return outcome
      // A lease that was granted or revoked meanwhile means a lost race, too.
      if (result && !result.ok && result.code !== 'E_LEASE_NOT_FOUND' && result.code !== 'E_LEASE_EXISTS')
        throw new KeeperError(result.code, result.message)
    }
    throw new KeeperError('E_UNAVAILABLE', 'other processes claim the same session or instance name at the same time')
  }

  /**
   * Proposes a command. Returns undefined if leadership changed, although the command may have been applied. A retry is
   * safe, because it plans from the current store. At worst it counts a stream twice, or ends an unused session.
   */
  async #propose(command: Command): Promise<CommandResult | undefined> {
    return await this.#member.propose(command).catch(ignoring('E_PROPOSAL_DROPPED', 'E_UNCERTAIN', 'E_NOT_LEADER'))
  }

  #get(key: Uint8Array): KeyValue | undefined {
    return this.#member.store.get('system', key)
  }

  /** Positive as a signed 64-bit number, as lease ids are; never 0. */
  #newId(): bigint {
    const bytes = this.#random.bytes(8)
    return (new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0) >> 1n) | 1n
  }
}

const sha256 = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest()

export const sessionKey = (namespace: string, id: bigint): Uint8Array => recordKey(namespace, 'session', String(id))

const instanceKey = (namespace: string, { cluster, role, instance }: ProcessIdentity): Uint8Array =>
  recordKey(namespace, 'instance', cluster, role, instance)

const txnBody = (compares: readonly Compare[], success: readonly Operation[]) =>
  ({ kind: 'txn', keyspace: 'system', txn: { compares, success, failure: [] } }) as const

/** Throws E_UNAUTHENTICATED unless the secret is the session's and the process the same. */
function checkOwner(record: SessionRecord, identity: ProcessIdentity, secret: Uint8Array): void {
  const wanted = Buffer.from(record.secretHash, 'hex')
  const given = sha256(secret)
  if (wanted.length !== given.length || !timingSafeEqual(wanted, given))
    throw new KeeperError('E_UNAUTHENTICATED', 'the secret is not the session’s: resume with the one that it was given')
  const fields = ['cluster', 'role', 'instance', 'incarnation'] as const
  const other = fields.find((field) => record.identity[field] !== identity[field])
  if (other) throw new KeeperError('E_UNAUTHENTICATED', `the session belongs to a process with another ${other}`)
}

/** The error for a replaced stream. `by` tells the process that its own newer stream is the cause. */
export const newerStream = () =>
  new KeeperError('E_FENCED', 'a newer stream of this session took over', { by: 'attachment' })

const newerProcessError = () => new KeeperError('E_FENCED', 'a newer process has this instance name')

const severalOf = ({ principals }: JoiningSession): SessionRecord['principals'] =>
  principals.length > 1 ? principals : undefined

import { ignoring } from '../../base/attempt.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { hasRoom } from '../../base/shares.js'
import { nextEpoch } from '../../model/epoch.js'
import { pathOf } from '../../model/process.js'
import { countRecords } from '../../model/read.js'
import type { LockRecord } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import { onEachChange } from '../../runtime/record-watch.js'
import type { Actor, Tx } from '../../runtime/transact.js'
import { transact } from '../../runtime/transact.js'
import type { Rights } from '../../session/rights.js'
import type { Session } from '../../session/stream/session.js'
import type { SessionEnds } from './holders.js'
import { isProcessOf } from './holders.js'

/** Session-bound locks. Each acquisition gets a greater epoch than the one before, as a fencing token. */
export class Locks {
  readonly #actor: Actor
  readonly #ends: SessionEnds
  /** The write of an `acquire` that is in flight, by session and name. */
  readonly #taking = new Map<string, Promise<unknown>>()

  constructor(actor: Actor, ends: SessionEnds) {
    this.#actor = actor
    this.#ends = ends
  }

  /** Resolves with the epoch once the lock is held. Rejects with E_BAD_NAME, E_TOO_MANY or the signal's reason. */
  async acquire(session: Session, name: string, signal: AbortSignal): Promise<{ epoch: number } | undefined> {
    checkName(name)
    await this.#actor.member.linearizableRead({ signal })
    const key = `${session.id} ${name}`
    let holder: LockRecord | undefined
    const concerns = ({ kind, path }: RecordChange): boolean => path === (kind === 'lock' ? name : holder?.session)
    for await (const againIn of onEachChange(this.#actor, { kinds: ['lock', 'session'], concerns, signal })) {
      const taking = transact(this.#actor, { principal: session.principal, skipsBarrier: true }, (tx) => {
        signal.throwIfAborted()
        holder = this.#take(tx, session, name)
        return holder
      })
      this.#taking.set(key, taking)
      // A conflict is not an error here, because other sessions may win a contended lock many times in a row.
      const lock = await taking
        .catch(ignoring('E_CONFLICT'))
        .finally(() => this.#taking.get(key) === taking && this.#taking.delete(key))
      if (lock?.session === String(session.id)) return { epoch: lock.epoch }
      againIn(lock ? this.#ends.waitMs(lock) : 0)
    }
    return undefined
  }

  /** Releases the lock if the process holds it under `epoch`. Epoch 0 matches any epoch. */
  async release({ id, identity, principal }: Session, name: string, epoch: number): Promise<void> {
    // A process that cancels its `acquire` calls `release` at once, so wait for the write that may be in flight.
    await this.#taking.get(`${id} ${name}`)?.catch(() => {})
    await transact(this.#actor, { principal }, (tx) => {
      const lock = tx.get('lock', name)
      if (lock?.path !== pathOf(identity) || !isProcessOf(lock, String(id), identity.incarnation)) return
      // The record stays with an empty `session`, which marks the lock as free and keeps its epoch.
      if (lock.session !== '' && (epoch === 0 || epoch === lock.epoch)) tx.set('lock', name, { ...lock, session: '' })
    })
  }

  /** Takes the lock if it is free, and returns its record. After a lost response the session may hold it already. */
  #take(tx: Tx, { id, identity, ttlMs, rights }: Session, name: string): LockRecord {
    const before = tx.get('lock', name)
    if (before && this.#ends.waitMs(before) > 0) return before
    // A session that has ended or moved to a newer stream meanwhile must not get the lock.
    if (!tx.get('session', String(id))) throw new KeeperError('E_SESSION_UNKNOWN', 'the session of this process ended')
    // Only a new name counts against the limit. Above it, a reserve is left for clients that have few locks.
    const ownCount = (): number => ownLocks(tx, rights)
    if (!before && !hasRoom(limits.locksMax, countRecords(tx.store, DEFAULT_NAMESPACE, 'lock'), ownCount))
      throw new KeeperError('E_TOO_MANY', `the cluster has ${limits.locksMax} locks: release some`)
    const lock: LockRecord = {
      v: 1,
      epoch: nextEpoch(tx.store, tx, tx.wallMs, [before?.epoch ?? 0]),
      session: String(id),
      path: pathOf(identity),
      incarnation: identity.incarnation,
      ttlMs,
      sinceWallMs: tx.wallMs,
    }
    tx.set('lock', name, lock)
    return lock
  }
}

/** Counts the locks in the folders that the client may write. It is infinite for a client that may write all keys. */
function ownLocks({ store }: Tx, rights: Rights): number {
  if (rights.may('write', 'kv:')) return Number.POSITIVE_INFINITY
  const folders = rights.names('write').flatMap((name) => /^kv:(.+)\/$/s.exec(name)?.[1] ?? [])
  return folders.reduce((sum, folder) => sum + countRecords(store, DEFAULT_NAMESPACE, 'lock', folder), 0)
}

function checkName(name: string): void {
  if (name === '' || Buffer.byteLength(name) > limits.nameBytesMax || /\p{Cc}|\p{Cs}/u.test(name))
    throw new KeeperError(
      'E_BAD_NAME',
      `lock ${JSON.stringify(name.slice(0, 64))}: expected 1 to ${limits.nameBytesMax} bytes of text`,
    )
}

/**
 * Sessions that this member knows only from their records: their stream is at another member, or was open before this
 * member started. They appear in the ledger as `unknown`, so that a missing ack never counts as success.
 */

import { readRecords } from '../../model/read.js'
import type { SessionRecord } from '../../model/records/process.js'
import type { StoreReader } from '../../store/types.js'
import type { InstanceEntry } from '../types.js'

export interface RemoteSession {
  readonly namespace: string
  /** In decimal. */
  readonly id: string
  readonly record: SessionRecord
  /** Revision of the record. */
  readonly since: number
}

export class RemoteSessions {
  readonly #store: StoreReader
  readonly #sessions = new Map<string, RemoteSession>()

  constructor(store: StoreReader) {
    this.#store = store
  }

  get size(): number {
    return this.#sessions.size
  }

  all(): Iterable<RemoteSession> {
    return this.#sessions.values()
  }

  /** `id` is the session id in decimal, as in the last segment of the record's key. */
  put(namespace: string, id: string, record: SessionRecord, since: number): void {
    if (!record.isCompanion) this.#sessions.set(id, { namespace, id, record, since })
  }

  /** Returns the record of the removed session. */
  delete(id: string): SessionRecord | undefined {
    const session = this.#sessions.get(id)
    this.#sessions.delete(id)
    return session?.record
  }

  /** Reloads the sessions of a namespace from the store, except those for which `isHere` is true. */
  load(namespace: string, isHere: (id: string) => boolean): void {
    for (const { path: id, record, kv } of readRecords(this.#store, namespace, 'session'))
      if (!isHere(id)) this.put(namespace, id, record, kv.modRevision)
  }

  clear(): void {
    this.#sessions.clear()
  }

  *instances(): Iterable<InstanceEntry> {
    for (const { namespace, id, record, since } of this.#sessions.values())
      yield { namespace, identity: record.identity, sessionId: id, connected: false, member: record.member, since }
  }
}

import { decodeRecord } from '../../model/records.js'
import { changesOf, type NamespacedChange } from '../../runtime/record-watch.js'
import type { AppliedEntry } from '../../store/types.js'
import { watchReturns } from '../liveness/reconnect-storm.js'
import type { HubComponents } from './parts.js'
import type { SessionTable } from './session-table.js'

/**
 * Follows applied log entries, and updates the hub. A deleted session record ends the session. A record's `attachment`
 * counts the session's streams, so a higher number means that a newer stream took over, and the local one is fenced.
 * A changed member record invalidates the address book.
 */
export class LogWatch {
  readonly #parts: HubComponents
  readonly #table: SessionTable
  readonly #namespaces = new Set<string>()
  readonly #onReconnect: () => void
  readonly #stops: readonly (() => void)[]

  constructor(parts: HubComponents, table: SessionTable) {
    this.#parts = parts
    this.#table = table
    this.#onReconnect = watchReturns(parts.member, parts.clock, parts.limits)
    this.#stops = [
      parts.member.onApplied((applied) => this.#onApplied(applied)),
      parts.member.onReplaced(() => this.#safely(() => this.#readAll())),
    ]
  }

  stop(): void {
    for (const stop of this.#stops) stop()
  }

  /** Loads the remote sessions of a namespace, unless that was done before. */
  loadNamespace(namespace: string): void {
    if (this.#namespaces.has(namespace)) return
    this.#namespaces.add(namespace)
    this.#load(namespace)
  }

  #load(namespace: string): void {
    this.#parts.remote.load(namespace, (id) => this.#table.get(id) !== undefined)
  }

  /** Reloads everything after a snapshot replaced the store, because a snapshot produces no events. */
  #readAll(): void {
    const { remote, log, book, member } = this.#parts
    book.changed()
    for (const session of [...this.#table.streamed()]) {
      const record = log.session(session.namespace, session.id)
      if (!record) this.#table.lost(session)
      else if (record.attachment > session.attachment)
        this.#table.fence(session, record, member.store.revision('system'))
    }
    remote.clear()
    for (const namespace of this.#namespaces) this.#load(namespace)
  }

  #onApplied({ events }: AppliedEntry): void {
    for (const one of changesOf(events).all) {
      if (one.change.kind === 'member') this.#parts.book.changed()
      else if (one.change.kind === 'session') this.#safely(() => this.#sessionChanged(one))
    }
  }

  #sessionChanged({ namespace, change: { path: id, kv } }: NamespacedChange): void {
    const { remote } = this.#parts
    const session = this.#table.get(id)
    if (!kv) {
      const elsewhere = remote.delete(id)
      if (session) this.#table.lost(session)
      else if (elsewhere) this.#table.lostElsewhere(namespace, elsewhere)
      return
    }
    const record = decodeRecord('session', kv.value)
    // Any stream but the session's first is a reconnect.
    if (record.attachment > 1) this.#onReconnect()
    if (!session) remote.put(namespace, id, record, kv.modRevision)
    else if (record.attachment > session.attachment) this.#table.fence(session, record, kv.modRevision)
  }

  /** Logs an error and continues, so that one bad record does not stop the member from applying entries. */
  #safely(act: () => void): void {
    try {
      act()
    } catch (err) {
      // The message means that the hub could not process all of the entry's changes.
      this.#parts.logger.error({ err }, 'an applied entry could not be processed completely')
    }
  }
}

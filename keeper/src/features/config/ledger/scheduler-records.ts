/**
 * Tells the scheduler which deployed processes of this member need a restart for a start-only key, and which have
 * refused a value.
 */

import { isDeepStrictEqual } from 'node:util'
import { sinceVersion } from '../../../base/cluster-versions.js'
import { limits } from '../../../base/limits.js'
import { batchesOf } from '../../../base/lists.js'
import { readRecord } from '../../../model/read.js'
import { DEPLOYED_LABEL } from '../../../model/records/deploy.js'
import { DEFAULT_NAMESPACE, type RecordTypes } from '../../../model/records.js'
import type { Controller, Reconciler, Scope } from '../../../runtime/controller.js'
import type { Tx } from '../../../runtime/transact.js'
import type { LocalSessions, Session } from '../../../session/stream/session.js'
import { isRefusal } from '../../../session/types.js'
import type { StoreReader } from '../../../store/types.js'
import { outboxOf, type Subscription } from '../push/outbox.js'

const kinds = ['restart', 'refused'] as const
type Kind = (typeof kinds)[number]

const since: Readonly<Record<Kind, number>> = { restart: sinceVersion.startOnly, refused: sinceVersion.refused }

const makers: { readonly [One in Kind]: (row: Subscription, session: string) => RecordTypes[One] | undefined } = {
  restart: ({ interest, restartReason }, session) =>
    restartReason === undefined ? undefined : { v: 1, session, reason: `${interest.name}: ${restartReason}` },
  refused: ({ state, runHash }, session) => (isRefusal(state) && runHash !== '' ? { v: 1, session } : undefined),
}

/** The record for the first row that calls for one. */
function recordOf<One extends Kind>(kind: One, session: Session): RecordTypes[One] | undefined {
  const id = String(session.id)
  for (const row of outboxOf(session)?.rows ?? []) {
    const record = makers[kind](row, id)
    if (record) return record
  }
  return undefined
}

/** Keeps those records of each process equal to its ledger rows. The next write repairs a failed one. */
export class SchedulerRecords implements Controller {
  /** Released metrics have this name. */
  readonly name = 'restart-requests'
  readonly runsOn = 'every-member'
  readonly watches = kinds
  readonly #store: StoreReader
  readonly #sessions: LocalSessions
  /** The processes whose records may differ from their rows. */
  readonly #due = new Set<Session>()
  #wake = (): void => {}

  constructor(store: StoreReader, sessions: LocalSessions) {
    this.#store = store
    this.#sessions = sessions
  }

  open(scope: Scope): Reconciler {
    this.#wake = scope.wake
    for (const session of this.#sessions.all()) this.check(session)
    return {
      changed: ({ path }) => {
        // A write whose outcome was unknown may arrive after the process has reported again.
        const session = this.#sessions.at(path)
        if (session) this.#due.add(session)
        return session !== undefined
      },
      reconcile: () => this.#write(scope),
    }
  }

  /** Call it when a process has reported on its configs. */
  check(session: Session): void {
    if (session.isCompanion) return
    if (!(DEPLOYED_LABEL in session.labels) || session.namespace !== DEFAULT_NAMESPACE || !this.#differs(session))
      return
    this.#due.add(session)
    this.#wake()
  }

  #differs(session: Session): boolean {
    return this.#outdatedKinds(session).length > 0
  }

  #outdatedKinds(session: Session): Kind[] {
    return kinds.filter((kind) => {
      if (this.#store.clusterVersion() < since[kind]) return false
      const stored = readRecord(this.#store, DEFAULT_NAMESPACE, kind, session.path)?.record
      return !isDeepStrictEqual(recordOf(kind, session), stored?.session === String(session.id) ? stored : undefined)
    })
  }

  async #write({ transact }: Scope): Promise<undefined> {
    for (const batch of batchesOf([...this.#due], limits.holdersPerTxnMax)) {
      await transact((tx) => {
        for (const session of batch) this.#plan(tx, session)
      })
      // A process that has reported during the write stays due.
      for (const session of batch) if (!this.#isNewest(session) || !this.#differs(session)) this.#due.delete(session)
    }
  }

  /** False if the session has ended, or has a newer stream at another member. */
  #isNewest({ id, attachment }: Session): boolean {
    return readRecord(this.#store, DEFAULT_NAMESPACE, 'session', String(id))?.record.attachment === attachment
  }

  #plan(tx: Tx, session: Session): void {
    if (!this.#isNewest(session)) return
    const { id, path } = session
    for (const kind of this.#outdatedKinds(session)) {
      const record = recordOf(kind, session)
      tx.dependOn('session', String(id))
      tx.set(kind, path, record, record && id)
    }
  }
}

/** Tells the scheduler which deployed processes of this member need a restart for a start-only key. */

import { limits } from '../../../base/limits.js'
import { batchesOf } from '../../../base/lists.js'
import { readRecord } from '../../../model/read.js'
import { DEPLOYED_LABEL } from '../../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Controller, Reconciler, Scope } from '../../../runtime/controller.js'
import type { Tx } from '../../../runtime/transact.js'
import type { LocalSessions, Session } from '../../../session/stream/session.js'
import type { StoreReader } from '../../../store/types.js'
import { outboxOf } from '../push/outbox.js'

function reasonOf(session: Session): string | undefined {
  for (const { interest, restartReason } of outboxOf(session)?.rows ?? [])
    if (restartReason !== undefined) return `${interest.name}: ${restartReason}`
  return undefined
}

/** Keeps the `restart` record of each process equal to its ledger rows. The next write repairs a failed one. */
export class RestartRequests implements Controller {
  readonly name = 'restart-requests'
  readonly runsOn = 'every-member'
  readonly watches = ['restart'] as const
  readonly #store: StoreReader
  readonly #sessions: LocalSessions
  /** The processes whose record may differ from their rows. */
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
    const stored = readRecord(this.#store, DEFAULT_NAMESPACE, 'restart', session.path)?.record
    return reasonOf(session) !== (stored?.session === String(session.id) ? stored.reason : undefined)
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
    if (!this.#isNewest(session) || !this.#differs(session)) return
    const { id, path } = session
    const reason = reasonOf(session)
    tx.dependOn('session', String(id))
    if (reason === undefined) tx.set('restart', path, undefined)
    else tx.set('restart', path, { v: 1, session: String(id), reason }, id)
  }
}

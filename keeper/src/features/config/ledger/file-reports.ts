/**
 * A program with the SDK may also read rendered files. Its agent gets those configs by a companion session, possibly at
 * another member. The record `files` carries the companion's rows to the program's session, where all views find them.
 */

import { isDeepStrictEqual } from 'node:util'
import { limits } from '../../../base/limits.js'
import { batchesOf } from '../../../base/lists.js'
import { isAgentsSession } from '../../../model/process.js'
import { hasRecord, readRecord } from '../../../model/read.js'
import { DEPLOYED_LABEL } from '../../../model/records/deploy.js'
import type { FileRow } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE as namespace } from '../../../model/records.js'
import type { Controller, Reconciler, Scope } from '../../../runtime/controller.js'
import type { Tx } from '../../../runtime/transact.js'
import type { Session } from '../../../session/stream/session.js'
import { State, stateNames } from '../../../session/types.js'
import { type Outbox, outboxOf, Subscription } from '../push/outbox.js'
import type { PushParts } from '../push/parts.js'

function rowOf(row: Subscription): FileRow {
  const { interest, hash, revision, runHash, runRevision, reason, taken, restartFor, earlierFailure } = row
  // `sent` is stored as `received`, which saves one write.
  const state = stateNames[row.state === State.sent ? State.received : row.state] ?? 'unknown'
  const always = { name: interest.name, hash, revision, runHash, runRevision, state, reason, restartFor }
  return { ...always, ...(taken && { taken }), ...(earlierFailure && { earlierFailure }) }
}

export class FileReports implements Controller {
  readonly name = 'file-reports'
  readonly runsOn = 'every-member'
  readonly watches = ['files', 'placement'] as const
  readonly #parts: PushParts
  readonly #onShown: (session: Session) => void
  /** The sessions of agents whose rows may differ from the record. */
  readonly #due = new Set<Session>()
  #wake = (): void => {}

  /** `onShown` is called when the rows of a program's session have changed. */
  constructor(parts: PushParts, onShown: (session: Session) => void) {
    this.#parts = parts
    this.#onShown = onShown
  }

  open(scope: Scope): Reconciler {
    const { hub } = this.#parts
    this.#wake = scope.wake
    for (const session of hub.streamed()) this.opened(session)
    return {
      changed: ({ path }) => {
        const session = hub.sessions.at(path)
        if (session) this.#show(session)
        return false
      },
      reconcile: () => this.#write(scope),
    }
  }

  opened(session: Session): void {
    this.#show(session)
    this.check(session)
  }

  /** Call it when a session has reported on its configs. Before a start, the agent's ordinary session resets the rows. */
  check(session: Session): void {
    if (!isAgentsSession(session.identity) || session.namespace !== namespace) return
    if (!session.isCompanion && !hasRecord(this.#parts.member.store, 'files', session.path)) return
    this.#due.add(session)
    this.#wake()
  }

  ended(outbox: Outbox): void {
    this.#replace(outbox, [])
  }

  #show(session: Session): void {
    const { store } = this.#parts.member
    const outbox = outboxOf(session)
    const isProgram = DEPLOYED_LABEL in session.labels && !isAgentsSession(session.identity)
    if (!outbox || !isProgram || session.namespace !== namespace) return
    const rows = readRecord(store, namespace, 'files', session.path)?.record.rows ?? []
    if (rows.length === 0 && outbox.files.length === 0) return
    const render = readRecord(store, namespace, 'placement', session.path)?.record.program.render ?? {}
    const rendered = new Set(Object.keys(render).map((what) => what.split('#')[0]))
    const shown = rows.filter(({ name }) => rendered.has(name))
    this.#replace(outbox, shown)
    this.#onShown(session)
  }

  #replace(outbox: Outbox, rows: readonly FileRow[]): void {
    const { index, ledger, clock } = this.#parts
    const before = outbox.files
    outbox.files = rows.map(({ name, state, ...reported }) => {
      const interest = index.open(namespace, name)
      const row: Subscription = Object.assign(new Subscription(outbox, interest, true), reported)
      row.state = State[state]
      const same = before.find((one) => one.interest === interest && one.hash === row.hash && one.state === row.state)
      row.atUnixMs = same?.atUnixMs ?? clock.wall()
      interest.add(row, interest.groupFor(row.labels, row.writesFiles))
      return row
    })
    for (const row of before) {
      row.interest.remove(row)
      index.dropIfUnused(row.interest)
    }
    for (const { interest } of [...before, ...outbox.files]) ledger.changed(interest.name)
  }

  async #write({ transact }: Scope): Promise<undefined> {
    for (const batch of batchesOf([...this.#due], limits.holdersPerTxnMax)) {
      // A session that reports during the write becomes due again.
      for (const session of batch) this.#due.delete(session)
      await transact((tx) => {
        for (const session of batch) plan(tx, session)
      }).catch((error: unknown) => {
        for (const session of batch) this.#due.add(session)
        throw error
      })
    }
  }
}

function plan(tx: Tx, session: Session): void {
  const { id, path, attachment } = session
  const rows = outboxOf(session)?.subscriptions.map(rowOf) ?? []
  if (rows.length === 0 || tx.get('session', String(id))?.attachment !== attachment) return
  if (hasRecord(tx.store, 'placement', path) && !isDeepStrictEqual(rows, tx.get('files', path)?.rows))
    tx.set('files', path, { v: 1, rows })
}

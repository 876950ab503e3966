/** Stores which instances the rendered files of this member's processes leave out, so that every member sees it. */

import { isDeepStrictEqual } from 'node:util'
import type { Discover__Output } from '@keeper/proto'
import type { Omission } from '@keeper/sdk'
import { limits } from '../../base/limits.js'
import { hashFor } from '../../model/audience.js'
import { hasRecord, readRecord } from '../../model/read.js'
import { listsRole } from '../../model/records/deploy.js'
import type { UnlistedRecord } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Controller, Reconciler, Scope } from '../../runtime/controller.js'
import type { Tx } from '../../runtime/transact.js'
import type { Session } from '../../session/stream/session.js'
import type { StoreReader } from '../../store/types.js'

interface Report {
  readonly session: Session
  readonly omissions: readonly (Omission & { readonly config: string })[]
}

export class UnlistedReports implements Controller {
  readonly name = 'unlisted'
  readonly runsOn = 'every-member'
  readonly watches = [] as const
  readonly #store: StoreReader
  /** By record path: the newest report, until it is stored. */
  readonly #due = new Map<string, Report>()
  #wake = (): void => {}

  constructor(store: StoreReader) {
    this.#store = store
  }

  open(scope: Scope): Reconciler {
    this.#wake = scope.wake
    return { reconcile: () => this.#write(scope) }
  }

  report(session: Session, { role, cancel, omissions: sent }: Discover__Output): void {
    if (session.namespace !== DEFAULT_NAMESPACE) return
    const path = `${role}/${session.id}`
    const config = cancel || sent.length === 0 ? '' : this.#configListing(role, session)
    // A report can revert another role's change, so it counts only if the process has a config that lists the role.
    const omissions = (config === '' ? [] : sent.slice(0, limits.omissionsMax))
      .filter(({ instance }) => hasRecord(this.#store, 'instance', `${role}/${instance}`))
      .map(({ instance, reason }) => ({ instance, config, reason: reason.slice(0, limits.eventTextChars) }))
    if (omissions.length === 0 && !this.#due.has(path) && !hasRecord(this.#store, 'unlisted', path)) return
    this.#due.set(path, { session, omissions })
    this.#wake()
  }

  ended(session: Session): void {
    for (const [path, report] of this.#due) if (report.session === session) this.#due.delete(path)
  }

  /** Of the process's configs that list the role, the one that has changed last; empty if there is none. */
  #configListing(role: string, { ledger, labels }: Session): string {
    const [newest] = ledger
      .flatMap(({ name }) => readRecord(this.#store, DEFAULT_NAMESPACE, 'config', name) ?? [])
      .filter(({ record }) => listsRole(this.#store.blob(hashFor(record, labels)), role))
      .sort((a, b) => b.modRevision - a.modRevision)
    return newest?.record.name ?? ''
  }

  async #write({ transact }: Scope): Promise<number | undefined> {
    for (const [path, report] of [...this.#due]) {
      await transact((tx) => plan(tx, path, report))
      if (this.#due.get(path) === report) this.#due.delete(path)
    }
    return undefined
  }
}

function plan(tx: Tx, path: string, { session, omissions }: Report): void {
  // A process reports again on each new stream.
  if (tx.get('session', String(session.id))?.attachment !== session.attachment) return
  const stored = tx.get('unlisted', path)
  const since = new Map(stored?.omissions.map(({ instance, sinceWallMs }) => [instance, sinceWallMs]))
  const record: UnlistedRecord = {
    v: 1,
    omissions: omissions.map((one) => ({ ...one, sinceWallMs: since.get(one.instance) ?? tx.wallMs })),
  }
  if (omissions.length === 0) tx.set('unlisted', path, undefined)
  else if (!isDeepStrictEqual(record, stored)) tx.set('unlisted', path, record, session.id)
}

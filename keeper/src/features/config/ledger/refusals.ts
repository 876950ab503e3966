/** Writes the records `refused` from the acks of this member's processes. */

import { isDeepStrictEqual } from 'node:util'
import { limits } from '../../../base/limits.js'
import { batchesOf, groupBy } from '../../../base/lists.js'
import { variantFor } from '../../../model/audience.js'
import { isAgentsSession, lifeStateOf, readProcess, roleOf } from '../../../model/process.js'
import { readPaths, readRecord } from '../../../model/read.js'
import type { RefusedRecord, RunValue } from '../../../model/records/refused.js'
import { DEFAULT_NAMESPACE as namespace } from '../../../model/records.js'
import { isRefusing, readRefusedConfigs, refusedPath } from '../../../model/refused.js'
import { readRole } from '../../../model/role.js'
import type { Controller, Reconciler, Scope } from '../../../runtime/controller.js'
import type { Tx } from '../../../runtime/transact.js'
import type { LocalSessions, Session } from '../../../session/stream/session.js'
import { State } from '../../../session/types.js'
import type { StoreReader } from '../../../store/types.js'
import { outboxOf, type Subscription } from '../push/outbox.js'

/** What one process has said of a published value. It is a copy, because the process may end before the write. */
interface ValueReport extends Pick<RefusedRecord, 'config' | 'revision' | 'takesLastRun'> {
  readonly recordPath: string
  readonly process: string
  readonly outcome: 'refused' | 'applied'
  /** The value that it runs or has applied last, if that is another one. */
  readonly runs: RunValue | undefined
}

function hasRefused({ state, hash, runHash, group }: Subscription): boolean {
  // A hello may say `rejected` beside the published value. It then means a value that was undone.
  const isRefusal = state === State.failed || (state === State.rejected && runHash !== hash)
  return isRefusal && hash === group.target.hash && runHash !== ''
}

function withReport(record: RefusedRecord | undefined, report: ValueReport): RefusedRecord | undefined {
  const { config, revision, process, runs } = report
  const { ran = [], appliedBy = [], takesLastRun = true } = record ?? {}
  if (report.outcome === 'applied')
    return (
      record && { ...record, appliedBy: [...new Set([...appliedBy, process])].slice(0, limits.refusedWitnessesMax) }
    )
  const all = runs && !ran.some(({ hash }) => hash === runs.hash) ? [...ran, runs] : [...ran]
  return {
    v: 1,
    config,
    revision,
    ran: all.sort((a, b) => b.revision - a.revision).slice(0, limits.lastRunsMax),
    takesLastRun: takesLastRun && report.takesLastRun,
    appliedBy: appliedBy.filter((path) => path !== process),
  }
}

function plan(tx: Tx, reports: readonly ValueReport[]): void {
  for (const [path, ofValue] of groupBy(reports, ({ recordPath }) => recordPath)) {
    const stored = tx.get('refused', path)
    const next = ofValue.reduce(withReport, stored)
    if (!isDeepStrictEqual(next, stored)) tx.set('refused', path, next)
  }
}

export class Refusals implements Controller {
  readonly name = 'refusals'
  readonly runsOn = 'every-member'
  readonly watches = ['refused', 'life', 'run'] as const
  readonly #store: StoreReader
  readonly #sessions: LocalSessions
  /** The roles that may refuse a published value. The acks of all others need no read of the store. */
  #roles = new Set<string>()
  /** The reports that are not written yet, by process and record. */
  readonly #pending = new Map<string, ValueReport>()
  #wake = (): void => {}

  constructor(store: StoreReader, sessions: LocalSessions) {
    this.#store = store
    this.#sessions = sessions
  }

  open(scope: Scope): Reconciler {
    this.#wake = scope.wake
    this.#roles = new Set(readPaths(this.#store, namespace, 'refused').map(roleOf))
    const changedRoles = new Set<string>()
    const due = new Set<Session>(this.#sessions.all())
    return {
      changed: ({ kind, path, kv }) => {
        const role = roleOf(path)
        if (kind === 'refused' && kv) changedRoles.add(role)
        // A process may begin to serve after its ack.
        const session = this.#roles.has(role) ? this.#sessions.at(path) : undefined
        if (session) due.add(session)
        return due.size + changedRoles.size > 0
      },
      reconcile: () => {
        for (const role of changedRoles) this.#roles.add(role)
        // Other processes may have applied the value before one refused it.
        if (changedRoles.size > 0)
          for (const session of this.#sessions.all()) if (changedRoles.has(roleOf(session.path))) due.add(session)
        for (const session of due) this.check(session)
        changedRoles.clear()
        due.clear()
        return this.#write(scope)
      },
    }
  }

  /** Call it when a process has reported on its configs. A companion's rows come by its program's session. */
  check(session: Session): void {
    const rows = outboxOf(session)?.rows
    if (!rows || session.isCompanion || session.namespace !== namespace) return
    for (const row of rows) if (hasRefused(row)) this.#note(row, 'refused')
    if (this.#roles.size === 0) return
    const role = roleOf(session.path)
    if (this.#roles.has(role) && !isRefusing(this.#store, role)) this.#roles.delete(role)
    if (!this.#roles.has(role) || !this.#serves(session)) return
    const configs = readRefusedConfigs(this.#store, role)
    // A file that is only written or signalled is no evidence.
    for (const row of rows) if (configs.has(row.interest.name) && row.current && !row.taken) this.#note(row, 'applied')
  }

  /** True for a deployed process that works. A standby applies values without having started with them. */
  #serves({ id, path, identity }: Session): boolean {
    const process = readProcess(this.#store, path)
    if (process.live?.session !== String(id) || process.run?.state !== 'running') return false
    const needsLifecycle = isAgentsSession(identity) || readRole(this.#store, roleOf(path)).slots !== undefined
    const state = lifeStateOf(process)
    return state === 'active' || (state === 'joined' && !needsLifecycle)
  }

  #note(row: Subscription, outcome: ValueReport['outcome']): void {
    const { use, outbox, runHash, runRevision } = row
    const { hash, storedHash = hash } = row.group.target
    const live = readRecord(this.#store, namespace, 'config', use.config)
    const variant = live && variantFor(live.record, row.labels)
    if (!live || variant?.hash !== storedHash) return
    const revision = variant.revision || live.modRevision
    const ran = runHash === hash ? row.appliedBefore : { revision: runRevision, hash: runHash }
    // A process without a value reports no real hash.
    const isEarlier = ran?.hash !== hash && ran?.hash.length === hash.length
    const report: ValueReport = {
      recordPath: refusedPath(this.#store, use, { revision, hash }),
      config: use.config,
      revision,
      process: outbox.session.path,
      outcome,
      runs: isEarlier ? ran : undefined,
      takesLastRun: outbox.support.findLastRuns !== undefined,
    }
    const key = `${report.process} ${report.recordPath}`
    const stored = readRecord(this.#store, namespace, 'refused', report.recordPath)?.record
    if (isDeepStrictEqual(withReport(stored, report), stored) || this.#pending.size >= limits.refusedValuesMax) return
    this.#pending.set(key, report)
    this.#wake()
  }

  async #write({ transact }: Scope): Promise<number | undefined> {
    for (const batch of batchesOf([...this.#pending], limits.holdersPerTxnMax)) {
      const reports = batch.map(([, report]) => report)
      await transact((tx) => plan(tx, reports))
      // A process that has reported during the write stays pending.
      for (const [key, report] of batch) if (this.#pending.get(key) === report) this.#pending.delete(key)
    }
    return undefined
  }
}

/** The ledger of this member: which process runs which config. Its rows are the subscriptions of sessions. */

import type { Clock } from '../../../base/clock.js'
import { inAudience } from '../../../model/audience.js'
import { pathOf, readSession } from '../../../model/process.js'
import { readPaths } from '../../../model/read.js'
import { labelsOf } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { desiredConfig } from '../../../model/rollout/record.js'
import type { Needed } from '../../../runtime/cluster-rows.js'
import type { RemoteSession } from '../../../session/hub/remote-sessions.js'
import type { Session } from '../../../session/stream/session.js'
import type { LedgerChange, LedgerEntry, LedgerQuery } from '../../../session/types.js'
import type { StoreReader } from '../../../store/types.js'
import { groupKey, type InterestIndex } from '../push/interest.js'
import type { Subscription } from '../push/outbox.js'
import { targetOf } from '../push/target.js'
import { type HttpReaders, processKey } from './http-readers.js'

export interface LedgerOptions {
  readonly store: StoreReader
  readonly clock: Clock
  readonly index: InterestIndex<Subscription>
  /** The sessions whose stream is not connected to this member. */
  readonly remote: () => Iterable<RemoteSession>
  readonly readers: () => HttpReaders
  /** Least time between two calls of the listeners. */
  readonly coalesceMs: number
}

export class Ledger {
  readonly #options: LedgerOptions
  readonly #listeners = new Set<(change: LedgerChange) => void>()
  readonly #waits = new Set<() => void>()
  #notifiedAt = Number.NEGATIVE_INFINITY
  #namesWithRemovedRows = new Set<string>()
  #hasAllChanged = false
  #isScheduled = false

  constructor(options: LedgerOptions) {
    this.#options = options
  }

  /** Of this member's subscriptions, only the `wanted` ones become rows. */
  query(
    { name, names, namespace = DEFAULT_NAMESPACE }: LedgerQuery,
    needed: Needed = () => true,
    wanted: (row: Subscription) => boolean = () => true,
  ): LedgerEntry[] {
    const readers = this.#options.readers()
    const remote = [...this.#options.remote()]
    const unanswered = remote.filter(({ record, since }) => needed(record.member, since))
    const read = new Set(readers.names(namespace))
    return (names ?? (name === undefined ? this.#names(namespace) : [name])).flatMap((each) => {
      const own = this.subscriptions(namespace, each)
      // A process with a session at any member gets no second row for its HTTP reads.
      const others = [...this.#remote(namespace, each, read.has(each) ? remote : unanswered)]
      const rows = [...own.filter(wanted).map((row) => row.entry()), ...others]
      if (!read.has(each)) return rows
      const known = [...own.map(({ outbox }) => outbox.session.identity), ...others].map(processKeyOf)
      return [...rows, ...readers.entries(namespace, each, new Set(known))]
    })
  }

  /** The subscriptions to a config that have a row. */
  subscriptions(namespace: string, name: string): Subscription[] {
    const interest = this.#options.index.find(namespace, name)
    if (!interest) return []
    return [...interest.groups.values()].flatMap((group) => group.members.filter((row) => row.listed))
  }

  /** The connected rows of the default namespace. `own` are this member's sessions; remote ones are not scanned. */
  connected(own: Iterable<Session>): LedgerEntry[] {
    const { store, readers } = this.#options
    const namespace = DEFAULT_NAMESPACE
    const here = new Set<string>()
    if (readers().size > 0) for (const one of own) if (one.namespace === namespace) here.add(pathOf(one.identity))
    // As in `query`, a process with a session at another member gets no second row for its HTTP reads.
    const isHidden = (row: LedgerEntry): boolean => {
      const stored = here.has(pathOf(row)) ? undefined : readSession(store, pathOf(row))
      if (!stored) return false
      const session = { namespace, record: stored.record, since: stored.modRevision }
      return [...this.#remote(namespace, row.name, [session])].length > 0
    }
    const names = new Set([...this.#subscribedNames(namespace), ...readers().names(namespace)])
    return [...names].sort().flatMap((name) => {
      const rows = this.subscriptions(namespace, name).map((row) => row.entry())
      const read = readers().size === 0 ? [] : readers().entries(namespace, name, new Set(rows.map(processKeyOf)))
      return [...rows, ...read.filter((row) => !isHidden(row))].filter(({ connected }) => connected)
    })
  }

  listen(listener: (change: LedgerChange) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Calls `wait` at once whenever a row may have changed. Returns the unsubscribe function. */
  onEachChange(wait: () => void): () => void {
    this.#waits.add(wait)
    return () => this.#waits.delete(wait)
  }

  /** Schedules the listeners. `gone` names a config that lost a row. */
  changed(gone?: string): void {
    for (const wait of this.#waits) wait()
    if (this.#listeners.size === 0) return
    if (gone !== undefined) this.#namesWithRemovedRows.add(gone)
    if (this.#isScheduled) return
    this.#isScheduled = true
    const { clock, coalesceMs } = this.#options
    clock.setTimer(Math.max(0, this.#notifiedAt + coalesceMs - clock.monotonic()), () => this.#notify())
  }

  /** Processes joined or left at some member, so the rows of all configs may have changed. */
  changedAll(): void {
    // Without listeners `#notify` never runs to clear the flag, so it is not set.
    this.#hasAllChanged = this.#listeners.size > 0
    this.changed()
  }

  /** A row of state `unknown` for each remote session that the config is meant for. */
  *#remote(namespace: string, name: string, sessions: readonly Omit<RemoteSession, 'id'>[]): Iterable<LedgerEntry> {
    if (sessions.length === 0) return
    const desiredFor = desiredConfig(this.#options.store, namespace, name)
    for (const { namespace: own, record, since } of sessions) {
      const { identity, member } = record
      const labels = labelsOf(identity)
      const { record: config, modRevision = 0 } = desiredFor(labels) ?? {}
      if (own !== namespace || !config || config.removed || !inAudience(config.audience, labels)) continue
      const target = targetOf(name, groupKey(config, labels), config, modRevision, () => 0)
      yield {
        name,
        cluster: identity.cluster,
        role: identity.role,
        instance: identity.instance,
        wantedRevision: target.revision,
        wantedHash: target.hash,
        revision: 0,
        hash: '',
        state: 'unknown',
        reason: '',
        atUnixMs: 0,
        current: false,
        connected: false,
        member,
        since,
      }
    }
  }

  #notify(): void {
    this.#notifiedAt = this.#options.clock.monotonic()
    const names = this.#namesWithRemovedRows
    for (const interest of this.#options.index.all()) {
      if (interest.ledgerDirty) names.add(interest.name)
      interest.ledgerDirty = false
    }
    const change: LedgerChange = { names, all: this.#hasAllChanged }
    this.#namesWithRemovedRows = new Set()
    this.#hasAllChanged = this.#isScheduled = false
    for (const listener of this.#listeners) listener(change)
  }

  #names(namespace: string): string[] {
    const stored = readPaths(this.#options.store, namespace, 'config')
    return [...new Set([...stored, ...this.#subscribedNames(namespace)])].sort()
  }

  #subscribedNames(namespace: string): string[] {
    return [...this.#options.index.all()].filter((each) => each.namespace === namespace).map((each) => each.name)
  }
}

const processKeyOf = ({ cluster, role, instance }: Pick<LedgerEntry, 'cluster' | 'role' | 'instance'>): string =>
  processKey({ cluster, role, instance })

/** The ledger of this member: which process runs which config. Its rows are the subscriptions of sessions. */

import type { Clock } from '../../../base/clock.js'
import { inAudience } from '../../../model/audience.js'
import { pathOf, readSession } from '../../../model/process.js'
import { readPaths } from '../../../model/read.js'
import { labelsOf } from '../../../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { desiredConfig } from '../../../model/rollout/record.js'
import type { RemoteSession } from '../../../session/hub/remote-sessions.js'
import type { Session } from '../../../session/stream/session.js'
import type { LedgerChange, LedgerEntry, LedgerQuery } from '../../../session/types.js'
import type { StoreReader } from '../../../store/types.js'
import { groupKey, type InterestIndex } from '../push/interest.js'
import type { Subscription } from '../push/outbox.js'
import { targetOf } from '../push/target.js'
import { processKey, type Readers } from './http-readers.js'

export interface LedgerOptions {
  readonly store: StoreReader
  readonly clock: Clock
  readonly index: InterestIndex<Subscription>
  /** The sessions whose stream is not connected to this member. */
  readonly remote: () => Iterable<RemoteSession>
  readonly readers: () => Readers
  /** Least time between two calls of the listeners. */
  readonly coalesceMs: number
}

export class Ledger {
  readonly #options: LedgerOptions
  readonly #listeners = new Set<(change: LedgerChange) => void>()
  #namesWithRemovedRows = new Set<string>()
  #hasAllChanged = false
  #isScheduled = false

  constructor(options: LedgerOptions) {
    this.#options = options
  }

  query({ name, namespace = DEFAULT_NAMESPACE }: LedgerQuery): LedgerEntry[] {
    const names = name === undefined ? this.#names(namespace) : [name]
    return names.flatMap((each) => this.#entries(namespace, each))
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
      const rows = this.#rows(namespace, name).map((row) => row.entry())
      const read = readers().size === 0 ? [] : readers().entries(namespace, name, new Set(rows.map(processKeyOf)))
      return [...rows, ...read.filter((row) => !isHidden(row))].filter(({ connected }) => connected)
    })
  }

  listen(listener: (change: LedgerChange) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Schedules the listeners. `gone` names a config that lost a row. Does nothing without listeners. */
  changed(gone?: string): void {
    if (this.#listeners.size === 0) return
    if (gone !== undefined) this.#namesWithRemovedRows.add(gone)
    if (this.#isScheduled) return
    this.#isScheduled = true
    this.#options.clock.setTimer(this.#options.coalesceMs, () => this.#notify())
  }

  /** Processes joined or left at some member, so the rows of all configs may have changed. */
  changedAll(): void {
    // Without listeners `#notify` never runs to clear the flag, so it is not set.
    this.#hasAllChanged = this.#listeners.size > 0
    this.changed()
  }

  #entries(namespace: string, name: string): LedgerEntry[] {
    const { readers, remote } = this.#options
    const own = [...this.#rows(namespace, name).map((row) => row.entry()), ...this.#remote(namespace, name, remote())]
    if (readers().size === 0) return own
    return [...own, ...readers().entries(namespace, name, new Set(own.map(processKeyOf)))]
  }

  /** A row of state `unknown` for each remote session that the config is meant for. */
  *#remote(namespace: string, name: string, sessions: Iterable<Omit<RemoteSession, 'id'>>): Iterable<LedgerEntry> {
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

  #rows(namespace: string, name: string): Subscription[] {
    const interest = this.#options.index.find(namespace, name)
    if (!interest) return []
    return [...interest.groups.values()].flatMap((group) => group.members.filter((row) => row.listed))
  }

  #names(namespace: string): string[] {
    const stored = readPaths(this.#options.store, namespace, 'config')
    return [...new Set([...stored, ...this.#subscribedNames(namespace)])].sort()
  }

  /** The configs that sessions of this member subscribe to. */
  #subscribedNames(namespace: string): string[] {
    return [...this.#options.index.all()].filter((each) => each.namespace === namespace).map((each) => each.name)
  }
}

const processKeyOf = ({ cluster, role, instance }: LedgerEntry): string => processKey({ cluster, role, instance })

/**
 * Tracks processes without a session that read configs by HTTP and state their cluster, role and instance. The member
 * that serves them keeps their state in memory, and rebuilds it from their requests. The ledger lists them too.
 */

import type { Clock, MonotonicMs } from '../../../base/clock.js'
import { KeeperError } from '../../../base/errors.js'
import { getOrInsert } from '../../../base/maps.js'
import { Shares } from '../../../base/shares.js'
import { desiredConfig } from '../../../model/rollout/record.js'
import type { LedgerEntry } from '../../../session/types.js'
import { groupKey, Interest, type InterestSource, type Subscriber } from '../push/interest.js'
import { type PushTarget, targetOf } from '../push/target.js'

/** A process and the config that it reads. `labels` hold its cluster, role and instance, too. */
export interface HttpReader {
  readonly namespace: string
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  /** What it asks for in place of a secret's placeholder. An ack does not say. */
  readonly secrets?: 'values' | 'names' | undefined
}

/** The value that a process has, and its state. `hash` is '' if only the revision is known. */
export interface ReaderReport {
  readonly revision: number
  readonly hash: string
  readonly state: LedgerEntry['state']
  readonly reason: string
}

interface Row extends ReaderReport, Pick<HttpReader, 'labels'> {
  secrets: HttpReader['secrets']
  readonly atUnixMs: number
  lastSeenAt: MonotonicMs
  /** Releases the row's share of the reader limit. */
  readonly free: () => void
}

export interface ReadersOptions extends InterestSource {
  readonly clock: Clock
  readonly member: number
  readonly limits: {
    readonly httpReadersMax: number
    readonly httpReaderSilentMs: number
    readonly httpReaderForgottenMs: number
  }
  /** Rows of a config changed. */
  changed(name: string): void
}

export class HttpReaders {
  readonly #options: ReadersOptions
  /** By config, then by process. */
  readonly #rows = new Map<string, Map<string, Row>>()
  /** Counts the rows by cluster, because a reader must be authorized for its cluster. */
  readonly #shares = new Shares()
  /** By config, at one revision of the store, so that the readers of a config share the decryption. */
  #opened = { revision: 0, configs: new Map<string, Interest<Subscriber>>() }

  constructor(options: ReadersOptions) {
    this.#options = options
  }

  get size(): number {
    return this.#shares.total
  }

  /** The values that sessions get of a config now, with the secrets filled in. */
  opened(namespace: string, name: string): Pick<Interest<Subscriber>, 'groupFor' | 'secrets'> {
    const revision = this.#options.store.revision('system')
    if (revision !== this.#opened.revision) this.#opened = { revision, configs: new Map() }
    const make = () => new Interest<Subscriber>(this.#options, namespace, name)
    return getOrInsert(this.#opened.configs, configKey(namespace, name), make)
  }

  /**
   * Records a read. `holding` is the revision that the process has, 0 for none. A new reader above the limit is
   * ignored.
   */
  onRequest(reader: HttpReader, holding: number): void {
    const row = this.#find(reader)
    if (row) Object.assign(row, { lastSeenAt: this.#options.clock.monotonic(), secrets: reader.secrets })
    else if (this.#hasCapacity(reader))
      this.#set(reader, { revision: holding, hash: '', state: holding > 0 ? 'received' : 'unknown', reason: '' })
  }

  /** Records that a value was sent. An earlier report on the same revision stays. */
  sent(reader: HttpReader, { revision, hash }: { readonly revision: number; readonly hash: string }): void {
    const row = this.#find(reader)
    if (!row && !this.#hasCapacity(reader)) return
    if (row && row.revision === revision && row.hash === hash) this.onRequest(reader, revision)
    else this.#set(reader, { revision, hash, state: 'sent', reason: '' })
  }

  /** Records an ack. Throws E_TOO_MANY above the limit. */
  onReport(reader: HttpReader, report: Omit<ReaderReport, 'hash'>): void {
    const row = this.#find(reader)
    if (!row && !this.#hasCapacity(reader))
      throw new KeeperError('E_TOO_MANY', `a member lists at most ${this.#options.limits.httpReadersMax} readers`)
    // Ignore a stale report: the process already has a newer revision.
    // A row in the state `sent` is exempt, because the process has not confirmed that revision.
    if (row && row.revision > report.revision && row.state !== 'sent') return
    const asked = { ...reader, secrets: row?.secrets }
    const wanted = this.#target(asked)
    // An ack has no hash. It is taken from the row or from the live value, if that has the reported revision.
    const isWanted = [wanted, wanted.late].some((one) => one?.revision === report.revision)
    const hash = (row?.revision === report.revision && row.hash) || (isWanted ? wanted.hash : '')
    this.#set(asked, { ...report, hash })
  }

  /** Returns a config's ledger rows. It skips the `processKey`s in `known`: processes that a session already lists. */
  entries(namespace: string, name: string, known: ReadonlySet<string>): LedgerEntry[] {
    const rows = this.#rows.get(configKey(namespace, name))
    if (!rows) return []
    const { clock, limits } = this.#options
    const entries: LedgerEntry[] = []
    for (const [key, row] of rows) {
      const silentMs = clock.monotonic() - row.lastSeenAt
      if (silentMs > limits.httpReaderForgottenMs) this.#delete(configKey(namespace, name), key)
      else if (!known.has(key)) entries.push(...this.#entry({ ...row, namespace, name }, row, silentMs))
    }
    return entries
  }

  names(namespace: string): string[] {
    const prefix = configKey(namespace, '')
    return [...this.#rows.keys()].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length))
  }

  /** The recently active processes, once for each config that they read. */
  active(namespace: string): HttpReader[] {
    const { clock, limits } = this.#options
    const since = clock.monotonic() - limits.httpReaderSilentMs
    const prefix = configKey(namespace, '')
    return [...this.#rows]
      .filter(([config]) => config.startsWith(prefix))
      .flatMap(([config, rows]) =>
        [...rows.values()]
          .filter(({ lastSeenAt }) => lastSeenAt >= since)
          .map(({ labels, secrets }) => ({ namespace, name: config.slice(prefix.length), labels, secrets })),
      )
  }

  #entry(reader: HttpReader, row: Row, silentMs: number): LedgerEntry[] {
    const target = this.#target(reader)
    if (target.kind !== 'value' && !target.refusal) return []
    const { cluster = '', role = '', instance = '' } = row.labels
    const { revision, hash, state, reason, atUnixMs } = row
    return [
      {
        name: reader.name,
        cluster,
        role,
        instance,
        revision,
        hash,
        state,
        reason,
        atUnixMs,
        wantedRevision: target.revision,
        wantedHash: target.hash,
        current: state === 'applied' && hash === target.hash && revision >= target.revision,
        connected: silentMs <= this.#options.limits.httpReaderSilentMs,
        member: this.#options.member,
        reader: true,
        // Its refusal is about an older value.
        ...((state === 'rejected' || state === 'failed') && revision < target.revision && { lacking: true }),
      },
    ]
  }

  #target(reader: HttpReader): PushTarget {
    const { namespace, name, labels, secrets } = reader
    const { record, modRevision = 0 } = desiredConfig(this.#options.store, namespace, name)(labels) ?? {}
    if (secrets === 'values' || (record?.secrets?.length && !secrets))
      return this.opened(namespace, name).groupFor(labels).target
    return targetOf(name, groupKey(record, labels), record, modRevision, () => 0)
  }

  #find({ namespace, name, labels }: HttpReader): Row | undefined {
    return this.#rows.get(configKey(namespace, name))?.get(processKey(labels))
  }

  #set(reader: HttpReader, report: ReaderReport): void {
    const { clock, changed } = this.#options
    const key = configKey(reader.namespace, reader.name)
    const rows = getOrInsert(this.#rows, key, () => new Map<string, Row>())
    const process = processKey(reader.labels)
    const free = rows.get(process)?.free ?? this.#shares.add(reader.labels.cluster ?? '')
    const { labels, secrets } = reader
    rows.set(process, { ...report, labels, secrets, atUnixMs: clock.wall(), lastSeenAt: clock.monotonic(), free })
    changed(reader.name)
  }

  /** True if one more reader fits. At the limit it first forgets the readers that have gone silent. */
  #hasCapacity({ labels: { cluster = '' } }: HttpReader): boolean {
    const { limits, clock } = this.#options
    if (this.#shares.hasRoom(cluster, limits.httpReadersMax)) return true
    for (const [config, rows] of this.#rows)
      for (const [key, row] of rows)
        if (clock.monotonic() - row.lastSeenAt > limits.httpReaderSilentMs) this.#delete(config, key)
    return this.#shares.hasRoom(cluster, limits.httpReadersMax)
  }

  #delete(config: string, key: string): void {
    const rows = this.#rows.get(config)
    rows?.get(key)?.free()
    rows?.delete(key)
    if (rows?.size === 0) this.#rows.delete(config)
  }
}

const configKey = (namespace: string, name: string): string => `${namespace}/${name}`

export const processKey = (labels: Readonly<Record<string, string>>): string =>
  [labels.cluster, labels.role, labels.instance].join('\0')

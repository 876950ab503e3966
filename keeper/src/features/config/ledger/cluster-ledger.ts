/** Gathers the ledger from all members. The rows of a member that does not respond have the state `unknown`. */

import { type Clock, delay } from '../../../base/clock.js'
import { sinceVersion } from '../../../base/cluster-versions.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Member } from '../../../node/types.js'
import type { Gathered, MemberRow } from '../../../runtime/cluster-rows.js'
import { ClusterRows } from '../../../runtime/cluster-rows.js'
import { MemberCall, otherMembers } from '../../../runtime/member-call.js'
import type { SessionHub } from '../../../session/hub/hub.js'
import type { LedgerEntry, LedgerQuery } from '../../../session/types.js'
import { type Arrived, arrivalsOf, untilThrough, type WaitQuery } from './arrivals.js'
import type { ChangePoll } from './changes.js'
import { ChangePolls } from './changes.js'
import { type HttpReader, type HttpReaders, processKey } from './http-readers.js'
import type { Ledger } from './ledger.js'

export interface ClusterLedgerOptions {
  readonly hub: Pick<SessionHub, 'stats'>
  readonly member: Member
  readonly clock: Clock
  readonly ledger: Ledger
  readonly readers: HttpReaders
  readonly limits: {
    readonly ledgerAskMs: number
    readonly ledgerPageBytes: number
    readonly ledgerPollMs: number
    readonly ledgerPollRetryMs: number
  }
}

/** The version of a member whose poll has failed. */
const FAILED = -1

const keyOf = ({ name, cluster, role, instance }: LedgerEntry): string => `${name}\0${cluster}\0${role}\0${instance}`

export class ClusterLedger {
  readonly #options: ClusterLedgerOptions
  readonly #rows: ClusterRows<LedgerEntry>
  readonly #arrivals: ClusterRows<LedgerEntry | Arrived, WaitQuery>
  readonly #readers: ClusterRows<MemberRow & HttpReader>
  readonly #changes: ChangePolls
  readonly #changed: MemberCall<ChangePoll, number>

  constructor(options: ClusterLedgerOptions) {
    const { member, clock, ledger, limits } = options
    this.#options = options
    const joining = (): number => options.hub.stats().crowd
    this.#rows = new ClusterRows(options, {
      topic: 'push.ledger',
      rows: (query, needed) => ledger.query(query, needed),
      keyOf,
      joining,
    })
    this.#arrivals = new ClusterRows(options, {
      topic: 'push.arrivals',
      hold: (query) => untilThrough(options, query),
      rows: (query, needed) => arrivalsOf(options, query, needed),
      // These sort first. So between two pages, only a process that has become done can be missed.
      keyOf: (row) => ('instances' in row ? `\0${row.member} ${row.role} ${row.isChanged}` : keyOf(row)),
      joining,
    })
    const here = { member: member.status().identity.memberId, connected: true }
    this.#readers = new ClusterRows(options, {
      topic: 'push.readers',
      rows: () => options.readers.active(DEFAULT_NAMESPACE).map((reader) => ({ ...here, ...reader })),
      keyOf: ({ name, labels }) => `${name}\0${processKey(labels)}`,
    })
    this.#changes = new ChangePolls(ledger, clock, limits.ledgerPollMs)
    this.#changed = new MemberCall(member, 'push.ledger-change', (poll) => this.#changes.answer(poll))
  }

  /** Rows of some configs, or of all. */
  async query({ names, ...query }: LedgerQuery = {}): Promise<Gathered<LedgerEntry>> {
    if (!names || this.#isUpgraded) return this.#rows.gather({ ...query, names })
    const each = await Promise.all(names.map((name) => this.#rows.gather({ ...query, name })))
    const unreachable = [...new Set(each.flatMap((one) => one.unreachable))]
    const joining = each.reduce((most, one) => Math.max(most, one.joining ?? 0), 0)
    return { rows: each.flatMap((one) => one.rows), unreachable, joining }
  }

  /** What a wait needs to know. See `arrivals.ts`. */
  arrivals(query: Omit<WaitQuery, 'askedAt'>): Promise<Gathered<LedgerEntry | Arrived>> {
    const { namespace, names, holdMs } = query
    const askedAt = this.#options.member.store.revision('system')
    return this.#isUpgraded ? this.#arrivals.gather({ ...query, askedAt }, holdMs) : this.query({ namespace, names })
  }

  /** A keeper of 0.14.0 answers for one config at a time, and always with all rows. */
  get #isUpgraded(): boolean {
    return this.#options.member.store.clusterVersion() >= sinceVersion.verdicts
  }

  /** The programs that read the default namespace by HTTP. */
  async readers(): Promise<readonly HttpReader[]> {
    return (await this.#readers.gather({})).rows
  }

  /** Calls `onChange` when rows of `names` (all when absent) may have changed anywhere, until `signal` aborts. */
  watch(names: readonly string[] | undefined, signal: AbortSignal, onChange: () => void): void {
    const { member, ledger } = this.#options
    const followed = new Set<number>()
    const followAll = () => {
      for (const { id } of otherMembers(member)) {
        if (followed.has(id)) continue
        followed.add(id)
        void this.#follow(id, names, signal, onChange).finally(() => followed.delete(id))
      }
    }
    const stop = ledger.listen((change) => {
      followAll()
      if (change.all || !names || names.some((name) => change.names.has(name))) onChange()
    })
    signal.addEventListener('abort', stop, { once: true })
    followAll()
  }

  close(): void {
    this.#rows.close()
    this.#arrivals.close()
    this.#readers.close()
    this.#changed.close()
    this.#changes.close()
  }

  /** Long-polls one member for changes, in a loop. */
  async #follow(id: number, names: readonly string[] | undefined, signal: AbortSignal, onChange: () => void) {
    const { member, clock, limits } = this.#options
    const timeoutMs = limits.ledgerPollMs + limits.ledgerAskMs
    let version = 0
    while (!signal.aborted && otherMembers(member).some((other) => other.id === id)) {
      const before = version
      // A failed poll counts as one change, because the member's rows become `unknown`.
      version = await this.#changed.at(id, { version, ...(names && { names }) }, timeoutMs).catch(() => FAILED)
      if (version !== before && !signal.aborted) onChange()
      if (version === FAILED) await delay(clock, limits.ledgerPollRetryMs, signal).catch(() => {})
    }
  }
}

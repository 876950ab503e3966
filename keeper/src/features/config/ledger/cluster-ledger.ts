/** Gathers the ledger from all members. The rows of a member that does not respond have the state `unknown`. */

import { type Clock, delay } from '../../../base/clock.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Member } from '../../../node/types.js'
import type { Gathered, MemberRow } from '../../../runtime/cluster-rows.js'
import { ClusterRows } from '../../../runtime/cluster-rows.js'
import { MemberCall, otherMembers } from '../../../runtime/member-call.js'
import type { SessionHub } from '../../../session/hub/hub.js'
import type { LedgerEntry, LedgerQuery } from '../../../session/types.js'
import type { ChangePoll } from './changes.js'
import { ChangePolls } from './changes.js'
import { processKey, type Reader, type Readers } from './http-readers.js'
import type { Ledger } from './ledger.js'

export interface ClusterLedgerOptions {
  readonly hub: Pick<SessionHub, 'stats'>
  readonly member: Member
  readonly clock: Clock
  readonly ledger: Ledger
  readonly readers: Readers
  readonly limits: {
    readonly ledgerAskMs: number
    readonly ledgerPageBytes: number
    readonly ledgerPollMs: number
    readonly ledgerPollPauseMs: number
  }
}

export class ClusterLedger {
  readonly #options: ClusterLedgerOptions
  readonly #rows: ClusterRows<LedgerEntry>
  readonly #readers: ClusterRows<MemberRow & Reader>
  readonly #changes: ChangePolls
  readonly #changed: MemberCall<ChangePoll, number>

  constructor(options: ClusterLedgerOptions) {
    const { member, clock, ledger, limits } = options
    this.#options = options
    this.#rows = new ClusterRows(options, {
      topic: 'push.ledger',
      rows: (query) => ledger.query(query),
      keyOf: ({ name, cluster, role, instance }) => [name, cluster, role, instance].join('\0'),
      joining: () => options.hub.stats().crowd,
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

  /** Rows of one config, or of all. */
  query(query: LedgerQuery = {}): Promise<Gathered<LedgerEntry>> {
    return this.#rows.gather(query)
  }

  /** The programs that read the default namespace by HTTP. */
  async readers(): Promise<readonly Reader[]> {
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
      // A failed poll gives version -1. That counts as one change, because the member's rows become `unknown`.
      version = await this.#changed.at(id, { version, ...(names && { names }) }, timeoutMs).catch(() => -1)
      if (version !== before && !signal.aborted) onChange()
      await delay(clock, limits.ledgerPollPauseMs, signal).catch(() => {})
    }
  }
}

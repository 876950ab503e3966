/** Reduces the ledger rows of one process to the fields of its `LiveRow`. */

import { limits } from '../../base/limits.js'
import type { ChangedValue, Delivery, UnappliedConfig } from '../../model/status/row.js'
import { ledgerStatusOf } from '../../session/ledger-status.js'
import type { LedgerEntry } from '../../session/types.js'

const nobody: ReadonlySet<number> = new Set()

type Lag = Pick<UnappliedConfig, 'status' | 'wanted' | 'runs'>

const hasNoValue = ({ status, runs }: Lag): boolean => status === 'failed' && runs === 0

const isWorse = (one: Lag, other: Lag): boolean =>
  hasNoValue(one) === hasNoValue(other) ? one.wanted > other.wanted : hasNoValue(one)

/** As `LiveRow.unapplied`. Undefined if the process runs every live value. */
export function unappliedOf(entries: readonly LedgerEntry[]): UnappliedConfig[] | undefined {
  if (entries.length === 0) return undefined
  const newest = new Map<string, UnappliedConfig>()
  for (const entry of entries) {
    const status = ledgerStatusOf(entry, nobody)
    const { name, wantedRevision: wanted, revision: runs, atUnixMs, failingSince } = entry
    const known = newest.get(status)
    if (status === 'applied' || (known && !isWorse({ status, wanted, runs }, known))) continue
    const reason = entry.reason.slice(0, limits.eventTextChars)
    newest.set(status, { name, status, wanted, runs, reason, atUnixMs, failingSince })
  }
  return [...newest.values()]
}

/** How far the change set of `revision` has come at a process, by the ledger rows of its configs. */
export function deliveryOf(revision: number, rows: readonly LedgerEntry[]): Delivery {
  // A value that the change set left as it was says nothing about the change.
  const changed = rows.filter((row) => row.wantedRevision >= revision)
  const refused = changed.find(isRefused)
  if (refused) {
    // A push is refused as a whole, and the SDK's reason begins with the config that caused it.
    const isNamed = changed.some(({ name }) => refused.reason.includes(`${name}: `))
    const refusal = `${refused.state === 'failed' ? 'failed on' : 'refused'} ${isNamed ? '' : `${refused.name}: `}${refused.reason}`
    return {
      state: 'refused',
      refusal: refusal.slice(0, limits.eventTextChars),
      hasFailed: refused.state === 'failed',
      failingSince: changed.find((row) => row.reason === refused.reason && row.failingSince)?.failingSince,
    }
  }
  // A program that reads by HTTP (`reader`) sends no acknowledgement, so it has the value once it was sent.
  const open = changed.find(
    (row) => !isSent(row) || (!row.reader && !row.restartBy && (row.state === 'sent' || row.state === 'received')),
  )
  const restart = changed.find(({ restartBy }) => restartBy === 'agent') ?? changed.find(({ restartBy }) => restartBy)
  if (!open && restart) return { state: 'restart', ...(restart.taken === 'unread' && { unread: restart.reason }) }
  if (!open) return { state: 'has', ...(changed.length === 0 && { isUnchanged: true }) }
  return {
    state: open.dueUnixMs ? 'spread' : 'due',
    isUnsent: !isSent(open),
    ...(isSent(open) && open.state === 'received' && { isApplying: true }),
  }
}

export const changedValuesOf = (entries: readonly LedgerEntry[]): ChangedValue[] =>
  entries.map((entry) => ({
    name: entry.name,
    wanted: entry.wantedRevision,
    runs: entry.revision,
    // The reason of a refusal may name another config of the same push.
    delivery: deliveryOf(0, isRefused(entry) ? [entry, ...entries] : [entry]),
  }))

/** Whether the process was sent the wanted value. `lacking` is set while a push is outstanding. */
const isSent = (row: LedgerEntry): boolean => (row.reader ? row.revision >= row.wantedRevision : !row.lacking)

/** Whether the process refused the wanted value. If it runs that value, a `rejected` refers to an earlier one. */
const isRefused = (row: LedgerEntry): boolean =>
  isSent(row) &&
  (row.state === 'failed' ||
    (row.state === 'rejected' && (row.reader === true || row.hash !== row.wantedHash || row.hash === '')))

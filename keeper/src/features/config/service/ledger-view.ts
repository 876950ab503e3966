import type { AckState, LedgerRow, LedgerView } from '@keeper/proto'
import { ChangeFlag } from '../../../base/change-flag.js'
import type { Gathered } from '../../../runtime/cluster-rows.js'
import { type LedgerStatus, ledgerStatusOf } from '../../../session/ledger-status.js'
import type { LedgerEntry } from '../../../session/types.js'
import type { ConfigContext } from '../context.js'

const ackState: Record<LedgerEntry['state'], keyof typeof AckState> = {
  unknown: 'ACK_STATE_UNSPECIFIED',
  sent: 'ACK_STATE_UNSPECIFIED',
  received: 'ACK_STATE_RECEIVED',
  applied: 'ACK_STATE_APPLIED',
  rejected: 'ACK_STATE_REJECTED',
  failed: 'ACK_STATE_FAILED',
}

/**
 * Watches the ledger rows of the configs `names`, or all rows, until `signal` aborts. The result's `wait` resolves once
 * a row has changed since the previous `wait`, so a slow reader skips intermediate states.
 */
export function ledgerChanges(
  context: ConfigContext,
  names: readonly string[] | undefined,
  signal: AbortSignal,
): ChangeFlag {
  const changes = new ChangeFlag(signal)
  context.push.cluster.watch(names, signal, () => changes.note())
  return changes
}

/** The rows, with the numbers of processes that are current, rejected or failed. */
export function ledgerView(
  context: ConfigContext,
  { rows, unreachable, joining = 0 }: Gathered<LedgerEntry>,
): LedgerView {
  const silent = new Set(unreachable)
  return {
    revision: context.member.store.revision('system'),
    rows: rows.map((entry) => rowOf(entry, ledgerStatusOf(entry, silent), context.hub.nameOf(entry.member))),
    unreachableMembers: unreachable.map((member) => context.hub.nameOf(member)),
    processes: rows.length,
    joining,
    current: rows.filter((entry) => entry.current).length,
    rejected: rows.filter((entry) => entry.state === 'rejected').length,
    failed: rows.filter((entry) => entry.state === 'failed').length,
  }
}

export const rowOf = (entry: LedgerEntry, status: LedgerStatus, member: string): LedgerRow => ({
  name: entry.name,
  cluster: entry.cluster,
  role: entry.role,
  instance: entry.instance,
  wantedRevision: entry.wantedRevision,
  revision: entry.revision,
  state: ackState[entry.state],
  reason: entry.reason,
  atUnixMs: Math.trunc(entry.atUnixMs),
  current: entry.current,
  connected: entry.connected,
  member,
  dueUnixMs: entry.dueUnixMs ?? 0,
  standing: status,
  taken: entry.taken ?? '',
})

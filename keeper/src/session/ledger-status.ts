import type { LedgerEntry } from './types.js'

/**
 * A ledger status is a process's state with one config. The list is ordered from worst to best, so that a process with
 * several configs can show its worst.
 */
export const statuses = [
  'rejected',
  'failed',
  'unknown',
  'away',
  'not yet',
  'waiting',
  'needs restart',
  'applied',
] as const
export type LedgerStatus = (typeof statuses)[number]

/**
 * Derives the status from a ledger row. `silent` lists the members that do not answer; their processes are `unknown`.
 * `current` says whether the process runs the live value, by default as its own member reports it.
 */
export function ledgerStatusOf(
  entry: LedgerEntry,
  silent: ReadonlySet<number>,
  current: boolean = entry.current,
): LedgerStatus {
  if (silent.has(entry.member)) return 'unknown'
  if (current) return 'applied'
  // `lacking` means that the process has not been sent the wanted value, so a refusal is about an older value.
  if (!entry.lacking && (entry.state === 'rejected' || entry.state === 'failed')) return entry.state
  // `since` marks a row that was derived from the log alone, without a report from the process's member.
  if (!entry.connected) return entry.state === 'unknown' && entry.since !== undefined ? 'unknown' : 'away'
  if (entry.restartBy && !entry.lacking) return 'needs restart'
  // `waiting` means that the push is staggered, and its time has not come.
  return entry.lacking && (entry.dueUnixMs ?? 0) > 0 ? 'waiting' : 'not yet'
}

export const worse = (a: LedgerStatus, b: LedgerStatus): LedgerStatus =>
  statuses.indexOf(a) <= statuses.indexOf(b) ? a : b

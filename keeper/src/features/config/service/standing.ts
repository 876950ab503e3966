import type { LedgerEntry } from '../../../session/types.js'

/**
 * A standing is a process's state with one config. They are ordered from worst to best, so that a process with several
 * configs can show its worst.
 */
export const standings = ['rejected', 'failed', 'unknown', 'away', 'not yet', 'waiting', 'applied'] as const
export type Standing = (typeof standings)[number]

/**
 * Derives the standing from a ledger row. `silent` lists the members that do not answer; their processes are `unknown`.
 * `current` says whether the process runs the live value, by default as its own member reports it.
 */
export function standingOf(
  entry: LedgerEntry,
  silent: ReadonlySet<number>,
  current: boolean = entry.current,
): Standing {
  if (silent.has(entry.member)) return 'unknown'
  if (current) return 'applied'
  // `lacking` means that the process has not been sent the wanted value, so a refusal is about an older value.
  if (!entry.lacking && (entry.state === 'rejected' || entry.state === 'failed')) return entry.state
  // `since` marks a row that was derived from the log alone, without a report from the process's member.
  if (!entry.connected) return entry.state === 'unknown' && entry.since !== undefined ? 'unknown' : 'away'
  // `waiting` means that the push is staggered, and its time has not come.
  return entry.lacking && (entry.dueUnixMs ?? 0) > 0 ? 'waiting' : 'not yet'
}

const rank = new Map(standings.map((standing, at) => [standing, at]))

/** Returns the worse of two standings. */
export const worse = (a: Standing, b: Standing): Standing => ((rank.get(a) ?? 0) <= (rank.get(b) ?? 0) ? a : b)

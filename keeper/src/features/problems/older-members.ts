/** Before `sinceVersion.status`, a member's report carries the faults of its processes as symptoms. */

import { limits } from '../../base/limits.js'
import type { ProblemKind } from '../../model/records/problem.js'
import type { LiveRow, UnappliedConfig } from '../../model/status/row.js'
import { faultsOfRow } from '../../model/status/row-faults.js'
import { symptomOf } from './symptom.js'
import type { Symptom } from './types.js'

/** Sets the part of a row that shows a symptom of each kind that those members know. */
const partsOfRow: Partial<Record<ProblemKind, (symptom: Symptom, nowMs: number) => Partial<LiveRow>>> = {
  away: () => ({ connected: false }),
  blocked: ({ sinceMs = 0 }, nowMs) => ({
    silentMs: Math.max(nowMs - sinceMs, limits.heartbeatIntervalMs + 1) + limits.heartbeatIntervalMs,
  }),
  errors: ({ facts }) => ({ errors: facts?.errors }),
  slow: ({ facts = {}, seenMs = 0 }, nowMs) => ({
    slow: { lagMs: facts.lagMs ?? 0, stallMs: facts.stallMs ?? 0, agoMs: nowMs - seenMs },
  }),
  rejected: (symptom) => unapplied(symptom, 'rejected'),
  failed: (symptom) => unapplied(symptom, 'failed'),
  behind: (symptom) => unapplied(symptom, 'not yet'),
}

function unapplied(
  { subject: name, reason, facts, sinceMs: atUnixMs = 0 }: Symptom,
  status: UnappliedConfig['status'],
): Partial<LiveRow> {
  const { wanted = 0, runs = 0 } = facts?.config ?? {}
  return { unapplied: [{ name, status, wanted, runs, reason, atUnixMs }] }
}

/** For a leader that asks older members: one row for each symptom of a process. */
export const rowsOfSymptoms = (symptoms: readonly Symptom[], nowMs: number): LiveRow[] =>
  symptoms.flatMap((symptom) => {
    const { process: path, kind, count } = symptom
    const part = partsOfRow[kind]?.(symptom, nowMs)
    return path !== undefined && part ? { path, member: 0, connected: true, count, ...part } : []
  })

/** For a member that answers an older leader. */
export const symptomsOfRows = (rows: readonly LiveRow[], nowMs: number): Symptom[] =>
  rows.flatMap((row) =>
    faultsOfRow({ ...row, refusal: undefined }, nowMs)
      .filter(({ kind }) => kind in partsOfRow)
      .map((fault) => symptomOf(row.path, { ...fault, count: row.count ?? 1 })),
  )

/** How a process is. `keeper ps`, the console, the list of problems, rollouts and `--wait` all show this one status. */

import type { Health } from '../health.js'
import { lifeStateOf, type Process, restartReasonOf } from '../process.js'
import { isKept } from '../records/deploy.js'
import { problemKinds } from '../records/problem.js'
import { type ExpectedMetric, REQUEST_COUNT, UNCOUNTED } from './expect.js'
import type { Fault } from './fault.js'
import { faultsOfRecords, namesakeWarning, type Records } from './record-faults.js'
import type { LiveRow } from './row.js'
import { expectFaults, faultsOfRow } from './row-faults.js'

/** `change`: it is in a transition, such as a start or an update. `idle`: it was stopped, or is a job between runs. */
export type Level = 'wrong' | 'unknown' | 'change' | 'idle' | 'fine'

export interface ProcessStatus {
  /** What the log alone says. The scheduler and discovery act on this part. */
  readonly health: Health
  readonly level: Level
  /** One word: the kind of its worst fault, or else its state. */
  readonly condition: string
  /** Why its level is `wrong` or `unknown`, for people. */
  readonly reason: string
  /** The worst first, one of each kind. */
  readonly faults: readonly Fault[]
  /** For people: what may need a look, though it leaves the process fine. */
  readonly warnings: readonly string[]
  readonly expected: readonly ExpectedMetric[]
}

export interface StatusEvidence extends Records {
  /** What its keepers have reported: a row for its session, and one if it reads by HTTP. */
  readonly rows: readonly LiveRow[]
  /** Set if its keeper did not answer, or has no quorum. What that keeper last said of the process may be old. */
  readonly keeper?: 'silent' | 'cut-off' | undefined
}

export function statusOf(evidence: StatusEvidence): ProcessStatus {
  const { health, keeper } = evidence
  const expected = expectedOf(evidence)
  const faults = faultsOf(evidence, expected)
  const warnings = [
    ...faults.map(({ weight, reason }) => (weight === 'warning' ? reason : undefined)),
    namesakeWarning(evidence),
  ].filter((warning) => warning !== undefined)
  const known = { health, faults, warnings, expected }
  if (keeper === 'silent')
    return { ...known, level: 'unknown', condition: 'unknown', reason: 'its keeper does not answer' }
  const worst = faults.find(({ weight }) => weight === undefined)
  if (!worst) return { ...known, ...conditionWithoutFault(evidence) }
  const level = worst.kind === 'unknown' ? 'unknown' : 'wrong'
  return { ...known, level, condition: worst.kind, reason: worst.text ?? worst.reason }
}

/** Adds the configs that it refuses or fails on, because they may cause a worse fault. A refusal may quote its config. */
export function reasonWithRefusals({ level, condition, reason, faults }: ProcessStatus): string {
  const refusals = faults.filter(({ kind }) => kind !== condition && (kind === 'failed' || kind === 'rejected'))
  return level === 'wrong' ? [reason, ...refusals.map((one) => one.text ?? one.reason)].join(' · ') : reason
}

/** A process that has applied no value of a config is shown as `unknown`. It may still serve, so discovery lists it. */
export function shownHealth({ health, faults }: ProcessStatus): Health {
  const lacking = faults.find(({ kind, facts }) => kind === 'failed' && facts?.config?.runs === 0)
  if (!lacking || health.state !== 'healthy') return health
  return { state: 'unknown', reason: `it has applied no value of ${lacking.subject}`, sinceMs: lacking.sinceMs ?? 0 }
}

function expectedOf({ process, health, role, rows, nowMs }: StatusEvidence): readonly ExpectedMetric[] {
  const reported = rows.find((row) => row.expected)?.expected
  if (reported || health.state !== 'healthy' || process.placement?.job) return reported ?? []
  // A program without a session sends no metric. For one with a session, no keeper has reported yet.
  const absentMs = process.live || !process.placement ? 0 : nowMs - health.sinceMs
  const counted = role.errors && !process.live ? [{ metric: REQUEST_COUNT, fault: UNCOUNTED }] : []
  return [...role.expect, ...counted].map((expectation) => ({ ...expectation, values: [], absentMs }))
}

function faultsOf(evidence: StatusEvidence, expected: readonly ExpectedMetric[]): Fault[] {
  const { process, health, rows, keeper, nowMs } = evidence
  const isOnlyReader = !process.live && !process.placement && rows.some(({ reader }) => reader)
  const seen = rows.flatMap((row) =>
    faultsOfRow(row, nowMs).map((fault) => ({ ...fault, ...(row.count && { count: row.count }) })),
  )
  const all = [
    ...(isOnlyReader ? [] : faultsOfRecords(evidence)),
    ...seen.filter((fault) => isUnexplained(fault, process, health)),
    ...(process.live ? [] : expectFaults(expected, nowMs)),
  ]
  // A keeper ends the stream of a process that it refuses, and every stream when it has no quorum.
  const isAwayExplained = keeper === 'cut-off' || all.some(({ kind }) => kind === 'refused')
  return all
    .filter(({ kind }, at) => all.findIndex((other) => other.kind === kind) === at)
    .filter(({ kind }) => kind !== 'away' || !isAwayExplained)
    .sort((a, b) => problemKinds.indexOf(a.kind) - problemKinds.indexOf(b.kind))
}

/** False for a fault that the process's health or its placement already explains. */
function isUnexplained({ kind, facts }: Fault, process: Process, { state }: Health): boolean {
  const { placement } = process
  if (state === 'stopped') return false
  if (kind === 'away') return state !== 'unhealthy' && state !== 'starting'
  if (kind !== 'behind') return true
  // A job takes a start-only key at its next run.
  if (placement?.job && facts?.config?.needsRestart) return false
  // A program applies its configs only when it has started, at its scheduled restart, or when a restore is resolved.
  return state === 'healthy' && restartReasonOf(process) === undefined && !(placement && isKept(placement))
}

type Condition = Pick<ProcessStatus, 'level' | 'condition' | 'reason'>

const as = (level: Level, condition: string, reason = ''): Condition => ({ level, condition, reason })

function conditionWithoutFault({ process, health, rows }: StatusEvidence): Condition {
  const { live, run, placement } = process
  const state = live || !placement ? lifeStateOf(process) : (run?.state ?? 'placed')
  const isMoving = state === 'draining' || state === 'stopping'
  if (health.state === 'unknown') return as('unknown', 'unknown', health.reason)
  if (health.state === 'stopped') {
    if (isMoving) return as('change', state)
    return as('idle', placement?.job?.isDue === false && !process.stopped ? 'scheduled' : 'stopped')
  }
  if (rows.some(({ since }) => since !== undefined))
    return as('unknown', 'unknown', 'it has not reconnected to its keeper')
  if (health.state === 'starting')
    return as('change', isMoving || ['placed', 'fetching', 'launching', 'backoff'].includes(state) ? state : 'starting')
  return rows.some(({ unapplied }) => unapplied?.length) ? as('change', 'updating') : as('fine', state)
}

/** The keeper's list of processes, each with its rows of the ledger and its condition. */

import type { LedgerRow__Output, ProcessEntry__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import type { HealthState } from '../../model/health.js'
import { kindsByCause } from '../../model/problems/list.js'
import { pathOf, roleOf } from '../../model/process.js'
import type { ProblemKind } from '../../model/records/problem.js'
import type { Facts } from './facts.js'
import type { Counts, Health, ProcessRow } from './types.js'

/**
 * All that is known about one process. `life` is its lifecycle report. A program that reads by HTTP has only `ledger`.
 * A process that has not joined yet has only `placement`.
 */
interface Reports extends Partial<Pick<ProcessEntry__Output, 'session' | 'life' | 'placement' | 'usage' | 'health'>> {
  readonly ledger: LedgerRow__Output[]
  /** The kind of an open problem that names the process, but that the process's health does not show. */
  problem?: ProblemKind
}

export interface Process extends Readonly<Reports> {
  readonly row: ProcessRow
}

/** Problems that a healthy process can have: it may report errors, or have just been restarted. */
const besideHealth: readonly ProblemKind[] = ['crashing', 'errors', 'slow']

export function processesOf(facts: Facts): Process[] {
  const all = new Map<string, Reports>()
  for (const entry of facts.processes)
    if (entry.session || entry.life || entry.placement) all.set(`${entry.role}/${entry.name}`, { ...entry, ledger: [] })
  // Skip the rows of a fenced process: a newer process has replaced it under the same path.
  for (const row of facts.ledger.filter(({ standing }) => standing !== 'fenced')) {
    const reports = all.get(pathOf(row)) ?? { ledger: [] }
    all.set(pathOf(row), reports)
    reports.ledger.push(row)
  }
  for (const { kind, processes } of facts.problems.filter(({ kind }) => besideHealth.includes(kind)))
    for (const reports of processes.flatMap((path) => all.get(path) ?? [])) reports.problem ??= kind
  return [...all].map(([path, reports]) => ({ ...reports, row: rowOf(path, reports, facts) }))
}

const stateOf = ({ life, placement }: Reports): string =>
  life ? String(life.state).replace('LIFE_STATE_', '').toLowerCase() : (placement?.state ?? 'joined')

/** Builds a test of whether any ledger row of a process has this status (`standing`). */
const hasLedgerStatus =
  (standing: string) =>
  ({ ledger }: Reports): boolean =>
    ledger.some((row) => row.standing === standing)

const isIn =
  (state: HealthState) =>
  ({ health }: Reports): boolean =>
    health?.state === state

const transitions = ['placed', 'fetching', 'launching', 'backoff', 'starting', 'draining', 'stopping']

/** The first match is the condition of the process. A process without evidence is unknown, not fine. */
const conditions: readonly (readonly [condition: string, health: Health, applies: (reports: Reports) => unknown])[] = [
  ...Object.entries(kindsByCause).map(
    ([cause, kind]) => [kind, 'wrong', ({ health }: Reports) => health?.cause === cause] as const,
  ),
  ['unhealthy', 'wrong', isIn('unhealthy')],
  ['stopped', 'change', (reports) => isIn('stopped')(reports) && !transitions.includes(stateOf(reports))],
  ['away', 'wrong', ({ session }) => session && !session.connected],
  ['blocked', 'wrong', ({ session }) => Number(session?.silentMs) > 2 * limits.heartbeatIntervalMs],
  ['slow', 'wrong', ({ usage }) => usage?.slow],
  ['failed', 'wrong', hasLedgerStatus('failed')],
  ['rejected', 'wrong', hasLedgerStatus('rejected')],
  ['unknown', 'unknown', isIn('unknown')],
  ['unknown', 'unknown', hasLedgerStatus('unknown')],
  ['unknown', 'unknown', ({ session, ledger }) => !session && ledger.some((row) => !row.connected)],
  ...besideHealth.map((kind) => [kind, 'wrong', ({ problem }: Reports) => problem === kind] as const),
  ...transitions.map((state) => [state, 'change', (reports: Reports) => stateOf(reports) === state] as const),
  ['starting', 'change', isIn('starting')],
  ['updating', 'change', ({ ledger }) => ledger.some((row) => !row.current)],
  // Health is computed only in the default namespace, and a program that reads by HTTP has only ledger rows.
  ['unknown', 'unknown', ({ health, session, ledger }) => !health && !session && ledger.length === 0],
]

function rowOf(path: string, reports: Reports, { unreachable, status }: Facts): ProcessRow {
  const { session, life, placement, usage, ledger } = reports
  const member = (session ?? ledger[0])?.member ?? ''
  const state = stateOf(reports)
  // A keeper without a quorum ends its streams, so a lost connection says nothing about the process.
  const isCutOff = Number(status.noLeaderSinceMs) > 0 && session?.connected === false
  const [condition, health] =
    unreachable.has(member) || isCutOff
      ? (['unknown', 'unknown'] as const)
      : (conditions.find(([, , applies]) => applies(reports)) ?? ([state, 'fine'] as const))
  const role = roleOf(path)
  const identity = life ?? session?.identity ?? placement
  const pid = placement?.pid || session?.identity?.pid
  const version = usage?.version || placement?.version
  return {
    path,
    instance: path.slice(role.length + 1),
    role,
    state,
    condition,
    health,
    // Show the health check's reason only if the row is wrong or unknown, and the check does not say healthy.
    reason:
      (health !== 'fine' && health !== 'change' && reports.health?.state !== 'healthy' && reports.health?.reason) ||
      life?.reason ||
      placement?.reason ||
      '',
    host: placement?.host || identity?.host || '',
    labels: identity?.labels ?? {},
    member,
    startedUnixMs: Number(life?.startedMs ?? session?.startedUnixMs ?? placement?.sinceMs ?? 0),
    configs: ledger.length,
    configsCurrent: ledger.filter(({ current }) => current).length,
    deployed: Boolean(placement),
    // The epoch is a 64-bit integer, which arrives as a string. '0' means that the process has no slot.
    ...(life && life.epoch !== '0' && { slot: { number: life.slot, epoch: Number(life.epoch) } }),
    ...(usage && { cpu: usage.cpu / 1_000, rssBytes: Number(usage.rssBytes), lagMs: usage.lagUs / 1_000 }),
    ...(placement?.restartDue && { restartDue: true }),
    ...(pid && { pid }),
    ...(version && { version }),
  }
}

export function countsOf(rows: readonly ProcessRow[]): Counts {
  const counts = { wrong: 0, unknown: 0, change: 0, fine: 0 }
  for (const { health } of rows) counts[health]++
  return counts
}

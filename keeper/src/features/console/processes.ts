/** The keeper's list of processes, each with its rows of the ledger and its condition. */

import type { LedgerRow__Output, ProcessEntry__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { pathOf, roleOf } from '../../model/process.js'
import type { Facts } from './facts.js'
import type { Counts, Health, ProcessRow } from './types.js'

/** A program that reads by HTTP has only `ledger`; a process that has not joined yet has only `placement`. */
interface Reports extends Partial<Pick<ProcessEntry__Output, 'session' | 'life' | 'placement' | 'usage'>> {
  readonly ledger: LedgerRow__Output[]
}

export interface Process extends Readonly<Reports> {
  readonly row: ProcessRow
}

export function processesOf(facts: Facts): Process[] {
  const all = new Map<string, Reports>()
  for (const entry of facts.processes)
    if (entry.session || entry.life || entry.placement) all.set(`${entry.role}/${entry.name}`, { ...entry, ledger: [] })
  // The rows of a fenced process say nothing about the process that has its name.
  for (const row of facts.ledger.filter(({ standing }) => standing !== 'fenced')) {
    const reports = all.get(pathOf(row)) ?? { ledger: [] }
    all.set(pathOf(row), reports)
    reports.ledger.push(row)
  }
  return [...all].map(([path, reports]) => ({ ...reports, row: rowOf(path, reports, facts) }))
}

const stateOf = ({ life, placement }: Reports): string =>
  life ? String(life.state).replace('LIFE_STATE_', '').toLowerCase() : (placement?.state ?? 'joined')

const stands =
  (standing: string) =>
  ({ ledger }: Reports): boolean =>
    ledger.some((row) => row.standing === standing)

/** A process that exits again and again is wrong between its exits too. */
const isCrashing = ({ placement }: Reports, nowMs: number): boolean =>
  !!placement &&
  placement.restarts > 1 &&
  (placement.state === 'backoff' || nowMs - Number(placement.exits.at(-1)?.wallMs) < limits.consoleCrashingMs)

/** The first that applies names the process. */
const conditions: readonly (readonly [
  condition: string,
  health: Health,
  applies: (reports: Reports, nowMs: number) => unknown,
])[] = [
  ['crashing', 'wrong', isCrashing],
  [
    'not-running',
    'wrong',
    ({ placement, session }) => !session && (placement?.state === 'failed' || placement?.state === 'unplaced'),
  ],
  ['away', 'wrong', ({ session }) => session && !session.connected],
  ['blocked', 'wrong', ({ session }) => Number(session?.silentMs) > 2 * limits.heartbeatIntervalMs],
  ['start-failed', 'wrong', ({ life }) => life?.reason && !life.stoppedBy && life.state !== 'LIFE_STATE_ACTIVE'],
  ['slow', 'wrong', ({ usage }) => usage?.slow],
  ['failed', 'wrong', stands('failed')],
  ['rejected', 'wrong', stands('rejected')],
  ['unknown', 'unknown', stands('unknown')],
  ['unknown', 'unknown', ({ session, ledger }) => !session && ledger.some((row) => !row.connected)],
  ['unknown', 'unknown', ({ placement }) => placement?.state === 'unknown'],
  ...['placed', 'fetching', 'launching', 'backoff', 'starting', 'draining', 'stopping', 'stopped'].map(
    (state) => [state, 'change', (reports: Reports) => stateOf(reports) === state] as const,
  ),
  ['stopped', 'change', ({ life }) => life?.stoppedBy],
  ['updating', 'change', ({ ledger }) => ledger.some((row) => !row.current)],
]

function rowOf(path: string, reports: Reports, { unreachable, nowMs }: Facts): ProcessRow {
  const { session, life, placement, usage, ledger } = reports
  const member = (session ?? ledger[0])?.member ?? ''
  const state = stateOf(reports)
  const [condition, health] = unreachable.has(member)
    ? (['unknown', 'unknown'] as const)
    : (conditions.find(([, , applies]) => applies(reports, nowMs)) ?? ([state, 'fine'] as const))
  const role = roleOf(path)
  const identity = life ?? session?.identity ?? placement
  const version = usage?.version || placement?.version
  return {
    path,
    instance: path.slice(role.length + 1),
    role,
    state,
    condition,
    health,
    reason: (condition === 'crashing' && placement?.exits.at(-1)?.reason) || life?.reason || placement?.reason || '',
    host: placement?.host || identity?.host || '',
    labels: identity?.labels ?? {},
    member,
    startedUnixMs: Number(life?.startedMs ?? session?.startedUnixMs ?? placement?.sinceMs ?? 0),
    configs: ledger.length,
    configsCurrent: ledger.filter(({ current }) => current).length,
    deployed: Boolean(placement),
    ...(life && life.epoch !== '0' && { slot: { number: life.slot, epoch: Number(life.epoch) } }),
    ...(usage && { cpu: usage.cpu / 1_000, rssBytes: Number(usage.rssBytes), lagMs: usage.lagUs / 1_000 }),
    ...(version && { version }),
  }
}

export function countsOf(rows: readonly ProcessRow[]): Counts {
  const counts = { wrong: 0, unknown: 0, change: 0, fine: 0 }
  for (const { health } of rows) counts[health]++
  return counts
}

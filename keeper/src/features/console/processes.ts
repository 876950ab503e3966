/** The keeper's list of processes, each with its rows of the ledger. */

import type { LedgerRow__Output, ProcessEntry__Output } from '@keeper/proto'
import { groupBy } from '../../base/lists.js'
import { pathOf, roleOf } from '../../model/process.js'
import type { Facts } from './facts.js'
import type { Counts, HealthClass, ProcessRow } from './types.js'

/** All that is known about one process. A program that reads by HTTP has only `health`, `status` and `ledger`. */
interface Reports extends Pick<ProcessEntry__Output, 'session' | 'life' | 'placement' | 'usage' | 'health' | 'status'> {
  readonly ledger: readonly LedgerRow__Output[]
}

export interface ReportedProcess extends Reports {
  readonly row: ProcessRow
}

export function processesOf(facts: Facts): ReportedProcess[] {
  // Skip the rows of a fenced process: a newer process has replaced it under the same path.
  const ledger = groupBy(
    facts.ledger.filter(({ standing }) => standing !== 'fenced'),
    pathOf,
  )
  return facts.processes.flatMap((entry) => {
    if (!entry.status) return []
    const path = `${entry.role}/${entry.name}`
    const reports = { ...entry, ledger: ledger.get(path) ?? [] }
    return { ...reports, row: rowOf(path, reports, entry.status) }
  })
}

const stateOf = ({ life, placement }: Reports): string =>
  life ? String(life.state).replace('LIFE_STATE_', '').toLowerCase() : (placement?.state ?? 'joined')

function rowOf(path: string, reports: Reports, status: NonNullable<Reports['status']>): ProcessRow {
  const { session, life, placement, usage, ledger } = reports
  const role = roleOf(path)
  const identity = life ?? session?.identity ?? placement
  const pid = placement?.pid || session?.identity?.pid
  const version = usage?.version || placement?.version
  return {
    path,
    instance: path.slice(role.length + 1),
    role,
    state: stateOf(reports),
    condition: status.condition,
    health: status.level as HealthClass,
    reason: status.reason || life?.reason || placement?.reason || status.warnings.join(' · '),
    host: placement?.host || identity?.host || '',
    labels: identity?.labels ?? {},
    member: (session ?? ledger[0])?.member ?? '',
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
  const counts = { wrong: 0, unknown: 0, change: 0, idle: 0, fine: 0 }
  for (const { health } of rows) counts[health]++
  return counts
}

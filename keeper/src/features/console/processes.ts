/** Joins what `keeper instances`, `ps` and `ledger` say of each process. */

import type {
  InstanceView__Output,
  LedgerRow__Output,
  PlacementView__Output,
  ProcessUsage__Output,
  ProcessView__Output,
} from '@keeper/proto'
import { limits } from '../../base/limits.js'
import type { Facts } from './facts.js'
import type { Counts, Health, ProcessRow } from './types.js'

/** A program that reads by HTTP has only `ledger`; a process that has not joined yet has only `placement`. */
interface Reports {
  session?: InstanceView__Output
  life?: ProcessView__Output
  placement?: PlacementView__Output
  usage?: ProcessUsage__Output
  readonly ledger: LedgerRow__Output[]
}

export interface Process extends Readonly<Reports> {
  readonly row: ProcessRow
}

export const pathOf = ({ cluster, role, instance }: Record<'cluster' | 'role' | 'instance', string>): string =>
  `${cluster}/${role}/${instance}`

export function processesOf(facts: Facts): Process[] {
  const all = new Map<string, Reports>()
  const reportsOf = (path: string): Reports => {
    const reports = all.get(path) ?? { ledger: [] }
    all.set(path, reports)
    return reports
  }
  for (const session of facts.instances) if (session.identity) reportsOf(pathOf(session.identity)).session = session
  for (const life of facts.lives) reportsOf(`${life.role}/${life.name}`).life = life
  for (const placement of facts.placements) reportsOf(`${placement.role}/${placement.name}`).placement = placement
  for (const row of facts.ledger) reportsOf(pathOf(row)).ledger.push(row)
  for (const usage of facts.usage) {
    const reports = all.get(`${usage.role}/${usage.name}`)
    if (reports) reports.usage = usage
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
  placement !== undefined &&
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
  const role = path.split('/', 2).join('/')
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
    deployed: placement !== undefined,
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

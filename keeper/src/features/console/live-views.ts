/** The console's live views, which the page long-polls. Each is a pure function of one overview and the query. */

import type { HeldName__Output, LedgerRow__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { FAILURE } from '../../model/records/problem.js'
import { searchFor } from '../../model/timeline/filter.js'
import { changeOf } from './changes.js'
import type { Depth, Facts } from './facts.js'
import { compare, hostList, roleList, versionsOf } from './fleet.js'
import { countsOf, processesOf, type ReportedProcess } from './processes.js'
import { oneOf, pageOf, type Query, required } from './query.js'
import type { RouteName } from './routes.js'
import type {
  ConfigProgress,
  Halt,
  HealthClass,
  KeeperRow,
  LedgerRow,
  LiveViews,
  ProcessRow,
  ShownProblem,
  ShownRollout,
  Summary,
} from './types.js'

/** The state of the keeper cluster (`facts`), and the lists that several views derive from it. */
export interface Overview {
  readonly facts: Facts
  /** The store's revision when the facts had been read. */
  readonly revision: number
  /** Sorted by path, as are `rows`. */
  readonly processes: readonly ReportedProcess[]
  readonly rows: readonly ProcessRow[]
  /** Agents appear in the list of hosts. They count as processes only for a query that names them. */
  readonly agents: readonly ReportedProcess[]
  readonly problems: readonly ShownProblem[]
}

export function overviewOf(facts: Facts, revision: number): Overview {
  const all = processesOf(facts).sort((a, b) => compare(a.row.path, b.row.path))
  const processes = all.filter(({ row }) => row.role !== AGENT_ROLE)
  const agents = all.filter(({ row }) => row.role === AGENT_ROLE)
  return {
    facts,
    revision,
    processes,
    agents,
    rows: processes.map(({ row }) => row),
    problems: facts.problems.map((one) => shown(facts, one)),
  }
}

/** Prepares a problem for the page. Its suspects are the change sets that may have caused it, likeliest first. */
function shown({ changeSets }: Facts, problem: Facts['problems'][number]): ShownProblem {
  // `before` is the likeliest suspect. `later` is the newest change to the same config since then.
  const [first] = problem.suspects
  const before = first?.action === FAILURE ? undefined : first
  const later =
    before &&
    changeSets.find(
      ({ revision, names, secret }) =>
        Number(revision) > before.revision && (secret ? [secret.name] : names).includes(before.name),
    )
  return {
    ...problem,
    processes: problem.processes.slice(0, 3),
    before,
    changedSince: later && changeOf(later, before?.name),
    ...(problem.kind === 'blocked' && { hung: problem.processes }),
  }
}

/** Returns a process's problems. A problem lists only its first processes, so this also matches by condition. */
const problemsOfProcess = (facts: Facts, { row }: ReportedProcess): ShownProblem[] =>
  facts.problems
    .filter(
      ({ kind, role, processes }) => role === row.role && (processes.includes(row.path) || kind === row.condition),
    )
    .map((problem) => shown(facts, { ...problem, processes: [row.path], ...(!problem.config && { count: 1 }) }))

export const summaryOf = ({ facts, problems }: Overview, principal: string, hasAccessFile: boolean): Summary => ({
  keeper: facts.status.memberName,
  cluster: facts.status.clusterId,
  oldSinceMs: Number(facts.status.noLeaderSinceMs),
  unknown: facts.unknown,
  version: facts.status.version,
  problems: problems.length,
  hasAccessFile,
  principal,
  lastEvent: facts.events[0]?.revision ?? 0,
  lastChange: Number(facts.changeSets[0]?.revision ?? 0),
})

export interface LiveView<Data, Route extends RouteName = RouteName> {
  /** Default: `whole`. */
  readonly depth?: Depth
  /** Throws E_INVALID_ARGUMENT. */
  readonly of: (overview: Overview, query: Query<Route>) => Data
}

export const liveViews: { readonly [Name in keyof LiveViews]: LiveView<LiveViews[Name], Name> } = {
  summary: { of: () => ({}), depth: 'brief' },
  now: { of: now },
  problems: { of: problemList, depth: 'brief' },
  processes: { of: processList },
  roles: { of: roleList },
  hosts: { of: hostList },
  process: { of: oneProcess },
  config: { of: oneConfig },
  rollouts: { of: rollouts },
  names: { of: names },
}

function now(overview: Overview): LiveViews['now'] {
  return { ...problemList(overview), counts: countsOf(overview.rows), keepers: keepersOf(overview.facts) }
}

function problemList({ facts, problems }: Overview): LiveViews['problems'] {
  const [last] = facts.changeSets
  const { zookeeper } = facts.status
  return {
    problems: problems.slice(0, limits.consoleProblemsMax),
    standstills: haltsOf(facts).slice(0, limits.consoleProblemsMax),
    rollouts: facts.rollouts.filter(isInProgress),
    zookeeper: zookeeper && {
      sessions: zookeeper.sessions,
      nodes: Number(zookeeper.nodes),
      bytes: Number(zookeeper.bytes),
    },
    versions: versionsOf(facts),
    lastChange: last && changeOf(last),
    events: facts.events.slice(0, 10),
  }
}

const keepersOf = ({ members, unreachable }: Facts): KeeperRow[] =>
  members.map(({ name, role, active }) => ({ name, role, active: active && !unreachable.has(name) }))

/** Lists everything that a person or a guard has halted: pauses, parked change sets, stops, drains and holds. */
function haltsOf({ status, automation, fleet }: Facts): Halt[] {
  const of = (kind: Halt['kind'], all: readonly Omit<HeldName__Output, 'action'>[]): Halt[] =>
    all.map(({ name, author, reason, wallMs }) => ({ kind, name, author, reason, wallMs: Number(wallMs) }))
  const drained = (fleet?.hosts ?? [])
    .filter(({ drainedBy }) => drainedBy)
    .map((host) => ({ name: host.name, author: host.drainedBy, reason: host.drainedReason, wallMs: host.drainedMs }))
  const pauses = automation?.pausedBy
    ? [{ name: 'control', author: automation.pausedBy, reason: automation.reason, wallMs: automation.pausedMs }]
    : []
  return [
    ...of('paused', pauses),
    ...of('parked', status.parked),
    ...of('stopped', status.stopped),
    ...of('drained', drained),
    ...of('held', status.held),
  ]
}

const healths: readonly HealthClass[] = ['wrong', 'unknown', 'change', 'idle', 'fine']

type Order = (a: ProcessRow, b: ProcessRow) => number

const greatestFirst =
  (of: (row: ProcessRow) => number | undefined): Order =>
  (a, b) =>
    (of(b) ?? -1) - (of(a) ?? -1)

/** Equal rows stay in the order of their names. */
const orders: Readonly<Record<string, Order>> = {
  state: (a, b) => healths.indexOf(a.health) - healths.indexOf(b.health),
  name: () => 0,
  configs: greatestFirst((row) => row.configs - row.configsCurrent),
  cpu: greatestFirst((row) => row.cpu),
  lag: greatestFirst((row) => row.lagMs),
  memory: greatestFirst((row) => row.rssBytes),
  version: (a, b) => compare(b.version ?? '', a.version ?? ''),
  since: greatestFirst((row) => row.startedUnixMs),
}

/** Returns the process's `zone` label, or `-` if it has none. */
const zoneOf = ({ labels }: ProcessRow): string => labels.zone || '-'

/** The zone `*` stands for all zones. */
const isInZone = (row: ProcessRow, zone: string): boolean => zone === '*' || zoneOf(row) === zone

const textOf = ({ path, host, version, condition, member, labels }: ProcessRow): string =>
  [path, host, version, condition, `keeper=${member}`, ...Object.entries(labels).map((pair) => pair.join('='))].join(
    ' ',
  )

function processList({ facts, rows, agents }: Overview, query: Query<'processes'>): LiveViews['processes'] {
  const { role, host, zone = '*', q } = query
  const health = oneOf(query, 'health', healths)
  const isFound = searchFor(q)
  const matching = (role === AGENT_ROLE ? agents.map(({ row }) => row) : rows).filter(
    (row) =>
      (!role || row.role === role) &&
      (!host || row.host === host) &&
      isInZone(row, zone) &&
      (!q || isFound(textOf(row))),
  )
  const found = matching
    .filter((row) => !health || row.health === health)
    .sort(orders[oneOf(query, 'sort', Object.keys(orders)) ?? 'state'])
  return {
    counts: countsOf(rows),
    keepers: keepersOf(facts),
    ...mapOf(rows),
    matching: countsOf(matching),
    ...pageOf(found, query),
  }
}

/** Builds the page's grid of processes, with one row for each role and one column for each zone. */
function mapOf(rows: readonly ProcessRow[]): Pick<LiveViews['processes'], 'zones' | 'map'> {
  const all = [...new Set(rows.map(zoneOf))].sort(compare)
  const zones = all.length > limits.consoleZonesMax ? ['*'] : all
  const map = [...groupBy(rows, ({ role }) => role)].slice(0, limits.consoleNamesMax).map(([role, some]) => ({
    role,
    cells: zones.map((zone) => {
      const here = some.filter((row) => isInZone(row, zone))
      const drawn = rows.length > limits.consoleSquaresMax ? [] : here
      return { counts: countsOf(here), squares: drawn.map(({ path, health }) => ({ path, health })) }
    }),
  }))
  return { zones, map }
}

function oneProcess({ facts, processes, agents }: Overview, query: Query<'process'>): LiveViews['process'] {
  const name = required(query, 'name')
  const matches = [...processes, ...agents].filter(({ row }) => row.path === name || row.instance === name)
  const only = matches.length === 1 ? matches[0] : undefined
  return {
    matches: matches.map(({ row }) => row),
    problems: only ? problemsOfProcess(facts, only) : [],
    configs: only?.ledger.map(ledgerRow) ?? [],
    isHostDrained: facts.fleet?.hosts.some((host) => host.name === only?.row.host && host.drainedBy) === true,
  }
}

function ledgerRow(row: LedgerRow__Output): LedgerRow {
  const { name, cluster, role, instance, standing, reason } = row
  return {
    name,
    cluster,
    role,
    instance,
    standing,
    reason,
    revision: Number(row.revision),
    wantedRevision: Number(row.wantedRevision),
    atUnixMs: Number(row.atUnixMs),
  }
}

/** `standing` is the status of a ledger row, such as `applied`, `rejected` or `unknown`. */
const isApplied = ({ standing }: { readonly standing: string }): boolean => standing === 'applied'

function progressOf(name: string, rows: readonly LedgerRow__Output[]): ConfigProgress {
  const groups = [...groupBy(rows, ({ standing, revision }) => `${standing} ${revision}`).values()]
    .map((some) => ({ standing: some[0].standing, revision: Number(some[0].revision), count: some.length }))
    .sort((a, b) => Number(isApplied(b)) - Number(isApplied(a)) || b.revision - a.revision)
  return { name, processes: rows.length, applied: rows.filter(isApplied).length, groups }
}

const unfinishedOf = ({ ledger }: Facts): ConfigProgress[] =>
  [...groupBy(ledger, ({ name }) => name)]
    .filter(([, rows]) => !rows.every(isApplied))
    .slice(0, limits.consoleNamesMax)
    .map(([name, rows]) => progressOf(name, rows))

/** The view of one config. If the query names none, it picks one with a problem, or else the last changed one. */
function oneConfig({ facts, problems }: Overview, query: Query<'config'>): LiveViews['config'] {
  const name =
    query.name ??
    problems.find(({ config }) => config)?.subject ??
    facts.changeSets.find(({ secret }) => !secret)?.names.at(-1) ??
    ''
  const rows = facts.ledger.filter((row) => row.name === name)
  // The exceptions are the processes that are known not to run the live value. Those with a reason come first.
  const exceptions = rows
    .filter((row) => !isApplied(row) && row.standing !== 'unknown')
    .sort((a, b) => Number(!a.reason) - Number(!b.reason) || compare(a.instance, b.instance))
  return {
    progress: progressOf(name, rows),
    exceptions: exceptions.slice(0, limits.consoleListedMax).map(ledgerRow),
    keys: facts.keys.filter((report) => report.name === name).slice(0, limits.consoleListedMax),
    problems: problems
      .filter(({ before, config }) => !config && before?.name === name)
      .slice(0, limits.consoleListedMax),
    hold: haltsOf(facts).find((one) => one.kind === 'held' && one.name === name),
    unfinished: unfinishedOf(facts),
  }
}

const isInProgress = ({ state }: ShownRollout): boolean => state === 'running' || state === 'paused'

function rollouts({ facts }: Overview): LiveViews['rollouts'] {
  const parked = facts.pending
    .filter(({ rejectedBy }) => rejectedBy === '')
    .map(({ id, author, reason, wallMs, names, changes, guards, stale }) => ({
      id,
      author,
      reason,
      wallMs: Number(wallMs),
      names,
      changes,
      guards: guards.map(({ message }) => message),
      stale,
    }))
  return {
    rollouts: facts.rollouts.filter(isInProgress),
    ended: facts.rollouts.filter((one) => !isInProgress(one)),
    unfinished: unfinishedOf(facts),
    parked,
  }
}

function names({ facts, rows }: Overview, { q }: Query<'names'>): LiveViews['names'] {
  const configs = new Set([...facts.ledger.map(({ name }) => name), ...facts.changeSets.flatMap((set) => set.names)])
  const shortest = (all: readonly string[]): string[] =>
    all
      .filter(searchFor(q))
      .sort((a, b) => a.length - b.length)
      .slice(0, 10)
  const hosts = shortest(facts.fleet?.hosts.map(({ name }) => name) ?? [])
  return { configs: shortest([...configs]), processes: shortest(rows.map(({ path }) => path)), hosts }
}

import type {
  InstanceView__Output,
  PlacementView__Output,
  ProcessHealth__Output,
  ProcessStatus__Output,
  ProcessUsage__Output,
  ProcessView__Output,
} from '@keeper/proto'
import { Command, Option } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { listProcesses } from '../../client/fleet.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { labelText } from '../../model/selector.js'
import { type Context, withContext } from '../context.js'
import { targetHelp } from '../input/arguments.js'
import { ago, table } from '../output/output.js'
import { warnIfStale } from '../output/stale.js'
import { widthOf } from '../output/width.js'
import { wrap } from '../output/wrapping.js'

/** `LIFE_STATE_ACTIVE` → `active`. */
const stateWord = ({ state }: ProcessView__Output): string => String(state).replace('LIFE_STATE_', '').toLowerCase()

function stateCell(process: ProcessView__Output): string {
  if (process.unknown) return 'unknown'
  return process.away ? `${stateWord(process)}, away` : stateWord(process)
}

const isStopped = ({ stoppedBy }: ProcessView__Output): boolean => stoppedBy !== ''

/** Converts a process to the form that `--output json` prints. */
const jsonOf = (one: ProcessView__Output) => ({
  instance: one.name,
  role: one.role,
  state: stateWord(one),
  away: one.away,
  ...(one.unknown && { unknown: true }),
  ...(one.awaitedKeepers.length > 0 && { drainWaitsFor: one.awaitedKeepers }),
  load: loadOf(one),
  // Epoch 0 means that the process holds no slot.
  ...(one.epoch !== '0' && { slot: { number: one.slot, epoch: Number(one.epoch) } }),
  ...(one.reason !== '' && { reason: one.reason }),
  ...(isStopped(one) && { stoppedBy: one.stoppedBy, stoppedUnixMs: Number(one.stoppedMs) }),
  host: one.host,
  pid: one.pid,
  startedUnixMs: Number(one.startedMs),
  labels: one.labels,
  addresses: one.addresses,
  ...(Object.keys(one.metadata).length > 0 && { metadata: one.metadata }),
  ...(one.weight !== undefined && { weight: one.weight }),
})

/** Decodes the load as a fraction. On the wire 0 means unknown, 1 means no load, and each further step adds 5 %. */
const loadOf = ({ load }: ProcessView__Output): number | undefined => (load > 0 ? (load - 1) / 20 : undefined)

/** One process: its session, lifecycle state (`live`), own usage report (`used`), agent's report (`placed`) and health. */
interface Row {
  readonly role: string
  readonly name: string
  /** Undefined also when the keeper that holds the session did not answer. */
  readonly session?: InstanceView__Output | undefined
  readonly live?: ProcessView__Output | undefined
  readonly used?: ProcessUsage__Output | undefined
  readonly placed?: PlacementView__Output | undefined
  readonly health?: ProcessHealth__Output | undefined
  readonly status?: ProcessStatus__Output | undefined
}

/** Returns the `stallMs` field for JSON output, or no field if the process does not measure stalls. */
export const stallJson = ({ stallUs }: { stallUs: number }): object => (stallUs > 0 ? { stallMs: stallUs / 1_000 } : {})

const healthJson = (health: ProcessHealth__Output | undefined): object | undefined =>
  health && {
    health: health.state,
    ...(health.reason !== '' && { healthReason: health.reason }),
    ...(health.sinceMs !== '0' && { healthSinceUnixMs: Number(health.sinceMs) }),
  }

const statusJson = (status: ProcessStatus__Output | undefined): object | undefined =>
  status && {
    level: status.level,
    condition: status.condition,
    ...(status.reason !== '' && { conditionReason: status.reason }),
    ...(status.warnings.length > 0 && { warnings: status.warnings }),
  }

const usageJson = (used: ProcessUsage__Output | undefined) =>
  used && {
    cpu: used.cpu / 1_000,
    rssBytes: Number(used.rssBytes),
    lagMs: used.lagUs / 1_000,
    ...stallJson(used),
    slow: used.slow,
    ...(used.version !== '' && { version: used.version }),
    metrics: JSON.parse(used.metricsJson || '{}'),
  }

/** True if the process reports event loop lag. A program without the SDK does not. */
const hasLag = ({ lagUs, stallUs }: ProcessUsage__Output): boolean => lagUs > 0 || stallUs > 0

/** Formats CPU usage, given in thousandths of a core. */
export const percentOf = (thousandths: number): string => `${(thousandths / 10).toFixed(thousandths < 100 ? 1 : 0)} %`
export const megabytesOf = (bytes: string): string => `${Math.round(Number(bytes) / 1e6)} MB`
export const lagOf = (us: number): string => `${us < 10_000 ? (us / 1_000).toFixed(1) : Math.round(us / 1_000)} ms`

/** Returns the HOST cell. While a new placement waits for the old process to end, it is the old process's host. */
const hostOf = ({ session, live, placed }: Row): string =>
  live && placed?.state === 'placed' ? live.host : placed?.host || live?.host || session?.identity?.host || ''

const sessionJson = ({ configs, configsCurrent, connected, silentMs, member }: InstanceView__Output): object => ({
  configs,
  configsCurrent,
  connected,
  silentMs: Number(silentMs),
  member,
})

/** Returns the JSON of a fenced process, which a newer one has replaced. Only its session is known. */
const fencedJson = ({ role, name }: Row, session: InstanceView__Output): object => ({
  instance: name,
  role,
  state: 'fenced',
  host: session.identity?.host,
  pid: session.identity?.pid,
  startedUnixMs: Number(session.startedUnixMs),
  labels: session.identity?.labels,
})

function rowJson(row: Row): object {
  const { role, name, session, live, used, placed, health, status } = row
  const identity = session?.fenced ? fencedJson(row, session) : live && jsonOf(live)
  const own = {
    ...identity,
    ...usageJson(used),
    ...healthJson(health),
    ...statusJson(status),
    ...(session && sessionJson(session)),
  }
  if (!placed) return own
  const { state, up, pid, restarts, version, labels, addresses, usage } = placed
  const reason = [live?.reason, placed.reason].filter(Boolean).join(' · ')
  return {
    instance: name,
    role,
    state,
    labels,
    addresses,
    ...own,
    ...(usage && { cpu: usage.cpu / 1_000, rssBytes: Number(usage.rssBytes), descriptors: usage.descriptors }),
    ...(version !== '' && { version }),
    ...(reason !== '' && { reason }),
    host: hostOf(row),
    pid: state === 'placed' ? (live?.pid ?? 0) : pid,
    process: state,
    up,
    restarts,
    exits: placed.exits.map(({ wallMs, reason }) => ({ unixMs: Number(wallMs), reason })),
  }
}

const slowness = ({ lagUs, stallUs }: ProcessUsage__Output): string =>
  stallUs > limits.slowStallMs * 1_000 ? `stalled for ${lagOf(stallUs)}` : `is ${lagOf(lagUs)} late`

/** The WHY NOT cell. */
function whyNot(row: Row): string {
  const keepers = row.live?.awaitedKeepers.join(', ')
  const wait = keepers && `its drain waits for ${keepers}, whose callers may still pick it`
  return [wait, whyNotWorking(row)].filter(Boolean).join(' · ')
}

/** Why the process is not working, or not healthy. */
function whyNotWorking({ live, used, placed, health, status }: Row): string {
  const now = Date.now()
  if (live && isStopped(live))
    return `stopped ${ago(Number(live.stoppedMs), now)} by ${live.stoppedBy}${live.reason && `: ${live.reason}`}`
  // The last exit is shown only for a process that has crashed, or a job that waits for its next run.
  const exit = placed?.restarts || placed?.state === 'scheduled' ? placed.exits.at(-1) : undefined
  const notes = [
    live?.away ? 'its connection is lost' : live?.reason,
    used?.slow && !live?.away && status?.condition !== 'slow' && `slow: its event loop ${slowness(used)}`,
    placed?.reason,
    exit && !placed?.reason.includes(exit.reason) && `last exit ${ago(Number(exit.wallMs), now)}: ${exit.reason}`,
    ...(status?.warnings ?? []),
  ].filter((text): text is string => Boolean(text))
  // In the other health states, the reason only repeats the columns and the notes.
  const ofHealth = health && ['healthy', 'unhealthy', 'unknown'].includes(health.state) ? health.reason : ''
  // A process that passes its health check may still have a fault, which HEALTH does not name.
  const reason = status?.reason
    ? `${health?.state === 'healthy' ? `${status.condition}: ` : ''}${status.reason}`
    : ofHealth
  // The health reason and the notes may contain each other. Only the longer text is kept.
  const news = reason.split(' · ').filter((part) => part !== '' && !notes.some((text) => text.includes(part)))
  return [...news, ...notes.filter((text) => !news.some((part) => part.includes(text)))].join(' · ')
}

/** Returns CPU and memory use. It prefers the agent's figures, which are newer and include child processes. */
const usageOf = ({ used, placed }: Row): { cpu: number; rssBytes: string } | undefined => placed?.usage ?? used

const metricsOf = ({ used }: Row): Record<string, number> => JSON.parse(used?.metricsJson || '{}')

/** The maximum number of metric columns, not counting `errors`. */
const METRICS_SHOWN = 2

const slotCell = ({ epoch, slot }: ProcessView__Output): string | undefined =>
  epoch === '0' ? undefined : String(slot)

function loadCell(live: ProcessView__Output): string | undefined {
  const load = loadOf(live)
  return load === undefined ? undefined : `${Math.round(load * 100)} %`
}

type Column = readonly [heading: string, cell: (row: Row) => string | number | undefined]

const pidOf = ({ placed, live, session }: Row): number | undefined => placed?.pid || live?.pid || session?.identity?.pid

function upOf({ placed, live, session }: Row, nowMs: number): string | undefined {
  const sinceMs = placed?.pid ? placed.sinceMs : (live?.startedMs ?? session?.startedUnixMs)
  return sinceMs && ago(Number(sinceMs), nowMs).replace(' ago', '')
}

const ofUsage =
  (cell: (usage: NonNullable<ReturnType<typeof usageOf>>) => string): Column[1] =>
  (row) => {
    const usage = usageOf(row)
    return usage && cell(usage)
  }

function columnsOf(hasAgents: boolean, metrics: readonly string[], isWide: boolean): Column[] {
  const nowMs = Date.now()
  const pid: Column = ['PID', (row) => (isWide ? pidOf(row) : row.placed?.pid) || undefined]
  const ofAgents: Column[] = [
    pid,
    ['FDS', ({ placed }) => placed?.usage?.descriptors],
    ['RESTARTS', ({ placed }) => placed?.restarts],
  ]
  const labels: Column = [
    'LABELS',
    ({ live, placed, session }) =>
      labelText(live?.labels ?? placed?.labels ?? session?.identity?.labels ?? {}) || undefined,
  ]
  const wide = hasAgents ? [labels] : [pid, labels]
  return [
    ['INSTANCE', ({ name }) => name],
    ['ROLE', ({ role }) => role],
    ['STATE', ({ live, placed, session }) => (live ? stateCell(live) : (placed?.state ?? (session && 'fenced')))],
    ['SLOT', ({ live }) => live && slotCell(live)],
    ['HEALTH', ({ health }) => health?.state],
    ['LOAD', ({ live }) => live && loadCell(live)],
    ['CPU', ofUsage(({ cpu }) => percentOf(cpu))],
    ['MEMORY', ofUsage(({ rssBytes }) => megabytesOf(rssBytes))],
    ['LAG', ({ used }) => (used && hasLag(used) ? (used.lagUs < 50 ? '<0.1 ms' : lagOf(used.lagUs)) : undefined)],
    ['STALL', ({ used }) => (used?.stallUs ? lagOf(used.stallUs) : undefined)],
    ...metrics.map((metric): Column => [metric, (row) => rounded(metricsOf(row)[metric])]),
    ['VERSION', ({ used, placed }) => used?.version || placed?.version || undefined],
    ['HOST', (row) => hostOf(row) || undefined],
    ...(hasAgents ? ofAgents : []),
    ['UP', (row) => upOf(row, nowMs)],
    ['CURRENT', ({ session }) => session && `${session.configsCurrent}/${session.configs}`],
    ...(isWide ? wide : []),
  ]
}

const rounded = (value: number | undefined): number | undefined => value && Number(value.toPrecision(3))

/**
 * Prints the process table. Custom metrics get columns only if all rows are of one role, because each role has its own.
 * `errors` is shown in any case.
 */
function printProcesses(
  { output }: Context,
  rows: readonly Row[],
  empty: string,
  { wide = false, sort }: Options,
): void {
  if (output.json) {
    for (const row of rows) output.value(rowJson(row))
    return
  }
  const hasAgents = rows.some(({ placed }) => placed)
  const named = [...new Set(rows.flatMap((row) => Object.keys(metricsOf(row))))]
  const own = rows.every(({ role }) => role === rows[0]?.role)
    ? named.filter((metric) => metric !== 'load' && metric !== 'errors')
    : []
  const metrics = [...named.filter((metric) => metric === 'errors'), ...own.slice(0, METRICS_SHOWN)]
  const isFitted = output.terminal && !wide
  const columns: Column[] = [...columnsOf(hasAgents, metrics, wide), ...(isFitted ? [] : [whyNotColumn])]
  const cellsOf = (row: Row): string[] => columns.map((column) => String(column[1](row) ?? '-'))
  const expendable = [...firstToGo, ...metrics.toReversed(), ...lastToGo].filter((one) => one !== sort?.toUpperCase())
  const head = columns.map(([heading]) => heading)
  output.table({ head, rows: rows.map(cellsOf), empty, ...(isFitted && { expendable }) })
  if (isFitted)
    output.line(reasonLines(rows).flatMap((line) => wrap(line, output.columns - widthOf(output.siteOption))))
}

const whyNotColumn: Column = ['WHY NOT', whyNot]
const firstToGo = ['FDS', 'PID', 'STALL', 'LAG', 'LOAD']
const lastToGo = ['VERSION', 'UP', 'RESTARTS', 'MEMORY', 'CPU', 'SLOT', 'CURRENT', 'HOST']

/** The column WHY NOT for a terminal: each reason once, after the processes that have it. */
function reasonLines(rows: readonly Row[]): string[] {
  return [...groupBy(rows, whyNot)].flatMap(([reason, some]) =>
    reason === '' ? [] : `${briefList(some.map(({ name }) => name))}: ${reason}`,
  )
}

/** Prints the result of `keeper discover`. */
export function printPeers({ output }: Context, peers: readonly ProcessView__Output[], empty: string): void {
  const head = ['INSTANCE', 'ROLE', 'STATE', 'SLOT', 'LOAD']
  const isAdvertised = peers.some(({ weight, metadata }) => weight !== undefined || Object.keys(metadata).length > 0)
  const pairs = (map: Record<string, string>): string => labelText(map) || '-'
  const rows = peers.map((live) => {
    const cells = [live.name, live.role, stateCell(live), slotCell(live) ?? '-', loadCell(live) ?? '-']
    const advertised = isAdvertised ? [String(live.weight ?? '-'), pairs(live.metadata)] : []
    return [...cells, pairs(live.addresses), ...advertised]
  })
  if (output.json) for (const one of peers) output.value(jsonOf(one))
  else output.line(table([...head, 'ADDRESSES', ...(isAdvertised ? ['WEIGHT', 'METADATA'] : [])], rows, empty))
}

interface Options {
  sort?: keyof typeof orders
  wide?: boolean
  all?: boolean
}

export function psCommand(): Command {
  return new Command('ps')
    .description('List processes with their state, health and resource usage, and whether they run the live configs')
    .argument('[target]', `${targetHelp}; default: all`)
    .addOption(new Option('--sort <by>', 'sort by this column, highest first').choices(Object.keys(orders)))
    .option('--wide', 'add the columns PID and LABELS, and show all columns even if the terminal is too narrow')
    .option('--all', 'also list fenced processes, whose name a newer process has taken')
    .addHelpText(
      'after',
      '\nCURRENT counts the configs that a process runs at their live revision: 2/3 means that one is behind.\n\nExamples:\n  keeper ps\n  keeper ps cluster=push --wide\n  keeper ps push/room --sort cpu\n  keeper ps zone=bj --output json',
    )
    .action(
      withContext<Options, [string | undefined]>(
        async (context, [target = ''], options) => {
          const { sort, all = false } = options
          const rows = await rowsOf(context, target, all)
          if (sort) rows.sort((a, b) => orders[sort](b) - orders[sort](a))
          printProcesses(context, rows, target === '' ? 'no processes' : `no process matches ${target}`, options)
          return target !== '' && rows.length === 0 ? ExitCode.failed : ExitCode.done
        },
        { atSites: { heading: 'PROCESSES', keepsEqualRows: true } },
      ),
    )
}

/** The sort keys. An unknown value sorts last. */
const orders: Readonly<Record<'cpu' | 'memory' | 'lag' | 'stall' | 'load', (row: Row) => number>> = {
  cpu: (row) => usageOf(row)?.cpu ?? -1,
  memory: (row) => Number(usageOf(row)?.rssBytes ?? -1),
  lag: ({ used }) => used?.lagUs ?? -1,
  stall: ({ used }) => used?.stallUs ?? -1,
  load: ({ live }) => live?.load ?? 0,
}

async function rowsOf(context: Context, target: string, withFenced: boolean): Promise<Row[]> {
  const { processes, membersWithoutUsage, unreachableMembers, oldSinceMs } = await listProcesses(context, {
    target,
    withAgentUsage: true,
    orOld: true,
  })
  warnIfStale(context.output, oldSinceMs)
  for (const member of membersWithoutUsage)
    context.output.error(`${member} did not answer: what its processes use is unknown`)
  // Agents are listed only if a target selects them. `keeper host list` shows them.
  const listed = processes.filter(({ role }) => role !== AGENT_ROLE || target !== '')
  return listed.flatMap(({ role, name, session, fenced, life, usage, placement, health, status }) => {
    const row: Row = {
      role,
      name,
      session: session && !unreachableMembers.includes(session.member) ? session : undefined,
      live: life ?? undefined,
      used: usage ?? undefined,
      placed: placement ?? undefined,
      health: health ?? undefined,
      status: status ?? undefined,
    }
    return [...(life || placement ? [row] : []), ...(withFenced && fenced ? [{ role, name, session: fenced }] : [])]
  })
}

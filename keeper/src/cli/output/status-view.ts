/** The text of `keeper status`: problems, anything stopped or held, rollouts in progress, then the keeper itself. */

import type {
  AutomationView__Output,
  HeldName__Output,
  ListConfigsResponse__Output,
  MembersResponse__Output,
  ProcessEntry__Output,
  RolloutView__Output,
  SourceStatus__Output,
  StatusResponse__Output,
  UsageResponse__Output,
} from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { spokenDuration } from '../../base/duration-text.js'
import type { KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import type { ProblemReading } from '../../client/keeper-state.js'
import type { VersionGroup } from '../../model/versions.js'
import { counted } from './counted.js'
import { ago, type Output, paint, table, unbroken } from './output.js'
import { cut } from './path-change.js'
import { problemLines } from './problem-view.js'
import { rolloutLines } from './rollout-view.js'
import { mixedLines } from './versions-view.js'

/** The state of processes and automation. Reading it needs a leader. */
export interface Activity {
  /** Processes whose event loop lags. */
  readonly slow: readonly string[]
  /** A line for each drained host. */
  readonly drained: readonly string[]
  readonly versions: readonly VersionGroup[]
  /** Rollouts that run or are paused. */
  readonly rollouts: readonly RolloutView__Output[]
  readonly automation?: AutomationView__Output & {
    readonly profilingOff: UsageResponse__Output['profilingOff'] | undefined
  }
}

export const noActivity: Activity = { slow: [], drained: [], versions: [], rollouts: [] }

/** The answers of one cluster. */
export interface StatusReading extends ProblemReading {
  readonly status: StatusResponse__Output
  readonly listed: ListConfigsResponse__Output | KeeperError
  readonly members: MembersResponse__Output | undefined
  readonly activity: Activity
  /** Only a terminal asks for them. Undefined if the call has failed. */
  readonly processes: readonly ProcessEntry__Output[] | undefined
  readonly namespace: string
  /** The client has a token or a certificate, so an access file may limit the answers. */
  readonly hasCredentials: boolean
}

export const hasLeader = ({ noLeaderSinceMs }: StatusResponse__Output): boolean => noLeaderSinceMs === '0'

export const lacksLeader = ({ status, problems }: StatusReading): boolean =>
  !hasLeader(status) || problems.some(({ kind }) => kind === 'no-leader')

/** The lines between the headline and the table of configs. Scripts read the piped form, so it must not change. */
export function statusLines(
  output: Output,
  reading: StatusReading,
  { all = false, verbose = false }: { readonly all?: boolean; readonly verbose?: boolean },
): string[] {
  const { status, activity } = reading
  return [
    ...firstLines(output, status, activity, reading, all),
    ...(output.terminal && !verbose ? briefKeeperLines(reading) : keeperLines(output, status)),
    ...(output.terminal && verbose ? keepersUp(reading) : []),
    ...sourceLines(output, status),
  ]
}

/** The lines that need attention, and an empty one after them. None when all is well. */
export function firstLines(
  output: Output,
  status: StatusResponse__Output,
  activity: Activity = noActivity,
  found: ProblemReading = { problems: [] },
  all = false,
): string[] {
  const rollouts = (state: string) =>
    activity.rollouts.filter((view) => view.state === state).flatMap((view) => rolloutLines(output, view))
  const lines = [
    ...problemLines(output, found, all),
    ...suspendedLines(output, status, activity),
    ...activity.drained.map((line) => paint(output, 'yellow', withLastPartUnbroken(output, line + output.siteOption))),
    ...mixedLines(output, activity.versions),
    ...rollouts('paused'),
    ...rollouts('running'),
  ]
  return lines.at(-1) ? [...lines, ''] : lines
}

const withLastPartUnbroken = (output: Output, line: string): string =>
  line.replace(/(?<= · )[^·]*$/, (command) => unbroken(output, command))

/**
 * One line for each thing that is paused, stopped, held or parked. The line shows its name, the time, the author, and
 * the command that resumes, starts, releases or approves it.
 */
function suspendedLines(
  output: Output,
  { stopped, held, parked }: StatusResponse__Output,
  { automation }: Activity,
): string[] {
  const now = Date.now()
  const row = (
    what: string,
    one: Pick<HeldName__Output, 'author' | 'reason' | 'wallMs'>,
    name: string,
    command: string,
  ) => [
    name,
    `${what} ${ago(Number(one.wallMs), now)} by ${one.author.replace(/ <.*/, '')}${one.reason ? `: ${cut(oneLine(one.reason))}` : ''}`,
    unbroken(output, command + output.siteOption),
  ]
  // For `push/room/room-7`, advise the short name `room-7`.
  const targetOf = ({ name }: HeldName__Output) => name.split('/')[2] ?? name
  const { pausedBy = '', pausedMs = '0', reason = '', profilingOff } = automation ?? {}
  const pause = { author: pausedBy, wallMs: pausedMs, reason }
  const rows = [
    // An empty `pausedBy` means that automation is not paused.
    ...(pausedBy === '' ? [] : [row('paused', pause, 'control', 'keeper control resume')]),
    ...(profilingOff ? [row('switched off', profilingOff, 'profiles', 'keeper profile on')] : []),
    ...stopped.map((one) => row('stopped', one, targetOf(one), `keeper start ${targetOf(one)}`)),
    ...held.map((one) => row(`held by ${one.action || 'rollback'}`, one, one.name, `keeper release ${one.name}`)),
    ...parked.map((one) => row(`parked ${one.action}`, one, one.name, `keeper approve ${one.name}`)),
  ]
  if (rows.length === 0) return []
  if (output.terminal)
    return [
      ...(held.length > 0
        ? ['Correct the files before you release a hold, because the next publish makes them live.']
        : []),
      ...rows.flatMap(([name, state, command]) => [paint(output, 'yellow', `${name}: ${state}`), `    ${command}`]),
    ]
  // The table only aligns the columns, so its empty heading is dropped.
  return table(['', '', ''], rows).slice(1)
}

function keepersUp({ members }: StatusReading): string[] {
  if (members?.oldSinceMs !== '0') return []
  const keepers = members.members
  return [`${keepers.filter(({ active }) => active).length} of ${counted(keepers.length, 'keeper')} up`]
}

/** The keeper that answers and its cluster, without Raft's counters and exact times. */
function briefKeeperLines(reading: StatusReading): string[] {
  const { status } = reading
  const { memberName, version, role, sessions, agents, zookeeper } = status
  const counts = [
    ...keepersUp(reading),
    `${counted(Math.max(0, sessions - agents), 'process')} connected`,
    ...(agents > 0 ? [counted(agents, 'agent')] : []),
    ...(zookeeper ? [counted(zookeeper.sessions, 'ZooKeeper session')] : []),
  ]
  const backupMs = Number(status.lastBackupMs)
  return [
    `keeper ${memberName} ${version} · ${role} · started ${ago(Number(status.startedUnixMs), Date.now())}`,
    counts.join(' · '),
    ...(zookeeper?.closed ?? []).map((text) => `  ${text}`),
    ...(backupMs > 0 ? [`last backup ${ago(backupMs, Date.now())}`] : []),
    ...(backupMs === 0 && Number(status.backupMaxAgeMs) > 0 ? ['no backup is recorded yet'] : []),
  ]
}

/** The state of the keeper that answers. */
const keeperLines = (output: Output, status: StatusResponse__Output): string[] => [
  `${paint(output, 'bold', `keeper ${status.memberName}`)} ${status.version} · ${status.role} of term ${status.term} · ${status.condition} · up since ${new Date(Number(status.startedUnixMs)).toISOString()}`,
  `cluster ${status.clusterId} epoch ${status.storeEpoch} · applied ${status.appliedIndex} flushed ${status.flushedIndex} · r${status.systemRevision} · ${sessionCounts(status)} · state ${status.stateHash}`,
  ...backupLines(status),
  ...(status.zookeeper ? [zooKeeperLine(status.zookeeper), ...status.zookeeper.closed.map((text) => `  ${text}`)] : []),
]

/** The last backup. A keeper that expects none says nothing about its lack. */
function backupLines(status: StatusResponse__Output): string[] {
  const [lastMs, maxAgeMs] = [Number(status.lastBackupMs), Number(status.backupMaxAgeMs)]
  const limit = maxAgeMs > 0 ? ` · a problem after ${spokenDuration(maxAgeMs)}` : ''
  if (lastMs > 0) return [`last backup ${ago(lastMs, Date.now())} · ${new Date(lastMs).toISOString()}${limit}`]
  return maxAgeMs > 0 ? [`no backup is recorded${limit}`] : []
}

function sessionCounts({ sessions, sessionsHere, agents, agentsHere }: StatusResponse__Output): string {
  const ofAgents = agents > 0 ? ` · ${counted(agents, 'agent')}` : ''
  return `${Math.max(0, sessions - agents)} processes, ${Math.max(0, sessionsHere - agentsHere)} of them here${ofAgents}`
}

const zooKeeperLine = ({ sessions, nodes, bytes, zxid }: NonNullable<StatusResponse__Output['zookeeper']>): string =>
  `zookeeper · ${sessions} sessions · ${nodes} nodes · ${bytes} bytes · zxid 0x${BigInt(zxid).toString(16)}`

/** Sources with their problems. */
function sourceLines(output: Output, status: StatusResponse__Output): string[] {
  const warn = (text: string) => paint(output, 'yellow', text)
  const unowned = status.unowned.length > 0 ? [warn(`no source publishes: ${briefList(status.unowned)}`)] : []
  return [...status.sources.flatMap((source) => sourceLine(output, source)), ...unowned]
}

function sourceLine(output: Output, source: SourceStatus__Output): string[] {
  const owns = source.prefixes.map(({ prefix }) => `${prefix}/`).join(' ')
  const commit = source.gitCommit ? ` · commit ${source.gitCommit.slice(0, 12)}` : ''
  const watches = source.directory ? ` · watches ${source.directory}` : ''
  const notes = [
    source.lastError && paint(output, 'red', `  refused: ${source.lastError}`),
    source.waitsFor && `  stands by: ${source.waitsFor}`,
    source.pending &&
      paint(output, 'yellow', `  parked: ${unbroken(output, `keeper pending ${source.pending}${output.siteOption}`)}`),
    source.held.length > 0 && paint(output, 'yellow', `  its change waits for a release: ${briefList(source.held)}`),
    source.drift.length > 0 && `  live differs from its last publish: ${briefList(source.drift)}`,
  ]
  const configs = output.terminal ? counted(source.configs, 'config') : `${source.configs} configs`
  const head = `source ${source.source} · ${configs}${owns ? ` · owns ${owns}` : ''}${commit}${watches}`
  return [head, ...notes.filter((note) => typeof note === 'string' && note !== '').map(String)]
}

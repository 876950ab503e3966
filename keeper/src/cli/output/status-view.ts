/** The text of `keeper status`: what is wrong, what stands still, what is under way, then the keeper itself. */

import type {
  AutomationView__Output,
  HeldName__Output,
  RolloutView__Output,
  SourceStatus__Output,
  Status__Output,
  StatusResponse__Output,
  UsageResponse__Output,
} from '@keeper/proto'
import { errorKinds, isErrorCode } from '../../base/errors.js'
import { few } from '../../base/few.js'
import { oneLine } from '../../base/one-line.js'
import { ago, type Output, paint, table } from './output.js'
import { cut } from './published.js'
import { rolloutLines } from './rollout-view.js'

/** What the features report about processes. It needs a leader. */
export interface Activity {
  /** Processes whose event loop is late. */
  readonly slow: readonly string[]
  /** A line for each role and host that does not run as it should. */
  readonly deploy: readonly string[]
  /** Rollouts that run or are paused. */
  readonly rollouts: readonly RolloutView__Output[]
  readonly automation?: AutomationView__Output & {
    readonly profilingOff: UsageResponse__Output['profilingOff'] | undefined
  }
}

export const noActivity: Activity = { slow: [], deploy: [], rollouts: [] }

/** All lines above the table of configs. */
export const statusLines = (output: Output, status: StatusResponse__Output, activity: Activity): string[] => [
  ...firstLines(output, status, activity),
  ...keeperLines(output, status),
  ...sourceLines(output, status),
]

/** The lines that need attention, and an empty one after them. None when all is well. */
export function firstLines(output: Output, status: StatusResponse__Output, activity: Activity = noActivity): string[] {
  const rollouts = (state: string) =>
    activity.rollouts.filter((view) => view.state === state).flatMap((view) => rolloutLines(output, view))
  const lines = [
    ...keeperTroubles(output, status),
    ...processTroubles(output, activity),
    ...standstills(output, status, activity),
    ...rollouts('paused'),
    ...rollouts('running'),
  ]
  return lines.length > 0 ? [...lines, ''] : []
}

/** What is wrong with keepers and sources, the worst first. */
function keeperTroubles(output: Output, status: StatusResponse__Output): string[] {
  const red = (text: string) => paint(output, 'red', text)
  const since = Number(status.noLeaderSinceMs)
  const silent = status.waitsFor.length > 0 ? `: ${status.waitsFor.join(', ')} not heard` : ''
  const lost = `no leader since ${new Date(since).toISOString()} (${ago(since, Date.now())})${silent}`
  return [
    ...(since > 0
      ? [
          red(lost),
          '  nothing can be changed until most keepers run: start those that do not. What follows may be old.',
        ]
      : []),
    ...status.warnings.map(red),
    ...status.alarms.map((alarm) => red(`alarm ${alarm}: ${alarmMeaning(alarm)}`)),
    ...status.disagreements.flatMap((one) => disagreement(output, one)),
    ...status.sources.flatMap(({ source, lastError }) => (lastError ? [red(`${source} refused: ${lastError}`)] : [])),
  ]
}

const processTroubles = (output: Output, { automation, slow, deploy }: Activity): string[] => [
  ...handlerLines(output, automation),
  ...(slow.length > 0 ? [paint(output, 'yellow', `slow: ${few(slow)} · keeper ps --sort lag`)] : []),
  ...deploy.map((line) => paint(output, 'red', line)),
]

/** Handlers in trouble. */
function handlerLines(output: Output, automation: AutomationView__Output | undefined): string[] {
  const now = Date.now()
  return (automation?.troubles ?? []).map((trouble) => {
    const failed =
      trouble.failures > 0 ? ` failed ${trouble.failures === 1 ? 'once' : `${trouble.failures} times`}` : ' waits'
    const seconds = Math.ceil((Number(trouble.nextMs) - now) / 1_000)
    const next = seconds > 0 ? ` · again in ${seconds} s` : ''
    return `${paint(output, 'red', 'handler')} ${trouble.role}: ${trouble.event}${failed}: ${oneLine(trouble.reason)}${next}`
  })
}

/** What people or guards stopped: name, since when and by whom, and the command that lets it go on. */
function standstills(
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
    command,
  ]
  // `push/room/room-7` is started by its own name
  const targetOf = ({ name }: HeldName__Output) => name.split('/')[2] ?? name
  const { pausedBy = '', pausedMs = '0', reason = '', profilingOff } = automation ?? {}
  const pause = { author: pausedBy, wallMs: pausedMs, reason }
  const rows = [
    ...(pausedBy === '' ? [] : [row('paused', pause, 'control', 'keeper control resume')]),
    ...(profilingOff ? [row('switched off', profilingOff, 'profiles', 'keeper profile on')] : []),
    ...stopped.map((one) => row('stopped', one, targetOf(one), `keeper start ${targetOf(one)}`)),
    ...held.map((one) => row(`held by ${one.action || 'rollback'}`, one, one.name, `keeper release ${one.name}`)),
    ...parked.map((one) => row(`parked ${one.action}`, one, one.name, `keeper approve ${one.name}`)),
  ]
  if (rows.length === 0) return []
  const [, ...lines] = table(['', '', ''], rows).split('\n')
  return lines.map((line) => paint(output, 'yellow', line))
}

/** Options that differ between the keepers, and the way to correct them. */
const disagreement = (output: Output, { code, message }: Status__Output): string[] => [
  `${paint(output, 'red', 'not started alike')} · ${message} (${code})`,
  ...(isErrorCode(code) ? [`  ${errorKinds[code].fix}`] : []),
]

/** The state of the keeper that answers. */
const keeperLines = (output: Output, status: StatusResponse__Output): string[] => [
  `${paint(output, 'bold', `keeper ${status.memberName}`)} ${status.version} · ${status.role} of term ${status.term} · ${status.condition} · up since ${new Date(Number(status.startedUnixMs)).toISOString()}`,
  `cluster ${status.clusterId} epoch ${status.storeEpoch} · applied ${status.appliedIndex} flushed ${status.flushedIndex} · r${status.systemRevision} · ${status.sessions} processes, ${status.sessionsHere} of them here · state ${status.stateHash}`,
  ...(status.zookeeper ? [zooKeeperLine(status.zookeeper)] : []),
]

const zooKeeperLine = ({ sessions, nodes, bytes, zxid }: NonNullable<StatusResponse__Output['zookeeper']>): string =>
  `zookeeper · ${sessions} sessions · ${nodes} nodes · ${bytes} bytes · zxid 0x${BigInt(zxid).toString(16)}`

/** Sources with their problems. */
function sourceLines(output: Output, status: StatusResponse__Output): string[] {
  const warn = (text: string) => paint(output, 'yellow', text)
  const unowned = status.unowned.length > 0 ? [warn(`no source publishes: ${few(status.unowned)}`)] : []
  return [...status.sources.flatMap((source) => sourceLine(output, source)), ...unowned]
}

function sourceLine(output: Output, source: SourceStatus__Output): string[] {
  const owns = source.prefixes.map(({ prefix }) => `${prefix}/`).join(' ')
  const commit = source.gitCommit ? ` · commit ${source.gitCommit.slice(0, 12)}` : ''
  const watches = source.directory ? ` · watches ${source.directory}` : ''
  const notes = [
    source.lastError && paint(output, 'red', `  refused: ${source.lastError}`),
    source.waitsFor && `  stands by: ${source.waitsFor}`,
    source.pending && paint(output, 'yellow', `  parked: keeper pending ${source.pending}`),
    source.held.length > 0 && paint(output, 'yellow', `  its change waits for a release: ${few(source.held)}`),
    source.drift.length > 0 && `  live is not as it last published: ${few(source.drift)}`,
  ]
  const head = `source ${source.source} · ${source.configs} configs${owns ? ` · owns ${owns}` : ''}${commit}${watches}`
  return [head, ...notes.filter((note) => typeof note === 'string' && note !== '').map(String)]
}

const alarmMeanings: Readonly<Record<string, string>> = {
  quota: 'the store is full: delete keys and compact',
  'disk-low': 'the disk of this member is almost full',
  'cluster-disk-low': 'the disk of the leader, or of too many members, is almost full',
}

/** A newer keeper may know more alarms than this command. */
const alarmMeaning = (alarm: string): string => alarmMeanings[alarm] ?? 'writes that grow the store are refused'

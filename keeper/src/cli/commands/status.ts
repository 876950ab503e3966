import type {
  AutomationView__Output,
  HeldName__Output,
  ListConfigsResponse__Output,
  SourceStatus__Output,
  Status__Output,
  StatusResponse__Output,
  UsageResponse__Output,
} from '@keeper/proto'
import { Command } from 'commander'
import { asKeeperError, ExitCode, errorKinds, isErrorCode, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { withContext } from '../client/context.js'
import { configTable } from '../output/config-table.js'
import { ago, type Output, paint, table } from '../output/output.js'
import { plain } from '../output/plain.js'
import { cut } from '../output/published.js'
import { rolloutLines } from '../output/rollout-view.js'
import { deployTroubles } from './host.js'
import { rolloutsUnderWay } from './rollout.js'

/** `keeper status`: what a keeper is and holds, and how far its processes are. */
export function statusCommand(): Command {
  return new Command('status')
    .description('what this keeper is, what it holds, and how far its processes are')
    .option('--all', 'list every config, also of many')
    .addHelpText('after', '\nExamples:\n  keeper status\n  keeper status --output json')
    .action(
      withContext<{ all?: boolean }, []>(async ({ client, output, namespace }, _, { all = false }) => {
        const status = await client.call<StatusResponse__Output>('cluster', 'Status', { namespace })
        const isLost = status.noLeaderSinceMs !== '0'
        const [listed, control, usage] = await Promise.all([
          client
            .call<ListConfigsResponse__Output>('configs', 'List', { namespace, orOld: true })
            .catch((thrown: unknown) => asKeeperError(thrown)),
          // An older keeper does not know the question.
          isLost
            ? undefined
            : client.call<AutomationView__Output>('operations', 'Automation', { namespace }).catch(() => undefined),
          isLost
            ? undefined
            : client.call<UsageResponse__Output>('telemetry', 'Usage', { namespace }).catch(() => undefined),
        ])
        if (listed instanceof KeeperError) return tellAlone(output, status, listed)
        const slow = (usage?.processes ?? []).filter((one) => one.slow).map(({ role, name }) => `${role}/${name}`)
        const automation = control && { ...control, profilingOff: usage?.profilingOff }
        const deploy = isLost ? [] : await deployTroubles({ client, namespace })
        if (!output.json) for (const line of deploy) output.line(paint(output, 'red', line))
        const rollouts = isLost ? [] : await rolloutsUnderWay({ client, namespace })
        if (output.json)
          output.value(
            plain({ ...status, configs: listed.configs, slow, deploy, rollouts, ...(automation && { automation }) }),
          )
        else printStatus(output, status, configTable(listed.configs, all), { automation, slow })
        if (!output.json) for (const view of rollouts) output.line(`\n${rolloutLines(output, view).join('\n')}`)
        return isLost ? ExitCode.failed : ExitCode.done
      }),
    )
}

type Automation = AutomationView__Output & { readonly profilingOff?: UsageResponse__Output['profilingOff'] | undefined }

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

/** Without a leader, prints the state of the keeper that answers, then rethrows the error. */
function tellAlone(output: Output, status: StatusResponse__Output, why: KeeperError): never {
  if (output.json) output.value(plain(status))
  else {
    printSelf(output, status)
  }
  throw why
}

function printStatus(
  output: Output,
  status: StatusResponse__Output,
  configs: string,
  { automation, slow }: { readonly automation: AutomationView__Output | undefined; readonly slow: readonly string[] },
): void {
  printSelf(output, status, automation)
  if (slow.length > 0) output.line(paint(output, 'yellow', `slow: ${some(slow)} · keeper ps --sort lag`))
  output.line('')
  output.line(configs)
}

/** What comes first: what is wrong, then what stands still. */
export const firstLines = (
  output: Output,
  status: StatusResponse__Output,
  automation?: AutomationView__Output,
): string[] => [
  ...troubles(output, status),
  ...handlerLines(output, automation),
  ...standstills(output, status, automation),
]

/** The state of the keeper that answers. */
function printSelf(output: Output, status: StatusResponse__Output, automation?: AutomationView__Output): void {
  for (const line of firstLines(output, status, automation)) output.line(line)
  output.line(
    `${paint(output, 'bold', `keeper ${status.memberName}`)} ${status.version} · ${status.role} of term ${status.term} · ${status.condition} · up since ${new Date(Number(status.startedUnixMs)).toISOString()}`,
  )
  output.line(
    `cluster ${status.clusterId} epoch ${status.storeEpoch} · applied ${status.appliedIndex} flushed ${status.flushedIndex} · r${status.systemRevision} · ${status.sessions} processes, ${status.sessionsHere} of them here · state ${status.stateHash}`,
  )
  if (status.zookeeper) {
    const { sessions, nodes, bytes, zxid } = status.zookeeper
    output.line(
      `zookeeper · ${sessions} sessions · ${nodes} nodes · ${bytes} bytes · zxid 0x${BigInt(zxid).toString(16)}`,
    )
  }
  for (const line of sourceLines(output, status)) output.line(line)
}

/** What is wrong, the worst first. */
function troubles(output: Output, status: StatusResponse__Output): string[] {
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

/** What people or guards stopped: name, since when and by whom, and the command that lets it go on. */
function standstills(
  output: Output,
  { stopped, held, parked }: StatusResponse__Output,
  automation: Automation | undefined,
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
  return [...lines.map((line) => paint(output, 'yellow', line)), '']
}

/** Options that differ between the keepers, and the way to correct them. */
const disagreement = (output: Output, { code, message }: Status__Output): string[] => [
  `${paint(output, 'red', 'not started alike')} · ${message} (${code})`,
  ...(isErrorCode(code) ? [`  ${errorKinds[code].fix}`] : []),
]

/** Sources with their problems. */
function sourceLines(output: Output, status: StatusResponse__Output): string[] {
  const warn = (text: string) => paint(output, 'yellow', text)
  const unowned = status.unowned.length > 0 ? [warn(`no source publishes: ${some(status.unowned)}`)] : []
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
    source.held.length > 0 && paint(output, 'yellow', `  its change waits for a release: ${some(source.held)}`),
    source.drift.length > 0 && `  live is not as it last published: ${some(source.drift)}`,
  ]
  const head = `source ${source.source} · ${source.configs} configs${owns ? ` · owns ${owns}` : ''}${commit}${watches}`
  return [head, ...notes.filter((note) => typeof note === 'string' && note !== '').map(String)]
}

const some = (names: readonly string[]): string =>
  names.length > 5 ? `${names.slice(0, 5).join(', ')} and ${names.length - 5} more` : names.join(', ')

const alarmMeanings: Readonly<Record<string, string>> = {
  quota: 'the store is full: delete keys and compact',
  'disk-low': 'the disk of this member is almost full',
  'cluster-disk-low': 'the disk of the leader, or of too many members, is almost full',
}

/** A newer keeper may know more alarms than this command. */
const alarmMeaning = (alarm: string): string => alarmMeanings[alarm] ?? 'writes that grow the store are refused'

import type { MembersResponse__Output } from '@keeper/proto'
import { Command } from 'commander'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { hostsIfKnown, listProcesses, membersIfKnown } from '../../client/fleet.js'
import { isSound, readProblems, readStatus } from '../../client/keeper-state.js'
import type { ProblemKind } from '../../model/records/problem.js'
import { isMixed, versionGroups } from '../../model/versions.js'
import { type Context, withContext } from '../context.js'
import { printConfigs } from '../output/config-table.js'
import { type Output, paint } from '../output/output.js'
import { plain } from '../output/plain.js'
import { headlineText, sitesHeadline, statusHeadline } from '../output/status-headline.js'
import {
  type Activity,
  hasLeader,
  lacksLeader,
  noActivity,
  type StatusReading,
  statusLines,
} from '../output/status-view.js'
import { wrapping } from '../output/wrapping.js'
import type { Several } from '../sites/several.js'
import { drainedLines } from './host.js'
import { rolloutsInProgress } from './rollout.js'

interface StatusOptions {
  readonly all?: boolean
  readonly check?: boolean
  readonly verbose?: boolean
}

export function statusCommand(): Command {
  return new Command('status')
    .description('Show the current problems, the state of this keeper, its configs, and how many processes run them')
    .option('--all', 'list every config and every problem, however many there are')
    .option('--check', 'exit with 1 if there is a problem')
    .option('--verbose', 'on a terminal, show Raft’s counters; piped output always has them')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper status\n  keeper status --verbose\n  keeper status --site all\n  keeper status --output json\n  keeper status --check && keeper apply config',
    )
    .action(
      withContext<StatusOptions, []>(
        (context, _, options) => (context.output.terminal ? showOnTerminal : showStatus)(context, options),
        { atSites: (several, _, options) => showSites(several, options) },
      ),
    )
}

/** Prints the status. If the configs cannot be listed, it still prints the keeper's own state, and then throws. */
async function showStatus(context: Context, options: StatusOptions): Promise<number> {
  const { output } = context
  const reading = await readSoundKeeper(context)
  const { status, listed, activity, problems } = reading
  const configs = listed instanceof KeeperError ? undefined : listed.configs
  if (output.json) {
    const { drained, ...rest } = activity
    const ofAgents = problems.filter(({ kind }) => deployKinds.includes(kind))
    const deploy = [...ofAgents.map(({ title, detail }) => oneLine(`${title}: ${detail}`)), ...drained]
    output.value(plain({ ...status, configs, ...rest, mixedVersions: isMixed(rest.versions), deploy, problems }))
  } else printReading(output, reading, options)
  const outcome = outcomeOf(reading, options)
  if (outcome instanceof KeeperError) throw outcome
  return outcome
}

async function showOnTerminal(context: Context, options: StatusOptions): Promise<number> {
  const output = wrapping(context.output)
  const reading = await readSoundKeeper(context).catch(asKeeperError)
  output.line(headlineText(output, statusHeadline(reading)))
  printReading(output, reading, options)
  const outcome = outcomeOf(reading, options)
  if (!(outcome instanceof KeeperError)) return outcome
  // The program reports a bug itself, with its stack if asked.
  if (outcome.code === 'E_INTERNAL') throw outcome
  output.error([`keeper: ${outcome.message} (${outcome.code})`, `  ${outcome.kind.fix}`])
  return outcome.kind.exit
}

/** On a terminal it waits for every site, because the first line sums up all sites. */
async function showSites(several: Several, options: StatusOptions): Promise<number> {
  if (!several.output.terminal)
    return several.runAtEach((context) => showStatus(context, options), { heading: 'STATUS' })
  // These modules load gRPC, which `--help` does not need.
  const { siteOption } = await import('../sites/choosing.js')
  const { remediesOf } = await import('../sites/merging.js')
  const { exitCodeAtSite, worstOf } = await import('../sites/several.js')
  const sites = await Promise.all(
    several.choice.sites.map(async (site) => ({
      name: site.name,
      reading: await several.connect(site).then(readSoundKeeper).catch(asKeeperError),
    })),
  )
  const output = wrapping(several.output)
  output.line([headlineText(output, sitesHeadline(sites)), ''])
  const codes = sites.map(({ name, reading }) => {
    const headline = statusHeadline(reading)
    const atSite = { ...output, siteOption: siteOption({ name }) + output.siteOption }
    const isDetailed = headline.level !== 'OK' || options.all || options.verbose
    output.line(`${paint(output, 'bold', `site ${name}`)} · ${headlineText(atSite, headline)}`)
    if (isDetailed) printReading(atSite, reading, options)
    const outcome = outcomeOf(reading, options)
    if (outcome instanceof KeeperError)
      output.line([`  ${outcome.message} (${outcome.code})`, ...remediesOf([outcome])])
    if (isDetailed) output.line('')
    return outcome instanceof KeeperError ? exitCodeAtSite(outcome) : outcome
  })
  return worstOf(codes)
}

function printReading(output: Output, reading: StatusReading | KeeperError, options: StatusOptions): void {
  if (reading instanceof KeeperError) return
  if (output.terminal) output.line('')
  output.line(statusLines(output, reading, options))
  if (reading.listed instanceof KeeperError) return
  output.line('')
  printConfigs(output, reading.listed.configs, options.all ?? false)
}

/** The error of a failed call, or the exit code. A missing leader always fails, another problem only with `--check`. */
function outcomeOf(reading: StatusReading | KeeperError, { check }: StatusOptions): KeeperError | number {
  if (reading instanceof KeeperError) return reading
  if (reading.listed instanceof KeeperError) return reading.listed
  return lacksLeader(reading) || (check && reading.problems.length > 0) ? ExitCode.failed : ExitCode.done
}

/** Asks the keepers in turn until one has a leader and no trouble, because only such a keeper knows the state of the cluster. */
async function readSoundKeeper(context: Context): Promise<StatusReading> {
  const { client, namespace, connection } = context
  const hasCredentials = Boolean(connection?.token || connection?.tokenFile || connection?.tls?.cert)
  for (;;) {
    const status = await readStatus(context)
    const [listed, { members, activity }, found, processes] = await Promise.all([
      client.call('configs', 'List', { namespace, orOld: true }).catch(asKeeperError),
      hasLeader(status) ? readActivity(context) : { members: undefined, activity: noActivity },
      // A terminal gets the namespace with the other typed options.
      readProblems(context, status, !context.output.terminal),
      context.output.terminal && hasLeader(status)
        ? listProcesses(context, { target: '' }).catch(() => undefined)
        : undefined,
    ])
    const hasLostLeader = isSound(status) && found.problems.some(({ kind }) => kind === 'no-leader')
    if (!hasLostLeader || !(await client.passOver()))
      return { status, listed, members, activity, ...found, processes: processes?.processes, namespace, hasCredentials }
  }
}

/** The field `deploy` of the JSON has a line for each problem of these kinds. */
const deployKinds: readonly ProblemKind[] = ['brake', 'not-running', 'crashing', 'host-silent']

/** Reads automation state, slow processes, drained hosts, versions and rollouts. A part whose call fails is left out. */
async function readActivity(
  context: Context,
): Promise<{ members: MembersResponse__Output | undefined; activity: Activity }> {
  const { client, namespace } = context
  const [control, usage, fleet, members, rollouts] = await Promise.all([
    client.call('operations', 'Automation', { namespace }).catch(() => undefined),
    client.call('telemetry', 'Usage', { namespace }).catch(() => undefined),
    hostsIfKnown(context),
    membersIfKnown(context),
    rolloutsInProgress(context),
  ])
  const slow = (usage?.processes ?? []).filter((one) => one.slow).map(({ role, name }) => `${role}/${name}`)
  const activity = {
    slow,
    drained: drainedLines(fleet?.hosts ?? []),
    versions: versionGroups(members, fleet?.hosts),
    rollouts,
    ...(control && { automation: { ...control, profilingOff: usage?.profilingOff } }),
  }
  return { members, activity }
}

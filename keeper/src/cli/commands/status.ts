import type { ResponseOf, StatusResponse__Output } from '@keeper/proto'
import { Command } from 'commander'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import type { ProblemKind } from '../../model/records/problem.js'
import { isMixed, versionGroups } from '../../model/versions.js'
import { type Context, withContext } from '../client/context.js'
import { hostsIfKnown, membersIfKnown } from '../client/fleet.js'
import { isSound, readProblems, readStatus } from '../client/keeper-state.js'
import { printConfigs } from '../output/config-table.js'
import { plain } from '../output/plain.js'
import type { DescribedProblem } from '../output/problem-view.js'
import { type Activity, noActivity, statusLines } from '../output/status-view.js'
import { drainedLines } from './host.js'
import { rolloutsInProgress } from './rollout.js'

interface StatusOptions {
  readonly all?: boolean
  readonly check?: boolean
}

interface Reading {
  readonly status: StatusResponse__Output
  readonly listed: ResponseOf<'configs', 'List'> | KeeperError
  readonly activity: Activity
  readonly problems: DescribedProblem[]
}

/** `keeper status`: shows problems, the state of a keeper, and its configs. */
export function statusCommand(): Command {
  return new Command('status')
    .description('Show the current problems, the state of this keeper, its configs, and how many processes run them')
    .option('--all', 'list every config and every problem, however many there are')
    .option('--check', 'exit with 1 if there is a problem')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper status\n  keeper status --site all\n  keeper status --output json\n  keeper status --check && keeper apply config',
    )
    .action(
      withContext<StatusOptions, []>((context, _, options) => showStatus(context, options), {
        atSites: { heading: 'STATUS' },
      }),
    )
}

/** Prints the status. If the configs cannot be listed, it still prints the keeper's own state, and then throws. */
async function showStatus(context: Context, { all = false, check = false }: StatusOptions): Promise<number> {
  const { output } = context
  const { status, listed, activity, problems } = await readSoundKeeper(context)
  const configs = listed instanceof KeeperError ? undefined : listed.configs
  if (output.json) {
    const { drained, ...rest } = activity
    const ofAgents = problems.filter(({ kind }) => deployKinds.includes(kind))
    const deploy = [...ofAgents.map(({ title, detail }) => oneLine(`${title}: ${detail}`)), ...drained]
    output.value(plain({ ...status, configs, ...rest, mixedVersions: isMixed(rest.versions), deploy, problems }))
  } else {
    for (const line of statusLines(output, status, activity, problems, all)) output.line(line)
    if (configs) {
      output.line('')
      printConfigs(output, configs, all)
    }
  }
  if (listed instanceof KeeperError) throw listed
  // A missing leader always fails. Any other problem fails only with `--check`.
  const hasFailed = !hasLeader(status) || problems.some(({ kind }) => check || kind === 'no-leader')
  return hasFailed ? ExitCode.failed : ExitCode.done
}

/** Asks the keepers in turn until one has a leader and no trouble. Only such a one knows the state of the cluster. */
async function readSoundKeeper(context: Context): Promise<Reading> {
  const { client, namespace } = context
  for (;;) {
    const status = await readStatus(context)
    const [listed, activity, problems] = await Promise.all([
      client.call('configs', 'List', { namespace, orOld: true }).catch((thrown: unknown) => asKeeperError(thrown)),
      hasLeader(status) ? readActivity(context) : noActivity,
      readProblems(context, status),
    ])
    const hasLostLeader = isSound(status) && problems.some(({ kind }) => kind === 'no-leader')
    if (!hasLostLeader || !(await client.passOver())) return { status, listed, activity, problems }
  }
}

const hasLeader = ({ noLeaderSinceMs }: StatusResponse__Output): boolean => noLeaderSinceMs === '0'

/** The field `deploy` of the JSON has a line for each problem of these kinds. */
const deployKinds: readonly ProblemKind[] = ['brake', 'not-running', 'crashing', 'host-silent']

/**
 * Reads automation state, slow processes, drained hosts, versions and rollouts. A part whose call fails is left out,
 * because an older keeper does not know these calls.
 */
async function readActivity(context: Context): Promise<Activity> {
  const { client, namespace } = context
  const [control, usage, fleet, members, rollouts] = await Promise.all([
    client.call('operations', 'Automation', { namespace }).catch(() => undefined),
    client.call('telemetry', 'Usage', { namespace }).catch(() => undefined),
    hostsIfKnown(context),
    membersIfKnown(context),
    rolloutsInProgress(context),
  ])
  const slow = (usage?.processes ?? []).filter((one) => one.slow).map(({ role, name }) => `${role}/${name}`)
  return {
    slow,
    drained: drainedLines(fleet?.hosts ?? []),
    versions: versionGroups(members, fleet?.hosts),
    rollouts,
    ...(control && { automation: { ...control, profilingOff: usage?.profilingOff } }),
  }
}

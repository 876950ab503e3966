import type {
  AutomationView__Output,
  ListConfigsResponse__Output,
  StatusResponse__Output,
  UsageResponse__Output,
} from '@keeper/proto'
import { Command } from 'commander'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import { type Context, withContext } from '../client/context.js'
import { configTable } from '../output/config-table.js'
import { plain } from '../output/plain.js'
import { type Activity, noActivity, statusLines } from '../output/status-view.js'
import { deployTroubles } from './host.js'
import { rolloutsUnderWay } from './rollout.js'

/** `keeper status`: what a keeper is and holds, and how far its processes are. */
export function statusCommand(): Command {
  return new Command('status')
    .description('what this keeper is, what it holds, and how far its processes are')
    .option('--all', 'list every config, also of many')
    .addHelpText('after', '\nExamples:\n  keeper status\n  keeper status --output json')
    .action(withContext<{ all?: boolean }, []>((context, _, { all = false }) => showStatus(context, all)))
}

/** Prints the keeper's own state also when it cannot list the configs, and then throws that error. */
async function showStatus(context: Context, all: boolean): Promise<number> {
  const { client, output, namespace } = context
  const status = await client.call<StatusResponse__Output>('cluster', 'Status', { namespace })
  const hasLeader = status.noLeaderSinceMs === '0'
  const [listed, activity] = await Promise.all([
    client
      .call<ListConfigsResponse__Output>('configs', 'List', { namespace, orOld: true })
      .catch((thrown: unknown) => asKeeperError(thrown)),
    hasLeader ? readActivity(context) : noActivity,
  ])
  const configs = listed instanceof KeeperError ? undefined : listed.configs
  if (output.json) output.value(plain({ ...status, configs, ...activity }))
  else {
    for (const line of statusLines(output, status, activity)) output.line(line)
    if (configs) output.line(`\n${configTable(configs, all)}`)
  }
  if (listed instanceof KeeperError) throw listed
  return hasLeader ? ExitCode.done : ExitCode.failed
}

/** Leaves out each part that fails, because an older keeper does not know these calls. */
async function readActivity(context: Context): Promise<Activity> {
  const { client, namespace } = context
  const [control, usage, deploy, rollouts] = await Promise.all([
    client.call<AutomationView__Output>('operations', 'Automation', { namespace }).catch(() => undefined),
    client.call<UsageResponse__Output>('telemetry', 'Usage', { namespace }).catch(() => undefined),
    deployTroubles(context),
    rolloutsUnderWay(context),
  ])
  const slow = (usage?.processes ?? []).filter((one) => one.slow).map(({ role, name }) => `${role}/${name}`)
  return { slow, deploy, rollouts, ...(control && { automation: { ...control, profilingOff: usage?.profilingOff } }) }
}

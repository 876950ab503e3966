import { Command } from 'commander'
import { limits } from '../../base/limits.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { withContext } from '../client/context.js'
import { listProcesses } from '../client/processes.js'
import { ago, table } from '../output/output.js'
import { plain } from '../output/plain.js'

/** A connected process that sends no heartbeat for this long counts as busy: its event loop is blocked. */
const busyAfterMs = 2 * limits.heartbeatIntervalMs

const stateOf = ({ fenced, connected, silentMs }: { fenced: boolean; connected: boolean; silentMs: string }): string =>
  fenced ? 'fenced' : connected ? (Number(silentMs) > busyAfterMs ? 'busy' : 'connected') : 'away'

interface InstanceOptions {
  cluster?: string
  role?: string
}

/** `keeper instances`: a hidden command whose output stays as in earlier releases. `keeper ps` replaces it. */
export function instancesCommand(): Command {
  return new Command('instances')
    .description('List the registered processes; `keeper ps` replaces this command')
    .option('--cluster <name>', 'only processes of this cluster')
    .option('--role <name>', 'only processes of this role: room, or push/room')
    .addHelpText('after', '\nExamples:\n  keeper instances\n  keeper instances --role room --output json')
    .action(
      withContext<InstanceOptions, []>(async (context, _args, { cluster, role }) => {
        const { output } = context
        const target = [cluster && `cluster=${cluster}`, role && `role=${role}`].filter(Boolean).join(',')
        const { processes, unreachableMembers } = await listProcesses(context, { target, sessionsOnly: true })
        const instances = [
          ...processes.flatMap(({ session }) => session ?? []),
          ...processes.flatMap(({ fenced }) => fenced ?? []),
        ]
        if (output.json) {
          for (const instance of instances) output.value(plain(instance))
          return 0
        }
        const now = Date.now()
        // `keeper host list` shows the agents.
        const shown = instances.filter(
          ({ identity }) => target !== '' || `${identity?.cluster}/${identity?.role}` !== AGENT_ROLE,
        )
        const rows = shown.map(({ identity, ...instance }) => [
          identity?.instance ?? '',
          identity?.cluster ?? '',
          identity?.role ?? '',
          unreachableMembers.includes(instance.member) ? `unknown (${instance.member})` : stateOf(instance),
          `${instance.configsCurrent}/${instance.configs}`,
          ago(Number(instance.startedUnixMs), now),
          `${identity?.host ?? ''}:${identity?.pid ?? 0}`,
          Object.entries(identity?.labels ?? {})
            .map(([label, value]) => `${label}=${value}`)
            .join(','),
        ])
        output.line(
          table(
            ['INSTANCE', 'CLUSTER', 'ROLE', 'STATE', 'CURRENT', 'SINCE', 'HOST:PID', 'LABELS'],
            rows,
            'no processes',
          ),
        )
        return 0
      }),
    )
}

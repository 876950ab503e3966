import type { HostsResponse__Output, HostView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { membersIfKnown } from '../../client/fleet.js'
import { authorOf } from '../../client/git/author.js'
import { drainState } from '../../model/drain.js'
import { labelText } from '../../model/selector.js'
import { versionGroups } from '../../model/versions.js'
import { type Context, withContext } from '../context.js'
import { parseDuration } from '../input/arguments.js'
import { ago, paint } from '../output/output.js'
import { warnIfStale } from '../output/stale.js'
import { noteIfMixed, versionText } from '../output/versions-view.js'
import { waitForDrain } from '../waiting/actions.js'

interface Options {
  reason: string
  wait?: boolean
  timeout?: string
}

const removeDescription = 'Remove a host whose agent is gone, and replace its processes at once, except those with data'

export const hostCommand = (): Command =>
  new Command('host')
    .description('List, drain, resume or remove the hosts that have an agent')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper host list\n  keeper host drain h7 --reason "new kernel"\n  keeper host resume h7',
    )
    .addCommand(
      new Command('list')
        .description('List each host with its state, processes, labels and the version of its agent')
        .addHelpText('after', '\nExamples:\n  keeper host list')
        .action(withContext<object, []>(list, { atSites: { heading: 'HOSTS', keepsEqualRows: true } })),
    )
    .addCommand(
      changeCommand(
        'drain',
        'Move a host’s processes to other hosts, within each role’s `away` budget. Fails if processes with data still run there',
        'takes no processes until `keeper host resume`',
      )
        .option(
          '--wait',
          'wait until the host is empty and the moved processes are up; exit code 5 if one fails, and 6 in doubt (default)',
        )
        .option('--no-wait', 'return at once; the keepers continue')
        .option('--timeout <duration>', 'stop waiting after this time, with exit code 6'),
    )
    .addCommand(changeCommand('resume', 'Let a drained host run processes again', 'takes processes again'))
    .addCommand(changeCommand('remove', removeDescription, 'is removed'))

const changeCommand = (verb: string, description: string, result: string): Command =>
  new Command(verb)
    .description(description)
    .argument('<host>', 'the --name of its agent')
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText('after', `\nExamples:\n  keeper host ${verb} h7 --reason "new disks"`)
    .action(
      withContext<Options, [string]>(async (context, [name], { reason, wait, timeout }) => {
        const { client, namespace, output } = context
        const timeoutMs = timeout === undefined ? undefined : parseDuration('--timeout', timeout)
        // The API and the JSON output call a removal `forget`.
        const action = verb === 'remove' ? 'forget' : verb
        const request = { namespace, name, action, reason, author: await authorOf() }
        const { processes, verdictRevision } = await client.call('deploy', 'ChangeHost', request)
        if (output.json) output.value({ host: name, action, processes })
        else output.line(`${name} ${result}`)
        if (verb !== 'drain' || wait === false) return ExitCode.done
        return waitForDrain(context, { target: name, revision: verdictRevision, timeoutMs })
      }),
    )

const drainedText = (host: HostView__Output): string =>
  host.drainedBy &&
  oneLine(
    `${drainState(host)} ${ago(Number(host.drainedMs), Date.now())} by ${host.drainedBy}${host.drainedReason && `: ${host.drainedReason}`}`,
  )

/** Describes the safety brake, which stops Keeper from replacing processes in doubtful cases such as a mass outage. */
const brakeText = ({ brake, brakeMs }: HostsResponse__Output): string =>
  `the brake went on ${ago(Number(brakeMs), Date.now())}: ${brake}, so nothing is replaced · keeper control lift-brakes`

async function list(context: Context): Promise<undefined> {
  const { client, namespace, output } = context
  const answer = await client.call('deploy', 'Hosts', { namespace, orOld: true })
  warnIfStale(output, answer.oldSinceMs)
  if (output.json) {
    for (const host of answer.hosts)
      output.value({ ...host, sinceMs: Number(host.sinceMs), drainedMs: Number(host.drainedMs) })
    return
  }
  if (answer.brake) output.line(paint(output, 'red', brakeText(answer)))
  const rows = answer.hosts.map((host) => [
    host.name,
    host.state,
    ago(Number(host.sinceMs), Date.now()),
    // Without a quorum, no report of a process arrives.
    `${Number(answer.oldSinceMs) > 0 ? '?' : host.up}/${host.processes}`,
    labelText(host.labels) || '-',
    drainedText(host) || '-',
    versionText(host.version),
  ])
  // Scripts read the columns by their place, so a new one goes last.
  const head = ['HOST', 'STATE', 'SINCE', 'UP', 'LABELS', 'NOTE', 'VERSION']
  output.table({ head, rows, empty: 'no hosts: start `keeper agent` on one' })
  noteIfMixed(output, versionGroups(await membersIfKnown(context), answer.hosts))
}

export function drainedLines(hosts: readonly HostView__Output[]): string[] {
  return hosts
    .filter(({ drainedBy }) => drainedBy)
    .map((host) => `host ${host.name}: ${drainedText(host)} · keeper host resume ${host.name}`)
}

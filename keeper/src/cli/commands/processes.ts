import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { type Context, withContext } from '../client/context.js'
import { untilRestarted } from '../client/restarting.js'
import { untilStopped } from '../client/stopping.js'
import { parseDuration, parseLabelOption, targetHelp } from '../input/arguments.js'
import { authorOf } from '../input/author.js'
import { confirmed } from '../input/confirm.js'
import { printPeers } from './ps.js'

interface WaitOptions {
  reason: string
  yes?: boolean
  wait?: boolean
  timeout?: string
}

interface StopOptions extends WaitOptions {
  now?: boolean
  timeout: string
}

const counted = ({ length }: readonly string[]): string => `${length} ${length === 1 ? 'process' : 'processes'}`

async function stop(context: Context, [target]: [string], options: StopOptions): Promise<number> {
  const { client, namespace, output } = context
  const timeoutMs = parseDuration('--timeout', options.timeout)
  const { reason, now: atOnce = false } = options
  const request = { namespace, target, stopped: true, reason, atOnce, author: await authorOf() }
  const ask = (dryRun: boolean) => client.call('operations', 'SetStopped', { ...request, dryRun })
  // A dry run counts the processes first, because stopping more than one needs a confirmation.
  const { length } = (await ask(true)).processes
  if (length > 1 && !(await confirmed(`Stop ${length} processes (${target})?`, options.yes))) return ExitCode.failed
  const answer = await ask(false)
  const { processes, revision } = answer
  if (output.json) output.value({ target, stopped: true, processes, revision: Number(revision) })
  else output.line(`${target} stops · ${counted(processes)}`)
  const code = options.wait ? await untilStopped(context, answer, timeoutMs) : ExitCode.done
  if (code !== ExitCode.done || output.json) return code
  const until = `until \`keeper start ${target}\``
  output.line(options.wait ? `${target} is stopped ${until}` : `the stop lasts ${until}; --wait waits for the end`)
  return code
}

async function start(context: Context, [target]: [string], { reason }: { reason: string }): Promise<number> {
  const { client, namespace, output } = context
  const request = { namespace, target, stopped: false, reason, author: await authorOf() }
  const { processes, revision } = await client.call('operations', 'SetStopped', request)
  if (output.json) output.value({ target, stopped: false, processes, revision: Number(revision) })
  else output.line(`${target} may run · ${counted(processes)}`)
  return ExitCode.done
}

export function stopCommand(): Command {
  return new Command('stop')
    .description('Drain and stop processes, and keep them stopped until `keeper start`')
    .argument('<target>', targetHelp)
    .option('--now', 'stop without draining')
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .option('--yes', 'skip the confirmation for more than one process')
    .option('--wait', 'wait until the processes have ended; exit with 1 if that cannot be known')
    .option('--no-wait', 'return at once; the keepers continue (default)')
    .option('--timeout <duration>', 'with --wait: stop waiting after this time, with exit code 6', '10m')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper stop room-7 --reason "its disk is failing"\n  keeper stop push/saver --yes\n  keeper stop db-0 --wait   # before you copy its data folder',
    )
    .action(withContext<StopOptions, [string]>(stop))
}

export function startCommand(): Command {
  return new Command('start')
    .description('Let stopped processes run again')
    .argument('<target>', targetHelp)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText('after', '\nExamples:\n  keeper start room-7\n  keeper start push/saver')
    .action(withContext<{ reason: string }, [string]>(start))
}

export const restartCommand = (): Command =>
  new Command('restart')
    .description('Drain and restart processes that agents run, within each role’s `away` budget. A job runs at once')
    .argument('<target>', targetHelp)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .option('--yes', 'skip the confirmation for more than one process')
    .option('--wait', 'wait until the processes have restarted and are healthy (default)')
    .option('--no-wait', 'return at once; the keepers continue')
    .option('--timeout <duration>', 'stop waiting after this time, with exit code 6')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper restart room-7\n  keeper restart push/room --yes --reason "new libssl"\n\nA process without a data folder moves to another host if that spreads its role by place.apart.',
    )
    .action(withContext<WaitOptions, [string]>(restart))

async function restart(context: Context, [target]: [string], options: WaitOptions): Promise<number> {
  const { client, namespace, output } = context
  const timeoutMs = options.timeout === undefined ? undefined : parseDuration('--timeout', options.timeout)
  const request = { namespace, target, reason: options.reason, author: await authorOf() }
  const ask = (dryRun: boolean) => client.call('deploy', 'Restart', { ...request, dryRun })
  const { length } = (await ask(true)).processes
  if (length > 1 && !(await confirmed(`Restart ${length} processes (${target})?`, options.yes))) return ExitCode.failed
  const { processes } = await ask(false)
  if (output.json) output.value({ target, processes })
  else output.line(`${target} restarts · ${counted(processes)}`)
  if (options.wait === false) return ExitCode.done
  const code = await untilRestarted(context, target, new Set(processes), timeoutMs)
  if (code === ExitCode.done && !output.json) output.line(`${target} has restarted`)
  return code
}

interface DiscoverOptions {
  key?: string
  count?: string
  strategy?: string
  near?: string
  except?: string
}

export function discoverCommand(): Command {
  return new Command('discover')
    .description('List the instances of a role that a client would pick')
    .argument('<role>', 'a role, such as push/room')
    .option('--key <key>', 'pick by this key: the same key gives the same instances')
    .option('--count <number>', 'how many instances; default: all active ones, or one with --key')
    .option('--strategy <name>', 'use this custom strategy instead of the built-in one')
    .option('--near <labels>', 'prefer instances with these labels, such as zone=bj')
    .option('--except <labels>', 'exclude instances with these labels')
    .addHelpText(
      'after',
      '\nWith TLS, name the key of --cert in KEEPER_KEY.\n\nExamples:\n  keeper discover push/room\n  keeper discover push/room --key user-4711 --count 3',
    )
    .action(
      withContext<DiscoverOptions, [string]>(async (context, [role], options) => {
        const { client, namespace } = context
        const { key = '', strategy = '', near, except } = options
        const { processes } = await client.call('operations', 'Discover', {
          namespace,
          role,
          key,
          strategy,
          count: countOf(options),
          near: near === undefined ? {} : parseLabelOption('--near', near),
          except: except === undefined ? {} : parseLabelOption('--except', except),
        })
        printPeers(context, processes, `nobody of ${role} may be picked`)
        return processes.length === 0 ? ExitCode.failed : ExitCode.done
      }),
    )
}

/** How many instances to ask for. 0 means all active ones. */
function countOf({ count, key }: DiscoverOptions): number {
  if (count === undefined) return key === undefined ? 0 : 1
  if (!/^[1-9]\d{0,5}$/.test(count))
    throw new KeeperError('E_INVALID_ARGUMENT', `--count: expected a whole number of at least 1, got "${count}"`)
  return Number(count)
}

import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { type Context, withContext } from '../client/context.js'
import { untilRestarted } from '../client/restarting.js'
import { parseDuration, parseLabelOption } from '../input/arguments.js'
import { authorOf } from '../input/author.js'
import { confirmed } from '../input/confirm.js'
import { printPeers, psCommand, targetHelp } from './ps.js'

/** `keeper ps`, `stop`, `start`, `restart` and `discover`: processes and what they do for their roles. */
export const processCommands = (): Command[] => [
  psCommand(),
  stopCommand(),
  startCommand(),
  restartCommand(),
  discoverCommand(),
]

interface StopOptions {
  reason: string
  now?: boolean
  yes?: boolean
}

async function setStopped(context: Context, target: string, stopped: boolean, options: StopOptions) {
  const { client, namespace, output } = context
  const request = { namespace, target, stopped, reason: options.reason, atOnce: options.now === true }
  const ask = (dryRun: boolean, author: string) =>
    client.call('operations', 'SetStopped', { ...request, author, dryRun })
  const author = await authorOf()
  const { processes } = await ask(true, author)
  if (
    stopped &&
    processes.length > 1 &&
    !(await confirmed(`Stop ${processes.length} processes (${target})?`, options.yes))
  )
    return ExitCode.failed
  const { revision } = await ask(false, author)
  if (output.json) output.value({ target, stopped, processes, revision: Number(revision) })
  else {
    output.line(
      `${target} ${stopped ? 'is stopped' : 'may run'} · ${processes.length} ${processes.length === 1 ? 'process' : 'processes'}`,
    )
    if (stopped) output.line(`it stays so until \`keeper start ${target}\``)
  }
  return ExitCode.done
}

function stopCommand(): Command {
  return new Command('stop')
    .description('drain processes, stop them, and keep them stopped until `keeper start`')
    .argument('<target>', targetHelp)
    .option('--now', 'without draining')
    .option('--reason <text>', 'why, for others', '')
    .option('--yes', 'do not ask, also for more than one process')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper stop room-7 --reason "its disk is failing"\n  keeper stop push/saver --yes',
    )
    .action(
      withContext<StopOptions, [string]>((context, [target], options) => setStopped(context, target, true, options)),
    )
}

function startCommand(): Command {
  return new Command('start')
    .description('let stopped processes run again')
    .argument('<target>', targetHelp)
    .option('--reason <text>', 'why, for others', '')
    .addHelpText('after', '\nExamples:\n  keeper start room-7\n  keeper start push/saver')
    .action(
      withContext<StopOptions, [string]>((context, [target], options) => setStopped(context, target, false, options)),
    )
}

interface RestartOptions extends StopOptions {
  wait: boolean
  timeout?: string
}

const restartCommand = (): Command =>
  new Command('restart')
    .description('drain and restart processes that agents run, within `away`; a job runs at once')
    .argument('<target>', targetHelp)
    .option('--reason <text>', 'why, for others', '')
    .option('--yes', 'do not ask, also for more than one process')
    .option('--no-wait', 'end at once; the keepers go on')
    .option('--timeout <duration>', 'give up waiting after this time, with exit code 6')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper restart room-7\n  keeper restart push/room --yes --reason "new libssl"',
    )
    .action(withContext<RestartOptions, [string]>(restart))

async function restart(context: Context, [target]: [string], options: RestartOptions): Promise<number> {
  const { client, namespace, output } = context
  const timeoutMs = options.timeout === undefined ? undefined : parseDuration('--timeout', options.timeout)
  const request = { namespace, target, reason: options.reason, author: await authorOf() }
  const ask = (dryRun: boolean) => client.call('deploy', 'Restart', { ...request, dryRun })
  const { length } = (await ask(true)).processes
  if (length > 1 && !(await confirmed(`Restart ${length} processes (${target})?`, options.yes))) return ExitCode.failed
  const { processes } = await ask(false)
  if (output.json) output.value({ target, processes })
  else output.line(`${target} restarts · ${processes.length} ${processes.length === 1 ? 'process' : 'processes'}`)
  if (!options.wait) return ExitCode.done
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

function discoverCommand(): Command {
  return new Command('discover')
    .description('the instances of a role that a process would pick')
    .argument('<role>', 'cluster/role, e.g. push/room')
    .option('--key <key>', 'the same key gives the same instances')
    .option('--count <number>', 'how many; default: all that are active, or one with --key')
    .option('--strategy <name>', 'one of your own, in place of the built-in choice')
    .option('--near <labels>', 'those with these labels first, e.g. zone=bj')
    .option('--except <labels>', 'none with these labels')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper discover push/room\n  keeper discover push/room --key user-4711 --count 3',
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

function countOf({ count, key }: DiscoverOptions): number {
  if (count === undefined) return key === undefined ? 0 : 1
  if (!/^[1-9]\d{0,5}$/.test(count))
    throw new KeeperError('E_INVALID_ARGUMENT', `--count: expected a whole number from 1 on, got "${count}"`)
  return Number(count)
}

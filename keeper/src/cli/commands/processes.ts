import type { RestartRequest, RestartResponse__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { shellWord } from '../../base/safe-text.js'
import { authorOf } from '../../client/git/author.js'
import type { ClientContext } from '../../client/types.js'
import { type Context, withContext } from '../context.js'
import { COUNT_MAX, parseDuration, parseLabelOption, parseWhole, targetHelp } from '../input/arguments.js'
import { confirmed } from '../input/confirm.js'
import { refuseWaveOptions, skipOption, type WaveOptions, watchOption } from '../input/waves.js'
import { counted } from '../output/counted.js'
import type { Several } from '../sites/several.js'
import { waitForAction, waitForStop } from '../waiting/actions.js'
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

async function askStop({ client, namespace }: ClientContext, target: string, options: StopOptions, dryRun: boolean) {
  const { reason, now: atOnce = false } = options
  const request = { namespace, target, stopped: true, reason, atOnce, author: await authorOf(), dryRun }
  return client.call('operations', 'SetStopped', request)
}

async function stop(context: Context, [target]: [string], options: StopOptions): Promise<number> {
  const { output } = context
  const timeoutMs = parseDuration('--timeout', options.timeout)
  // A dry run counts the processes first, because stopping more than one needs a confirmation.
  const { length } = (await askStop(context, target, options, true)).processes
  if (length > 1 && !(await confirmed(`Stop ${length} processes (${target})?`, options.yes))) return ExitCode.failed
  const answer = await askStop(context, target, options, false)
  const { processes, revision } = answer
  if (output.json) output.value({ target, stopped: true, processes, revision: Number(revision) })
  else output.line(`${target} stops · ${counted(processes.length, 'process')}`)
  const code = options.wait ? await waitForStop(context, answer, timeoutMs) : ExitCode.done
  if (code !== ExitCode.done || output.json) return code
  const until = `until \`keeper start ${shellWord(target)}${output.siteOption}\``
  output.line(options.wait ? `${target} is stopped ${until}` : `the stop lasts ${until}; --wait waits for the end`)
  return code
}

async function stopAtSites(several: Several, [target]: [string], options: StopOptions): Promise<number> {
  const { actEverywhere, confirmCounts, countAtEach } = await import('../sites/acting.js')
  const counts = await countAtEach(several, async (one) => (await askStop(one, target, options, true)).processes)
  if (!(await confirmCounts('Stop', target, counts, options.yes))) return ExitCode.failed
  const command = `stop ${shellWord(target)}${options.now ? ' --now' : ''}${options.wait ? ' --wait' : ''}`
  const run = (context: Context): Promise<number> => stop(context, [target], { ...options, yes: true })
  return actEverywhere(several, { command, target: `process of ${target}`, run }, counts)
}

async function startAtSites(several: Several, [target]: [string], options: { reason: string }): Promise<number> {
  const { actEverywhere } = await import('../sites/acting.js')
  const run = (context: Context): Promise<number> => start(context, [target], options)
  return actEverywhere(several, { command: `start ${shellWord(target)}`, target: `process of ${target}`, run })
}

async function start(context: Context, [target]: [string], { reason }: { reason: string }): Promise<number> {
  const { client, namespace, output } = context
  const request = { namespace, target, stopped: false, reason, author: await authorOf() }
  const { processes, revision } = await client.call('operations', 'SetStopped', request)
  if (output.json) output.value({ target, stopped: false, processes, revision: Number(revision) })
  else output.line(`${target} may run · ${counted(processes.length, 'process')}`)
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
      '\nExamples:\n  keeper stop room-7 --reason "its disk is failing"\n  keeper stop push/saver --yes\n  keeper stop push/saver --site all\n  keeper stop db-0 --wait   # before you copy its data folder',
    )
    .action(withContext<StopOptions, [string]>(stop, { atSites: stopAtSites }))
}

export function startCommand(): Command {
  return new Command('start')
    .description('Let stopped processes run again')
    .argument('<target>', targetHelp)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper start room-7\n  keeper start push/saver\n  keeper start push/saver --site all',
    )
    .action(withContext<{ reason: string }, [string]>(start, { atSites: startAtSites }))
}

export const restartCommand = (): Command =>
  new Command('restart')
    .description('Drain and restart processes that agents run, within each role’s `away` budget. A job runs at once')
    .argument('<target>', targetHelp)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .option('--yes', 'skip the confirmation for more than one process')
    .option(
      '--wait',
      'wait until the processes have restarted and are healthy; exit code 5 if one fails, and 6 in doubt (default)',
    )
    .option('--no-wait', 'return at once; the keepers continue')
    .option('--timeout <duration>', 'stop waiting after this time, with exit code 6')
    .addOption(skipOption())
    .addOption(watchOption())
    .addHelpText(
      'after',
      '\nExamples:\n  keeper restart room-7\n  keeper restart push/room --yes --reason "new libssl"\n  keeper restart push/room --site all --watch 2m    # wave by wave\n\nA process without a data folder moves to another host if that spreads its role by place.apart.',
    )
    .action(withContext<WaitOptions & WaveOptions, [string]>(restartAtOne, { atSites: restartAtSites }))

async function askRestart(
  { client, namespace }: ClientContext,
  target: string,
  { reason }: WaitOptions,
  how: Pick<RestartRequest, 'dryRun' | 'watchMs'>,
): Promise<RestartResponse__Output> {
  return client.call('deploy', 'Restart', { namespace, target, reason, author: await authorOf(), ...how })
}

function restartAtOne(context: Context, [target]: [string], options: WaitOptions & WaveOptions): Promise<number> {
  refuseWaveOptions(options)
  return restart(context, target, options)
}

async function restartAtSites(several: Several, [target]: [string], options: WaitOptions): Promise<number> {
  const { restartInWaves } = await import('../sites/restart.js')
  const dryRun = async (context: ClientContext): Promise<string[]> =>
    (await askRestart(context, target, options, { dryRun: true })).processes
  const run = (context: Context, watchMs: number): Promise<number> =>
    restart(context, target, { ...options, yes: true }, { watchMs, silentMs: limits.waveSilentMs })
  return restartInWaves(several, { target, dryRun, run }, options)
}

async function restart(
  context: Context,
  target: string,
  options: WaitOptions,
  wave?: { readonly watchMs: number; readonly silentMs: number },
): Promise<number> {
  const { output } = context
  const timeoutMs = options.timeout === undefined ? undefined : parseDuration('--timeout', options.timeout)
  const { length } = (await askRestart(context, target, options, { dryRun: true })).processes
  if (length > 1 && !(await confirmed(`Restart ${length} processes (${target})?`, options.yes))) return ExitCode.failed
  const { processes, verdictRevision } = await askRestart(context, target, options, { watchMs: wave?.watchMs ?? 0 })
  if (output.json) output.value({ target, processes })
  else output.line(`${target} restarts · ${counted(processes.length, 'process')}`)
  if (options.wait === false) return ExitCode.done
  const code = await waitForAction(context, 'restart', {
    target,
    revision: verdictRevision,
    timeoutMs: timeoutMs && timeoutMs + (wave?.watchMs ?? 0),
    ...wave,
  })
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
  return parseWhole('--count', count, 1, COUNT_MAX)
}

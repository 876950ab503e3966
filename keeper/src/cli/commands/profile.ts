import type { KeptProfileRequest, ProfileResponse__Output } from '@keeper/proto'
import { Command, Option } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type Context, withContext } from '../client/context.js'
import { parseRevision, targetHelp } from '../input/arguments.js'
import { authorOf } from '../input/author.js'
import { confirmed } from '../input/confirm.js'
import { printProfiles } from '../profile/print-profiles.js'
import { printStacks } from '../profile/print-stacks.js'

interface Options {
  seconds: string
  before?: string
  out?: string
  heap?: boolean
  goroutine?: boolean
  mutex?: boolean
  stack?: boolean
  id?: string
  yes?: boolean
}

/** `keeper profile`: shows in which functions processes spend their time. */
export function profileCommand(): Command {
  return new Command('profile')
    .description('Show the functions in which the three busiest processes spend their time; restarts nothing')
    .argument('<target>', targetHelp)
    .option('--seconds <number>', 'how long to sample', '10')
    .option('--before <rev>', 'compare with profiles that keepers took before this revision, e.g. r43')
    .addOption(new Option('--heap', 'show which functions allocate memory that stays in use').conflicts('before'))
    .addOption(new Option('--goroutine', 'Go: show the stacks of the goroutines').conflicts(['before', 'heap']))
    .addOption(
      new Option('--mutex', 'Go: show which functions cause mutex contention').conflicts([
        'before',
        'heap',
        'goroutine',
      ]),
    )
    .addOption(
      new Option(
        '--stack',
        'show the current stack of a hung process; Node needs deploy.stacks or KEEPER_STACKS=on',
      ).conflicts(['before', 'heap', 'goroutine', 'mutex', 'out', 'seconds']),
    )
    .addOption(
      new Option('--id <id>', 'show a stored profile, such as one that `keeper status` names').conflicts([
        'heap',
        'goroutine',
        'mutex',
        'stack',
        'seconds',
      ]),
    )
    .option('--yes', 'take a heap profile even if it pauses a process for more than 100 ms')
    .option('-o, --out <file>', 'write a pprof file, or a flame graph if the name ends in .html')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper profile push/room\n  keeper profile push/room --before r43     # what became more expensive since r43\n  keeper profile push/room --heap           # what leaks\n  keeper profile room-7 --stack             # where it hangs\n  keeper profile room-7 --goroutine         # what the goroutines of a Go process wait for\n  keeper profile room-7 --seconds 30 -o room.html\n  keeper profile push/room -o room.pb.gz && go tool pprof -top room.pb.gz\n  keeper profile off --reason "load test"\n  keeper profile on',
    )
    .action(withContext<Options, [string]>(run))
    .addCommand(switchCommand('off', 'Disable profiling everywhere, until `keeper profile on`'))
    .addCommand(switchCommand('on', 'Enable profiling again'))
}

/**
 * Profiles the target. Asks the user before a profile that would pause a process for long. Throws E_INVALID_ARGUMENT.
 */
async function take(context: Context, target: string, options: Options): Promise<ProfileResponse__Output | undefined> {
  const { client, namespace, output } = context
  const { seconds, before, heap = false, yes = false } = options
  if (!/^[1-9]\d?$/.test(seconds) || Number(seconds) > limits.profileSecondsMax)
    throw new KeeperError(
      'E_INVALID_ARGUMENT',
      `--seconds: expected 1 to ${limits.profileSecondsMax}, got "${seconds}"`,
    )
  const { revision: beforeRevision = 0 } = parseRevision(before)
  if (before !== undefined && beforeRevision === 0)
    throw new KeeperError('E_INVALID_ARGUMENT', `--before: expected a revision such as r43, got "${before}"`)
  if (options.id !== undefined)
    return await fetchStoredProfile(context, { id: options.id, beforeRevision, withPprof: options.out !== undefined })
  output.progress(options.goroutine ? `profiling ${target}` : `profiling ${target} for ${seconds} s`)
  const kind = options.goroutine
    ? 'PROFILE_KIND_GOROUTINE'
    : options.mutex
      ? 'PROFILE_KIND_MUTEX'
      : 'PROFILE_KIND_UNSPECIFIED'
  const wanted = { heap, allowLongPause: yes, withPprof: options.out !== undefined, kind } as const
  const request = { namespace, target, seconds: Number(seconds), beforeRevision, ...wanted }
  let answer: ProfileResponse__Output | undefined
  for await (const one of await client.watch('telemetry', 'Profile', request)) answer = one
  // `longPause` marks a process that was not profiled, because that would have paused it for too long.
  const large = answer?.profiles.find(({ longPause }) => longPause)
  if (large && !yes && (await confirmed(`${large.instance}: ${large.error}. Take it?`, false)))
    return await take(context, target, { ...options, yes: true })
  return answer
}

/** Fetches a stored profile, in the shape of a new one. Rejects with E_NOT_FOUND. */
async function fetchStoredProfile(
  { client, namespace, output }: Context,
  request: KeptProfileRequest,
): Promise<ProfileResponse__Output> {
  const { info, profile, pprof, before, unreachableMembers } = await client.call('telemetry', 'KeptProfile', {
    namespace,
    ...request,
  })
  const { instance = '', wallMs = 0 } = info ?? {}
  if (!output.json) output.line(`${instance}, taken at ${new Date(Number(wallMs)).toISOString()}`)
  return {
    processes: 1,
    profiles: [{ instance, id: '', profile, pprof, error: '', longPause: false }],
    before,
    unreachableMembers,
  }
}

async function run(context: Context, [target]: [string], options: Options): Promise<number> {
  const { output } = context
  if (options.stack) return await printStacks(context, target)
  const answer = await take(context, target, options)
  if (!answer || answer.processes === 0) {
    output.error(`no process matches ${target}: \`keeper ps\` lists processes, and --stack reaches one that hangs`)
    return ExitCode.failed
  }
  for (const member of answer.unreachableMembers)
    output.error(`${member} did not answer: its profiles from before are missing`)
  const code = await printProfiles(context, target, answer, options)
  if (output.terminal)
    for (const { instance, id } of answer.profiles) if (id) output.line(`${instance}: kept, --id ${id}`)
  return code
}

function switchCommand(name: 'off' | 'on', description: string): Command {
  return new Command(name)
    .description(description)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText('after', `\nExamples:\n  keeper profile ${name}`)
    .action(
      withContext<{ reason: string }, []>(async ({ client, namespace, output }, _args, { reason }) => {
        const off = name === 'off'
        await client.call('telemetry', 'SetProfiling', { namespace, off, reason, author: await authorOf() })
        if (output.json) output.value({ profiling: !off })
        else output.line(off ? 'profiles are off until `keeper profile on`' : 'profiles are on')
        return ExitCode.done
      }),
    )
}

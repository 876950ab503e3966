import { Command, Option } from 'commander'
import { asKeeperError, ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { parseTimeRange } from '../../base/times.js'
import { authorOf } from '../../client/git/author.js'
import { type Context, withContext } from '../context.js'
import { parseRevision, parseWhole, targetHelp } from '../input/arguments.js'
import { fetchMerged, fetchStored, type ProfileQuery, takeProfiles } from '../profile/fetch-profiles.js'
import { printKept, printProfiles } from '../profile/print-profiles.js'
import { printStacks } from '../profile/print-stacks.js'

interface Options {
  seconds: string
  before?: string
  since?: string
  until?: string
  list?: boolean
  out?: string
  heap?: boolean
  goroutine?: boolean
  mutex?: boolean
  stack?: boolean
  id?: string
  yes?: boolean
}

const kinds = ['heap', 'goroutine', 'mutex']
const ofThePast = ['since', 'until', 'list']

const examples = `
Examples:
  keeper profile push/room
  keeper profile push/room --before r43               # what became more expensive since r43
  keeper profile push/room --heap --before r43        # what leaks
  keeper profile push/room --goroutine --since 1h     # where goroutines piled up, also if it is over
  keeper profile push/room --since 2h --until 1h      # where the time went then
  keeper profile push/room --list
  keeper profile room-7 --stack                       # where it hangs
  keeper profile room-7 --seconds 30 -o room.html
  keeper profile push/room -o room.pb.gz && go tool pprof -top room.pb.gz
  keeper profile off --reason "load test"
  keeper profile on`

export function profileCommand(): Command {
  return new Command('profile')
    .description('Show the functions in which the three worst processes spend their time; restarts nothing')
    .argument('<target>', targetHelp)
    .option('--seconds <number>', 'how long to sample', '10')
    .option('--before <rev>', 'compare with profiles that keepers took before this revision, e.g. r43')
    .option('--heap', 'show which functions allocate memory that stays in use')
    .addOption(new Option('--goroutine', 'Go: show the stacks of the goroutines').conflicts('heap'))
    .addOption(
      new Option('--mutex', 'Go: show which functions cause mutex contention').conflicts(['heap', 'goroutine']),
    )
    .addOption(
      new Option(
        '--since <time>',
        'merge the kept profiles from this time on: 2h (ago), 14:05, 2026-03-01T14:05Z',
      ).conflicts('seconds'),
    )
    .addOption(
      new Option(
        '--until <time>',
        'merge the kept profiles up to this time; alone, those of the hour before it',
      ).conflicts('seconds'),
    )
    .addOption(new Option('--list', 'list the kept profiles').conflicts(['before', 'out', 'seconds']))
    .addOption(
      new Option(
        '--stack',
        'show the current stack of a hung process; Node needs deploy.stacks or KEEPER_STACKS=on',
      ).conflicts(['before', 'out', 'seconds', ...kinds, ...ofThePast]),
    )
    .addOption(
      new Option('--id <id>', 'show a stored profile, such as one that `keeper status` names').conflicts([
        'stack',
        'seconds',
        ...kinds,
        ...ofThePast,
      ]),
    )
    .option('--yes', 'take a heap profile even if it pauses a process for more than 100 ms')
    .option('-o, --out <file>', 'write a pprof file, or a flame graph if the name ends in .html')
    .addHelpText('after', examples)
    .action(withContext<Options, [string]>(run))
    .addCommand(switchCommand('off', 'Disable profiling everywhere, until `keeper profile on`'))
    .addCommand(switchCommand('on', 'Enable profiling again'))
}

/** Throws E_INVALID_ARGUMENT. */
function queryOf(target: string, { before, out, heap, goroutine, mutex }: Options): ProfileQuery {
  const { revision: beforeRevision = 0 } = parseRevision(before)
  if (before !== undefined && beforeRevision === 0)
    throw invalidArgument(`--before: expected a revision such as r43, got "${before}"`)
  const kind = heap ? 'HEAP' : goroutine ? 'GOROUTINE' : mutex ? 'MUTEX' : 'UNSPECIFIED'
  return { target, kind: `PROFILE_KIND_${kind}`, beforeRevision, withPprof: out !== undefined }
}

const secondsOf = ({ seconds }: Options): number => parseWhole('--seconds', seconds, 1, limits.profileSecondsMax)

function withHint(thrown: unknown): never {
  const { code, message, details } = asKeeperError(thrown)
  if (code !== 'E_PERMISSION') throw thrown
  throw new KeeperError(code, `${message}. With --since 1h it shows kept profiles, which needs only read`, details)
}

async function run(context: Context, [target]: [string], options: Options): Promise<number> {
  const { id, since, until, out, yes = false } = options
  if (options.stack) return await printStacks(context, target)
  const query = queryOf(target, options)
  const { sinceMs, untilMs } = parseTimeRange(options, Date.now(), '--')
  // On the wire, 0 is an open end.
  const range = { sinceMs, untilMs: until === undefined ? 0 : untilMs }
  if (options.list) return await printKept(context, { target, kind: query.kind, ...range })
  const fetched =
    id !== undefined
      ? await fetchStored(context, query, id)
      : since !== undefined || until !== undefined
        ? await fetchMerged(context, query, {
            ...range,
            sinceMs: since ? sinceMs : Math.max(0, untilMs - limits.seriesMs),
          })
        : await takeProfiles(context, query, secondsOf(options), yes).catch(withHint)
  return fetched ? await printProfiles(context, query, fetched, out) : ExitCode.failed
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

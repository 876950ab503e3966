import { randomBytes } from 'node:crypto'
import type {
  CommandAnswer__Output,
  CommandUpdate__Output,
  CommandView__Output,
  RunCommandRequest,
} from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { safeJson } from '../../base/safe-text.js'
import { type Context, withContext } from '../client/context.js'
import { exact } from '../client/exact.js'
import { following } from '../client/repeating.js'
import { parseDuration } from '../input/arguments.js'
import { authorOf } from '../input/author.js'
import { ago, paint, table } from '../output/output.js'
import { targetHelp } from './ps.js'

interface Options {
  atOnce?: string
  timeout: string
  id?: string
}

/** `keeper cmd`: a command for processes, and the answer of each. */
export function cmdCommand(): Command {
  return new Command('cmd')
    .description('run a command in processes that serve it by `onCommand`, and show what each answers')
    .argument('<target>', targetHelp)
    .argument('<name>', 'of the command; `keeper cmd list` names them')
    .argument('[json]', 'its arguments')
    .option('--at-once <number>', 'how many processes run it at a time; default: all')
    .option('--timeout <duration>', 'for each process, without progress', '30s')
    .option('--id <id>', 'sent again with the same id, it asks only those that have not answered `done`')
    .addHelpText(
      'after',
      '\nThe keepers go on with it when this program ends.\n\nExamples:\n  keeper cmd push/room reflush \'{"slot": 1}\' --at-once 20\n  keeper cmd room-7 dump-heap --timeout 5m\n  keeper cmd list\n  keeper cmd cancel 3f9a',
    )
    .action(withContext<Options, [string, string, string | undefined]>(run))
    .addCommand(listCommand())
    .addCommand(cancelCommand())
}

async function run(
  context: Context,
  [target, name, json = '']: [string, string, string | undefined],
  options: Options,
) {
  const { output, namespace, signal } = context
  const request = {
    namespace,
    id: options.id ?? randomBytes(6).toString('hex'),
    target,
    name,
    argsJson: checkedJson(json),
    atOnce: wholeOf('--at-once', options.atOnce),
    timeoutMs: parseDuration('--timeout', options.timeout),
    author: await authorOf(),
    attempt: randomBytes(6).toString('hex'),
  }
  let last: CommandView__Output | undefined
  for await (const { command, answers } of updates(context, exact<RunCommandRequest>()(request))) {
    last = command ?? last
    for (const answer of answers) if (answer.state !== 'running') print(context, answer)
    if (last && last.endedMs === '0') output.progress(progressText(last, answers))
  }
  if (signal.aborted || !last) {
    output.error(`the keepers go on with it: keeper cmd cancel ${request.id}`)
    return ExitCode.failed
  }
  return summary(context, last)
}

/** Goes on at another keeper when one dies: the id and the attempt make it the same call. */
async function* updates(context: Context, request: RunCommandRequest): AsyncGenerator<CommandUpdate__Output> {
  const told = new Set<string>()
  const mayWait = (silentMs: number) => silentMs < PATIENCE_MS
  for await (const update of following(context, 'operations', 'Run', () => request, mayWait)) {
    const isNew = ({ instance, state }: CommandAnswer__Output) => state === 'running' || !told.has(instance)
    const answers = update.answers.filter(isNew)
    for (const { instance, state } of answers) if (state !== 'running') told.add(instance)
    yield { ...update, answers }
    if (update.ended) return
  }
}

/** How long no keeper may answer. */
const PATIENCE_MS = 15_000

function print({ output }: Context, answer: CommandAnswer__Output): void {
  const { instance, state, reason, resultJson } = answer
  if (output.json) {
    const result = resultJson === '' ? {} : { result: JSON.parse(resultJson) }
    output.value({ instance, state, ...(reason !== '' && { reason }), ...result })
  } else
    output.line(
      `${instance}  ${paint(output, state === 'done' ? 'green' : 'red', state)}  ${reason || safeJson(resultJson)}`.trimEnd(),
    )
}

function progressText(view: CommandView__Output, answers: readonly CommandAnswer__Output[]): string {
  const running = answers.filter(({ state }) => state === 'running')
  const [first] = running
  const share = first ? ` · ${first.instance} ${Math.round(first.progress / 10)} % ${first.reason}` : ''
  return `${endedOf(view)} of ${view.targets} answered${share}`
}

const endedOf = ({ done, failed, refused, unknown }: CommandView__Output): number => done + failed + refused + unknown

function summary({ output }: Context, view: CommandView__Output): number {
  const { targets, done, failed, refused, unknown, target } = view
  if (targets === 0) {
    output.error(`nobody is ${target}: \`keeper ps\` lists processes`)
    return ExitCode.failed
  }
  if (!output.json) {
    const rest = Object.entries({ failed, refused, unknown }).flatMap(([word, count]) =>
      count > 0 ? [`${count} ${word}`] : [],
    )
    output.line(`${done} of ${targets} done${rest.length > 0 ? ` · ${rest.join(' · ')}` : ''}`)
  }
  if (failed + refused > 0) return ExitCode.rejected
  return unknown > 0 ? ExitCode.timedOut : ExitCode.done
}

function listCommand(): Command {
  return new Command('list')
    .description('commands that processes serve, and those that were run')
    .argument('[target]', targetHelp)
    .addHelpText('after', '\nExamples:\n  keeper cmd list\n  keeper cmd list push/room')
    .action(
      withContext<object, [string | undefined]>(async ({ client, output, namespace }, [target = '']) => {
        const request = { namespace, target, limit: 20 }
        const { commands, served, unreachableMembers } = await client.call('operations', 'Commands', request)
        for (const member of unreachableMembers)
          output.error(`${member} did not answer: the commands of its processes are missing`)
        if (output.json) {
          output.value({ served, commands })
          return ExitCode.done
        }
        const servedRows = served.map((one) => [one.name, one.role, String(one.processes), one.description])
        output.line(table(['COMMAND', 'ROLE', 'PROCESSES', 'DESCRIPTION'], servedRows, 'no process serves a command'))
        const now = Date.now()
        const rows = commands.map((one) => [
          one.id,
          one.name,
          one.target,
          one.cancelled ? 'cancelled' : one.endedMs === '0' ? 'runs' : 'ended',
          `${one.done}/${one.targets}`,
          ago(Number(one.startedMs), now),
          one.author,
        ])
        output.line(['', ...table(['ID', 'COMMAND', 'TARGET', 'STATE', 'DONE', 'BEGUN', 'BY'], rows, 'none was run')])
        return ExitCode.done
      }),
    )
}

function cancelCommand(): Command {
  return new Command('cancel')
    .description('ask no further processes, and tell those that run it to end')
    .argument('<id>', 'of the command, or how it begins')
    .addHelpText('after', '\nExamples:\n  keeper cmd cancel 3f9a')
    .action(
      withContext<object, [string]>(async ({ client, output, namespace }, [id]) => {
        const request = { namespace, id, author: await authorOf() }
        const view = await client.call('operations', 'Cancel', request)
        if (output.json) output.value(view)
        else output.line(`${view.id} is cancelled · ${view.done} of ${view.targets} were done`)
        return ExitCode.done
      }),
    )
}

function checkedJson(text: string): string {
  try {
    if (text !== '') JSON.parse(text)
    return text
  } catch {
    throw new KeeperError('E_INVALID_ARGUMENT', `the arguments are no JSON: ${text}`)
  }
}

function wholeOf(option: string, text: string | undefined): number {
  if (text === undefined) return 0
  if (/^[1-9]\d{0,5}$/.test(text)) return Number(text)
  throw new KeeperError('E_INVALID_ARGUMENT', `${option}: expected a whole number from 1 on, got "${text}"`)
}

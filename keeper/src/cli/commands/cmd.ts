import { randomBytes } from 'node:crypto'
import type {
  CommandAnswer__Output,
  CommandUpdate__Output,
  CommandView__Output,
  RunCommandRequest,
} from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode, invalidArgument } from '../../base/errors.js'
import { safeJson } from '../../base/safe-text.js'
import { exact } from '../../client/exact.js'
import { authorOf } from '../../client/git/author.js'
import { followStream } from '../../client/repeating.js'
import { type Context, withContext } from '../context.js'
import { COUNT_MAX, parseDuration, parseWhole, targetHelp } from '../input/arguments.js'
import { counted } from '../output/counted.js'
import { ago, paint, table } from '../output/output.js'

interface Options {
  atOnce?: string
  wait?: boolean
  timeout: string
  id?: string
}

export function cmdCommand(): Command {
  return new Command('cmd')
    .description('Run a command in the processes that handle it with `onCommand`, and print each response')
    .argument('<target>', targetHelp)
    .argument('<name>', 'the name of the command; `keeper cmd list` lists them')
    .argument('[json]', 'the arguments of the command')
    .option('--at-once <number>', 'how many processes run it concurrently; default: all')
    .option('--wait', 'wait for all responses (default)')
    .option('--no-wait', 'print the id and return at once; the command continues')
    .option('--timeout <duration>', 'how long each process may take without reporting progress', '30s')
    .option('--id <id>', 'an idempotency key: a retry with the same id skips the processes that answered `done`')
    .addHelpText(
      'after',
      '\nThe command continues if this program exits.\n\nExamples:\n  keeper cmd push/room reflush \'{"slot": 1}\' --at-once 20\n  keeper cmd room-7 dump-heap --timeout 5m\n  keeper cmd list\n  keeper cmd cancel 3f9a',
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
    atOnce: options.atOnce === undefined ? 0 : parseWhole('--at-once', options.atOnce, 1, COUNT_MAX),
    timeoutMs: parseDuration('--timeout', options.timeout),
    author: await authorOf(),
    attempt: randomBytes(6).toString('hex'),
  }
  let last: CommandView__Output | undefined
  for await (const { command, answers } of updates(context, exact<RunCommandRequest>()(request))) {
    last = command ?? last
    if (options.wait === false && last && last.targets > 0) return printStarted(context, last)
    for (const answer of answers) if (answer.state !== 'running') print(context, answer)
    // An end time of 0 means that the command is still running.
    if (last && last.endedMs === '0') output.progress(progressText(last, answers))
  }
  if (signal.aborted || !last) {
    output.error(`the keepers continue in the background: keeper cmd cancel ${request.id}`)
    return ExitCode.failed
  }
  return summary(context, last)
}

/**
 * Streams a command's updates, and yields each final answer once. If the keeper fails it reconnects, and the request's
 * id and attempt identify the same run at the next keeper.
 */
async function* updates(context: Context, request: RunCommandRequest): AsyncGenerator<CommandUpdate__Output> {
  const printed = new Set<string>()
  const mayWait = (silentMs: number) => silentMs < RETRY_FOR_MS
  for await (const update of followStream(context, 'operations', 'Run', () => request, mayWait)) {
    const isNew = ({ instance, state }: CommandAnswer__Output) => state === 'running' || !printed.has(instance)
    const answers = update.answers.filter(isNew)
    for (const { instance, state } of answers) if (state !== 'running') printed.add(instance)
    yield { ...update, answers }
    if (update.ended) return
  }
}

/** How long to retry while no keeper responds. */
const RETRY_FOR_MS = 15_000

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

function printStarted({ output }: Context, { id, targets }: CommandView__Output): number {
  if (output.json) output.value({ id, targets })
  else output.line(`${id} started · ${counted(targets, 'process')} · keeper cmd list`)
  return ExitCode.done
}

function progressText(view: CommandView__Output, answers: readonly CommandAnswer__Output[]): string {
  const running = answers.filter(({ state }) => state === 'running')
  const [first] = running
  // `progress` is in thousandths.
  const share = first ? ` · ${first.instance} ${Math.round(first.progress / 10)} % ${first.reason}` : ''
  return `${endedOf(view)} of ${view.targets} answered${share}`
}

const endedOf = ({ done, failed, refused, unknown }: CommandView__Output): number => done + failed + refused + unknown

function summary({ output }: Context, view: CommandView__Output): number {
  const { targets, done, failed, refused, unknown, target } = view
  if (targets === 0) {
    output.error(`no process matches ${target}: \`keeper ps\` lists processes`)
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
    .description('List the commands that processes handle, and recent runs')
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
          return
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
      }),
    )
}

function cancelCommand(): Command {
  return new Command('cancel')
    .description('Cancel a command: send it to no more processes, and abort it where it runs')
    .argument('<id>', 'the id of the command, or a prefix of it')
    .addHelpText('after', '\nExamples:\n  keeper cmd cancel 3f9a')
    .action(
      withContext<object, [string]>(async ({ client, output, namespace }, [id]) => {
        const request = { namespace, id, author: await authorOf() }
        const view = await client.call('operations', 'Cancel', request)
        if (output.json) output.value(view)
        else output.line(`${view.id} is cancelled · ${view.done} of ${view.targets} were done`)
      }),
    )
}

function checkedJson(text: string): string {
  try {
    if (text !== '') JSON.parse(text)
    return text
  } catch {
    throw invalidArgument(`the arguments are not valid JSON: ${text}`)
  }
}

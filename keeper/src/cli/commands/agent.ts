import { randomBytes } from 'node:crypto'
import { readdir } from 'node:fs/promises'
import { homedir, hostname } from 'node:os'
import { join } from 'node:path'
import type { AgentOptions, LocalExits, LocalOrder, LocalProcess, LocalRequest, LogPage } from '@keeper/agent'
import { TOKEN_PREFIX } from '@keeper/proto/wire'
import { Command } from 'commander'
import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { version } from '../../base/version.js'
import { parseEndpoints, tlsFiles } from '../../client/connection.js'
import { untilFinished } from '../../client/placements.js'
import type { Joining } from '../../client/sites/joining.js'
import { storedCauseOf } from '../../model/old-records.js'
import { instanceOf } from '../../model/process.js'
import { type Context, type GlobalOptions, withContext } from '../context.js'
import { agentName, withNameAdvice } from '../input/agent-name.js'
import { collect, parseLabelOption } from '../input/arguments.js'
import { typedError } from '../input/as-process.js'
import { ago, table } from '../output/output.js'
import { printExitList } from '../profile/print-stacks.js'
import { interrupted } from '../waiting/actions.js'
import { bareLogsCommand, type LogOptions, linesOf, printLog } from './logs.js'
import { megabytesOf, percentOf } from './ps.js'

interface Options extends GlobalOptions {
  name?: string
  label?: string[]
  allowUser?: string[]
  allowDir?: string[]
  address?: string
  dataDir?: string
}

const localTargetHelp = 'one instance on this host (room-7 or push/room/room-7)'

export const agentCommand = (): Command =>
  new Command('agent')
    .description('Run the processes that the keepers place on this host')
    .option('--name <host>', 'the name of this host, as in its certificate or token; default: its host name', agentName)
    .option('--label <labels>', 'labels of the host and its processes: zone=bj,disk=ssd', collect)
    .option(
      '--allow-user <user[=roles]>',
      'a user that programs may run as, optionally only for some roles: billing=billing/; repeatable; default: the agent’s user, unless that is root',
      collect,
    )
    .option(
      '--allow-dir <dir[=roles]>',
      'a folder with artefacts, for all roles or some; a command without an artefact runs in the first folder of its role; repeatable',
      collect,
    )
    .option(
      '--address <host>',
      'the address at which other hosts reach its processes; default: the host name, or 127.0.0.1 if the keepers are on loopback',
    )
    .option(
      '--data-dir <dir>',
      'the folder for state, artefacts and logs; default: /var/lib/keeper-agent/NAME for root, else ~/.local/state/keeper-agent/NAME',
    )
    .addHelpText(
      'after',
      '\nExamples:\n  keeper agent --name h7 --label zone=bj,disk=ssd --allow-user push --allow-dir /srv/push\n  keeper agent --allow-user push=push/ --allow-dir /srv/push=push/ --allow-user pay=billing/api,billing/job --allow-dir /srv/pay=billing/\n  keeper agent ps\n\nProcesses outlive the agent, and the next agent adopts them. ps, logs, stop and start need no keeper.',
    )
    .action(withContext<Options, []>(run, { outlivesReader: true, joins }))
    .addCommand(
      new Command('ps')
        .description('List the processes of this host; needs no keeper')
        .addHelpText('after', '\nExamples:\n  keeper agent ps')
        .action(withContext<Options, []>(ps)),
    )
    .addCommand(
      bareLogsCommand(localTargetHelp)
        .description('Print the log of a process of this host; needs no keeper')
        .addHelpText('after', '\nExamples:\n  keeper agent logs room-7 -f\n  keeper agent logs room-7 --exits')
        .action(withContext<Options & LogOptions, [string]>(logs)),
    )
    .addCommand(
      switchCommand(
        'stop',
        'Stop a process of this host until `keeper agent start` or `keeper start`; needs no keeper',
      ),
    )
    .addCommand(switchCommand('start', 'Start a process that `keeper agent stop` stopped'))
    .addCommand(
      new Command('shutdown')
        .description(
          'Drain and stop all processes of this host; the agent runs on, and starts them only after its restart',
        )
        .addHelpText(
          'after',
          '\nExamples:\n  keeper agent shutdown\n\nUnder systemd the agent does this automatically when the host shuts down.',
        )
        .action(withContext<Options, []>(shutdown)),
    )

const stateHome = (): string =>
  join(
    process.getuid?.() === 0 ? '/var/lib' : process.env.XDG_STATE_HOME || join(homedir(), '.local/state'),
    'keeper-agent',
  )

const dataDirOf = ({ dataDir, name = hostname() }: Options): string => dataDir ?? join(stateHome(), name)

/** The mode lets the users of the agent's programs traverse the data folder. */
const joins = async (options: Options): Promise<Joining> => ({
  folder: dataDirOf(options),
  mode: 0o755,
  waitMs: Number.POSITIVE_INFINITY,
})

function agentOptions({ output, namespace }: Context, options: Options): AgentOptions {
  const { name = hostname(), label } = options
  if (!/^\w[\w.-]*$/.test(name))
    throw invalidArgument(`--name: expected letters, digits, ".", "_" or "-", got "${name}"`)
  if (namespace !== 'default') throw invalidArgument('--namespace: agents run processes of the default namespace only')
  const labels = label ? parseLabelOption('--label', label.join(',')) : {}
  const reserved = ['cluster', 'role', 'instance', 'host', 'deployed'].find((one) => one in labels)
  if (reserved) throw invalidArgument(`--label: the agent itself gives each process the label ${reserved}`)
  const endpoints = parseEndpoints(options.endpoints)
  const isOneMachine = endpoints.every((endpoint) => /^(?:127\.|localhost:|\[::1\])/.test(endpoint))
  const tls = tlsFiles(options)
  const connection = { endpoints, ...(tls && { tls }), tokenFile: options.tokenFile }
  return {
    name,
    labels,
    address: options.address ?? (isOneMachine ? '127.0.0.1' : hostname()),
    dataDir: dataDirOf(options),
    version,
    allowUsers: options.allowUser ?? [],
    allowDirs: options.allowDir ?? [],
    connection,
    whileAway: async (...given) =>
      (await import('../../client/answer-keepers.js')).answerKeepers(name, connection, ...given),
    causeOf: storedCauseOf,
    newToken: () => `${TOKEN_PREFIX}${randomBytes(32).toString('base64url')}`,
    // Only programs without the SDK need these modules.
    render: async (...asked) => (await import('../../compiler/render/rendered.js')).rendered(...asked),
    profile: async (...asked) => (await import('../exec/go-profile.js')).goProfile(...asked),
    countGoroutines: async (url) => (await import('../exec/go-profile.js')).countGoroutines(url),
    tell: (line) => (output.json ? output.value({ unixMs: Date.now(), message: line }) : output.line(oneLine(line))),
  }
}

async function run(context: Context, _args: [], options: Options): Promise<number> {
  const settings = agentOptions(context, options)
  const { runAgent } = await import('@keeper/agent')
  try {
    await runAgent(settings, context.signal)
    return ExitCode.done
  } catch (error) {
    const typed = typedError(error)
    if (typed.code !== 'E_PERMISSION') throw typed
    throw new KeeperError(typed.code, withNameAdvice(typed.message, settings.name), typed.details, { cause: error })
  } finally {
    // The child processes would keep this process alive. The exit code is set before this callback runs.
    setImmediate(() => process.exit())
  }
}

/** Sends a request to the local agent. Without --name and --data-dir, that is this user's only agent. */
async function askAgent<Answer>({ dataDir, name }: Options, request: LocalRequest): Promise<Answer> {
  const known = dataDir || name ? [] : await readdir(stateHome()).catch(() => [])
  if (known.length > 1) throw invalidArgument(`this host has several agents: give --name ${known.join(' or --name ')}`)
  const { askLocally } = await import('@keeper/agent')
  const folder = dataDir ?? join(stateHome(), name ?? known[0] ?? hostname())
  return askLocally<Answer>(folder, request).catch((error: unknown) => Promise.reject(typedError(error)))
}

async function ps({ output }: Context, _args: [], options: Options): Promise<undefined> {
  const processes = await askAgent<LocalProcess[]>(options, { kind: 'ps' })
  const rows = processes.map(
    ({ path, state, sinceWallMs, pid, restarts, cores, rssBytes, descriptors, version, reason }) => [
      path,
      // `running` without a pid is a program without the SDK that starts only when it gets a slot.
      state === 'running' && pid === 0 ? 'standby' : state,
      ago(sinceWallMs, Date.now()),
      String(pid || '-'),
      String(restarts),
      ...(cores === undefined
        ? ['-', '-', '-']
        : [percentOf(cores * 1_000), megabytesOf(String(rssBytes)), String(descriptors)]),
      version || '-',
      reason,
    ],
  )
  const head = ['PROCESS', 'STATE', 'SINCE', 'PID', 'RESTARTS', 'CPU', 'MEMORY', 'FDS', 'VERSION', 'WHY NOT']
  if (output.json) for (const one of processes) output.value(one)
  else output.line(table(head, rows, 'no processes'))
}

async function shutdown({ output }: Context, _args: [], options: Options): Promise<undefined> {
  if (!output.json) output.line('draining and stopping the processes of this host')
  const stopped = await askAgent<string[]>(options, { kind: 'shutdown' })
  if (output.json) output.value({ stopped })
  else output.line(`stopped: ${stopped.join(', ') || 'nothing ran'}. The next agent starts them again`)
}

async function logs(context: Context, [path]: [string], options: Options & LogOptions): Promise<number> {
  if (!options.exits)
    return printLog(context, options, async (from) => {
      const { base64, ...page } = await askAgent<LogPage>(options, { kind: 'logs', path, ...from })
      return { ...page, text: Buffer.from(base64, 'base64') }
    })
  const answer = await askAgent<LocalExits>(options, { kind: 'logs', path, lines: 0, cursor: '', exits: true })
  printExitList(context.output, answer.path, answer.exits, linesOf(options.lines))
  return ExitCode.done
}

/** The agent answers a stop once the program has exited. The role's `init` may still run then, for at most the role's `stop` time. */
async function untilIdle(context: Context, options: Options, path: string): Promise<number> {
  const unfinished = async () =>
    (await askAgent<LocalProcess[]>(options, { kind: 'ps' }))
      .filter((one) => one.path === path && one.state === 'stopping')
      .map(({ state, reason }) => ({ name: instanceOf(path), state, reason }))
  return (await untilFinished(context, unfinished)) === 'done' ? ExitCode.done : interrupted(context)
}

const switchCommand = (kind: 'stop' | 'start', description: string): Command =>
  new Command(kind)
    .description(description)
    .argument('<target>', localTargetHelp)
    .addHelpText('after', `\nExamples:\n  keeper agent ${kind} room-7`)
    .action(
      withContext<Options, [string]>(async (context, [name], options) => {
        const { output } = context
        const { path, want, why, program, isDismissed } = await askAgent<LocalOrder>(options, { kind, path: name })
        const code = kind === 'stop' && program.init ? await untilIdle(context, options, path) : ExitCode.done
        if (code !== ExitCode.done) return code
        if (kind === 'start' && want !== 'run')
          throw new KeeperError('E_CONFLICT', `the keepers do not want ${name} to run: ${why}`)
        if (output.json) output.value({ path, stopped: kind === 'stop' })
        else if (isDismissed) output.line(`${name} is stopped, and leaves this host with its secret files`)
        else
          output.line(
            kind === 'stop'
              ? `${name} is stopped until \`keeper agent start ${name}\` or \`keeper start ${name}\``
              : `${name} may run`,
          )
        return ExitCode.done
      }),
    )

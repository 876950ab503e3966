import { setTimeout as sleep } from 'node:timers/promises'
import { goCapture, scrape } from '@keeper/agent/programs'
import type { JoinOptions, Keeper } from '@keeper/sdk'
import { Command } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { parseEndpoints, tlsFiles } from '../../client/connection.js'
import type { Joining } from '../../client/sites/joining.js'
import type { RenderTarget } from '../../compiler/types.js'
import { type Context, type GlobalOptions, withContext } from '../context.js'
import { parseSignal } from '../exec/child.js'
import { countGoroutines, goProfile, parsePprof } from '../exec/go-profile.js'
import { runLifecycle } from '../exec/lifecycle.js'
import { parseCommand, parseOnChange } from '../exec/on-change.js'
import { ProgramUsage } from '../exec/program-usage.js'
import { Supervisor } from '../exec/supervisor.js'
import { claimTargets, parseTargets } from '../exec/targets.js'
import { parseUp } from '../exec/up.js'
import { collect, parseDuration } from '../input/arguments.js'
import { processIdentity, typedError } from '../input/as-process.js'

interface Options extends GlobalOptions {
  render: string[]
  as?: string
  signal?: string
  onChange?: string
  check?: string
  verify?: string
  up?: string
  mode: string
  settle: string
  killAfter: string
  timeout: string
  metrics?: string
  pprof?: string
}

const seconds = (ms: number): string => `${ms / 1_000}s`

export function execCommand(): Command {
  return new Command('exec')
    .description('Run a program that reads config files, keep the files current, and report which revisions it runs')
    .usage('[--render NAME=FILE] [options] -- <command> [args…]')
    .argument('<command...>', 'the command and its arguments, run without a shell')
    .option(
      '--render <name=file>',
      'write a config, or a part of it (NAME#/pointer=FILE), to a file; the extension selects the format: json, yaml, toml, properties, env, or that of the source; repeatable',
      collect,
      [],
    )
    .option(
      '--as <who>',
      'the command’s identity: cluster=push,role=room[,instance=room-7][,zone=bj]; default: the KEEPER_* variables',
    )
    .option('--signal <name>', 'the signal to send when a file changes: HUP, USR1, USR2, or none', 'none')
    .option(
      '--on-change <how>',
      'how the command picks up a changed file: signal (the default with --signal), or reread if it reloads by itself; with neither it needs a restart',
    )
    .option(
      '--check <command>',
      'a command that validates each new file, passed as {file}; split at unquoted spaces and run without a shell',
    )
    .option(
      '--verify <command>',
      'a command that succeeds once the program runs its changed files; written as --check, and repeated for 20 s',
    )
    .option(
      '--up <port[/path]>',
      'a health check, run every 5 s: this loopback port accepts connections, or the path answers with 2xx',
    )
    .option(
      '--metrics <port[/path]>',
      'where the program serves the Prometheus metrics that its role’s errors and expect name; default: /metrics on the port of --up',
    )
    .option('--mode <octal>', 'the mode of new files; 600 if they hold secrets', '644')
    .option(
      '--settle <duration>',
      'if the command fails within this time after a change, the ledger blames the change',
      `${limits.childSettleMs}ms`,
    )
    .option('--kill-after <duration>', 'the delay between SIGTERM and SIGKILL', seconds(limits.childKillAfterMs))
    .option('--pprof <url>', 'where a Go program serves net/http/pprof, for `keeper profile`: http://127.0.0.1:6060')
    .option('--timeout <duration>', 'how long to wait for the configs at startup', '30s')
    .addHelpText(
      'after',
      "\nExamples:\n  keeper exec --as cluster=push,role=gate --up 8080/healthz --pprof http://127.0.0.1:6060 -- ./gate\n  keeper exec --as cluster=push,role=room --render push/room=/run/room.json --signal HUP -- /usr/sbin/room --config /run/room.json\n  keeper exec --render push/edge#/conf=/run/nginx.conf --check 'nginx -t -c {file}' --signal HUP --up 8080/healthz -- nginx -c /run/nginx.conf\n  keeper exec --render shop/lb=/run/haproxy.cfg --check 'haproxy -c -f {file}' --signal USR2 -- haproxy -W -db -f /run/haproxy.cfg\n  keeper exec --render push/room#/redis=/run/redis.env --render push/common=/run/common.yaml -- ./start.sh\n\nThe command starts once all files are written. `keeper exec` exits with its exit code, or 128 + n after signal n.\nEach signal reaches the command once. If every keeper is down, it starts from the last good values, unless its role has slots.\nThe instance name defaults to the host name, with a number if several run there.\nThe instance is discoverable while the command runs. `keeper stop` ends both the command and `keeper exec`.",
    )
    .action(withContext<Options, [string[]]>(exec, { outlivesReader: true, joins }))
}

async function joins({ timeout }: Options): Promise<Joining> {
  const { defaultStateDir } = await import('@keeper/sdk/state-dir')
  const folder = process.env.KEEPER_STATE_DIR || (await defaultStateDir(process.env))
  return { folder, mode: 0o700, waitMs: parseDuration('--timeout', timeout) }
}

async function exec({ output, signal }: Context, [command]: [string[]], options: Options): Promise<number> {
  // Without a listener SIGUSR1 opens Node's debugger.
  process.on('SIGUSR1', () => {})
  const targets = parseTargets(options.render)
  const log = (line: string) => output.error(`keeper: ${line}`)
  const reload = parseSignal(options.signal ?? 'none')
  if (targets.length === 0 && (options.check ?? options.verify ?? options.onChange) !== undefined)
    throw invalidArgument('--check, --verify and --on-change are about rendered files: add --render')
  const up = options.up === undefined ? undefined : parseUp(options.up)
  const metrics =
    options.metrics === undefined ? up && { ...up, path: undefined } : parseUp(options.metrics, {}, '--metrics')
  let usage: ProgramUsage | undefined
  const env = { ...process.env }
  const supervisor = new Supervisor({
    onStarted: (pid) => {
      usage = new ProgramUsage(pid)
    },
    targets,
    command,
    up,
    mode: parseMode(options.mode),
    settleMs: parseDuration('--settle', options.settle),
    signal: reload,
    onChange: parseOnChange(options.onChange, reload !== undefined),
    check: options.check === undefined ? undefined : parseCommand('--check', options.check),
    verify: options.verify === undefined ? undefined : parseCommand('--verify', options.verify),
    child: { env, killAfterMs: parseDuration('--kill-after', options.killAfter), log },
  })
  await claimTargets(targets)
  const pprof = options.pprof === undefined ? undefined : parsePprof(options.pprof)
  const join: JoinOptions = {
    ...joinOptions(options, parseDuration('--timeout', options.timeout), signal, log),
    program: {
      usage: () => usage?.take(),
      ...(pprof && { profile: goCapture({ profile: goProfile, countGoroutines }, async () => pprof) }),
    },
  }
  const { Keeper } = await import('@keeper/sdk')
  const keeper = await Keeper.join(join).catch((error) => throwUnlessAborted(error, signal))
  if (!keeper) return endedBySignal
  // A program with the Node SDK joins as a part of this instance.
  const { endpoints, tls, tokenFile, namespace } = join
  const { name: instance, role: path, labels } = keeper.self
  const [cluster, role] = path.split('/')
  const shared = { cluster, role, instance, labels, endpoints, tls, tokenFile, namespace }
  env.KEEPER_EXEC_JOIN = JSON.stringify({ pid: process.pid, options: shared })
  keeper.metricsText((names) =>
    metrics ? scrape(metrics, names) : Promise.reject(new Error('give keeper exec --metrics or --up')),
  )
  signal.addEventListener('abort', () => supervisor.stopping(), { once: true })
  let reason = 'the command did not start'
  try {
    const code = await supervise(keeper, supervisor, targets, join)
    keeper.program.exited?.(code)
    reason = usage?.ended(code) ?? `exit code ${code}`
    return code
  } catch (error) {
    throwUnlessAborted(error, signal)
    return endedBySignal
  } finally {
    supervisor.close()
    await keeper.leave(reason)
  }
}

/** The exit code that a shell gives for SIGTERM. */
const endedBySignal = 128 + 15

/** Returns when a signal ended the wait; otherwise throws the error as a KeeperError. */
function throwUnlessAborted(error: unknown, signal: AbortSignal): undefined {
  if (!signal.aborted) throw typedError(error)
  return undefined
}

async function supervise(
  keeper: Keeper,
  supervisor: Supervisor,
  targets: readonly RenderTarget[],
  { joinTimeoutMs: timeoutMs = 0, signal }: JoinOptions,
): Promise<number> {
  const wait = { timeoutMs, ...(signal && { signal }) }
  let hasFiles = false
  const written = supervisor.keepFiles(keeper.program, keeper.self.name).then(() => {
    hasFiles = true
  })
  // These calls reject with the reason if a config is unavailable.
  await Promise.all(targets.map(({ name }) => keeper.config<unknown>(name, wait)))
  while (!hasFiles) {
    signal?.throwIfAborted()
    if (supervisor.writeError) throw supervisor.writeError
    await Promise.race([written, sleep(limits.childProgressMs)])
  }
  await runLifecycle(keeper, signal, supervisor)
  const code = await supervisor.ended()
  // Leave time to report the failed change, so that a waiting `keeper apply` receives it.
  const died = await supervisor.hasFailed()
  if (died) await sleep(limits.childFinalStateMs)
  return code
}

function joinOptions(
  options: Options,
  timeoutMs: number,
  signal: AbortSignal,
  log: (line: string) => void,
): JoinOptions {
  const say = (_fields: object, line: string) => log(line.replace(/^keeper:? ?/, ''))
  const tls = tlsFiles(options)
  return {
    ...processIdentity(options.as),
    ...(tls && { tls }),
    tokenFile: options.tokenFile,
    endpoints: parseEndpoints(options.endpoints),
    namespace: options.namespace,
    joinTimeoutMs: timeoutMs,
    logger: { info: say, warn: say },
    signal,
  }
}

function parseMode(text: string): number {
  if (!/^0?[0-7]{3}$/.test(text)) throw invalidArgument(`--mode: expected an octal mode such as 640, got "${text}"`)
  return Number.parseInt(text, 8)
}

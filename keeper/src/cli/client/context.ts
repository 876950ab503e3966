import type { TlsFiles } from '@keeper/proto'
import type { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { checkNamespace } from '../../session/wire/names.js'
import { followShell } from '../follow-parent.js'
import { parseEndpoints } from '../input/arguments.js'
import { exitWith } from '../output/exit-codes.js'
import { createOutput, type Output } from '../output/output.js'
import { ioOf } from '../process-io.js'
import { type Client, LazyClient } from './lazy-client.js'
import { stopOnSignals } from './stop-signals.js'

/** The client and output of one run of a command. */
export interface Context {
  readonly output: Output
  readonly client: Client
  /** The namespace of `--namespace`. It is a separate set of configs and records in one keeper cluster. */
  readonly namespace: string
  /** Aborts on Ctrl-C and when the output's reader closes the pipe, so that long commands end cleanly. */
  readonly signal: AbortSignal
}

export interface ContextOptions {
  /** If true, the command continues when the output's reader closes the pipe. */
  readonly outlivesReader?: boolean
}

export interface GlobalOptions {
  endpoints: string
  output: 'text' | 'json' | 'markdown'
  namespace: string
  cacert?: string
  cert?: string
  key?: string
  tls?: boolean
  tlsServerName?: string
  tokenFile?: string
}

/** A command's action. It resolves with the exit code. `never[]` admits a function with any further parameters. */
export type Action = (context: Context, ...rest: never[]) => Promise<number | undefined>

/** Wraps an action for commander: creates its context, records its exit code, and closes the client. */
export function withContext<Options, Args extends unknown[]>(
  body: (context: Context, args: Args, options: Options) => Promise<number | undefined>,
  { outlivesReader = false }: ContextOptions = {},
): (...received: unknown[]) => Promise<void> {
  return async (...received) => {
    // Commander passes the arguments, then the options, then the command.
    const command = received.at(-1) as Command
    // A command's own option hides the global option of the same name, as in `discover --key`.
    const globals = command.optsWithGlobals<Options & GlobalOptions>()
    for (const own of command.options) Reflect.deleteProperty(globals, own.attributeName())
    const options = { ...globals, ...(command.opts() as Options) }
    const io = ioOf(command)
    const abort = new AbortController()
    const stop = () => abort.abort()
    const unlisten = stopOnSignals(io, stop)
    // Under `npx`, also stop when the parent shell ends, because `npx` kills only that shell.
    const unfollow = followShell(stop)
    if (!outlivesReader) io.stdout.once('error', stop)
    const endpoints = parseEndpoints(options.endpoints)
    const client = new LazyClient(endpoints, {
      tls: tlsFiles(globalsOf(command)),
      token: io.env.KEEPER_TOKEN || undefined,
      tokenFile: globalsOf(command).tokenFile,
    })
    try {
      const context: Context = {
        client,
        output: createOutput(options.output === 'json', io.stdout, io.stderr),
        namespace: namespaceOf(options),
        signal: abort.signal,
      }
      // `exitWith` only records the code. The process does not exit here.
      exitWith(command, (await body(context, received.slice(0, -2) as Args, options)) ?? 0)
    } finally {
      await client.close()
      unlisten()
      unfollow()
      io.stdout.off('error', stop)
    }
  }
}

/** Returns the root command's options, which no subcommand's option hides. */
function globalsOf(command: Command): GlobalOptions {
  let root = command
  while (root.parent) root = root.parent
  return root.opts<GlobalOptions>()
}

/** Returns the namespace. Throws E_BAD_NAME for an invalid one, such as '' from a script's unset variable. */
function namespaceOf({ namespace }: GlobalOptions): string {
  checkNamespace(namespace, limits)
  return namespace
}

/** Returns the TLS settings from the global options, or undefined for a connection without TLS. */
export function tlsFiles({ cacert, cert, key, tls, tlsServerName }: GlobalOptions): TlsFiles | undefined {
  if ((cert === undefined) !== (key === undefined))
    throw new KeeperError('E_INVALID_ARGUMENT', '--cert and --key go together')
  if (cacert === undefined && cert === undefined && tlsServerName === undefined && !tls) return undefined
  return {
    ...(tlsServerName === undefined ? {} : { serverName: tlsServerName }),
    ...(cacert === undefined ? {} : { ca: cacert }),
    ...(cert === undefined || key === undefined ? {} : { cert, key }),
  }
}

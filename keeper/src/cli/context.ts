import { isatty } from 'node:tty'
import type { Command } from 'commander'
import { invalidArgument, type KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { shellWord } from '../base/safe-text.js'
import {
  type ConnectionOptions,
  type ConnectionSettings,
  connectionOf,
  connectionVariables,
} from '../client/connection.js'
import { LazyClient } from '../client/lazy-client.js'
import type { SiteChoice } from '../client/sites/choice.js'
import type { SitesFile } from '../client/sites/file.js'
import type { Joining } from '../client/sites/joining.js'
import { checkNamespace } from '../session/wire/names.js'
import { followShell } from './follow-parent.js'
import { withOutput } from './output/events.js'
import { createOutput } from './output/output.js'
import { exitWith, ioOf, nameOf, rootOf } from './process-io.js'
import type { Layout } from './sites/merging.js'
import type { Several } from './sites/several.js'
import { stopOnSignals } from './stop-signals.js'
import type { Context } from './types.js'

export type { Context }

/** Resolves with the exit code, or with nothing for success. */
type Body<Given, Options, Args> = (given: Given, args: Args, options: Options) => Promise<number | undefined>

export interface ContextOptions<Options, Args> {
  /** If true, the command continues when the output's reader closes the pipe. */
  readonly outlivesReader?: boolean
  /**
   * What the command does with several sites. With a layout it runs at each, and their outputs are merged. Without
   * this option it refuses them.
   */
  readonly atSites?: Layout | Body<Several, Options, Args>
  /** Without `--site` the command takes all sites, if there is a file of them. One site is like several. */
  readonly prefersSites?: boolean
  /** `--site` names a site that the command makes, so no file of sites is read. */
  readonly namesSite?: boolean
  /** The command itself names the sites that are out of service. */
  readonly showsLeftOut?: boolean
  /** The command also works with keepers before 0.14.0. */
  readonly takesAnyRelease?: boolean
  /** For a command that joins with the SDK, which takes its credentials from the variables. */
  readonly joins?: (options: Options) => Promise<Joining>
}

export interface GlobalOptions extends ConnectionOptions {
  output: 'text' | 'json' | 'markdown'
  namespace: string
  site?: string
}

/** The options that the file of sites gives a command. */
type FromFile = Partial<ConnectionOptions> & { readonly sitesFile: SitesFile }

/** Wraps an action for commander: creates its context, records its exit code, and closes the client. */
export function withContext<Options, Args extends unknown[]>(
  body: Body<Context, Options, Args>,
  how: ContextOptions<Options, Args> = {},
): (...received: unknown[]) => Promise<void> {
  return async (...received) => {
    const command = received.at(-1) as Command
    const io = ioOf(command)
    const abort = new AbortController()
    const stop = () => abort.abort()
    using listening = new DisposableStack()
    listening.defer(stopOnSignals(io, stop))
    // Under `npx`, also stop when the parent shell ends, because `npx` kills only that shell.
    listening.defer(followShell(stop))
    if (!how.outlivesReader) io.stdout.once('error', stop)
    listening.defer(() => io.stdout.off('error', stop))
    const run = { command, body, how, args: received.slice(0, -2) as Args, signal: abort.signal }
    // `exitWith` only records the code. The process does not exit here.
    exitWith(command, (await runWhereChosen(run)) ?? 0)
  }
}

interface Run<Options, Args> {
  readonly command: Command
  readonly body: Body<Context, Options, Args>
  readonly how: ContextOptions<Options, Args>
  readonly args: Args
  readonly signal: AbortSignal
}

const STDIN = 0

async function runWhereChosen<Options, Args>(run: Run<Options, Args>): Promise<number | undefined> {
  const { command, how } = run
  // The options of the root command are those that no subcommand's option hides.
  const globals = rootOf(command).opts<GlobalOptions>()
  const choice =
    how.namesSite || (globals.site === undefined && !how.prefersSites)
      ? undefined
      : await (await import('./sites/choosing.js')).choiceOf(command, how.prefersSites ?? false)
  if (!choice) return runAtOne(run, connectionOf(globals, ioOf(command).env.KEEPER_TOKEN))
  const isJoining = how.joins !== undefined
  if (command.opts().trust) for (const { name } of choice.sites) choice.memory.confirmed.add(name)
  else if ((ioOf(command).stderr as NodeJS.WriteStream).isTTY && isatty(STDIN))
    await (await import('./sites/confirming.js')).askForChanges(choice, isJoining)
  const { only, file: sitesFile } = choice
  if (!only) return runAtSeveral(run, choice)
  const { siteConnection } = await import('../client/sites/link.js')
  const { prepareJoin, siteOption } = await import('./sites/choosing.js')
  const connection = siteConnection(only, choice, new Map(), isJoining)
  if (!how.joins) return runAtOne(run, connection, { ...only.options, sitesFile }, siteOption(only))
  const around = { ...surroundingsOf(run), ...(await how.joins(optionsOf<Options>(command))) }
  return runAtOne(run, connection, { ...(await prepareJoin(only, connection, around)), sitesFile }, siteOption(only))
}

async function runAtOne<Options, Args>(
  run: Run<Options, Args>,
  connection: ConnectionSettings,
  ofSite?: FromFile,
  siteOption = '',
): Promise<number | undefined> {
  const client = new LazyClient(connection.endpoints, {
    ...connection,
    takesAnyRelease: run.how.takesAnyRelease ?? false,
  })
  try {
    const { output, ...rest } = surroundingsOf(run)
    const context = withOutput(
      { ...rest, client, connection },
      { ...output, siteOption: siteOption + output.siteOption },
    )
    return await run.body(context, run.args, optionsOf<Options>(run.command, ofSite))
  } finally {
    await client.close()
  }
}

async function runAtSeveral<Options, Args>(run: Run<Options, Args>, choice: SiteChoice): Promise<number | undefined> {
  const { command, body, args } = run
  const { atSites } = run.how
  if (!atSites) throw oneSiteError(`\`keeper ${nameOf(command)}\``)
  const { Several } = await import('./sites/several.js')
  const several = new Several(choice, surroundingsOf(run))
  const options = optionsOf<Options>(command, { sitesFile: choice.file })
  const { outOfServiceText } = await import('../client/sites/choice.js')
  if (!run.how.showsLeftOut) several.output.error(choice.leftOut.map((site) => `left out · ${outOfServiceText(site)}`))
  try {
    if (typeof atSites === 'function') return await atSites(several, args, options)
    return await several.runAtEach((context) => body(context, args, options), atSites)
  } finally {
    several.close()
  }
}

export const oneSiteError = (what: string): KeeperError =>
  invalidArgument(`${what} is for one site at a time: name one with --site NAME`)

/** Throws E_BAD_NAME for an invalid namespace, such as '' from a script's unset variable. */
function surroundingsOf({ command, signal }: { command: Command; signal: AbortSignal }): Omit<Context, 'client'> {
  const { stdout, stderr } = ioOf(command)
  const { output, namespace } = optionsOf<object>(command)
  checkNamespace(namespace, limits)
  const created = createOutput(output === 'json', stdout, stderr)
  // Scripts read piped advice, so it keeps its form.
  const siteOption = created.terminal ? typedOptions(rootOf(command)) : ''
  return withOutput({ namespace, signal }, { ...created, siteOption })
}

const repeatedInAdvice = [...Object.keys(connectionVariables), 'namespace']

/** The typed options without which an advised command would reach other keepers, or none. */
const typedOptions = (root: Command): string =>
  root.options
    .map((option) => {
      const name = option.attributeName()
      if (!repeatedInAdvice.includes(name) || root.getOptionValueSource(name) !== 'cli') return ''
      return option.isBoolean() ? ` ${option.long}` : ` ${option.long} ${shellWord(root.getOptionValue(name))}`
    })
    .join('')

/** A command's own option hides the global option of the same name, as in `discover --key`. */
function optionsOf<Options>(command: Command, ofSite?: FromFile): Options & GlobalOptions {
  const globals = { ...command.optsWithGlobals<Options & GlobalOptions>(), ...ofSite }
  for (const own of command.options) Reflect.deleteProperty(globals, own.attributeName())
  return { ...globals, ...(command.opts() as Options) }
}

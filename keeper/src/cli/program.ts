import { Command, CommanderError, Option } from 'commander'
import { asKeeperError, ExitCode, invalidArgument, type KeeperError } from '../base/errors.js'
import { versionNumber } from '../base/version.js'
import { commandNames, commandOutlines, isHiddenCommand, loadCommands } from './commands.js'
import { withOverview } from './help.js'
import { shortReason } from './input/reason.js'
import { createOutput } from './output/output.js'
import { exitCodeOf, nameOf, type ProcessIo, withIo } from './process-io.js'

/** The program with all its commands. `env` supplies the defaults of options. */
export const createProgram = async (env: NodeJS.ProcessEnv = process.env): Promise<Command> =>
  withCommands(bareProgram(env, process), await loadCommands())

/** The program without its commands. */
function bareProgram(env: NodeJS.ProcessEnv, io: ProcessIo): Command {
  const fromEnv = (name: string): string | undefined => env[name] || undefined
  const output = createOutput(false, io.stdout, io.stderr)
  return withOverview(withIo(new Command('keeper'), io))
    .description('Configure, discover and deploy the processes of a cluster.')
    .version(versionNumber, '-V, --version')
    .option(
      '--site <name|names|all>',
      'take the keepers and credentials from keeper-sites.yaml (env KEEPER_SITE); `keeper sites --help` says more',
      fromEnv('KEEPER_SITE'),
    )
    .option(
      '--endpoints <host:port,…>',
      'the keepers to connect to (env KEEPER_ENDPOINTS)',
      fromEnv('KEEPER_ENDPOINTS') ?? '127.0.0.1:7400',
    )
    .option(
      '--token-file <file>',
      'a file with the access token (env KEEPER_TOKEN_FILE); or set KEEPER_TOKEN',
      fromEnv('KEEPER_TOKEN_FILE'),
    )
    .option(
      '--cacert <file>',
      'TLS: the CA that signed the keepers’ certificates, PEM (env KEEPER_CACERT)',
      fromEnv('KEEPER_CACERT'),
    )
    .option('--cert <file>', 'TLS: the client certificate, PEM (env KEEPER_CERT)', fromEnv('KEEPER_CERT'))
    .option('--key <file>', 'TLS: the key of --cert, PEM (env KEEPER_KEY)', fromEnv('KEEPER_KEY'))
    .option(
      '--tls-server-name <name>',
      'TLS: the name to expect in the keepers’ certificates, for example behind a port forward (env KEEPER_TLS_SERVER_NAME)',
      fromEnv('KEEPER_TLS_SERVER_NAME'),
    )
    .option('--tls', 'use TLS with the CAs that Node trusts (env KEEPER_TLS=on)', env.KEEPER_TLS === 'on' || undefined)
    .option('--namespace <name>', 'the namespace of configs and processes', 'default')
    .addOption(
      new Option(
        '--output <format>',
        'the output format; json prints one JSON value per line; markdown is only for plan',
      )
        .choices(['text', 'json', 'markdown'])
        .default('text'),
    )
    .showSuggestionAfterError()
    .showHelpAfterError('(add --help for usage)')
    .configureOutput({
      // A usage error quotes the argument, which may be a pasted PEM key. The key's text is cut out.
      outputError: (text) => output.error(indentedLines(text.replace(/-----BEGIN[^']*/g, '-----BEGIN…'))),
    })
    .exitOverride()
    .hook('preAction', (_, command) => {
      refuseBlanks(command)
      refuseMarkdown(command)
      const reason: unknown = command.getOptionValue('reason')
      if (typeof reason === 'string') command.setOptionValue('reason', shortReason(reason))
      return refuseInlineKeys(command)
    })
}

function withCommands(program: Command, commands: readonly Command[]): Command {
  for (const command of commands)
    program.addCommand(inherit(command, program), { hidden: isHiddenCommand(command.name()) })
  return program
}

/**
 * Removes the global options that the command defines itself, such as `discover --key`. The environment variables of
 * the removed options still apply.
 */
function removeShadowedOptions(program: Command, command: Command | undefined): void {
  const own = new Set(command?.options.map(({ long }) => long))
  const left = program.options.filter(({ long }) => !own.has(long))
  ;(program.options as Option[]).splice(0, program.options.length, ...left)
}

/** Copies the parent's help and error settings to a command and its subcommands. */
function inherit(command: Command, parent: Command): Command {
  command.copyInheritedSettings(parent)
  for (const child of command.commands) inherit(child, command)
  return command
}

/** Ignores a closed pipe, as in `keeper … | head`. Rethrows every other error. */
function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error
}

export async function run(argv: readonly string[], io: ProcessIo = process): Promise<number> {
  for (const stream of [io.stdout, io.stderr]) stream.on('error', ignoreClosedPipe)
  const program = bareProgram(io.env, io)
  try {
    // --version exits here, before any command is loaded.
    const [name = ''] = bareProgram(io.env, io).parseOptions([...argv]).operands
    const commands = commandNames.includes(name) ? await loadCommands(name) : commandOutlines()
    removeShadowedOptions(
      program,
      commands.find((command) => command.name() === name),
    )
    await withCommands(program, commands).parseAsync(argv, { from: 'user' })
    return exitCodeOf(program)
  } catch (thrown) {
    if (thrown instanceof CommanderError) return thrown.exitCode === 0 ? ExitCode.done : ExitCode.usage
    // Parsing may have failed, so the output format is read from the raw arguments.
    return report(asKeeperError(thrown), argv.includes('json') || argv.includes('--output=json'), io)
  }
}

/** Indents the later lines of an error, so that none looks like a separate message. */
const indentedLines = (text: string): string[] =>
  text
    .trimEnd()
    .split('\n')
    .map((line, at) => (at === 0 ? line : `        ${line.trimStart()}`))

function report(error: KeeperError, json: boolean, { env, stderr }: ProcessIo): number {
  const output = createOutput(json, stderr, stderr)
  if (json) output.value({ error: { code: error.code, message: error.message, ...error.details } })
  else {
    output.error(indentedLines(`keeper: ${error.message} (${error.code})\n${error.kind.fix}`))
    if (error.code === 'E_INTERNAL' && env.KEEPER_DEBUG)
      output.error(indentedLines(`${error.stack}\n${String(error.cause)}`))
  }
  return error.kind.exit
}

/** Throws E_INVALID_ARGUMENT for `--output markdown` on a command other than `plan`. */
function refuseMarkdown(command: Command): void {
  if (command.optsWithGlobals().output !== 'markdown' || nameOf(command) === 'plan') return
  const message = `--output markdown is only for \`keeper plan\`; \`keeper ${nameOf(command)}\` takes text or json`
  throw invalidArgument(message)
}

/** The options and commands that accept an empty string, which means the whole value, every key, or an empty value. */
const mayBeBlank = new Set(['get --path', 'kv put', 'kv get', 'kv remove', 'kv watch'])

/**
 * Refuses blank options and arguments, because they usually come from an unset shell variable. Throws
 * E_INVALID_ARGUMENT.
 */
function refuseBlanks(command: Command): void {
  for (let owner: Command | null = command; owner; owner = owner.parent) refuseBlankOptions(owner, command)
  if (mayBeBlank.has(nameOf(command))) return
  command.registeredArguments.forEach((argument, at) => {
    if (!argument.variadic && isBlank(command.args[at])) throw blankError(`<${argument.name()}>`, argument.required)
  })
}

function refuseBlankOptions(owner: Command, command: Command): void {
  for (const option of owner.options) {
    const key = option.attributeName()
    const flag = option.long ?? option.flags
    if (owner.getOptionValueSource(key) !== 'cli' || mayBeBlank.has(`${nameOf(command)} ${flag}`)) continue
    if ([owner.getOptionValue(key)].flat().some(isBlank)) throw blankError(flag, option.mandatory)
  }
}

const isBlank = (given: unknown): boolean => typeof given === 'string' && given.trim() === ''

/**
 * Refuses a key or certificate that is given instead of its file name, before an error message can print it. Throws
 * E_INVALID_ARGUMENT.
 */
async function refuseInlineKeys(command: Command): Promise<void> {
  const { fileNameTrouble } = await import('@keeper/proto/wire')
  const namesFile = /[<[](file|dir|path)[>\]]/
  const given: [string, unknown][] = command.registeredArguments.map((argument, at) => [
    `<${argument.name()}>`,
    command.args[at],
  ])
  for (let owner: Command | null = command; owner; owner = owner.parent)
    for (const option of owner.options)
      given.push([option.flags.replace(/^-\w, /, ''), owner.getOptionValue(option.attributeName())])
  for (const [name, value] of given) {
    const fault =
      namesFile.test(name) && typeof value === 'string' && fileNameTrouble(name.replace(/ [<[].*/, ''), value)
    if (fault) throw invalidArgument(fault)
  }
}

const blankError = (what: string, isNeeded: boolean): KeeperError =>
  invalidArgument(`${what} is empty: give it a value${isNeeded ? '' : ', or leave it out'}`)

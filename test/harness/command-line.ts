import { spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { dirname, join } from 'node:path'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { getOrInsert } from '../../keeper/src/base/maps.js'
import { type LoadedProgram, loadProgram } from '../../keeper/src/cli/start/bundle.js'
import { commandNameOf, largeCommands } from '../../keeper/src/cli/start/command-name.js'

const bin = join(import.meta.dirname, '../../keeper/bin/keeper.js')

export interface Ended {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

/** A command remembers the tokens of a sites file beside that file, and so not in the home folder. */
export const commandEnv = (env: Record<string, string>): NodeJS.ProcessEnv => ({
  ...process.env,
  ...(env.KEEPER_SITES && { KEEPER_STATE_DIR: dirname(env.KEEPER_SITES) }),
  ...env,
})

/** These commands start programs or servers, or read variables of other systems. */
const needOwnProcess: readonly string[] = ['serve', 'dev', 'agent', 'exec', 'edit', 'import']
/** The variables that a command takes from its `ProcessIo`. */
const passedVariables = /^KEEPER_(?:ENDPOINTS|TOKEN|TOKEN_FILE|CACERT|CERT|KEY|TLS|TLS_SERVER_NAME|SITES?)$/

/**
 * Runs the built command line to its end: in this process if it can, which takes a tenth of the CPU. `program` names
 * that of a release.
 */
export function keeperCommand(
  args: readonly string[],
  env: Record<string, string> = {},
  program: string = bin,
): Promise<Ended> {
  const fitsHere =
    program === bin &&
    !needOwnProcess.includes(commandNameOf(args)) &&
    // `-` stands for standard input.
    !args.includes('-') &&
    Object.keys(env).every((name) => passedVariables.test(name))
  return fitsHere ? runHere(args, env) : keeperProcess(args, env, program)
}

/** The two bundles, by whether it is that of the large commands. */
const bundles = new Map<boolean, LoadedProgram>()

async function runHere(args: readonly string[], env: Record<string, string>): Promise<Ended> {
  const isLarge = largeCommands.has(commandNameOf(args))
  const loaded = getOrInsert(bundles, isLarge, () => loadProgram(isLarge ? 'help' : 'status'))
  const stdout = new PassThrough()
  const stderr = new PassThrough()
  const texts = [text(stdout), text(stderr)] as const
  const code = await loaded.run(args, Object.assign(new EventEmitter(), { env: commandEnv(env), stdout, stderr }))
  stdout.end()
  stderr.end()
  return { code, stdout: await texts[0], stderr: await texts[1] }
}

/** Runs the command line as a process of its own, as the tests of the command line itself do. */
export async function keeperProcess(
  args: readonly string[],
  env: Record<string, string> = {},
  program: string = bin,
  cwd?: string,
): Promise<Ended> {
  const child = spawn(process.execPath, [program, ...args], {
    cwd,
    env: commandEnv(env),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let stdout = ''
  let stderr = ''
  child.stdout.on('data', (chunk) => {
    stdout += String(chunk)
  })
  child.stderr.on('data', (chunk) => {
    stderr += String(chunk)
  })
  const [code] = (await once(child, 'close')) as [number | null]
  return { code, stdout, stderr }
}

/** Starts a command that goes on, such as `watch`: its lines as they come, and what it says beside them. */
export function followCommand(args: readonly string[], env: Record<string, string> = {}) {
  const child = spawn(process.execPath, [bin, ...args], {
    env: commandEnv(env),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const lines: string[] = []
  let rest = ''
  let errors = ''
  child.stderr.on('data', (chunk) => {
    errors += String(chunk)
  })
  child.stdout.on('data', (chunk) => {
    const parts = (rest + String(chunk)).split('\n')
    rest = parts.pop() ?? ''
    lines.push(...parts)
  })
  const exited = once(child, 'close').then(([code]) => code as number | null)
  return {
    lines,
    errors: () => errors,
    exited,
    end(): Promise<number | null> {
      child.kill('SIGINT')
      return exited
    },
  }
}

import { execFile } from 'node:child_process'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import type { WorkTree } from '../../compiler/source/git.js'

/** Git runs no hook and no file monitor, takes no lock to read, and takes no file name for a pattern. */
const QUIET = [
  '-c',
  'core.fsmonitor=false',
  '-c',
  'core.hooksPath=/dev/null',
  '--no-optional-locks',
  '--literal-pathspecs',
]

/** Git sets these variables for a hook or an alias. They are valid only for that repository and working directory. */
const OF_HOOKS = /^GIT_(?:DIR|COMMON_DIR|WORK_TREE|INDEX_FILE|PREFIX|OBJECT_DIRECTORY|QUARANTINE_PATH)$/

/** Git finds a work tree by itself unless the user has named it, because `GIT_DIR` turns `safe.directory` off. */
type Place = Pick<WorkTree, 'root' | 'variables'>

/** Git's output, or its error if it fails, is missing or times out. Git asks for no password. */
export function runGit({ root, variables }: Place, ...args: readonly string[]): Promise<Buffer | Error> {
  const inherited = Object.entries(process.env).filter(([name]) => !OF_HOOKS.test(name))
  const env = { ...Object.fromEntries(inherited), ...variables, GIT_TERMINAL_PROMPT: '0' }
  const options = { cwd: root, env, timeout: limits.gitTimeoutMs, maxBuffer: limits.gitOutputBytesMax }
  return new Promise<Buffer | Error>((resolve) => {
    execFile('git', [...QUIET, ...args], { ...options, encoding: 'buffer' }, (error, stdout, stderr) => {
      if (error?.code === 'ENOENT') resolve(new Error('git is not on the PATH: install it'))
      else resolve(error ? new Error(stderr.toString().trim() || error.message) : stdout)
    })
  }).catch((error: Error) => error)
}

/** As `runGit`; undefined if git fails. */
export const gitBytes = (place: Place, ...args: readonly string[]): Promise<Buffer | undefined> =>
  runGit(place, ...args).then((result) => (result instanceof Error ? undefined : result))

/** As `runGit`, for a command whose failure must not look like empty output. Rejects with E_HISTORY_UNKNOWN. */
export async function requireGit(place: Place, ...args: readonly string[]): Promise<Buffer> {
  const result = await runGit(place, ...args)
  if (result instanceof Error) throw new UnreadableHistory(`git ${args[0]} fails (${oneLine(result.message)})`)
  return result
}

/** As `gitBytes`, as trimmed text; empty if git fails. */
export const git = async (place: Place, ...args: readonly string[]): Promise<string> =>
  (await gitBytes(place, ...args))?.toString().trim() ?? ''

/** The lines of git's output, or with `-z` its records. Rejects as `requireGit`. */
export async function gitLines(place: Place, ...args: readonly string[]): Promise<string[]> {
  return (await requireGit(place, ...args))
    .toString()
    .split(args.includes('-z') ? '\0' : '\n')
    .filter(Boolean)
}

/** A part of the history that is needed cannot be read. It must never count as a missing file. */
export class UnreadableHistory extends KeeperError {
  /** `gitError` is set if git itself does not answer. */
  constructor(what: string, gitError?: string) {
    const remedy = gitError
      ? `run it where git works (${gitError}). Without git, Keeper reads only a full clone with SHA-1, and without --reference`
      : 'let git fetch from its remote, or clone with full history and without --filter'
    super(
      'E_HISTORY_UNKNOWN',
      `Keeper cannot tell whether this checkout has seen what it would change, because ${what}: ${remedy}`,
    )
  }
}

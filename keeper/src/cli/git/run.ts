import { execFile } from 'node:child_process'
import { limits } from '../../base/limits.js'

/** Git runs no hook and no file monitor, takes no lock to read, and takes no file name for a pattern. */
const QUIET = [
  '-c',
  'core.fsmonitor=false',
  '-c',
  'core.hooksPath=/dev/null',
  '--no-optional-locks',
  '--literal-pathspecs',
]

/** Git's output; undefined if git fails, is missing or times out. Git asks for no password. */
export function gitBytes(dir: string, ...args: readonly string[]): Promise<Buffer | undefined> {
  const env = { ...process.env, GIT_TERMINAL_PROMPT: '0' }
  const options = { cwd: dir, env, timeout: limits.gitTimeoutMs, maxBuffer: limits.fileBytesMax }
  return new Promise((resolve) => {
    execFile('git', [...QUIET, ...args], { ...options, encoding: 'buffer' }, (error, stdout) =>
      resolve(error ? undefined : stdout),
    )
  })
}

/** As `gitBytes`, as trimmed text; empty if git fails. */
export const git = async (dir: string, ...args: readonly string[]): Promise<string> =>
  (await gitBytes(dir, ...args))?.toString().trim() ?? ''

export async function gitLines(dir: string, ...args: readonly string[]): Promise<string[]> {
  const text = await git(dir, ...args)
  return text === '' ? [] : text.split('\n')
}

/** True if the files below `path` differ from HEAD, or git does not track some of them. */
export const isUncommitted = async (dir: string, path: string): Promise<boolean> =>
  (await git(dir, 'status', '--porcelain', '--untracked-files=normal', '--', path)) !== ''

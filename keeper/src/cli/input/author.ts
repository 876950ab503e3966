import { execFile } from 'node:child_process'
import { author } from '../../base/host.js'

/** The author for the history: KEEPER_AUTHOR, else git's user in `dir`, else `user@host`. */
export async function authorOf(dir = '.'): Promise<string> {
  const { KEEPER_AUTHOR } = process.env
  if (KEEPER_AUTHOR) return KEEPER_AUTHOR
  const [name, email] = await Promise.all(['user.name', 'user.email'].map((key) => git(dir, 'config', key)))
  return name && email ? `${name} <${email}>` : name || email || author()
}

/** The git commit of `dir`, followed by `+` when files differ from it; empty outside a repository. */
export async function commitOf(dir: string): Promise<string> {
  const commit = await git(dir, 'rev-parse', '--short=12', 'HEAD')
  if (commit === '') return ''
  const changes = await git(dir, 'status', '--porcelain', '--', '.')
  return changes === '' ? commit : `${commit}+`
}

const GIT_TIMEOUT_MS = 2_000

/** Git's trimmed output; empty if git fails, is missing or times out. Runs no hook and no file monitor. */
function git(dir: string, ...args: string[]): Promise<string> {
  const quiet = ['-c', 'core.fsmonitor=false', '-c', 'core.hooksPath=/dev/null', '--no-optional-locks']
  const options = { cwd: dir, timeout: GIT_TIMEOUT_MS, maxBuffer: 1024 * 1024 }
  return new Promise((resolve) => {
    execFile('git', [...quiet, ...args], options, (error, stdout) => resolve(error ? '' : stdout.trim()))
  })
}

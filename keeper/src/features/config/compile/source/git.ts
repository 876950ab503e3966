import { readFile, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'

/** A lock older than this was left behind by a git that died. */
const staleLockMs = 60_000

/** Is git changing the working tree that `dir` lies in? It holds `.git/index.lock` for as long as a checkout takes. */
export async function isGitBusy(dir: string): Promise<boolean> {
  for (let folder = dir; ; folder = dirname(folder)) {
    const age = await ageMs(join(folder, '.git', 'index.lock'))
    if (age !== undefined) return age < staleLockMs
    if (folder === dirname(folder)) return false
  }
}

const ageMs = (path: string): Promise<number | undefined> =>
  stat(path).then(
    ({ mtimeMs }) => Date.now() - mtimeMs,
    () => undefined,
  )

const hash = /^[0-9a-f]{40}(?:[0-9a-f]{24})?$/
const refName = /^refs\/(?!.*\.\.)[\w./@+-]+$/
/** Larger files are ignored. Only packed-refs can be that large. */
const fileCharsMax = 16 * 1024 * 1024

/**
 * Returns the checked-out commit of the repository that contains `dir`, or '' if there is none. Reads git's files,
 * also in a linked worktree, and runs no command. Ignores uncommitted edits.
 */
export async function gitCommitOf(dir: string): Promise<string> {
  for (let folder = resolve(dir); ; folder = dirname(folder)) {
    const gitDir = await gitDirIn(folder)
    if (gitDir !== undefined) return commitIn(gitDir)
    if (folder === dirname(folder)) return ''
  }
}

/** `.git` is a folder, or the file of a worktree or submodule that names one. */
async function gitDirIn(folder: string): Promise<string | undefined> {
  const path = join(folder, '.git')
  const kind = await stat(path).catch(() => undefined)
  if (!kind) return undefined
  if (kind.isDirectory()) return path
  const named = /^gitdir: (.+)$/m.exec(await textOf(path))?.[1]
  return named === undefined ? undefined : resolve(folder, named.trim())
}

async function commitIn(gitDir: string): Promise<string> {
  const head = await textOf(join(gitDir, 'HEAD'))
  if (hash.test(head)) return head
  const ref = /^ref: (.+)$/.exec(head)?.[1]?.trim() ?? ''
  if (!refName.test(ref)) return ''
  // A linked worktree shares its branches with the main repository, whose folder `commondir` names.
  const common = await textOf(join(gitDir, 'commondir'))
  for (const folder of [gitDir, ...(common === '' ? [] : [resolve(gitDir, common)])]) {
    const loose = await textOf(join(folder, ref))
    if (hash.test(loose)) return loose
    const packed = (await textOf(join(folder, 'packed-refs'))).split('\n').find((line) => line.endsWith(` ${ref}`))
    const commit = packed?.slice(0, packed.indexOf(' ')) ?? ''
    if (hash.test(commit)) return commit
  }
  return ''
}

/** Returns the trimmed text, or '' if the file is unreadable or too large. */
async function textOf(path: string): Promise<string> {
  const text = await readFile(path, 'utf8').catch(() => '')
  return text.length > fileCharsMax ? '' : text.trim()
}

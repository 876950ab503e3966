import { realpath, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { limits } from '../../base/limits.js'
import { readInput } from '../../base/read-input.js'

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
const refName = /^refs\/(?!.*\.\.)\S+$/

/** A checkout, as git's files describe it. */
export interface WorkTree {
  /** The real path of its top folder. */
  readonly root: string
  readonly gitDir: string
  /** Has the objects and the branches, which a linked worktree shares with the main one. */
  readonly commonDir: string
  /** The checked-out commit; '' if there is none. */
  readonly head: string
  /** '' if HEAD is detached. */
  readonly branch: string
  /** For git, if the environment has named this checkout. */
  readonly variables?: Readonly<Record<string, string>>
}

/** The innermost checkout that contains `dir`. Reads git's files, and runs no command. */
export async function workTreeOf(dir: string, env: NodeJS.ProcessEnv = {}): Promise<WorkTree | undefined> {
  const { GIT_DIR, GIT_WORK_TREE = '' } = env
  const [start, namedRoot] = await Promise.all(
    [dir, GIT_WORK_TREE].map((path) => realpath(path).catch(() => undefined)),
  )
  for (let root = start; root; root = root === dirname(root) ? undefined : dirname(root)) {
    const named = GIT_DIR && GIT_WORK_TREE && root === namedRoot ? resolve(GIT_DIR) : undefined
    const gitDir = named ?? (await gitDirIn(root))
    const head = gitDir ? await textOf(join(gitDir, 'HEAD')) : ''
    if (!gitDir || head === '') continue
    const commonDir = resolve(gitDir, await textOf(join(gitDir, 'commondir')))
    const ref = /^ref: (.+)$/.exec(head)?.[1]?.trim() ?? ''
    const commit = hash.test(head) ? head : await commitAt(ref, [gitDir, commonDir])
    const variables = named && { variables: { GIT_DIR: named, GIT_WORK_TREE: root } }
    return { root, gitDir, commonDir, head: commit, branch: commit && ref, ...variables }
  }
  return undefined
}

/** The checked-out commit of the repository that contains `dir`, or '' if there is none. Ignores uncommitted edits. */
export const gitCommitOf = async (dir: string): Promise<string> => (await workTreeOf(dir))?.head ?? ''

/** `.git` is a folder, or the file of a worktree or submodule that names one. */
async function gitDirIn(folder: string): Promise<string | undefined> {
  const path = join(folder, '.git')
  const kind = await stat(path).catch(() => undefined)
  if (!kind) return undefined
  if (kind.isDirectory()) return path
  const named = /^gitdir: (.+)$/m.exec(await textOf(path))?.[1]
  return named === undefined ? undefined : resolve(folder, named.trim())
}

async function commitAt(ref: string, folders: readonly string[]): Promise<string> {
  if (!refName.test(ref)) return ''
  for (const folder of folders) {
    const loose = await textOf(join(folder, ref))
    if (hash.test(loose)) return loose
    const packed = (await textOf(join(folder, 'packed-refs'))).split('\n').find((line) => line.endsWith(` ${ref}`))
    const commit = packed?.slice(0, packed.indexOf(' ')) ?? ''
    if (hash.test(commit)) return commit
  }
  return ''
}

/** Returns the trimmed text, or '' if the file is unreadable or too large. */
export const textOf = async (path: string): Promise<string> =>
  (await readInput(path, limits.gitOutputBytesMax).then(String, () => '')).trim()

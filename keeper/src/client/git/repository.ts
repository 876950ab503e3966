import { existsSync, statSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { limits } from '../../base/limits.js'
import { pathsDownTo } from '../../base/lists.js'
import { withSlashes } from '../../base/platform.js'
import { type WorkTree, workTreeOf } from '../../compiler/source/git.js'
import { parseCommit } from './commit.js'
import { git, gitBytes, gitLines, requireGit, runGit } from './run.js'
import type { Commit, Repository } from './types.js'

const SUBMODULE_MODE = '160000'
const SPARSE_TAG = 'S'
const PLAIN_TAG = 'H'

/** The innermost repository that contains `dir`, if there is one. Where git fails, it is read from its files. */
export async function repositoryOf(dir: string): Promise<Repository | undefined> {
  const tree = await workTreeOf(dir, process.env)
  if (!tree) return undefined
  const newest = `--max-count=${limits.checkoutCommitsMax}`
  const listed = await runGit(tree, 'rev-list', '--ignore-missing', newest, 'HEAD', '--')
  if (listed instanceof Error) return (await import('./without-git.js')).readWithoutGit(tree, listed.message)
  return withGit(tree, listed.toString().split('\n').filter(Boolean))
}

/**
 * The repositories that contain `dir`. `outermost` has the others as submodules. Earlier publishes are searched in the history of
 * `judge`. That is a superproject if it records its submodule's current commit, and otherwise the submodule.
 */
export async function nestingOf(
  dir: string,
): Promise<Record<'innermost' | 'judge' | 'outermost', Repository> | undefined> {
  const innermost = await repositoryOf(dir)
  if (!innermost) return undefined
  const { root, ancestors } = innermost
  const outer = root === dirname(root) ? undefined : await nestingOf(dirname(root))
  const [head] = outer?.innermost.ancestors ?? []
  const recorded = outer && head && (await outer.innermost.idAt(head, pathFrom(outer.innermost.root, root)))
  if (!outer || !recorded) return { innermost, judge: innermost, outermost: innermost }
  return { ...outer, innermost, judge: recorded === ancestors[0] ? outer.judge : innermost }
}

const withGit = (tree: WorkTree, ancestors: readonly string[]): Repository => ({
  ...tree,
  ancestors,
  ends: () => commitsOf(tree, '--max-parents=0', 'HEAD', '--'),
  changing(path, sinceMs, known) {
    const bounds = [`--max-age=${Math.floor(sinceMs / 1_000)}`, `--max-count=${limits.searchedVersionsMax}`]
    const range = ['HEAD', ...known.map((id) => `^${id}`), '--', ...(path === '.' ? [] : [path])]
    return commitsOf(tree, '--ignore-missing', '--full-history', ...bounds, ...range)
  },
  commit: async (id) => parseCommit(id, await git(tree, 'cat-file', 'commit', id)),
  // `--filters` resolves a pointer of Git LFS to the content that was published.
  fileAt: async (commit, path) =>
    (await idAt(tree, commit, path)) ? requireGit(tree, 'cat-file', '--filters', `${commit}:${path}`) : undefined,
  idAt: (commit, path) => idAt(tree, commit, path),
  tracked: async (path) =>
    (await gitLines(tree, 'ls-files', '-z', '-t', '--stage', '--', path)).map((line) => {
      const [tag, mode, id = ''] = line.split(' ')
      return { path: pathOf(line), id, isSubmodule: mode === SUBMODULE_MODE, isSparse: tag === SPARSE_TAG }
    }),
  async isUncommitted(path) {
    const options = ['--porcelain', '--untracked-files=normal', '--ignore-submodules=none']
    return (await gitLines(tree, 'status', ...options, '--', path)).length > 0 || hasHiddenEdits(tree, path)
  },
  async isConverted(folder) {
    const isAutomatic = /^(?:true|yes|on|1|input)$/i.test(await git(tree, 'config', 'core.autocrlf'))
    const options = ['-z', '--eol', '--cached', '--others', '--exclude-standard']
    // A line is `i/lf w/crlf attr/text=auto`: the line ends in git and on the disk, and the file's attributes.
    const isConverted = (line: string): boolean =>
      !/^i\/(?:crlf|mixed)|^[^\t]*(?:-text|eol=crlf)/.test(line) && (isAutomatic || /^[^\t]*attr\/text/.test(line))
    const all = new Set((await gitLines(tree, 'ls-files', ...options, '--', folder)).filter(isConverted).map(pathOf))
    return (path) => all.has(path)
  },
})

/** A line is `MODE TYPE ID\tPATH`. Unlike `rev-parse`, `ls-tree` fails only if it cannot read an object. */
const idAt = async (tree: WorkTree, commit: string, path: string): Promise<string> =>
  (await gitLines(tree, 'ls-tree', '-z', commit, '--', path))[0]?.split(/\s/)[2] ?? ''

/** `git status` does not look at a file with `--skip-worktree` or `--assume-unchanged`. */
async function hasHiddenEdits(tree: WorkTree, folder: string): Promise<boolean> {
  const hidden = (await gitLines(tree, 'ls-files', '-z', '-v', '--stage', '--', folder)).filter(
    (line) =>
      !line.startsWith(PLAIN_TAG) && statSync(join(tree.root, pathOf(line)), { throwIfNoEntry: false })?.isFile(),
  )
  const ids = hidden.length > 0 ? await gitLines(tree, 'hash-object', '--', ...hidden.map(pathOf)) : []
  return hidden.some((line, at) => line.split(' ')[2] !== ids[at])
}

const pathOf = (line: string): string => line.slice(line.indexOf('\t') + 1)

/** `--header` prints each commit as it is stored, so with the parents that a shallow clone hides. */
const commitsOf = async (tree: WorkTree, ...args: readonly string[]): Promise<Commit[]> =>
  (await requireGit(tree, 'rev-list', '--header', ...args))
    .toString()
    .split('\0')
    .flatMap((text) => (text === '' ? [] : parseCommit(text.slice(0, text.indexOf('\n')), text)))

/** `commit` may be abbreviated. */
export const isAncestor = async (repository: Repository, commit: string): Promise<boolean> =>
  repository.ancestors.some((id) => id.startsWith(commit)) ||
  (await gitBytes(repository, 'merge-base', '--is-ancestor', commit, 'HEAD')) !== undefined

/**
 * True if HEAD has a commit that the remote's default branch lacks. Without a default branch, all remote branches count. A detached
 * HEAD is never ahead, because it is usually a pipeline's checkout of a remote commit.
 */
export async function isAheadOfRemotes(repository: Repository): Promise<boolean> {
  if (repository.branch === '') return false
  const firstRef = (pattern: string): Promise<string> =>
    git(repository, 'for-each-ref', '--count=1', '--format=%(refname)', pattern)
  const shared = (await firstRef('refs/remotes/origin/HEAD')) || ((await firstRef('refs/remotes')) && '--remotes')
  return shared !== '' && (await git(repository, 'rev-list', '--max-count=1', 'HEAD', '--not', shared, '--')) !== ''
}

/** The path from the folder `root` to a real path, as git writes it. */
export const pathFrom = (root: string, real: string): string => withSlashes(relative(root, real)) || '.'

/** The submodule that `path` lies in, or else `path`. The repository knows nothing below it. */
export const holderOf = ({ root }: Repository, path: string): string =>
  pathsDownTo(path).find((folder) => existsSync(join(root, folder, '.git'))) ?? path

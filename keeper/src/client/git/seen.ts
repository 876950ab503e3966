/** Looks for earlier publishes of a source in the git history of a directory. */

import { existsSync } from 'node:fs'
import { realpath } from 'node:fs/promises'
import { join, posix } from 'node:path'
import type { LostEdit__Output, UnseenPublish__Output } from '@keeper/proto'
import { placeOf } from '../../base/host.js'
import { limits } from '../../base/limits.js'
import { commitIdOf, isCommitId } from '../../model/commits.js'
import { type Fate, fateOf, piecesOf } from '../../model/file-edits.js'
import type { Notify } from '../types.js'
import { holderOf, isAncestor, nestingOf, pathFrom, repositoryOf } from './repository.js'
import { git, gitLines, runGit, UnreadableHistory } from './run.js'
import type { Commit, Repository } from './types.js'

type Publish = UnseenPublish__Output

const OVERWRITTEN: Fate = 'overwritten'

/** Returns the ids of the publishes that the checkout has seen. A shallow clone first fetches more of its history. Rejects with E_HISTORY_UNKNOWN. */
export async function seenOf(dir: string, publishes: readonly Publish[], notify: Notify): Promise<string[]> {
  const first = (await nestingOf(dir))?.judge
  const repository = first && isShallow(first) ? await deepened(first, notify) : first
  if (!repository) return []
  const folder = pathFrom(repository.root, await realpath(dir))
  const seen: string[] = []
  for (const publish of publishes) {
    const edits = publish.edits.map((edit) => ({ ...edit, path: posix.join(folder, edit.path) }))
    if (await hasSeen(repository, { ...publish, edits }, publish.place === placeOf(dir))) seen.push(publish.id)
    else if (await isBeyondHistory(repository, publish))
      throw new UnreadableHistory(
        `its history does not reach back to the publish of ${publish.gitCommit || publish.place}`,
        repository.gitError,
      )
  }
  return seen
}

const isShallow = ({ commonDir }: Repository): boolean => existsSync(join(commonDir, 'shallow'))

/** Fetches ancestors of HEAD. It changes no branch and no file. */
async function deepened(repository: Repository, notify: Notify): Promise<Repository | undefined> {
  const remotes = repository.gitError ? [] : await gitLines(repository, 'remote')
  const remote = remotes.includes('origin') ? 'origin' : remotes[0]
  if (remote === undefined) return repository
  notify({ kind: 'fetching', remote })
  const options = ['--quiet', '--no-tags', '--no-recurse-submodules', `--deepen=${limits.deepenedCommits}`]
  // HEAD may be a local commit, but the commits at which the history ends came from the remote.
  const ends = (await repository.ends()).map(({ id }) => id)
  const fetched = await runGit(repository, 'fetch', ...options, '--', remote, ...ends)
  if (fetched instanceof Error) notify({ kind: 'fetch-failed', error: fetched })
  return repositoryOf(repository.root)
}

async function hasSeen(repository: Repository, publish: Publish, isSamePlace: boolean): Promise<boolean> {
  const commit = commitIdOf(publish.gitCommit)
  const hasCommit = isCommitId(commit) && (await isAncestor(repository, commit))
  // The publish is that commit itself, without uncommitted edits.
  if (hasCommit && commit === publish.gitCommit) return true
  if (isSamePlace && (hasCommit || (await hasDiscarded(repository, publish)))) return true
  const isOwn = isSamePlace && !isCommitId(commit)
  for (const edit of publish.edits)
    if (!(await hasSeenEdit(repository, publish, edit, { hasCommit, isOwn }))) return false
  return true
}

/**
 * True if this clone has amended or reset the published commit, and never pushed it. Checking out an old branch, or rerunning an old
 * job, discards nothing.
 */
async function hasDiscarded(repository: Repository, { gitCommit, isUnpushed }: Publish): Promise<boolean> {
  const commit = commitIdOf(gitCommit)
  if (!isCommitId(commit) || !(await git(repository, 'rev-list', '--walk-reflogs', 'HEAD', '--')).includes(commit))
    return false
  // A runner may move even the remote's branch back to the commit of its job.
  if (!isUnpushed && (await gitLines(repository, 'remote')).length > 0) return false
  return (await gitLines(repository, 'branch', '--all', '--contains', commit)).length === 0
}

async function hasSeenEdit(
  repository: Repository,
  publish: Publish,
  edit: LostEdit__Output,
  { hasCommit, isOwn }: { readonly hasCommit: boolean; readonly isOwn: boolean },
): Promise<boolean> {
  const path = holderOf(repository, edit.path)
  const later = await commitsAfter(repository, publish, path)
  // The edit may be older than the published commit, and lie in the history that both have.
  const shared = await mergeBaseOf(repository, publish)
  if (shared && (await keeps(repository, shared, edit))) return true
  for (const commit of later) if (await makes(repository, commit, edit)) return true
  // Git knows nothing of a generated file, so only the order of the commits counts.
  if (await isGenerated(repository, path))
    return (hasCommit && edit.fate === OVERWRITTEN) || (await commitsAfter(repository, publish, '.')).length > 0
  // A pipeline edits files before each publish, for example to write a version into them.
  if (hasCommit && (await isSameUser(repository, publish)) && (await repository.isUncommitted(path)))
    return edit.fate === OVERWRITTEN || later.length > 0 || (await isMadeInSubmodule(repository, publish, edit))
  if (edit.fate !== OVERWRITTEN) return false
  // The author may have changed the lines again before a squash. The version in the repository then wins.
  // A rebase gives all its commits the same time. Without a shared commit, the commits of that second may predate the publish.
  const isLater = ({ committedMs }: Commit): boolean => Boolean(shared) || committedMs > Number(publish.committedMs)
  const own = later.filter(isLater).find(({ email }) => publish.emails.includes(email))
  if (isOwn || own === undefined) return isOwn
  return (
    repository.gitError !== undefined || (await git(repository, 'branch', '--remotes', '--contains', own.id)) !== ''
  )
}

const isSameUser = async (repository: Repository, { emails: [email = ''] }: Publish): Promise<boolean> =>
  (await git(repository, 'config', 'user.email')) === email

/** The commit ids that the keeper has stored with the publish. */
const commitsOf = ({ gitCommit, commits }: Publish): string[] => [commitIdOf(gitCommit), ...commits].filter(isCommitId)

/** The newest commit that HEAD shares with the publisher, if the checkout has one of the publisher's newest. */
async function mergeBaseOf(repository: Repository, publish: Publish): Promise<string | undefined> {
  const known = commitsOf(publish)
  if (known.length === 0) return undefined
  const present = repository.gitError
    ? []
    : await gitLines(repository, 'rev-list', '--no-walk', '--ignore-missing', ...known, '--')
  if (present.length > 0) return git(repository, 'merge-base', 'HEAD', ...present)
  return repository.ancestors.find((id) => known.includes(commitIdOf(id)))
}

/** For a file in a submodule, the commit that `commit` records for the submodule counts. */
async function keeps(repository: Repository, commit: string, edit: LostEdit__Output): Promise<boolean> {
  const inner = await inSubmodule(repository, edit)
  const recorded = inner && (await repository.idAt(commit, holderOf(repository, edit.path)))
  if (inner && recorded) return keeps(inner.repository, recorded, inner.edit)
  return fateOf(edit, piecesOf(await repository.fileAt(commit, edit.path))) === 'kept'
}

async function inSubmodule(
  outer: Repository,
  edit: LostEdit__Output,
): Promise<{ repository: Repository; edit: LostEdit__Output } | undefined> {
  const holder = holderOf(outer, edit.path)
  const repository = holder === edit.path ? undefined : await repositoryOf(join(outer.root, holder))
  return repository && { repository, edit: { ...edit, path: posix.relative(holder, edit.path) } }
}

/** For a pipeline that moves a submodule to the tip of its branch, and commits nothing. */
async function isMadeInSubmodule(outer: Repository, publish: Publish, edit: LostEdit__Output): Promise<boolean> {
  const inner = await inSubmodule(outer, edit)
  return inner !== undefined && hasSeenEdit(inner.repository, publish, inner.edit, { hasCommit: false, isOwn: false })
}

/**
 * True if this commit introduces the edit, as a rebased or squashed copy does. Having the edit's lines is not enough, because a commit
 * on an old branch has the lines of a revert without reverting anything.
 */
async function makes(repository: Repository, { id, parents }: Commit, edit: LostEdit__Output): Promise<boolean> {
  if (!(await keeps(repository, id, edit))) return false
  for (const parent of parents) if (await keeps(repository, parent, edit)) return false
  return true
}

const isGenerated = async (repository: Repository, path: string): Promise<boolean> =>
  existsSync(join(repository.root, path)) && (await repository.tracked(path)).length === 0

/** The commits of HEAD that change `path` and that the publisher did not have, newest first. */
const commitsAfter = (repository: Repository, publish: Publish, path: string): Promise<Commit[]> =>
  repository.changing(path, Number(publish.committedMs), commitsOf(publish))

/** True if the readable history ends at a commit that may come after the publish. */
async function isBeyondHistory(repository: Repository, publish: Publish): Promise<boolean> {
  const known = new Set(commitsOf(publish))
  const isCut = ({ committedMs, parents }: Commit): boolean =>
    committedMs >= Number(publish.committedMs) && parents.some((id) => !known.has(commitIdOf(id)))
  return repository.ancestors.length === 0 || (await repository.ends()).some(isCut)
}

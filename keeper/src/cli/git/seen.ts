/** Looks for earlier publishes of a source in the git history of a directory. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { LostEdit__Output, UnseenPublish__Output } from '@keeper/proto'
import { placeOf } from '../../base/host.js'
import { limits } from '../../base/limits.js'
import { commitIdOf, isCommitId } from '../../model/commits.js'
import { type Fate, fateOf, piecesOf } from '../../model/file-edits.js'
import type { Output } from '../output/output.js'
import { git, gitBytes, gitLines, isUncommitted } from './run.js'

type Publish = UnseenPublish__Output

interface Commit {
  readonly id: string
  readonly parents: readonly string[]
  /** Of its author. */
  readonly email: string
}

const OVERWRITTEN: Fate = 'overwritten'

/** Returns the ids of the publishes that the checkout has seen. A shallow clone first fetches more of its history. */
export async function seenOf(dir: string, publishes: readonly Publish[], output: Output): Promise<string[]> {
  if (await isShallow(dir)) await deepen(dir, output)
  const seen: string[] = []
  for (const publish of publishes) {
    if (await hasSeen(dir, publish)) seen.push(publish.id)
    else if (await isBeyondHistory(dir, publish)) {
      output.error(`warning · ${unprovenText(publish)}`)
      seen.push(publish.id)
    }
  }
  return seen
}

const unprovenText = ({ gitCommit }: Publish): string =>
  `this shallow clone does not reach back to the publish of ${gitCommit || 'a folder without git'}, so it counts as newer; clone with full history to be sure`

const isShallow = async (dir: string): Promise<boolean> =>
  (await git(dir, 'rev-parse', '--is-shallow-repository')) === 'true'

/** Fetches ancestors of HEAD. It changes no branch and no file. */
async function deepen(dir: string, output: Output): Promise<void> {
  const remotes = await gitLines(dir, 'remote')
  const remote = remotes.includes('origin') ? 'origin' : remotes[0]
  if (remote === undefined) return
  output.error(`note · fetching history from ${remote}, to see whether this shallow clone has the published changes`)
  const options = ['--quiet', '--no-tags', '--no-recurse-submodules', `--deepen=${limits.deepenedCommits}`]
  // HEAD may be a local commit, but the commits at which the history ends came from the remote.
  await git(
    dir,
    'fetch',
    ...options,
    '--',
    remote,
    ...(await gitLines(dir, 'rev-list', '--max-parents=0', 'HEAD', '--')),
  )
}

async function hasSeen(dir: string, publish: Publish): Promise<boolean> {
  const commit = commitIdOf(publish.gitCommit)
  const isAncestor =
    isCommitId(commit) && (await gitBytes(dir, 'merge-base', '--is-ancestor', commit, 'HEAD')) !== undefined
  // The publish is that commit itself, without uncommitted edits.
  if (isAncestor && commit === publish.gitCommit) return true
  const isOwn = publish.place === placeOf(dir)
  // A checkout may take back its own publish after an amend, a rebase or a reset.
  if (isOwn && (isAncestor || (await wasCheckedOut(dir, commit)))) return true
  for (const edit of publish.edits) if (!(await hasSeenEdit(dir, publish, edit, { isAncestor, isOwn }))) return false
  return true
}

const wasCheckedOut = async (dir: string, commit: string): Promise<boolean> =>
  (await gitLines(dir, 'rev-list', '--walk-reflogs', 'HEAD', '--')).some((one) => commitIdOf(one) === commit)

async function hasSeenEdit(
  dir: string,
  publish: Publish,
  edit: LostEdit__Output,
  { isAncestor, isOwn }: { readonly isAncestor: boolean; readonly isOwn: boolean },
): Promise<boolean> {
  const { path } = edit
  const later = await commitsAfter(dir, publish, path)
  // The edit may be older than the published commit, and lie in the history that both have.
  const shared = await mergeBaseOf(dir, publish)
  if (shared !== '' && (await keeps(dir, shared, edit))) return true
  for (const commit of later) if (await makes(dir, commit, edit)) return true
  // Git knows nothing of a generated file, so only the order of the commits counts.
  if (await isGenerated(dir, path)) return isRegenerated(dir, publish, edit, isAncestor)
  // A pipeline edits files before each publish, for example to write a version into them.
  const isSameUser = (await git(dir, 'config', 'user.email')) === (publish.emails[0] ?? '')
  if (isAncestor && isSameUser && (await isUncommitted(dir, path))) return edit.fate === OVERWRITTEN || later.length > 0
  if (edit.fate !== OVERWRITTEN) return false
  // The author changed the lines again before the squash. The repository has the last word then.
  const own = later.find(({ email }) => publish.emails.includes(email))
  return isOwn || (own !== undefined && (await git(dir, 'branch', '--remotes', '--contains', own.id)) !== '')
}

/** The commits of the publisher that the keeper knows. */
const commitsOf = ({ gitCommit, commits }: Publish): string[] => [commitIdOf(gitCommit), ...commits].filter(isCommitId)

/** The newest commit that HEAD shares with the publisher; '' if the checkout has none of the publisher's newest. */
async function mergeBaseOf(dir: string, publish: Publish): Promise<string> {
  const present = await gitLines(dir, 'rev-list', '--no-walk', '--ignore-missing', ...commitsOf(publish), '--')
  return present.length > 0 ? await git(dir, 'merge-base', 'HEAD', ...present) : ''
}

const keeps = async (dir: string, commit: string, edit: LostEdit__Output): Promise<boolean> =>
  fateOf(edit, piecesOf(await gitBytes(dir, 'show', `${commit}:./${edit.path}`))) === 'kept'

/** True for a rebased or squashed copy of the edit. A commit on an old branch may have the lines of a revert without it. */
async function makes(dir: string, { id, parents }: Commit, edit: LostEdit__Output): Promise<boolean> {
  if (!(await keeps(dir, id, edit))) return false
  for (const parent of parents) if (await keeps(dir, parent, edit)) return false
  return true
}

const isGenerated = async (dir: string, path: string): Promise<boolean> =>
  existsSync(join(dir, path)) && (await git(dir, 'ls-files', '--', path)) === ''

const isRegenerated = async (
  dir: string,
  publish: Publish,
  { fate }: LostEdit__Output,
  isAncestor: boolean,
): Promise<boolean> => (isAncestor && fate === OVERWRITTEN) || (await commitsAfter(dir, publish)).length > 0

/** The commits of HEAD that the publisher did not have, newest first. With `path`, only those that change it. */
async function commitsAfter(dir: string, publish: Publish, ...path: readonly string[]): Promise<Commit[]> {
  const known = commitsOf(publish).map((id) => `^${id}`)
  const bounds = [
    `--max-age=${Math.floor(Number(publish.committedMs) / 1_000)}`,
    `--max-count=${limits.searchedVersionsMax}`,
  ]
  const format = ['--ignore-missing', '--full-history', '--no-show-signature', '--format=%H%x00%P%x00%ae']
  const lines = await gitLines(dir, 'log', ...format, ...bounds, 'HEAD', ...known, '--', ...path)
  return lines.map((line) => {
    const [id = '', parents = '', email = ''] = line.split('\0')
    return { id, parents: parents.split(' ').filter(Boolean), email }
  })
}

/** True if a shallow clone ends at a commit that is later than the publish, so that it cannot tell. */
async function isBeyondHistory(dir: string, publish: Publish): Promise<boolean> {
  if (!(await isShallow(dir))) return false
  const known = new Set(commitsOf(publish))
  const ends = await gitLines(dir, 'rev-list', '--max-parents=0', '--timestamp', 'HEAD', '--')
  return ends.some((line) => {
    const [seconds = '', id = ''] = line.split(' ')
    return 1_000 * Number(seconds) >= Number(publish.committedMs) && !known.has(commitIdOf(id))
  })
}

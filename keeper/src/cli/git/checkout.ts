/** Tells a keeper what the git history of a directory contains. */

import type { ApplyHeader, UnseenPublish__Output } from '@keeper/proto'
import { placeOf } from '../../base/host.js'
import { limits } from '../../base/limits.js'
import { gitCommitOf } from '../../features/config/compile/source/git.js'
import { commitIdOf, commitText } from '../../model/commits.js'
import type { Output } from '../output/output.js'
import { git, gitLines, isUncommitted } from './run.js'
import { seenOf } from './seen.js'

/** The fields of a header that say where the files come from. */
export type Origin = Pick<ApplyHeader, 'gitCommit' | 'checkout' | 'place'>

export async function originOf(dir: string, output: Output): Promise<Origin> {
  const place = placeOf(dir)
  const [ancestors, head, email, hasEdits] = await Promise.all([
    gitLines(dir, 'rev-list', `--max-count=${limits.checkoutCommitsMax}`, 'HEAD', '--'),
    git(dir, 'cat-file', 'commit', 'HEAD'),
    git(dir, 'config', 'user.email'),
    isUncommitted(dir, '.'),
  ])
  const [commit] = ancestors
  if (commit === undefined) {
    if ((await gitCommitOf(dir)) !== '') output.error(`note · ${WITHOUT_GIT}`)
    return { place, gitCommit: '' }
  }
  const [fields = ''] = head.split('\n\n', 1)
  // `rev-list` hides the parents in a shallow clone, but the commit itself names them.
  const parents = Array.from(fields.matchAll(/^parent ([0-9a-f]+)$/gm), ([, id = '']) => id)
  const commits = [...new Set([commit, ...parents, ...ancestors].map(commitIdOf))].slice(0, limits.checkoutCommitsMax)
  const committedMs = 1_000 * Number(/^committer .*> (\d+) /m.exec(fields)?.[1] ?? 0)
  // Uncommitted edits are not the work of the commit's author.
  const authors = hasEdits ? [email] : [email, /^author .*<(.*)> /m.exec(fields)?.[1] ?? '']
  const emails = authors.filter((one) => one !== '' && Buffer.byteLength(one) <= limits.nameBytesMax)
  return { place, gitCommit: commitText(commit, hasEdits), checkout: { commits, committedMs, emails } }
}

const WITHOUT_GIT =
  'git is not on the PATH or cannot read this repository, so only a config that equals an older revision is refused as outdated'

/** A header that the keeper decides on without a question. */
export const answered = <Header extends ApplyHeader>(header: Header, seen: readonly string[] = []): Header =>
  header.checkout && !header.checkout.isAnswered
    ? { ...header, checkout: { ...header.checkout, seen: [...seen], isAnswered: true } }
    : header

let lastSearch: Promise<unknown> = Promise.resolve()

/**
 * Sends a directory. If the keeper asks whether its history contains earlier publishes, looks for them and sends the
 * directory again. Returns the last reply, and the header with the answer.
 */
export async function sendAnswering<Reply>(
  { dir, header, output }: { readonly dir: string; readonly header: ApplyHeader; readonly output: Output },
  send: (header: ApplyHeader) => Promise<Reply>,
  unseenOf: (reply: Reply) => readonly UnseenPublish__Output[],
): Promise<{ readonly reply: Reply; readonly header: ApplyHeader }> {
  const reply = await send(header)
  const unseen = unseenOf(reply)
  if (unseen.length === 0) return { reply, header }
  // Several sites may ask at once, and git locks a shallow clone while it fetches.
  const seen = lastSearch.then(() => seenOf(dir, unseen, output))
  lastSearch = seen.catch(() => {})
  const withAnswer = answered(header, await seen)
  return { reply: await send(withAnswer), header: withAnswer }
}

/** Tells a keeper what the git history of a directory contains. */

import { existsSync } from 'node:fs'
import { realpath } from 'node:fs/promises'
import { join } from 'node:path'
import type { ApplyHeader, UnseenPublish__Output } from '@keeper/proto'
import { placeOf } from '../../base/host.js'
import { limits } from '../../base/limits.js'
import { commitIdOf, commitText } from '../../model/commits.js'
import type { Notify } from '../types.js'
import { commitAuthor } from './author.js'
import { isAheadOfRemotes, nestingOf, pathFrom } from './repository.js'
import { git } from './run.js'
import { seenOf } from './seen.js'
import { lackingIn } from './working-tree.js'

/** The header fields that say where the files come from. `author` is set only if the directory has no uncommitted edits. */
export type FilesOrigin = Pick<ApplyHeader, 'gitCommit' | 'checkout' | 'place' | 'author'>

export async function originOf(dir: string, notify: Notify): Promise<FilesOrigin> {
  const place = placeOf(dir)
  const nesting = await nestingOf(dir)
  if (!nesting) return { place, gitCommit: '' }
  const { innermost, judge, outermost } = nesting
  const [id] = judge.ancestors
  if (judge.gitError) notify({ kind: 'without-git', gitError: judge.gitError })
  if (id === undefined) {
    // Without git, the HEAD of a repository with reftables cannot be read. Any other repository without a HEAD has no commit yet.
    const hasHistory = judge.gitError && (judge.head || existsSync(join(judge.commonDir, 'reftable')))
    const checkout = { commits: judge.head ? [commitIdOf(judge.head)] : [], isUnpushed: true }
    return { place, gitCommit: judge.head && commitText(judge.head, true), ...(hasHistory && { checkout }) }
  }
  const real = await realpath(dir)
  const [{ parents, committedMs, author, email }, user, hasEdits, absent, isAhead] = await Promise.all([
    judge.commit(id),
    git(judge, 'config', 'user.email'),
    innermost.isUncommitted(pathFrom(innermost.root, real)),
    lackingIn(outermost, real),
    isAheadOfRemotes(judge),
  ])
  const lacking = absent.map((path) => pathFrom(real, path))
  if (lacking.length > 0) notify({ kind: 'lacking', paths: lacking })
  // A plain clone of a submodule's repository finds the publish by the submodule's commit.
  const all = [id, ...parents, ...innermost.ancestors.slice(0, 1), ...judge.ancestors]
  const commits = [...new Set(all.map(commitIdOf))].slice(0, limits.checkoutCommitsMax)
  const isShort = (text: string): boolean => Buffer.byteLength(text) <= limits.nameBytesMax
  // Uncommitted edits are not the work of the commit's author.
  const emails = (hasEdits ? [user] : [user, email]).filter((one) => one !== '' && isShort(one))
  const branch = isShort(judge.branch) ? judge.branch : ''
  const checkout = { commits, committedMs, emails, lacking, branch, isUnpushed: hasEdits || isAhead }
  return { place, gitCommit: commitText(id, hasEdits), checkout, ...(!hasEdits && { author: commitAuthor(author) }) }
}

/** Adds the answer `seen` to a header, so that the keeper does not ask about the git history. */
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
  { dir, header, notify }: { readonly dir: string; readonly header: ApplyHeader; readonly notify: Notify },
  send: (header: ApplyHeader) => Promise<Reply>,
  unseenOf: (reply: Reply) => readonly UnseenPublish__Output[],
): Promise<{ readonly reply: Reply; readonly header: ApplyHeader }> {
  const reply = await send(header)
  const unseen = unseenOf(reply)
  if (unseen.length === 0) return { reply, header }
  // Several sites may ask at once, and git locks a shallow clone while it fetches.
  const seen = lastSearch.then(() => seenOf(dir, unseen, notify))
  lastSearch = seen.catch(() => {})
  const withAnswer = answered(header, await seen)
  return { reply: await send(withAnswer), header: withAnswer }
}

/** Converts between the wire and what a plan knows of a client's git history. */

import type { Checkout__Output, LostEdit, UnseenPublish } from '@keeper/proto'
import { invalidArgument, type KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { groupBy } from '../../../base/lists.js'
import { isCommitId, lackingText } from '../../../model/commits.js'
import type { CountedPiece } from '../../../model/file-edits.js'
import type { Checkout } from '../../../model/records/config.js'
import { plainName } from '../../../model/sources.js'
import { uint } from '../../../session/grpc/calls.js'
import type { JudgedEdit } from '../plan/folder.js'
import { idOf, UnseenQuestion } from '../plan/lost-updates.js'
import type { FilesState } from '../types.js'

/** The author of the commit, and the publisher. */
const EMAILS_MAX = 2

/** Throws E_INVALID_ARGUMENT. */
export function checkoutOf(checkout: Checkout__Output): Checkout {
  const { commits, committedMs, emails, seen, isAnswered, lacking, branch, isUnpushed } = checkout
  if (commits.length > limits.checkoutCommitsMax || !commits.every(isCommitId))
    throw invalid(`at most ${limits.checkoutCommitsMax} commits, each as 12 hexadecimal digits`)
  if (emails.length > EMAILS_MAX || seen.length > limits.sourceTreesMax)
    throw invalid(`at most ${EMAILS_MAX} emails and ${limits.sourceTreesMax} seen publishes`)
  if (lacking.length > limits.lackingPathsMax) throw invalidArgument(lackingText(lacking))
  if ([...emails, ...seen, ...lacking, branch].some((text) => Buffer.byteLength(text) > limits.nameBytesMax))
    throw invalid(`no text of more than ${limits.nameBytesMax} bytes`)
  const origin = { commits, committedMs: uint('committed_ms', committedMs), emails, branch }
  return { ...origin, lacking, ...(isUnpushed && { isUnpushed }), ...(isAnswered && { seen }) }
}

const invalid = (expected: string): KeeperError => invalidArgument(`checkout has ${expected}`)

/** The publishes that the client is to look for in its history; none unless one of the refusals asks for that. */
export function wireUnseen(refusals: readonly KeeperError[]): UnseenPublish[] {
  const losses = refusals.flatMap((refusal) => (refusal instanceof UnseenQuestion ? refusal.losses : []))
  return Array.from(
    groupBy(losses, ({ tree }) => tree),
    ([tree, own]) => {
      const { commits = [], committedMs = 0, emails = [], branch = '', isUnpushed = false } = tree.git ?? {}
      const all = own.flatMap(({ edits }) => edits)
      // The client gives one answer for the whole publish, so it gets the reverted edits first.
      const worstFirst = all.toSorted((a, b) => Number(b.fate === 'taken-back') - Number(a.fate === 'taken-back'))
      const edits = worstFirst.slice(0, limits.lostEditsMax).map(wireEdit)
      const { gitCommit, place } = tree
      const origin = { commits: [...commits], committedMs, emails: [...emails], branch, isUnpushed }
      return { id: idOf(tree), gitCommit, place, ...origin, edits }
    },
  )
}

const wireEdit = ({ path, fate, lines, parts }: JudgedEdit): LostEdit => ({
  path,
  fate,
  lines: sample(lines),
  parts: sample(parts),
})

/** Evenly spaced pieces, so that the sample covers the whole file, and both added and removed text. */
function sample(pieces: readonly CountedPiece[]): CountedPiece[] {
  const step = Math.ceil(pieces.length / limits.lostPiecesMax)
  return pieces.filter((_, at) => at % step === 0)
}

export const wireFiles = (files: FilesState | undefined): Record<'differing' | 'released' | 'leftOut', string[]> => ({
  leftOut: files?.leftOut?.map(plainName) ?? [],
  differing: [...(files?.differing ?? [])],
  released: [...(files?.released ?? [])],
})

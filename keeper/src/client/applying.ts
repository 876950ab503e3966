import type {
  ApplyHeader,
  EditHeader,
  Exact,
  PlannedConfig__Output,
  PlanPiece__Output,
  PlanSummary__Output,
  PublishResult__Output,
  Sendable,
} from '@keeper/proto'
import { KeeperError } from '../base/errors.js'
import type { SourceTree } from '../compiler/types.js'
import { WAY_BACK_RULE } from '../model/sources.js'
import { exact } from './exact.js'
import { authorOf } from './git/author.js'
import { originOf, sendAnswering } from './git/checkout.js'
import { pieces, sendStreamed, sendTree } from './send-tree.js'
import type { ClientContext, Notify } from './types.js'

export interface DirectoryOptions {
  readonly takeover?: boolean
  readonly acceptTypes?: boolean
  readonly now?: boolean
}

/** The fields of the header that describe a directory, without those of `sourceHeader`. */
export async function directoryHeader(dir: string, options: DirectoryOptions, notify: Notify): Promise<ApplyHeader> {
  const origin = await originOf(dir, notify)
  return exact<ApplyHeader>()({
    ...origin,
    author: origin.author ?? (await authorOf(dir)),
    takeover: options.takeover ?? false,
    releaseCorrected: true,
    now: options.now ?? false,
    refuseTypeChanges: !options.acceptTypes,
  })
}

/** Sends the apply, and answers the keeper's question about the git history of `dir`. Returns the answered header too. */
export const applyAnswering = (
  context: ClientContext,
  header: ApplyHeader,
  tree: SourceTree,
  dir: string,
): Promise<{ readonly reply: PublishResult__Output; readonly header: ApplyHeader }> =>
  sendAnswering(
    { dir, header, notify: context.notify },
    (one) => sendApply(context, one, tree),
    ({ unseen }) => unseen,
  )

const newOptionOf = ({ now }: { readonly now?: boolean | undefined }): string | undefined => (now ? '--now' : undefined)

export async function sendApply(
  context: ClientContext,
  header: ApplyHeader,
  tree: SourceTree,
): Promise<PublishResult__Output> {
  const open = (requestId: string) => context.client.stream('configs', 'Apply', requestId, newOptionOf(header))
  const answers = await sendTree(context, open, header, tree)
  const result = answers.findLast((answer) => answer.result)?.result
  if (!result) throw new KeeperError('E_CONNECTION', 'the keeper ended the call without a result')
  return result
}

export interface FetchedPlan {
  readonly summary: PlanSummary__Output
  readonly configs: readonly PlannedConfig__Output[]
}

/** Asks a keeper what applying a directory would change. */
export async function fetchPlan<Header extends Sendable<ApplyHeader>>(
  context: ClientContext,
  header: Exact<Header, ApplyHeader>,
  tree: SourceTree,
): Promise<FetchedPlan> {
  const open = (requestId: string) => context.client.stream('changes', 'Plan', requestId, newOptionOf(header))
  const pieces = await sendTree<PlanPiece__Output, Header>(context, open, header, tree)
  const summary = pieces.findLast((piece) => piece.summary)?.summary
  if (!summary) throw new KeeperError('E_CONNECTION', 'the keeper ended the call without a plan')
  return { summary, configs: pieces.flatMap(({ config }) => config ?? []) }
}

/** True if the files have reverted a running rollout. The keeper creates no change set for that. */
export const hasReverted = ({ diagnostics }: PublishResult__Output): boolean =>
  diagnostics.some(({ rule }) => rule === WAY_BACK_RULE)

/** Sends the new text of one file of a live config, and retries until a keeper responds. */
export async function sendEdit<Header extends Sendable<EditHeader>>(
  context: ClientContext,
  header: Exact<Header, EditHeader>,
  file: { readonly path: string; readonly bytes: Uint8Array },
): Promise<PublishResult__Output> {
  const open = (requestId: string) => context.client.stream('changes', 'Edit', requestId)
  const [result] = await sendStreamed(context, open, async (stream) => {
    await stream.write<{ header: Sendable<EditHeader> }>({ header })
    for (const piece of pieces(file)) await stream.write({ file: piece })
    stream.end()
  })
  if (!result) throw new KeeperError('E_CONNECTION', 'the keeper ended the call without a result')
  return result
}

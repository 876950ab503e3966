/** Sends a config directory to Configs.Apply. */

import type { ApplyHeader, PublishResult__Output } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import type { SourceTree } from '../../compiler/types.js'
import { originOf, sendAnswering } from '../git/checkout.js'
import { authorOf } from '../input/author.js'
import { type GuardOptions, maxAffectedOf } from '../input/guarded.js'
import type { Output } from '../output/output.js'
import { exact } from './exact.js'
import { sendTree } from './send-tree.js'
import type { Context } from './types.js'
import { parseSpread, type WaitOptions } from './waiting.js'

export interface ApplyOptions extends WaitOptions, GuardOptions {
  reason: string
  source?: string
  dryRun?: boolean
  takeover?: boolean
  release: string[]
  releaseCorrected?: boolean
  acceptTypes?: boolean
  onlyRevert?: boolean
}

/** The fields of the header that a saved plan does not have. Throws E_INVALID_ARGUMENT. */
export function runHeader(namespace: string, options: ApplyOptions): ApplyHeader {
  const { reason, dryRun = false } = options
  const maxAffected = maxAffectedOf(options)
  const limit = maxAffected === undefined ? {} : { maxAffected }
  return exact<ApplyHeader>()({ reason, dryRun, namespace, ...limit, spreadMs: parseSpread(options) })
}

/** The fields of the header that describe a directory, without those of `sourceHeader`. */
export const directoryHeader = async (dir: string, options: ApplyOptions, output: Output): Promise<ApplyHeader> =>
  exact<ApplyHeader>()({
    author: await authorOf(dir),
    takeover: options.takeover ?? false,
    releaseCorrected: options.releaseCorrected ?? false,
    refuseTypeChanges: !options.acceptTypes,
    ...(await originOf(dir, output)),
  })

/** Sends the apply, and answers the keeper's question about the git history of `dir`. Returns the answered header too. */
export const applyAnswering = (
  context: Context,
  header: ApplyHeader,
  tree: SourceTree,
  dir: string,
): Promise<{ readonly reply: PublishResult__Output; readonly header: ApplyHeader }> =>
  sendAnswering(
    { dir, header, output: context.output },
    (one) => sendApply(context, one, tree),
    ({ unseen }) => unseen,
  )

export async function sendApply(
  context: Context,
  header: ApplyHeader,
  tree: SourceTree,
): Promise<PublishResult__Output> {
  const open = (requestId: string) => context.client.stream('configs', 'Apply', requestId)
  // In JSON each diagnostic is a line of its own, and scripts parse the output of a clean apply as one value.
  const answers = await sendTree(context, open, { ...header, reportDrift: !context.output.json }, tree)
  const result = answers.findLast((answer) => answer.result)?.result
  if (!result) throw new KeeperError('E_CONNECTION', 'the keeper ended the call without a result')
  return result
}

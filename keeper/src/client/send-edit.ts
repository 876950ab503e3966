import type { EditHeader, Exact, PublishResult__Output, Sendable } from '@keeper/proto'
import { KeeperError } from '../base/errors.js'
import { pieces, sendStreamed } from './send-tree.js'
import type { ClientContext } from './types.js'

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

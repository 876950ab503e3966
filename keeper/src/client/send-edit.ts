import type { EditHeader, Exact, PublishResult__Output, Sendable } from '@keeper/proto'
import { KeeperError } from '../base/errors.js'
import { newRequestId, withRetries } from './retry.js'
import { pieces } from './send-tree.js'
import type { ClientContext } from './types.js'

/** Sends the new text of one file of a live config, and retries until a keeper responds. */
export async function sendEdit<Header extends Sendable<EditHeader>>(
  context: ClientContext,
  header: Exact<Header, EditHeader>,
  file: { readonly path: string; readonly bytes: Uint8Array },
): Promise<PublishResult__Output> {
  const { notify, signal } = context
  const requestId = newRequestId()
  const once = (reached: () => void) => sendOnce(context, header, file, requestId, reached)
  return await withRetries(once, {
    client: context.client,
    signal,
    onRetry: (error) => notify({ kind: 'retrying', error }),
  })
}

async function sendOnce(
  { client, signal }: ClientContext,
  header: Sendable<EditHeader>,
  file: { readonly path: string; readonly bytes: Uint8Array },
  requestId: string,
  reached: () => void,
): Promise<PublishResult__Output> {
  const stream = await client.stream('changes', 'Edit', requestId)
  reached()
  const stop = () => stream.cancel()
  signal.addEventListener('abort', stop)
  const write = async () => {
    await stream.write({ header })
    for (const piece of pieces(file)) await stream.write({ file: piece })
    stream.end()
  }
  // A failed write also fails the response stream below, which has the better error.
  write().catch(() => {})
  try {
    for await (const result of stream) return result
  } finally {
    signal.removeEventListener('abort', stop)
  }
  throw new KeeperError('E_CONNECTION', 'the keeper ended the call without a result')
}

import type { ApplyHeader, ApplyRequest, Exact, LackingParts__Output, Sendable } from '@keeper/proto'
import { limits } from '../base/limits.js'
import { hashOfPart, partsOf } from '../compiler/source/tree-parts.js'
import type { SourceFile, SourceTree } from '../compiler/types.js'
import { newRequestId, withRetries } from './retry.js'
import type { StreamCall } from './streams.js'
import type { ClientContext } from './types.js'
import { untilStopped } from './until-stopped.js'

type TreeStream<Answer> = StreamCall<Sendable<ApplyRequest>, Answer>
type Sender = Pick<ClientContext, 'client' | 'notify' | 'signal'>

type TreeAnswer = { readonly lacking?: LackingParts__Output | null }

/** Sends a header and those files of a directory that the keeper lacks, as `sendStreamed` does. */
export function sendTree<Answer extends TreeAnswer, Header extends Sendable<ApplyHeader>>(
  context: Sender,
  open: (requestId: string) => Promise<TreeStream<Answer>>,
  header: Exact<Header, ApplyHeader>,
  tree: SourceTree,
): Promise<Answer[]> {
  const sent: Sent = { files: 0 }
  const ended = sendStreamed(context, open, (stream, first) => write(stream, first, header, tree, sent))
  context.notify({ kind: 'sending', files: tree.files.length, sent: () => sent.files, ended })
  return ended.then((answers) => answers.filter(({ lacking }) => !lacking))
}

/**
 * Writes a request on the stream that `open` creates, and returns the responses. If the keeper fails during the call,
 * the next keeper gets the same request under the same id. Every stream is closed when this resolves. Rejects as the
 * call does, or with E_CONNECTION if no keeper responds.
 */
export function sendStreamed<Request, Answer>(
  { client, notify, signal }: Sender,
  open: (requestId: string) => Promise<StreamCall<Request, Answer>>,
  writeTo: (stream: StreamCall<Request, Answer>, firstAnswer: Promise<Answer>) => Promise<void>,
): Promise<Answer[]> {
  const requestId = newRequestId()
  const send = async (reached: () => void): Promise<Answer[]> => {
    const stream = await open(requestId)
    reached()
    // A keeper that refuses early ends the call. Its response is more informative than the write error.
    const first = Promise.withResolvers<Answer>()
    writeTo(stream, first.promise).catch(() => {})
    const answers: Answer[] = []
    for await (const answer of untilStopped(stream, signal, stopped)) {
      first.resolve(answer)
      answers.push(answer)
    }
    return answers
  }
  return withRetries(send, { client, signal, onRetry: (error) => notify({ kind: 'retrying', error }) })
}

const stopped =
  'stopped before the keeper answered. After an apply, `keeper history --changesets` shows whether it has published'

interface Sent {
  files: number
}

async function write(
  stream: TreeStream<unknown>,
  firstAnswer: Promise<TreeAnswer>,
  header: Sendable<ApplyHeader>,
  tree: SourceTree,
  sent: Sent,
): Promise<void> {
  const pace = windowed()
  sent.files = 0
  await pace(stream.write({ header }), 0)
  // Only the compiler sets `missingRef` and `doubt`, so a read error has neither.
  for (const { missingRef: _, doubt: _doubt, ...problem } of tree.problems) await pace(stream.write({ problem }), 0)
  // A keeper of 0.14.0 would not answer, and a small directory is not worth the round trip.
  const isAnnounced = !!stream.release && !isSmall(tree.files)
  const parts = isAnnounced ? partsOf(tree.files) : [tree.files]
  if (isAnnounced) await stream.write({ parts: { hashes: parts.map(hashOfPart) } })
  const lacking = new Set(isAnnounced ? (await firstAnswer).lacking?.parts : [0])
  for (const [part, files] of parts.entries())
    for (const file of files) {
      for (const piece of lacking.has(part) ? pieces(file) : [])
        await pace(stream.write({ file: { ...piece, part } }), piece.bytes.length)
      sent.files++
    }
  stream.end()
}

const isSmall = (files: readonly SourceFile[]): boolean =>
  files.reduce((sum, { bytes }) => sum + bytes.length + MESSAGE_BYTES, 0) < limits.treePartBytes

const WINDOW_BYTES = 1024 * 1024
/** The overhead that is counted for each message. */
const MESSAGE_BYTES = 256

/** Waits for a write only when many bytes are in flight, so that small files do not wait for each other. */
function windowed(): (written: Promise<void>, bytes: number) => Promise<void> {
  let waiting = 0
  return async (written, bytes) => {
    waiting += bytes + MESSAGE_BYTES
    if (waiting < WINDOW_BYTES) {
      // A write error also surfaces in the responses, and in the next awaited write.
      written.catch(() => {})
      return
    }
    waiting = 0
    await written
  }
}

/** Splits a file into chunks that each fit into a message. Only the first has `length`. An empty file gives one. */
export function* pieces({ path, bytes }: { readonly path: string; readonly bytes: Uint8Array }) {
  for (let at = 0; at === 0 || at < bytes.length; at += limits.blobChunkBytes) {
    const last = at + limits.blobChunkBytes >= bytes.length
    const length = at === 0 ? bytes.length : 0
    yield { path, bytes: Buffer.from(bytes.subarray(at, at + limits.blobChunkBytes)), last, length }
  }
}

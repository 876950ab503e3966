import type { FilesRequest } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import type { Context } from './context.js'
import { untilAnswered } from './repeating.js'

/** The text of a source file of a live config. */
export interface LiveText {
  readonly path: string
  readonly bytes: Buffer
  readonly config: string
  /** Revision of that config. */
  readonly revision: string
}

/** Of these configs, the base of each first; of all when there are none. `source` leaves out all others. Rejects E_NOT_FOUND. */
export function fetchFiles(context: Context, names: readonly string[], source = ''): Promise<LiveText[]> {
  return untilAnswered((reached) => fetchOnce(context, { names: [...names], source }, reached), context)
}

async function fetchOnce(context: Context, wanted: FilesRequest, reached: () => void): Promise<LiveText[]> {
  const { client, namespace, signal } = context
  const stream = await client.watch('changes', 'Files', { namespace, ...wanted })
  reached()
  signal.addEventListener('abort', () => stream.cancel())
  const files: LiveText[] = []
  let pieces: Buffer[] = []
  for await (const { path, bytes, last, config, revision, source } of stream) {
    if (wanted.source && source === '')
      throw new KeeperError('E_UNSUPPORTED', 'this keeper cannot choose files by their source: upgrade it')
    pieces.push(bytes)
    if (!last) continue
    files.push({ path, bytes: Buffer.concat(pieces), config, revision })
    pieces = []
  }
  if (signal.aborted) throw new KeeperError('E_STOPPED', 'stopped before all files had come')
  return files
}

import type { LiveFile__Output } from '@keeper/proto'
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

/** Of these configs, the base of each first; of all when there are none. Rejects E_NOT_FOUND. */
export function fetchFiles(context: Context, names: readonly string[]): Promise<LiveText[]> {
  return untilAnswered((reached) => fetchOnce(context, names, reached), context)
}

async function fetchOnce(context: Context, names: readonly string[], reached: () => void): Promise<LiveText[]> {
  const { client, namespace, signal } = context
  const stream = await client.watch<LiveFile__Output>('changes', 'Files', { namespace, names: [...names] })
  reached()
  signal.addEventListener('abort', () => stream.cancel())
  const files: LiveText[] = []
  let pieces: Buffer[] = []
  for await (const { path, bytes, last, config, revision } of stream) {
    pieces.push(bytes)
    if (!last) continue
    files.push({ path, bytes: Buffer.concat(pieces), config, revision })
    pieces = []
  }
  if (signal.aborted) throw new KeeperError('E_STOPPED', 'stopped before all files had come')
  return files
}

/** The file with the config's own name, which the others are laid over. */
export function baseOf(name: string, files: readonly LiveText[]): LiveText | undefined {
  const isBase = ({ path }: LiveText) =>
    path.startsWith(`${name}.`) && !path.slice(name.length + 1).includes('.') && !path.slice(name.length).includes('/')
  return files.find(isBase) ?? files[0]
}

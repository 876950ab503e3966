import { withRetries } from './retry.js'
import type { ClientContext } from './types.js'
import { untilStopped } from './until-stopped.js'

export interface LiveText {
  readonly path: string
  readonly bytes: Buffer
  readonly format: string
  readonly config: string
  /** The revision of that config. */
  readonly revision: string
}

/**
 * Fetches the source files of the named configs, or of all if `names` is empty. Each config's base file comes first.
 * `source` limits the result to one source. Rejects with E_NOT_FOUND.
 */
export function fetchFiles(context: ClientContext, names: readonly string[], source = ''): Promise<LiveText[]> {
  const { client, namespace, signal } = context
  return withRetries(async (reached) => {
    const call = await client.watch('changes', 'Files', { namespace, names: [...names], source })
    reached()
    const stream = untilStopped(call, signal, 'stopped before all files had come')
    const files: LiveText[] = []
    let pieces: Buffer[] = []
    for await (const { path, bytes, last, config, revision, format } of stream) {
      pieces.push(bytes)
      if (!last) continue
      files.push({ path, bytes: Buffer.concat(pieces), format, config, revision })
      pieces = []
    }
    return files
  }, context)
}

import { withRetries } from '../../client/retry.js'
import { untilStopped } from '../../client/until-stopped.js'
import { decodeSnapshot } from '../../node/snapshots/format.js'
import { createStore } from '../../store/store.js'
import type { StateReader, StoreReader } from '../../store/types.js'
import type { Context } from '../context.js'

/** Downloads a snapshot, which holds the tree at one moment and does not pause the keeper. */
export function downloadStore({ client, output, signal }: Context): Promise<StoreReader> {
  async function* pieces(reached: () => void): AsyncGenerator<Uint8Array> {
    // No file keeps this snapshot, so it is never confirmed as a backup.
    const call = await client.watch('snapshots', 'Save', { needsConfirm: true })
    reached()
    for await (const { bytes, records } of untilStopped(call, signal, 'stopped')) {
      output.progress(`${records} records read`)
      yield bytes
    }
  }
  return withRetries((reached) => loadStore(pieces(reached)), { client, signal })
}

/** An empty disk. A store reads only blobs and history from its disk, and the tree needs neither. */
const noDisk: StateReader = { generation: 0, get: async () => undefined, getSync: () => undefined, async *iterate() {} }

/** Loads a store from the bytes of a snapshot file. Rejects with E_BAD_SNAPSHOT or E_DATA_VERSION. */
export async function loadStore(pieces: AsyncIterable<Uint8Array>): Promise<StoreReader> {
  const { header, records } = await decodeSnapshot(pieces)
  const store = createStore({ reader: noDisk })
  await store.load(header.index, header.term, records)
  return store
}

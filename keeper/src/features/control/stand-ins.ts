import { isDeepStrictEqual } from 'node:util'
import type { Presence } from '../../model/presence.js'
import { readPaths } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { isFromSnapshot, isJustRestored } from '../../model/restored.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'

/**
 * After a restore, a process opens a new session, and reports its state a moment later. The snapshot's entry stands in
 * for it meanwhile, because a caller over HTTP has no list of its own.
 */
export class StandIns {
  /** By path: the entries of the snapshot whose instance has neither reported nor ended since. */
  readonly #entries = new Map<string, Presence>()

  /** Takes the snapshot's entries, if the keepers were just restored. */
  open(store: StoreReader, read: (path: string) => Presence | undefined): void {
    this.#entries.clear()
    if (!isJustRestored(store)) return
    for (const path of readPaths(store, DEFAULT_NAMESPACE, 'instance')) {
      const entry = isFromSnapshot(store, path) && read(path)
      if (entry) this.#entries.set(path, entry)
    }
  }

  changed({ kind, path, kv }: RecordChange): void {
    if (kind === 'restored') this.#entries.clear()
    else if ((kind === 'life' && kv) || (kind === 'instance' && !kv)) this.#entries.delete(path)
  }

  /** The entry that callers get for the instance at `path`. */
  shown(path: string, own: Presence): Presence {
    const entry = this.#entries.get(path)
    return entry && own.state === 'joined' && isDeepStrictEqual(entry.addresses, own.addresses) ? entry : own
  }
}

import { decodeText } from '../../../base/codec.js'
import { everything } from '../../../model/read.js'
import { labelsOf } from '../../../model/records/process.js'
import { decodeRecord, recordRange } from '../../../model/records.js'
import type { Member } from '../../../node/types.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { StoreReader } from '../../../store/types.js'

type Labels = Readonly<Record<string, string>>

interface CachedLabels {
  readonly modRevision: number
  readonly labels: Labels
}

/**
 * The labels of all live processes. Parses only records that changed, because each publish counts the processes
 * that it reaches.
 */
export class ProcessLabels {
  #known = new Map<string, CachedLabels>()
  #isWatched = false
  /** The cached result of `read`. It is set only after `watch`, and cleared when a process record changes. */
  #all: readonly Labels[] | undefined

  /** Caches the result of `read` until a process of this namespace changes. The watch lasts as long as the member. */
  watch(member: Pick<Member, 'onApplied' | 'onReplaced'>, namespace: string): this {
    this.#isWatched = true
    watchRecords(member, namespace, ['instance'], () => {
      this.#all = undefined
    })
    return this
  }

  read(store: StoreReader, namespace: string): readonly Labels[] {
    if (this.#all) return this.#all
    const range = { ...everything, ...recordRange(namespace, 'instance'), keysOnly: true }
    const before = this.#known
    const now = new Map<string, CachedLabels>()
    for (const { key, modRevision } of store.range('system', range).kvs) {
      const name = decodeText(key)
      const known = before.get(name)
      const read = known?.modRevision === modRevision ? known : labelsAt(store, key)
      if (read) now.set(name, read)
    }
    this.#known = now
    const all = Array.from(now.values(), ({ labels }) => labels)
    if (this.#isWatched) this.#all = all
    return all
  }
}

function labelsAt(store: StoreReader, key: Uint8Array): CachedLabels | undefined {
  const kv = store.get('system', key)
  return kv && { modRevision: kv.modRevision, labels: labelsOf(decodeRecord('instance', kv.value).identity) }
}

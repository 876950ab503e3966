import { attempt } from '../../../base/attempt.js'
import type { Labels } from '../../../model/audience.js'
import { everything } from '../../../model/read.js'
import { labelsOf } from '../../../model/records/process.js'
import { decodeRecord, recordPath, recordRange } from '../../../model/records.js'
import type { Member } from '../../../node/types.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { KeyValue, StoreReader } from '../../../store/types.js'

interface CachedLabels {
  readonly modRevision: number
  readonly labels: Labels
}

/**
 * The labels of all live processes. Parses only records that changed, because each publish counts the processes
 * that it reaches.
 */
export class ProcessLabels {
  /** By the path of the process. */
  #known = new Map<string, CachedLabels>()
  #isWatched = false
  /** True while the watch keeps `#known` equal to the store. */
  #isCurrent = false
  #all: readonly Labels[] | undefined

  /** Follows the processes of a namespace, so that a publish need not read them. The watch lasts as long as the member. */
  watch(member: Pick<Member, 'onApplied' | 'onReplaced'>, namespace: string): this {
    this.#isWatched = true
    watchRecords(member, namespace, ['instance'], ({ kind, path, kv }) => {
      this.#all = undefined
      const wasCurrent = this.#isCurrent
      // After a snapshot, or a record that does not decode, `read` goes back to the store.
      this.#isCurrent = false
      if (kind !== 'instance' || !wasCurrent) return
      const read = kv && attempt(() => labelsIn(kv))
      if (read) this.#known.set(path, read)
      else this.#known.delete(path)
      this.#isCurrent = !kv || read !== undefined
    })
    return this
  }

  /** In the order of their paths. */
  read(store: StoreReader, namespace: string): readonly Labels[] {
    if (!this.#isCurrent) this.#readStore(store, namespace)
    this.#all ??= [...this.#known.keys()].sort().map((path) => (this.#known.get(path) as CachedLabels).labels)
    return this.#all
  }

  #readStore(store: StoreReader, namespace: string): void {
    const range = { ...everything, ...recordRange(namespace, 'instance'), keysOnly: true }
    const now = new Map<string, CachedLabels>()
    for (const { key, modRevision } of store.range('system', range).kvs) {
      const { path } = recordPath(key)
      const known = this.#known.get(path)
      now.set(path, known?.modRevision === modRevision ? known : labelsIn(store.get('system', key) as KeyValue))
    }
    this.#known = now
    this.#all = undefined
    this.#isCurrent = this.#isWatched
  }
}

const labelsIn = ({ modRevision, value }: KeyValue): CachedLabels => ({
  modRevision,
  labels: labelsOf(decodeRecord('instance', value).identity),
})

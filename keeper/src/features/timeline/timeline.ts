/** Reads and trims the timeline, which has one record for each revision with events, in log order. */

import { setImmediate } from 'node:timers/promises'
import { limits } from '../../base/limits.js'
import { everything } from '../../model/read.js'
import { decodeRecord, type EventRecord, recordKey, recordPath, recordRange } from '../../model/records.js'
import { foldLoops } from '../../model/timeline/folding.js'
import { revisionSuffix } from '../../store/keys/key-range.js'
import type { StoreReader } from '../../store/types.js'

export interface TimelineRecord {
  readonly revision: number
  readonly record: EventRecord
}

/** Records that came after a revision, oldest first, at most `limits.eventsPerPage`. */
export function eventsAfter(store: StoreReader, namespace: string, after: number): TimelineRecord[] {
  const { rangeEnd } = recordRange(namespace, 'event')
  const key = recordKey(namespace, 'event', revisionSuffix(after + 1))
  const { kvs } = store.range('system', { ...everything, key, rangeEnd, limit: limits.eventsPerPage })
  return kvs.map(recordOf)
}

const recordOf = ({ key, value }: { key: Uint8Array; value: Uint8Array }): TimelineRecord => ({
  revision: Number(recordPath(key).path),
  record: decodeRecord('event', value),
})

/** The revision after which the last `count` records come; 0 for all. */
export function startOfLast(store: StoreReader, namespace: string, count: number): number {
  const newest = { keysOnly: true, limit: count + 1, sortTarget: 'key', sortOrder: 'descend' } as const
  const { kvs } = store.range('system', { ...everything, ...recordRange(namespace, 'event'), ...newest })
  const before = kvs[count]
  return before ? Number(recordPath(before.key).path) : 0
}

/** As `startOfLast`, but only the records that `isShown` count. */
export async function startOfLastShown(
  store: StoreReader,
  namespace: string,
  count: number,
  isShown: (record: TimelineRecord) => boolean,
): Promise<number> {
  const newest = { ...everything, limit: limits.eventsPerPage, sortTarget: 'key', sortOrder: 'descend' } as const
  let [range, found] = [recordRange(namespace, 'event'), 0]
  for (;;) {
    const { kvs } = store.range('system', { ...newest, ...range })
    for (const kv of kvs) {
      const one = recordOf(kv)
      if (isShown(one) && ++found === count) return one.revision - 1
      range = { ...range, rangeEnd: kv.key }
    }
    if (kvs.length < limits.eventsPerPage) return 0
    await setImmediate()
  }
}

/** The revision of the oldest record that is kept; 0 when there is none. */
export function oldestEvent(store: StoreReader, namespace: string): number {
  const { kvs } = store.range('system', { ...everything, ...recordRange(namespace, 'event'), keysOnly: true, limit: 1 })
  return kvs[0] ? Number(recordPath(kvs[0].key).path) : 0
}

/** Returns one batch of keys to trim: the oldest records beyond the count limit, or too old at time `agreedMs`. */
export function surplusEvents(store: StoreReader, namespace: string, agreedMs = 0): Uint8Array[] {
  const range = recordRange(namespace, 'event')
  const { count } = store.range('system', { ...everything, ...range, countOnly: true })
  const { kvs } = store.range('system', { ...everything, ...range, limit: limits.eventTrimsPerWrite })
  const surplus = count - limits.eventsMax
  const repeated = surplus > 0 ? loopRecords(store, namespace, kvs.slice(0, surplus).at(-1)?.value) : []
  if (repeated.length > 0) return repeated
  // Trimming stops at the first record that is neither surplus nor too old. With `agreedMs` 0, none is too old.
  const firstKept = kvs.findIndex(
    (kv, at) => at >= surplus && decodeRecord('event', kv.value).wallMs >= agreedMs - limits.eventAgeMs,
  )
  return (firstKept < 0 ? kvs : kvs.slice(0, firstKept)).map(({ key }) => key)
}

/**
 * Keeps a crash loop from pushing recent history out. If the next record to trim is recent, returns the keys of old
 * records that only repeat a crash loop, to be deleted instead.
 */
function loopRecords(store: StoreReader, namespace: string, nextTrimmed: Uint8Array | undefined): Uint8Array[] {
  const [newest] = eventsAfter(store, namespace, startOfLast(store, namespace, 1))
  if (
    !nextTrimmed ||
    !newest ||
    newest.record.wallMs - decodeRecord('event', nextTrimmed).wallMs > limits.eventRecentMs
  )
    return []
  const oldest = { ...everything, ...recordRange(namespace, 'event'), limit: limits.eventLoopSearchMax }
  const records = store.range('system', oldest).kvs.map(recordOf)
  const lines = records.flatMap(({ revision, record: { wallMs, entries } }) =>
    entries.map((entry) => ({ ...entry, revision, wallMs })),
  )
  const needed = new Set(foldLoops(lines).map(({ revision }) => revision))
  return records
    .filter(({ revision }) => !needed.has(revision))
    .slice(0, limits.eventTrimsPerWrite)
    .map(({ revision }) => recordKey(namespace, 'event', revisionSuffix(revision)))
}

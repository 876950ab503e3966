/** What takes the changes of a command that failed half-way back. */

import { ByteReader, ByteWriter } from '../../base/codec.js'
import type { PagedMap } from './paged-map.js'

/** A changed record, with its value before the change. */
interface RecordStep {
  readonly map: PagedMap
  readonly key: Uint8Array
  readonly old: Buffer | undefined
}

/** Undo steps of the command that runs. */
export type Journal = (RecordStep | (() => void))[]

/** Takes all changes back, newest first. */
export function rollback(journal: Journal): void {
  for (const step of journal.splice(0).reverse()) {
    if (typeof step === 'function') step()
    else restore(step)
    // Tables note the undoing too.
    journal.length = 0
  }
}

function restore({ map, key, old }: RecordStep): void {
  if (old) map.put(key, old)
  else map.delete(key)
}

/** The table, a flag and two lengths. */
const STEP_FRAMING_BYTES = 10

/** Packs the newest record steps into one buffer, because objects for millions of them would exhaust the heap. */
export function packJournal(journal: Journal): void {
  const first = journal.findLastIndex((step) => typeof step === 'function') + 1
  const maps: PagedMap[] = []
  const steps = journal.splice(first).reverse() as RecordStep[]
  const to = new ByteWriter(
    steps.reduce((sum, { key, old }) => sum + key.length + (old?.length ?? 0) + STEP_FRAMING_BYTES, 0),
  )
  for (const { map, key, old } of steps) {
    maps[map.table] = map
    to.uint(map.table)
      .bytes(key)
      .boolean(old !== undefined)
    if (old) to.bytes(old)
  }
  const from = new ByteReader(to.finish())
  journal.push(() => {
    while (from.remaining > 0)
      restore({ map: maps[from.uint()] as PagedMap, key: from.bytes(), old: from.boolean() ? from.bytes() : undefined })
  })
}

/** The undo log that rolls back a command that failed midway. */

import { ByteReader, ByteWriter } from '../../base/codec.js'

/** The part of `PagedMap` that undoing needs. */
interface Table {
  readonly table: number
  put(key: Uint8Array, value: Uint8Array): void
  delete(key: Uint8Array): void
}

/** A changed record, with its value before the change. */
interface RecordStep {
  readonly map: Table
  readonly key: Uint8Array
  readonly old: Buffer | undefined
}

/** Undo steps of the command that runs. A step is a changed record, or a function that undoes its own changes. */
export type Journal = (RecordStep | (() => void))[]

/** Undoes all changes, newest first. */
export function rollback(journal: Journal): void {
  for (const step of journal.splice(0).reverse()) {
    if (typeof step === 'function') step()
    else restore(step)
    // Undoing a step writes to the journal too, so discard that.
    journal.length = 0
  }
}

function restore({ map, key, old }: RecordStep): void {
  if (old) map.put(key, old)
  else map.delete(key)
}

/** The estimated overhead of a packed step: the table number, a flag and two lengths. */
const STEP_FRAMING_BYTES = 10

/** Packs the newest record steps into one buffer, because objects for millions of them would exhaust the heap. */
export function packJournal(journal: Journal): void {
  const first = journal.findLastIndex((step) => typeof step === 'function') + 1
  const maps: Table[] = []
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
      restore({ map: maps[from.uint()] as Table, key: from.bytes(), old: from.boolean() ? from.bytes() : undefined })
  })
}

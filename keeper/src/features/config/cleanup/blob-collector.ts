import { type Clock, delay } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { batchesBySize } from '../../../base/lists.js'
import { encodePendingDeletes, PENDING_DELETES_KEY, readPendingDeletes } from '../../../model/pending-deletes.js'
import { everything } from '../../../model/read.js'
import { decodeRecord, recordPath } from '../../../model/records.js'
import { putOf, unchanged } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import { proposeBody } from '../../../node/writes/propose.js'
import type { Controller, ControllersOptions, Scope } from '../../../runtime/controller.js'
import type { Actor } from '../../../runtime/transact.js'
import type { KeyValue, StoreReader } from '../../../store/types.js'
import { parkedConfigs } from '../plan/parking.js'
import { blobsOf } from '../records/digest.js'

const PAGE_RECORDS = 500
/** The most hashes in one deletion list. A round may need several, because a large value has hundreds of blobs. */
const LISTED_MAX = 1_000

/**
 * Deletes blobs that no config, history record or parked change set references. A blob is deleted only after two
 * rounds in a row found it unreferenced, so that a new blob has time to get its reference. The hashes first go on a
 * deletion list in the store, which keeps publishes from referencing them.
 */
export const blobCollector = (options: ControllersOptions): Controller => ({
  name: 'blobs',
  runsOn: 'leader',
  open(scope) {
    const { clock, logger } = options
    const collector = new BlobCollector(options, scope)
    let dueAtMs = clock.monotonic() + limits.blobCollectIntervalMs
    return {
      // A retry also waits for the full interval, because the time between two rounds protects a new blob.
      async reconcile() {
        if (clock.monotonic() < dueAtMs) return dueAtMs - clock.monotonic()
        const deleted = await collector.round().finally(() => {
          dueAtMs = clock.monotonic() + limits.blobCollectIntervalMs
        })
        if (deleted > 0) logger.info({ deleted }, 'deleted unreferenced blobs')
        return limits.blobCollectIntervalMs
      },
    }
  },
})

/** Runs the collection rounds of one Raft term. */
export class BlobCollector {
  readonly #member: Member
  readonly #clock: Clock
  readonly #scope: Scope
  /** The blobs that the previous round found unreferenced. */
  #unreferenced: ReadonlySet<string> = new Set()
  /** The revision of the deletion list that the previous round found. */
  #seenList = 0

  constructor({ member, clock }: Actor, scope: Scope) {
    this.#member = member
    this.#clock = clock
    this.#scope = scope
  }

  /** Runs one round, and returns the number of deleted blobs. Rejects if a proposal fails. */
  async round(): Promise<number> {
    const [before, { modRevision }] = [this.#seenList, readPendingDeletes(this.#member.store)]
    this.#seenList = modRevision
    // A deletion list already exists. Its writer may be another leader whose deletes are still in progress, so finish
    // the list only if the previous round saw it too.
    if (modRevision > 0) return modRevision === before ? this.#finish() : 0
    const referenced = await this.#referenced()
    const unreferenced = new Set([...this.#member.store.blobHashes()].filter((hash) => !referenced.has(hash)))
    const deletable = [...unreferenced].filter((hash) => this.#unreferenced.has(hash))
    this.#unreferenced = unreferenced
    let deleted = 0
    for (let at = 0; at < deletable.length && !this.#scope.signal.aborted; at += LISTED_MAX) {
      // Revision 0 requires that no deletion list exists.
      if (!(await this.#replaceList(0, deletable.slice(at, at + LISTED_MAX)))) break
      deleted += await this.#finish()
    }
    return deleted
  }

  /** Deletes the blobs on the list that are still unreferenced, then the list. */
  async #finish(): Promise<number> {
    const list = readPendingDeletes(this.#member.store)
    const referenced = await this.#referenced()
    const hashes = [...list.hashes].filter((hash) => !referenced.has(hash))
    if (this.#member.status().term !== this.#scope.term) return 0
    // Applying a delete reads the blobs that it deletes.
    for (const some of batchesBySize(hashes, limits.blobDeleteBytes, (hash) => this.#member.store.blobBytes(hash)))
      await proposeBody(this.#member, 'system', { kind: 'blobDelete', hashes: some })
    await this.#replaceList(list.modRevision, undefined)
    return hashes.length
  }

  /** Writes or deletes the deletion list. Resolves with false if the list has changed since `modRevision`. */
  #replaceList(modRevision: number, hashes: readonly string[] | undefined): Promise<boolean> {
    return this.#scope.transact((tx) => {
      if (readPendingDeletes(tx.store).modRevision !== modRevision) return false
      tx.compares.push(unchanged(PENDING_DELETES_KEY, { modRevision }))
      if (hashes) tx.puts.push(putOf(PENDING_DELETES_KEY, encodePendingDeletes(hashes)))
      else tx.delete(PENDING_DELETES_KEY)
      return true
    })
  }

  /** Returns all blob hashes that records of any namespace reference. Yields to other work between pages. */
  async #referenced(): Promise<Set<string>> {
    const referenced = new Set<string>()
    // Every record key begins with `/`. The next byte value is `0`, so the range covers all records.
    let key: Uint8Array = Buffer.from('/')
    for (;;) {
      const range = { ...everything, key, rangeEnd: Buffer.from('0'), limit: PAGE_RECORDS }
      const { kvs, more } = this.#member.store.range('system', range)
      for (const kv of kvs) for (const hash of hashesOf(kv, this.#member.store)) referenced.add(hash)
      const last = kvs.at(-1)
      if (!more || !last) return referenced
      key = Buffer.concat([last.key, Buffer.from([0])])
      await delay(this.#clock, 0)
    }
  }
}

function hashesOf(kv: KeyValue, store: Pick<StoreReader, 'blob' | 'hasBlob'>): readonly string[] {
  const { kind } = recordPath(kv.key)
  if (kind === 'config') return blobsOf(decodeRecord('config', kv.value))
  if (kind === 'history') return blobsOf(decodeRecord('history', kv.value).config)
  if (kind !== 'pending') return []
  const record = decodeRecord('pending', kv.value)
  // `content` is the hash of the blob that holds the configs of the parked change set.
  return [record.content, ...(store.hasBlob(record.content) ? parkedConfigs(store, record).flatMap(blobsOf) : [])]
}

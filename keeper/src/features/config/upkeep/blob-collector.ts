import { type CancelTimer, type Clock, delay } from '../../../base/clock.js'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import { DOOMED_KEY, encodeDoomed, readDoomed } from '../../../model/doomed.js'
import { everything } from '../../../model/read.js'
import { decodeRecord, recordPath } from '../../../model/records.js'
import { putOf } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import { proposeBody } from '../../../node/writes/propose.js'
import type { KeyValue, Operation, StoreReader } from '../../../store/types.js'
import { parkedConfigs } from '../plan/parking.js'
import { blobsOf } from '../records/digest.js'

export interface BlobCollectorOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  /** Between two rounds; default limits.blobCollectIntervalMs. */
  readonly intervalMs?: number
}

const PAGE_RECORDS = 500
/** Each round continues over several lists, because a large value consists of hundreds of blobs. */
const LISTED_MAX = 1_000

/**
 * Deletes blobs that no config and no history record names. Runs on the leader. A blob is deleted after two rounds
 * in a row found it unnamed, so a blob that was just written has time to be named.
 */
export class BlobCollector {
  readonly #member: Member
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #intervalMs: number
  #unnamed: ReadonlySet<string> = new Set()
  /** The revision of the list that this or the previous round found or wrote. */
  #seenList = 0
  #term: number | undefined
  #isClosed = false
  #cancel: CancelTimer = () => {}
  #unlisten: () => void = () => {}
  #running: Promise<unknown> = Promise.resolve()

  constructor({ member, clock, logger, intervalMs = limits.blobCollectIntervalMs }: BlobCollectorOptions) {
    this.#member = member
    this.#clock = clock
    this.#logger = logger
    this.#intervalMs = intervalMs
  }

  start(): void {
    const { role, term } = this.#member.status()
    if (role === 'leader') this.#lead(term)
    this.#unlisten = this.#member.onLeadership((leading, newTerm) => this.#lead(leading ? newTerm : undefined))
  }

  /** Resolves when the current list is deleted. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#unlisten()
    this.#lead(undefined)
    await this.#running
  }

  /** Runs one round in `term`. Gives the number of deleted blobs. Rejects the errors of proposals. */
  async round(term: number): Promise<number> {
    const left = readDoomed(this.#member.store)
    // Deletes of another leader's list may still be in progress, so that list waits one round.
    if (left.modRevision > 0)
      return left.modRevision === this.#seenList ? this.#finish(term) : this.#see(left.modRevision)
    const named = await this.#named()
    const unnamed = new Set([...this.#member.store.blobHashes()].filter((hash) => !named.has(hash)))
    const doomed = [...unnamed].filter((hash) => this.#unnamed.has(hash))
    this.#unnamed = unnamed
    let deleted = 0
    for (let at = 0; at < doomed.length && !this.#isClosed; at += LISTED_MAX) {
      if (!(await this.#doom(term, doomed.slice(at, at + LISTED_MAX)))) break
      deleted += await this.#finish(term)
    }
    return deleted
  }

  /** Deletes go in small commands, because applying one reads what it deletes. */
  #batches(hashes: readonly string[]): string[][] {
    const batches: string[][] = []
    let bytes = Number.POSITIVE_INFINITY
    for (const hash of hashes) {
      bytes += this.#member.store.blobBytes(hash)
      if (bytes > limits.blobDeleteBytes) {
        batches.push([])
        bytes = this.#member.store.blobBytes(hash)
      }
      batches.at(-1)?.push(hash)
    }
    return batches
  }

  #see(modRevision: number): number {
    this.#seenList = modRevision
    return 0
  }

  #lead(term: number | undefined): void {
    this.#cancel()
    this.#term = term
    this.#unnamed = new Set()
    this.#seenList = 0
    if (term !== undefined) this.#later(term)
  }

  #later(term: number): void {
    this.#cancel = this.#clock.setTimer(this.#intervalMs, () => {
      this.#running = this.round(term)
        .then((deleted) => deleted > 0 && this.#logger.info({ deleted }, 'deleted blobs that nothing names'))
        .catch((thrown) =>
          this.#logger.warn({ err: asKeeperError(thrown) }, 'collecting blobs failed; it is tried again'),
        )
        .then(() => this.#term === term && this.#later(term))
    })
  }

  /** Writes the list, if there is none and the term is unchanged. */
  #doom(term: number, hashes: readonly string[]): Promise<boolean> {
    return this.#write(term, 0, putOf(DOOMED_KEY, encodeDoomed(hashes)))
  }

  /** Deletes the blobs on the list that are still unnamed, then the list. */
  async #finish(term: number): Promise<number> {
    const list = readDoomed(this.#member.store)
    const named = await this.#named()
    const hashes = [...list.hashes].filter((hash) => !named.has(hash))
    if (this.#term !== undefined && this.#term !== term) return 0
    for (const some of this.#batches(hashes))
      await proposeBody(this.#member, 'system', { kind: 'blobDelete', hashes: some })
    await this.#write(term, list.modRevision, { kind: 'delete', key: DOOMED_KEY, prevKv: false })
    return hashes.length
  }

  async #write(term: number, modRevision: number, operation: Operation): Promise<boolean> {
    const compares = [
      { target: 'term', term },
      { target: 'modRevision', key: DOOMED_KEY, comparison: 'equal', operand: modRevision },
    ] as const
    const txn = { compares, success: [operation], failure: [] }
    const result = await proposeBody(this.#member, 'system', { kind: 'txn', keyspace: 'system', txn })
    return result.succeeded
  }

  /**
   * All hashes that config and history records of any namespace name. Reads page by page and lets other work run
   * between.
   */
  async #named(): Promise<Set<string>> {
    const named = new Set<string>()
    let key: Uint8Array = Buffer.from('/')
    for (;;) {
      const range = { ...everything, key, rangeEnd: Buffer.from('0'), limit: PAGE_RECORDS }
      const { kvs, more } = this.#member.store.range('system', range)
      for (const kv of kvs) for (const hash of hashesOf(kv, this.#member.store)) named.add(hash)
      const last = kvs.at(-1)
      if (!more || !last) return named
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
  return [record.content, ...(store.hasBlob(record.content) ? parkedConfigs(store, record).flatMap(blobsOf) : [])]
}

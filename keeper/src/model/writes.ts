import { limits } from '../base/limits.js'
import { oneLine } from '../base/one-line.js'
import type { Compare, Operation } from '../store/types.js'
import type { Stored } from './read.js'
import type { ClientRequest, RequestRecord } from './records/request.js'
import { encodeRecord, type RecordKind, type RecordTypes, recordKey, type TimelineEntry } from './records.js'

type Put = Extract<Operation, { kind: 'put' }>
type Delete = Extract<Operation, { kind: 'delete' }>

/** Returns a put operation for a raw key and value. The key is attached to `lease` unless that is 0. */
export const putOf = (key: Uint8Array, value: Uint8Array, lease = 0n): Put => ({
  kind: 'put',
  key,
  value,
  lease,
  revisionSuffix: false,
  prevKv: false,
  ignoreValue: false,
  ignoreLease: false,
})

/** Returns a compare that succeeds if the key is unchanged since `read`. `undefined` means that it was absent. */
export const unchanged = (key: Uint8Array, read: { readonly modRevision: number } | undefined): Compare => ({
  target: 'modRevision',
  key,
  comparison: 'equal',
  operand: read?.modRevision ?? 0,
})

export class Writes {
  readonly puts: Put[] = []
  readonly deletes: Delete[] = []
  readonly compares: Compare[] = []
  readonly #timelineEntries: TimelineEntry[] = []
  /** The index in `puts` of the timeline record, which each new entry rewrites; -1 before the first entry. */
  #timelinePutIndex = -1

  /** Puts a record. With `revisionSuffix`, the store appends the transaction's revision to the key. */
  put<K extends RecordKind>(key: Uint8Array, kind: K, record: RecordTypes[K], revisionSuffix = false): void {
    this.puts.push({ ...putOf(key, encodeRecord(kind, record)), revisionSuffix })
  }

  /** Puts a record that is deleted when `lease` ends. */
  putLeased<K extends RecordKind>(key: Uint8Array, kind: K, record: RecordTypes[K], lease: bigint): void {
    this.puts.push(putOf(key, encodeRecord(kind, record), lease))
  }

  /** Adds timeline entries. All entries of a transaction form one record, in one namespace. */
  addToTimeline(namespace: string, wallMs: number, ...entries: readonly TimelineEntry[]): void {
    this.#timelineEntries.push(...entries.map(shortEntry))
    if (this.#timelineEntries.length === 0) return
    const at = this.#timelinePutIndex < 0 ? this.puts.length : this.#timelinePutIndex
    this.#timelinePutIndex = at
    const value = encodeRecord('event', { v: 1, wallMs, entries: this.#timelineEntries })
    this.puts[at] = { ...putOf(recordKey(namespace, 'event', ''), value), revisionSuffix: true }
  }

  delete(key: Uint8Array): void {
    this.deletes.push({ kind: 'delete', key, prevKv: false })
  }

  /** Stores the result of a request. The transaction fails if the request was executed before. */
  answer(
    namespace: string,
    wallMs: number,
    { id, method }: ClientRequest,
    outcome: Pick<RequestRecord, 'answer' | 'refused'>,
  ): void {
    const key = recordKey(namespace, 'request', id)
    this.expect(key, undefined)
    this.put(key, 'request', { v: 1, method, wallMs, ...outcome })
  }

  deleteRange({ key, rangeEnd }: { key: Uint8Array; rangeEnd: Uint8Array }): void {
    this.deletes.push({ kind: 'delete', key, rangeEnd, prevKv: false })
  }

  /** The transaction fails unless the key is still as it was read (`undefined`: absent). */
  expect(key: Uint8Array, read: Stored<unknown> | undefined): void {
    this.compares.push(unchanged(key, read))
  }

  /** The transaction fails if anything in the range was written after `revision`. */
  expectUnwritten(range: { key: Uint8Array; rangeEnd: Uint8Array }, revision: number): void {
    this.compares.push({ target: 'modRevision', ...range, comparison: 'less', operand: revision + 1 })
  }
}

export const shortEntry = (entry: TimelineEntry): TimelineEntry => ({
  ...entry,
  text: timelineText(entry.text),
  ...(entry.reason !== undefined && { reason: timelineText(entry.reason) }),
  ...(entry.names && { names: entry.names.slice(0, limits.eventNamesMax) }),
})

export const timelineText = (text: string): string => cut(oneLine(text))

const cut = (text: string): string =>
  text.length > limits.eventTextChars ? `${text.slice(0, limits.eventTextChars - 1)}…` : text

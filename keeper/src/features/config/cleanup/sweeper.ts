import { type Clock, delay, type MonotonicMs, type WallMs } from '../../../base/clock.js'
import { encodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { everything, readNamespaces, readRecord, readRecords } from '../../../model/read.js'
import { decodeRecord, recordKey, recordPath, recordRange } from '../../../model/records.js'
import { roleOfFile } from '../../../model/role.js'
import { revisionsNeededBy } from '../../../model/rollout/operating.js'
import type { Controller, Reconciler, Scope } from '../../../runtime/controller.js'
import type { Actor, Tx } from '../../../runtime/transact.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { KeyValue, StoreReader } from '../../../store/types.js'
import { titleOf } from '../plan/intervention.js'

export interface SweeperOptions extends Actor {
  /** Returns a few keys of timeline records that exceed the count limit, or are too old at the time `agreedMs`. */
  readonly surplusEvents: (store: StoreReader, namespace: string, agreedMs: number) => readonly Uint8Array[]
}

/**
 * Deletes records that expire by wall time, in every namespace: undecided parked change sets, timeline records, and,
 * less often, the history of configs.
 */
export class Sweeper implements Controller {
  readonly name = 'sweeper'
  readonly runsOn = 'leader'
  readonly #options: SweeperOptions
  /** Kept across Raft terms, because it tracks this member's clock and not its leadership. */
  readonly #time: ConservativeClock

  constructor(options: SweeperOptions) {
    this.#options = options
    this.#time = new ConservativeClock(options.clock, limits.clockAgreesMs)
  }

  open(scope: Scope): Reconciler {
    const { clock } = this.#options
    let historyAtMs = clock.monotonic() + limits.historySweepMs
    return {
      reconcile: async () => {
        await this.round(scope)
        if (clock.monotonic() < historyAtMs) return limits.pendingSweepMs
        await this.historyRound(scope)
        historyAtMs = clock.monotonic() + limits.historySweepMs
        return limits.pendingSweepMs
      },
    }
  }

  /** Deletes expired parked change sets and surplus timeline records. Returns the number of deleted records. */
  async round({ transact }: Scope): Promise<number> {
    const agreedMs = this.#time.read()
    let deleted = 0
    for (const namespace of readNamespaces(this.#options.member.store))
      deleted += await transact((tx) => {
        expirePending(tx, agreedMs - limits.pendingAgeMs)
        for (const key of this.#options.surplusEvents(tx.store, namespace, agreedMs)) tx.delete(key)
        return tx.deletes.length
      }, namespace)
    return deleted
  }

  async historyRound({ transact, signal }: Scope): Promise<number> {
    const { member, clock } = this.#options
    const agreedMs = this.#time.read()
    let deleted = 0
    for (const namespace of readNamespaces(member.store))
      for (const keys of oldHistory(member.store, namespace, agreedMs)) {
        await transact((tx) => {
          for (const key of keys) tx.delete(key)
        })
        deleted += keys.length
        await delay(clock, 0, signal)
      }
    return deleted
  }
}

function expirePending(tx: Tx, oldMs: number): void {
  for (const { path, record, kv } of readRecords(tx.store, tx.namespace, 'pending')) {
    if (record.wallMs >= oldMs || wallBefore(tx.store, tx.namespace, kv) >= oldMs) continue
    tx.set('pending', path, undefined)
    const text = `${titleOf(record)} expired without an approval or rejection`
    if (!record.rejected) tx.note({ kind: 'expired', text, source: record.source, changeSet: record.id })
  }
}

/** The time of the last timeline record before `kv`. It guards against a clock that was slow when `kv` was written. */
function wallBefore(store: Pick<StoreReader, 'range'>, namespace: string, { createRevision }: KeyValue): number {
  const { key } = recordRange(namespace, 'event')
  const rangeEnd = recordKey(namespace, 'event', revisionSuffix(createRevision))
  const newest = { sortTarget: 'key', sortOrder: 'descend', limit: 1 } as const
  const { kvs } = store.range('system', { ...everything, ...newest, key, rangeEnd })
  return kvs[0] ? decodeRecord('event', kvs[0].value).wallMs : 0
}

const pageRecords = 500

/** This many newest revisions stay regardless of age: the live one and one to undo to. */
const keptMin = 2

/**
 * Yields the keys of history records older than `limits.historyAgeMs`, also of removed configs, page by page. A page
 * may be empty. A record's time is the latest among itself, the earlier revisions and the next one, because the clock
 * may have been slow when it was written.
 */
function* oldHistory(store: StoreReader, namespace: string, agreedMs: number): Generator<readonly Uint8Array[]> {
  const range = recordRange(namespace, 'history')
  let key = range.key
  /** The newest records of the current config so far, oldest first. */
  let newest: KeyValue[] = []
  let newestWallMs = 0
  for (;;) {
    const page = { ...everything, key, rangeEnd: range.rangeEnd, limit: pageRecords }
    const { kvs, more } = store.range('system', page)
    const old: Uint8Array[] = []
    for (const kv of kvs) {
      // The records of another config begin here.
      if (newest[0] && nameOf(newest[0]) !== nameOf(kv)) [newest, newestWallMs] = [[], 0]
      newest.push(kv)
      const candidate = newest.length > keptMin ? newest.shift() : undefined
      if (!candidate) continue
      for (const { value } of [candidate, newest[0] ?? candidate])
        newestWallMs = Math.max(newestWallMs, decodeRecord('history', value).wallMs)
      if (newestWallMs < agreedMs - limits.historyAgeMs && !isNeeded(store, namespace, candidate))
        old.push(candidate.key)
    }
    yield old
    const last = kvs.at(-1)
    if (!more || !last) return
    key = Buffer.concat([last.key, encodeText('\0')])
  }
}

/** Whether a rollout needs this revision of a role file to continue or to revert. */
const isNeeded = (store: StoreReader, namespace: string, history: KeyValue): boolean =>
  roleOfFile(nameOf(history)) !== undefined &&
  revisionsNeededBy(readRecord(store, namespace, 'config', nameOf(history))?.record).includes(history.modRevision)

/** The config name in a history key, which ends with the revision. */
function nameOf({ key }: KeyValue): string {
  const { path } = recordPath(key)
  return path.slice(0, path.lastIndexOf('/'))
}

/**
 * A conservative wall clock for expiry. It returns the earliest time that any reading of the last `spanMs` implies, so
 * a clock that briefly jumps ahead deletes nothing.
 */
class ConservativeClock {
  readonly #clock: Clock
  readonly #spanMs: number
  /** For each reading, the wall time minus the monotonic time, oldest first. */
  #readings: { readonly at: MonotonicMs; readonly startMs: number }[] = []

  constructor(clock: Clock, spanMs: number) {
    this.#clock = clock
    this.#spanMs = spanMs
  }

  /** Returns 0 until the readings cover `spanMs`, so nothing expires until then. Call it a few times in each span. */
  read(): WallMs {
    const at = this.#clock.monotonic()
    this.#readings.push({ at, startMs: this.#clock.wall() - at })
    const before = this.#readings.findLastIndex((reading) => at - reading.at >= this.#spanMs)
    if (before < 0) return 0 as WallMs
    this.#readings.splice(0, before)
    return (at + Math.min(...this.#readings.map(({ startMs }) => startMs))) as WallMs
  }
}

import { type CancelTimer, type Clock, delay, type MonotonicMs, type WallMs } from '../../../base/clock.js'
import { encodeText } from '../../../base/codec.js'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import { everything, readNamespaces, readRecord, readRecords } from '../../../model/read.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordPath, recordRange } from '../../../model/records.js'
import { Writes } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import { proposeBody } from '../../../node/writes/propose.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { Compare, KeyValue, Operation, StoreReader } from '../../../store/types.js'
import { titleOf } from '../plan/intervention.js'

export interface SweeperOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
  /** Keys of timeline records that are too many or too old, a few at a time. */
  readonly surplusEvents: (store: StoreReader, namespace: string, agreedMs: number) => readonly Uint8Array[]
  /** Default limits.pendingSweepMs. */
  readonly intervalMs?: number
}

/**
 * Deletes old records in every namespace: undecided parked change sets, timeline events, answers of requests, free locks, and
 * less often history records of configs. Runs on the leader.
 */
export class Sweeper {
  readonly #options: SweeperOptions
  readonly #time: AgreedTime
  #term: number | undefined
  /** When the history is swept next, monotonic. */
  #historyAt = 0
  /** By the revision of a lock: since when the session of its holder is known to be over, monotonic. */
  #orphanedAt = new Map<number, number>()
  #cancel: CancelTimer = () => {}
  #unlisten: () => void = () => {}
  #running: Promise<unknown> = Promise.resolve()

  constructor(options: SweeperOptions) {
    this.#options = options
    this.#time = new AgreedTime(options.clock, limits.clockAgreesMs)
  }

  start(): void {
    const { role, term } = this.#options.member.status()
    this.#lead(role === 'leader' ? term : undefined)
    this.#unlisten = this.#options.member.onLeadership((leading, next) => this.#lead(leading ? next : undefined))
  }

  async close(): Promise<void> {
    this.#unlisten()
    this.#lead(undefined)
    await this.#running
  }

  /** Runs one round in `term`. Gives the number of deleted records. Rejects the errors of proposals. */
  async round(term: number): Promise<number> {
    const agreedMs = this.#time.read()
    let gone = 0
    for (const namespace of readNamespaces(this.#options.member.store))
      gone += await this.#pendingAndEvents(term, namespace, agreedMs)
    return gone + (await this.#locks(term, agreedMs))
  }

  /** Sweeps the history of all configs, page by page. */
  async historyRound(term: number): Promise<number> {
    const { member, clock } = this.#options
    const agreedMs = this.#time.read()
    let gone = 0
    for (const namespace of readNamespaces(member.store))
      for (const keys of oldHistory(member.store, namespace, agreedMs)) {
        gone += await this.#delete(term, [], keys.map(deletion))
        await delay(clock, 0)
      }
    return gone
  }

  async #pendingAndEvents(term: number, namespace: string, agreedMs: number): Promise<number> {
    const { member, clock, surplusEvents } = this.#options
    const wallMs = clock.wall()
    const writes = new Writes()
    for (const { record, kv } of readRecords(member.store, namespace, 'pending')) {
      const oldMs = agreedMs - limits.pendingAgeMs
      if (record.wallMs >= oldMs || wallBefore(member.store, namespace, kv) >= oldMs) continue
      writes.compares.push({ target: 'modRevision', key: kv.key, comparison: 'equal', operand: kv.modRevision })
      writes.delete(kv.key)
      const text = `${titleOf(record)} was decided upon by nobody in time`
      const { source, id: changeSet } = record
      if (!record.rejected) writes.tell(namespace, wallMs, { kind: 'expired', text, source, changeSet })
    }
    for (const key of oldRequests(member.store, namespace, agreedMs)) writes.delete(key)
    for (const key of surplusEvents(member.store, namespace, agreedMs)) writes.delete(key)
    const { compares, puts, deletes } = writes
    return await this.#delete(term, compares, deletes, puts)
  }

  async #locks(term: number, agreedMs: number): Promise<number> {
    const free = this.#oldFreeLocks(agreedMs)
    let gone = 0
    for (let at = 0; at < free.length; at += pageRecords) {
      const writes = new Writes()
      for (const { key, modRevision } of free.slice(at, at + pageRecords)) {
        writes.compares.push({ target: 'modRevision', key, comparison: 'equal', operand: modRevision })
        writes.delete(key)
      }
      gone += await this.#delete(term, writes.compares, writes.deletes)
    }
    return gone
  }

  /** A holder whose name went to another process may work for a whole lease after its session has ended. */
  #oldFreeLocks(agreedMs: number): KeyValue[] {
    const { member, clock } = this.#options
    const [now, before] = [clock.monotonic(), this.#orphanedAt]
    this.#orphanedAt = new Map()
    return readRecords(member.store, DEFAULT_NAMESPACE, 'lock').flatMap(({ record, kv }) => {
      if (record.epoch >= agreedMs - limits.lockAgeMs) return []
      if (record.session === '') return [kv]
      if (readRecord(member.store, DEFAULT_NAMESPACE, 'session', record.session)) return []
      const since = before.get(kv.modRevision) ?? now
      this.#orphanedAt.set(kv.modRevision, since)
      return now - since > record.ttlMs ? [kv] : []
    })
  }

  async #delete(
    term: number,
    compares: readonly Compare[],
    deletes: readonly Operation[],
    puts: readonly Operation[] = [],
  ): Promise<number> {
    if (deletes.length === 0) return 0
    const txn = {
      compares: [{ target: 'term', term } as const, ...compares],
      success: [...puts, ...deletes],
      failure: [],
    }
    const body = { kind: 'txn', keyspace: 'system', txn } as const
    return (await proposeBody(this.#options.member, 'system', body)).succeeded ? deletes.length : 0
  }

  #lead(term: number | undefined): void {
    this.#cancel()
    this.#term = term
    this.#historyAt = this.#options.clock.monotonic() + limits.historySweepMs
    if (term !== undefined) this.#later(term)
  }

  async #sweep(term: number): Promise<void> {
    await this.round(term)
    const now = this.#options.clock.monotonic()
    if (now < this.#historyAt) return
    await this.historyRound(term)
    this.#historyAt = now + limits.historySweepMs
  }

  #later(term: number): void {
    const { clock, logger, intervalMs = limits.pendingSweepMs } = this.#options
    this.#cancel = clock.setTimer(intervalMs, () => {
      this.#running = this.#sweep(term)
        .catch((thrown) => logger.debug({ err: asKeeperError(thrown) }, 'sweeping waits for the next round'))
        .then(() => this.#term === term && this.#later(term))
    })
  }
}

/** The time of the timeline's last record before `kv`, which may have been written while the clock was behind. */
function wallBefore(store: Pick<StoreReader, 'range'>, namespace: string, { createRevision }: KeyValue): number {
  const { key } = recordRange(namespace, 'event')
  const rangeEnd = recordKey(namespace, 'event', revisionSuffix(createRevision))
  const newest = { sortTarget: 'key', sortOrder: 'descend', limit: 1 } as const
  const { kvs } = store.range('system', { ...everything, ...newest, key, rangeEnd })
  return kvs[0] ? decodeRecord('event', kvs[0].value).wallMs : 0
}

/** Answers that are too old or too many: a client repeats its request within seconds. */
function oldRequests(store: StoreReader, namespace: string, agreedMs: number): Uint8Array[] {
  const newestFirst = readRecords(store, namespace, 'request').sort((a, b) => b.kv.modRevision - a.kv.modRevision)
  return newestFirst.flatMap(({ record, kv }, at) =>
    at >= limits.requestsMax || record.wallMs < agreedMs - limits.requestAgeMs ? [kv.key] : [],
  )
}

const deletion = (key: Uint8Array): Operation => ({ kind: 'delete', key, prevKv: false })

const pageRecords = 500

/** This many newest revisions stay regardless of age: the live one and one to undo to. */
const keptMin = 2

/**
 * Keys of history records that are older than `limits.historyAgeMs`, also of removed configs, page by page. A page
 * may be empty. A record is as young as the revisions before it and the next one, because the clock may have been behind
 * when it was written.
 */
function* oldHistory(
  store: Pick<StoreReader, 'range'>,
  namespace: string,
  agreedMs: number,
): Generator<readonly Uint8Array[]> {
  const range = recordRange(namespace, 'history')
  let key = range.key
  /** The newest records of the current name so far, oldest first. */
  let newest: KeyValue[] = []
  let newestWallMs = 0
  for (;;) {
    const page = { ...everything, key, rangeEnd: range.rangeEnd, limit: pageRecords }
    const { kvs, more } = store.range('system', page)
    const old: Uint8Array[] = []
    for (const kv of kvs) {
      if (newest[0] && nameOf(newest[0]) !== nameOf(kv)) [newest, newestWallMs] = [[], 0]
      newest.push(kv)
      const behind = newest.length > keptMin ? newest.shift() : undefined
      if (!behind) continue
      for (const { value } of [behind, newest[0] ?? behind])
        newestWallMs = Math.max(newestWallMs, decodeRecord('history', value).wallMs)
      if (newestWallMs < agreedMs - limits.historyAgeMs) old.push(behind.key)
    }
    yield old
    const last = kvs.at(-1)
    if (!more || !last) return
    key = Buffer.concat([last.key, encodeText('\0')])
  }
}

/** The config name in a history key, which ends with the revision. */
function nameOf({ key }: KeyValue): string {
  const { path } = recordPath(key)
  return path.slice(0, path.lastIndexOf('/'))
}

/**
 * The wall clock, for deciding what is old enough to be deleted. A clock that is ahead for a while changes nothing: the
 * earliest time counts that any reading of the last `spanMs` gives.
 */
class AgreedTime {
  readonly #clock: Clock
  readonly #spanMs: number
  /** What the wall clock showed when the monotonic clock stood at 0, by each reading, oldest first. */
  #readings: { readonly at: MonotonicMs; readonly startMs: number }[] = []

  constructor(clock: Clock, spanMs: number) {
    this.#clock = clock
    this.#spanMs = spanMs
  }

  /** Reads the clock. Gives 0 until there are readings of `spanMs`: nothing is old then. Call it a few times in that span. */
  read(): WallMs {
    const at = this.#clock.monotonic()
    this.#readings.push({ at, startMs: this.#clock.wall() - at })
    const before = this.#readings.findLastIndex((reading) => at - reading.at >= this.#spanMs)
    if (before < 0) return 0 as WallMs
    this.#readings.splice(0, before)
    return (at + Math.min(...this.#readings.map(({ startMs }) => startMs))) as WallMs
  }
}

import {
  type Compare__Output,
  type KeyValue,
  kvWatchResponse,
  type Operation__Output,
  type OperationResult,
  type RangeRequest__Output,
  type Reply,
  type Request__Output,
  type TxnRequest__Output,
  toBigInt,
  toSafe,
} from '@keeper/proto/wire'

interface Row {
  readonly key: Buffer
  readonly value: Buffer
  readonly createRevision: number
  readonly modRevision: number
  readonly version: number
  readonly lease: string
}

interface Change {
  readonly kv: Row
  readonly prevKv: Row | null
  readonly deleted: boolean
}

/** Keys and values as a keeper serves them, without reads of old revisions: enough for the tests of a service. */
export class MemoryKv {
  #rows = new Map<string, Row>()
  #leases = new Map<string, number>()
  #answered = new Map<string, Reply>()
  readonly #changes: Change[] = []
  readonly #watchers = new Set<() => void>()
  #revision = 1
  #nextLease = 1n

  /** The replies to a batch; a repeated request gets its first answer. */
  answer(sessionId: string, requests: readonly Request__Output[]): Reply[] {
    return requests.map((request) => {
      const id = `${sessionId}/${request.sequence}`
      const reply = this.#answered.get(id) ?? this.#answerOnce(request)
      this.#answered.set(id, reply)
      for (const tell of this.#watchers) tell()
      return reply
    })
  }

  /** Serves the call `kv.watch`. Returns how to stop it. */
  watch(body: Readonly<Record<string, unknown>>, send: (part: Uint8Array) => void): () => void {
    const within = inRange(Buffer.from(String(body.key), 'base64'), Buffer.from(String(body.rangeEnd), 'base64'))
    const from = Number(body.startRevision) || this.#revision + 1
    let told = 0
    const tell = () => {
      const news = this.#changes.slice(told).filter(({ kv }) => kv.modRevision >= from && within(kv))
      told = this.#changes.length
      const events = body.prevKv ? news : news.map((change) => ({ ...change, prevKv: null }))
      send(kvWatchResponse.encode({ events, revision: Math.max(this.#revision, from - 1) }))
    }
    tell()
    this.#watchers.add(tell)
    return () => this.#watchers.delete(tell)
  }

  #delete(row: Row): void {
    this.#rows.delete(row.key.toString('latin1'))
    this.#changes.push({ kv: { ...row, modRevision: this.#revision }, prevKv: row, deleted: true })
  }

  #answerOnce(request: Request__Output): Reply {
    const base = { sequence: request.sequence }
    if (request.range) return { ...base, range: this.#range(request.range), revision: this.#revision }
    if (request.txn) {
      const txn = this.#txn(request.txn)
      return { ...base, txn, revision: this.#revision }
    }
    return { ...base, revision: this.#revision, ...this.#lease(request) }
  }

  #lease({ leaseGrant, leaseRevoke, leaseKeepAlive }: Request__Output): Partial<Reply> {
    if (leaseGrant) {
      const id = leaseGrant.id === '0' ? String(this.#nextLease++) : leaseGrant.id
      this.#leases.set(id, leaseGrant.ttlSeconds)
      return { leaseGrant: { id, ttlSeconds: leaseGrant.ttlSeconds } }
    }
    if (leaseKeepAlive) {
      return { leaseKeepAlive: { id: leaseKeepAlive.id, ttlSeconds: this.#leases.get(leaseKeepAlive.id) ?? 0 } }
    }
    if (leaseRevoke && this.#leases.delete(leaseRevoke.id)) {
      this.#revision++
      for (const row of this.#rows.values()) if (row.lease === leaseRevoke.id) this.#delete(row)
      return { leaseRevoke: {} }
    }
    if (leaseRevoke) return { error: { code: 'E_LEASE_NOT_FOUND', message: `no lease ${leaseRevoke.id}` } }
    return { error: { code: 'E_UNSUPPORTED', message: 'the test keeper does not know the request' } }
  }

  #txn(txn: TxnRequest__Output) {
    const succeeded = txn.compares.every((compare) => this.#holds(compare))
    const operations = succeeded ? txn.success : txn.failure
    if (operations.some((operation) => operation.put || operation.delete)) this.#revision++
    return { succeeded, results: operations.map((operation) => this.#run(operation)) }
  }

  #run({ put, delete: remove, range }: Operation__Output): OperationResult {
    if (put) return { put: { prevKv: this.#put(put.key, put.value, put.lease, put.prevKv) } }
    if (!remove) return { range: range ? this.#range(range) : {} }
    const gone = this.#select(remove.key, remove.rangeEnd)
    for (const row of gone) this.#delete(row)
    return { delete: { deleted: gone.length, prevKvs: remove.prevKv ? gone : [] } }
  }

  #put(key: Buffer, value: Buffer, lease: string, wantPrevious: boolean): KeyValue | null {
    const before = this.#rows.get(key.toString('latin1'))
    const createRevision = before?.createRevision ?? this.#revision
    const version = (before?.version ?? 0) + 1
    const kv = { key, value, lease, createRevision, version, modRevision: this.#revision }
    this.#rows.set(key.toString('latin1'), kv)
    this.#changes.push({ kv, prevKv: before ?? null, deleted: false })
    return wantPrevious ? (before ?? null) : null
  }

  #range({ key, rangeEnd, limit, keysOnly, countOnly }: RangeRequest__Output) {
    const rows = this.#select(key, rangeEnd)
    const shown = countOnly ? [] : rows.slice(0, limit || rows.length)
    const kvs = keysOnly ? shown.map((row) => ({ ...row, value: Buffer.alloc(0) })) : shown
    return { kvs, count: rows.length, more: !countOnly && shown.length < rows.length, revision: this.#revision }
  }

  #select(key: Buffer, end: Buffer): Row[] {
    return [...this.#rows.values()].filter(inRange(key, end)).sort((a, b) => a.key.compare(b.key))
  }

  #holds(compare: Compare__Output): boolean {
    const row = this.#rows.get(compare.key.toString('latin1'))
    const order = compareTo(compare, row)
    if (compare.comparison === 'EQUAL') return order === 0
    if (compare.comparison === 'NOT_EQUAL') return order !== 0
    return compare.comparison === 'GREATER' ? order > 0 : order < 0
  }
}

function inRange(key: Buffer, end: Buffer): (row: Row) => boolean {
  const toTheEnd = end.length === 1 && end[0] === 0
  return (row) =>
    end.length === 0 ? row.key.equals(key) : row.key.compare(key) >= 0 && (toTheEnd || row.key.compare(end) < 0)
}

/** Below zero, zero or above: the row's side against the asked one. A missing row has only zeros. */
function compareTo(compare: Compare__Output, row: Row | undefined): number {
  if (compare.target === 'VALUE') return row ? row.value.compare(compare.value) : Number.NaN
  if (compare.target === 'LEASE') return Number(toBigInt(row?.lease ?? 0) - toBigInt(compare.lease))
  const fields = { VERSION: row?.version, CREATE: row?.createRevision, MOD: row?.modRevision }
  return (fields[compare.target] ?? 0) - toSafe(compare.number)
}

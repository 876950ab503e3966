import { KeeperClientError } from '../errors.js'

/** One version of a key. */
export interface Row {
  readonly key: Buffer
  readonly value: Buffer
  readonly createRevision: number
  readonly modRevision: number
  readonly version: number
  /** '0': none. */
  readonly lease: string
}

export interface KeyChange {
  readonly kv: Row
  readonly prevKv: Row | null
  readonly deleted: boolean
}

/** As etcd: no end means one key, and an end of one zero byte means all keys from `key` on. */
export interface KeySpan {
  readonly key: Buffer
  readonly rangeEnd: Buffer
}

export const EMPTY: Buffer = Buffer.alloc(0)

export function contains({ key: low, rangeEnd }: KeySpan, key: Buffer): boolean {
  if (rangeEnd.length === 0) return key.equals(low)
  return key.compare(low) >= 0 && ((rangeEnd.length === 1 && rangeEnd[0] === 0) || key.compare(rangeEnd) < 0)
}

const idOf = (key: Buffer): string => key.toString('latin1')

/** Keys with their whole history. */
export class KeySpace {
  /** Oldest first, including those of the open transaction. */
  readonly changes: KeyChange[] = []
  readonly #rows = new Map<string, Row>()
  /** The revision before the open transaction. */
  #committed = 1

  /** The revision of the newest change; 1 for the empty store. */
  get revision(): number {
    return this.changes.at(-1)?.kv.modRevision ?? 1
  }

  /** Runs `write` as a transaction: all its changes get one revision. If it throws, they are undone. */
  transact<Result>(write: () => Result): Result {
    const before = this.changes.length
    try {
      return write()
    } catch (error) {
      undo(this.#rows, this.changes.splice(before))
      throw error
    } finally {
      this.#committed = this.revision
    }
  }

  get(key: Buffer): Row | undefined {
    return this.#rows.get(idOf(key))
  }

  /** Returns the rows of `span` in key order, as of `revision`; 0 means the newest. Throws E_FUTURE_REVISION. */
  read(span: KeySpan, revision = 0): Row[] {
    if (revision > this.revision)
      throw new KeeperClientError('E_FUTURE_REVISION', `revision ${revision}, newest ${this.revision}`)
    if (revision === 0 && span.rangeEnd.length === 0) return [this.get(span.key) ?? []].flat()
    const rows = revision === 0 ? this.#rows : undo(new Map(this.#rows), this.since(revision + 1))
    return [...rows.values()].filter(({ key }) => contains(span, key)).sort((a, b) => a.key.compare(b.key))
  }

  /** The changes of this revision and of later ones. */
  since(revision: number): KeyChange[] {
    return this.changes.slice(this.changes.findLastIndex(({ kv }) => kv.modRevision < revision) + 1)
  }

  /** Writes a key, and returns its previous version. */
  put(key: Buffer, value: Buffer, lease: string): Row | undefined {
    const before = this.get(key)
    const modRevision = this.#committed + 1
    const createRevision = before?.createRevision ?? modRevision
    const kv = { key, value, lease, createRevision, modRevision, version: (before?.version ?? 0) + 1 }
    this.#rows.set(idOf(key), kv)
    this.changes.push({ kv, prevKv: before ?? null, deleted: false })
    return before
  }

  delete(row: Row): void {
    const kv = { key: row.key, value: EMPTY, lease: '0', createRevision: 0, version: 0 }
    this.#rows.delete(idOf(row.key))
    this.changes.push({ kv: { ...kv, modRevision: this.#committed + 1 }, prevKv: row, deleted: true })
  }
}

/** Takes `changes` back in `rows`, newest first. It reverses the given array in place. */
function undo(rows: Map<string, Row>, changes: KeyChange[]): Map<string, Row> {
  for (const { kv, prevKv } of changes.reverse()) {
    if (prevKv) rows.set(idOf(kv.key), prevKv)
    else rows.delete(idOf(kv.key))
  }
  return rows
}

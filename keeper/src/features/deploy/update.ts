import { KeeperError } from '../../base/errors.js'
import { DEFAULT_NAMESPACE, type RecordKind, type RecordTypes, recordKey } from '../../model/records.js'
import { unchanged, Writes } from '../../model/writes.js'
import type { Member } from '../../node/types.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Operation, StoreReader } from '../../store/types.js'

/** A transaction that holds only if the records that it replaces are as they were when it was planned. */
export class Update extends Writes {
  readonly revokes: Operation[] = []
  readonly store: StoreReader

  constructor(store: StoreReader) {
    super()
    this.store = store
  }

  get isEmpty(): boolean {
    return this.puts.length + this.deletes.length + this.revokes.length === 0
  }

  /** The transaction holds only if this record stays as it is, or absent. */
  dependOn(kind: RecordKind, path: string): Uint8Array {
    const key = recordKey(DEFAULT_NAMESPACE, kind, path)
    this.compares.push(unchanged(key, this.store.get('system', key)))
    return key
  }

  /** Undefined deletes the record. */
  set<Kind extends RecordKind>(kind: Kind, path: string, record: RecordTypes[Kind] | undefined): void {
    const key = this.dependOn(kind, path)
    if (record) this.put(key, kind, record)
    else this.delete(key)
  }

  /** False when a record has changed meanwhile. */
  async commit(member: Member, principal: string): Promise<boolean> {
    if (this.isEmpty) return true
    const txn = { compares: this.compares, success: [...this.puts, ...this.deletes, ...this.revokes], failure: [] }
    return (await proposeBody(member, principal, { kind: 'txn', keyspace: 'system', txn })).succeeded
  }
}

const ATTEMPTS_MAX = 20

/** Plans a transaction from the newest state, and again while others change the same records. */
export async function transact<Result>(
  member: Member,
  principal: string,
  plan: (update: Update) => Result,
): Promise<Result> {
  await member.linearizableRead()
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const update = new Update(member.store)
    const result = plan(update)
    if (await update.commit(member, principal)) return result
  }
  throw new KeeperError('E_CONFLICT', 'others change the same processes all the time: try again')
}

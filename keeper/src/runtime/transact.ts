/** The one way in which features write records. */

import type { Clock } from '../base/clock.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { Answered } from '../model/answers.js'
import { answerOf } from '../model/answers.js'
import { requireAsSeen } from '../model/confirmed.js'
import { readRecords } from '../model/read.js'
import type { ClientRequest } from '../model/records/request.js'
import type { RecordKind, RecordTypes, TimelineEntry } from '../model/records.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordRange } from '../model/records.js'
import { unchanged, Writes } from '../model/writes.js'
import type { Member } from '../node/types.js'
import { proposeBody } from '../node/writes/propose.js'
import type { TreeEdit } from '../store/tree/types.js'
import type { CommandBody, Operation, StoreReader } from '../store/types.js'

export interface Actor {
  readonly member: Member
  readonly clock: Clock
}

/** The principal and options of a transaction. A gRPC `Caller` fits this type. */
export interface By {
  readonly principal: string
  /** Default: the default namespace. */
  readonly namespace?: string
  /** The client's request id. The result is stored with the writes, so a retry gets it without a second execution. */
  readonly request?: ClientRequest | undefined
  /** The transaction commits only in this term of Raft. */
  readonly term?: number | undefined
  /** Skips the initial linearizable read. Set it if the caller has done one, or if a stale read is harmless. */
  readonly skipsBarrier?: boolean
}

export const bySystem: By = { principal: 'system' }

/**
 * One attempt at an optimistic transaction. It commits only if each record that it read or set is unchanged. Direct
 * reads of `store` are not checked.
 */
export class Tx extends Writes {
  readonly store: StoreReader
  readonly namespace: string
  readonly wallMs: number
  /** Lease grants, which run before the writes. The lease revocations in `revokes` run after them. */
  readonly grants: Operation[] = []
  readonly revokes: Operation[] = []
  /** Changes of ZooKeeper's tree. */
  readonly treeEdits: TreeEdit[] = []
  readonly #compared = new Set<string>()

  constructor(store: StoreReader, namespace: string, wallMs: number) {
    super()
    this.store = store
    this.namespace = namespace
    this.wallMs = wallMs
  }

  /** True if there is nothing to commit. Lease grants alone do not count. */
  get isEmpty(): boolean {
    return this.puts.length + this.deletes.length + this.revokes.length + this.treeEdits.length === 0
  }

  get<Kind extends RecordKind>(kind: Kind, path: string): RecordTypes[Kind] | undefined {
    const kv = this.store.get('system', this.dependOn(kind, path))
    return kv && decodeRecord(kind, kv.value)
  }

  /** Lists a kind's records below `path`. The commit fails if one is added or rewritten, but not if one is deleted. */
  list<Kind extends RecordKind>(kind: Kind, ...path: string[]): { path: string; record: RecordTypes[Kind] }[] {
    this.expectUnwritten(recordRange(this.namespace, kind, ...path), this.store.revision('system'))
    return readRecords(this.store, this.namespace, kind, ...path)
  }

  /** Makes the commit depend on the record being unchanged, like `get` without decoding. Returns the record's key. */
  dependOn(kind: RecordKind, path: string): Uint8Array {
    const key = recordKey(this.namespace, kind, path)
    if (!this.#compared.has(`${kind}/${path}`)) this.compares.push(unchanged(key, this.store.get('system', key)))
    this.#compared.add(`${kind}/${path}`)
    return key
  }

  /** Writes a record, or deletes it if `record` is undefined. With a `lease`, the record ends with that lease. */
  set<Kind extends RecordKind>(kind: Kind, path: string, record: RecordTypes[Kind] | undefined, lease = 0n): void {
    const key = this.dependOn(kind, path)
    if (record) this.putLeased(key, kind, record, lease)
    else this.delete(key)
  }

  note(...entries: readonly TimelineEntry[]): void {
    this.addToTimeline(this.namespace, this.wallMs, ...entries)
  }
}

/**
 * Plans a transaction from the newest state and commits it. After a conflict it plans again, so `plan` must have no
 * other effect. Rejects with what `plan` throws, with any error of the proposal, with E_NOT_LEADER when `by.term` is
 * over, and with E_CONFLICT after `limits.transactionAttemptsMax` conflicts.
 */
export async function commit<Result>(
  { member, clock }: Actor,
  { principal, namespace = DEFAULT_NAMESPACE, request, term, skipsBarrier }: By,
  plan: (tx: Tx) => Result,
): Promise<Answered<Result>> {
  if (!skipsBarrier) await member.linearizableRead()
  // A conflict is seen only after its entry was applied here, so each further plan reads newer records.
  for (let attempt = 0; attempt < limits.transactionAttemptsMax; attempt++) {
    const repeated = answerOf<Result>(member.store, namespace, request)
    if (repeated) return repeated
    const tx = new Tx(member.store, namespace, clock.wall())
    const answer = plan(tx)
    if (tx.isEmpty) return { answer, revision: member.store.revision('system') }
    requireAsSeen(member.store, request, tx)
    if (request) tx.answer(namespace, tx.wallMs, request, { answer })
    if (term !== undefined) tx.compares.push({ target: 'term', term })
    const txn = {
      compares: tx.compares,
      success: [...tx.grants, ...tx.puts, ...tx.deletes, ...tx.revokes],
      failure: [],
    }
    const edits = tx.treeEdits
    const body: CommandBody =
      edits.length > 0 ? { kind: 'treeTxn', txn, edits } : { kind: 'txn', keyspace: 'system', txn }
    const { succeeded, revision } = await proposeBody(member, principal, body)
    if (succeeded) return { answer, revision }
    if (term !== undefined && term !== member.status().term)
      throw new KeeperError('E_NOT_LEADER', `term ${term} is over`)
  }
  throw new KeeperError('E_CONFLICT', 'others change the same records all the time: try again')
}

/** As `commit`, for callers that need no revision. */
export const transact = async <Result>(actor: Actor, by: By, plan: (tx: Tx) => Result): Promise<Result> =>
  (await commit(actor, by, plan)).answer

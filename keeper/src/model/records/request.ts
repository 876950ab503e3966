import { type ErrorCode, KeeperError } from '../../base/errors.js'
import type { StoreReader } from '../../store/types.js'
import { readRecord } from '../read.js'

/** A client's request for a change. The same request may come again, at another member, when its answer was lost. */
export interface ClientRequest {
  /** Chosen by the client, a new one for each request. */
  readonly id: string
  /** The gRPC method that it calls. */
  readonly method: string
}

/** `/<ns>/request/<id>`: the answer of a request, written in the transaction that carried it out. */
export interface RequestRecord {
  readonly v: 1
  readonly method: string
  readonly wallMs: number
  /** Without its revision, which is the record's own. */
  readonly answer: unknown
  /** Set in place of an answer when the request was refused. */
  readonly refused?: { readonly code: ErrorCode; readonly message: string; readonly details: Record<string, unknown> }
}

export interface Answered<Answer> {
  readonly answer: Answer
  /** Of the transaction that carried the request out. */
  readonly revision: number
}

/**
 * The answer of a request that was carried out before; undefined for a new one. Throws the refusal of a request that
 * was refused, E_INVALID_ARGUMENT when the id belongs to a request of another kind.
 */
export function answerOf<Answer>(
  store: StoreReader,
  namespace: string,
  request: ClientRequest | undefined,
): Answered<Answer> | undefined {
  const found = request && readRecord(store, namespace, 'request', request.id)
  if (!found) return undefined
  const { method, answer, refused } = found.record
  if (method !== request.method)
    throw new KeeperError('E_INVALID_ARGUMENT', `request id ${request.id} was used for ${method}: choose a new one`)
  if (refused) throw new KeeperError(refused.code, refused.message, refused.details)
  return { answer: answer as Answer, revision: found.modRevision }
}

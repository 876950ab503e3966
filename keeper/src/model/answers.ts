/** Reads the stored results that make retried requests idempotent. */

import { invalidArgument, KeeperError } from '../base/errors.js'
import type { StoreReader } from '../store/types.js'
import { readRecord } from './read.js'
import type { ClientRequest } from './records/request.js'

export interface Answered<Answer> {
  readonly answer: Answer
  /** The revision of the transaction that executed the request. */
  readonly revision: number
}

/**
 * The stored result of a request that was executed before; undefined for a new one. Throws the stored error of a
 * refused request, and E_INVALID_ARGUMENT if the id was used for another method.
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
    throw invalidArgument(`request id ${request.id} was used for ${method}: choose a new one`)
  if (refused) throw new KeeperError(refused.code, refused.message, refused.details)
  return { answer: answer as Answer, revision: found.modRevision }
}

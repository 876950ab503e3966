/** Errors on the wire: a gRPC status, a message for people, and Keeper's error code in a binary trailer. */

import { type Status, status as statusCodec } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import type { Logger } from '../../base/logger.js'
import { statusOf } from '../wire/frames.js'

/** Trailer with a serialized keeper.v1.Status. */
export const ERROR_TRAILER = 'keeper-error-bin'

const MESSAGE_CHARS_MAX = 1_024
const DETAILS_CHARS_MAX = 2_048

/** The error that a client may see. The text of an internal error goes only to the keeper's log. */
export function publicError(thrown: unknown, logger: Logger): KeeperError {
  if (thrown instanceof KeeperError && thrown.code !== 'E_INTERNAL') return thrown
  // Node's waits throw an AbortError around the reason of their signal.
  if (thrown instanceof Error && thrown.name === 'AbortError' && thrown.cause instanceof KeeperError)
    return publicError(thrown.cause, logger)
  logger.error({ err: thrown }, 'a request failed with an internal error')
  return new KeeperError('E_INTERNAL', 'an internal error in the keeper; see its log')
}

/** keeper.v1.Status of an error; details that are too large are left out. */
export function wireStatus(error: KeeperError): Required<Status> {
  const { detailsJson, ...status } = statusOf(error)
  return {
    ...status,
    message: error.message.slice(0, MESSAGE_CHARS_MAX),
    detailsJson: detailsJson.length > DETAILS_CHARS_MAX ? '' : detailsJson,
  }
}

export const statusBytes = (error: KeeperError): Buffer => statusCodec.encode(wireStatus(error))

export const statusTrailers = (error: KeeperError): Record<string, string> => ({
  'grpc-status': String(error.kind.grpc),
  'grpc-message': percentEncode(error.message.slice(0, MESSAGE_CHARS_MAX)),
  [ERROR_TRAILER]: statusBytes(error).toString('base64'),
})

/** Encodes `grpc-message`: printable ASCII except `%` is kept, and every other UTF-8 byte becomes %XX. */
const percentEncode = (text: string): string => text.toWellFormed().replace(/[^ -$&-~]+/g, encodeURIComponent)

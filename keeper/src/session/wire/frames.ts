/** Small frames that are made for one session each. */

import { retryableCodes, type ServerFrame, type Status, serverFrame } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import type { EncodedFrame } from '../types.js'

export const encodeFrame = (frame: ServerFrame): EncodedFrame => ({ bytes: serverFrame.encode(frame) })

/** Converts an error to a keeper.v1.Status. */
export const statusOf = (error: KeeperError): Required<Status> => ({
  code: error.code,
  message: error.message,
  detailsJson: Object.keys(error.details).length === 0 ? '' : JSON.stringify(error.details),
  retryable: retryableCodes.has(error.code),
  // True if a newer stream of the same session fenced this one, rather than another process.
  streamReplaced: error.code === 'E_FENCED' && error.details.by === 'attachment',
})

export const goodbyeFrame = (
  error: KeeperError,
  reconnectAfterMs: number,
  endpoints: readonly string[],
): EncodedFrame => encodeFrame({ goodbye: { status: statusOf(error), reconnectAfterMs, endpoints: [...endpoints] } })

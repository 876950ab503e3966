/** Small frames that are made for one session each. */

import { type ServerFrame, type Status, serverFrame } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import type { EncodedFrame } from '../types.js'

export const encodeFrame = (frame: ServerFrame): EncodedFrame => ({ bytes: serverFrame.encode(frame) })

/** The error codes after which a client may send the same request again. */
const retryableCodes: ReadonlySet<string> = new Set([
  'E_UNAVAILABLE',
  'E_NOT_LEADER',
  'E_PROPOSAL_DROPPED',
  'E_UNCERTAIN',
  'E_STOPPED',
  'E_DISK',
  'E_HALTED',
])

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

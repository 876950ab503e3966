import type * as grpc from '@grpc/grpc-js'
import { status as statusCodec } from '@keeper/proto'
import { type ErrorCode, GrpcStatus, isErrorCode, KeeperError } from '../base/errors.js'

/** Trailer that carries a serialized keeper.v1.Status. */
const ERROR_TRAILER = 'keeper-error-bin'

/** Converts a gRPC failure to the KeeperError in its trailer, or to the closest match. */
export function fromGrpcError(error: grpc.ServiceError, endpoint: string): KeeperError {
  const trailer = error.metadata?.get(ERROR_TRAILER)[0]
  if (trailer instanceof Buffer) {
    const sent = statusCodec.decode(trailer)
    const details = sent.detailsJson === '' ? {} : (JSON.parse(sent.detailsJson) as Record<string, unknown>)
    if (isErrorCode(sent.code)) return new KeeperError(sent.code, sent.message, details)
    return new KeeperError('E_UNSUPPORTED', `${sent.code}: ${sent.message}`, details)
  }
  const [code, message] = closestMatch(error, endpoint)
  return new KeeperError(code, message, { endpoint }, { cause: error })
}

function closestMatch(error: grpc.ServiceError, endpoint: string): [code: ErrorCode, message: string] {
  if (isBroken(error)) return ['E_CONNECTION', `no keeper answers at ${endpoint}`]
  if (error.code === GrpcStatus.deadlineExceeded) {
    const why = 'it hangs or is overloaded, as when many processes start at once'
    return ['E_TIMEOUT', `the keeper at ${endpoint} did not answer in time: ${why}`]
  }
  if (error.code === GrpcStatus.unimplemented) return ['E_UNSUPPORTED', `${endpoint} does not know this request`]
  // A keeper always answers with HTTP status 200, so any other status comes from a proxy or another server.
  const status = /^Received HTTP status code (\d+)/.exec(error.details ?? '')?.[1]
  if (status === undefined) return ['E_INTERNAL', error.details || error.message]
  const proxy = `a proxy at ${endpoint} answered with HTTP status ${status}`
  return status === '413'
    ? ['E_TOO_LARGE', `${proxy}: raise its limit for requests, in nginx with \`client_max_body_size 0\``]
    : ['E_CONNECTION', `${proxy}: it must pass gRPC on to a keeper’s client port`]
}

/** True if the connection broke. When a keeper behind a proxy dies, gRPC reports `cancelled` or `internal`. */
const isBroken = ({ code, details }: grpc.ServiceError): boolean =>
  code === GrpcStatus.unavailable ||
  code === GrpcStatus.cancelled ||
  (code === GrpcStatus.internal && details.includes('RST_STREAM'))

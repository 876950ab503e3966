import type * as grpc from '@grpc/grpc-js'
import { status as statusCodec } from '@keeper/proto'
import { GrpcStatus, isErrorCode, KeeperError } from '../base/errors.js'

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
  if (isBroken(error)) {
    return new KeeperError('E_CONNECTION', `no keeper answers at ${endpoint}`, { endpoint }, { cause: error })
  }
  if (error.code === GrpcStatus.deadlineExceeded) {
    return new KeeperError(
      'E_TIMEOUT',
      `the keeper at ${endpoint} did not answer in time: it hangs or is overloaded, as when many processes start at once`,
      { endpoint },
      { cause: error },
    )
  }
  if (error.code === GrpcStatus.unimplemented) {
    return new KeeperError('E_UNSUPPORTED', `${endpoint} does not know this request`, { endpoint }, { cause: error })
  }
  const proxied = fromProxy(error, endpoint)
  if (proxied) return proxied
  return new KeeperError('E_INTERNAL', error.details || error.message, { endpoint }, { cause: error })
}

/**
 * Converts an HTTP error status to a KeeperError. A keeper always answers 200, so it came from a proxy or another
 * server. Returns undefined for other errors.
 */
function fromProxy(error: grpc.ServiceError, endpoint: string): KeeperError | undefined {
  const status = /^Received HTTP status code (\d+)/.exec(error.details ?? '')?.[1]
  if (status === undefined) return undefined
  const [code, advice] =
    status === '413'
      ? (['E_TOO_LARGE', 'raise its limit for requests, in nginx with `client_max_body_size 0`'] as const)
      : (['E_CONNECTION', 'it must pass gRPC on to a keeper’s client port'] as const)
  const message = `a proxy at ${endpoint} answered with HTTP status ${status}: ${advice}`
  return new KeeperError(code, message, { endpoint }, { cause: error })
}

/** True if the connection broke. When a keeper behind a proxy dies, gRPC reports `cancelled` or `internal`. */
const isBroken = ({ code, details }: grpc.ServiceError): boolean =>
  code === GrpcStatus.unavailable ||
  code === GrpcStatus.cancelled ||
  (code === GrpcStatus.internal && details.includes('RST_STREAM'))

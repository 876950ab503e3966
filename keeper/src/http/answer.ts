import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http'
import { GrpcStatus, invalidArgument, type KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { wireStatus } from '../session/grpc/wire-status.js'

/** A response. Several requests may share its body. */
export interface Answer {
  readonly status: number
  readonly headers: OutgoingHttpHeaders
  readonly body?: Buffer
}

const statuses: Readonly<Record<number, number>> = {
  [GrpcStatus.invalidArgument]: 400,
  [GrpcStatus.outOfRange]: 400,
  [GrpcStatus.unauthenticated]: 401,
  [GrpcStatus.permissionDenied]: 403,
  [GrpcStatus.notFound]: 404,
  [GrpcStatus.failedPrecondition]: 409,
  [GrpcStatus.aborted]: 409,
  [GrpcStatus.alreadyExists]: 409,
  [GrpcStatus.resourceExhausted]: 429,
  [GrpcStatus.unimplemented]: 501,
  [GrpcStatus.unavailable]: 503,
  [GrpcStatus.deadlineExceeded]: 504,
}

export const challenge = { 'www-authenticate': 'Bearer realm="keeper"' }

const jsonHeaders = { 'content-type': 'application/json; charset=utf-8', 'x-content-type-options': 'nosniff' }

/** When a client should try again after a temporary error. */
const retryAfterSeconds = 1

/** `{"error":{"code","message","fix",…details}}` with the status for the code. */
export function errorAnswer(error: KeeperError): Answer {
  const status = error.code === 'E_TOO_LARGE' ? 413 : (statuses[error.kind.grpc] ?? 500)
  const { code, message, detailsJson } = wireStatus(error)
  const details = detailsJson === '' ? {} : (JSON.parse(detailsJson) as object)
  const body = Buffer.from(`${JSON.stringify({ error: { ...details, code, message, fix: error.kind.fix } })}\n`)
  const retry = error.kind.retry || status === 404 ? { 'retry-after': String(retryAfterSeconds) } : {}
  return {
    status,
    headers: { ...jsonHeaders, 'cache-control': 'no-store', ...retry, ...(status === 401 && challenge) },
    body,
  }
}

export const valueAnswer = (body: Buffer, headers: OutgoingHttpHeaders): Answer => ({
  status: 200,
  headers: { ...jsonHeaders, 'cache-control': 'no-cache', ...headers },
  body,
})

export const emptyAnswer = (status: number, headers: OutgoingHttpHeaders = {}): Answer => ({
  status,
  headers: { 'cache-control': 'no-cache', ...headers },
})

export function methodNotAllowed(allow: string): Answer {
  const answer = errorAnswer(invalidArgument(`${allow} only`))
  return { ...answer, status: 405, headers: { ...answer.headers, allow } }
}

/** The ETags in `If-None-Match`, without the `W/` prefix of weak ones. */
export const knownTags = ({ headers }: IncomingMessage): string[] =>
  (headers['if-none-match'] ?? '')
    .split(',')
    .map((tag) => tag.trim().replace(/^W\//, ''))
    .filter((tag) => tag !== '')

/** Sends a response. A client that reads nothing for long is disconnected, because the body stays in memory. */
export function sendAnswer(
  request: IncomingMessage,
  response: ServerResponse,
  { status, headers, body }: Answer,
): void {
  if (response.destroyed || response.headersSent) return
  response.setTimeout(limits.httpStallMs, () => response.destroy())
  // The rest of a refused request is not read.
  if (!request.complete) response.shouldKeepAlive = false
  response.writeHead(status, { ...headers, ...(body && { 'content-length': body.length }) })
  response.end(request.method === 'HEAD' ? undefined : body)
}

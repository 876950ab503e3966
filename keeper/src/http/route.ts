import type { IncomingMessage, ServerResponse } from 'node:http'
import { KeeperError } from '../base/errors.js'
import type { Logger } from '../base/logger.js'
import { publicError } from '../session/grpc/wire-status.js'
import type { Rights } from '../session/rights.js'
import { type Answer, errorAnswer, methodNotAllowed, sendAnswer } from './answer.js'

export interface Asked {
  readonly request: IncomingMessage
  readonly response: ServerResponse
  readonly path: string
  readonly query: URLSearchParams
  readonly rights: Rights
  /** Aborts when the client is gone. */
  readonly signal: AbortSignal
}

export interface Route {
  /** The paths as the permission table lists them. A last segment in capitals is a wildcard: `/v1/configs/NAME`. */
  readonly paths: readonly string[]
  /** Set if the token may also come as the password of basic authentication. The route must change nothing. */
  readonly takesBasic?: boolean
  /** Set if it checks the method itself. Otherwise it gets only GET and HEAD. */
  readonly takesPost?: boolean
  answer(asked: Asked): Promise<Answer>
  /** Default: JSON. */
  errorAnswer?(error: KeeperError): Answer
  /** Ends the waiting long polls with this error, because this member may never see their change. */
  abandon?(error: KeeperError): void
}

interface Serving extends Pick<Asked, 'request' | 'response' | 'rights'> {
  readonly refusal?: KeeperError | undefined
}

/** Sends the route's answer, or its form of an error. */
export async function serveRoute(route: Route, { refusal, ...given }: Serving, logger: Logger): Promise<void> {
  const { request, response } = given
  const [path = '', search] = (request.url ?? '').split(/\?(.*)/s, 2)
  const gone = new AbortController()
  response.once('close', () => gone.abort(new KeeperError('E_UNAVAILABLE', 'the client is gone')))
  const answer = async (): Promise<Answer> => {
    if (refusal) throw refusal
    if (!route.takesPost && !isRead(request)) return methodNotAllowed('GET, HEAD')
    return route.answer({ ...given, path, query: new URLSearchParams(search), signal: gone.signal })
  }
  const failure = (thrown: unknown): Answer =>
    (route.errorAnswer ?? errorAnswer)(publicError(gone.signal.reason ?? thrown, logger))
  sendAnswer(request, response, await answer().catch(failure))
}

export const isRead = ({ method }: IncomingMessage): boolean => method === 'GET' || method === 'HEAD'

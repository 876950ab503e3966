/** What the command line does when a keeper goes in the middle of a request: it asks the next one. */

import { randomUUID } from 'node:crypto'
import type { Exact, MethodOf, RequestOf, ResponseOf, ServiceName } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import type { Context } from './context.js'

/** Sent with a request; a keeper carries out a request once, however often it comes. */
export const newRequestId = (): string => randomUUID()

/** The request or its answer was lost, so the same keeper may answer the next time. */
const lost: ReadonlySet<string> = new Set(['E_CONNECTION', 'E_STOPPED', 'E_UNCERTAIN', 'E_PROPOSAL_DROPPED'])
/** Of a keeper that hangs, has no leader or cannot write. */
const unable: ReadonlySet<string> = new Set(['E_TIMEOUT', 'E_UNAVAILABLE', 'E_NOT_LEADER', 'E_DISK', 'E_HALTED'])
/** After these the request was not carried out. */
const refused: ReadonlySet<string> = new Set(['E_PROPOSAL_DROPPED', 'E_UNAVAILABLE', 'E_NOT_LEADER'])

/** Is it this keeper's failure, so that another keeper may answer the request? */
export const isKeeperFailure = ({ code }: KeeperError): boolean => lost.has(code) || unable.has(code)

const PAUSE_MS = 200
const PATIENCE_MS = 15_000

export interface Patience {
  readonly signal?: AbortSignal
  readonly patienceMs?: number
  /** Asked when a keeper is there and cannot answer: the request is repeated only if there is another one. */
  readonly client?: Pick<Context['client'], 'hasAnother'>
  /** Called when the request goes to the next keeper. */
  readonly onRepeat?: (error: KeeperError) => void
}

/**
 * Sends a request until a keeper answers it. `send` calls `reached` once it has a connection: a request that reached no
 * keeper is not repeated. Rejects as `send`, and E_UNCERTAIN when nobody says in time what became of the request.
 */
export async function untilAnswered<Answer>(
  send: (reached: () => void) => Promise<Answer>,
  { signal, client, patienceMs = PATIENCE_MS, onRepeat = () => {} }: Patience = {},
): Promise<Answer> {
  let isReached = false
  let isInDoubt = false
  let deadline: number | undefined
  for (;;) {
    try {
      return await send(() => {
        isReached = true
      })
    } catch (thrown) {
      const error = asKeeperError(thrown)
      if (!isReached || !isKeeperFailure(error) || signal?.aborted) throw thrown
      isInDoubt ||= !refused.has(error.code)
      if (deadline === undefined) {
        if (unable.has(error.code) && !(await client?.hasAnother())) throw thrown
        onRepeat(error)
        // Without a quorum each keeper is asked once, and the last one's refusal is the answer.
        if (error.code !== 'E_UNAVAILABLE') deadline = Date.now() + patienceMs
      } else if (Date.now() >= deadline) throw isInDoubt ? uncertain(error) : thrown
      await pause()
      if (signal?.aborted) throw thrown
    }
  }
}

const uncertain = (cause: KeeperError): KeeperError =>
  new KeeperError('E_UNCERTAIN', `the connection was lost before the answer: ${cause.message}`, {}, { cause })

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAUSE_MS))

/** Without an answer for so long, the user is told. */
const SILENCE_MS = 2_000

/**
 * A keeper's stream of answers that goes on at another keeper when that one dies. It ends when the caller leaves the loop
 * or the command is stopped. `request` is called for each keeper: it says where to go on. `mayWait` says whether to try
 * on after so many milliseconds without an answer. Rejects the errors that another keeper would give, too, and
 * E_CONNECTION when no keeper can be reached at first.
 */
export async function* following<
  Service extends ServiceName,
  Method extends MethodOf<Service, 'serverStream'>,
  Given extends RequestOf<Service, Method>,
>(
  { client, output, signal }: Pick<Context, 'client' | 'output' | 'signal'>,
  service: Service,
  method: Method,
  request: () => Exact<Given, RequestOf<Service, Method>>,
  mayWait: (silentMs: number) => boolean = () => true,
): AsyncGenerator<ResponseOf<Service, Method>> {
  let isReached = false
  let failingSince: number | undefined
  let isTold = false
  while (!signal.aborted) {
    try {
      const stream = await client.watch<Service, Method, Given>(service, method, request())
      isReached = true
      const stop = () => stream.cancel()
      signal.addEventListener('abort', stop)
      try {
        for await (const response of stream) {
          yield response
          failingSince = undefined
          isTold = false
        }
      } finally {
        signal.removeEventListener('abort', stop)
        stream.cancel()
      }
    } catch (thrown) {
      const error = asKeeperError(thrown)
      failingSince ??= Date.now()
      const silentMs = Date.now() - failingSince
      if (signal.aborted) return
      if (!isReached || !error.kind.retry || !mayWait(silentMs)) throw thrown
      if (silentMs >= SILENCE_MS && !isTold) output.error(`${error.message} (${error.code}): trying again`)
      isTold ||= silentMs >= SILENCE_MS
    }
    await pause()
  }
}

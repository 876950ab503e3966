import { once } from 'node:events'
import {
  type Call__Output,
  type CallForm,
  jsonCalls,
  type Method,
  methodOf,
  type Plain,
  type Result,
  typedCalls,
} from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { publicError } from '../grpc/wire-status.js'
import { askWhileOpen } from '../rights.js'
import { statusOf } from '../wire/frames.js'
import type { Session } from './session.js'

/** The output of a call that sends several results. */
export interface CallStream<M extends Method> {
  /** Aborts when the caller's stream ends, or when the caller cancels the call. */
  readonly signal: AbortSignal
  /** Sends a partial result. Returns false if the process reads slowly: then wait for `writable` before the next. */
  send(part: Plain.Responses[M]): boolean
  writable(): Promise<void>
}

/** Handles a call. The returned value is sent as the call's last result. */
export type CallHandler<M extends Method> = (
  session: Session,
  request: Plain.Requests[M],
  stream: CallStream<M>,
) => Promise<Plain.Responses[M] | undefined> | Promise<void> | void

export type CallHandlers = { readonly [M in Method]?: CallHandler<M> }

type HandlerOf = <M extends Method>(method: M) => CallHandler<M> | undefined

/** The calls in flight of one session. */
interface CallsInFlight {
  readonly calls: Map<string, AbortController>
  /** Emits `writable` when the stream takes frames again. */
  readonly events: EventTarget
}

/** Runs the calls that processes make on their session streams. Calls run concurrently and finish in any order. */
export class SessionCalls {
  readonly #handlerOf: HandlerOf
  readonly #logger: Logger
  readonly #open = new Map<Session, CallsInFlight>()

  constructor(handlerOf: HandlerOf, logger: Logger) {
    this.#handlerOf = handlerOf
    this.#logger = logger
  }

  take(session: Session, calls: readonly Call__Output[]): void {
    for (const call of calls) {
      if (call.cancel) this.#open.get(session)?.calls.get(call.id)?.abort(new KeeperError('E_STOPPED', 'cancelled'))
      else void this.#answer(session, call)
    }
  }

  writable(session: Session): void {
    this.#open.get(session)?.events.dispatchEvent(new Event('writable'))
  }

  /** Aborts the calls of an ended stream. The process repeats them on its next stream. */
  detached(session: Session): void {
    const open = this.#open.get(session)
    this.#open.delete(session)
    for (const call of open?.calls.values() ?? []) call.abort(new KeeperError('E_CONNECTION', 'the stream is gone'))
  }

  ended(session: Session): void {
    this.detached(session)
  }

  async #answer(session: Session, call: Call__Output): Promise<void> {
    const { id } = call
    const open = this.#open.get(session) ?? { calls: new Map(), events: new EventTarget() }
    this.#open.set(session, open)
    const controller = new AbortController()
    const sendResult = (result: Result) => session.stream?.control({ results: { results: [{ id, ...result }] } })
    let stopPermissionChecks = (): void => {}
    try {
      if (open.calls.size >= limits.callsInFlightMax)
        throw new KeeperError('E_TOO_MANY', `a process has at most ${limits.callsInFlightMax} calls in flight`)
      open.calls.set(id, controller)
      const method = methodOf(call)
      const handler = method && this.#handlerOf(method)
      if (!method || !handler)
        throw new KeeperError('E_UNSUPPORTED', `this keeper does not serve ${call.method || 'this call'}`)
      const { signal } = controller
      // A call has either a typed protobuf `request`, or a method name with a JSON body. Results use the same form.
      const form = call.request ? typedCalls : jsonCalls
      const request = requestOf(form, method, call)
      stopPermissionChecks = askWhileOpen(session.rights, `call ${method}`, request, (refusal) => {
        if (!signal.aborted) sendResult({ error: statusOf(refusal) })
        controller.abort(refusal)
      })
      const value = await handler(session, request, {
        signal,
        send(part) {
          if (!signal.aborted) sendResult({ ...form.writeResult(method, part), more: true })
          return session.takesFrames
        },
        async writable() {
          signal.throwIfAborted()
          while (!session.takesFrames) await once(open.events, 'writable', { signal })
        },
      })
      sendResult(form.writeResult(method, value ?? undefined))
    } catch (thrown) {
      if (!controller.signal.aborted) sendResult({ error: statusOf(publicError(thrown, this.#logger)) })
    } finally {
      stopPermissionChecks()
      open.calls.delete(id)
    }
  }
}

function requestOf<M extends Method>(form: CallForm, method: M, call: Call__Output): Plain.Requests[M] {
  try {
    return form.readCall(method, call)
  } catch (cause) {
    // The message of a SyntaxError quotes the body, which may hold a secret.
    const why = cause instanceof SyntaxError ? 'its body is not valid JSON' : (cause as Error).message
    throw new KeeperError('E_INVALID_ARGUMENT', `the call ${method} is malformed: ${why}`)
  }
}

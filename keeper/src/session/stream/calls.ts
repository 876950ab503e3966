import { once } from 'node:events'
import { type Call__Output, type Method, methodOf, type Plain, type Result, typedCalls } from '@keeper/proto'
import { previousRelease } from '../../base/cluster-versions.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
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
      // Only SDKs and agents before 0.12.0 name the method, and send its request as JSON.
      if (call.method)
        throw new KeeperError(
          'E_UNSUPPORTED',
          `upgrade this SDK or agent to ${previousRelease.number} or later: keepers do not take its calls`,
        )
      const method = methodOf(call)
      const handler = method && this.#handlerOf(method)
      if (!method || !handler) throw new KeeperError('E_UNSUPPORTED', 'this keeper does not serve this call')
      const { signal } = controller
      const request = requestOf(method, call)
      stopPermissionChecks = askWhileOpen(session.rights, `call ${method}`, request, (refusal) => {
        if (!signal.aborted) sendResult({ error: statusOf(refusal) })
        controller.abort(refusal)
      })
      const value = await handler(session, request, {
        signal,
        send(part) {
          if (!signal.aborted) sendResult({ ...typedCalls.writeResult(method, part), more: true })
          return session.takesFrames
        },
        async writable() {
          signal.throwIfAborted()
          while (!session.takesFrames) await once(open.events, 'writable', { signal })
        },
      })
      sendResult(typedCalls.writeResult(method, value ?? undefined))
    } catch (thrown) {
      if (!controller.signal.aborted) sendResult({ error: statusOf(publicError(thrown, this.#logger)) })
    } finally {
      stopPermissionChecks()
      open.calls.delete(id)
    }
  }
}

function requestOf<M extends Method>(method: M, call: Call__Output): Plain.Requests[M] {
  try {
    return typedCalls.readCall(method, call)
  } catch (cause) {
    throw invalidArgument(`the call ${method} is malformed: ${(cause as Error).message}`)
  }
}

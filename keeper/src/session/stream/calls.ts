import { once } from 'node:events'
import type { Call__Output, Result } from '@keeper/proto'
import { decodeText, encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { publicError } from '../grpc/wire-status.js'
import { askWhileOpen } from '../rights.js'
import { statusOf } from '../wire/frames.js'
import type { Session } from './session.js'

/** What a call that answers more than once writes to. */
export interface CallStream {
  /** Aborts when the caller's stream is over, and when it cancels the call. */
  readonly signal: AbortSignal
  /** False when the process is slow: wait for `writable` before more. */
  send(value: Uint8Array): boolean
  writable(): Promise<void>
}

/** As `stream.send`. */
export const sendJson = (stream: CallStream, part: object): boolean => stream.send(encodeText(JSON.stringify(part)))

/** Answers a call: with bytes as they are, anything else as JSON. */
export type CallHandler = (session: Session, body: Readonly<Record<string, unknown>>, stream: CallStream) => unknown

/** What is under way for one session. */
interface Open {
  readonly calls: Map<string, AbortController>
  /** Emits `writable` when the stream takes frames again. */
  readonly events: EventTarget
}

/** Calls of processes to the keepers: each is answered in full, in any order. */
export class SessionCalls {
  readonly #handlerOf: (method: string) => CallHandler | undefined
  readonly #logger: Logger
  readonly #open = new Map<Session, Open>()

  constructor(handlerOf: (method: string) => CallHandler | undefined, logger: Logger) {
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

  /** The stream is over: the process asks again on its next one. */
  detached(session: Session): void {
    const open = this.#open.get(session)
    this.#open.delete(session)
    for (const call of open?.calls.values() ?? []) call.abort(new KeeperError('E_CONNECTION', 'the stream is gone'))
  }

  ended(session: Session): void {
    this.detached(session)
  }

  async #answer(session: Session, { id, method, body }: Call__Output): Promise<void> {
    const open = this.#open.get(session) ?? { calls: new Map(), events: new EventTarget() }
    this.#open.set(session, open)
    const controller = new AbortController()
    const tell = (result: Result) => session.stream?.control({ results: { results: [{ id, ...result }] } })
    let stopAsking = (): void => {}
    try {
      if (open.calls.size >= limits.callsInFlightMax)
        throw new KeeperError('E_TOO_MANY', `a process has at most ${limits.callsInFlightMax} calls under way`)
      open.calls.set(id, controller)
      const handler = this.#handlerOf(method)
      if (!handler) throw new KeeperError('E_UNSUPPORTED', `this keeper does not serve ${method}`)
      const { signal } = controller
      const request = bodyOf(body)
      stopAsking = askWhileOpen(session.rights, `call ${method}`, request, (refusal) => {
        if (!signal.aborted) tell({ error: statusOf(refusal) })
        controller.abort(refusal)
      })
      const value = await handler(session, request, {
        signal,
        send(part) {
          if (!signal.aborted) tell({ value: Buffer.from(part), more: true })
          return session.takesFrames
        },
        async writable() {
          signal.throwIfAborted()
          while (!session.takesFrames) await once(open.events, 'writable', { signal })
        },
      })
      const bytes = value instanceof Uint8Array ? value : encodeText(value === undefined ? '' : JSON.stringify(value))
      tell({ value: Buffer.from(bytes) })
    } catch (thrown) {
      if (!controller.signal.aborted) tell({ error: statusOf(publicError(thrown, this.#logger)) })
    } finally {
      stopAsking()
      open.calls.delete(id)
    }
  }
}

function bodyOf(bytes: Uint8Array): Readonly<Record<string, unknown>> {
  let body: unknown
  try {
    body = bytes.length === 0 ? {} : JSON.parse(decodeText(bytes))
  } catch {
    throw new KeeperError('E_INVALID_ARGUMENT', 'the body of a call is no JSON')
  }
  if (typeof body !== 'object' || body === null || Array.isArray(body))
    throw new KeeperError('E_INVALID_ARGUMENT', 'the body of a call is no JSON object')
  return { ...body }
}

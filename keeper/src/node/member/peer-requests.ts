import type { CancelTimer, Clock } from '../../base/clock.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { asKeeperError, isErrorCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { MemberId } from '../../raft/types.js'
import type { PeerMessage, PeerMessageOf } from '../../transport/types.js'
import type { Topic } from './topics.js'

/** Handles the requests on one topic. An error that it throws is sent to the requester. */
export type RequestHandler = (body: Uint8Array, from: MemberId) => Uint8Array | Promise<Uint8Array>

interface PendingRequest {
  readonly to: MemberId
  readonly cancel: CancelTimer
  resolve(body: Uint8Array): void
  reject(error: KeeperError): void
}

export interface PeerRequestsParts {
  readonly clock: Clock
  readonly incarnation: string
  readonly nameOf: (id: MemberId) => string
  readonly send: (to: MemberId, messages: readonly PeerMessage[]) => void
}

/** Request and response between members, outside Raft. Higher modules use it to read another member's soft state. */
export class PeerRequests {
  readonly #parts: PeerRequestsParts
  readonly #handlers = new Map<string, RequestHandler>()
  readonly #pending = new Map<string, PendingRequest>()
  #sequence = 0

  constructor(parts: PeerRequestsParts) {
    this.#parts = parts
  }

  /** Resolves with the answer. Rejects with E_UNSUPPORTED, E_TIMEOUT, E_CONNECTION, and the other member's error. */
  ask(to: MemberId, topic: Topic, body: Uint8Array, timeoutMs: number = limits.peerAskTimeoutMs): Promise<Uint8Array> {
    const id = `${this.#parts.incarnation}/${++this.#sequence}`
    return new Promise((resolve, reject) => {
      const onTimeout = () =>
        this.#take(id)?.reject(
          new KeeperError('E_TIMEOUT', `keeper ${this.#parts.nameOf(to)} did not answer within ${timeoutMs} ms`),
        )
      this.#pending.set(id, { to, resolve, reject, cancel: this.#parts.clock.setTimer(timeoutMs, onTimeout) })
      this.#parts.send(to, [{ kind: 'ask', id, topic, body }])
    })
  }

  /** Registers the handler of a topic. Returns the function that unregisters it. */
  onAsk(topic: Topic, handler: RequestHandler): () => void {
    this.#handlers.set(topic, handler)
    return () => {
      if (this.#handlers.get(topic) === handler) this.#handlers.delete(topic)
    }
  }

  async serve(from: MemberId, { id, topic, body }: PeerMessageOf<'ask'>): Promise<void> {
    this.#parts.send(from, [await this.#answer(from, id, topic, body)])
  }

  answered(from: MemberId, { id, code, body }: PeerMessageOf<'answer'>): void {
    if (this.#pending.get(id)?.to !== from) return
    const pending = this.#take(id)
    // An empty code means success. Otherwise the body is the error's message.
    if (code === '') pending?.resolve(body)
    else pending?.reject(new KeeperError(isErrorCode(code) ? code : 'E_UNAVAILABLE', decodeText(body)))
  }

  /** Fails the pending requests to a member whose connection broke. */
  lost(to: MemberId): void {
    for (const [id, pending] of this.#pending)
      if (pending.to === to)
        this.#take(id)?.reject(
          new KeeperError('E_CONNECTION', `the connection to keeper ${this.#parts.nameOf(to)} broke`),
        )
  }

  rejectAll(error: KeeperError): void {
    for (const id of [...this.#pending.keys()]) this.#take(id)?.reject(error)
  }

  async #answer(from: MemberId, id: string, topic: string, body: Uint8Array): Promise<PeerMessageOf<'answer'>> {
    try {
      const handler = this.#handlers.get(topic)
      if (!handler) throw new KeeperError('E_UNSUPPORTED', `this member has no handler for "${topic}"`)
      const answer = await handler(body, from)
      if (answer.length > limits.peerAnswerBytesMax)
        throw new KeeperError(
          'E_TOO_LARGE',
          `an answer of ${answer.length} bytes; ${limits.peerAnswerBytesMax} at most`,
        )
      return { kind: 'answer', id, code: '', body: answer }
    } catch (thrown) {
      const { code, message } = asKeeperError(thrown)
      return { kind: 'answer', id, code, body: encodeText(message) }
    }
  }

  #take(id: string): PendingRequest | undefined {
    const pending = this.#pending.get(id)
    this.#pending.delete(id)
    pending?.cancel()
    return pending
  }
}

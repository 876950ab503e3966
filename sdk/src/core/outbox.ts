import type { Ack, RequestBatch } from '@keeper/proto/wire'
import { roughSize } from '@keeper/proto/wire'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import type { Session } from './session.js'
import type { Subscriptions } from './subscriptions.js'

export interface OutboxDeps {
  readonly runtime: Runtime
  readonly subscriptions: Subscriptions
  readonly send: Session['send']
  isLive(): boolean
  /** Returns the batches of requests that may be sent at this moment. */
  takeRequests(): Iterable<RequestBatch>
}

/** Batches the messages of one tick, and sends them in a fixed order: subscriptions, acks, requests. */
export class Outbox {
  readonly #deps: OutboxDeps
  #acks: Ack[] = []
  #isFlushDue = false

  constructor(deps: OutboxDeps) {
    this.#deps = deps
  }

  ack(ack: Ack): void {
    this.#acks.push(ack)
    this.flushSoon()
  }

  dropAcks(): void {
    this.#acks = []
  }

  /** Flushes at the end of this tick, unless a flush comes earlier. */
  flushSoon(): void {
    if (this.#isFlushDue) return
    this.#isFlushDue = true
    this.#deps.runtime.defer(() => this.#isFlushDue && this.flush())
  }

  /** Sends all that waits. It does nothing while the session is not live. */
  flush(): void {
    const { subscriptions, send, isLive, takeRequests } = this.#deps
    this.#isFlushDue = false
    if (!isLive()) return
    const subscribe = subscriptions.takeChanges()
    if (subscribe) send({ subscribe })
    for (const acks of framesOf(this.#acks.splice(0))) send({ acks: { acks } })
    for (const requests of takeRequests()) send({ requests })
  }
}

const acksPerFrame = 64

function* framesOf(acks: readonly Ack[]): Generator<Ack[]> {
  let [frame, bytes]: [Ack[], number] = [[], 0]
  for (const ack of acks) {
    const size = roughSize(ack)
    if (frame.length === acksPerFrame || (frame.length > 0 && bytes + size > limits.sentFrameBytes)) {
      yield frame
      frame = []
      bytes = 0
    }
    frame.push(ack)
    bytes += size
  }
  if (frame.length > 0) yield frame
}

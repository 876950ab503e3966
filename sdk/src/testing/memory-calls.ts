import type { Call__Output, Result } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { keeperLimits } from './keeper-limits.js'
import type { Peer } from './memory-transport.js'
import type { Process } from './processes.js'
import { statusOf, unsupported } from './refusals.js'

/** A call of a process that is not answered yet. */
export interface OpenCall<Body> {
  readonly process: Process
  readonly body: Body
  /** Aborts when the process cancels it, or its stream ends. */
  readonly signal: AbortSignal
  /** Sends a part of the answer. */
  send(part: Uint8Array): void
}

/** By method. Each names the body that the SDK sends; its result is sent as JSON. */
export type Methods = Readonly<Record<string, (call: OpenCall<never>) => unknown>>

export const jsonOf = (value: unknown): Buffer => Buffer.from(JSON.stringify(value) ?? '')

/** The calls of one stream. */
export class MemoryCalls {
  readonly #methods: Methods
  readonly #peer: Peer
  readonly #open = new Map<string, AbortController>()

  constructor(methods: Methods, peer: Peer) {
    this.#methods = methods
    this.#peer = peer
  }

  async take(process: Process, { id, method, body, cancel }: Call__Output): Promise<void> {
    if (cancel) return this.#cancel(id)
    const controller = new AbortController()
    const { signal } = controller
    const tell = (result: Result): void => {
      if (!signal.aborted) this.#peer.send({ results: { results: [{ id, ...result }] } })
    }
    const send = (part: Uint8Array): void => tell({ value: Buffer.from(part), more: true })
    try {
      const { callsInFlightMax } = keeperLimits
      if (this.#open.size >= callsInFlightMax)
        throw new KeeperClientError('E_TOO_MANY', `a process has at most ${callsInFlightMax} calls in flight`)
      const serve = this.#methods[method]
      if (!serve) throw unsupported(`the call ${method}`)
      this.#open.set(id, controller)
      tell({ value: jsonOf(await serve({ process, body: JSON.parse(body.toString()) as never, signal, send })) })
    } catch (error) {
      tell({ error: statusOf(error) })
    } finally {
      if (this.#open.get(id) === controller) this.#open.delete(id)
    }
  }

  close(): void {
    for (const id of [...this.#open.keys()]) this.#cancel(id)
  }

  #cancel(id: string): void {
    this.#open.get(id)?.abort()
    this.#open.delete(id)
  }
}

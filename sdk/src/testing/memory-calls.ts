import { type Call__Output, type Method, methodOf, type Plain, type Result, typedCalls } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import { keeperLimits } from './keeper-limits.js'
import type { Peer } from './memory-transport.js'
import type { Process } from './processes.js'
import { statusOf, unsupported } from './refusals.js'

/** A call of a process that is not answered yet. */
export interface OpenCall<M extends Method> {
  readonly process: Process
  readonly body: Plain.Requests[M]
  /** Aborts when the process cancels it, or its stream ends. */
  readonly signal: AbortSignal
  send(part: Plain.Responses[M]): void
}

type Serve<M extends Method> = (call: OpenCall<M>) => Promise<Plain.Responses[M]> | Promise<void> | void

export type Methods = { readonly [M in Method]?: Serve<M> }

export class MemoryCalls {
  readonly #methods: Methods
  readonly #peer: Peer
  readonly #open = new Map<string, AbortController>()

  constructor(methods: Methods, peer: Peer) {
    this.#methods = methods
    this.#peer = peer
  }

  async take(process: Process, call: Call__Output): Promise<void> {
    const { id, cancel } = call
    if (cancel) return this.#cancel(id)
    const controller = new AbortController()
    const { signal } = controller
    const sendResult = (result: Result): void => {
      if (!signal.aborted) this.#peer.send({ results: { results: [{ id, ...result }] } })
    }
    const answer = async <M extends Method>(method: M): Promise<void> => {
      const serve: Serve<M> | undefined = this.#methods[method]
      if (!serve) throw unsupported(`the call ${method}`)
      const send = (part: Plain.Responses[M]): void =>
        sendResult({ ...typedCalls.writeResult(method, part), more: true })
      const response = await serve({ process, body: typedCalls.readCall(method, call), signal, send })
      sendResult(typedCalls.writeResult(method, response ?? undefined))
    }
    try {
      const { callsInFlightMax } = keeperLimits
      if (this.#open.size >= callsInFlightMax)
        throw new KeeperClientError('E_TOO_MANY', `a process has at most ${callsInFlightMax} calls in flight`)
      const method = methodOf(call)
      if (!method) throw unsupported('this call')
      this.#open.set(id, controller)
      await answer(method)
    } catch (error) {
      sendResult({ error: statusOf(error) })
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

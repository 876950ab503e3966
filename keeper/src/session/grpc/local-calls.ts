import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import { type MethodOf, type ResponseOf, type ServiceName, services } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import type { Rights } from '../rights.js'
import { type Caller, type Calls, callerOf } from './calls.js'

export interface LocalCaller {
  readonly rights: Rights
  /** Ends the call. */
  readonly signal: AbortSignal
  /** The idempotency key. A request that is repeated with the same id is executed once. */
  readonly requestId?: string | undefined
  /** As in `ClientRequest`. It needs a `requestId`. */
  readonly seenRevision?: number | undefined
}

/**
 * Calls this keeper's gRPC methods without a connection, with the permissions of a client. Requests and answers are
 * encoded and decoded as on the wire, so omitted fields get their defaults. Calls reject with the handler's
 * KeeperError.
 */
export class LocalCalls {
  readonly #served = new Map<ServiceDefinition, { calls: Calls; handlers: Readonly<Record<string, object>> }>()

  /** Registers a service of the gRPC port. `calls` made its grpc-js `handlers` by wrapping plain functions. */
  serve(service: ServiceDefinition, calls: Calls, handlers: Readonly<Record<string, object>>): void {
    this.#served.set(service, { calls, handlers })
  }

  /** Sends the requests of one call, and resolves with all answers when it ends. */
  async call<Service extends ServiceName, Method extends MethodOf<Service>>(
    by: LocalCaller,
    service: Service,
    method: Method,
    requests: readonly object[],
  ): Promise<ResponseOf<Service, Method>[]> {
    const served = this.#served.get(services[service])
    const codec: MethodDefinition<object, unknown> | undefined = services[service][method]
    // The plain function inside the grpc-js handler; undefined if the method has no handler.
    const run = served?.calls.methodOf(served.handlers[method] ?? {})
    if (!run || !codec) throw new KeeperError('E_UNSUPPORTED', `this keeper does not serve ${method}`)
    by.signal.throwIfAborted()
    const done = new AbortController()
    const abort = (): void => done.abort(by.signal.reason)
    by.signal.addEventListener('abort', abort)
    const answers: ResponseOf<Service, Method>[] = []
    // Keeps an answer. Returns false once the call has ended.
    const send = (answer: unknown): boolean => {
      if (!done.signal.aborted)
        answers.push(codec.responseDeserialize(codec.responseSerialize(answer)) as ResponseOf<Service, Method>)
      return !done.signal.aborted
    }
    try {
      const { request, ...who } = callerOf(by.rights, codec.path, by.requestId, done.signal)
      const caller: Caller = { ...who, ...(request && { request: { ...request, seenRevision: by.seenRevision } }) }
      // The handler writes its answers to `sink`. A local call has no backpressure, so `writable` never waits.
      const sink = { send, writable: async () => done.signal.throwIfAborted() }
      // The requests with all their default fields.
      const whole = requests.map((request) => codec.requestDeserialize(codec.requestSerialize(request)))
      await run(codec.requestStream ? whole : (whole[0] ?? {}), sink, caller)
      return answers
    } finally {
      by.signal.removeEventListener('abort', abort)
      done.abort()
    }
  }
}

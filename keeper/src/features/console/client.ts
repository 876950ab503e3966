import type { Exact, MethodOf, RequestOf, ResponseOf, ServiceName } from '@keeper/proto'
import type { LocalCaller, LocalCalls } from '../../session/grpc/local-calls.js'
import type { TimelineEvent } from './types.js'

/** Asks this keeper what the command line would ask it, with the permissions of one caller. */
export class Client {
  readonly namespace: string
  readonly #calls: LocalCalls
  readonly #caller: LocalCaller

  constructor(calls: LocalCalls, caller: LocalCaller, namespace: string) {
    this.#calls = calls
    this.#caller = caller
    this.namespace = namespace
  }

  /** The first answer. Rejects with the handler's KeeperError. */
  call<
    Service extends ServiceName,
    Method extends MethodOf<Service, 'unary' | 'serverStream'>,
    Given extends RequestOf<Service, Method>,
  >(
    service: Service,
    method: Method,
    request: Exact<Given, RequestOf<Service, Method>>,
  ): Promise<ResponseOf<Service, Method>> {
    // The encoder drops `namespace` from a request that has no such field.
    return this.#calls.call<Service, Method, Given>(this.#caller, service, method, {
      ...request,
      namespace: this.namespace,
    })
  }

  /** Lines of the timeline, newest first. */
  async events(after = 0, last = 0): Promise<TimelineEvent[]> {
    const all: TimelineEvent[] = []
    const request = { after, last, namespace: this.namespace, orOld: true }
    await this.#calls.stream(this.#caller, 'control', 'Events', request, ({ events }) => {
      for (const event of events) all.push(withNumbers(event))
    })
    return all.reverse()
  }
}

/** The wire has 64-bit numbers as text. */
export const withNumbers = <T extends { revision: string; wallMs: string }>(
  message: T,
): Omit<T, 'revision' | 'wallMs'> & { revision: number; wallMs: number } => ({
  ...message,
  revision: Number(message.revision),
  wallMs: Number(message.wallMs),
})

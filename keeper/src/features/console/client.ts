import type {
  EditHeader,
  Exact,
  MethodOf,
  PublishResult__Output,
  RequestOf,
  ResponseOf,
  Sendable,
  ServiceName,
} from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { LocalCaller, LocalCalls } from '../../session/grpc/local-calls.js'
import type { TimelineEvent } from './types.js'

/** Calls this keeper's gRPC handlers in process, with the permissions of one caller. */
export class Client {
  readonly namespace: string
  readonly #calls: LocalCalls
  readonly #caller: LocalCaller

  constructor(calls: LocalCalls, caller: LocalCaller, namespace: string) {
    this.#calls = calls
    this.#caller = caller
    this.namespace = namespace
  }

  /** Calls a method and returns its first response. Rejects with the handler's KeeperError. */
  async call<
    Service extends ServiceName,
    Method extends MethodOf<Service, 'unary' | 'serverStream'>,
    Given extends RequestOf<Service, Method>,
  >(
    service: Service,
    method: Method,
    request: Exact<Given, RequestOf<Service, Method>>,
  ): Promise<ResponseOf<Service, Method>> {
    const [first] = await this.all<Service, Method, Given>(service, method, request)
    if (first !== undefined) return first
    throw this.#caller.signal.reason ?? new KeeperError('E_INTERNAL', `${method} ended without an answer`)
  }

  /** Calls a method that ends by itself, and returns all its responses. `Exact` refuses an unknown field. */
  all<
    Service extends ServiceName,
    Method extends MethodOf<Service, 'unary' | 'serverStream'>,
    Given extends RequestOf<Service, Method>,
  >(
    service: Service,
    method: Method,
    request: Exact<Given, RequestOf<Service, Method>>,
  ): Promise<ResponseOf<Service, Method>[]> {
    // The encoder drops `namespace` from a request that has no such field.
    return this.#calls.call(this.#caller, service, method, [{ ...request, namespace: this.namespace }])
  }

  /** Sends the new text of one file of a live config. */
  async edit(header: Sendable<EditHeader>, path: string, text: string): Promise<PublishResult__Output> {
    const bytes = Buffer.from(text)
    const size = limits.blobChunkBytes
    const length = Math.ceil(bytes.length / size) || 1
    const [result] = await this.#calls.call(this.#caller, 'changes', 'Edit', [
      { header: { ...header, namespace: this.namespace } },
      ...Array.from({ length }, (_, at) => ({
        file: { path, bytes: bytes.subarray(at * size, (at + 1) * size), last: at === length - 1 },
      })),
    ] satisfies RequestOf<'changes', 'Edit'>[])
    if (!result) throw new KeeperError('E_UNCERTAIN', 'the edit ended without a result')
    return result
  }

  /** Timeline events, newest first: those after the revision `after`, or the `last` newest. If both are 0, all. */
  async events(after = 0, last = 0, of?: { process: string; configs: string[] }): Promise<TimelineEvent[]> {
    const batches = await this.all('control', 'Events', { after, last, orOld: true, ...of })
    return batches.flatMap(({ events }) => events.map(withNumbers)).reverse()
  }
}

/** Converts `revision` and `wallMs` to numbers, because the gRPC decoder gives 64-bit integers as strings. */
export const withNumbers = <T extends { revision: string; wallMs: string }>(
  message: T,
): Omit<T, 'revision' | 'wallMs'> & { revision: number; wallMs: number } => ({
  ...message,
  revision: Number(message.revision),
  wallMs: Number(message.wallMs),
})

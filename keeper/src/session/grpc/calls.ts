/** Adapts services to grpc-js: typed errors, cancellation, backpressure and the limit on open streams. */

import { once } from 'node:events'
import {
  type handleBidiStreamingCall,
  type handleServerStreamingCall,
  type handleUnaryCall,
  Metadata,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type ServerWritableStream,
  type ServiceError,
} from '@grpc/grpc-js'
import { toBigInt, toSafe } from '@keeper/proto'
import { type Timings, timed } from '../../base/durations.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Logger } from '../../base/logger.js'
import { Shares } from '../../base/shares.js'
import type { ClientRequest } from '../../model/records/request.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { ANONYMOUS, askWhileOpen, type Rights } from '../rights.js'
import { checkNamespace } from '../wire/names.js'
import { ERROR_TRAILER, publicError, statusBytes, wireStatus } from './wire-status.js'

export interface Caller {
  readonly principal: string
  readonly rights: Rights
  /** The called method, as the permission table names it: `Kv.Range`. */
  readonly operation: string
  /** Aborts when the client is gone, and when the call is done. Watches and timers of the handler end with it. */
  readonly signal: AbortSignal
  /** Set when the client gave the request an id, so that it may send the request again. */
  readonly request?: ClientRequest
}

export interface Sink<Response> {
  /** Returns false if the client is slow. Wait for `writable` before sending more. */
  send(message: Response): boolean
  /** Resolves when the stream has drained. Rejects when the client is gone. */
  writable(): Promise<void>
  /** Resolves when no message waits in this keeper. Rejects when the client is gone. Absent without a buffer. */
  flushed?(): Promise<void>
}

/** A handler wrapped in its permission check. */
type Method<Request, Response> = (request: Request, sink: Sink<Response>, caller: Caller) => Promise<void>

/** The metadata key of a call's number, by which its rights are looked up. The listener overwrites a client's value. */
export const CALL_NUMBER = 'keeper-call'

/**
 * Makes grpc-js handlers of plain functions. Each handler checks its permission, adds the principal to the request's
 * author, and removes what the client may not read. Each listener has one instance, which counts its open streams.
 */
export class Calls {
  readonly #logger: Logger
  readonly #streamsMax: number
  readonly #rightsOf: (call: string) => Rights | undefined
  readonly #methods = new WeakMap<object, unknown>()
  readonly #timings: Timings | undefined
  readonly #streams = new Shares()

  constructor(
    logger: Logger,
    rightsOf: (call: string) => Rights | undefined,
    streamsMax: number = limits.watchersMax,
    timings?: Timings,
  ) {
    this.#timings = timings
    this.#rightsOf = rightsOf
    this.#logger = logger
    this.#streamsMax = streamsMax
  }

  unary<Request, Response>(
    handle: (request: Request, caller: Caller) => Response | Promise<Response>,
  ): handleUnaryCall<Request, Response> {
    const answer = async (request: Request, caller: Caller): Promise<Response> =>
      // `show` removes the parts of the response that the client may not read.
      caller.rights.show(caller.operation, await handle(checked(request, caller), caller))
    const method: Method<Request, Response> = async (request, sink, caller) => {
      sink.send(await answer(request, caller))
    }
    const handler: handleUnaryCall<Request, Response> = (call, respond) => {
      const gone = abortOnCancel(call)
      const run = async () => answer(call.request, this.#callerOf(call, gone.signal))
      const answered = run().then(
        (response) => respond(null, response),
        (thrown) => respond(this.#serviceError(thrown)),
      )
      timed(this.#timings?.request(operationOf(call.getPath())), answered).finally(() => gone.abort())
    }
    this.#methods.set(handler, method)
    return handler
  }

  /** The call ends when the promise resolves, or when the client loses its permission. */
  serverStream<Request, Response>(
    handle: (request: Request, sink: Sink<Response>, caller: Caller) => Promise<void>,
  ): handleServerStreamingCall<Request, Response> {
    const method: Method<Request, Response> = (request, sink, caller) => {
      let stop = (): void => {}
      return new Promise<void>((resolve, reject) => {
        stop = askWhileOpen(caller.rights, caller.operation, request, reject)
        handle(checked(request, caller), filteredSink(sink, caller), caller).then(resolve, reject)
      }).finally(() => stop())
    }
    const handler: handleServerStreamingCall<Request, Response> = (call) =>
      this.#run(call, (caller) => method(call.request, sinkOf(call, caller.signal), caller))
    this.#methods.set(handler, method)
    return handler
  }

  /** Makes handlers that refuse a request for another namespace, because processes live in the default one alone. */
  inDefaultNamespace(): Pick<Calls, 'unary' | 'serverStream'> {
    return {
      unary: (handle) => this.unary((request, caller) => handle(ofDefaultNamespace(request), caller)),
      serverStream: (handle) =>
        this.serverStream(async (request, sink, caller) => handle(ofDefaultNamespace(request), sink, caller)),
    }
  }

  /** The function inside a handler, for in-process calls. For a `bidi` handler it takes a list of requests. */
  methodOf(handler: object): Method<object, unknown> | undefined {
    return this.#methods.get(handler) as Method<object, unknown> | undefined
  }

  #callerOf(call: Pick<ServerUnaryCall<unknown, unknown>, 'metadata' | 'getPath'>, signal: AbortSignal): Caller {
    const rights = this.#rightsOf(String(call.metadata.get(CALL_NUMBER)[0]))
    if (!rights) throw new KeeperError('E_UNAVAILABLE', 'the client is gone')
    return callerOf(rights, call.getPath(), call.metadata.get(REQUEST_ID)[0]?.toString(), signal)
  }

  /** A handler may stop reading `requests` before their end. */
  bidi<Request, Response>(
    handle: (requests: AsyncIterable<Request>, sink: Sink<Response>, caller: Caller) => Promise<void>,
  ): handleBidiStreamingCall<Request, Response> {
    const method: Method<AsyncIterable<Request> | Iterable<Request>, Response> = (requests, sink, caller) => {
      caller.rights.ask(caller.operation)
      return handle(eachChecked(requests, caller), filteredSink(sink, caller), caller)
    }
    const handler: handleBidiStreamingCall<Request, Response> = (call) => {
      const requests = { [Symbol.asyncIterator]: () => call.iterator({ destroyOnReturn: false }) }
      this.#run(call, (caller) => method(requests, sinkOf(call, caller.signal), caller))
    }
    this.#methods.set(handler, method)
    return handler
  }

  #run<Request, Response>(
    call: ServerWritableStream<Request, Response> | ServerDuplexStream<Request, Response>,
    handle: (caller: Caller) => Promise<void>,
  ): void {
    // grpc-js emits an error when the client goes away. The signal says that already.
    call.on('error', () => {})
    const tooMany = (): KeeperError =>
      new KeeperError(
        'E_TOO_MANY',
        `${this.#streamsMax} watches and other streams are open already: watch a prefix in place of many keys`,
      )
    const run = async () => {
      const caller = this.#callerOf(call, gone.signal)
      await this.#streams.run(caller.principal, this.#streamsMax, tooMany, () => handle(caller))
    }
    const gone = abortOnCancel(call)
    run()
      .then(
        () => call.end(),
        (thrown) => call.emit('error', this.#serviceError(thrown)),
      )
      .finally(() => gone.abort())
  }

  #serviceError(thrown: unknown): Partial<ServiceError> {
    const error = publicError(thrown, this.#logger)
    const metadata = new Metadata()
    metadata.set(ERROR_TRAILER, statusBytes(error))
    return { code: error.kind.grpc, details: wireStatus(error).message, metadata }
  }
}

/** Metadata that identifies a request, so that it can be repeated without a second effect. */
export const REQUEST_ID = 'keeper-request-id'

const requestIdPattern = /^[\w.:-]{8,128}$/

/** Builds the `Caller` of a call to the gRPC method at `path`. Throws E_INVALID_ARGUMENT for a malformed request id. */
export function callerOf(rights: Rights, path: string, id: string | undefined, signal: AbortSignal): Caller {
  const { principal } = rights
  const caller = { principal, rights, operation: operationOf(path), signal }
  if (id === undefined) return caller
  if (!requestIdPattern.test(id))
    throw invalidArgument(`${REQUEST_ID}: expected 8 to 128 letters, digits, "_", "-", "." or ":"`)
  // The id includes the principal, so that a guessed id never returns another principal's response.
  return { ...caller, request: { id: principal === ANONYMOUS ? id : `${id}@${principal}`, method: path } }
}

/** Converts a gRPC path to an operation name: `/keeper.v1.Kv/Range` gives `Kv.Range`. */
export const operationOf = (path: string): string => path.slice(path.lastIndexOf('.') + 1).replace('/', '.')

const filteredSink = <Response>(sink: Sink<Response>, { rights, operation }: Caller): Sink<Response> => ({
  send: (message) => sink.send(rights.show(operation, message)),
  writable: () => sink.writable(),
  flushed: async () => sink.flushed?.(),
})

/** Checks a request and adds the principal to its author. Throws E_PERMISSION, and E_BAD_NAME for a bad namespace. */
function checked<Request>(request: Request, { rights, operation }: Caller): Request {
  // `ask` throws unless the client has the permission that this operation and request need.
  rights.ask(operation, request)
  const parts = request as Readonly<Record<string, { author?: unknown } | null>>
  for (const part of [request as { author?: unknown }, parts.header, parts.undo, parts.rollback])
    if (typeof part?.author === 'string') part.author = rights.sign(part.author)
  const { namespace, header } = request as { namespace?: unknown; header?: { namespace?: unknown } | null }
  for (const named of [namespace, header?.namespace])
    if (typeof named === 'string' && named !== '') checkNamespace(named, limits)
  return request
}

function ofDefaultNamespace<Request>(request: Request): Request {
  const { namespace } = request as { namespace?: string }
  if (!namespace || namespace === DEFAULT_NAMESPACE) return request
  throw invalidArgument(
    `namespace ${namespace} has no processes, roles or hosts: they are all in the namespace ${DEFAULT_NAMESPACE}`,
  )
}

async function* eachChecked<Request>(
  requests: AsyncIterable<Request> | Iterable<Request>,
  caller: Caller,
): AsyncGenerator<Request> {
  for await (const request of requests) yield checked(request, caller)
}

interface Cancellable {
  readonly cancelled: boolean
  on(event: 'cancelled', listener: () => void): unknown
}

function abortOnCancel(call: Cancellable): AbortController {
  const gone = new AbortController()
  const abort = () => gone.abort(new KeeperError('E_UNAVAILABLE', 'the client is gone'))
  call.on('cancelled', abort)
  if (call.cancelled) abort()
  return gone
}

const sinkOf = <Request, Response>(
  call: ServerWritableStream<Request, Response> | ServerDuplexStream<Request, Response>,
  signal: AbortSignal,
): Sink<Response> => {
  const written = (): void => void call.emit('written')
  return {
    send: (message) => !signal.aborted && call.write(message, written) && !call.writableNeedDrain,
    async writable() {
      if (signal.aborted) throw signal.reason
      if (call.writableNeedDrain) await once(call, 'drain', { signal })
    },
    async flushed() {
      while (call.writableLength > 0) await once(call, 'written', { signal })
      signal.throwIfAborted()
    },
  }
}

/** A 64-bit field as a safe integer. Throws E_INVALID_ARGUMENT. */
export const uint = (field: string, value: Parameters<typeof toSafe>[0]): number => numeric(field, () => toSafe(value))

/** A 64-bit id, exactly. Throws E_INVALID_ARGUMENT. */
export const id64 = (field: string, value: Parameters<typeof toBigInt>[0]): bigint =>
  numeric(field, () => toBigInt(value))

function numeric<T>(field: string, read: () => T): T {
  try {
    return read()
  } catch (cause) {
    throw new KeeperError('E_INVALID_ARGUMENT', `${field} is not a number in the allowed range`, { field }, { cause })
  }
}

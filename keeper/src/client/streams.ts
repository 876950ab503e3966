import type * as grpc from '@grpc/grpc-js'
import type { Exact } from '@keeper/proto'
import type { KeeperError } from '../base/errors.js'
import { fromGrpcError } from './grpc-errors.js'

export interface ResponseStream<Response> extends AsyncIterable<Response> {
  cancel(): void
}

export interface StreamCall<Request, Response> extends ResponseStream<Response> {
  write<Given extends Request>(request: Exact<Given, Request>): Promise<void>
  end(): void
  /** The keeper's release, if the client has asked for it, and it is 0.15.0 or later. */
  readonly release?: string | undefined
}

/** Gives a call of grpc-js typed errors and promises. `onError` also gets each error of its responses. */
export function wrapStream<Request, Response>(
  call: AsyncIterable<Response> & { cancel(): void; getPeer(): string },
  onError: (error: KeeperError) => void,
): StreamCall<Request, Response> {
  const duplex = call as grpc.ClientDuplexStream<Request, Response>
  let isCancelled = false
  return {
    write: (request) =>
      new Promise((resolve, reject) =>
        duplex.write(request, (error?: Error | null) =>
          error ? reject(fromGrpcError(error as grpc.ServiceError, call.getPeer())) : resolve(),
        ),
      ),
    end: () => duplex.end(),
    cancel: () => {
      isCancelled = true
      call.cancel()
    },
    async *[Symbol.asyncIterator]() {
      try {
        yield* call
      } catch (error) {
        if (isCancelled) return
        const typed = fromGrpcError(error as grpc.ServiceError, call.getPeer())
        onError(typed)
        throw typed
      }
    },
  }
}

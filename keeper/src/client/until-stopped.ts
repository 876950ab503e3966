import { addAbortListener } from 'node:events'
import { KeeperError } from '../base/errors.js'
import type { ResponseStream } from './streams.js'

/** Yields a call's responses, and cancels the call when the reader stops. If `signal` aborts, it throws E_INTERRUPTED with `message`. */
export async function* untilStopped<Response>(
  call: ResponseStream<Response>,
  signal: AbortSignal,
  message: string,
): AsyncGenerator<Response> {
  // A cancelled call is read too, because its error needs a listener.
  using _ = addAbortListener(signal, () => call.cancel())
  try {
    yield* call
    if (signal.aborted) throw new KeeperError('E_INTERRUPTED', message)
  } finally {
    call.cancel()
  }
}

/** Follows a server stream across keeper failures. */

import type { Exact, MethodOf, RequestOf, ResponseOf, ServiceName } from '@keeper/proto'
import { asKeeperError } from '../base/errors.js'
import { retryDelay } from './retry.js'
import type { ClientContext } from './types.js'
import { untilStopped } from './until-stopped.js'

/** The caller gets an event after this long without a response. */
const WARN_AFTER_MS = 2_000

/**
 * A server stream that reconnects to another keeper when its keeper fails. It ends when the caller leaves the loop or
 * the signal aborts. `request` is called for each connection, so it can set the position to resume from. `mayWait`
 * decides whether to keep retrying after `silentMs` without a response. Rejects with errors that cannot be retried, and
 * with E_CONNECTION if the first connection fails.
 */
export async function* followStream<
  Service extends ServiceName,
  Method extends MethodOf<Service, 'serverStream'>,
  Given extends RequestOf<Service, Method>,
>(
  { client, notify, signal }: Pick<ClientContext, 'client' | 'notify' | 'signal'>,
  service: Service,
  method: Method,
  request: () => Exact<Given, RequestOf<Service, Method>>,
  mayWait: (silentMs: number) => boolean = () => true,
): AsyncGenerator<ResponseOf<Service, Method>> {
  let isReached = false
  let failingSince: number | undefined
  let hasWarned = false
  while (!signal.aborted) {
    try {
      const stream = await client.watch<Service, Method, Given>(service, method, request())
      isReached = true
      for await (const response of untilStopped(stream, signal, 'stopped')) {
        yield response
        failingSince = undefined
        hasWarned = false
      }
    } catch (thrown) {
      const error = asKeeperError(thrown)
      failingSince ??= performance.now()
      const silentMs = performance.now() - failingSince
      if (signal.aborted) return
      if (!isReached || !error.kind.retry || !mayWait(silentMs)) throw thrown
      if (silentMs >= WARN_AFTER_MS && !hasWarned) notify({ kind: 'reconnecting', error })
      hasWarned ||= silentMs >= WARN_AFTER_MS
    }
    await retryDelay()
  }
}

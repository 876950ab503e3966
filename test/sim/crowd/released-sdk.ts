/** Makes the SDK's core wait for a welcome as an SDK before 0.12.0 does. */

import { TAKES_QUEUED } from '../../../keeper/src/session/hub/hello.js'
import type { Transport } from '../../../sdk/src/transport.js'
import type { Service } from '../fleet/service.js'

/** That SDK gives a join up after this time, whether it waits in a queue or not. */
export const releasedOptions = { joinTimeoutMs: 5_000 } as const

/**
 * The hello does not ask for `queued` frames. The dialer hears nothing of the connection, so it gives a hello up 2 s after it was
 * sent. That time doubles with each round of endpoints without an answer.
 */
export function asReleased(transport: Transport, service: Service): Transport {
  return {
    open(endpoint, { onFrame, onClosed }) {
      const stream = transport.open(endpoint, {
        onClosed,
        onFrame(frame) {
          if (frame.queued) service.computer.fleet.fail('released SDK', `${service} got a frame that it does not know`)
          else onFrame(frame)
        },
      })
      const features = (asked: unknown): string => String(BigInt(String(asked)) & ~TAKES_QUEUED)
      return {
        ...stream,
        send: ({ hello, ...frame }) =>
          stream.send(hello ? { hello: { ...hello, features: features(hello.features) } } : frame),
      }
    },
  }
}

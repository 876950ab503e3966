/** Opens a gRPC port for tests. It records the attached streams and their messages, and opens no sessions. */

import { Server } from '@grpc/grpc-js'
import { systemClock } from '../../../base/clock.js'
import { silentLogger } from '../../../base/logger.js'
import type { Connection } from '../../types.js'
import { GrpcListener, type GrpcListenerOptions } from '../grpc-listener.js'

/** One attached stream, as the sessions see it. */
export interface AttachedStream {
  readonly connection: Connection
  readonly messages: Buffer[]
  closed: number
}

export async function openListener(options: Partial<GrpcListenerOptions> = {}) {
  const attached: AttachedStream[] = []
  const listener = new GrpcListener({
    address: { host: '127.0.0.1', port: 0 },
    insecure: false,
    server: new Server(),
    clock: systemClock,
    logger: silentLogger,
    accept(connection) {
      const own: AttachedStream = { connection, messages: [], closed: 0 }
      attached.push(own)
      return {
        onFrame: (bytes) => own.messages.push(Buffer.from(bytes)),
        onClosed: () => own.closed++,
      }
    },
    ...options,
  })
  const port = await listener.listen()
  return { listener, port, attached, close: () => listener.close(0) }
}

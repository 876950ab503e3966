import http2 from 'node:http2'
import { type Server, ServerCredentials } from '@grpc/grpc-js'
import { KeeperError } from '../../base/errors.js'

/**
 * Returns the HTTP/2 server that grpc-js creates internally. That server never listens, but grpc-js serves every
 * 'stream' event emitted on it. grpc-js has no public way to accept another server's stream. So this function captures
 * the result of `http2.createServer`, which grpc-js calls once, synchronously, for a connection injector. Throws
 * E_INTERNAL at start-up if the installed grpc-js works differently.
 */
export function innerServer(server: Server): http2.Http2Server {
  const original = http2.createServer
  let inner: http2.Http2Server | undefined
  http2.createServer = ((...args: Parameters<typeof original>) => {
    inner = original.apply(http2, args)
    return inner
  }) as typeof original
  try {
    server.createConnectionInjector(ServerCredentials.createInsecure())
  } finally {
    http2.createServer = original
  }
  if (inner?.listenerCount('stream') !== 1) {
    throw new KeeperError(
      'E_INTERNAL',
      'this version of @grpc/grpc-js takes no streams: use the one in package-lock.json',
    )
  }
  return inner
}

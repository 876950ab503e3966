/** gRPC on bare node:http2, for the lean clients and the floor. */

import { once } from 'node:events'
import { type ClientHttp2Session, type ClientHttp2Stream, connect, type Http2Stream } from 'node:http2'
import { MessageReader } from '../../../sdk/src/edge/message-reader.js'
import { trusting } from './line.js'

/** A connection of its own, over TLS with `ca`. */
export async function dial(endpoint: string, ca: Buffer | undefined): Promise<ClientHttp2Session> {
  const connection = connect(`${ca ? 'https' : 'http'}://${endpoint}`, ca && { secureContext: trusting(ca) })
  connection.on('error', () => {})
  await once(connection, 'connect')
  return connection
}

export const openStream = (connection: ClientHttp2Session, path: string): ClientHttp2Stream =>
  connection.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' })

export function onMessages(stream: Http2Stream, each: (message: Buffer) => void): void {
  const reader = new MessageReader(Number.POSITIVE_INFINITY)
  stream.on('data', (chunk: Buffer) => reader.take(chunk, each))
}

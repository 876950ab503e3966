// The floor: a bare node:http2 server that exchanges a keeper's frames with lean clients. It stores, checks and replicates
// nothing. Its arguments are a port, and for TLS the files of a certificate and its key.
import { createHash, randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createSecureServer, createServer, type ServerHttp2Stream } from 'node:http2'
import { buffer } from 'node:stream/consumers'
import { clientFrame, type ServerFrame, Serves, serverFrame } from '@keeper/proto/wire'
import { prefixed } from '../../../sdk/src/edge/message-reader.js'
import { onMessages } from '../clients/grpc-stream.js'
import { attachPath, configName, ttlMs } from '../clients/room.js'

const backlog = 4096
const timing = { ttlMs, heartbeatIntervalMs: ttlMs / 3 }
const streams = new Set<ServerHttp2Stream>()
let revision = 0
let sessionId = 0
let newest: Buffer | undefined

const framed = (frame: ServerFrame): Buffer => prefixed(serverFrame.encode(frame))

function attach(stream: ServerHttp2Stream): void {
  let isAssigned = false
  stream.respond({ ':status': 200, 'content-type': 'application/grpc' })
  stream.on('close', () => streams.delete(stream))
  onMessages(stream, (message) => {
    const { hello, life, heartbeat } = clientFrame.decode(message)
    if (hello) {
      const session = { sessionId: ++sessionId, sessionSecret: randomBytes(16) }
      stream.write(framed({ welcome: { ...session, ...timing, revision, pending: 1, serves: Serves.verdicts } }))
      if (newest) stream.write(newest)
      streams.add(stream)
    } else if (life && !isAssigned) {
      isAssigned = true
      stream.write(framed({ assignment: {} }))
    } else if (heartbeat) {
      stream.write(framed({ heartbeat: { sequence: heartbeat.sequence, ...timing } }))
    }
  })
}

/** The body of the request is the new value of the config. */
async function publish(request: ServerHttp2Stream): Promise<void> {
  const value = await buffer(request)
  const hash = createHash('sha256').update(value).digest('hex')
  revision++
  const change = { name: configName, revision, hash, value, committedUnixMs: Date.now() }
  newest = framed({ push: { storeEpoch: 1, revision, changes: [change] } })
  for (const stream of streams) stream.write(newest)
  request.respond({ ':status': 200 }, { endStream: true })
}

const [port, cert, key] = process.argv.slice(2)
const server = cert && key ? createSecureServer({ cert: readFileSync(cert), key: readFileSync(key) }) : createServer()
server.on('stream', (stream: ServerHttp2Stream, headers) => {
  stream.on('error', () => {})
  if (headers[':path'] === attachPath) attach(stream)
  else void publish(stream)
})
server.listen({ host: '127.0.0.1', port: Number(port), backlog })

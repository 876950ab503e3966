import { once } from 'node:events'
import http2, { type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2'
import { Server, type ServerDuplexStream } from '@grpc/grpc-js'
import { FIRST_WINDOW_BYTES } from '@keeper/proto/wire'
import { describe, expect, onTestFinished, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { allRights, type Gate, openGate } from '../rights.js'
import { ManualClock } from '../testing/manual-clock.js'
import { openListener } from './testing/listener.js'

const SESSION = '/keeper.v1.Sessions/Attach'
const UPLOAD = '/test/Upload'
const TOKEN = { authorization: 'Bearer secret' }
const LARGE_BYTES = 3 * 1024 * 1024

const enforced: Gate = {
  ...openGate,
  isEnforced: true,
  identify: async ({ token }) =>
    token ? { ...allRights, principal: 'token:ci', principals: ['token:ci'] } : allRights,
}

const same = (bytes: Buffer): Buffer => bytes

/** A client of a port whose clock stands still, so that all data counts as fast. */
async function connected(access: Gate) {
  let uploads = 0
  const server = new Server()
  const upload = (call: ServerDuplexStream<Buffer, Buffer>) =>
    void call.on('data', () => uploads++).on('error', () => {})
  server.register(UPLOAD, upload, same, same, 'bidi')
  const { port, attached, listener, close } = await openListener({ access, server, clock: new ManualClock() })
  const session = http2.connect(`http://127.0.0.1:${port}`).on('error', () => {})
  onTestFinished(async () => {
    session.destroy()
    await expect.poll(() => listener.connections).toBe(0)
    await close()
  })
  const arrived = (): number => attached.reduce((sum, { messages }) => sum + messages.length, uploads)
  const call = (path: string, headers = {}): ClientHttp2Stream =>
    session
      .request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', ...headers })
      .on('error', () => {})
  /** Resolves when the keeper has the message, and the client has all that the keeper sent until then. */
  const send = async (stream: ClientHttp2Stream, bytes: number): Promise<void> => {
    const message = Buffer.alloc(5 + bytes)
    message.writeUInt32BE(bytes, 1)
    const before = arrived()
    await new Promise((written) => stream.write(message, written))
    await expect.poll(arrived).toBe(before + 1)
    // The answer to a ping may overtake frames that were queued with it.
    for (const _ of ['first', 'second']) await new Promise((answered) => session.ping(answered))
  }
  return { session, call, send }
}

const streamWindow = (session: ClientHttp2Session): number => session.remoteSettings.initialWindowSize ?? 0
const connectionWindow = (session: ClientHttp2Session): number => session.state.remoteWindowSize ?? 0

describe.each([SESSION, UPLOAD])('the windows of %s', (path) => {
  test.each([
    ['without access control', openGate, {}],
    ['with a proved identity', enforced, TOKEN],
  ])('grow to their limit %s', async (_, access, headers) => {
    const { session, call, send } = await connected(access)
    await send(call(path, headers), LARGE_BYTES)
    expect(streamWindow(session)).toBeGreaterThan(limits.receiveWindowBytesMax / 2)
    expect(streamWindow(session)).toBeLessThanOrEqual(limits.receiveWindowBytesMax)
    expect(connectionWindow(session)).toBeGreaterThan(limits.receiveWindowBytesMax / 4)
    expect(connectionWindow(session)).toBeLessThanOrEqual(limits.receiveWindowBytesMax)
  })

  test('stay small without a proved identity', async () => {
    const { session, call, send } = await connected(enforced)
    await send(call(path), LARGE_BYTES)
    expect(streamWindow(session)).toBe(FIRST_WINDOW_BYTES)
    expect(connectionWindow(session)).toBeLessThanOrEqual(FIRST_WINDOW_BYTES)
  })

  test('stay small while a call without proof shares the connection', async () => {
    const { session, call, send } = await connected(enforced)
    const [unproven, proven] = [call(path), call(path, TOKEN)]
    await send(proven, LARGE_BYTES)
    expect(streamWindow(session)).toBe(FIRST_WINDOW_BYTES)
    await once(unproven.destroy(), 'close')
    await send(proven, LARGE_BYTES)
    expect(streamWindow(session)).toBeGreaterThan(FIRST_WINDOW_BYTES)
  })

  test('narrow when a call without proof joins the connection, and the other call goes on', async () => {
    const { session, call, send } = await connected(enforced)
    const proven = call(path, TOKEN)
    await send(proven, LARGE_BYTES)
    await send(call(path), 1)
    expect(streamWindow(session)).toBe(FIRST_WINDOW_BYTES)
    await send(proven, LARGE_BYTES)
    expect(streamWindow(session)).toBe(FIRST_WINDOW_BYTES)
  })

  test('cost a client that sends little no frame', async () => {
    const { session, call, send } = await connected(openGate)
    let settings = 0
    session.on('remoteSettings', () => settings++)
    await send(call(path), 1_000)
    expect(settings).toBe(1)
  })
})

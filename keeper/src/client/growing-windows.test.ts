import { once } from 'node:events'
import http2, { type ServerHttp2Session } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { services } from '@keeper/proto'
import { FIRST_WINDOW_BYTES } from '@keeper/proto/wire'
import { expect, onTestFinished, test, vi } from 'vitest'
import { limits } from '../base/limits.js'
import { KeeperClient } from './client.js'

test('a large answer widens the windows of the command line, and of no other connection in its process', async () => {
  // While the clock stands still, all data counts as fast.
  vi.useFakeTimers({ toFake: ['performance'] })
  const answer = services.kv.Range.responseSerialize({
    kvs: [{ value: Buffer.alloc(limits.answerWindowBytesMax / 2) }],
  })
  const prefix = Buffer.alloc(5)
  prefix.writeUInt32BE(answer.length, 1)
  const sessions: ServerHttp2Session[] = []
  const server = http2.createServer((_request, response) => {
    response.writeHead(200, { 'content-type': 'application/grpc' }).addTrailers({ 'grpc-status': '0' })
    response.end(Buffer.concat([prefix, answer]))
  })
  await once(server.on('session', (session) => sessions.push(session)).listen(0, '127.0.0.1'), 'listening')
  const endpoint = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const client = new KeeperClient([endpoint], { takesAnyRelease: true })
  onTestFinished(() => {
    vi.useRealTimers()
    client.close()
    for (const session of sessions) session.destroy()
    server.close()
  })
  await client.call('kv', 'Range', {})
  await expect
    .poll(() => sessions[0]?.remoteSettings.initialWindowSize)
    .toBeGreaterThan(limits.answerWindowBytesMax / 2)
  await expect.poll(() => sessions[0]?.state.remoteWindowSize).toBeGreaterThan(limits.answerWindowBytesMax / 4)

  const other = http2.connect(`http://${endpoint}`).on('error', () => {})
  await once(other.request().resume(), 'end')
  expect(sessions[1]?.remoteSettings.initialWindowSize).toBe(FIRST_WINDOW_BYTES)
})

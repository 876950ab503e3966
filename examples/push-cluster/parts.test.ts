import { once } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'
import { Tally } from './src/demo/tally.js'
import { Rpc } from './src/shared/rpc.js'

/** A peer that answers a call only when the test says so. */
async function slowPeer() {
  const limits = { value: { callTimeoutMs: 20_000, openCallsMax: 2 } }
  const rpc = new Rpc(limits)
  const [answers, sockets] = [[], []]
  const server = rpc.server({ 'room.count': () => new Promise((resolve) => answers.push(resolve)) })
  await once(server.on('connection', (socket) => sockets.push(socket)).listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  const call = () => rpc.call({ addresses: { rpc: `127.0.0.1:${server.address().port}` } }, 'room.count', null)
  return { limits, answers, sockets, call }
}

test('calls share a connection, overtake each other, are bounded, and fail when it closes', async () => {
  const { answers, sockets, call } = await slowPeer()
  const [first, second] = [call(), call()]
  await expect(call()).rejects.toThrow('too many open calls')
  await expect.poll(() => answers, { timeout: 20_000 }).toHaveLength(2)
  answers[1](7)
  expect(await second).toBe(7)
  expect(sockets).toHaveLength(1)
  sockets[0].destroy()
  await expect(first).rejects.toThrow('the connection closed')
})

test('a server that hangs refuses more work, also when its caller has given up the earlier calls', async () => {
  const { limits, call } = await slowPeer()
  limits.value.callTimeoutMs = 1
  await expect(call()).rejects.toThrow('no answer')
  await expect(call()).rejects.toThrow('no answer')
  limits.value.callTimeoutMs = 20_000
  await expect(call()).rejects.toThrow('too many open calls')
})

test('an acknowledged unicast is missing until its own user has its whole text', async () => {
  const tally = new Tally()
  const sent = []
  await tally.send('a', async (message) => sent.push(message))
  await tally.send('a', () => Promise.reject(new Error('503')))
  tally.arrived('b', sent[0])
  tally.arrived('a', { id: sent[0].id, text: 'other' })
  expect(tally).toMatchObject({ acknowledged: 1, failed: 1, missing: 1 })
  tally.arrived('a', sent[0])
  expect(tally.missing).toBe(0)
})

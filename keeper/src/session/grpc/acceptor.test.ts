import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { createAcceptor } from './acceptor.js'

const clock = { monotonic: () => 0 }

async function listening() {
  const seen = { texts: [], served: 0, backlogs: 0 }
  const server = createAcceptor({
    clock,
    onBacklog: () => seen.backlogs++,
    serve(socket) {
      seen.served++
      socket.on('error', () => {}).once('data', (chunk) => seen.texts.push(String(chunk)))
      socket.resume()
    },
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return { seen, port: server.address().port }
}

function say(port, text) {
  const socket = connect(port, '127.0.0.1').on('error', () => {})
  onTestFinished(() => void socket.destroy())
  socket.write(text)
}

test('connections that come one after the other are no backlog', async () => {
  const { seen, port } = await listening()
  for (let count = 1; count <= 6; count++) {
    say(port, 'a')
    await expect.poll(() => seen.texts.length, { interval: 5 }).toBe(count)
  }
  expect(seen.backlogs).toBe(0)
})

test('of a backlog, those whose client has given up are not served, and the others lose no byte', async () => {
  const { seen, port } = await listening()
  // This process accepts nothing while the other one runs.
  const giveUp = `for (let at = 0; at < 40; at++) {
    const socket = require('node:net').connect(${port}, '127.0.0.1', () => socket.write('gone', () => socket.destroy()))
  }`
  execFileSync(process.execPath, ['-e', giveUp])
  for (let at = 0; at < 10; at++) say(port, 'here')
  await expect.poll(() => seen.texts.filter((text) => text === 'here').length).toBe(10)
  expect(seen.backlogs).toBeGreaterThan(40)
  expect(seen.served).toBeLessThanOrEqual(13)
})

test('a connection that comes after a crowd does not wait for all of it', async () => {
  const { seen, port } = await listening()
  for (let at = 0; at < 100; at++) say(port, 'crowd')
  say(port, 'operator')
  await expect.poll(() => seen.texts.length).toBe(101)
  expect(seen.texts.indexOf('operator')).toBeLessThan(20)
})

test('a server that closes ends its waiting connections, and serves none of them', async () => {
  let servedLate = 0
  const server = createAcceptor({
    clock,
    serve(socket) {
      if (!server.listening) servedLate++
      socket.destroy()
    },
    onBacklog: () => server.listening && setImmediate(() => server.close()),
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  for (let at = 0; at < 20; at++) say(server.address().port, 'crowd')
  await once(server, 'close')
  expect(servedLate).toBe(0)
})

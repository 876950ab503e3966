import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { describe, expect, test } from 'vitest'
import { Prober, probe } from './probe.js'

async function serving(answer: (socket: Socket) => void, onTestFinished) {
  const server = createServer((socket) => socket.on('error', () => {}).once('data', () => answer(socket)))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return { name: 'http/up', host: '127.0.0.1', port: (server.address() as AddressInfo).port, path: '/up' }
}

const endless = (first: string, again: string) => (socket: Socket) => {
  socket.write(first)
  const timer = setInterval(() => socket.write(again), 5)
  socket.on('close', () => clearInterval(timer))
}

describe.concurrent('a probe', () => {
  test.for([
    [
      'a head without end',
      endless('HTTP/1.1 200 OK\r\n', `x: ${'y'.repeat(4_000)}\r\n`),
      /does not answer: .*overflow/,
    ],
    ['a body without end', endless('HTTP/1.1 200 OK\r\n\r\n', 'more'), /^up$/],
    ['another protocol', endless('HTTP/1.1 101 Go\r\nConnection: upgrade\r\nUpgrade: x\r\n\r\n', 'x'), /http\/up/],
    ['a redirect', (socket: Socket) => socket.end('HTTP/1.1 302 Found\r\n\r\n'), /answers 302/],
  ] as const)('ends on %s', async ([, answer, reason], { onTestFinished }) => {
    expect((await probe(await serving(answer, onTestFinished))) ?? 'up').toMatch(reason)
  })

  test('that flaps is a fault only after three failures in a row', async ({ onTestFinished }) => {
    const statuses = [500, 500, 200, 500, 500, 503, 500, 200]
    const target = await serving((socket) => socket.end(`HTTP/1.1 ${statuses.shift()} X\r\n\r\n`), onTestFinished)
    const reports: string[] = []
    const prober = new Prober(target, (fault) => reports.push(fault))
    while (statuses.length > 0) await prober.ask()
    prober.stop()
    expect(reports).toEqual(['', 'http/up answers 503', ''])
  })
})

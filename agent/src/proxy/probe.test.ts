import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import { describe, expect, test } from 'vitest'
import { findPprof, upTargetOf } from '../launch/launch.js'
import { Prober, probe } from './probe.js'

async function serving(answer: (socket: Socket) => void, onTestFinished, host = '127.0.0.1') {
  const server = createServer((socket) => socket.on('error', () => {}).once('data', () => answer(socket)))
  await once(server.listen(0, host), 'listening')
  onTestFinished(() => void server.close())
  return { name: 'http/up', host: '127.0.0.1', port: (server.address() as AddressInfo).port, path: '/up' }
}

const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1'))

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

  test.for([['127.0.0.1', '127.0.0.2'], ['127.0.0.2', '127.0.0.2'], ...(hasIpv6 ? [['::1', '127.0.0.2']] : [])])(
    'and a profile reach a program on %s, if its host has %s',
    async ([host, address], { onTestFinished }) => {
      const { port } = await serving((socket) => socket.end('HTTP/1.1 200 OK\r\n\r\n'), onTestFinished, host)
      const launch = { order: { program: { up: 'http/up', pprof: 'http' } }, ports: { http: port }, address }
      expect(await probe(upTargetOf(launch))).toBeUndefined()
      expect((await findPprof(launch))?.hostname.replace(/[[\]]/g, '')).toBe(host)
    },
  )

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

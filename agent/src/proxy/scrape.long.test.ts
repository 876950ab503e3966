import { once } from 'node:events'
import { createServer } from 'node:http'
import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { scrape } from './scrape.js'

const flood = (_, response) => Readable.from(Array(1_000).fill('x'.repeat(1 << 20))).pipe(response)

test.concurrent.for([
  ['hangs', () => {}, 'does not answer within 3 s'],
  ['hangs in its body', (_, response) => response.write('a 1\n'), 'does not answer within 3 s'],
  ['breaks off', ({ socket }, response) => response.write('a 1\n', () => socket.destroy()), 'does not answer'],
  ['is huge', flood, 'has more than 16 MiB'],
  ['is missing', (_, response) => response.writeHead(404).end('secret'), 'answers 404: name the right page'],
  ['redirects', (_, response) => response.writeHead(307, { location: '/metrics/' }).end(), 'answers 307'],
])('a page that %s gives a reason, and no text', async ([, handler, reason], { onTestFinished }) => {
  const server = createServer(handler).listen(0, '127.0.0.1')
  onTestFinished(() => server.close())
  await once(server, 'listening')
  const { port } = server.address()
  await expect(scrape({ name: 'http', host: '127.0.0.1', port }, [])).rejects.toThrow(
    `/metrics on port ${port} ${reason}`,
  )
})

test('a page keeps each wanted line whole, wherever its chunks end', async ({ onTestFinished }) => {
  const lines = Array.from(
    { length: 50_000 },
    (_, at) => `${at % 5_000 ? 'other' : 'wanted_total'}{name="房${at}"} ${at}`,
  )
  const server = createServer((_, response) => response.end(lines.join('\n'))).listen(0, '127.0.0.1')
  onTestFinished(() => server.close())
  await once(server, 'listening')
  const names = ['wanted_total', 'wanted', 'wanted']
  const kept = (await scrape({ name: 'http', host: '127.0.0.1', port: server.address().port }, names)).split('\n')
  expect(new Set(kept).isSubsetOf(new Set(lines))).toBe(true)
  expect(kept.filter((line) => line.startsWith('wanted'))).toHaveLength(10)
})

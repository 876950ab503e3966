import { once } from 'node:events'
import { createServer } from 'node:http'
import { gzipSync } from 'node:zlib'
import { pprofOf } from '@keeper/proto'
import { afterEach, expect, test } from 'vitest'
import { addProfiles } from '../../base/profile/profile.js'
import { countGoroutines, goProfile, parsePprof } from './go-profile.js'

let server
afterEach(() => {
  server?.closeAllConnections()
  server?.close()
})

async function served(status, body, headers = {}) {
  server = createServer((_, response) => response.writeHead(status, headers).end(body)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return goProfile(parsePprof(`http://127.0.0.1:${server.address().port}`), 1, new AbortController().signal)
}

test('a profile in pprof is read with functions, places and times', async () => {
  const frames = [
    ['main', 'main.go', 3],
    ['(anonymous)', 'main.go', 9],
  ]
  const one = { frames, stacks: [[[1, 0], 700_000]], samples: 1, durationMs: 2_000, pauseMs: 0 }
  const pprof = pprofOf(addProfiles([one]))
  expect(await served(200, pprof)).toEqual({ ...one, pprof })
})

test.each([
  ['no gzip', 200, 'text'],
  ['no pprof', 200, gzipSync('text')],
  ['half a profile', 200, gzipSync(Buffer.from([10, 200, 1, 2]))],
  ['nothing', 200, ''],
  ['another page', 404, ''],
])('a program that gives %s is refused with its address', async (_, status, body) => {
  await expect(served(status, body)).rejects.toThrow(/^http:\/\/127\.0\.0\.1:\d+\/debug\/pprof\/profile/)
})

test('the answer of a busy profiler is shown', async () => {
  const busy = served(500, 'Could not enable CPU profiling: cpu profiling already in use\n', { 'X-Go-Pprof': '1' })
  await expect(busy).rejects.toThrow(/answers 500: Could not enable CPU profiling: cpu profiling already in use$/)
})

test('--pprof takes URLs of HTTP only', () => {
  for (const text of ['127.0.0.1:6060', 'file:///etc/hosts', ''])
    expect(() => parsePprof(text)).toThrow(expect.objectContaining({ code: 'E_INVALID_ARGUMENT' }))
})

const index = (count, paragraph = '') => `${paragraph}<tr><td>7</td><td><a href='block?debug=1'>block</a></td></tr>
<tr><td>${count}</td><td><a href='goroutine?debug=1'>goroutine</a></td></tr>`
const ofNewGo = '<p>Set debug=1</p>'

test.each([
  ['Go 1.18 with few goroutines', index(50), 50, ''],
  ['Go 1.18 with many', index(50_000), 50_000, 'with 50000 goroutines'],
  ['Go 1.20 with many', index(200_000, ofNewGo), 200_000, ''],
  ['Go 1.20 with millions', index(3e6, ofNewGo), 3e6, 'with 3000000 goroutines'],
  ['a program without the index', 'not found', 0, 'the pause is unknown'],
])('an unasked profile of the goroutines of %s', async (_, page, count, refusal) => {
  const pprof = pprofOf({ frames: [], stacks: [], samples: 0, durationMs: 0, pauseMs: 0, kind: 'goroutine' })
  server = createServer(({ url }, response) => response.end(url.endsWith('/') ? page : pprof)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const base = parsePprof(`http://127.0.0.1:${server.address().port}`)
  const take = (isUnasked) =>
    goProfile(base, 0, new AbortController().signal, 'goroutine', isUnasked).then(({ kind }) => kind, String)
  expect([await countGoroutines(base), await take(true), await take(false)]).toEqual([
    count,
    expect.stringContaining(refusal || 'goroutine'),
    'goroutine',
  ])
})

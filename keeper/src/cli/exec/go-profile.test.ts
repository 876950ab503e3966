import { once } from 'node:events'
import { createServer } from 'node:http'
import { gzipSync } from 'node:zlib'
import { pprofOf } from '@keeper/proto'
import { afterEach, expect, test } from 'vitest'
import { addProfiles } from '../../base/profile/profile.js'
import { goProfile, parsePprof } from './go-profile.js'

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

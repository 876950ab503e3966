import { once } from 'node:events'
import { createServer } from 'node:http'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { download } from './download.js'

async function serve(listener) {
  const server = createServer(listener).listen(0, '127.0.0.1')
  onTestFinished(() => {
    server.closeAllConnections()
    server.close()
  })
  await once(server, 'listening')
  return `http://127.0.0.1:${server.address().port}`
}

test.each(['identity', 'gzip'])(
  'a body in %s that stalls ends at the timeout, also after a collection',
  async (coding) => {
    setFlagsFromString('--expose-gc')
    const url = await serve((_, response) => {
      response.writeHead(200, { 'content-encoding': coding }).write(gzipSync('text').subarray(0, 12))
      setTimeout(runInNewContext('gc'), 50)
    })
    const { signal } = new AbortController()
    await expect(download(url, { timeoutMs: 300, bytesMax: 100, signal })).rejects.toThrow('no answer in time')
  },
)

test('a body of the limit arrives, and a larger one does not', async () => {
  const url = await serve((_, response) => response.end('12345'))
  expect(String((await download(url, { timeoutMs: 10_000, bytesMax: 5 })).bytes)).toBe('12345')
  expect((await download(url, { timeoutMs: 10_000, bytesMax: 4 })).bytes).toBeUndefined()
})

import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

/** Serves its own requests. The young generation has a fixed size, because V8 would grow it by more than the limit. */
const program = `
  import { once } from 'node:events'
  import { createServer, get } from 'node:http'
  import { captureProfile } from '${new URL('../../dist/edge/capture-profile.js', import.meta.url)}'
  const server = createServer((request, response) => response.end(JSON.stringify(request.headers))).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const ask = () => new Promise((done) => get('http://127.0.0.1:' + server.address().port, (answer) => answer.resume().on('end', done)))
  for (let at = 0; at < 10_000; at++) await ask()
  const { signal } = new AbortController()
  const memory = []
  for (let at = 1; at <= 500; at++) {
    const heap = at % 50 === 5 ? { allowLongPause: false } : undefined
    let isDone = false
    captureProfile(0.012, signal, heap).then(() => { isDone = true })
    while (!isDone) await ask()
    if (at === 10 || at === 500) { gc(); memory.push(process.memoryUsage.rss()) }
  }
  server.close()
  console.log(memory[1] - memory[0])`

test('a process under load survives 500 captures, with at most 10 MB more memory than after the tenth', async () => {
  const flags = ['--expose-gc', '--max-semi-space-size=1', '--input-type=module']
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [...flags, '-e', program])
  expect(stderr).toBe('')
  expect(Number.parseInt(stdout, 10)).toBeLessThan(10e6)
}, 240_000)

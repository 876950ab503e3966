import { tmpdir } from 'node:os'
import { expect, test } from 'vitest'
import { reasonFor, runCheck } from './check.js'
import { exists } from './proc.js'

const run = (command: string[], signal = new AbortController().signal) =>
  runCheck({ command, cwd: tmpdir(), env: process.env, marker: `check-test-${process.pid}` }, '/a $b;c', signal)

test('no shell reads the name of the file', async () => {
  expect(await run(['test', 'x{file}', '=', 'x/a $b;c'])).toBeUndefined()
})

test('a command of any user can open /dev/stdout and /dev/stderr, as the program can', async () => {
  const command = ['sh', '-c', 'echo out > /dev/stdout; echo err > /dev/stderr; exit 1']
  const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined
  const check = { command, env: process.env, user, marker: `check-test-${process.pid}` }
  expect(await runCheck(check, '', new AbortController().signal)).toMatchObject({ output: ['out\nerr\n'] })
})

test('a missing command refuses the file', async () => {
  expect(await run(['no-such-check'])).toMatchObject({ how: 'no-such-check cannot start: there is no such command' })
})

test('a command that prints without end refuses the file, with a short reason', async () => {
  const reason = reasonFor((await run(['yes', 'again'])) ?? { how: '', output: [] }, {})
  expect(reason).toMatch(/^yes printed more than \d+ characters: again .* … /)
  expect(reason.length).toBeLessThan(1_500)
})

test('what a command leaves behind is killed, also in another session', async () => {
  const refusal = await run(['sh', '-c', 'setsid sleep 600 & echo $!; exit 1'])
  expect(Number(refusal?.output[0])).toBeGreaterThan(1)
  expect(exists(Number(refusal?.output[0]))).toBe(false)
})

const value = { url: 'redis://:p@ss/w0rd+long@db', pem: 'first line of a key\nsecond line of it', pin: '4711', port: 1 }

test.each([
  ['bad password p@ss/w0rd+long!', 'bad password ***!'],
  ['line 2: second line of it.', 'line 2: ***.'],
  ['pin 4711, not 47110', 'pin ***, not 47110'],
  [`at ${encodeURIComponent('p@ss/w0rd+long')}`, 'at ***'],
  [`got ${Buffer.from(value.url).toString('base64')}`, 'got ***'],
])('a reason hides the texts of a config with secrets: %s', (output, shown) => {
  const refusal = { how: 'failed', output: [output] }
  expect(reasonFor(refusal, { a: { value, isSecret: true } })).toBe(`failed: ${shown}`)
  expect(reasonFor(refusal, { a: { value, isSecret: false } })).toBe(`failed: ${output}`)
})

import { tmpdir } from 'node:os'
import { expect, test } from 'vitest'
import { CheckReasons } from '../secrets/check-reasons.js'
import { exists } from '../system/proc.js'
import { runCheck } from './check.js'

const run = (command: string[], signal = new AbortController().signal) =>
  runCheck({ command, cwd: tmpdir(), env: process.env, marker: `check-test-${process.pid}` }, '/a $b;c', signal)

function reasonFor(refusal, ...versions) {
  const reasons = new CheckReasons()
  for (const configs of versions) reasons.learn(configs)
  return reasons.of(refusal)
}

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
  ['bad password p@ss/w0rd+long!', 'bad password ***'],
  ['line 2: "second line of it"', 'line 2: "***"'],
  ['pin 4711, not 47110', 'pin ***, not 47110'],
  [`at ${encodeURIComponent('p@ss/w0rd+long')}`, 'at ***'],
  [`got ${Buffer.from(value.url).toString('base64')}`, 'got ***'],
])('a reason hides the texts of a config with secrets: %s', (output, shown) => {
  const refusal = { how: 'failed', output: [output] }
  expect(reasonFor(refusal, { a: { value, isSecret: true } })).toBe(`failed: ${shown}`)
  expect(reasonFor(refusal, { a: { value, isSecret: false } })).toBe(`failed: ${output}`)
})

const secretly = (key) => ({ a: { value: { key }, isSecret: true } })

test.each([
  ['pay_live_Zq81mXw4Tr7Lp0Vb', 'pay_live_Hd55kNe2Yc9Gs3Ju'],
  ['redis://:4x!7@cache.internal', 'redis://:9z#2@cache.internal'],
  ['correct horse battery staple', 'correct horse donkey pin'],
])('a reason hides a former secret that is like the new one: %s', (former, next) => {
  const refusal = { how: 'failed', output: [`< "${former}" > "${next}"`] }
  expect(reasonFor(refusal, secretly(former), secretly(next))).toBe('failed: < "***" > "***"')
})

test.each(['correct horse  "pin" x', "it's a correct horse\nno 2"])(
  'a restarted agent hides the former secret %j, which the keepers have named',
  (former) => {
    const reasons = new CheckReasons(() => [former])
    reasons.learn(secretly('correct horse donkey'))
    expect(reasons.of({ how: 'failed', output: [`has ${former} still`] })).toBe('failed: has *** still')
  },
)

test('a long output is masked before it is cut', async () => {
  const secret = `a b ${'Zq81mXw4'.repeat(200)} c d`
  const refusal = await run(['sh', '-c', 'echo "first $0 between $0 last"; exit 1', secret])
  expect(reasonFor(refusal, secretly(secret))).toBe('sh ended with exit code 1: first *** between *** last')
})

test('a secret with colours inside is hidden, and the colours are dropped', () => {
  const refusal = { how: 'failed', output: ['\x1b[31mbad\x1b[m: Zq81\x1b[1mmXw4\x1b[mTr'] }
  expect(reasonFor(refusal, secretly('Zq81mXw4Tr'))).toBe('failed: bad: ***')
})

test('a restarted agent leaves no part of a former key that it has never seen', () => {
  const refusal = { how: 'failed', output: ['has pay_live_Zq81mXw4Tr7Lp0Vb still'] }
  expect(reasonFor(refusal, secretly('pay_live_Hd55kNe2Yc9Gs3Ju'))).toBe('failed: has *** still')
})

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withFolder } from './harness/keeper-process.js'
import { writeTree } from './harness/tree.js'

const vitest = join(import.meta.dirname, '../node_modules/vitest/vitest.mjs')
const skips = `describe.skipIf(true)('a', () => test('b', () => {})); test('c', ({ skip }) => skip()); test.todo('d')`

/** Runs a test that passes and `source`, with one reporter of this folder. */
const runWith = (reporter, source, env = {}) =>
  withFolder(async (cwd) => {
    await writeTree(cwd, { 'one.test.js': `test('passes', () => {}); ${source}` })
    const args = [vitest, 'run', '--globals', '--reporter', join(import.meta.dirname, reporter)]
    const { status, stdout } = spawnSync(process.execPath, args, {
      cwd,
      env: { ...process.env, ...env },
      encoding: 'utf8',
    })
    return { status, lines: stdout.trim().split('\n') }
  })

test.each([
  ['skipped tests', '', skips, 0, '1 passed, 0 failed, 3 skipped'],
  ['skipped tests', 'fail', skips, 1, '1 passed, 3 failed'],
  ['no skipped test', 'fail', '', 0, '1 passed, 0 failed'],
  ['a hook that fails', '', `afterAll(() => { throw new Error('no') })`, 1, '1 passed, 1 failed'],
])(
  'a run with %s and KEEPER_SKIPS=%s has the right exit code and last line',
  async (_, KEEPER_SKIPS, source, code, line) => {
    const { status, lines } = await runWith('closing-line.ts', source, { KEEPER_SKIPS })
    expect([status, lines.at(-1)]).toEqual([code, line])
  },
)

test('the failure of a test, a suite or a file is printed with its reason', async () => {
  const fails = (why) => `() => { throw new Error('${why}') }`
  const source = `afterAll(${fails('x')}); describe('a', () => { afterAll(${fails('y')}); test('b', ${fails('z')}) })`
  expect((await runWith('early-failures.ts', source)).lines).toEqual([
    'FAILED one.test.js > the file: x',
    'FAILED one.test.js > a: y',
    'FAILED one.test.js > a > b: z',
  ])
})

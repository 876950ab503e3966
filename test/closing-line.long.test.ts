import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withFolder } from './harness/keeper-process.js'
import { writeTree } from './harness/tree.js'

const vitest = join(import.meta.dirname, '../node_modules/vitest/vitest.mjs')
const reporter = join(import.meta.dirname, 'closing-line.ts')
const skips = `describe.skipIf(true)('a', () => test('b', () => {})); test('c', ({ skip }) => skip()); test.todo('d')`

test.each([
  ['skipped tests', '', skips, 0, '1 passed, 0 failed, 3 skipped'],
  ['skipped tests', 'fail', skips, 1, '1 passed, 3 failed'],
  ['no skipped test', 'fail', '', 0, '1 passed, 0 failed'],
  ['a hook that fails', '', `afterAll(() => { throw new Error('no') })`, 1, '1 passed, 1 failed'],
])('a run with %s and KEEPER_SKIPS=%s has the right exit code and last line', (_, KEEPER_SKIPS, source, code, line) =>
  withFolder(async (cwd) => {
    await writeTree(cwd, { 'one.test.js': `test('passes', () => {}); ${source}` })
    const options = { cwd, env: { ...process.env, KEEPER_SKIPS }, encoding: 'utf8' } as const
    const { status, stdout } = spawnSync(
      process.execPath,
      [vitest, 'run', '--globals', '--reporter', reporter],
      options,
    )
    expect([status, stdout.trim().split('\n').at(-1)]).toEqual([code, line])
  }),
)

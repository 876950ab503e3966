import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { exists } from '../../agent/src/system/proc.js'
import { withFolder } from '../harness/keeper-process.js'
import { mayMount } from '../harness/small-disk.js'
import { writeTree } from '../harness/tree.js'
import { root } from './files.js'
import { runPart, summaryOf } from './run.js'
import { suites } from './table.js'

const reporters = ['failed-files', 'closing-line'].map((name) => `--reporter '${root}/test/${name}.ts'`).join(' ')
const vitest = `node '${root}/node_modules/vitest/vitest.mjs' run --globals ${reporters}`

const run = (commands, context = {}) =>
  runPart(
    { name: 'a', stages: commands.map((command) => [{ command, env: process.env }]) },
    {
      cwd: root,
      print: () => {},
      interrupted: new AbortController().signal,
      hangsAfterMs: 100_000,
      commandFor: (file) => `${vitest} ${file}`,
      ...context,
    },
  )

test('the steps after a red one run, and a bad exit code counts whatever the step has printed', async () => {
  const result = await run(['exit 3', 'echo 2 passed, 0 failed; false', 'echo 5 passed, 0 failed', 'true'])
  expect(summaryOf([result], []).split('\n').slice(-3)).toEqual([
    'FAILED a: exit 3',
    'FAILED a: echo 2 passed, 0 failed; false',
    '8 passed, 2 failed',
  ])
})

test('each failed file runs once more, and a flaky one still counts as failed', () =>
  withFolder(async (cwd) => {
    await writeTree(cwd, {
      'good.test.js': `test('a', () => {})`,
      'broken.test.js': `test('a', () => expect(1).toBe(2))`,
      'flaky.test.js': `import fs from 'node:fs'
        test('a', () => { fs.appendFileSync('runs', 'x'); expect(fs.readFileSync('runs', 'utf8')).toBe('xx') })`,
      'rejects.test.js': `test('a', () => { Promise.reject(new Error('lost')); return new Promise(setImmediate) })`,
    })
    const { failed, failures } = await run([vitest], { cwd })
    expect(failed).toBe(3)
    expect(failures.slice(1).sort()).toEqual([
      '  broken.test.js fails alone, too',
      '  flaky.test.js is flaky: it passed alone',
      '  rejects.test.js fails alone, too',
    ])
  }))

test('a step that hangs is stopped, and the next one runs', async () => {
  expect(await run(['sleep 600', 'true'], { hangsAfterMs: 3_000 })).toMatchObject({ passed: 1, failed: 1 })
})

test('an interruption stops the step with its children, and starts no other', async () => {
  const interruption = new AbortController()
  const lines = []
  const print = (line) => {
    lines.push(line)
    if (line === 'ready') interruption.abort()
  }
  const child = `sh -c 'trap "echo stopped" TERM; echo ready; read never' < <(sleep 600) & wait`
  expect(await run([child, 'true'], { print, interrupted: interruption.signal })).toMatchObject({
    passed: 0,
    failed: 1,
  })
  expect(lines).toContain('stopped')
})

test('a step leaves no program in a session of its own, no mount and no temporary folder', async () => {
  const lines = []
  const script = `cd "$(mktemp -d)"; ${mayMount ? 'mkdir disk; mount -t tmpfs tmpfs disk;' : ''}
    env -i KEEPER_PROCESS="$PWD" setsid sh -c 'echo $$ >pid; exec sleep 600' >log 2>&1 &
    until [ -s pid ]; do sleep 0.05; done; echo left "$(cat pid)" "$PWD"`
  await run([script], { print: (line) => lines.push(line) })
  const [, pid, folder] = lines.find((line) => line.startsWith('left')).split(' ')
  expect(existsSync(folder)).toBe(false)
  await expect.poll(() => exists(Number(pid))).toBe(false)
})

test('the program lists the suites for the workflow, and refuses a wrong name before it runs anything', () => {
  const main = (...args) =>
    spawnSync(process.execPath, ['--import', 'tsx', join(import.meta.dirname, 'main.ts'), ...args], {
      encoding: 'utf8',
    })
  expect(JSON.parse(main('--list').stdout)).toEqual(Object.keys(suites))
  expect(main('sites', 'rolouts')).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining('rollouts') })
})

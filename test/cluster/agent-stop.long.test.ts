/** `keeper stop` and `keeper agent stop` say "is stopped" only after the end of a real process. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'

let site: Deployment
beforeAll(async () => {
  site = await Deployment.begin(1)
  await site.startAgent('h1')
})
afterAll(() => site.end())

const has = (file) => existsSync(join(site.folder, 'srv', file))

/** After its stop signal it waits for the file `NAME.go`, and then writes `NAME.saved`. */
const slowToEnd = (name) => [
  'sh',
  '-c',
  `trap 'until [ -e ${name}.go ]; do sleep 0.1; done; touch ${name}.saved; exit' TERM
  touch ${name}.runs; while :; do sleep 0.1; done`,
]

test('`keeper stop` says "is stopped" only with --wait, when the program has saved its data', async () => {
  await site.apply({ db: { stop: '1m', deploy: { command: slowToEnd('db') } } })
  await expect.poll(() => has('db.runs')).toBe(true)

  expect((await site.keeper('stop', 'db-0')).stdout).toMatch(/^db-0 stops · 1 process\n/)
  const late = await site.keeper('stop', 'db-0', '--wait', '--timeout', '1s')
  expect(late).toMatchObject({ code: 6, stdout: expect.not.stringContaining('is stopped') })
  expect(late.stderr).toContain('db-0 stopping')

  const stopped = site.keeper('stop', 'db-0', '--wait').then((ended) => ({ ...ended, isSaved: has('db.saved') }))
  await writeTree(site.folder, { 'srv/db.go': '' })
  expect(await stopped).toMatchObject({ code: 0, stdout: expect.stringContaining('db-0 is stopped'), isSaved: true })
})

test('`keeper agent stop` waits for the end of `init`', async () => {
  await site.apply({ new: { stop: '1m', deploy: { command: ['sleep', '600'], init: slowToEnd('init'), data: true } } })
  await expect.poll(() => has('init.runs')).toBe(true)

  const stop = new RunningCommand(['agent', 'stop', 'new-0', '--data-dir', join(site.folder, 'h1')], site.env)
  await expect.poll(() => stop.stderr).toContain('ends init')
  expect(stop.stdout).toBe('')
  await writeTree(site.folder, { 'srv/init.go': '' })
  await expect.poll(() => stop.stdout).toContain('new-0 is stopped')
  expect(has('init.saved')).toBe(true)
})

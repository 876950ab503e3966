import { spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

/** It takes both cores from the tests beside it, so it runs only when asked for. */
const spinMs = Number(process.env.KEEPER_SPIN_SECONDS ?? 0) * 1_000

const programs = {
  'srv/room.mjs': `import { Keeper } from '@keeper/sdk'
    const keeper = await Keeper.join()
    keeper.run({ start() {}, stop() {} })`,
  'srv/web.cjs': `require('http').createServer((_, answer) => answer.end()).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1')`,
}
const roles = {
  room: { slots: 2, deploy: { count: 3, command: ['node', 'room.mjs'] } },
  web: { deploy: { count: 3, command: ['node', 'web.cjs'], ports: { http: '20700-20719' }, up: 'http/' } },
}

test.runIf(spinMs > 0)('no problem opens beside two spinning programs', { timeout: spinMs + 120_000 }, async () => {
  const site = await Deployment.begin(3)
  onTestFinished(() => site.end())
  await writeTree(site.folder, programs)
  await site.startAgent('h1')
  expect(await site.apply(roles, '--wait', '100%')).toMatchObject({ code: 0 })
  const spinners = [1, 2].map(() => spawn(process.execPath, ['-e', 'for (;;);']))
  await sleep(spinMs)
  for (const spinner of spinners) spinner.kill('SIGKILL')
  const { code, stdout } = await site.keeper('events', '--kind', 'problem', '--output', 'json')
  expect([code, stdout.trim()]).toEqual([0, ''])
  expect(await site.keeper('status', '--check')).toMatchObject({ code: 0 })
})

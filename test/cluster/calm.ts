/** Shows that a busy machine opens no problem. It takes both cores, so it is no part of the tests. */

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const seconds = Number(process.argv[2] ?? 600)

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

const site = await Deployment.begin(3)
try {
  await writeTree(site.folder, programs)
  await site.startAgent('h1')
  assert.equal((await site.apply(roles, '--wait', '100%')).code, 0)
  const spinners = [1, 2].map(() => spawn(process.execPath, ['-e', 'for (;;);']))
  await sleep(seconds * 1_000)
  for (const spinner of spinners) spinner.kill('SIGKILL')
  const { code, stdout } = await site.keeper('events', '--kind', 'problem', '--output', 'json')
  assert.deepEqual([code, stdout.trim()], [0, ''])
  assert.equal((await site.keeper('status', '--check')).code, 0)
  console.log(`no problem opened in ${seconds} s beside two spinning programs`)
} finally {
  await site.end()
}

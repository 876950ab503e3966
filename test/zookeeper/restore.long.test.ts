/** The clients of the bridge through a restore of the keepers. */

import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, onTestFinished, test } from 'vitest'
import { Op } from '../../keeper/src/features/zookeeper/wire.js'
import { Code } from '../../keeper/src/store/tree/types.js'
import { eventually, openRestoreScene } from '../harness/restore-scene.js'
import { children, create, exists, Flag, get, multiRead, numbered } from './client.js'
import { briefJvmFlags, curatorJars, newClient } from './servers.js'

const bridged = (format: string) => ({
  '_keeper/zookeeper.yaml': `- { role: shop/api, to: /services/api, format: ${format} }`,
})

test('just after a restore, a client may register and use other nodes, but reads no children of the snapshot', async () => {
  const { zookeeper, restore } = await openRestoreScene(bridged('address'))
  const letReturn = await restore()
  const zk = await newClient(zookeeper)
  const others = [exists('/services/api'), create('/services/api/own:80', '', Flag.ephemeral), children('/services')]
  expect(await zk.codes(...others)).toEqual(others.map(() => Code.ok))
  const recursiveWatch = numbered(Op.addWatch, '/', 1)
  for (const read of [children('/services/api'), multiRead(get('/services/api/gone-1:80')), recursiveWatch])
    await expect((await newClient(zookeeper)).ask(read)).rejects.toThrow('connection lost')
  letReturn()

  let first: string[] | undefined
  const read = async () => (first ??= await (await newClient(zookeeper)).names('/services/api'))
  await expect.poll(read, { ...eventually, interval: 500 }).toBeDefined()
  expect(first).toEqual(['late:80', 'own:80', 'same:80'])
})

test.runIf(curatorJars.every(existsSync))(
  'Curator keeps what serves through a restore, and follows again',
  async () => {
    const { zookeeper, run, start, restore } = await openRestoreScene(bridged('curator'))
    const program = join(import.meta.dirname, 'clients/CuratorFollower.java')
    const java = spawn('java', [...briefJvmFlags, '-cp', curatorJars.join(':'), program, zookeeper])
    onTestFinished(() => void java.kill('SIGKILL'))
    const seen: string[] = []
    createInterface(java.stdout).on('line', (line) => seen.push(line))
    await expect.poll(() => seen, eventually).toEqual(['late,same'])

    const letReturn = await restore()
    await expect.poll(async () => (await run('status')).stdout, eventually).toMatch(/zookeeper · 1 session/)
    start('next')
    await expect.poll(async () => (await run('ps', 'shop/api/next')).stdout, eventually).toContain('healthy')
    letReturn()
    await expect.poll(() => seen, eventually).toEqual(['late,same', 'late,next,same'])
  },
)

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { writeTree } from '../harness/tree.js'
import { jumpingClock } from './faults.js'

test('a leader whose clock is an hour ahead is named, and dates a change by the others', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-clocks-'))
  const cluster = await KeeperCluster.begin(folder, 3, [], { nodeFlags: ['--require', jumpingClock] })
  onTestFinished(async () => {
    await cluster.end()
    await rm(folder, { recursive: true })
  })
  const leader = await cluster.leader()
  const keeper = (...args) => keeperCommand([...args, '--endpoints', cluster.process(leader).endpoint])
  const status = async () => (await keeper('status')).stdout

  cluster.process(leader).signal('SIGUSR2')
  await expect.poll(status).toContain(`The clock of ${leader} differs from the others`)
  await expect.poll(status).toContain('60 min ahead of the cluster time')
  await writeTree(join(folder, 'config'), { 'push/room.json': '{}' })
  expect(await keeper('apply', join(folder, 'config'))).toMatchObject({ code: 0 })
  const [, stamp] = /(\d{4}-\S+Z)/.exec((await keeper('history', 'push/room')).stdout)
  expect(Math.abs(Date.parse(stamp) - Date.now())).toBeLessThan(600_000)

  cluster.process(leader).signal('SIGUSR2')
  await expect.poll(status).not.toContain('The clock of')
})

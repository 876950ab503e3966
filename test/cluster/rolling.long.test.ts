import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { Counting } from './counting.js'

/** The load leaves the processors to a keeper that starts. It runs without a pause when one ends. */
const pauseDuringStartMs = 50

describe('three keepers, processes that write and read', () => {
  let cluster: KeeperCluster
  let folder = ''
  let counting: Counting

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'keeper-rolling-'))
    cluster = await KeeperCluster.begin(folder)
    counting = await Counting.start(cluster.endpoints, 6)
  })

  afterAll(async () => {
    await counting.end()
    await cluster.end()
    await rm(folder, { recursive: true, force: true })
  })

  test.each<[string, NodeJS.Signals]>([
    ['stopped and started one after the other', 'SIGTERM'],
    ['killed and started one after the other', 'SIGKILL'],
  ])('%s: no call fails, and each takes place once', async (_what, signal) => {
    for (const name of cluster.names) {
      await counting.allGoOn()
      await cluster.kill(name, signal)
      await counting.allGoOn()
      counting.pauseMs = pauseDuringStartMs
      await cluster.start(name)
      counting.pauseMs = 0
    }
    await counting.allGoOn()
    expect(counting.wrong).toEqual([])
  })
})

test('a leader that is stopped hands the lead over before it stops the module of --run', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-hand-over-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const file = join(folder, 'module.mjs')
  await writeFile(
    file,
    `export default () => {
      process.on('SIGTERM', () => console.error('the module stops'))
      console.error('the module runs')
    }`,
  )
  const cluster = await KeeperCluster.begin(folder, 3, ['--run', file, '--log-level', 'info'])
  onTestFinished(() => cluster.end())
  for (const name of cluster.names)
    await expect.poll(() => cluster.process(name).errorOutput).toContain('the module runs')
  const name = await cluster.leader()
  const leader = cluster.process(name)
  expect(await cluster.kill(name, 'SIGTERM')).toBe(0)
  const steps = () => leader.errorOutput.match(/leads no more|the module stops/g)?.slice(-2)
  await expect.poll(steps).toEqual(['leads no more', 'the module stops'])
})

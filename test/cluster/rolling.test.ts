import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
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

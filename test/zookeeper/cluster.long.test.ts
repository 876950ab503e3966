import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { Code } from '../../keeper/src/store/tree/types.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until } from '../harness/keeper-process.js'
import { Links } from '../harness/links.js'
import { create, createTtl, exists, Flag, get, multi, remove, set } from './client.js'
import { listenFlags, newClient, newFolder, newKeeper } from './servers.js'

const links = new Links()
let clusterFolder: string
let cluster: KeeperCluster

beforeAll(async () => {
  clusterFolder = await mkdtemp(join(tmpdir(), 'keeper-zookeeper-'))
  cluster = await KeeperCluster.begin(clusterFolder, 3, listenFlags, { links })
})
afterAll(async () => {
  await cluster.end()
  links.end()
  await rm(clusterFolder, { recursive: true })
})

test('a client that moves between members under writes never sees a zxid or a version go back', async () => {
  const leader = await cluster.leader()
  const writer = await newClient(cluster.process(leader))
  await writer.must(create('/counter'))
  links.shape(leader, await cluster.follower(), { delayMs: 100 })
  onTestFinished(() => links.heal())
  let isWriting = true
  const writing = (async () => {
    while (isWriting) await writer.must(set('/counter', 'x'))
  })()
  let mover = await newClient(cluster.process(leader))
  const seen = []
  for (let move = 0; move < 18; move++) {
    const resume = move % 2 === 0 ? mover : { zxid: mover.zxid }
    mover = await newClient(cluster.process(cluster.names[move % 3] as string), resume)
    const { zxid, body } = await mover.ask(exists('/counter'))
    seen.push({ zxid, version: body.stat().version })
  }
  isWriting = false
  await writing
  for (const field of ['zxid', 'version'] as const) {
    const values = seen.map((one) => one[field])
    expect(values).toEqual([...values].sort((a, b) => a - b))
    expect(new Set(values).size).toBeGreaterThan(3)
  }
})

test('kill -9 of the leader between pipelined writes never applies a later one alone', async () => {
  for (let round = 0; round < 2; round++) {
    const leader = await cluster.leader()
    let isKilled = false
    const clients = await Promise.all(cluster.names.map((name) => newClient(cluster.process(name))))
    const writers = clients.map((client, at) => ({ client, root: `/${round}-${at}`, acknowledged: 0 }))
    const writing = writers.map(async (writer) => {
      await writer.client.must(create(writer.root))
      const answers = []
      for (let count = 0; !isKilled; count++) {
        const answer = writer.client.must(create(`${writer.root}/${count}`))
        answers.push(answer.then(() => writer.acknowledged++).catch(() => {}))
        await sleep(1)
      }
      await Promise.all(answers)
    })
    await until('writes', () => writers.every(({ acknowledged }) => acknowledged > 30))
    await cluster.kill(leader, 'SIGKILL')
    await cluster.leader()
    const survivor = cluster.names.find((name) => name !== leader) as string
    isKilled = true
    await Promise.all(writing)
    for (const { client, root, acknowledged } of writers) {
      const back = await newClient(cluster.process(survivor), client)
      expect(back.session).toBe(client.session)
      const numbers = (await back.names(root)).map(Number).sort((a, b) => a - b)
      expect(numbers).toEqual(numbers.map((_, at) => at))
      expect(numbers.length).toBeGreaterThanOrEqual(acknowledged)
    }
    await cluster.start(leader)
  }
})

test('a restart keeps sessions; a restored snapshot has the tree, ends them, and takes clients that saw more', async () => {
  const folder = await newFolder()
  const first = await newKeeper(join(folder, 'old'))
  const before = await newClient(first)
  await before.codes(create('/kept', 'saved'), create('/lock', '', Flag.ephemeral))
  const file = join(folder, 'file.snapshot')
  expect((await keeperCommand(['snapshot', 'save', file, '--endpoints', first.endpoint])).code).toBe(0)
  await before.must(create('/late'))
  await first.kill('SIGKILL')
  const second = await newKeeper(join(folder, 'old'))
  expect(await (await newClient(second, before)).names('/')).toEqual(['kept', 'late', 'lock', 'zookeeper'])
  const { stdout } = await keeperCommand(['status', '--endpoints', second.endpoint])
  expect(stdout).toMatch(/zookeeper · 1 sessions? · 7 nodes/)

  await keeperCommand(['snapshot', 'restore', file, '--data-dir', join(folder, 'new'), '--name', 'n1'])
  const restored = await newKeeper(join(folder, 'new'))
  expect((await newClient(restored, before)).session).toBe(0n)
  const after = await newClient(restored, { zxid: before.zxid })
  expect(await after.names('/')).toEqual(['kept', 'zookeeper'])
  expect((await after.must(get('/kept'))).text()).toBe('saved')
})

test('the leader reaps containers and TTL nodes, and a node may have 100,000 children', async () => {
  const zk = await newClient(await newKeeper(await newFolder()))
  await zk.codes(create('/unused', '', Flag.container), create('/used', '', Flag.container), create('/used/x'))
  await zk.codes(remove('/used/x'), createTtl('/short', 1), createTtl('/long', 600_000), create('/wide'))
  const thousand = multi(...Array.from({ length: 1_000 }, () => create('/wide/child-', '', Flag.sequential)))
  await zk.codes(...Array.from({ length: 100 }, () => thousand))
  const names = await zk.names('/wide')
  expect([names.length, names.at(-1)]).toEqual([100_000, 'child-0000099999'])
  expect(await zk.codes(remove('/wide'))).toEqual([Code.notEmpty])
  await expect.poll(() => zk.names('/')).toEqual(['long', 'unused', 'wide', 'zookeeper'])
})

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { Links } from '../harness/links.js'
import { shortElections, shortTtlMs } from '../harness/short-timings.js'
import { create, exists, Flag, get, ping, sync } from './client.js'
import { listenFlags, newClient, newFolder } from './servers.js'

test('the holder of a lock at a member that is cut off hears of it before the lock is given away', async () => {
  const links = new Links()
  onTestFinished(() => links.end())
  const cluster = await KeeperCluster.begin(await newFolder(), 3, [...listenFlags, ...shortElections()], { links })
  onTestFinished(() => cluster.end())
  const othersOf = (name: string) => cluster.names.filter((other) => other !== name) as [string, string]
  for (const role of ['follower', 'leader'] as const) {
    const name = await cluster[role]()
    const rival = await newClient(cluster.process(othersOf(name)[0]))
    // The keeper raises it to its shortest session timeout.
    const holder = await newClient(cluster.process(name), { timeoutMs: shortTtlMs() })
    await holder.must(create(`/${role}`, '', Flag.ephemeral))
    expect(await rival.codes(sync, exists(`/${role}`, true))).toEqual([0, 0])
    const freed = new Promise<number>((resolve) => {
      rival.onEvent = () => resolve(performance.now())
    })
    links.shapeAround(name, othersOf(name), { stalled: true })
    let answeredAt = performance.now()
    while (await holder.codes(ping, get(`/${role}`)).catch(() => false)) {
      answeredAt = performance.now()
      await sleep(50)
    }
    const closedAt = performance.now()
    expect(await freed).toBeGreaterThan(closedAt)
    // The client's own timeout is early enough too, should the end of the connection never reach it.
    expect(await freed).toBeGreaterThan(answeredAt + (holder.timeoutMs * 2) / 3)
    links.heal()
    expect((await newClient(cluster.process(name), holder)).session).toBe(0n)
  }
})

/** The keepers of a released cluster are replaced one at a time, while clients of that release work. */

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Counting } from '../cluster/counting.js'
import { Holders, ttlMs } from './holders.js'
import { describeReleases, eventually, listWith, Site } from './site.js'

async function startWriters({ deployment, release }: Site): Promise<Counting> {
  const writers = await Counting.start(deployment.cluster.endpoints, 4, release.sdk)
  writers.pauseMs = 50
  onTestFinished(() => writers.end())
  return writers
}

async function restartAsNew(site: Site, name: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
  await site.deployment.cluster.kill(name, signal)
  await site.deployment.cluster.start(name, { program: undefined })
}

const makeLeader = (site: Site, name: string): Promise<void> =>
  vi.waitFor(async () => {
    await site.run('leader transfer', name)
    expect(await site.deployment.cluster.leader()).toBe(name)
  }, eventually)

describeReleases((release, built) => {
  test('an upgrade that is slower than a TTL, leader last, loses no lease, session, slot or write', async () => {
    const site = await Site.begin(built(), 3, 'released')
    const { deployment } = site
    const { cluster } = deployment
    const holders = new Holders(site)
    onTestFinished(() => holders.stop())
    if (!release.isConfigOnly) {
      await site.startAgent()
      await holders.holdSlotAndLock()
      await holders.holdZooKeeperSession()
    }
    await holders.holdLeases(8)
    const writers = await startWriters(site)
    const pids = deployment.pids()

    const last = await cluster.leader()
    for (const name of cluster.names.filter((one) => one !== last)) {
      await restartAsNew(site, name)
      await writers.allGoOn()
    }
    // The released keeper leads the new ones for longer than a TTL. An election starts that time again.
    do {
      await makeLeader(site, last)
      await sleep(1.2 * ttlMs)
    } while ((await cluster.leader()) !== last)
    await restartAsNew(site, last)
    // Anything whose renewals do not reach the new leader expires in this time.
    await sleep(ttlMs)
    await holders.stop()
    await writers.allGoOn()

    expect([...holders.losses, ...writers.wrong]).toEqual([])
    expect(await writers.keepers[0]?.kv.range({ prefix: 'leased/' })).toMatchObject({ count: 8 })
    expect(await site.run('events --kind left --output json'), 'sessions that ended').toBe('')
    expect(deployment.pids(), 'processes of the agent').toEqual(pids)
  })

  test('released and new keepers lead each other, and no call fails', async () => {
    const site = await Site.begin(built(), 3, 'released')
    const { cluster } = site.deployment
    const writers = await startWriters(site)
    const publish = async (word: string): Promise<void> => {
      await site.publish({ 'shop/common.json': JSON.stringify(listWith(word)) })
      for (const endpoint of cluster.endpoints)
        expect(JSON.parse(await site.run('get shop/common --endpoints', endpoint))).toEqual(listWith(word))
      await writers.allGoOn()
    }
    await publish('released')
    for (const name of cluster.names) {
      await makeLeader(site, name)
      await writers.allGoOn()
      await restartAsNew(site, name)
      await makeLeader(site, name)
      await publish(name)
    }
    await restartAsNew(site, await cluster.leader(), 'SIGKILL')
    await publish('new')
    for (const [at, word] of ['n3', 'n2', 'n1', 'released'].entries())
      expect(await site.run(`get shop/common --revision ~${at + 1} --path /30000`)).toBe(`"${word}"\n`)
    expect(writers.wrong).toEqual([])
  })
})

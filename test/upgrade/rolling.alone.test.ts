/** The keepers of a released cluster are replaced one at a time, while clients of that release work. */

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Counting } from '../cluster/counting.js'
import { until } from '../harness/keeper-process.js'
import { shortElections } from '../harness/short-timings.js'
import { writeTree } from '../harness/tree.js'
import { Holders, ttlMs } from './holders.js'
import { describeReleases, eventually, listWith, Site } from './site.js'

const writerCount = 3
const leaseCount = 4

async function startWriters({ deployment, release }: Site): Promise<Counting> {
  const writers = await Counting.start(deployment.cluster.endpoints, writerCount, release.sdk)
  writers.pauseMs = 100
  onTestFinished(() => writers.end())
  return writers
}

const makeLeader = ({ deployment: { client, cluster } }: Site, name: string): Promise<void> =>
  vi.waitFor(async () => {
    await client.call('members', 'TransferLeadership', { to: name })
    expect(await cluster.leader()).toBe(name)
  }, eventually)

async function hasRollout({ deployment }: Site): Promise<boolean> {
  const { rollouts } = await deployment.client.call('rollouts', 'List', {})
  return rollouts.some(({ state }) => state === 'running')
}

describeReleases((_release, built) => {
  test('an upgrade in which released and new keepers lead each other loses no lease, session, slot or write', async () => {
    const site = await Site.begin(built(), 3, 'released', shortElections())
    const { deployment } = site
    const { cluster } = deployment
    const holders = new Holders(site)
    onTestFinished(() => holders.stop())
    await site.startAgent()
    await holders.holdSlotAndLock()
    await holders.holdZooKeeperSession()
    await holders.holdLeases(leaseCount)
    const writers = await startWriters(site)
    const pids = deployment.pids()
    const published = []
    const endOfRollouts = () => until('the end of all rollouts', async () => !(await hasRollout(site)))
    /** Publishes a large value, and reads it at each keeper. */
    const publish = async (word) => {
      // The value goes to the agent's process by a rollout, and would be parked behind the one before.
      await endOfRollouts()
      await site.run(
        'apply',
        await writeTree(site.path('config'), { 'shop/common.json': JSON.stringify(listWith(word)) }),
      )
      published.unshift(word)
      await endOfRollouts()
      for (const endpoint of cluster.endpoints)
        expect(await site.runNew('get shop/common --endpoints', endpoint).then(JSON.parse)).toEqual(listWith(word))
      await writers.allGoOn()
    }
    await publish('a released keeper leads')

    const first = await cluster.leader()
    const [second, last] = cluster.names.filter((name) => name !== first)
    await site.restartAsNew(first)
    await makeLeader(site, first)
    await publish('a new keeper leads released ones')
    await site.restartAsNew(second)

    // The released keeper leads the new ones for longer than a TTL. An election starts that time again.
    do {
      await makeLeader(site, last)
      await Promise.all([publish('a released keeper leads new ones'), sleep(1.2 * ttlMs)])
    } while ((await cluster.leader()) !== last)
    await site.restartAsNew(last)
    // Anything whose renewals do not reach the new leader expires in this time.
    await sleep(ttlMs)
    await holders.stop()
    expect(holders.losses).toEqual([])
    expect(await writers.keepers[0].kv.range({ prefix: 'leased/' })).toMatchObject({ count: leaseCount })
    expect(await site.runNew('events --kind left --output json'), 'sessions that ended').toBe('')
    expect(deployment.pids(), 'processes of the agent').toEqual(pids)

    await site.restartAsNew(await cluster.leader(), 'SIGKILL')
    await writers.allGoOn()
    for (const [age, word] of [...new Set(published)].entries()) {
      const revision = age === 0 ? [] : ['--revision', `~${age}`]
      expect(await site.runNew('get shop/common --path /100', ...revision)).toBe(`"${word}"\n`)
    }
    expect(writers.wrong).toEqual([])
  })
})

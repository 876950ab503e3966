/** Keepers, agents, SDKs and command lines from before the previous release lose nothing, and learn the next step. */

import { rm } from 'node:fs/promises'
import { expect, onTestFinished, test } from 'vitest'
import { parseHostPort } from '../../keeper/src/base/address.js'
import { startKeeper } from '../../keeper/src/main.js'
import { putAt, valueAt } from '../harness/asking.js'
import { keeperCommand } from '../harness/command-line.js'
import { buildRelease, newestRelease, olderReleases, releaseOf } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, eventually, expectEqualStates, longTtlMs, outputOf, Site } from './site.js'

const twoWays = /upgrade to 0\.14\.0 first, or stop all keepers and upgrade them together/
const anyPort = { host: '127.0.0.1', port: 0 }

async function check({ deployment }: Site): Promise<string> {
  const { code, stdout, stderr } = await keeperCommand([
    'upgrade',
    'check',
    '--endpoints',
    deployment.cluster.endpoints[0],
  ])
  return `${code} ${stdout}${stderr}`
}

/** Three keepers of a release. Only its stored version tells a member from one of the previous release. */
async function threeOf(built): Promise<Site> {
  const site = await Site.begin(built, 3, 'released')
  const versions = async () => (await site.run('member list')).match(/ 0\.\d+\.0\b/g)
  await expect.poll(versions, eventually).toHaveLength(3)
  return site
}

/** Starts a keeper of this tree in place of a stopped member, without a wait until it is ready. */
async function startInPlaceOf({ deployment: { cluster } }: Site, name: string) {
  const keeper = await startKeeper({
    name,
    dataDir: cluster.dataDirOf(name),
    initialCluster: cluster.names.map((one) => ({ name: one, peer: cluster.peerOf(one) })),
    listenPeer: parseHostPort(cluster.peerOf(name)),
    listenClient: anyPort,
    listenHttp: anyPort,
  })
  onTestFinished(() => keeper.close())
  const readiness = async () => (await fetch(`http://${keeper.addresses.http}/readyz`)).text()
  return { keeper, readiness }
}

describeReleases((_release, built) => {
  test('a new keeper among its keepers serves nothing, disturbs nobody, and can go back', async () => {
    const site = await threeOf(built())
    const { cluster } = site.deployment
    const [first, second] = cluster.endpoints
    await putAt(first, 'before', 'kept')
    expect(await check(site)).toMatch(/^1 .*0\.14\.0 first.*stop all keepers/s)
    await cluster.kill('n1', 'SIGKILL')
    const { keeper, readiness } = await startInPlaceOf(site, 'n1')
    await expect.poll(readiness, eventually).toMatch(twoWays)
    await expect(keeper.member.linearizableRead()).rejects.toThrow(twoWays)
    const { stdout, stderr } = await keeperCommand(['status', '--endpoints', keeper.addresses.client])
    expect(`${stdout}${stderr}`.replace(/\s+/g, ' ')).toMatch(twoWays)
    // Only the leader is sure to connect to it.
    const logs = () => ['n2', 'n3'].map((name) => cluster.process(name).errorOutput).join('')
    await expect.poll(logs, eventually).toMatch(twoWays)
    await putAt(second, 'meanwhile', 'written')
    await keeper.close()

    await cluster.start('n1')
    expect([await valueAt(first, 'before'), await valueAt(first, 'meanwhile')]).toEqual(['kept', 'written'])
  })

  test('its keeper among new ones is refused with the next step, and catches up once it is upgraded', async () => {
    const site = await threeOf(built())
    const { cluster } = site.deployment
    const [first, , last] = cluster.endpoints
    await putAt(first, 'before', 'kept')
    await Promise.all(['n1', 'n2'].map((name) => site.restartAsNew(name, 'SIGKILL')))
    await putAt(first, 'meanwhile', 'written')
    await expect.poll(() => cluster.process('n1').errorOutput, eventually).toMatch(/upgrade n3 to /)
    expect(cluster.process('n3').errorOutput).toMatch(/upgrade/)
    await expect.poll(() => check(site), eventually).toMatch(/^1 absent · n3 /)
    expect((await site.deployment.keeper('kv', 'put', 'lost', 'x', '--endpoints', last)).code).not.toBe(0)

    const logged = cluster
      .process('n1')
      .errorOutput.split('\n')
      .filter((line) => /a peer was refused/.test(line) && /upgrade n3/.test(line))
    expect(logged.length).toBeLessThan(3)

    await site.restartAsNew('n3', 'SIGKILL')
    expect([await valueAt(last, 'before'), await valueAt(last, 'meanwhile')]).toEqual(['kept', 'written'])
    await expectEqualStates(site)
  })
}, olderReleases)

describeReleases(
  (release, built) => {
    const isPrevious = release === newestRelease
    test(`a new keeper with an empty folder ${isPrevious ? 'joins' : 'does not harm'} its keepers`, async () => {
      const site = await threeOf(built())
      const { cluster } = site.deployment
      const [, second] = cluster.endpoints
      await putAt(second, 'before', 'kept')
      await cluster.kill('n1', 'SIGKILL')
      await rm(cluster.dataDirOf('n1'), { recursive: true })
      const { keeper, readiness } = await startInPlaceOf(site, 'n1')
      await expect.poll(readiness, eventually).toMatch(isPrevious ? /^ok|^ready/ : twoWays)
      await putAt(second, 'meanwhile', 'written')
      expect(keeper.member.store.clusterVersion()).toBe(release.clusterVersion)
    })
  },
  [releaseOf('0.13.0'), newestRelease],
)

describeReleases(
  (_release, built) => {
    test('its SDK keeps its slot and gets configs, and its calls and its command line learn the next step', async () => {
      const site = await Site.begin(built(), 1, 'released')
      await site.publish({ 'shop/till.yaml': 'limit: 1', '_keeper/roles/shop/till.yaml': 'slots: 1' })
      const keeper = await site.join('till-1')
      const till = await keeper.config('shop/till')
      const seen = []
      keeper.run({ needsSlot: true, start: () => void seen.push('start'), stop: () => void seen.push('stop') })
      await expect.poll(() => seen, eventually).toEqual(['start'])
      await site.restartAsNew('n1')

      const apply = async (text) =>
        site.runNew('apply', await writeTree(site.path('config'), { 'shop/till.yaml': text }))
      await apply('limit: 2')
      await expect.poll(() => till.value, eventually).toEqual({ limit: 2 })
      const schema = JSON.stringify({ properties: { limit: { type: 'integer', format: 'int64' } } })
      await writeTree(site.path('config'), { 'shop/till.schema.json': schema })
      const config = await writeTree(site.path('config'), { 'shop/till.yaml': 'limit: 9007199254740993' })
      expect(await keeperCommand(['apply', config, '--wait'], site.deployment.env)).toMatchObject({
        code: 5,
        stderr: expect.stringMatching(/went back: .*till-1 refused .*would round: upgrade/),
      })
      await expect(keeper.lock('ledger')).rejects.toThrow(/upgrade this SDK or agent to 0\.14\.0/)
      const tills = await keeper.discover('shop/till')
      await expect.poll(() => tills.pick('key')?.name, eventually).toBe('till-1')
      expect((await site.deployment.keeper('instances')).stderr).toMatch(/upgrade it to 0\.14\.0/)
      expect(await check(site)).toMatch('1 too old · SDK 0.1.0 or 0.2.0, whose calls are refused: shop/till/till-1')
      expect([seen, till.value]).toEqual([['start'], { limit: 2 }])
    })
  },
  [releaseOf('0.2.0')],
)

describeReleases(
  (release, built) => {
    const isRefused = release.version !== '0.13.0'
    test(`its agent keeps its process, and ${isRefused ? 'gets no' : 'follows'} orders`, async () => {
      const site = await Site.begin(built(), 1, 'released')
      const { deployment } = site
      const role = { deploy: { command: ['sleep', '600'] } }
      await deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) })
      outputOf(await deployment.apply({ db: role }))
      await deployment.until('shop/db')
      const pids = deployment.pids('db-0')
      await site.restartAsNew('n1')

      await expect.poll(() => check(site), eventually).toMatch(`1 too old · agent ${release.version}`)
      outputOf(await deployment.apply({ web: role }))
      await deployment.until('shop/web', ({ up, reason }) =>
        isRefused ? /must be upgraded to 0\.14\.0/.test(reason) : up,
      )
      if (isRefused) await expect.poll(() => deployment.said, eventually).toMatch(/upgrade.* to 0\.14\.0/)
      expect(deployment.pids('db-0')).toEqual(pids)
    })
  },
  olderReleases.filter(({ isConfigOnly }) => !isConfigOnly),
)

describeReleases((_release, built) => {
  test('before the upgrade, the check names the old SDKs at its keepers, and is no backup', async () => {
    const site = await Site.begin(built(), 1, 'released')
    await site.join('till-1')
    expect(await check(site)).toMatch(/^0 all keepers are up/)
    const { sdk } = await buildRelease(releaseOf('0.13.0'))
    const names = { cluster: 'shop', role: 'till', instance: 'till-2', labels: { long: 'x'.repeat(200) } }
    const old = await sdk.join({
      ...names,
      endpoints: site.deployment.cluster.endpoints,
      stateDir: false,
      profiling: false,
    })
    onTestFinished(() => old.leave())
    expect(await check(site)).toBe(
      '1 too old · SDK 0.12.0 or 0.13.0: shop/till/till-2 · upgrade them to 0.14.0 or later\n',
    )
    expect(JSON.parse(await site.runNew('status --output json')).lastBackupMs).toBe(0)
  })
})

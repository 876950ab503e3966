/** The command line refuses keepers before 0.14.0, and works with those of 0.14.0. */

import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { noCertificates } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { until } from '../harness/keeper-process.js'
import { buildRelease, releases } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { World } from '../sites/world.js'
import { describeReleases, outputOf, Site } from './site.js'

const named = (...versions: string[]) => releases.filter(({ version }) => versions.includes(version))
const ways = /Upgrade the cluster to 0\.14\.0 first.*or stop all keepers and upgrade them together.*E_UNSUPPORTED/
const refusal = (what: string) => ({ code: 1, stdout: '', stderr: expect.stringMatching(`${what}.*${ways.source}`) })

async function begin(...args: Parameters<typeof World.begin>): Promise<World> {
  const world = await World.begin(...args)
  onTestFinished(() => world.end())
  return world
}

/** Runs this tree's command line at the site `old`, with a token that may only write keys. */
async function asWriter(world: World, ...args: string[]) {
  const site = world.site('old')
  const lines = "- { who: 'token:ops*', may: [all] }\n- { who: 'token:ci', may: [write] }\n"
  await site.command(
    'apply',
    await writeTree(join(world.folder, 'access'), { '_keeper/access.yaml': lines }),
    '--source',
    'access',
  )
  return keeperCommand(args, { ...site.env, KEEPER_TOKEN: site.tokens.ci })
}

describeReleases(
  ({ version }, built) => {
    test('its keeper is refused before anything changes, and still gives a snapshot', async () => {
      const site = await Site.begin(built(), 1, 'released')
      const config = await writeTree(site.path('config'), { 'shop/till.yaml': 'limit: 1' })
      await site.run('apply', config)
      await writeTree(config, { 'shop/till.yaml': 'limit: 2' })
      const run = (...args: string[]) => keeperCommand(args, site.deployment.env)
      for (const args of [
        ['apply', config, '--only-revert'],
        ['kv', 'put', 'a', '1'],
        ['get', 'shop/till'],
        ['status'],
        ['events'],
      ])
        expect(await run(...args), args[0]).toMatchObject(refusal(`runs [^,]*${version}`))
      expect(JSON.parse(await site.run('get shop/till'))).toEqual({ limit: 1 })
      expect(await site.run('kv get a --prefix')).toBe('')
      expect(await run('snapshot', 'save', '--out', site.path('backup'))).toMatchObject({ code: 0, stderr: '' })
      expect(outputOf(await run('snapshot', 'status', site.path('backup')))).toContain('whole')
    })
  },
  named('0.1.0', '0.2.0', '0.12.0', '0.13.0'),
)

describeReleases(
  ({ version }, built) => {
    test.skipIf(noCertificates())('only its site is refused, and so is a token that may not read', async () => {
      const world = await begin({ a: {}, old: { program: built().program } })
      await world.write({ max: 1 })
      const line = expect.stringMatching(new RegExp(`^old .*runs ${version}.*${ways.source}`, 'm'))
      expect(await world.run(...world.applyAll)).toMatchObject({ code: 1, stdout: line })
      await expect(world.site('a').live()).rejects.toThrow('E_NOT_FOUND')
      outputOf(await world.run(...world.applyAll, '--skip', 'old'))
      const read = await world.run('get', 'push/room#/max', '--site', 'all')
      expect(read).toMatchObject({ code: 1, stdout: line })
      expect(read.stdout).toMatch(/^a +1$/m)
      expect(await asWriter(world, 'kv', 'put', 'a', '1')).toMatchObject(refusal(`runs ${version}`))
    })
  },
  named('0.12.0', '0.13.0'),
)

describeReleases((_release, built) => {
  test.skipIf(noCertificates())(
    'its keepers serve a token that may not read, and a status without a quorum',
    async () => {
      const world = await begin({ old: { program: built().program, members: 3 } })
      expect(await asWriter(world, 'kv', 'put', 'a', '1')).toMatchObject({ code: 0, stderr: '' })
      await Promise.all(['n2', 'n3'].map((name) => world.site('old').cluster.kill(name, 'SIGKILL')))
      await expect.poll(async () => (await world.run('status', '--site', 'old')).stdout).toContain('no-leader')
    },
  )

  test('its keeper is refused while another member is older', async () => {
    const site = await Site.begin(await buildRelease(named('0.13.0')[0]), 3, 'released')
    const { cluster } = site.deployment
    await site.run('kv put a 1')
    const upgrade = async (name: string) => {
      await cluster.kill(name, 'SIGTERM')
      await cluster.start(name, { program: built().program })
    }
    const get = () => keeperCommand(['kv', 'get', 'a', '--endpoints', cluster.process('n1').endpoint])
    await upgrade('n1')
    expect(await get()).toMatchObject(refusal('is in a cluster with an older member'))
    for (const name of ['n2', 'n3']) await upgrade(name)
    await until('the cluster version', async () => (await get()).stdout === '1\n')
  })
}, named('0.14.0'))

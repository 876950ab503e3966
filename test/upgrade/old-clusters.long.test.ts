/** Three keepers of each release become three of this tree, from their folders and from their snapshot. */

import { rm } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { valueAt } from '../harness/asking.js'
import { epochOfNow } from '../harness/keeper-cluster.js'
import { releases } from '../harness/older-keeper.js'
import { describeReleases, eventually, expectEqualStates, Site } from './site.js'

describeReleases((_release, built) => {
  test('three killed keepers come back whole, also while one is absent, and so does their snapshot', async () => {
    const site = await Site.begin(built(), 3, 'released')
    const { cluster } = site.deployment
    await site.publish({ 'shop/till.yaml': 'limit: 1' })
    const { kv } = await site.join('till-1')
    await Promise.all(Array.from({ length: 200 }, (_, at) => kv.put(`many/${at % 100}`, String(at))))
    await kv.delete({ prefix: 'many/1' })
    await site.runNew('snapshot save', site.path('snapshot'))
    await kv.put('last', 'acknowledged')
    await cluster.end()

    const startNew = (...names) => Promise.all(names.map((name) => cluster.start(name, { program: undefined })))
    const expectStored = async () => {
      expect(JSON.parse(await site.runNew('get shop/till'))).toEqual({ limit: 1 })
      expect((await site.runNew('kv get many/ --prefix --keys-only')).trim().split('\n')).toHaveLength(89)
    }
    await startNew('n1', 'n2')
    await expectStored()
    await site.runNew('kv put later written')
    await startNew('n3')
    await expectEqualStates(site)
    const [, , absent] = cluster.endpoints
    await expect.poll(() => valueAt(absent, 'last'), eventually).toBe('acknowledged')
    await site.leave()

    await cluster.end()
    const epoch = String(epochOfNow())
    for (const name of cluster.names) {
      const folder = cluster.dataDirOf(name)
      await rm(folder, { recursive: true })
      const member = ['--data-dir', folder, '--name', name, '--initial-cluster', cluster.founders, '--epoch', epoch]
      await site.runNew('snapshot restore', site.path('snapshot'), ...member)
    }
    await startNew(...cluster.names)
    await expectStored()
    await site.runNew('kv put later written')
    await expectEqualStates(site)
  })
}, releases)

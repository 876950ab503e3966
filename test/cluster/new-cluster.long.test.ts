import { expect, test, vi } from 'vitest'
import { silentLogger } from '../../keeper/src/base/logger.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { startKeeper } from '../../keeper/src/main.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { withFolder } from '../harness/keeper-process.js'

test('new keepers answer a request that needs a cluster version as soon as they are ready', () =>
  withFolder(async (folder) => {
    const cluster = await KeeperCluster.begin(folder)
    const clients = cluster.endpoints.map((endpoint) => new KeeperClient([endpoint]))
    try {
      const answers = clients.map((client) => client.call('deploy', 'Runs', {}))
      await expect(Promise.all(answers)).resolves.toHaveLength(3)
    } finally {
      for (const client of clients) client.close()
      await cluster.end()
    }
  }))

test('a keeper whose cluster gets no version says so, and becomes ready all the same', () =>
  withFolder(async (folder) => {
    const anywhere = { host: '127.0.0.1', port: 0 }
    const listen = { listenClient: anywhere, listenPeer: anywhere, listenHttp: anywhere }
    const keeper = await startKeeper({ name: 'n1', dataDir: folder, ...listen, logger: silentLogger })
    vi.spyOn(keeper.member.store, 'clusterVersion').mockReturnValue(0)
    try {
      const readyz = () => fetch(`http://${keeper.addresses.http}/readyz`)
      expect(await (await readyz()).text()).toContain('no version yet')
      await keeper.ready()
      expect((await readyz()).status).toBe(200)
    } finally {
      await keeper.close()
    }
  }))

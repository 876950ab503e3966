import { expect, test } from 'vitest'
import { CLUSTER_VERSION } from '../../keeper/src/base/cluster-versions.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { startKeeper } from '../../keeper/src/main.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { withFolder } from '../harness/keeper-process.js'

test('new keepers have their cluster version and their addresses as soon as they are ready', () =>
  withFolder(async (folder) => {
    const cluster = await KeeperCluster.begin(folder)
    const clients = cluster.endpoints.map((endpoint) => new KeeperClient([endpoint]))
    try {
      const { members } = await clients[0].call('members', 'List', {})
      expect(members.flatMap((member) => member.clients).sort()).toEqual(cluster.endpoints.toSorted())
      const answers = clients.map((client) => client.call('cluster', 'Status', {}))
      await expect(Promise.all(answers)).resolves.toMatchObject(Array(3).fill({ clusterVersion: CLUSTER_VERSION }))
    } finally {
      for (const client of clients) client.close()
      await cluster.end()
    }
  }))

test('the first read of a single new keeper has its cluster version, so no change goes unwatched', () =>
  withFolder(async (dataDir) => {
    const anyPort = { host: '127.0.0.1', port: 0 }
    const keeper = await startKeeper({
      name: 'n1',
      dataDir,
      listenClient: anyPort,
      listenPeer: anyPort,
      listenHttp: anyPort,
    })
    try {
      await keeper.member.linearizableRead()
      expect(keeper.member.store.clusterVersion()).toBe(CLUSTER_VERSION)
    } finally {
      await keeper.close()
    }
  }))

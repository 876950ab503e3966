/** Publishes the config of `clients/room.ts` at each kind of server. */

import { once } from 'node:events'
import type { ClientHttp2Session } from 'node:http2'
import { KeeperClient } from '../../../keeper/src/client/client.js'
import { dial } from '../clients/grpc-stream.js'
import { callEtcd } from '../clients/lean-etcd.js'
import { authorityOf } from '../clients/line.js'
import { configName, configPath, roomValue } from '../clients/room.js'
import { noNode, ZooKeeperClient, ZooKeeperError } from '../clients/zookeeper.js'
import type { Blueprint } from './cluster.js'

export interface Publisher {
  /** Publishes version `seq` with about `bytes`. */
  publish(seq: number, bytes: number): Promise<void>
  /** The Unix milliseconds of the newest version's commit, where the server tells them. */
  committedAt?(): Promise<number>
  close(): void
}

export async function publisherOf(blueprint: Blueprint): Promise<Publisher> {
  const { name, kind, endpoints } = blueprint
  const ca = authorityOf(blueprint)
  if (name === 'floor') return floorPublisher(await Promise.all(endpoints.map((endpoint) => dial(endpoint, ca))))
  if (kind === 'etcd') return etcdPublisher(await dial(endpoints[0] as string, ca))
  if (kind === 'zookeeper') return zooKeeperPublisher(new ZooKeeperClient(endpoints, { ca }))
  return keeperPublisher(
    new KeeperClient(endpoints, { tls: blueprint.ca ? { ca: blueprint.ca } : undefined, takesAnyRelease: true }),
  )
}

const keeperPublisher = (client: KeeperClient): Publisher => ({
  async publish(seq, bytes) {
    const stream = await client.stream('configs', 'Apply')
    await stream.write({ header: { source: 'bench', author: 'bench', reason: `update ${seq}` } })
    await stream.write({ file: { path: `${configName}.json`, bytes: roomValue(seq, bytes), last: true } })
    stream.end()
    for await (const answer of stream) {
      if (answer.result && !answer.result.ok) throw new Error(answer.result.status?.message ?? 'refused')
    }
  },
  async committedAt() {
    const { entries } = await client.call('configs', 'History', { name: configName, limit: 1 })
    return Number(entries[0]?.wallMs)
  },
  close: () => client.close(),
})

const etcdPublisher = (connection: ClientHttp2Session): Publisher => ({
  async publish(seq, bytes) {
    await callEtcd(connection, 'KV/Put', { key: Buffer.from(configName), value: roomValue(seq, bytes) }).answer
  },
  close: () => connection.close(),
})

const zooKeeperPublisher = (client: ZooKeeperClient): Publisher => ({
  async publish(seq, bytes) {
    await client.opened()
    const value = roomValue(seq, bytes)
    await client.setData(configPath, value).catch((error) => {
      if (!(error instanceof ZooKeeperError && error.code === noNode)) throw error
      return client.create(configPath, value)
    })
  },
  close: () => void client.close(),
})

const floorPublisher = (connections: readonly ClientHttp2Session[]): Publisher => ({
  async publish(seq, bytes) {
    const requests = connections.map((one) => one.request({ ':method': 'POST' }).end(roomValue(seq, bytes)).resume())
    await Promise.all(requests.map((request) => once(request, 'response')))
  },
  close() {
    for (const connection of connections) connection.close()
  },
})

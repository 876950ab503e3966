/** Sessions of lean clients. They do the least that a join needs, and they never time out. */

import type { ClientHttp2Session } from 'node:http2'
import { dial } from '../clients/grpc-stream.js'
import { callEtcd, type EtcdCall } from '../clients/lean-etcd.js'
import { joinLean } from '../clients/lean-keeper.js'
import { authorityOf } from '../clients/line.js'
import { configName, configPath, ttlMs } from '../clients/room.js'
import { ZooKeeperClient } from '../clients/zookeeper.js'
import type { Counts, CrowdSpec, Sessions } from './messages.js'

type Target = Pick<CrowdSpec, 'endpoints' | 'ca'>

const record = Buffer.from(JSON.stringify({ cluster: 'push', role: 'room', address: '10.0.0.1:9000' }))

const endpointOf = ({ endpoints }: Target, index: number): string => endpoints[index % endpoints.length] as string

export function zooKeeperSessions(target: Target, counts: Counts): Sessions {
  const options = { ca: authorityOf(target), sessionTimeoutMs: ttlMs, connectTimeoutMs: 2 ** 30 }
  return {
    async join(index) {
      counts.connections++
      counts.hellos++
      const client = new ZooKeeperClient([endpointOf(target, index)], options)
      await client.opened()
      await Promise.all([client.create(`/room-${index}`, record, 'ephemeral'), client.getData(configPath, 'watch')])
    },
  }
}

/** Renews on one stream. etcd ends it when a renewal fails, and the next renewal opens another. */
function keepAlive(connection: ClientHttp2Session, id: unknown): void {
  let renewal: EtcdCall | undefined
  setInterval(() => {
    if (connection.closed || connection.destroyed || renewal?.sendAgain()) return
    renewal = callEtcd(connection, 'Lease/LeaseKeepAlive', { id })
    renewal.answer.catch(() => {})
  }, ttlMs / 3)
}

export function etcdSessions(target: Target, counts: Counts): Sessions {
  const [ca, key] = [authorityOf(target), Buffer.from(configName)]
  return {
    async join(index) {
      counts.connections++
      counts.hellos++
      const connection = await dial(endpointOf(target, index), ca)
      const { id } = await callEtcd(connection, 'Lease/LeaseGrant', { ttl: ttlMs / 1_000 }).answer
      keepAlive(connection, id)
      const own = { key: Buffer.from(`room-${index}`), value: record, lease: id }
      const calls = [
        callEtcd(connection, 'KV/Put', own),
        callEtcd(connection, 'KV/Range', { key }),
        callEtcd(connection, 'Watch/Watch', { createRequest: { key } }),
      ]
      await Promise.all(calls.map(({ answer }) => answer))
    },
  }
}

export function leanKeeperSessions(target: Target, counts: Counts): Sessions {
  const ca = authorityOf(target)
  return {
    async join(index) {
      counts.connections++
      counts.hellos++
      const connection = await dial(endpointOf(target, index), ca)
      await joinLean(connection, index)
      connection.on('close', () => counts.lost++)
    },
  }
}

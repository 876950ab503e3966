/** Sessions of ZooKeeper and etcd. They do the least that a join needs, and they never time out. */

import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { type ClientHttp2Session, connect as connectHttp2 } from 'node:http2'
import { join } from 'node:path'
import { loadSync, type ServiceDefinition } from '@grpc/proto-loader'
import { trusting } from '../clients/line.js'
import { ZooKeeperClient } from '../clients/zookeeper.js'
import { type Counts, type CrowdSpec, configName, type Sessions } from './messages.js'

type Target = Pick<CrowdSpec, 'endpoints' | 'ca'>

const ttlMs = 15_000
const record = Buffer.from(JSON.stringify({ cluster: 'push', role: 'room', address: '10.0.0.1:9000' }))
const configPath = `/${configName.replace('/', '-')}`

const authority = ({ ca }: Target): Buffer | undefined => (ca === undefined ? undefined : readFileSync(ca))
const endpointOf = ({ endpoints }: Target, index: number): string => endpoints[index % endpoints.length] as string

export function zooKeeperSessions(target: Target, counts: Counts): Sessions {
  const options = { ca: authority(target), sessionTimeoutMs: ttlMs, connectTimeoutMs: 2 ** 30 }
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

export async function publishToZooKeeper(target: Target, value: Buffer): Promise<void> {
  const client = new ZooKeeperClient(target.endpoints, { ca: authority(target) })
  await client.opened()
  await client.create(configPath, value).finally(() => client.close())
}

const etcd = loadSync(join(import.meta.dirname, '../push/etcd.proto'), { longs: String })

/** Calls `SERVICE/METHOD`. `answer` resolves with the first message, and `sendAgain` repeats the request if the stream is still open. */
function call(
  connection: ClientHttp2Session,
  name: string,
  request: object,
): { answer: Promise<Record<string, unknown>>; sendAgain(): boolean } {
  const [service, methodName] = name.split('/') as [string, string]
  const method = (etcd[`etcdserverpb.${service}`] as ServiceDefinition)[methodName] as ServiceDefinition[string]
  const headers = { ':method': 'POST', ':path': method.path, 'content-type': 'application/grpc', te: 'trailers' }
  const stream = connection.request(headers)
  const framed = Buffer.concat([Buffer.alloc(5), method.requestSerialize(request)])
  framed.writeUInt32BE(framed.length - 5, 1)
  if (method.requestStream) stream.write(framed)
  else stream.end(framed)
  const answer = new Promise<Record<string, unknown>>((resolve, reject) => {
    let bytes = Buffer.alloc(0)
    const take = (chunk: Buffer): void => {
      bytes = Buffer.concat([bytes, chunk])
      if (bytes.length < 5 || bytes.length < 5 + bytes.readUInt32BE(1)) return
      stream.off('data', take).resume()
      resolve(method.responseDeserialize(bytes.subarray(5, 5 + bytes.readUInt32BE(1))) as Record<string, unknown>)
    }
    stream.on('data', take).on('error', reject)
    stream.on('close', () => reject(new Error(`etcd did not answer ${name}`)))
  })
  const sendAgain = (): boolean => {
    const isOpen = stream.readable && stream.writable
    if (isOpen) stream.write(framed)
    return isOpen
  }
  return { answer, sendAgain }
}

async function dialEtcd(endpoint: string, ca: Buffer | undefined): Promise<ClientHttp2Session> {
  const connection = connectHttp2(`${ca ? 'https' : 'http'}://${endpoint}`, ca && { secureContext: trusting(ca) }).on(
    'error',
    () => {},
  )
  await once(connection, 'connect')
  return connection
}

/** Renews on one stream. etcd ends it when a renewal fails, and the next renewal opens another. */
function keepAlive(connection: ClientHttp2Session, id: unknown): void {
  let renewal: ReturnType<typeof call> | undefined
  setInterval(() => {
    if (connection.closed || connection.destroyed || renewal?.sendAgain()) return
    renewal = call(connection, 'Lease/LeaseKeepAlive', { id })
    renewal.answer.catch(() => {})
  }, ttlMs / 3)
}

export function etcdSessions(target: Target, counts: Counts): Sessions {
  const [ca, key] = [authority(target), Buffer.from(configName)]
  return {
    async join(index) {
      counts.connections++
      counts.hellos++
      const connection = await dialEtcd(endpointOf(target, index), ca)
      const { id } = await call(connection, 'Lease/LeaseGrant', { ttl: ttlMs / 1_000 }).answer
      keepAlive(connection, id)
      const own = { key: Buffer.from(`room-${index}`), value: record, lease: id }
      const calls = [
        call(connection, 'KV/Put', own),
        call(connection, 'KV/Range', { key }),
        call(connection, 'Watch/Watch', { createRequest: { key } }),
      ]
      await Promise.all(calls.map(({ answer }) => answer))
    },
  }
}

export async function publishToEtcd(target: Target, value: Buffer): Promise<void> {
  const connection = await dialEtcd(endpointOf(target, 0), authority(target))
  await call(connection, 'KV/Put', { key: Buffer.from(configName), value }).answer.finally(() => connection.close())
}

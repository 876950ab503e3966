// One process full of sessions, for the push bench: joins them, notes when each hears of each update.
import type { ClientHttp2Session } from 'node:http2'
import { join } from 'node:path'
import { dial } from '../clients/grpc-stream.js'
import { callEtcd } from '../clients/lean-etcd.js'
import { joinLean } from '../clients/lean-keeper.js'
import { authorityOf } from '../clients/line.js'
import { configName, configPath, seqOf, ttlMs } from '../clients/room.js'
import { ZooKeeperClient } from '../clients/zookeeper.js'

export type LoadKind = 'keeper' | 'keeper-types' | 'lean' | 'etcd' | 'etcd-ack' | 'zookeeper'

/** `count` asks how many sessions are done with an update. */
export type ToLoad = { do: 'report' } | { do: 'end' } | { do: 'count'; seq: number }

export type FromLoad =
  | { kind: 'joined' }
  | { kind: 'counted'; done: number }
  /** Milliseconds since the Unix epoch at which each session's callback ran, by update. */
  /** `lost`: how often a session lost its server; `away`: sessions that have none now. */
  | { kind: 'heard'; times: Record<number, number[]>; lost: number; away: number }

const [kind, endpoint = '', first = '0', count = '0', ca = '', tree = ''] = process.argv.slice(2) as [
  LoadKind,
  ...string[],
]
const isKeeper = kind === 'keeper' || kind === 'keeper-types'
const authority = authorityOf({ ca: ca || undefined })
const times: Record<number, number[]> = {}
const away = new Set<number>()
let lost = 0
/** Acks that etcd has not answered yet. */
let openAcks = 0
const now = () => performance.timeOrigin + performance.now()

function heard(seq: number): void {
  const all = times[seq] ?? []
  times[seq] = all
  all.push(now())
}

function lose(index: number): void {
  lost++
  away.add(index)
}

/** What the Go SDK reports of a struct that has the two keys of the config, and 48 more fields. */
const fields = ['payload', 'seq', ...Array.from({ length: 48 }, (_, at) => `field_${at}`)].map((key) => ({
  keys: [key],
  node: 1,
}))
const types = [{ name: configName, types: [{ nodes: [{ kind: 'TYPE_KIND_STRUCT' as const, fields }, {}] }] }]

type Sdk = typeof import('../../../sdk/dist/join.js') & typeof import('../../../sdk/dist/keeper.js')

const modules = isKeeper ? ['join', 'keeper'].map((name) => import(join(tree, 'sdk/dist', `${name}.js`))) : []
const sdk: Sdk = Object.assign({}, ...(await Promise.all(modules)))

async function joinKeeper(index: number): Promise<void> {
  const parts = await sdk.joinOverGrpc({
    cluster: 'push',
    role: 'room',
    instance: `room-${index}`,
    endpoints: [endpoint],
    stateDir: false,
    logger: { info() {}, warn() {} },
    ...(ca && { tls: { ca } }),
  })
  const keeper = new sdk.Keeper(parts)
  keeper.onConnection(({ state }) => {
    if (state === 'live') away.delete(index)
    else if (!away.has(index)) lose(index)
  })
  const config = await keeper.config(configName)
  if (kind === 'keeper-types') parts.client.session.send({ subscribe: { types } })
  config.onUpdate((value) => heard((value as { seq: number }).seq))
}

async function joinZooKeeper(): Promise<void> {
  const client = new ZooKeeperClient([endpoint], { ca: authority, sessionTimeoutMs: ttlMs })
  await client.opened()
  // This member may not have the node yet.
  await client.sync(configPath)
  await client.follow(configPath, (value) => heard(seqOf(value)))
}

async function joinWithoutSdk(index: number): Promise<void> {
  if (kind === 'zookeeper') return joinZooKeeper()
  const connection = await dial(endpoint, authority)
  connection.on('close', () => lose(index))
  if (kind === 'lean') return joinLean(connection, index, (value) => heard(seqOf(value)))
  await callEtcd(connection, 'Watch/Watch', { createRequest: { key: Buffer.from(configName) } }, ({ events = [] }) => {
    for (const { kv } of events) {
      const seq = seqOf(kv.value)
      heard(seq)
      if (kind === 'etcd-ack') void ackInEtcd(connection, index, seq)
    }
  }).answer
}

/** A ledger in etcd needs a put of the process' own key for each update. */
async function ackInEtcd(connection: ClientHttp2Session, index: number, seq: number): Promise<void> {
  const ack = { key: Buffer.from(`ledger/room-${index}`), value: Buffer.from(`{"seq":${seq},"state":"applied"}`) }
  openAcks++
  await callEtcd(connection, 'KV/Put', ack).answer.catch(() => lose(index))
  openAcks--
}

const say = (answer: FromLoad): void => void process.send?.(answer)

process.on('message', (order: ToLoad) => {
  if (order.do === 'report') say({ kind: 'heard', times, lost, away: away.size })
  if (order.do === 'count') say({ kind: 'counted', done: (times[order.seq]?.length ?? 0) - openAcks })
  if (order.do === 'end') process.exit(0)
})
process.on('disconnect', () => process.exit(0))

const batch = 50
for (let at = Number(first); at < Number(first) + Number(count); at += batch) {
  const end = Math.min(at + batch, Number(first) + Number(count))
  await Promise.all(
    Array.from({ length: end - at }, (_, i) => (isKeeper ? joinKeeper(at + i) : joinWithoutSdk(at + i))),
  )
}
say({ kind: 'joined' })

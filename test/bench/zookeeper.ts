/** One client program that speaks ZooKeeper's protocol, against keepers and against ZooKeeper. */

import { loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { Op } from '../../keeper/src/features/zookeeper/wire.js'
import { freePorts } from '../../keeper/src/transport/testing/free-address.js'
import { create, get, type Request, set, sync, ZkClient } from '../zookeeper/client.js'
import { commonHelp, commonOptions, give, median, positive, progress, UsageError } from './report.js'
import { subjects } from './subjects/all.js'
import { type Blueprint, Cluster } from './subjects/cluster.js'
import { withScratch } from './subjects/scratch.js'
import { table } from './table.js'

const options = {
  ...commonOptions,
  seconds: { type: 'string', default: '3' },
  warm: { type: 'string', default: '10' },
  sessions: { type: 'string', default: '12' },
  loops: { type: 'string', default: '256' },
  watchers: { type: 'string', default: '1000' },
  loads: { type: 'string', default: 'create,set,get,watch' },
  profile: { type: 'string' },
} as const

const help = `npm run bench -- zookeeper [OPTIONS]

ZooKeeper's protocol at keepers and at ZooKeeper: operations a second, and the CPU of all members for each. Values have
100 bytes. An operation of "watch" is one watcher that is told of a change, reads the node and watches it again.

${commonHelp.replace('etcd, ', '')}
  --seconds N       of each round (3)
  --warm N          seconds of each load that do not count, for both compilers (10)
  --sessions N      connections, spread over the members (12)
  --loops N         requests under way, spread over the connections (256)
  --watchers N      connections that watch one node (1000)
  --loads NAMES     of create, set, get, watch
  --profile DIR     CPU profiles of the keepers

Examples:
  npm run bench -- zookeeper
  npm run bench -- zookeeper --loads get,set --sessions 256`

const value = Buffer.alloc(100, 'v')

/** Sets a load up below `root`. Each of the loops that it gives does one step, and says how many operations that was. */
type Load = (clients: readonly ZkClient[], root: string, loops: number) => Promise<(() => Promise<number>)[]>

const closedLoops =
  (request: (own: string, count: number) => Request): Load =>
  (clients, root, loops) =>
    Promise.all(
      Array.from({ length: loops }, async (_, at) => {
        const [client, own] = [clients[at % clients.length] as ZkClient, `${root}/${at}`]
        await client.must(create(own, value))
        let count = 0
        return () => client.must(request(own, count++)).then(() => 1)
      }),
    )

const watch: Load = async (clients, root) => {
  await Promise.all(clients.flatMap((client) => [client.must(sync), client.must(get(root, true))]))
  const told = (client: ZkClient) =>
    new Promise((resolve) => {
      client.onEvent = () => resolve(client.must(get(root, true)))
    })
  return [() => Promise.all([...clients.map(told), clients[0]?.must(set(root, value))]).then(() => clients.length)]
}

const loads: Readonly<Record<string, Load>> = {
  create: closedLoops((own, count) => create(`${own}/${count}`, value)),
  set: closedLoops((own) => set(own, value)),
  get: closedLoops((own) => get(own)),
  watch,
}

interface Run {
  readonly root: string
  readonly sessions: number
  readonly loops: number
  readonly seconds: number
}

interface Figures {
  readonly perSecond: number
  readonly cpuMicroseconds: number
}

async function measure(cluster: Cluster, load: Load, { root, sessions, loops, seconds }: Run): Promise<Figures> {
  const { endpoints } = cluster.blueprint
  const clients: ZkClient[] = []
  // A few at a time, because ZooKeeper's accept queue is short.
  while (clients.length < sessions) {
    const some = Array.from({ length: Math.min(60, sessions - clients.length) }, (_, at) =>
      ZkClient.connect(endpoints[at % endpoints.length] as string),
    )
    clients.push(...(await Promise.all(some)))
  }
  await clients[0]?.must(create(root, value))
  const steps = await load(clients, root, loops)
  const [cpuBefore, began] = [await cluster.cpuSeconds(), performance.now()]
  let done = 0
  await Promise.all(
    steps.map(async (step) => {
      while (performance.now() - began < seconds * 1000) {
        const operations = await step()
        done += operations
      }
    }),
  )
  const perSecond = (done * 1000) / (performance.now() - began)
  const cpuMicroseconds = (((await cluster.cpuSeconds()) - cpuBefore) * 1e6) / done
  await Promise.allSettled(clients.map((client) => client.ask([Op.closeSession])))
  for (const { socket } of clients) socket.destroy()
  return { perSecond, cpuMicroseconds }
}

async function withZooKeeperPort(blueprint: Blueprint): Promise<Blueprint> {
  if (blueprint.kind === 'zookeeper') return blueprint
  if (blueprint.kind !== 'keeper') throw new UsageError(`--only: ${blueprint.kind} does not speak this protocol`)
  const endpoints = (await freePorts(blueprint.size)).map((port) => `127.0.0.1:${port}`)
  const launch: Blueprint['launch'] = (at) => {
    const plain = blueprint.launch(at)
    return { ...plain, argv: [...plain.argv, '--listen-zookeeper', endpoints[at] as string] }
  }
  return { ...blueprint, endpoints, launch }
}

export async function zooKeeperBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const number = (name: 'members' | 'rounds' | 'seconds' | 'warm' | 'sessions' | 'loops' | 'watchers'): number =>
    positive(name, values[name])
  const names = values.loads.split(',')
  if (!names.every((name) => loads[name])) throw new UsageError(`--loads: there are ${Object.keys(loads).join(', ')}`)
  const keeperFlags = values.profile ? ['--cpu-prof', `--cpu-prof-dir=${values.profile}`] : []
  const chosen = subjects({ only: values.only ?? 'keeper,zookeeper', members: number('members'), keeperFlags })
  const rows: (Figures & { load: string; subject: string })[] = []
  const clusters: Cluster[] = []

  async function compare(name: string): Promise<void> {
    const rounds = new Map(clusters.map((cluster) => [cluster, [] as Figures[]]))
    const size = { sessions: number(name === 'watch' ? 'watchers' : 'sessions'), loops: number('loops') }
    for (let round = 0; round <= number('rounds'); round++) {
      progress(`${name}: ${round === 0 ? 'warming up' : `round ${round}`}`)
      const run = { ...size, root: `/${name}-${round}`, seconds: number(round === 0 ? 'warm' : 'seconds') }
      for (const [cluster, figures] of rounds) figures.push(await measure(cluster, loads[name] as Load, run))
    }
    for (const [{ blueprint }, [, ...counted]] of rounds)
      rows.push({
        load: name,
        subject: blueprint.title,
        perSecond: median(counted.map(({ perSecond }) => perSecond)),
        cpuMicroseconds: median(counted.map(({ cpuMicroseconds }) => cpuMicroseconds)),
      })
  }

  await withScratch(async (folder) => {
    try {
      for (const [, make] of chosen) clusters.push(await Cluster.start(await withZooKeeperPort(await make(folder))))
      for (const name of names) await compare(name)
    } finally {
      await Promise.all(clusters.map((cluster) => cluster.stop(values.profile ? 'SIGTERM' : 'SIGKILL')))
    }
  })
  const cells = rows.map((row) => [row.load, row.subject, row.perSecond.toFixed(0), row.cpuMicroseconds.toFixed(1)])
  const [load = 0] = loadavg()
  const text = `${table(['LOAD', 'SUBJECT', 'A SECOND', 'CPU µs EACH'], cells)}\nload average ${load.toFixed(1)}`
  await give(values, text, { rows, load })
}

import { randomBytes } from 'node:crypto'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Keeper } from '@keeper/sdk'
import { limits } from '../../keeper/src/base/limits.js'
import { sendApply } from '../../keeper/src/client/applying.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { tree } from '../../keeper/src/compiler/testing/tree.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { until, withFolder } from '../harness/keeper-process.js'
import { commonOptions, give, median, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- soak [OPTIONS]

Three keepers and 100 processes. Twice a second a process is replaced by one of a new name, a config is published, and a key is
written and read. Each fifth time a secret is rotated. The figures are those of the keeper with the most memory, after a collection.
Before that, ${limits.changeSetsMax} publishes fill the histories, because those grow until they are full.

  --minutes N       (30)
  --output json     the figures as JSON instead of the table`

const PROCESSES = 100
const ROUND_MS = 500
const ROUNDS_PER_ROTATION = 5
const PUBLISHES_PER_LINE = 1_000
const SAMPLES = 30
const PARTS = 6

/** Makes a keeper write its memory into a file at SIGWINCH. Buffers are freed a moment after a collection. */
const probeOf = (folder: string): string => `if (require('node:worker_threads').isMainThread)
  process.on('SIGWINCH', () => {
    gc()
    setTimeout(() => {
      gc()
      require('node:fs').writeFileSync(${JSON.stringify(folder)} + '/memory-' + process.pid, JSON.stringify(process.memoryUsage()))
    }, 300)
  })`

interface Memory {
  readonly heapUsed: number
  readonly external: number
}

export async function soakBench(argv: readonly string[]): Promise<void> {
  const { json, output } = commonOptions
  const { values } = parseArgs({
    args: [...argv],
    options: { minutes: { type: 'string', default: '30' }, json, output, help: commonOptions.help },
  })
  if (values.help) return console.log(help)
  const minutes = positive('minutes', values.minutes)
  const samples = await withFolder(async (folder) => {
    await writeFile(join(folder, 'probe.cjs'), probeOf(folder))
    await writeFile(join(folder, 'key'), randomBytes(32).toString('base64'), { mode: 0o600 })
    const nodeFlags = ['--expose-gc', '--require', join(folder, 'probe.cjs')]
    const cluster = await KeeperCluster.begin(folder, 3, ['--secret-key-file', join(folder, 'key')], { nodeFlags })
    return await soak(cluster, folder, minutes * 60_000).finally(() => cluster.end())
  })
  const parts = Array.from({ length: PARTS }, (_, part) => {
    const some = samples.slice((part * SAMPLES) / PARTS, ((part + 1) * SAMPLES) / PARTS)
    const megabytes = (key: keyof Memory): number => median(some.map((one) => one[key])) / 1e6
    return {
      untilMinute: ((part + 1) * minutes) / PARTS,
      heapMb: megabytes('heapUsed'),
      buffersMb: megabytes('external'),
    }
  })
  const rows = parts.map((part) => Object.values(part).map((figure) => figure.toFixed(1)))
  await give(values, table(['UNTIL MINUTE', 'HEAP MB', 'BUFFERS MB'], rows), {
    parts,
    halfway: parts[PARTS / 2 - 1],
    last: parts.at(-1),
  })
}

async function soak(cluster: KeeperCluster, folder: string, ms: number): Promise<Memory[]> {
  const { endpoints } = cluster
  const client = new KeeperClient(endpoints)
  const context = { client, namespace: '', signal: new AbortController().signal, notify: () => {} }
  const joined: Keeper[] = []
  let joins = 0
  async function joinOne(): Promise<Keeper> {
    const keeper = await Keeper.join({
      cluster: 'soak',
      role: 'room',
      instance: `room-${joins++}`,
      endpoints: [endpoints[joins % endpoints.length] ?? ''],
      stateDir: false,
      profiling: false,
      program: { usage: () => undefined },
      logger: { info() {}, warn() {} },
    })
    joined.push(keeper)
    await keeper.config('soak/room')
    return keeper
  }
  const rotate = (): Promise<unknown> =>
    client.call('secrets', 'Put', { name: 'soak/db', value: Buffer.from(randomBytes(12).toString('hex')) })
  async function publish(n: number): Promise<void> {
    const files = tree({ 'soak/room.json': JSON.stringify({ n, password: '\u0024{secret:soak/db}' }) })
    await sendApply(context, { source: 'soak', author: 'bench' }, files)
  }
  await rotate()
  for (let left = limits.changeSetsMax; left > 0; left--) {
    await publish(-left)
    if (left <= limits.finalStatesKeptMax) await joinOne().then(() => joined.pop()?.leave())
    if (left % PUBLISHES_PER_LINE === 0) progress(`${left} publishes until the histories are full`)
  }
  while (joined.length < PROCESSES) await joinOne()
  const samples: Memory[] = []
  const beganAt = performance.now()
  for (let round = 1; samples.length < SAMPLES; round++) {
    const paced = pause(ROUND_MS)
    await joined.shift()?.leave()
    const { kv } = await joinOne()
    await publish(round)
    await kv.put('page', randomBytes(4_000).toString('hex'))
    await kv.get('page')
    if (round % ROUNDS_PER_ROTATION === 0) await rotate()
    await paced
    if (performance.now() - beganAt < ((samples.length + 1) * ms) / SAMPLES) continue
    const memory = await largestMemory(cluster, folder)
    samples.push(memory)
    progress(
      `${round} rounds · heap ${(memory.heapUsed / 1e6).toFixed(1)} MB · buffers ${(memory.external / 1e6).toFixed(1)} MB`,
    )
  }
  await Promise.all(joined.map((keeper) => keeper.leave()))
  client.close()
  return samples
}

async function largestMemory(cluster: KeeperCluster, folder: string): Promise<Memory> {
  const all = await Promise.all(
    cluster.names.map(async (name): Promise<Memory> => {
      const { pid } = cluster.process(name)
      const file = join(folder, `memory-${pid}`)
      await rm(file, { force: true })
      process.kill(pid, 'SIGWINCH')
      return JSON.parse(await until('a measurement', () => readFile(file, 'utf8').catch(() => '')))
    }),
  )
  const most = (key: keyof Memory): number => Math.max(...all.map((one) => one[key]))
  return { heapUsed: most('heapUsed'), external: most('external') }
}

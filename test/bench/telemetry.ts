import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { parseArgs, promisify } from 'node:util'
import { captureProfile } from '../../sdk/src/edge/capture-profile.js'
import { cpuSeconds, KeeperProcess, residentBytes, withFolder } from '../harness/keeper-process.js'
import { ServiceProcess, type ServiceScope } from '../harness/service-process.js'
import { writeTree } from '../harness/tree.js'
import { commonOptions, give, median, oneOf, pause, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- telemetry [OPTIONS]

What samples and profiles cost: a process at rest, a keeper with many processes of 16 metrics, and a busy HTTP server with and
without a profile in turns.

  --seconds N       for the process and for the keeper (60)
  --turns N         with a profile, and as many without (10)
  --processes N     at the keeper (3000)
  --settle N        seconds before each measurement of the process and of the keeper (20)
  --only NAMES      of sdk, keeper, profile, separated by commas (all)
  --output json     the figures as JSON instead of the table

Examples:
  npm run bench -- telemetry
  npm run bench -- telemetry --only sdk --settle 60 --seconds 30`

const parts = ['sdk', 'keeper', 'profile'] as const

interface Times {
  readonly settle: number
  readonly seconds: number
}

export async function telemetryBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      seconds: { type: 'string', default: '60' },
      turns: { type: 'string', default: '10' },
      processes: { type: 'string', default: '3000' },
      settle: { type: 'string', default: '20' },
      only: { type: 'string', default: parts.join(',') },
      json: commonOptions.json,
      output: commonOptions.output,
      help: commonOptions.help,
    },
  })
  if (values.help) return console.log(help)
  const processes = positive('processes', values.processes)
  const times = { settle: positive('settle', values.settle), seconds: positive('seconds', values.seconds) }
  const wanted = values.only.split(',').map((name) => oneOf('only', name, parts))
  const [sdk, many] = await withKeeper((server) =>
    Promise.all([
      wanted.includes('sdk') ? sdkAtRest(server, times) : undefined,
      wanted.includes('keeper') ? samples(server, times, processes) : undefined,
    ]),
  )
  const profileShare = wanted.includes('profile') ? await underProfile(positive('turns', values.turns)) : undefined
  const rowOf = (what: string, cost: Cost | undefined): string[][] =>
    cost ? [[what, `${(cost.cores * 100).toFixed(2)} % of a core`, `${(cost.bytes / 1e6).toFixed(1)} MB`]] : []
  const rows = [
    ...rowOf('the SDK at rest', sdk),
    ...rowOf(`a keeper with ${processes} processes, no samples`, many?.sessions),
    ...rowOf('the same with samples', many?.keeper),
  ]
  if (profileShare !== undefined)
    rows.push(['a profile of a busy HTTP server', `${(profileShare * 100).toFixed(1)} % more a request`, ''])
  await give(values, table(['WHAT', 'CPU', 'MORE RESIDENT MEMORY'], rows), { sdk, ...many, profileShare })
}

interface Cost {
  readonly cores: number
  readonly bytes: number
}

/** An HTTP server that has answered a request, and then loads the SDK. */
const resting = `
  import { once } from 'node:events'
  import { createServer, get } from 'node:http'
  import { setTimeout as sleep } from 'node:timers/promises'
  const [endpoint, settle, seconds] = process.argv.slice(1)
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  await once(get('http://127.0.0.1:' + server.address().port), 'response')
  const rss = process.memoryUsage.rss()
  const { Keeper } = await import('@keeper/sdk')
  await Keeper.join({ cluster: 'push', role: 'rest', endpoints: [endpoint], stateDir: false })
  await sleep(settle * 1_000)
  const before = process.cpuUsage()
  await sleep(seconds * 1_000)
  const { user, system } = process.cpuUsage(before)
  console.log(JSON.stringify({ cores: (user + system) / 1e6 / seconds, bytes: process.memoryUsage.rss() - rss }))
  process.exit()`

const withKeeper = <T>(body: (server: KeeperProcess) => Promise<T>): Promise<T> =>
  withFolder(async (folder) => {
    const configDir = join(folder, 'config')
    await writeTree(configDir, { 'push/room.yaml': 'max: 1\n' })
    const server = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir })
    return body(server).finally(() => server.kill('SIGTERM'))
  })

async function sdkAtRest({ endpoint }: KeeperProcess, { settle, seconds }: Times): Promise<Cost> {
  const argv = ['--input-type=module', '-e', resting, endpoint, `${settle}`, `${seconds}`]
  return JSON.parse((await promisify(execFile)(process.execPath, argv)).stdout)
}

async function samples(
  server: KeeperProcess,
  { settle, seconds }: Times,
  processes: number,
): Promise<{ sessions: Cost; keeper: Cost }> {
  const endpoints = [server.endpoint]
  await pause(3_000)
  const idleBytes = await residentBytes(server.pid)
  async function keeperCost(): Promise<Cost> {
    await pause(settle * 1_000)
    const before = await cpuSeconds(server.pid)
    await pause(seconds * 1_000)
    const cores = ((await cpuSeconds(server.pid)) - before) / seconds
    return { cores, bytes: (await residentBytes(server.pid)) - idleBytes }
  }
  const fleet = ServiceProcess.start({ cluster: 'push', role: 'fleet', endpoints }, joinMany, { endpoints, processes })
  try {
    progress(`${processes} processes join`)
    await fleet.says('all joined', 1, 300_000)
    progress(`at rest for ${seconds} s`)
    const sessions = await keeperCost()
    fleet.signal('SIGUSR2')
    return { sessions, keeper: await keeperCost() }
  } finally {
    await fleet.kill()
  }
}

/** Each session has a config, a version, 15 gauges and a histogram. Samples begin at SIGUSR2. */
async function joinMany({
  Keeper,
  say,
  given,
}: ServiceScope<{ endpoints: string[]; processes: number }>): Promise<void> {
  let isSampling = false
  process.on('SIGUSR2', () => {
    isSampling = true
  })
  const program = { usage: () => (isSampling ? { cores: Math.random(), rssBytes: 1e8, lagMs: 1 } : undefined) }
  const bounds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, '+Inf']
  const get = () => ({
    type: 'histogram',
    values: bounds.map((le, at) => ({ labels: { le }, value: at * Date.now() })),
  })
  const histogram = { name: 'request_seconds', get }
  let joined = 0
  const joinNext = async () => {
    while (joined < given.processes) {
      const identity = { cluster: 'push', role: 'room', instance: `room-${joined++}`, version: '1.9.0' }
      const one = await Keeper.join({
        ...identity,
        endpoints: given.endpoints,
        program,
        stateDir: false,
      })
      await one.config<unknown>('push/room')
      for (let at = 0; at < 15; at++) one.metric(`metric_${at}`, Math.random)
      one.metric(histogram)
    }
  }
  await Promise.all(Array.from({ length: 50 }, joinNext))
  say('all joined')
}

/** A client of its own process: five requests at a time, for ever. */
const client = `const http = require('node:http'); const agent = new http.Agent({ keepAlive: true });
const ask = () => http.get({ host: '127.0.0.1', port: process.argv[1], agent }, (answer) => answer.resume().on('end', ask)).on('error', () => process.exit());
for (let at = 0; at < 5; at++) ask()`

/** Runs `body` while this process serves requests; `served` counts them. */
async function withLoad<T>(body: (served: () => number) => Promise<T>): Promise<T> {
  let served = 0
  const server = createServer((request, response) => {
    served++
    response.end(JSON.stringify({ headers: request.headers, at: Array.from({ length: 200 }, (_, at) => at * served) }))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const load = spawn(process.execPath, ['-e', client, String((server.address() as AddressInfo).port)])
  try {
    return await body(() => served)
  } finally {
    load.kill()
    server.closeAllConnections()
    server.close()
  }
}

/** How much more CPU a request takes while a profile runs: the median of turns with it, over that of turns without. */
const underProfile = (turns: number): Promise<number> =>
  withLoad(async (served) => {
    const costs: [number[], number[]] = [[], []]
    await pause(2_000)
    for (let turn = 0; turn < turns * 2; turn++) {
      progress(`turn ${turn + 1} of ${turns * 2}`)
      const capture = turn % 2 === 1 ? captureProfile(3, new AbortController().signal) : undefined
      const [before, count] = [process.cpuUsage(), served()]
      await pause(2_800)
      const { user, system } = process.cpuUsage(before)
      costs[turn % 2 === 1 ? 1 : 0].push((user + system) / (served() - count))
      await capture
    }
    return median(costs[1]) / median(costs[0]) - 1
  })

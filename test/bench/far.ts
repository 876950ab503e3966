import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { pprofOf } from '@keeper/proto'
import { Keeper } from '../../sdk/src/index.js'
import { followCommand, keeperProcess } from '../harness/command-line.js'
import { go, hasGo } from '../harness/go.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { longElections, until, withFolder } from '../harness/keeper-process.js'
import { Links } from '../harness/links.js'
import { commonOptions, give, median, oneOf, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- far [--away 100] [--rounds 3] [--only KINDS] [--output json]

Each kind of large message over a proxy on loopback, without delay and with a round trip of --away milliseconds. The
difference is given in round trips. Each client is new, so its handshake counts. The proxy has no TCP slow start.

  status     a small answer: the round trips that every command has
  plan       an upload of 300 configs, 1.2 MB
  apply      an upload of a value of 8 MB
  get        that value as an answer
  kv         \`keeper kv get --prefix\` of 8 MB
  snapshot   \`keeper snapshot save\` of all that
  node, go   a process joins and gets the value of 8 MB
  exec       \`keeper exec\` renders it
  put        a process joins and writes a key of 1.5 MB
  profile    a far process sends a profile of 1.7 MB to a near \`keeper profile\`
  replicate  a near \`apply\` of 8 MB at a leader whose followers are far
  forward    the same at a follower

Examples:
  npm run bench -- far --only plan,node
  npm run bench -- far --away 300 --rounds 1`

const VALUE_BYTES = 8_000_000
const KEY_BYTES = 1_500_000
const KEYS = 5
const CONFIGS = 300
const CONFIG_BYTES = 4_000
const FUNCTIONS = 10_000
const FUNCTION_NAME_BYTES = 280
/** `Links` knows a caller by the name in a keeper's greeting. A client has none. */
const CLIENT = ''
const PORT = 'client port'

interface Scene {
  readonly folder: string
  readonly cluster: KeeperCluster
  /** The leader's client port, behind the proxy. */
  readonly proxied: string
}

/** Prepares one run, and returns the work to time. */
type Kind = (scene: Scene) => Promise<() => Promise<unknown>>

/** Throws if the command fails. */
async function run(endpoint: string, args: readonly string[], env: Record<string, string> = {}): Promise<void> {
  const { code, stderr } = await keeperProcess(['--endpoints', endpoint, ...args], env)
  if (code !== 0) throw new Error(`keeper ${args.join(' ')} ended with ${code}: ${stderr}`)
}

/** Random, so that no keeper or process has a part of it already. */
const randomText = (bytes: number): string => randomBytes(bytes / 2).toString('hex')

async function writeConfig(file: string, bytes: number): Promise<void> {
  await mkdir(dirname(file), { recursive: true })
  await writeFile(file, JSON.stringify({ text: randomText(bytes) }))
}

const command =
  (argsIn: (folder: string) => readonly string[]): Kind =>
  async ({ folder, proxied }) => {
    await rm(join(folder, 'out'), { recursive: true, force: true })
    await mkdir(join(folder, 'out'))
    return () => run(proxied, argsIn(folder), { KEEPER_STATE_DIR: join(folder, 'out/state') })
  }

const applyAt =
  (endpointOf: (scene: Scene) => Promise<string>): Kind =>
  async (scene) => {
    const source = join(scene.folder, 'changing')
    await writeConfig(join(source, 'changing/large.json'), VALUE_BYTES)
    const endpoint = await endpointOf(scene)
    return () => run(endpoint, ['apply', source])
  }

const nodeProcess =
  (use: (keeper: Keeper) => Promise<unknown>): Kind =>
  async ({ folder, proxied }) =>
  async () => {
    const instance = `room-${randomText(8)}`
    const stateDir = join(folder, instance)
    const keeper = await Keeper.join({ cluster: 'push', role: 'room', instance, endpoints: [proxied], stateDir })
    await use(keeper).finally(() => keeper.leave())
  }

const goProcess: Kind = async ({ folder, proxied }) => {
  const program = join(folder, 'rest')
  await go(['build', '-o', program, './internal/bench/rest'], join(import.meta.dirname, '../../sdk/go'))
  const instance = `room-${randomText(8)}`
  const who = { KEEPER_CLUSTER: 'push', KEEPER_ROLE: 'room', KEEPER_INSTANCE: instance }
  const env = { ...who, KEEPER_ENDPOINTS: proxied, KEEPER_STATE_DIR: join(folder, instance) }
  return async () => {
    const child = spawn(program, { env, stdio: ['ignore', 'pipe', 'ignore'] })
    await once(child.stdout, 'data', { signal: AbortSignal.timeout(60_000) }).finally(() => child.kill('SIGKILL'))
  }
}

/** `keeper exec` stands for a Go program whose profile this bench serves. */
const profiled: Kind = async ({ folder, cluster, proxied }) => {
  const frames = Array.from({ length: FUNCTIONS }, () => [randomText(FUNCTION_NAME_BYTES), 'main.go', 1] as const)
  const stacks = frames.map((_, at) => [[at], 100] as const)
  const pprof = pprofOf({ frames, stacks, samples: FUNCTIONS, durationMs: 1_000, pauseMs: 0 })
  const server = createServer((_request, response) => response.end(pprof)).unref()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const instance = `gate-${randomText(8)}`
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const exec = followCommand(
    [
      'exec',
      '--as',
      `cluster=push,role=gate,instance=${instance}`,
      '--pprof',
      url,
      '--',
      'sh',
      '-c',
      'echo up; exec sleep 60',
    ],
    { KEEPER_ENDPOINTS: proxied, KEEPER_STATE_DIR: join(folder, instance) },
  )
  await until('the start of the program', () => exec.lines.length > 0)
  const { endpoint } = cluster.process(await cluster.leader())
  return async () => {
    await run(endpoint, ['profile', instance, '--seconds', '1']).finally(() => exec.end())
    server.close()
  }
}

const kinds = {
  status: command(() => ['status']),
  plan: command((folder) => ['plan', join(folder, 'many')]),
  get: command(() => ['get', 'push/room']),
  kv: command(() => ['kv', 'get', 'large/', '--prefix']),
  snapshot: command((folder) => ['snapshot', 'save', '--out', join(folder, 'out/snapshot')]),
  node: nodeProcess((keeper) => keeper.config('push/room', { timeoutMs: 60_000 })),
  go: goProcess,
  exec: command((folder) => [
    ...['exec', '--as', `cluster=push,role=room,instance=room-${randomText(8)}`],
    ...['--render', `push/room=${join(folder, 'out/room.json')}`, '--', 'true'],
  ]),
  put: nodeProcess((keeper) => keeper.kv.put('written', randomText(KEY_BYTES))),
  profile: profiled,
  apply: applyAt(async ({ proxied }) => proxied),
  replicate: applyAt(async ({ cluster }) => cluster.process(await cluster.leader()).endpoint),
  forward: applyAt(async ({ cluster }) => cluster.process(await cluster.follower()).endpoint),
} satisfies Record<string, Kind>

type KindName = keyof typeof kinds

/** For these kinds the keepers are far from each other. For the others the client is far. */
const betweenKeepers: readonly KindName[] = ['replicate', 'forward']

async function fill(folder: string, endpoint: string): Promise<void> {
  await writeConfig(join(folder, 'large/push/room.json'), VALUE_BYTES)
  for (let at = 0; at < CONFIGS; at++) await writeConfig(join(folder, `many/many/c${at}.json`), CONFIG_BYTES)
  for (const source of ['large', 'many']) await run(endpoint, ['apply', join(folder, source)])
  await writeFile(join(folder, 'value'), randomText(KEY_BYTES))
  for (let at = 0; at < KEYS; at++)
    await run(endpoint, ['kv', 'put', `large/${at}`, '--from-file', join(folder, 'value')])
}

async function timeOf(name: KindName, scene: Scene, links: Links, roundTripMs: number): Promise<number> {
  const work = await kinds[name](scene)
  const { names } = scene.cluster
  const shape = { delayMs: roundTripMs / 2 }
  if (betweenKeepers.includes(name)) for (const one of names) links.shapeAround(one, names, shape)
  else links.shapeAround(CLIENT, [PORT], shape)
  const beganMs = performance.now()
  await work().finally(() => links.heal())
  return performance.now() - beganMs
}

/** The bench of large messages over a distance. */
export async function farBench(argv: readonly string[]): Promise<void> {
  const { only, rounds, output, help: isHelp } = commonOptions
  const options = { away: { type: 'string', default: '100' }, only, rounds, output, help: isHelp } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const [awayMs, count] = [positive('away', values.away), positive('rounds', values.rounds)]
  const all = (Object.keys(kinds) as KindName[]).filter((name) => name !== 'go' || hasGo)
  const names = values.only?.split(',').map((name) => oneOf('only', name, all)) ?? all
  const measured: { kind: KindName; nearMs: number; farMs: number; roundTrips: number }[] = []
  await withFolder(async (folder) => {
    const links = new Links()
    const cluster = await KeeperCluster.begin(folder, 3, longElections, { links })
    try {
      const { endpoint } = cluster.process(await cluster.leader())
      await fill(folder, endpoint)
      const scene = { folder, cluster, proxied: await links.before(PORT, endpoint) }
      for (const kind of names) {
        progress(kind)
        const [near, far]: [number[], number[]] = [[], []]
        while (far.length < count) {
          near.push(await timeOf(kind, scene, links, 0))
          far.push(await timeOf(kind, scene, links, awayMs))
        }
        const [nearMs, farMs] = [median(near), median(far)]
        measured.push({ kind, nearMs, farMs, roundTrips: (farMs - nearMs) / awayMs })
      }
    } finally {
      await cluster.end()
      links.end()
    }
  })
  const rows = measured.map(({ kind, nearMs, farMs, roundTrips }) => [
    kind,
    ...[nearMs, farMs, roundTrips].map((figure) => figure.toFixed(0)),
  ])
  await give(values, table(['KIND', 'NEAR ms', 'FAR ms', 'ROUND TRIPS'], rows), { awayMs, measured })
}

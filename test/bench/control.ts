import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { type Instance, Keeper, type Peers, scattered, silentLogger } from '@keeper/sdk'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { cpuSeconds, residentBytes, until, withFolder } from '../harness/keeper-process.js'
import { ServiceProcess, type ServiceScope } from '../harness/service-process.js'
import { writeTree } from '../harness/tree.js'
import { CountingProxy } from './push/counting-proxy.js'
import { commonOptions, give, median, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- control [--instances 2000] [--rounds 3] [--fleet] [--json FILE] [--output json]

How fast roles, slots, discovery and commands are, with three keepers: instances that join at once, a command to half of them,
an instance that is killed and no longer picked, a slot that passes on after its holder was killed (TTL 3 s), bytes that one
change of one instance costs each process that follows its role, frames that 600 processes get while they start and
follow their own role, and the share of keys that move when one of 100 leaves.

--fleet  only what depends on the number of instances, and what they cost the keepers at rest; they join 200 at a time

Examples:
  npm run bench -- control
  npm run bench -- control --instances 10000 --fleet`

const TTL_MS = 3_000
const FLEETS = 4
const WAVE = 200
const FOLLOWERS = 600
const REST_MS = 10_000
/** Field of a ServerFrame. */
const PRESENCE = 9

interface Figure {
  readonly what: string
  readonly value: number
  readonly unit: string
  readonly wanted?: number | undefined
}

/** The bench of roles, slots, discovery and commands. */
export async function controlBench(argv: readonly string[]): Promise<void> {
  const { json, output, rounds, help: isHelp } = commonOptions
  const options = {
    json,
    output,
    rounds,
    help: isHelp,
    instances: { type: 'string', default: '2000' },
    fleet: { type: 'boolean', default: false },
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const instances = positive('instances', values.instances)
  const figures = await withFolder((folder) =>
    measure(folder, instances, positive('rounds', values.rounds), values.fleet),
  )
  const rows = figures.map(({ what, value, unit, wanted }) => [
    what,
    `${value.toFixed(1)} ${unit}`,
    wanted === undefined ? '' : `${wanted} ${unit}`,
  ])
  await give(values, table(['WHAT', 'MEASURED', 'AT MOST'], rows), { figures })
}

async function measure(folder: string, instances: number, rounds: number, onlyFleet: boolean): Promise<Figure[]> {
  const config = join(folder, 'config')
  await writeTree(config, { '_keeper/roles/push/register.yaml': 'slots: 1\n' })
  const cluster = await KeeperCluster.begin(folder, 3, [], { configDirOf: () => config })
  const bench = new Bench(cluster)
  try {
    if (onlyFleet) return [...(await bench.fleet(instances, WAVE)), ...(await bench.atRest())]
    return [
      await bench.noLongerPicked(rounds),
      await bench.handOver(rounds),
      await bench.bytesOfChange(),
      await bench.framesOfCrowd(),
      ...(await bench.fleet(instances)),
      keysMoved(),
    ]
  } finally {
    await bench.end()
    await cluster.end()
  }
}

class Bench {
  readonly #cluster: KeeperCluster
  readonly #services: ServiceProcess[] = []
  readonly #joined: Keeper[] = []
  #proxy: CountingProxy | undefined

  constructor(cluster: KeeperCluster) {
    this.#cluster = cluster
  }

  async end(): Promise<void> {
    await Promise.all(this.#services.map((service) => service.kill()))
    await Promise.all(this.#joined.map((keeper) => keeper.leave()))
    this.#proxy?.close()
  }

  async noLongerPicked(rounds: number): Promise<Figure> {
    progress('an instance is killed')
    const peers = await (await this.#join('gate')).discover('push/room')
    // Where most of a role is away, all of it is handed out.
    for (let at = 0; at < 2 + rounds; at++) (await this.#join('room', `stays-${at}`)).run()
    const times: number[] = []
    for (let round = 0; round < rounds; round++) {
      const name = `room-${round}`
      const service = this.#start('room', name, active)
      const isPicked = () => peers.pickMany(2 * rounds + 2).some((one) => one.name === name)
      await until('it can be picked', isPicked, 30_000)
      const killed = performance.now()
      const gone = changed(peers, () => !isPicked())
      service.signal('SIGKILL')
      times.push((await gone) - killed)
    }
    return { what: 'killed instance no longer picked', value: median(times), unit: 'ms', wanted: 200 }
  }

  async handOver(rounds: number): Promise<Figure> {
    progress('the holder of a slot is killed')
    const times: number[] = []
    let holder = this.#start('register', 'register-0', holding)
    await holder.says('start')
    for (let round = 1; round <= rounds; round++) {
      const next = this.#start('register', `register-${round}`, holding)
      await next.says('standby')
      const killed = performance.now()
      holder.signal('SIGKILL')
      times.push((await next.says('start')).at - killed)
      holder = next
    }
    return { what: 'slot passes on, TTL 3 s', value: median(times), unit: 'ms', wanted: TTL_MS + 1_000 }
  }

  /** What the watcher's connection brings during changes, without what it brings anyway. */
  async bytesOfChange(): Promise<Figure> {
    progress('an instance changes')
    const proxy = await CountingProxy.to(this.#cluster.endpoints[0] as string, [PRESENCE])
    this.#proxy = proxy
    const watcher = await this.#join('watcher', 'watcher', [proxy.endpoint])
    const peers = await watcher.discover('push/changing')
    const keeper = await this.#join('changing')
    const changes = 10
    const before = proxy.pushBytes
    for (let at = 0; at < changes; at++) {
      const load = at % 2 === 0 ? 1 : 0.5
      keeper.load(() => load)
      await until(`change ${at} at the watcher`, () => peers.all[0]?.load === load, 30_000)
    }
    if (watcher.status.endpoint !== proxy.endpoint) throw new Error('the watcher left the proxy that counts its bytes')
    const value = (proxy.pushBytes - before) / changes
    return { what: 'bytes of one change for each watcher', value, unit: 'B', wanted: 200 }
  }

  /** Each frame of a list calls `onChange` once. */
  async framesOfCrowd(): Promise<Figure> {
    progress(`${FOLLOWERS} instances follow their own role`)
    let frames = 0
    const follow = async (_: unknown, at: number) => {
      const keeper = await this.#join('crowd', `crowd-${at}`)
      const peers = await keeper.discover('push/crowd')
      peers.onChange(() => void frames++)
      keeper.run()
      return { keeper, peers }
    }
    const crowd = await Promise.all(Array.from({ length: FOLLOWERS }, follow))
    const isWhole = ({ all }: Peers) => all.filter(({ state }) => state === 'active').length === FOLLOWERS
    await until('all know all', () => crowd.every(({ peers }) => isWhole(peers)), 60_000)
    const value = frames
    await Promise.all(crowd.map(({ keeper }) => keeper.leave()))
    return { what: `frames for ${FOLLOWERS} that follow their own role`, value, unit: '' }
  }

  async fleet(instances: number, atOnce = instances): Promise<Figure[]> {
    progress(`${instances} instances join`)
    const [cpuAtRest, term] = [await this.#cpu(), await this.#term()]
    const count = Math.ceil(instances / FLEETS)
    const fleets = Array.from({ length: FLEETS }, (_, at) =>
      this.#start('loader', `loader-${at}`, joining, {
        at,
        count,
        lanes: Math.ceil(atOnce / FLEETS),
        endpoints: this.#cluster.endpoints,
      }),
    )
    const ends = await Promise.all(fleets.map((fleet) => fleet.says('all joined', 1, 120_000))).catch(async (cause) => {
      const used = `${((await this.#cpu()) - cpuAtRest).toFixed(0)} s of CPU, ${(await this.#term()) - term} elections`
      throw new Error(`not all instances joined; the keepers had ${used}`, { cause })
    })
    const begins = await Promise.all(fleets.map((fleet) => fleet.says('begins')))
    const joinedMs = Math.max(...ends.map(({ at }) => at)) - Math.min(...begins.map(({ at }) => at))
    progress('a command to half of them')
    const sender = await this.#join('ops')
    const [cpuBefore, began] = [await this.#cpu(), performance.now()]
    const answers = await sender.command({ half: 'a' }, 'ping')
    const answeredMs = performance.now() - began
    const done = answers.filter(({ state }) => state === 'done').length
    if (done !== (count * FLEETS) / 2) throw new Error(`${done} of ${answers.length} answered`)
    // The goals are for 2,000 instances.
    const goal = (ms: number) => (instances <= 2_000 ? ms : undefined)
    return [
      { what: `${instances} instances join`, value: joinedMs, unit: 'ms', wanted: goal(10_000) },
      { what: "the keepers' CPU for them", value: (cpuBefore - cpuAtRest) * 1_000, unit: 'ms', wanted: goal(20_000) },
      { what: `command answered by ${done}`, value: answeredMs, unit: 'ms', wanted: goal(2_000) },
      {
        what: "the keepers' CPU for it",
        value: ((await this.#cpu()) - cpuBefore) * 1_000,
        unit: 'ms',
        wanted: goal(4_000),
      },
      { what: 'elections meanwhile', value: (await this.#term()) - term, unit: '' },
    ]
  }

  async atRest(): Promise<Figure[]> {
    progress('all of them rest')
    const before = await this.#cpu()
    await sleep(REST_MS)
    const share = ((await this.#cpu()) - before) / (REST_MS / 1_000) / this.#pids.length
    const bytes = Math.max(...(await Promise.all(this.#pids.map(residentBytes))))
    return [
      { what: 'CPU of a keeper at rest', value: share * 100, unit: '%' },
      { what: 'memory of the largest keeper', value: bytes / 1e6, unit: 'MB' },
    ]
  }

  get #pids(): number[] {
    return this.#cluster.names.map((name) => this.#cluster.process(name).pid)
  }

  /** Seconds, of all keepers together. */
  async #cpu(): Promise<number> {
    return (await Promise.all(this.#pids.map(cpuSeconds))).reduce((sum, one) => sum + one, 0)
  }

  async #term(): Promise<number> {
    const client = new KeeperClient(this.#cluster.endpoints, { deadlineMs: 30_000 })
    try {
      return Number((await client.call('cluster', 'Status', {})).term)
    } finally {
      client.close()
    }
  }

  async #join(role: string, instance = role, endpoints = this.#cluster.endpoints): Promise<Keeper> {
    const identity = { cluster: 'push', role, instance }
    const keeper = await Keeper.join({
      ...identity,
      endpoints,
      stateDir: false,
      logger: silentLogger,
    })
    this.#joined.push(keeper)
    return keeper
  }

  #start<Given>(role: string, instance: string, body: (scope: ServiceScope<Given>) => unknown, given?: Given) {
    const { endpoints } = this.#cluster
    const service = ServiceProcess.start({ cluster: 'push', role, instance, endpoints, ttlMs: TTL_MS }, body, given)
    this.#services.push(service)
    return service
  }
}

/** When `condition` holds, by `performance.now()`. */
function changed(peers: Peers, condition: () => boolean): Promise<number> {
  return new Promise((resolve) => {
    const look = () => {
      if (!condition()) return
      stop()
      resolve(performance.now())
    }
    const stop = peers.onChange(look)
    look()
  })
}

const active = ({ keeper }: ServiceScope<unknown>): void => keeper.run()

function holding({ keeper, say }: ServiceScope<unknown>): void {
  keeper.run({ needsSlot: true, start: () => say('start') })
  // What it told is with the keepers when they answer.
  void keeper.kv.get('-').then(() => say('standby'))
}

async function joining({
  Keeper,
  say,
  given,
}: ServiceScope<{ at: number; count: number; lanes: number; endpoints: readonly string[] }>) {
  say('begins')
  const { at, count, lanes, endpoints } = given
  // Hundreds of sessions share this process. Each would otherwise watch its event loop with a timer.
  const program = { usage: () => ({ cores: 0, rssBytes: 0, lagMs: 0 }) }
  const logger = { info() {}, warn() {} }
  const join = async (number: number) => {
    const identity = { cluster: 'push', role: 'fleet', instance: `fleet-${at}-${number}` }
    const labels = { half: number % 2 === 0 ? 'a' : 'b' }
    const one = await Keeper.join({
      ...identity,
      labels,
      endpoints,
      program,
      stateDir: false,
      logger,
    })
    one.onCommand('ping', () => 'pong')
    one.run()
  }
  let next = 0
  const lane = async () => {
    while (next < count) await join(next++)
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  say('all joined')
}

function keysMoved(): Figure {
  const name = (at: number): Instance => {
    const instance = { name: `room-${at}`, role: 'push/room', state: 'active', labels: {}, addresses: {}, load: 0 }
    return instance as Instance
  }
  const all = Array.from({ length: 100 }, (_, at) => name(at))
  const keys = Array.from({ length: 20_000 }, (_, at) => `user-${at}`)
  const of = (instances: readonly Instance[], key: string) => scattered(instances, { key, count: 1 })[0]?.name
  const moved = keys.filter((key) => of(all, key) !== of(all.slice(1), key)).length
  return { what: 'keys that move when one of 100 leaves', value: (moved / keys.length) * 100, unit: '%', wanted: 1.5 }
}

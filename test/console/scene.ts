import { join } from 'node:path'
import type { JoinOptions } from '@keeper/sdk'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperCluster } from '../harness/keeper-cluster.js'
import { ServiceProcess, type ServiceScope } from '../harness/service-process.js'
import { writeTree } from '../harness/tree.js'

export interface Service {
  readonly options: JoinOptions
  /** Its reason to refuse more than 200,000 connections. */
  readonly refusal?: string
  /** Its event loop blocks when the batch size is 1. */
  readonly slows?: boolean
}

export const roomConfig = (maxConnections: number, batch: number): Record<string, string> => ({
  'push/room.yaml': `greeting: welcome\nmaxConnections: ${maxConnections}\npresence:\n  batch: ${batch}\n`,
})

/** Runs in a process of its own. */
async function serve({
  Keeper,
  say,
  given,
}: ServiceScope<{ services: readonly Service[]; common: JoinOptions }>): Promise<void> {
  // Thousands of sessions would each measure the same event loop, and take the cores from the keepers.
  const madeUp = given.services.length > 100 && {
    program: { usage: () => ({ cores: Math.random(), rssBytes: 1e8, lagMs: 1 }) },
  }
  async function begin({ options, refusal, slows }: Service): Promise<void> {
    const keeper = await Keeper.join({ ...given.common, ...options, ...madeUp, logger: { info() {}, warn() {} } })
    await keeper.config('push/common')
    const config = await keeper.config<{ maxConnections: number; presence: { batch: number } }>(
      `push/${options.role}`,
      {
        validate({ maxConnections }) {
          if (refusal && maxConnections > 200_000) throw new Error(refusal)
        },
      },
    )
    keeper.metric('connections', () => Math.round(config.value.maxConnections * (0.7 + Math.random() / 10)))
    keeper.run({})
    if (!slows) return
    // They wait in place of computing, so that a test leaves the cores to others.
    const cell = new Int32Array(new SharedArrayBuffer(4))
    function encodePresence(): void {
      Atomics.wait(cell, 0, 0, 300 / config.value.presence.batch)
    }
    function writeFrames(): void {
      Atomics.wait(cell, 0, 0, 40)
    }
    function broadcast(): void {
      encodePresence()
      writeFrames()
    }
    setInterval(broadcast, 500)
  }
  for (let at = 0; at < given.services.length; at += 50) await Promise.all(given.services.slice(at, at + 50).map(begin))
  say('serving')
}

/** Three real keepers with published configs, and processes of the SDK. */
export class Scene {
  readonly cluster: KeeperCluster
  readonly #configDir: string
  readonly #processes: ServiceProcess[] = []

  private constructor(cluster: KeeperCluster, configDir: string) {
    this.cluster = cluster
    this.#configDir = configDir
  }

  static async begin(folder: string): Promise<Scene> {
    const scene = new Scene(await KeeperCluster.begin(folder), join(folder, 'config'))
    await scene
      .publish('First values', {
        ...roomConfig(200_000, 64),
        'push/common.yaml': 'redis: redis.internal:6379\n',
        'push/gate.yaml': 'maxConnections: 5000\n',
        '_keeper/roles/push/gate.yaml': 'rollout: { steps: [1, 50%], watch: 10m }\n',
      })
      .catch(async (error: unknown) => {
        await scene.end()
        throw error
      })
    return scene
  }

  /** The HTTP address of n1. */
  get http(): string {
    return this.cluster.process('n1').ready.http
  }

  /** Runs the command line; gives its lines of JSON. */
  async command(...args: string[]): Promise<Record<string, unknown>[]> {
    const env = { KEEPER_ENDPOINTS: this.cluster.running.join(','), KEEPER_AUTHOR: 'oncall' }
    const { code, stdout, stderr } = await keeperCommand([...args, '--output', 'json'], env)
    if (code !== 0) throw new Error(`keeper ${args.join(' ')}: ${stdout}${stderr}`)
    return stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
  }

  /** Gives the revision, as `r12`. */
  async publish(reason: string, files: Readonly<Record<string, string>>, ...flags: string[]): Promise<string> {
    const [result] = await this.command(
      'apply',
      await writeTree(this.#configDir, files),
      '--source',
      'ci',
      '--reason',
      reason,
      ...flags,
    )
    return `r${result?.revision}`
  }

  /** Starts one OS process in which all these services join at one keeper. */
  async start(keeper: string, services: readonly Service[]): Promise<ServiceProcess> {
    const endpoints = [this.cluster.process(keeper).endpoint]
    const common = {
      cluster: 'push',
      version: '1.8.2',
      endpoints,
      ttlMs: 300_000,
      joinTimeoutMs: 60_000,
      stateDir: false,
    } as const
    const process = ServiceProcess.start({ ...common, ...services[0]?.options }, serve, { services, common })
    this.#processes.push(process)
    await process.says('serving', 1, 20_000 + services.length * 200)
    return process
  }

  async end(): Promise<void> {
    await Promise.all(this.#processes.map((process) => process.kill()))
    await this.cluster.end()
  }
}

/** `count` services named `ROLE-first` and so on. */
export const services = (
  role: string,
  first: number,
  count: number,
  zone: string,
  more: Omit<Service, 'options'> = {},
): Service[] =>
  Array.from({ length: count }, (_, at) => ({
    options: { role, instance: `${role}-${first + at}`, labels: { zone } },
    ...more,
  }))

/** What one case works with: a cluster name of its own on shared keepers, its drivers, and the operator's calls. */

import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import type {
  CommandAnswer__Output,
  LedgerRow__Output,
  ProcessHealth__Output,
  ProcessView__Output,
  PublishResult__Output,
} from '@keeper/proto'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'
import { Links } from '../harness/links.js'
import { Driver } from './driver.js'

/** An SDK whose driver is built. */
export interface BuiltSdk {
  readonly name: string
  readonly command: readonly string[]
}

type Env = Readonly<Record<string, string>>

interface RunOptions {
  readonly env?: Env
  readonly state?: string
  readonly serves?: readonly string[]
}

/** Drivers that start together would starve the keeper. */
const startingMax = 2
let starting = 0

/** A keeper takes only a few directories at a time, so the cases of a file publish one after the other. */
let publishing: Promise<unknown> = Promise.resolve()

export class Scene {
  readonly cluster = `c${randomUUID().slice(0, 8)}`
  readonly client: KeeperClient
  readonly transcript: string[] = []
  readonly stateDir: string
  readonly #endpoints: readonly string[]
  readonly #drivers: Driver[] = []
  readonly #links: Links[] = []
  readonly #files = new Map<string, unknown>()
  readonly #beganAt = performance.now()

  constructor(endpoints: readonly string[], folder: string) {
    this.#endpoints = endpoints
    this.client = new KeeperClient(endpoints, { deadlineMs: PATIENCE_MS, takesAnyRelease: true })
    this.stateDir = join(folder, this.cluster)
  }

  /** The full name of a role, a config, a lock or a key of this case. */
  name(path: string): string {
    return `${this.cluster}/${path}`
  }

  #spawn(sdk: BuiltSdk, path: string, env: Env): Driver {
    const [role, instance] = path.split('/')
    const variables = {
      KEEPER_CLUSTER: this.cluster,
      KEEPER_ROLE: role,
      KEEPER_INSTANCE: instance,
      KEEPER_ENDPOINTS: this.#endpoints.join(),
      KEEPER_TTL_MS: '120000',
      KEEPER_JOIN_TIMEOUT_MS: String(PATIENCE_MS),
      KEEPER_STATE_DIR: this.stateDir,
    }
    const log = (text: string): number =>
      this.transcript.push(`${Math.round(performance.now() - this.#beganAt)} ${text}`)
    const driver = new Driver(`${sdk.name}:${path}`, sdk.command, { ...process.env, ...variables, ...env }, log)
    this.#drivers.push(driver)
    return driver
  }

  /** Starts a driver as `role/instance`, and waits until it has joined. Rejects with the error of joining. */
  async join(sdk: BuiltSdk, path: string, env: Env = {}): Promise<Driver> {
    await until('room for a driver', () => starting < startingMax && ++starting)
    return await this.#spawn(sdk, path, env)
      .joined()
      .finally(() => starting--)
  }

  /** As `join`. It serves these commands, takes part in its role, and is known in that state. */
  async run(sdk: BuiltSdk, path: string, { env, state = 'active', serves = [] }: RunOptions = {}): Promise<Driver> {
    const driver = await this.join(sdk, path, env)
    for (const name of serves) await driver.ask('serve', { name })
    await driver.ask('run')
    await this.reaches(path, state)
    return driver
  }

  /** As `run`, with a handler of events or of a schedule that blocks. It waits until the keepers know the handler. */
  async handle(sdk: BuiltSdk, path: string, request: Env, env: Env = {}): Promise<Driver> {
    const driver = (await this.run(sdk, path, { env })).block('event', 'firing')
    await driver.ask(request.kind ? 'onEvent' : 'onSchedule', request)
    // A process tells its handlers together with its strategies, and a strategy can be asked.
    const strategy = this.name(path).replaceAll('/', '.')
    await driver.ask('strategy', { name: strategy })
    const ask = (): Promise<unknown> => this.client.call('operations', 'Discover', { role: this.name('any'), strategy })
    await this.until(`the handler of ${path}`, () => ask().catch(() => false))
    return driver
  }

  /** A way to the first keeper that the case can break. A driver uses it with `env`. */
  async link(): Promise<{ env: Env; cut(): void; loseAnswers(): void; reset(): void; heal(): void }> {
    const links = new Links()
    this.#links.push(links)
    return {
      env: { KEEPER_ENDPOINTS: await links.before('keeper', this.#endpoints[0] ?? '') },
      cut: () => links.shapeAround('keeper', [''], { stalled: true }),
      loseAnswers: () => links.shape('keeper', '', { stalled: true }),
      reset: () => links.reset(),
      heal: () => links.heal(),
    }
  }

  /** Publishes these configs as one change set that never goes back, and gives its revision. `undefined` removes one. */
  publish(configs: Readonly<Record<string, unknown>>): Promise<number> {
    for (const [name, value] of Object.entries(configs)) this.#files.set(`${this.name(name)}.json`, value)
    return this.#apply()
  }

  setRole(role: string, file: object): Promise<number> {
    this.#files.set(`_keeper/roles/${this.name(role)}.json`, file)
    return this.#apply()
  }

  /** Waits until the ledger has this standing of the config for its only process. */
  ledger(config: string, standing: string, wantedRevision: number): Promise<LedgerRow__Output> {
    return this.until(`${standing} r${wantedRevision} in the ledger of ${config}`, async () => {
      const { rows } = await this.client.call('configs', 'Ledger', { name: this.name(config) })
      return rows.find((row) => row.standing === standing && Number(row.wantedRevision) === wantedRevision)
    })
  }

  async process(path: string): Promise<ProcessView__Output | undefined> {
    const { processes } = await this.client.call('operations', 'List', { target: this.name(path) })
    return processes[0]?.life ?? undefined
  }

  /** The health of a process, as `keeper ps` shows it. */
  async health(path: string): Promise<ProcessHealth__Output | null | undefined> {
    return (await this.client.call('operations', 'List', { target: this.name(path) })).processes[0]?.health
  }

  /** Waits until the keepers know the process in this state. */
  reaches(path: string, state: string): Promise<ProcessView__Output> {
    return this.until(`${path} to be ${state}`, async () => {
      const view = await this.process(path)
      return view?.state === `LIFE_STATE_${state.toUpperCase()}` && !view.away && view
    })
  }

  async setStopped(path: string, stopped: boolean, atOnce = false): Promise<void> {
    await this.client.call('operations', 'SetStopped', { target: this.name(path), stopped, atOnce })
  }

  /** Sends a command as an operator does. `seen` gets its answers and its progress. */
  command(path: string, name: string, options: { id?: string; timeoutMs?: number; argsJson?: string } = {}) {
    const { id = randomUUID() } = options
    const seen: CommandAnswer__Output[] = []
    const follow = async (): Promise<CommandAnswer__Output | undefined> => {
      const request = { ...options, id, name, target: this.name(path), attempt: randomUUID() }
      for await (const { answers } of await this.client.watch('operations', 'Run', request)) seen.push(...answers)
      return seen.at(-1)
    }
    const answer = follow()
    answer.catch(() => {})
    return { id, seen, answer }
  }

  /** Asks again and again, with a pause that leaves the CPU to the processes. */
  until<T>(what: string, condition: () => Promise<T | undefined | false> | T | undefined | false): Promise<T> {
    return until(what, condition)
  }

  async end(): Promise<void> {
    await Promise.all(this.#drivers.map((driver) => driver.kill()))
    for (const links of this.#links) links.end()
    this.client.close()
  }

  #apply(): Promise<number> {
    const published = publishing.then(() => this.#send())
    publishing = published.catch(() => {})
    return published
  }

  async #send(): Promise<number> {
    const stream = await this.client.stream('configs', 'Apply')
    await stream.write({ header: { source: this.cluster, now: true } })
    for (const [path, value] of this.#files)
      if (value !== undefined)
        await stream.write({ file: { path, bytes: Buffer.from(JSON.stringify(value)), last: true } })
    stream.end()
    let result: PublishResult__Output | null | undefined
    for await (const answer of stream) result ??= answer.result
    if (result?.parked) result = await this.client.call('control', 'Approve', { id: result.parked.id })
    if (!result?.ok) throw new Error(`not published: ${JSON.stringify(result)}`)
    return Number(result.revision)
  }
}

import type { Assignment } from '@keeper/proto/wire'
import type { DeepReadonly } from '../config.js'
import type { Answer, Event, LifeState } from '../control/types.js'
import { noStore } from '../edge/last-good-store.js'
import { holdProcess, systemRuntime } from '../edge/system-runtime.js'
import { KeeperClientError } from '../errors.js'
import { join } from '../join.js'
import { Keeper } from '../keeper.js'
import { silentLogger } from '../logger.js'
import { type JoinOptions, resolveOptions } from '../options.js'
import { readConfigs } from './directory.js'
import type { Reply, TestInstance } from './memory-control.js'
import { MemoryKeeper, type TestAck } from './memory-keeper.js'
import { memoryTransport, type Peer } from './memory-transport.js'

export type TestJoinOptions = Omit<JoinOptions, 'endpoints' | 'stateDir' | 'handleSignals'>

/** Any name, with any value. */
type Untyped = Record<string, unknown>

/** `NoInfer`, also for TypeScript before 5.4. */
type NotInferred<T> = [T][T extends unknown ? 0 : never]

/** Values by name, each of the type that `Types` gives it. */
export type TestConfigs<Types = Untyped> = { readonly [Name in keyof Types]?: DeepReadonly<Types[Name]> | undefined }

/** An event that a test makes up; `id` and `labels` have defaults. */
export type TestEvent = Pick<Event, 'kind'> & Partial<Event>

export interface TestKeeperOptions<Types = Untyped> {
  /** They take precedence over the directory. */
  readonly configs?: TestConfigs<Types>
  /** A config directory. Each `join` compiles it, with the overlays and audiences of that process. */
  readonly directory?: string
}

/** A keeper in memory, for the tests of a service: real SDK, real protocol, no socket, no file. */
export interface TestKeeper<Types = Untyped> {
  /** Joins as `Keeper.join` does; cluster, role and instance have defaults. */
  join(options?: TestJoinOptions): Promise<Keeper>
  /**
   * Publishes a value. Resolves when every joined process that wants the config has applied, rejected or failed it,
   * with what each reported.
   */
  set<Name extends keyof Types & string>(name: Name, value: DeepReadonly<Types[Name]>): Promise<readonly TestAck[]>
  /** Publishes several values as one change set; undefined removes a config. */
  setAll(values: TestConfigs<Types>): Promise<readonly TestAck[]>
  remove(name: string): Promise<readonly TestAck[]>
  /** From now on each process that asks for `name` is refused: E_NOT_IN_AUDIENCE, or the code given. */
  refuse(name: string, code?: string): void
  /** Every connection breaks, and no keeper answers, until `reconnect`. Resolves when every process has noticed. */
  disconnect(): Promise<void>
  /** Resolves when every process that has not left is connected again, and runs with what it missed. */
  reconnect(): Promise<void>
  /**
   * Gives a process that called `run` its start, with a slot if one is given; `epoch` by default the next one. Resolves when
   * it is active, rejects when its `start` fails. A process that needs no slot starts without this call.
   */
  start(keeper: Keeper, slot?: { readonly slot: number; readonly epoch?: number }): Promise<void>
  /** Stops a process as `keeper stop` does. Resolves when its `drain` and `stop` have ended. */
  drain(keeper: Keeper): Promise<void>
  /** Gives the slot of a process to another one. Resolves when its `stop` has ended. */
  lose(keeper: Keeper): Promise<void>
  /** What `discover(role)` gives from now on, also to those that have called it. `slots` defaults to those of the list. */
  peers(role: string, list: readonly TestInstance[], options?: { readonly slots?: number }): void
  /** Sends a command to a process that called `run`. Its arguments are not checked against the schema. */
  command(keeper: Keeper, name: string, args?: unknown): Promise<Answer>
  /**
   * Gives an event to one process of each role that handles it. Resolves when the handlers have ended. Rejects E_REJECTED when
   * one throws, E_NOT_FOUND when there is none.
   */
  play(event: TestEvent): Promise<void>
  /** As `play`, for the schedules with this cron expression. */
  fire(cron: string, at?: Date): Promise<void>
  /** What `command(…, name)` resolves with from now on. Without it: nobody was there, []. */
  answer(command: string, reply: Reply): void
  /** All that processes reported, oldest first. */
  readonly acks: readonly TestAck[]
  /** Every joined process leaves. */
  close(): Promise<void>
}

/** `createTestKeeper<Configs>()` takes only the names and values that `keeper types` describes. */
export function createTestKeeper<Types = Untyped>(options?: TestKeeperOptions<NotInferred<Types>>): TestKeeper<Types>
/** Takes any name and value. This signature is the last, because `ReturnType` reads the last one. */
export function createTestKeeper(options?: TestKeeperOptions): TestKeeper
export function createTestKeeper({ configs, directory }: TestKeeperOptions = {}): TestKeeper {
  const keeper = new MemoryKeeper()
  if (configs || directory !== undefined) keeper.publish(configs ?? {})
  return new InMemoryTestKeeper(keeper, directory)
}

class InMemoryTestKeeper implements TestKeeper {
  readonly #keeper: MemoryKeeper
  /** With their instances. */
  readonly #joined = new Map<Keeper, string>()
  // Retries at once: a test waits for nothing that it did not ask for.
  readonly #runtime = { ...systemRuntime(), unit: () => Math.random() * 0.02 }
  readonly #directory: string | undefined
  #connected = true
  #instances = 0

  constructor(keeper: MemoryKeeper, directory: string | undefined) {
    this.#directory = directory
    this.#keeper = keeper
  }

  get acks(): readonly TestAck[] {
    return this.#keeper.acks
  }

  async join(given: TestJoinOptions = {}): Promise<Keeper> {
    const instance = `test-${++this.#instances}`
    const options = resolveOptions({ cluster: 'test', role: 'test', instance, logger: silentLogger, ...given }, {})
    const labels = { ...options.labels, cluster: options.cluster, role: options.role, instance: options.instance }
    if (this.#directory !== undefined)
      this.#keeper.files.set(options.instance, await readConfigs(this.#directory, labels))
    const transport = memoryTransport((peer) => this.#accept(peer), this.#runtime.defer)
    const joining = join(options, { runtime: this.#runtime, transport, store: noStore })
    const keeper = new Keeper(await held(joining))
    this.#joined.set(keeper, options.instance)
    return keeper
  }

  async set(name: string, value: unknown): Promise<readonly TestAck[]> {
    if (value === undefined) throw new KeeperClientError('E_INVALID_ARGUMENT', 'to remove a config, use remove')
    return this.setAll({ [name]: value })
  }

  remove(name: string): Promise<readonly TestAck[]> {
    return this.setAll({ [name]: undefined })
  }

  async setAll(values: Readonly<Record<string, unknown>>): Promise<readonly TestAck[]> {
    await this.#delivered()
    const revision = this.#keeper.publish(values)
    return this.#keeper.settled(Object.keys(values), revision)
  }

  async start(keeper: Keeper, place?: { readonly slot: number; readonly epoch?: number }): Promise<void> {
    const { control } = this.#keeper
    const slot = place && { hasSlots: true, slot: place.slot, epoch: control.nextEpoch(place.epoch) }
    await this.#assign(keeper, { ...slot }, 'active')
  }

  drain(keeper: Keeper): Promise<void> {
    const { control } = this.#keeper
    return this.#assign(keeper, { ...control.assignmentOf(this.#nameOf(keeper)), stopped: true }, 'standby')
  }

  lose(keeper: Keeper): Promise<void> {
    return this.#assign(keeper, { hasSlots: true }, 'standby')
  }

  peers(role: string, list: readonly TestInstance[], { slots }: { readonly slots?: number } = {}): void {
    this.#keeper.control.peers(role, list, slots)
  }

  async command(keeper: Keeper, name: string, args?: unknown): Promise<Answer> {
    await this.#delivered()
    return await held(this.#keeper.control.command(this.#nameOf(keeper), name, args))
  }

  async play(event: TestEvent): Promise<void> {
    await this.#delivered()
    const handled = this.#keeper.control.handle(event.kind, ({ events }) =>
      events.some(({ kind, role = event.role }) => kind === event.kind && role === event.role) ? event : undefined,
    )
    await held(handled)
  }

  async fire(cron: string, at = new Date()): Promise<void> {
    await this.#delivered()
    const handled = this.#keeper.control.handle(`the schedule "${cron}"`, ({ schedules }) => {
      const found = schedules.find((one) => one.cron === cron.trim().replace(/\s+/g, ' '))
      return found && { kind: 'schedule', schedule: `${found.timeZone} ${found.cron}`, atWallMs: at.getTime() }
    })
    await held(handled)
  }

  answer(command: string, reply: Reply): void {
    this.#keeper.control.reply(command, reply)
  }

  refuse(name: string, code = 'E_NOT_IN_AUDIENCE'): void {
    this.#keeper.refuse(name, code)
  }

  async disconnect(): Promise<void> {
    this.#connected = false
    this.#keeper.dropAll()
    await this.#all((state) => state !== 'live')
  }

  async reconnect(): Promise<void> {
    this.#connected = true
    await held(this.#all((state) => state !== 'away'))
    await this.#delivered()
    await this.#keeper.quiet()
  }

  async close(): Promise<void> {
    await Promise.all([...this.#joined.keys()].map((keeper) => keeper.leave()))
    this.#runtime.close()
  }

  async #assign(keeper: Keeper, assignment: Assignment, wanted: LifeState): Promise<void> {
    const instance = this.#nameOf(keeper)
    await this.#delivered()
    this.#keeper.control.assign(instance, assignment)
    // What it was before may be what is wanted.
    await this.#delivered()
    await held(this.#keeper.control.reaches(instance, wanted))
  }

  #nameOf(keeper: Keeper): string {
    const name = this.#joined.get(keeper)
    if (name === undefined) throw new KeeperClientError('E_INVALID_ARGUMENT', 'this Keeper has not joined here')
    return name
  }

  /** What processes have reported until now has arrived: a frame takes a turn to be sent and one to come. */
  async #delivered(): Promise<void> {
    for (let turn = 0; turn < 3; turn++) await new Promise<void>((resolve) => this.#runtime.defer(resolve))
  }

  #accept(peer: Peer) {
    if (!this.#connected) throw new KeeperClientError('E_CONNECTION', 'the test keeper is disconnected')
    return this.#keeper.attach(peer)
  }

  async #all(holds: (state: Keeper['status']['state']) => boolean): Promise<void> {
    await Promise.all([...this.#joined.keys()].map((keeper) => reaches(keeper, holds)))
  }
}

/** Keeps the process running until `promise` is settled. Nothing else here does: a test that fails must end. */
function held<T>(promise: Promise<T>): Promise<T> {
  return promise.finally(holdProcess())
}

function reaches(keeper: Keeper, holds: (state: Keeper['status']['state']) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const stop = keeper.onConnection(({ state }) => {
      if (!holds(state)) return
      stop()
      resolve()
    })
    if (!holds(keeper.status.state)) return
    stop()
    resolve()
  })
}

import { invalidArgument } from '../arguments.js'
import type { Control } from '../control/control.js'
import type { Answer, LifeState } from '../control/types.js'
import { noStore } from '../edge/last-good-store.js'
import { holdProcess, systemRuntime } from '../edge/system-runtime.js'
import { KeeperClientError } from '../errors.js'
import { join } from '../join.js'
import { Keeper } from '../keeper.js'
import { type Logger, silentLogger } from '../logger.js'
import { type ResolvedOptions, resolveOptions } from '../options.js'
import { readConfigs } from './directory.js'
import type { Reply } from './memory-commands.js'
import type { TestAck } from './memory-configs.js'
import { handles } from './memory-events.js'
import { MemoryKeeper } from './memory-keeper.js'
import type { TestInstance } from './memory-presence.js'
import type { TestSlot } from './memory-slots.js'
import { memoryTransport, type Peer, type PeerHandler } from './memory-transport.js'
import type { Process } from './processes.js'
import { warnOfMissingFeatures } from './role-files.js'
import type { NotInferred, TestEvent, TestJoinOptions, TestKeeper, TestKeeperOptions, Untyped } from './types.js'

/** `createTestKeeper<Configs>()` takes only the names and values that `keeper types` describes. */
export function createTestKeeper<Types = Untyped>(options?: TestKeeperOptions<NotInferred<Types>>): TestKeeper<Types>
/** Takes any name and value. This signature is the last, because `ReturnType` reads the last one. */
export function createTestKeeper(options?: TestKeeperOptions): TestKeeper
export function createTestKeeper({
  configs,
  directory,
  manualSlots = directory !== undefined,
}: TestKeeperOptions = {}): TestKeeper {
  const keeper = new MemoryKeeper()
  keeper.slots.isManual = manualSlots
  if (configs || directory !== undefined) keeper.publish(configs ?? {})
  return new InMemoryTestKeeper(keeper, directory)
}

interface Joined {
  readonly instance: string
  readonly path: string
  /** What the SDK has logged of `drain` and `stop` callbacks that threw or were late. */
  readonly failures: string[]
  isCutOff: boolean
}

class InMemoryTestKeeper implements TestKeeper {
  readonly #keeper: MemoryKeeper
  readonly #joined = new Map<Keeper, Joined>()
  readonly #controls = new Map<Keeper, Control>()
  // Tiny random numbers shorten all backoffs, so that tests do not wait for retries.
  readonly #runtime = { ...systemRuntime(), unit: () => Math.random() * 0.02 }
  readonly #directory: string | undefined
  #instances = 0

  constructor(keeper: MemoryKeeper, directory: string | undefined) {
    this.#directory = directory
    this.#keeper = keeper
  }

  get acks(): readonly TestAck[] {
    return this.#keeper.configs.acks
  }

  async join(given: TestJoinOptions = {}): Promise<Keeper> {
    const defaults = { cluster: 'test', role: 'test', instance: `test-${++this.#instances}`, logger: silentLogger }
    const resolved = resolveOptions({ ...defaults, ...given }, {})
    const instance = resolved.instance || defaults.instance
    const path = `${resolved.cluster}/${resolved.role}/${instance}`
    const joined: Joined = { instance, path, failures: [], isCutOff: false }
    const options = { ...resolved, instance, logger: collectingFailures(resolved.logger, joined.failures) }
    await this.#compileFor(path, options)
    const transport = memoryTransport((peer) => this.#accept(joined, peer), this.#runtime.defer)
    const parts = await keepAliveDuring(join(options, { runtime: this.#runtime, transport, store: noStore }))
    const keeper = new Keeper(parts)
    this.#controls.set(keeper, parts.client.control)
    this.#joined.set(keeper, joined)
    return keeper
  }

  async set(name: string, value: unknown): Promise<readonly TestAck[]> {
    if (value === undefined) throw invalidArgument('to remove a config, use remove')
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

  async start(keeper: Keeper, slot?: TestSlot): Promise<void> {
    const { slots } = this.#keeper
    // Before any wait, so that the role file gives no slot meanwhile.
    if (slot) slots.script(keeper.self.role, slot)
    await this.#driveTo(keeper, 'active', (process) => {
      if (slot) slots.give(process, slot)
      else slots.admit(process)
      process.isStopped = false
    })
  }

  drain(keeper: Keeper): Promise<void> {
    return this.#driveTo(keeper, 'standby', (process) => {
      process.isStopped = true
    })
  }

  lose(keeper: Keeper): Promise<void> {
    return this.#driveTo(keeper, 'standby', (process) => {
      this.#keeper.slots.take(process)
      process.isStopped = false
    })
  }

  async checkHealth(keeper: Keeper): Promise<string | undefined> {
    const { instance } = this.#joinedAs(keeper)
    await this.#delivered()
    const { health, lifecycle } = this.#controls.get(keeper) ?? {}
    if (!health || !lifecycle) throw invalidArgument(`${instance} has no health function: call keeper.health first`)
    const { state } = lifecycle.report
    if (state !== 'active' && state !== 'joined')
      throw invalidArgument(`${instance} is in the state ${state}, in which its health is not checked: start it first`)
    const fault = await keepAliveDuring(health.checkNow())
    await this.#delivered()
    return fault || undefined
  }

  peers(role: string, list: readonly TestInstance[], { slots }: { readonly slots?: number } = {}): void {
    this.#keeper.presence.script(role, list, slots)
  }

  async command(keeper: Keeper, name: string, args?: unknown): Promise<Answer> {
    await this.#delivered()
    return await keepAliveDuring(this.#keeper.commands.send(this.#runningProcess(keeper, 'E_CONNECTION'), name, args))
  }

  async play(event: TestEvent): Promise<void> {
    await this.#delivered()
    await keepAliveDuring(
      this.#keeper.events.play(event.kind, (served) => (handles(served, event) ? event : undefined)),
    )
  }

  async fire(cron: string, at = new Date()): Promise<void> {
    await this.#delivered()
    const handled = this.#keeper.events.play(`the schedule "${cron}"`, ({ schedules }) => {
      const found = schedules.find((one) => one.cron === cron.trim().replace(/\s+/g, ' '))
      return found && { kind: 'schedule', schedule: `${found.timeZone} ${found.cron}`, atWallMs: at.getTime() }
    })
    await keepAliveDuring(handled)
  }

  answer(command: string, reply: Reply): void {
    this.#keeper.commands.replies.set(command, reply)
  }

  refuse(name: string, code = 'E_NOT_IN_AUDIENCE'): void {
    this.#keeper.configs.refused.set(name, code)
  }

  async disconnect(keeper?: Keeper): Promise<void> {
    if (keeper) this.#cutOff(keeper)
    else this.#keeper.goDown()
    await Promise.all(this.#oneOrAll(keeper).map((one) => reaches(one, (state) => state !== 'live')))
  }

  async reconnect(keeper?: Keeper): Promise<void> {
    const keepers = this.#oneOrAll(keeper)
    for (const one of keepers) this.#joinedAs(one).isCutOff = false
    this.#keeper.comeBack()
    await keepAliveDuring(Promise.all(keepers.map((one) => reaches(one, (state) => state !== 'away'))))
    await this.#delivered()
    await this.#keeper.configs.quiet()
  }

  async close(): Promise<void> {
    this.#keeper.events.stop()
    await keepAliveDuring(Promise.all([...this.#joined.keys()].map((keeper) => keeper.leave())))
    this.#keeper.timers.clear()
    this.#runtime.close()
  }

  async #compileFor(path: string, { labels, cluster, role, instance }: ResolvedOptions): Promise<void> {
    if (this.#directory === undefined) return
    const files = await this.#keeper.idle.during(readConfigs(this.#directory, { ...labels, cluster, role, instance }))
    warnOfMissingFeatures(files.own ?? [])
    this.#keeper.configs.load(path, files)
  }

  /** Changes a process's desired state, and waits until the process and the discovery lists show it. */
  async #driveTo(keeper: Keeper, wanted: LifeState, change: (process: Process) => void): Promise<void> {
    const { processes, slots } = this.#keeper
    const { instance, failures } = this.#joinedAs(keeper)
    failures.length = 0
    await this.#delivered()
    const process = this.#runningProcess(keeper, 'E_STOPPED')
    change(process)
    process.reason = ''
    processes.changed()
    // Lets the change arrive first, because the old state may already equal `wanted`.
    await this.#delivered()
    const isThere = (): boolean => {
      if (process.ended) throw new KeeperClientError('E_STOPPED', `${instance} has left`)
      // A process whose `stop` hangs has a reason too, but it has reached the standby.
      const hasHung = wanted === 'standby' && process.probeFault !== ''
      if (process.reason !== '' && !hasHung) throw new KeeperClientError('E_STOPPED', `start failed: ${process.reason}`)
      if (wanted === 'active' && slots.isWaiting(process))
        throw invalidArgument(`${instance} stands by, because it has no slot`)
      return process.state === wanted
    }
    await keepAliveDuring(processes.until(isThere))
    await this.#delivered()
    if (wanted === 'standby' && failures.length > 0) throw new KeeperClientError('E_REJECTED', failures.join('; '))
  }

  /**
   * Returns the process of `keeper`. Throws `code` if it is disconnected, and also throws if it has not called `run`.
   */
  #runningProcess(keeper: Keeper, code: string): Process {
    const { instance } = this.#joinedAs(keeper)
    const process = this.#connectedProcess(keeper)
    if (!process) throw new KeeperClientError(code, `${instance} has left, or is not connected`)
    if (process.state === 'joined') throw invalidArgument(`${instance} has not called run`)
    return process
  }

  #connectedProcess(keeper: Keeper): Process | undefined {
    const process = this.#keeper.processes.find(this.#joinedAs(keeper).path)
    return keeper.status.state === 'live' && process?.peer ? process : undefined
  }

  #cutOff(keeper: Keeper): void {
    this.#joinedAs(keeper).isCutOff = true
    const process = this.#connectedProcess(keeper)
    process?.peer?.end()
    if (process) this.#keeper.processes.detach(process)
  }

  #joinedAs(keeper: Keeper): Joined {
    const joined = this.#joined.get(keeper)
    if (!joined) throw invalidArgument('this Keeper has not joined here')
    return joined
  }

  #oneOrAll(keeper: Keeper | undefined): Keeper[] {
    return keeper ? [keeper] : [...this.#joined.keys()]
  }

  /** Waits until all frames so far have arrived. A frame takes one tick to be sent and one to be received. */
  async #delivered(): Promise<void> {
    for (let turn = 0; turn < 3; turn++) await new Promise<void>((resolve) => this.#runtime.defer(resolve))
  }

  #accept({ isCutOff, instance }: Joined, peer: Peer): PeerHandler {
    if (isCutOff) throw new KeeperClientError('E_CONNECTION', `${instance} is disconnected`)
    return this.#keeper.attach(peer)
  }
}

/** Wraps a logger to collect failures of `drain` and `stop`, which the SDK reports only in the log. */
const collectingFailures = (logger: Logger, failures: string[]): Logger => ({
  info: (fields, message) => logger.info(fields, message),
  warn(fields, message) {
    if (/^(?:drain|stop) failed: /.test(message)) failures.push(message)
    logger.warn(fields, message)
  },
})

/** Keeps Node alive until `promise` settles. Nothing else here does, so that a failed test still exits. */
function keepAliveDuring<T>(promise: Promise<T>): Promise<T> {
  return promise.finally(holdProcess())
}

/** Resolves when the connection state satisfies `holds`, now or later. */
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

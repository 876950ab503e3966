/** A service with the Node SDK under a supervisor, in virtual time. It has the configs a and b. */

import type { Memory } from '../../../sdk/src/core/client-deps.js'
import type { RunsAs, StartFile, StartNotes } from '../../../sdk/src/core/start/notes.js'
import { join } from '../../../sdk/src/join.js'
import { Keeper } from '../../../sdk/src/keeper.js'
import type { KeeperParts } from '../../../sdk/src/keeper-parts.js'
import { silentLogger } from '../../../sdk/src/logger.js'
import { resolveOptions } from '../../../sdk/src/options.js'
import { MemoryKeeper } from '../../../sdk/src/testing/memory-keeper.js'
import { memoryTransport } from '../../../sdk/src/testing/memory-transport.js'
import { VirtualRuntime } from '../../../sdk/src/testing/virtual-runtime.js'

/** Where a value fails. A value is such a word, or any other text, and a number. */
export const harms = ['ends-main', 'ends-call', 'fails-call', 'ends-start', 'fails-start', 'ends-after-start'] as const
export type Harm = (typeof harms)[number]

export interface Program {
  readonly runs: boolean
  readonly hasCallbacks: boolean
  /** The time from its values to its callbacks and `run`. */
  readonly initMs: number
  readonly runsAs?: RunsAs
  /** Its `start` uses the values from before `run`. */
  readonly readsEarly?: boolean
  readonly hasAgent?: boolean
}

interface Run {
  state: 'starting' | 'serving' | 'ended'
  readonly bornMs?: number
  parts?: KeeperParts
  keeper?: Keeper
  /** The values with which it began to serve. */
  startedWith?: string[]
}

const RESTART_MS = 500

export class Service {
  readonly keepers = new MemoryKeeper()
  readonly runtime = Object.assign(new VirtualRuntime(), { defer: queueMicrotask })
  program: Program
  /** A failure that has nothing to do with the values. */
  outage: Harm | undefined
  crashes = 0
  /** How often the notes have been written. */
  writes = 0
  run: Run = { state: 'ended' }
  #crashedAfterMs = 0
  #memory: Memory | undefined
  #notes: StartNotes | undefined
  #cancelRestart = (): void => {}

  constructor(program: Program) {
    this.program = program
    // The keeper would count real turns of the event loop before it gives out a slot.
    this.keepers.idle.reached = () => this.#sleep(10)
  }

  get values(): string[] {
    return this.run.parts?.client.configs.entries().map(({ held }) => String(held?.value)) ?? []
  }

  /** What it reports of each config. */
  get states(): string[] {
    const entries = this.run.parts?.client.configs.entries() ?? []
    return entries.map((entry) => (entry.asHeld().restartFor ? 'needs restart' : entry.reported))
  }

  async publish(values: Readonly<Record<string, string>>, thenMs = 1_000): Promise<void> {
    this.keepers.publish(Object.fromEntries(Object.entries(values).map(([name, value]) => [`push/${name}`, value])))
    await this.pass(thenMs)
  }

  pass(ms: number): Promise<void> {
    return this.runtime.advance(ms)
  }

  /** Ends the process at once. Nothing restarts it. */
  kill(): void {
    this.#cancelRestart()
    this.#crashedAfterMs = 0
    this.run.state = 'ended'
    void this.run.parts?.client.leave('killed')
  }

  async stop(): Promise<void> {
    void this.run.keeper?.leave()
    await this.pass(RESTART_MS)
    this.kill()
  }

  async start(thenMs = 60_000): Promise<void> {
    this.#launch()
    await this.pass(thenMs)
  }

  #launch(): void {
    const run: Run = { state: 'starting', bornMs: this.runtime.monotonicMs() }
    this.run = run
    this.#main(run).catch(() => this.#crash(run))
  }

  #crash(run: Run): void {
    if (run.state === 'ended') return
    this.kill()
    this.crashes++
    this.#crashedAfterMs = this.runtime.monotonicMs() - (run.bornMs ?? 0)
    this.#cancelRestart = this.runtime.setTimer(RESTART_MS, () => this.#launch())
  }

  async #main(run: Run): Promise<void> {
    const { runs, hasCallbacks, initMs, readsEarly } = this.program
    run.parts = await this.#join(run)
    const keeper = new Keeper(run.parts)
    run.keeper = keeper
    const configs = [await keeper.config<string>('push/a'), await keeper.config<string>('push/b')]
    const read = (): string[] => configs.map(({ value }) => value)
    const meet = (harm: Harm, values: readonly string[]): void => {
      if (this.outage !== harm && !values.some((value) => value.startsWith(harm))) return
      if (harm === 'fails-call' || harm === 'fails-start') throw new Error(harm)
      this.#crash(run)
    }
    const serve = (values: string[]): void => {
      if (run.state !== 'ended') Object.assign(run, { state: 'serving', startedWith: values })
    }
    await this.#sleep(initMs)
    meet('ends-main', read())
    const callback = async (value: string): Promise<void> => {
      await this.#sleep(20)
      meet('ends-call', [value])
      meet('fails-call', [value])
    }
    if (hasCallbacks) for (const config of configs) config.onUpdate(callback, { initial: true })
    await keeper.ready()
    if (!runs) return serve(read())
    const early = read()
    const start = async (): Promise<void> => {
      const values = readsEarly ? early : read()
      await this.#sleep(200)
      meet('ends-start', values)
      meet('fails-start', values)
      this.runtime.setTimer(5, () => {
        meet('ends-after-start', values)
        serve(values)
      })
    }
    keeper.run({ start })
  }

  #join(run: Run): Promise<KeeperParts> {
    const { runtime } = this
    const labels = this.program.hasAgent ? { deployed: '1' } : {}
    const identity = { cluster: 'push', role: 'room', instance: 'room-1', labels, logger: silentLogger }
    const save = async (memory: Memory): Promise<void> => {
      if (run.state !== 'ended') this.#memory = memory
    }
    const write = (notes: StartNotes): void => {
      if (run.state === 'ended') return
      this.writes++
      this.#notes = notes.routine || notes.isDoubtful || notes.suspects.length > 0 ? notes : undefined
    }
    const startFile = async (): Promise<StartFile> => ({ found: this.#notes, write, release() {} })
    const env = { KEEPER_RUNS_AS: this.program.runsAs, KEEPER_CRASHED_AFTER_MS: String(this.#crashedAfterMs) }
    return join(resolveOptions(identity, env), {
      runtime,
      transport: memoryTransport((peer) => this.keepers.attach(peer), runtime.defer),
      endProcess: () => this.#crash(run),
      store: { load: async () => this.#memory, save, startFile },
    })
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.runtime.setTimer(ms, resolve))
  }
}

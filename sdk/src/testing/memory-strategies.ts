import type { Plain } from '@keeper/proto/wire'
import type { Instance } from '../control/types.js'
import { KeeperClientError } from '../errors.js'
import { keeperLimits } from './keeper-limits.js'
import type { MemoryPresence } from './memory-presence.js'
import type { Process } from './processes.js'
import type { Serving } from './serving.js'
import type { Timers } from './timers.js'

type Question = Plain.StrategyQuestion
type Choice = Plain.StrategyAnswer

/** Sends picks to the processes that serve a named strategy, round-robin. */
export class MemoryStrategies {
  readonly #serving: Serving
  readonly #presence: MemoryPresence
  readonly #timers: Timers
  readonly #open = new Map<number, (choice: Choice) => void>()
  #ids = 0

  constructor(serving: Serving, presence: MemoryPresence, timers: Timers) {
    this.#serving = serving
    this.#presence = presence
    this.#timers = timers
  }

  /** Rejects with E_NOT_FOUND, E_UNAVAILABLE, E_TIMEOUT, E_STRATEGY. */
  async choose(question: Question): Promise<Instance[]> {
    const { role, strategy, count } = question
    const id = ++this.#ids
    const { names, reason } = await this.#ask(this.#serverOf(strategy, id), id, question)
    if (reason !== undefined) throw new KeeperClientError('E_STRATEGY', `strategy ${strategy}: ${reason}`)
    const byName = new Map(this.#presence.list(role).map(({ instance }) => [instance.name, instance]))
    return names.slice(0, count).flatMap((name) => byName.get(name) ?? [])
  }

  answered(choice: Choice): void {
    this.#open.get(choice.id)?.(choice)
  }

  #serverOf(strategy: string, turn: number): Process {
    const all = this.#serving.all().filter(({ body }) => body.strategies.includes(strategy))
    if (all.length === 0) throw new KeeperClientError('E_NOT_FOUND', `no process serves the strategy ${strategy}`)
    const connected = all.filter(({ signal }) => !signal.aborted)
    const server = connected[(turn - 1) % connected.length]
    if (server) return server.process
    throw new KeeperClientError('E_UNAVAILABLE', `the processes that serve the strategy ${strategy} do not answer now`)
  }

  #ask(process: Process, id: number, question: Question): Promise<Choice> {
    const { strategyMs } = keeperLimits
    const late = `strategy ${question.strategy} did not answer within ${strategyMs} ms`
    return new Promise<Choice>((resolve, reject) => {
      const cancel = this.#timers.set(strategyMs, () => reject(new KeeperClientError('E_TIMEOUT', late)))
      this.#open.set(id, (choice) => {
        cancel()
        resolve(choice)
      })
      this.#serving.send(process, { ask: { id, question } })
    }).finally(() => this.#open.delete(id))
  }
}

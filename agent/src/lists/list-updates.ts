/**
 * Delivers a program's files again when the instances that they list change, and after a delivery has failed.
 * Agents and `keeper exec` share it.
 */

import type { ConfigReader, FedConfigs, Taken } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import { revisionOf } from '../files/file-set.js'
import { Recoverable } from '../files/recoverable.js'
import { limits } from '../limits.js'
import { NotUp } from '../proxy/probe.js'
import { InstanceLists, type ListsOptions } from './instance-lists.js'

interface Delivery {
  readonly reader: ConfigReader
  readonly configs: FedConfigs
  readonly context: Omit<Parameters<ConfigReader['apply']>[1], 'signal'>
}

/**
 * One delivery runs at a time, and the next takes all changes that came meanwhile. A changed config interrupts an
 * update, but not the other way round: a role that keeps changing would otherwise let no reload finish.
 */
export class ListUpdates {
  readonly lists: InstanceLists
  readonly #options: ListsOptions
  /** What the program took last; before that, the newest. So the lists go on beside a config that has failed. */
  #base: (Delivery & { readonly isTaken: boolean }) | undefined
  /** The delivery in progress. */
  #running: AbortController | undefined
  #timer: NodeJS.Timeout | undefined
  #timerMs = 0
  #isDue = false
  #isClosed = false
  /** What the keepers were told last about `#base`. */
  #reported: string | undefined
  /** True while a program that is not up has time to recover with the configs that have failed. */
  #staysOnFailed = false

  constructor(options: ListsOptions) {
    this.#options = options
    this.lists = new InstanceLists(options, () => {
      this.#isDue = true
      this.#schedule(limits.listBatchMs)
    })
  }

  /** Returns `reader` with updates of its lists. */
  around(reader: ConfigReader): ConfigReader {
    const apply: ConfigReader['apply'] = async (configs, { signal, ...context }) => {
      const delivery = { reader, configs, context }
      if (!this.#base?.isTaken) this.#base = { ...delivery, isTaken: false }
      return await this.#deliverConfigs(delivery, signal)
    }
    return { ...reader, apply, runs: () => (this.#staysOnFailed ? undefined : reader.runs?.()) }
  }

  close(): void {
    this.#isClosed = true
    this.lists.close()
    this.#running?.abort()
    clearTimeout(this.#timer)
  }

  /**
   * After a failure the program gets the configs that work, with their lists. If the failure passes, it gets the new
   * ones again, and the keepers learn the outcome.
   */
  async #deliverConfigs(delivery: Delivery, signal: AbortSignal): Promise<Taken> {
    const { reader, configs } = delivery
    try {
      const taken = await this.#deliver(delivery, limits.listBatchMs, signal)
      this.#reported = taken
      return taken
    } catch (error) {
      signal.throwIfAborted()
      const isNotUp = error instanceof NotUp
      // The lists cannot wait, so the recovery of a program with lists says nothing about the new configs.
      this.#staysOnFailed = isNotUp && !this.lists.isFollowing
      const runs = this.#staysOnFailed ? undefined : reader.runs?.()
      if (runs) {
        this.#base = { reader, configs: runs, context: { revision: revisionOf(runs) }, isTaken: true }
        this.#reported = undefined
        this.#isDue = true
        this.#schedule(limits.listBatchMs)
      }
      if (error instanceof Recoverable && (this.#staysOnFailed || !isNotUp))
        void error
          .recovery(signal)
          .then(() => this.#deliverConfigs(delivery, signal))
          .catch((again: unknown) => new Error(reasonOf(again)))
          .then((outcome) => signal.aborted || this.#isClosed || this.#options.link.fared(configs, outcome))
      throw error
    }
  }

  /** After a failure, the next update follows in `retryMs`. */
  async #deliver(delivery: Delivery, retryMs: number, cancelled?: AbortSignal): Promise<Taken> {
    const { reader, configs, context } = delivery
    const own = new AbortController()
    const signal = cancelled ?? own.signal
    this.#running?.abort()
    this.#running = own
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#isDue = false
    let pauseMs: number = limits.listBatchMs
    try {
      this.lists.begin(delivery === this.#base && this.#base.isTaken ? 'taken' : 'new')
      const taken = await reader.apply(configs, { ...context, signal })
      signal.throwIfAborted()
      this.lists.commit()
      this.#base = { reader, configs, context: { revision: context.revision }, isTaken: true }
      return taken
    } catch (error) {
      if (this.#running === own && !this.#isDue) [this.#isDue, pauseMs] = [this.lists.isFollowing, retryMs]
      throw error
    } finally {
      if (this.#running === own) this.#running = undefined
      this.#schedule(pauseMs)
    }
  }

  #schedule(inMs: number): void {
    if (!this.#isDue || this.#running || this.#isClosed) return
    // A change does not wait for the retry of a failure.
    if (this.#timer && this.#timerMs <= inMs) return
    clearTimeout(this.#timer)
    this.#timerMs = inMs
    this.#timer = setTimeout(() => void this.#update(), inMs)
  }

  async #update(): Promise<void> {
    const base = this.#base
    if (!base) return
    const delivered = this.#deliver(base, limits.listRetryMs)
    const own = this.#running
    const outcome = await delivered.catch((error: unknown) => {
      const what = this.lists.isFollowing ? 'its list of instances is out of date' : 'its earlier files have failed too'
      return new Error(`${what}: ${reasonOf(error)}`)
    })
    const text = outcome instanceof Error ? outcome.message : outcome
    if (own?.signal.aborted || text === this.#reported) return
    this.#reported = text
    if (outcome instanceof Error) this.#options.tell(text)
    this.#options.link.fared(base.configs, outcome)
  }
}

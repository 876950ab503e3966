/**
 * Delivers a program's files again when the instances that they list change, or when it recovers from a failed reload.
 * Agents and `keeper exec` share it.
 */

import type { ConfigReader, FedConfigs, Taken } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { NotUp } from '../proxy/probe.js'
import { InstanceLists, type ListsOptions } from './instance-lists.js'

interface Delivery {
  readonly reader: ConfigReader
  readonly configs: FedConfigs
  readonly revision: number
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

  constructor(options: ListsOptions) {
    this.#options = options
    this.lists = new InstanceLists(options, () => {
      this.#isDue = true
      this.#schedule(limits.listBatchMs)
    })
  }

  /** Returns `reader` with updates of its lists. */
  around(reader: ConfigReader): ConfigReader {
    const apply: ConfigReader['apply'] = async (configs, { revision, signal }) => {
      const delivery = { reader, configs, revision }
      if (!this.#base?.isTaken) this.#base = { ...delivery, isTaken: false }
      return await this.#deliverConfigs(delivery, signal)
    }
    return { ...reader, apply }
  }

  close(): void {
    this.#isClosed = true
    this.lists.close()
    this.#running?.abort()
    clearTimeout(this.#timer)
  }

  /** If the program is not up with the new files but recovers, the keepers learn that it has taken them after all. */
  async #deliverConfigs(delivery: Delivery, signal: AbortSignal): Promise<Taken> {
    try {
      const taken = await this.#deliver(delivery, limits.listBatchMs, signal)
      this.#reported = taken
      return taken
    } catch (error) {
      // A program with lists gets the files from before again, so its recovery says nothing about the new ones.
      if (error instanceof NotUp && !this.lists.isFollowing)
        void error
          .recovery(signal)
          .then(async () => this.#options.link.fared(delivery.configs, await this.#deliverConfigs(delivery, signal)))
          // The first failure stands.
          .catch(() => {})
      throw error
    }
  }

  /** After a failure, the next update follows in `retryMs`. */
  async #deliver(delivery: Delivery, retryMs: number, cancelled?: AbortSignal): Promise<Taken> {
    const { reader, configs, revision } = delivery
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
      const taken = await reader.apply(configs, { revision, signal })
      signal.throwIfAborted()
      this.lists.commit()
      this.#base = { ...delivery, isTaken: true }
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
    const outcome = await delivered.catch(
      (error: unknown) => new Error(`its list of instances is out of date: ${reasonOf(error)}`),
    )
    const text = outcome instanceof Error ? outcome.message : outcome
    if (own?.signal.aborted || text === this.#reported) return
    this.#reported = text
    if (outcome instanceof Error) this.#options.tell(text)
    this.#options.link.fared(base.configs, outcome)
  }
}

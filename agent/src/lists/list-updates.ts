/**
 * Delivers a program's files again when the instances that they list change, and after a delivery has failed.
 * Agents and `keeper exec` share it.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import type { ConfigReader, FedConfigs, Taken } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import { Recoverable } from '../files/file-rules.js'
import { revisionOf } from '../files/file-set.js'
import { limits } from '../limits.js'
import { InstanceLists, type ListsOptions } from './instance-lists.js'

interface Delivery {
  readonly reader: ConfigReader
  readonly configs: FedConfigs
  readonly context: Omit<Parameters<ConfigReader['apply']>[1], 'signal'>
}

/**
 * One delivery runs at a time, and the next one has all changes that came meanwhile. A changed config interrupts a list update. A list update interrupts
 * nothing, because a role that keeps changing would let no reload finish.
 */
export class ListUpdates {
  readonly lists: InstanceLists
  readonly #options: ListsOptions
  /** The configs that the program has, or the newest ones until it has any. So list updates continue while a config is refused. */
  #base: (Delivery & { readonly isTaken: boolean }) | undefined
  /** The delivery in progress. */
  #running: AbortController | undefined
  #timer: NodeJS.Timeout | undefined
  #timerMs = 0
  #isDue = false
  #isClosed = false
  /** The last outcome of `#base` that was reported to the keepers. */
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
    const apply: ConfigReader['apply'] = async (configs, { signal, ...context }) => {
      const delivery = { reader, configs, context }
      if (!this.#base?.isTaken) this.#base = { ...delivery, isTaken: false }
      return await this.#deliverConfigs(delivery, signal)
    }
    return { ...reader, apply }
  }

  /** Call it when a process is up. It has read any files that were waiting for a start, and a new delivery reports that. */
  up(): void {
    if (this.#reported !== 'standby' && this.#reported !== 'unread') return
    this.#isDue = true
    this.#schedule(0)
  }

  close(): void {
    this.#isClosed = true
    this.lists.close()
    this.#running?.abort()
    clearTimeout(this.#timer)
  }

  /**
   * After a failure, list updates continue with the configs that the program has. The delivery is repeated when the cause has passed, or else after `offerMs`,
   * and its outcome is reported to the keepers.
   */
  async #deliverConfigs(
    delivery: Delivery,
    signal: AbortSignal,
    offerMs: number = limits.offerFirstMs,
  ): Promise<Taken> {
    const { reader, configs } = delivery
    try {
      const taken = await this.#deliver(delivery, signal)
      this.#reported = taken
      return taken
    } catch (error) {
      signal.throwIfAborted()
      const runs = reader.runs?.()
      if (runs) {
        this.#base = { reader, configs: runs, context: { revision: revisionOf(runs) }, isTaken: true }
        this.#reported = undefined
      }
      // A program that has failed with the new configs keeps them, and gets no signal without a change.
      if (runs !== configs) this.#isDue ||= runs !== undefined || this.lists.isFollowing
      this.#schedule(limits.listBatchMs)
      const due =
        error instanceof Recoverable ? error.recovery(signal) : sleep(offerMs, undefined, { signal, ref: false })
      void due
        .then(() =>
          this.#isClosed ? undefined : this.#deliverConfigs(delivery, signal, Math.min(2 * offerMs, limits.offerMsMax)),
        )
        .catch((again: unknown) => (again instanceof Error ? again : new Error(reasonOf(again))))
        .then((outcome) => !outcome || signal.aborted || this.#isClosed || this.#options.link.fared(configs, outcome))
      throw error
    }
  }

  /** Without `cancelled` it is an update of the lists, which is repeated after a failure. */
  async #deliver(delivery: Delivery, cancelled?: AbortSignal): Promise<Taken> {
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
      if (!cancelled && this.#running === own && !this.#isDue) {
        this.#isDue = this.lists.isFollowing
        pauseMs = limits.listRetryMs
      }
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
    const delivered = this.#deliver(base)
    const own = this.#running
    const outcome = await delivered.catch((error: unknown) => {
      const what = this.lists.isFollowing ? 'its list of instances is out of date' : 'its earlier files have failed too'
      return new Error(`${what}: ${reasonOf(error)}`)
    })
    const text = outcome instanceof Error ? outcome.message : outcome
    // `unread` may be about other files than the last time.
    if (own?.signal.aborted || (text === this.#reported && text !== 'unread')) return
    this.#reported = text
    if (outcome instanceof Error) this.#options.tell(text)
    this.#options.link.fared(base.configs, outcome)
  }
}

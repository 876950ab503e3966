/** Tells other members when rows changed here. It answers a question at the next change, or when its time is over. */

import type { CancelTimer, Clock } from '../../../base/clock.js'
import type { LedgerChange } from '../../../session/types.js'

/** The version that the asker knows, and the configs that it follows; all if absent. */
export interface ChangePoll {
  readonly version: number
  readonly names?: readonly string[]
}

interface Held {
  readonly names: readonly string[] | undefined
  answer(): void
}

interface Changing {
  listen(listener: (change: LedgerChange) => void): () => void
}

/** Listening goes on for so many poll times after a question, so that no change between two questions is missed. */
const STICKY_POLLS = 3

export class ChangePolls {
  readonly #ledger: Changing
  readonly #clock: Clock
  readonly #pollMs: number
  readonly #held = new Set<Held>()
  #version: number
  #stop: (() => void) | undefined
  #cancelIdle: CancelTimer = () => {}

  constructor(ledger: Changing, clock: Clock, pollMs: number) {
    this.#ledger = ledger
    this.#clock = clock
    this.#pollMs = pollMs
    // Never a version that this member gave before a restart.
    this.#version = Math.max(1, Math.floor(clock.wall()))
  }

  /** Resolves with another version as soon as there is one, or with the same when the time is over. */
  answer({ version, names }: ChangePoll): Promise<number> {
    this.#listen()
    if (version !== this.#version) return Promise.resolve(this.#version)
    return new Promise((resolve) => {
      const answer = () => {
        cancel()
        this.#held.delete(held)
        resolve(this.#version)
      }
      const held: Held = { names, answer }
      const cancel = this.#clock.setTimer(this.#pollMs, answer)
      this.#held.add(held)
    })
  }

  close(): void {
    this.#cancelIdle()
    this.#stop?.()
    this.#stop = undefined
    for (const held of [...this.#held]) held.answer()
  }

  /** Listens only while another member asks, because it costs a little with each ack. */
  #listen(): void {
    this.#cancelIdle()
    this.#cancelIdle = this.#clock.setTimer(this.#pollMs * STICKY_POLLS, () => this.close())
    if (this.#stop) return
    this.#version++
    this.#stop = this.#ledger.listen((change) => this.#changed(change))
  }

  #changed({ all, names }: LedgerChange): void {
    this.#version++
    for (const held of [...this.#held]) {
      const isConcerned = all || !held.names || held.names.some((name) => names.has(name))
      if (isConcerned) held.answer()
    }
  }
}

/** Serves the long polls by which other members learn that ledger rows changed on this member. */

import type { CancelTimer, Clock } from '../../../base/clock.js'
import type { LedgerChange } from '../../../session/types.js'
import type { Ledger } from './ledger.js'

/** The version that the caller knows, and the configs that it watches (all, if absent). */
export interface ChangePoll {
  readonly version: number
  readonly names?: readonly string[]
}

interface PendingPoll {
  readonly names: readonly string[] | undefined
  answer(): void
}

/** Keep listening for this many poll periods after a poll, so that no change between two polls is missed. */
const STICKY_POLLS = 3

export class ChangePolls {
  readonly #ledger: Pick<Ledger, 'listen'>
  readonly #clock: Clock
  readonly #pollMs: number
  readonly #pending = new Set<PendingPoll>()
  #version: number
  #stop: (() => void) | undefined
  #cancelIdle: CancelTimer = () => {}

  constructor(ledger: Pick<Ledger, 'listen'>, clock: Clock, pollMs: number) {
    this.#ledger = ledger
    this.#clock = clock
    this.#pollMs = pollMs
    // The version starts at the wall time, so that it differs from every version before a restart.
    this.#version = Math.max(1, Math.floor(clock.wall()))
  }

  /** Resolves with the new version after a change, or with the same version on timeout. */
  answer({ version, names }: ChangePoll): Promise<number> {
    this.#listen()
    if (version !== this.#version) return Promise.resolve(this.#version)
    return new Promise((resolve) => {
      const answer = () => {
        cancel()
        this.#pending.delete(poll)
        resolve(this.#version)
      }
      const poll: PendingPoll = { names, answer }
      const cancel = this.#clock.setTimer(this.#pollMs, answer)
      this.#pending.add(poll)
    })
  }

  close(): void {
    this.#cancelIdle()
    this.#stop?.()
    this.#stop = undefined
    for (const poll of [...this.#pending]) poll.answer()
  }

  /** Listens only while another member polls, because listening adds a cost to each ack. */
  #listen(): void {
    this.#cancelIdle()
    this.#cancelIdle = this.#clock.setTimer(this.#pollMs * STICKY_POLLS, () => this.close())
    if (this.#stop) return
    // Changes were not tracked while nobody listened, so every version that a caller knows must become stale.
    this.#version++
    this.#stop = this.#ledger.listen((change) => this.#changed(change))
  }

  #changed({ all, names }: LedgerChange): void {
    this.#version++
    for (const poll of [...this.#pending]) {
      const isConcerned = all || !poll.names || poll.names.some((name) => names.has(name))
      if (isConcerned) poll.answer()
    }
  }
}

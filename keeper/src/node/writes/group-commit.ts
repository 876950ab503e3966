import type { CancelTimer, Clock, MonotonicMs } from '../../base/clock.js'
import { limits } from '../../base/limits.js'

/** Append once this share of the expected proposals is waiting. Some clients may have stopped writing. */
const APPEND_AT_SHARE = 0.9
/** The expected number decays by this factor with each entry. */
const DECAY = 0.9
/** Longest delay, in commit round trips: one for the entry in flight, and a half for its clients to write again. */
const WAIT_ROUNDS = 1.5
/** Weight of the newest sample in the moving average of the round trip time. */
const SAMPLE_WEIGHT = 0.2

/**
 * Group commit: the leader delays an entry so that more proposals share it. A commit round costs as much CPU as a
 * hundred writes. Clients that wait for responses tend to split into two alternating groups; the delay merges them.
 * There is no delay with fewer than `groupCommitCommandsMin` proposals in flight.
 */
export class GroupCommit {
  readonly #clock: Clock
  readonly #wake: () => void
  /** When the oldest waiting proposal began to wait. */
  #since: MonotonicMs | undefined
  #cancel: CancelTimer | undefined
  /** The entries that this leader has appended but not applied, each with its number of commands. */
  readonly #rounds: { readonly index: number; readonly count: number; readonly at: MonotonicMs }[] = []
  #inFlight = 0
  /** The recent peak of proposals in flight or waiting. */
  #expected = 0
  #roundMs = 0

  /** `wake` is called when waiting may be over. */
  constructor(clock: Clock, wake: () => void) {
    this.#clock = clock
    this.#wake = wake
  }

  /** Returns true if the append should wait, because more proposals are expected to join the `waiting` ones. */
  waits(waiting: number): boolean {
    const now = this.#clock.monotonic()
    this.#since ??= now
    this.#expected = Math.max(this.#expected, this.#inFlight + waiting)
    if (this.#expected < limits.groupCommitCommandsMin || waiting >= this.#expected * APPEND_AT_SHARE) return false
    const left = Math.min(limits.groupCommitMsMax, this.#roundMs * WAIT_ROUNDS) - (now - this.#since)
    if (left <= 0) return false
    this.#cancel ??= this.#clock.setTimer(left, () => {
      this.#cancel = undefined
      this.#wake()
    })
    return true
  }

  appended(index: number, count: number): void {
    this.#since = undefined
    this.#cancel?.()
    this.#cancel = undefined
    this.#inFlight += count
    this.#expected = Math.max(this.#inFlight, this.#expected * DECAY)
    this.#rounds.push({ index, count, at: this.#clock.monotonic() })
  }

  /** Everything up to `index` is applied. */
  applied(index: number): void {
    for (let first = this.#rounds[0]; first && first.index <= index; first = this.#rounds[0]) {
      this.#rounds.shift()
      this.#inFlight -= first.count
      this.#roundMs += (this.#clock.monotonic() - first.at - this.#roundMs) * (this.#roundMs === 0 ? 1 : SAMPLE_WEIGHT)
    }
  }

  /** Resets the state when this member loses leadership or stops. */
  stop(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#since = undefined
    this.#rounds.length = 0
    this.#inFlight = this.#expected = 0
  }
}

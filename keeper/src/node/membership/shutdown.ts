import { type Clock, delay } from '../../base/clock.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { Leadership } from './leadership.js'

export interface ShutdownParts {
  readonly clock: Clock
  readonly raw: Pick<RawNode, 'transferLeader'>
  readonly leadership: Pick<Leadership, 'successor' | 'leader' | 'othersSuffice'>
  /** Longest wait for each step. */
  readonly timeoutMs: number
  /** Longest wait for a member that is reconnecting. */
  readonly othersTimeoutMs: number
  /** How many commands of this member have no outcome yet. */
  readonly inFlight: () => number
  readonly halted: () => boolean
  readonly wake: () => void
}

const pollMs = 5

/** Shuts a member down gracefully, so that clients notice no pause. */
export class Shutdown {
  readonly #parts: ShutdownParts

  constructor(parts: ShutdownParts) {
    this.#parts = parts
  }

  /**
   * Transfers leadership to the most up-to-date member. Proposals wait meanwhile, and go to the new leader. The
   * transfer is delayed briefly if the others could not commit without this member, because one of them is still
   * reconnecting.
   */
  async handOver(): Promise<void> {
    const { leadership, raw, wake, othersTimeoutMs } = this.#parts
    if (leadership.successor() === undefined) return
    await this.#until(() => leadership.othersSuffice || leadership.successor() === undefined, othersTimeoutMs)
    const successor = leadership.successor()
    if (successor === undefined) return
    raw.transferLeader(successor)
    wake()
    await this.#until(() => leadership.leader() !== 'self' && leadership.leader() !== undefined)
  }

  /** Transfers leadership, then waits for the commands in flight. */
  async drain(): Promise<void> {
    await this.handOver()
    await this.#until(() => this.#parts.inFlight() === 0)
  }

  async #until(done: () => boolean, timeoutMs = this.#parts.timeoutMs): Promise<void> {
    const { clock, halted } = this.#parts
    const deadline = clock.monotonic() + timeoutMs
    while (!done() && !halted() && clock.monotonic() < deadline) await delay(clock, pollMs)
  }
}

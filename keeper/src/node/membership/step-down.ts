import { type Clock, delay } from '../../base/clock.js'
import type { KeeperError } from '../../base/errors.js'
import type { Leadership } from './leadership.js'
import type { Shutdown } from './shutdown.js'

export interface StepDownParts {
  readonly clock: Clock
  readonly leadership: Pick<Leadership, 'leader' | 'confirmLeading'>
  readonly shutdown: Pick<Shutdown, 'handOver'>
  /** Longest wait for the members that stay. */
  readonly timeoutMs: number
  readonly closed: () => KeeperError | undefined
  /** True if this member was added again. */
  readonly isBack: () => boolean
  readonly fault: (error: KeeperError) => void
}

const pollMs = 20

/**
 * Steps down a leader that is no longer a voter. The others learn only from this leader that the change is
 * committed, and may need its vote until then. So it leads until a quorum of the rest knows (Raft thesis §4.2.2),
 * then transfers leadership.
 */
export class StepDown {
  readonly #parts: StepDownParts

  constructor(parts: StepDownParts) {
    this.#parts = parts
  }

  /** Starts to step down. The member then halts with the error `removal`, or stays as a learner if there is none. */
  begin(removal: KeeperError | undefined): void {
    this.#leave().then(() => {
      if (removal && !this.#parts.closed()) this.#parts.fault(removal)
    }, this.#parts.fault)
  }

  /** Keeps a removed follower voting. It halts when the leader's removal notice comes, or else after `timeoutMs`. */
  linger(removal: KeeperError): void {
    const { clock, timeoutMs, closed, isBack, fault } = this.#parts
    void delay(clock, timeoutMs).then(() => {
      if (!closed() && !isBack()) fault(removal)
    })
  }

  async #leave(): Promise<void> {
    const { clock, shutdown, timeoutMs, closed } = this.#parts
    const deadline = clock.monotonic() + timeoutMs
    const timedOut = delay(clock, timeoutMs).then(() => false)
    while (!closed() && clock.monotonic() < deadline) {
      // The check needs a timeout: a new leader sends no entries to this member, so it might never finish.
      if (await Promise.race([this.#othersKnow(), timedOut])) return await shutdown.handOver()
      await delay(clock, pollMs)
    }
  }

  /**
   * Resolves with true if a quorum knows that the change is committed. A removed leader cannot propose the entry that
   * `Membership.othersKnow` prefers, so this uses a leadership check, which carries the commit index.
   */
  #othersKnow(): Promise<boolean> {
    return this.#parts.leadership.confirmLeading().then(
      () => true,
      () => false,
    )
  }
}

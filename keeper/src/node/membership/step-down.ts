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
  /** Was this member added again? */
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

  /** Afterwards the member halts with `removal`. Without one, it stays as a learner. */
  begin(removal: KeeperError | undefined): void {
    this.#leave().then(() => {
      if (removal && !this.#parts.closed()) this.#parts.fault(removal)
    }, this.#parts.fault)
  }

  /** A removed voter that does not lead votes on until the removal notice comes, or for `patienceMs` without one. */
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

  /** A leadership check carries the commit index, so a response shows that the follower has received it. */
  #othersKnow(): Promise<boolean> {
    return this.#parts.leadership.confirmLeading().then(
      () => true,
      () => false,
    )
  }
}

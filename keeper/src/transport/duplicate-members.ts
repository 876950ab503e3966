import type { Clock } from '../base/clock.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { MemberId } from '../raft/types.js'
import type { Hello } from './handshake.js'

/**
 * Remembers the processes (incarnations) that have connected as each member. If a superseded one connects again,
 * two run at once, for example from a copied data folder or a restored machine. Together they could vote twice in
 * one term, so the older one is refused.
 */
export class Incarnations {
  /** Incarnations per member, newest last. */
  readonly #seen = new Map<MemberId, string[]>()

  /** Records the incarnation. Throws E_MEMBER_DUPLICATE if it was superseded. */
  see({ from, incarnation, name, address }: Hello): void {
    const seen = this.#seen.get(from) ?? []
    if (seen.at(-1) === incarnation) return
    if (seen.includes(incarnation))
      throw new KeeperError(
        'E_MEMBER_DUPLICATE',
        `another process with the data folder of ${name} was started after the one at ${address}`,
      )
    this.#seen.set(from, [...seen.slice(1 - rememberedMax), incarnation])
  }
}

const rememberedMax = 64

/**
 * Detects that this process must exit: peers have continuously refused it as a duplicate for `displacedAfterMs`.
 * One refusal is not enough, because a restarted process may connect before its predecessor's exit is noticed.
 */
export class Displacement {
  readonly #clock: Clock
  /** The times of the first and the latest refusal in the current unbroken series. */
  #since = 0
  #last = Number.NEGATIVE_INFINITY

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Records a refusal. Returns true if this process is displaced. */
  refusedWith({ code }: KeeperError): boolean {
    if (code !== 'E_MEMBER_DUPLICATE') return false
    const now = this.#clock.monotonic()
    // A pause longer than `peerSilenceMs` starts a new series.
    if (now - this.#last > limits.peerSilenceMs) this.#since = now
    this.#last = now
    return now - this.#since > limits.displacedAfterMs
  }
}

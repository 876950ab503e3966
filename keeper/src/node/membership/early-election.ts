import type { CancelTimer, Clock } from '../../base/clock.js'
import type { Random } from '../../base/random.js'
import type { MemberId } from '../../raft/types.js'

export interface EarlyElectionHost {
  readonly clock: Clock
  readonly random: Random
  /** Whose silence this member would have to wait for: the leader, as far as it is known. */
  leader(): MemberId | undefined
  /** Nothing came from the leader since its connection broke. */
  leaderLost(): boolean
  /** Members asked for a pre-vote have not answered, or one refused its vote. */
  asksInVain(): boolean
  /** Others voted, too, and not for this member: the votes were split. */
  votesSplit(): boolean
  /** Asks for pre-votes, unless this member may not. */
  campaign(): void
}

/** The wait before the first attempt and between further ones, and how much of it is left to chance. */
const pauseMs = 15
const jitterMs = 120
/** How often what is left to chance doubles: to about another election timeout. */
const splitsMax = 4

/**
 * Does not wait for the election timeout when the connection to the leader broke: a process that died closes its
 * connections at once. Safety does not depend on it: the pre-vote needs a majority that has lost the leader. The pause is
 * random, so that two members that lost the leader together do not split the votes.
 *
 * Nor does a member that asked in vain wait for the next timeout. A leader that is cut off leaves the others a lease each,
 * which end at different moments, so the first candidate may ask too early. A connection to another member may also
 * still be in the making. A member that waits for votes, or has given its own, does not ask: that would cancel an election
 * that only a busy member delays.
 *
 * Those whose votes were split wait for longer each time: two that ask again within a round trip split them again, and how
 * long that is nobody knows.
 */
export class EarlyElection {
  readonly #host: EarlyElectionHost
  #cancel: CancelTimer = () => {}
  #armed = false
  #splits = 0

  constructor(host: EarlyElectionHost) {
    this.#host = host
  }

  connectionLost(to: MemberId): void {
    if (this.#host.leader() === to) this.#arm(() => this.#host.leaderLost())
  }

  tick(): void {
    if (this.#host.leader() !== undefined) this.#splits = 0
    if (this.#armed || !this.#host.asksInVain()) return
    const split = this.#host.votesSplit()
    if (split) this.#splits = Math.min(this.#splits + 1, splitsMax)
    this.#arm(() => this.#host.asksInVain(), split ? jitterMs * 2 ** this.#splits : jitterMs)
  }

  stop(): void {
    this.#cancel()
  }

  #arm(wanted: () => boolean, chanceMs: number = jitterMs): void {
    const { clock, random } = this.#host
    this.#cancel()
    this.#armed = true
    this.#cancel = clock.setTimer(pauseMs + random.below(chanceMs), () => {
      this.#armed = false
      if (wanted()) this.#host.campaign()
    })
  }
}

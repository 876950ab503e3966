import type { CancelTimer, Clock } from '../../base/clock.js'
import type { Random } from '../../base/random.js'
import type { MemberId } from '../../raft/types.js'

export interface EarlyElectionHost {
  readonly clock: Clock
  readonly random: Random
  /** The known leader, if it is another member. */
  leader(): MemberId | undefined
  /** True if no message has come from the leader since its connection broke. */
  leaderLost(): boolean
  /** True if a pre-vote request is unanswered, or a member refused its vote. */
  campaignFailed(): boolean
  /** True if this member's election failed because others voted for another candidate. */
  votesSplit(): boolean
  /** Requests pre-votes, unless this member is recovering, halted or stopping. */
  campaign(): void
}

/** The delay before each attempt: a fixed pause plus random jitter. */
const pauseMs = 15
const jitterMs = 120
/** How often the jitter may double after split votes. It then reaches about one election timeout. */
const splitsMax = 4

/**
 * Starts an election before the election timeout when the connection to the leader breaks, as it does at once when a
 * process dies. This is safe, because the pre-vote needs a majority that has lost the leader. A random delay keeps
 * two members from splitting the votes.
 *
 * A failed attempt is retried early, too. It may have failed because the followers' leader leases end at different
 * times, or because a connection was not up yet. A member that waits for votes, or has voted, does not retry: that
 * would cancel an election that is only slow.
 *
 * Split votes cause exponential backoff, because the round trip time is unknown and two retries within it split again.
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
    if (this.#armed || !this.#host.campaignFailed()) return
    const split = this.#host.votesSplit()
    if (split) this.#splits = Math.min(this.#splits + 1, splitsMax)
    this.#arm(() => this.#host.campaignFailed(), split ? jitterMs * 2 ** this.#splits : jitterMs)
  }

  stop(): void {
    this.#cancel()
  }

  /** Campaigns after a random delay, if `wanted` is still true then. */
  #arm(wanted: () => boolean, jitterMsMax: number = jitterMs): void {
    const { clock, random } = this.#host
    this.#cancel()
    this.#armed = true
    this.#cancel = clock.setTimer(pauseMs + random.below(jitterMsMax), () => {
      this.#armed = false
      if (wanted()) this.#host.campaign()
    })
  }
}

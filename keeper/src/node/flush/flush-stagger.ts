import type { ConfState, Entry, MemberId } from '../../raft/types.js'

/**
 * The byte count resets at each new term, and at each log index that is a multiple of this number. So a restarted
 * member soon counts like the others again.
 */
const COUNTED_ENTRIES = 8_192

/**
 * Staggers the flushes of the members. All apply the same bytes, so all would flush at the same entry and stall
 * commits. Instead, each member has flush points `everyBytes` apart in the log, shifted by its own offset. After a
 * restart the count may differ until the next reset. At worst, two members then flush at once.
 */
export class FlushStagger {
  readonly #everyBytes: number
  /** This member's offset as a fraction of `everyBytes`: 0 ≤ share < 1. */
  readonly #share: () => number
  #counted = 0
  #term = 0

  constructor(everyBytes: number, share: () => number) {
    this.#everyBytes = everyBytes
    this.#share = share
  }

  /** Counts an applied entry. Returns true if it crosses one of this member's flush points. */
  applied({ index, term }: Entry, bytes: number): boolean {
    if (term !== this.#term || index % COUNTED_ENTRIES === 0) this.#counted = 0
    this.#term = term
    const before = this.#pointsPassed()
    this.#counted += bytes
    return this.#pointsPassed() > before
  }

  #pointsPassed(): number {
    return Math.floor(this.#counted / this.#everyBytes + this.#share())
  }
}

/** The member's offset. Offsets are spread evenly over [0, 1). */
export function shareOf(id: MemberId, { voters, learners, votersOutgoing, learnersNext }: ConfState): number {
  const all = [...new Set([...voters, ...learners, ...votersOutgoing, ...learnersNext])].sort((a, b) => a - b)
  return Math.max(0, all.indexOf(id)) / Math.max(1, all.length)
}

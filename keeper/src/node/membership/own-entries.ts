import { KeeperError } from '../../base/errors.js'
import type { AppliedEntry } from '../../store/types.js'

interface Waiting {
  readonly index: number
  readonly term: number
  /** Called when the entry is applied. Returns the error to reject with, if any. */
  readonly refusal: () => KeeperError | undefined
  ticksLeft: number
  resolve(): void
  reject(error: KeeperError): void
}

/** Lets callers wait for entries without commands (membership changes, empty entries) that this leader proposed. */
export class OwnEntries {
  readonly #timeoutTicks: number
  #waiting: readonly Waiting[] = []

  constructor(timeoutTicks: number) {
    this.#timeoutTicks = timeoutTicks
  }

  /**
   * Resolves when the entry at `place` is applied. Rejects with the error of `refusal`, with E_PROPOSAL_DROPPED if
   * another entry replaced it, or with E_UNCERTAIN if the outcome is unknown.
   */
  applied(place: { index: number; term: number }, refusal: Waiting['refusal'] = () => undefined): Promise<void> {
    const { index, term } = place
    return new Promise((resolve, reject) => {
      this.#waiting = [...this.#waiting, { index, term, refusal, resolve, reject, ticksLeft: this.#timeoutTicks }]
    })
  }

  /** Settles the callers that wait for this index. Call it for each applied entry. */
  note({ index, term }: Pick<AppliedEntry, 'index' | 'term'>): void {
    if (this.#waiting.length === 0) return
    for (const waiting of this.#take((one) => one.index === index)) {
      const refused = waiting.term === term ? waiting.refusal() : dropped('another entry took its place in the log')
      if (refused) waiting.reject(refused)
      else waiting.resolve()
    }
  }

  /** Rejects the callers whose entries were skipped when a snapshot moved the state to `index`. */
  skippedTo(index: number): void {
    const overtaken = this.#take((one) => one.index <= index)
    for (const { reject } of overtaken)
      reject(new KeeperError('E_UNCERTAIN', 'a snapshot replaced the log before the membership change was applied'))
  }

  /** Times out the waiting callers. Call it on each tick while this member is not the leader. */
  tick(): void {
    const timedOut = this.#take((one) => --one.ticksLeft <= 0)
    for (const { reject } of timedOut)
      reject(new KeeperError('E_UNCERTAIN', 'leadership changed while the change was in flight'))
  }

  rejectAll(error: KeeperError): void {
    for (const { reject } of this.#take(() => true)) reject(error)
  }

  #take(which: (one: Waiting) => boolean): readonly Waiting[] {
    const taken = this.#waiting.filter(which)
    if (taken.length > 0) this.#waiting = this.#waiting.filter((one) => !taken.includes(one))
    return taken
  }
}

export const dropped = (message: string) => new KeeperError('E_PROPOSAL_DROPPED', message)

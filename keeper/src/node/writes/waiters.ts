import { KeeperError } from '../../base/errors.js'
import type { AppliedEntry, CommandResult } from '../../store/types.js'
import type { EntryPlace } from '../../transport/types.js'

/** A caller that waits for the results of consecutive commands in one entry. */
export interface Waiter {
  readonly count: number
  /** Their outcomes, in order. */
  resolve(results: readonly CommandResult[]): void
  reject(error: KeeperError): void
}

interface Placed {
  readonly term: number
  readonly offset: number
  readonly waiter: Waiter
  /** Remaining ticks until the outcome is reported as unknown. They pass only while this member is not the leader. */
  ticksLeft: number
}

/**
 * How many applied entries a follower keeps the results of. The leader may report a proposal's position only later.
 */
const recentEntriesMax = 256

/**
 * Proposals with a known log position that wait to be applied. If an entry of another term is applied at that
 * position, the proposal is lost for good.
 */
export class Waiters {
  readonly #placed = new Map<number, Placed[]>()
  readonly #recent = new Map<number, Pick<AppliedEntry, 'term' | 'index' | 'results'>>()
  readonly #timeoutTicks: number
  #applied: number
  #count = 0

  constructor(options: { applied: number; timeoutTicks: number }) {
    this.#applied = options.applied
    this.#timeoutTicks = options.timeoutTicks
  }

  get count(): number {
    return this.#count
  }

  /** Registers a waiter for the commands at a log position. */
  place({ index, term, offset }: EntryPlace, waiter: Waiter): void {
    const placed = { term, offset, waiter, ticksLeft: this.#timeoutTicks }
    if (index <= this.#applied) this.#settleLate(index, placed)
    else this.#add(index, placed)
  }

  /**
   * Settles the waiters of an applied entry. If `placesUnknown`, the leader has not yet reported the log position of
   * some forwarded commands, so the entry's results are kept for them.
   */
  applied(entry: AppliedEntry, placesUnknown: boolean): void {
    this.#applied = entry.index
    for (const placed of this.#take(entry.index)) settle(placed, entry)
    if (placesUnknown) this.#remember(entry)
    else this.#recent.clear()
  }

  /** A snapshot moved the state to `index`, so the outcome of proposals up to there is unknown. */
  skippedTo(index: number): void {
    this.#applied = index
    for (const at of [...this.#placed.keys()]) {
      if (at <= index)
        for (const { waiter } of this.#take(at))
          waiter.reject(uncertain('a snapshot replaced the log before the proposal was applied'))
    }
  }

  /** Times out the waiters. Call it on each tick while this member is not the leader. */
  tick(): void {
    for (const [index, list] of this.#placed) {
      const remaining = list.filter((placed) => --placed.ticksLeft > 0)
      if (remaining.length === list.length) continue
      this.#count -= commandsOf(list) - commandsOf(remaining)
      if (remaining.length > 0) this.#placed.set(index, remaining)
      else this.#placed.delete(index)
      for (const { waiter, ticksLeft } of list)
        if (ticksLeft <= 0) waiter.reject(uncertain('leadership changed while the proposal was in flight'))
    }
  }

  /** Rejects all waiters. After a normal stop they get E_UNCERTAIN, because a restart may still apply their entries. */
  rejectAll(error: KeeperError): void {
    const reason = error.code === 'E_STOPPED' ? uncertain(`${error.message} while the proposal was in flight`) : error
    for (const index of [...this.#placed.keys()]) for (const { waiter } of this.#take(index)) waiter.reject(reason)
  }

  #add(index: number, placed: Placed): void {
    this.#count += placed.waiter.count
    const list = this.#placed.get(index)
    if (list) list.push(placed)
    else this.#placed.set(index, [placed])
  }

  #take(index: number): readonly Placed[] {
    const list = this.#placed.get(index)
    if (!list) return []
    this.#placed.delete(index)
    this.#count -= commandsOf(list)
    return list
  }

  #settleLate(index: number, placed: Placed): void {
    const entry = this.#recent.get(index)
    if (entry) settle(placed, entry)
    else placed.waiter.reject(uncertain('the proposal was applied before its log index was known'))
  }

  #remember({ index, term, results }: AppliedEntry): void {
    this.#recent.set(index, { index, term, results })
    for (const oldest of this.#recent.keys()) {
      if (this.#recent.size <= recentEntriesMax) return
      this.#recent.delete(oldest)
    }
  }
}

const uncertain = (message: string) => new KeeperError('E_UNCERTAIN', message)

const commandsOf = (list: readonly Placed[]): number => list.reduce((sum, { waiter }) => sum + waiter.count, 0)

/** Returns one proposal's results. It avoids the copy if the entry has no others, as is usual under light load. */
const outcomes = (results: readonly CommandResult[], from: number, count: number): readonly CommandResult[] =>
  from === 0 && count === results.length ? results : results.slice(from, from + count)

function settle({ term, offset, waiter }: Placed, entry: Pick<AppliedEntry, 'term' | 'index' | 'results'>): void {
  const { index, results } = entry
  if (entry.term !== term)
    waiter.reject(new KeeperError('E_PROPOSAL_DROPPED', 'another entry took the place in the log'))
  else if (offset + waiter.count <= results.length) waiter.resolve(outcomes(results, offset, waiter.count))
  else waiter.reject(new KeeperError('E_INTERNAL', `entry ${index} has no command ${offset + waiter.count - 1}`))
}

import { messageOf } from '../errors.js'

/** What one or more pushes changed for one config. */
export interface Change {
  readonly next: unknown
  readonly previous: unknown
  readonly revision: number
  readonly removed: boolean
  /** False if only the revision or `removed` changed. */
  readonly valueChanged: boolean
  /** True if only the revision changed. That concerns only a callback that has yet to complete a call for the value. */
  readonly revisionOnly?: boolean
}

/** The changes, by config name, that one call of a callback gets. */
export interface Round {
  /** The revision of the newest push in the round. */
  readonly revision: number
  readonly changes: ReadonlyMap<string, Change>
}

/** The outcome of a call that the process gave up because it leaves. The value has neither applied nor failed. */
export const GIVEN_UP = Symbol('given up')
/** The reason of a failure, `GIVEN_UP`, or undefined on success. */
export type Outcome = string | typeof GIVEN_UP | undefined

/** Called once with the outcome. */
export type Done = (outcome: Outcome) => void

/** A config callback. The signal is wrapped, because Node creates it at the first read, which is costly. */
export type Callback = (round: Round, abort: { readonly signal: AbortSignal }) => unknown

/**
 * Wraps one config callback of the user, and never runs it concurrently. Changes that arrive during a run are merged
 * into one round. A run is aborted if all its changes are superseded. So the callback sees each revision at most once,
 * and always sees the newest. The changes of a run that threw are part of the next round too, so `previous` is always
 * the value of the last run that completed.
 */
export class Listener {
  readonly names: ReadonlySet<string>
  readonly #callback: Callback
  /** If true, the callback is not called when only the revision or `removed` changed. */
  readonly #valuesOnly: boolean
  #state: 'open' | 'removed' | 'left' = 'open'
  /** The round of the last run, if that threw. */
  #unfinished: Round | undefined
  #running: { round: Round; controller: AbortController } | undefined
  #pending: { round: Round; done: Done[] } | undefined

  constructor(names: readonly string[], callback: Callback, options: { valuesOnly: boolean }) {
    this.names = new Set(names)
    this.#callback = callback
    this.#valuesOnly = options.valuesOnly
  }

  /** The part of `round` for this listener; undefined if it is empty. */
  concerns(round: Round): Round | undefined {
    if (this.#state !== 'open') return undefined
    const relevant = [...round.changes].filter(
      ([name, change]) => this.names.has(name) && (this.#needsCall(change) || (!change.removed && this.owes(name))),
    )
    return relevant.length > 0 ? { revision: round.revision, changes: new Map(relevant) } : undefined
  }

  /** Whether the callback has yet to complete a call for the current value of a config. */
  owes(name: string): boolean {
    return [this.#unfinished, this.#running?.round, this.#pending?.round].some((round) => round?.changes.has(name))
  }

  /** Whether the callback has been offered the first value of a config, and has completed no call for that config. */
  lacks(name: string): boolean {
    if (this.#state !== 'open') return false
    const changes = [this.#unfinished, this.#running?.round, this.#pending?.round].map((one) => one?.changes.get(name))
    return changes.some((change) => change !== undefined && change.previous === undefined)
  }

  /** Runs the callback now, or after the run in progress. */
  offer(round: Round, done: Done): void {
    this.enqueue(round, done)
    if (this.#running) this.#abortIfOvertaken(round)
    else this.drain()
  }

  /** Queues `round` without running the callback. A later `drain` runs it. */
  enqueue(round: Round, done: Done): void {
    this.#pending = this.#pending
      ? { round: mergeRounds(this.#pending.round, round), done: [...this.#pending.done, done] }
      : { round, done: [done] }
  }

  drain(): void {
    const pending = this.#pending
    if (this.#running || !pending) return
    this.#pending = undefined
    const round = this.#unfinished ? mergeRounds(this.#unfinished, pending.round) : pending.round
    if ([...round.changes.values()].some((change) => this.#needsCall(change))) this.#run(round, pending.done)
    else settle(pending.done, undefined)
  }

  /** Prevents further calls, and aborts the signal of the run in progress. `reason` is set if the process leaves. */
  close(reason?: unknown): void {
    if (this.#state !== 'open') return
    this.#state = reason === undefined ? 'removed' : 'left'
    if (this.#running) this.#running.controller.abort(reason)
    else this.#release(undefined)
  }

  #needsCall(change: Change): boolean {
    return change.valueChanged || !(this.#valuesOnly || change.revisionOnly)
  }

  /** Drops the values of a closed listener. Queued changes get the outcome of its last run. */
  #release(outcome: Outcome): void {
    const waiting = this.#pending?.done ?? []
    this.#pending = undefined
    this.#unfinished = undefined
    settle(waiting, this.#state === 'left' ? GIVEN_UP : outcome)
  }

  #outcomeOf(error: unknown, signal: AbortSignal): Outcome {
    if (this.#state === 'left') return GIVEN_UP
    if (this.#state === 'removed') return `the callback was removed before it completed: ${messageOf(error)}`
    // A superseded run has not failed. No ack covers its values, because all of them are replaced.
    return signal.aborted ? undefined : messageOf(error)
  }

  #run(round: Round, done: readonly Done[]): void {
    const controller = new AbortController()
    this.#running = { round, controller }
    const finish = (thrown?: { error: unknown }) => {
      this.#running = undefined
      this.#unfinished = thrown && round
      const outcome = thrown && this.#outcomeOf(thrown.error, controller.signal)
      settle(done, outcome)
      if (this.#state === 'open') this.drain()
      else this.#release(outcome)
    }
    try {
      const result = this.#callback(round, controller)
      if (isThenable(result)) {
        result.then(
          () => finish(),
          (error: unknown) => finish({ error }),
        )
      } else finish()
    } catch (error) {
      finish({ error })
    }
  }

  #abortIfOvertaken(round: Round): void {
    const running = this.#running
    const isReplaced = ([name, change]: [string, Change]): boolean => {
      const newer = round.changes.get(name)
      return newer !== undefined && (change.valueChanged ? newer.valueChanged : this.#needsCall(newer))
    }
    if (!running || ![...running.round.changes].every(isReplaced)) return
    running.controller.abort(new DOMException(`overtaken by revision ${round.revision}`, 'AbortError'))
  }
}

function settle(done: readonly Done[], outcome: Outcome): void {
  for (const callback of done) callback(outcome)
}

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function'
}

/** Merges two consecutive rounds: the previous values of the first, and the new values of the second. */
function mergeRounds(first: Round, second: Round): Round {
  const changes = new Map(first.changes)
  for (const [name, change] of second.changes) {
    const earlier = changes.get(name)
    changes.set(
      name,
      earlier
        ? {
            ...change,
            previous: earlier.previous,
            valueChanged: earlier.valueChanged || change.valueChanged,
            revisionOnly: earlier.revisionOnly === true && change.revisionOnly === true,
          }
        : change,
    )
  }
  return { revision: second.revision, changes }
}

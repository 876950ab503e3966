import { messageOf } from '../errors.js'

/** What one or more pushes changed for one config. */
export interface Change {
  readonly next: unknown
  readonly previous: unknown
  readonly revision: number
  readonly removed: boolean
  /** False if only the revision or `removed` changed. */
  readonly valueChanged: boolean
}

/** The changes, by config name, that one call of a callback gets. */
export interface Round {
  /** The revision of the newest push in the round. */
  readonly revision: number
  readonly changes: ReadonlyMap<string, Change>
}

/** Called once with the outcome: the reason of a failure, or undefined on success. */
export type Done = (failure: string | undefined) => void

/** A config callback. The signal is wrapped, because Node creates it at the first read, which is costly. */
export type Callback = (round: Round, abort: { readonly signal: AbortSignal }) => unknown

/**
 * Wraps one config callback of the user, and never runs it concurrently. Changes that arrive during a run are merged
 * into one round. A run is aborted if all its changes are superseded. So the callback sees each revision at most once,
 * and always sees the newest.
 */
export class Listener {
  readonly names: ReadonlySet<string>
  readonly #callback: Callback
  /** If true, the callback is not called when only the revision or `removed` changed. */
  readonly #valuesOnly: boolean
  #closed = false
  #running: { round: Round; controller: AbortController } | undefined
  #pending: { round: Round; done: Done[] } | undefined

  constructor(names: readonly string[], callback: Callback, options: { valuesOnly: boolean }) {
    this.names = new Set(names)
    this.#callback = callback
    this.#valuesOnly = options.valuesOnly
  }

  /** The part of `round` for this listener; undefined if it is empty. */
  concerns(round: Round): Round | undefined {
    if (this.#closed) return undefined
    const relevant = [...round.changes].filter(
      ([name, change]) => this.names.has(name) && (change.valueChanged || !this.#valuesOnly),
    )
    return relevant.length > 0 ? { revision: round.revision, changes: new Map(relevant) } : undefined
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
    if (this.#closed) settle(pending.done, undefined)
    else this.#run(pending.round, pending.done)
  }

  /** Prevents further calls, and aborts the signal of the run in progress. */
  close(reason?: unknown): void {
    this.#closed = true
    this.#running?.controller.abort(reason)
    if (!this.#running) this.drain()
  }

  #run(round: Round, done: readonly Done[]): void {
    const controller = new AbortController()
    this.#running = { round, controller }
    const finish = (thrown?: { error: unknown }) => {
      this.#running = undefined
      // A callback that throws after it was aborted has not failed.
      settle(done, thrown && !controller.signal.aborted ? messageOf(thrown.error) : undefined)
      this.drain()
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
    if (!running || ![...running.round.changes.keys()].every((name) => round.changes.has(name))) return
    running.controller.abort(new DOMException(`overtaken by revision ${round.revision}`, 'AbortError'))
  }
}

function settle(done: readonly Done[], failure: string | undefined): void {
  for (const callback of done) callback(failure)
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
        ? { ...change, previous: earlier.previous, valueChanged: earlier.valueChanged || change.valueChanged }
        : change,
    )
  }
  return { revision: second.revision, changes }
}

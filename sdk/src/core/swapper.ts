/** Makes validated values current, runs their callbacks, and reports the outcome. */

import { cutReason } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import type { Acks } from './acks.js'
import { retryDelayMs } from './backoff.js'
import { type ConfigSet, flagOnly, type Swapping } from './config-set.js'
import type { ConfigVersion, Position, Reported } from './config-version.js'
import type { Entry, Prepared } from './entry.js'
import type { FeedDeps } from './feed.js'
import { type Change, type Done, GIVEN_UP, type Outcome, type Round } from './listener.js'
import { type CallbacksEnd, Probations } from './probations.js'
import { Readiness } from './readiness.js'

type Finish = (failures: readonly string[], isGivenUp: boolean) => void

export class Swapper implements Swapping {
  readonly probations: Probations
  readonly readiness: Readiness
  readonly #deps: FeedDeps
  readonly #acks: Acks
  readonly #timers = new Set<CancelTimer>()
  /** The next attempt of each config whose first callback has failed. */
  readonly #retries = new WeakMap<Entry, CancelTimer>()
  #inProgress = 0
  #idleWaiters: (() => void)[] = []

  constructor(deps: FeedDeps, acks: Acks) {
    this.probations = new Probations(deps)
    this.readiness = new Readiness({
      ...deps,
      isBusy: (entry) => this.probations.isRunning(entry),
      report: (entries) => acks.values(entries),
    })
    this.#deps = deps
    this.#acks = acks
  }

  /** Resolves when no callback of any push is running. */
  idle(): Promise<void> {
    return new Promise((resolve) => (this.#inProgress === 0 ? resolve() : this.#idleWaiters.push(resolve)))
  }

  close(): void {
    this.readiness.close()
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  /** Swaps the values of a push in, and acks it. `isAnnounced`: it has been acked as received. */
  swap(position: Position, prepared: readonly Prepared[], isAnnounced: boolean): void {
    const first = prepared.filter(({ entry, held }) => held && !entry.held && !entry.onFed)
    const changes = this.#move(prepared)
    for (const { entry } of first) this.opened(entry)
    if (prepared.some(({ entry }) => entry.isUntried)) this.#acks.leaveOpen(position.revision)
    for (const { entry } of prepared) entry.onFed?.(position)
    // `onFed` is set for a config that a `Feed` delivers to another program. The feed sends the final ack later.
    if (prepared.some(({ entry }) => entry.onFed)) this.#acks.push(position, 'received', '', [])
    for (const { entry } of prepared) if (entry.held) entry.wake()
    const swaps = prepared.map(asSwapped)
    const { lostStreams } = this.#acks
    let cancelReceived: CancelTimer = () => {}
    const isDone = this.#callBack(swaps, { revision: position.revision, changes }, (failures, isGivenUp) => {
      cancelReceived()
      const isOfLostStream = this.#acks.lostStreams > lostStreams
      if (failures.length > 0 || !isGivenUp) this.#ackOutcome(position, swaps, failures, isOfLostStream)
      if (failures.length > 0) this.#retryFirstCalls(swaps)
    })
    if (isDone || isAnnounced) return
    cancelReceived = this.#setTimer(limits.receivedAfterMs, () => this.#acks.push(position, 'received', '', []))
  }

  opened(entry: Entry): void {
    this.readiness.opened(entry)
  }

  track(entries: readonly Entry[]): Done {
    const swaps = entries.map((entry) => asSwapped({ entry, late: false }))
    const end = this.#begin(swaps, (failures) => {
      if (failures.length === 0) return
      for (const swap of swaps) if (swap.held) this.#ackOutcome(swap.held, [swap], failures)
      this.#retryFirstCalls(swaps)
    })
    return (outcome) => end([outcome])
  }

  /** Makes the prepared values current, and returns the changes for the listeners. */
  #move(prepared: readonly Prepared[]): Map<string, Change> {
    const { configs, runtime } = this.#deps
    const nowMs = runtime.wallMs()
    const changes = new Map<string, Change>()
    for (const { entry, held, change } of prepared) {
      if (held) entry.noteStartOnly(held, change?.startOnly ?? [])
      const moved = held ? moveTo(entry, held) : removeFrom(entry, configs)
      if (moved) changes.set(entry.name, moved)
      entry.isPushed = true
      entry.refusedWith = undefined
      entry.report('received', '', nowMs)
    }
    return changes
  }

  /** Runs the callbacks of `round`. Returns true if all have ended already. */
  #callBack(swaps: readonly Prepared[], round: Round, finish: Finish): boolean {
    const end = this.#begin(swaps, finish)
    const outcomes: Outcome[] = []
    // One for the push itself, so that it cannot finish while callbacks are still being started.
    let expected = 1
    const done: Done = (outcome) => {
      outcomes.push(outcome)
      if (outcomes.length === expected) end(outcomes)
    }
    this.#deps.configs.deliver(round, () => {
      expected++
      return done
    })
    done(undefined)
    return outcomes.length === expected
  }

  /** Repeats the callbacks that have failed and have applied no value yet, because the service cannot work without them. */
  #retryFirstCalls(swaps: readonly Prepared[], pauses = 0): void {
    const isLacking = ({ entry, held }: Prepared): boolean =>
      entry.held === held && !entry.removed && this.#deps.configs.isLacking(entry.name)
    const lacking = swaps.find(isLacking)?.entry
    if (!lacking) return
    this.#retries.get(lacking)?.()
    const cancel = this.#setTimer(retryDelayMs(pauses), () => {
      const current = swaps.filter(({ entry, held }) => entry.held === held && !entry.removed)
      if (current.some(isLacking)) this.#callAgain(current, pauses + 1)
    })
    this.#retries.set(lacking, cancel)
  }

  #callAgain(swaps: readonly Prepared[], pauses: number): void {
    const values = swaps.flatMap(({ held }) => held ?? [])
    const revision = Math.max(...values.map((held) => held.revision))
    const changes = new Map(values.map((held) => [held.name, { ...flagOnly(held, false), revisionOnly: true }]))
    this.#callBack(swaps, { revision, changes }, (failures, isGivenUp) => {
      if (isGivenUp) return
      const failed = swaps.filter(({ entry, held }) => entry.held === held && entry.reported === 'failed')
      for (const { entry } of failed) entry.report('received', '', this.#deps.runtime.wallMs())
      this.#record(revision, swaps, failures)
      this.#acks.values(failed.map(({ entry }) => entry))
      if (failures.length > 0) this.#retryFirstCalls(swaps, pauses)
    })
  }

  /** Records the outcome of callbacks. Returns the configs that no later swap has replaced. */
  #record(revision: number, swaps: readonly Prepared[], failures: readonly string[]): Entry[] {
    const { configs, runtime, log } = this.#deps
    const current = swaps.filter(({ entry, held }) => entry.held === held && !entry.onFed).map(({ entry }) => entry)
    const hasFailed = failures.length > 0
    const reason = failures.join('; ')
    for (const entry of current) {
      const mayLack = entry.isLacking || (hasFailed && this.probations.isOpening(entry))
      entry.isLacking = mayLack && configs.isLacking(entry.name)
      // Meanwhile an `initial` callback may have failed, or a newer value may have been rejected. That report stays.
      if (entry.reported === 'rejected') continue
      // A start that fails because of a start-only key needs a restart, and only this report requests one.
      const awaitsStart = entry.isUntried && entry.restartFor.length === 0
      if (hasFailed) entry.report('failed', cutReason(reason), runtime.wallMs())
      else if (entry.reported !== 'failed' && !awaitsStart) entry.report('applied', '', runtime.wallMs())
    }
    if (hasFailed && current.length > 0) log.warn({ revision, reason }, `config r${revision} failed: ${reason}`)
    return current
  }

  /** Acks a push as applied or failed, unless later pushes have replaced all its values. */
  #ackOutcome(position: Position, swaps: readonly Prepared[], failures: readonly string[], listsAll = false): void {
    if (this.#record(position.revision, swaps, failures).length === 0) return
    const reported: Reported = failures.length > 0 ? 'failed' : 'applied'
    // An ack lists a config only if its state differs from the push's: it was withheld, replaced since, is being
    // fed, waits for the start, or needs a restart.
    const differs = ({ entry, held, late }: Prepared): boolean =>
      late ||
      entry.held !== held ||
      entry.onFed !== undefined ||
      entry.reported !== reported ||
      entry.restartFor.length > 0
    const named =
      listsAll || reported === 'failed' || this.#acks.isOpen(position.revision) ? swaps : swaps.filter(differs)
    this.#acks.push(
      position,
      reported,
      failures.join('; '),
      named.map(({ entry }) => entry),
    )
  }

  /** Sets a timer that `close` cancels. */
  #setTimer(delayMs: number, fire: () => void): CancelTimer {
    const cancel = (): void => {
      cancelTimer()
      this.#timers.delete(cancel)
    }
    const cancelTimer = this.#deps.runtime.setTimer(delayMs, () => {
      this.#timers.delete(cancel)
      fire()
    })
    this.#timers.add(cancel)
    return cancel
  }

  /** Begins the probation of swapped values. Call the result with the outcomes of all their callbacks. */
  #begin(swaps: readonly Prepared[], finish: Finish): (outcomes: readonly Outcome[]) => void {
    const entries = swaps.map(({ entry }) => entry)
    const endProbation = this.probations.begin(entries)
    this.#inProgress++
    return (outcomes) => {
      const failures = outcomes.filter((outcome) => typeof outcome === 'string')
      const isGivenUp = outcomes.includes(GIVEN_UP)
      endProbation(callbacksEndOf(failures.length > 0, isGivenUp))
      this.readiness.calledBack(entries)
      finish(failures, isGivenUp)
      if (--this.#inProgress > 0) return
      for (const resolve of this.#idleWaiters.splice(0)) resolve()
    }
  }
}

const asSwapped = ({ entry, late }: Pick<Prepared, 'entry' | 'late'>): Prepared => ({ entry, held: entry.held, late })

function callbacksEndOf(hasFailed: boolean, isGivenUp: boolean): CallbacksEnd {
  if (isGivenUp) return 'given up'
  return hasFailed ? 'failed' : 'completed'
}

/** Makes `held` the entry's current value, and returns the change for the listeners. */
function moveTo(entry: Entry, held: ConfigVersion): Change {
  const before = entry.held
  const same = before?.hash === held.hash
  const wasRemoved = entry.removed
  // Unchanged content keeps its parsed object, so that `value` stays identical for the program.
  entry.held = same ? { ...held, value: before.value } : held
  entry.from = 'live'
  entry.removed = false
  entry.absent = false
  return {
    next: entry.held.value,
    previous: before?.value,
    revision: held.revision,
    removed: false,
    valueChanged: !same,
    revisionOnly: same && !wasRemoved,
  }
}

/** Marks a config as removed, and keeps its last value. Returns the change for the listeners, if there is one. */
function removeFrom(entry: Entry, configs: ConfigSet): Change | undefined {
  entry.absent = true
  configs.adoptGood(entry)
  entry.isUntried = false
  if (!entry.held || entry.removed) return undefined
  entry.removed = true
  return flagOnly(entry.held, true)
}

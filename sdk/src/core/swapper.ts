/** Makes validated values current, runs their callbacks, and reports the outcome. */

import { cutReason } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import type { Acks } from './acks.js'
import { type ConfigSet, flagOnly, type Swapping } from './config-set.js'
import type { ConfigVersion, Position, Reported } from './config-version.js'
import type { Entry, Prepared } from './entry.js'
import type { FeedDeps } from './feed.js'
import { type Change, type Done, GIVEN_UP, type Outcome, type Round } from './listener.js'
import { Trials, type Verdict } from './trials.js'

type Finish = (failures: readonly string[], isGivenUp: boolean) => void

export class Swapper implements Swapping {
  readonly trials: Trials
  readonly #deps: FeedDeps
  readonly #acks: Acks
  readonly #timers = new Set<CancelTimer>()
  #inProgress = 0
  #idleWaiters: (() => void)[] = []

  constructor(deps: FeedDeps, acks: Acks) {
    this.trials = new Trials(deps)
    this.#deps = deps
    this.#acks = acks
  }

  /** Resolves when no callback of any push is running. */
  idle(): Promise<void> {
    return new Promise((resolve) => (this.#inProgress === 0 ? resolve() : this.#idleWaiters.push(resolve)))
  }

  close(): void {
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  /** Swaps the values of a push in, and acks it. `isAnnounced`: it has been acked as received. */
  swap(position: Position, prepared: readonly Prepared[], isAnnounced: boolean): void {
    const own = prepared.filter(({ entry, held }) => held && !entry.onFed).map(({ entry }) => entry)
    const first = own.filter(({ held }) => !held)
    const later = own.filter(({ held }) => held)
    const changes = this.#move(prepared)
    this.#deps.configs.start.opened(first)
    this.#deps.configs.start.pushed(later)
    if (prepared.some(({ entry }) => entry.isUntried || entry.takenBack)) this.#acks.leaveOpen(position.revision)
    for (const { entry } of prepared) entry.onFed?.(position)
    // `onFed` is set for a config that a `Feed` delivers to another program. The feed sends the final ack later.
    if (prepared.some(({ entry }) => entry.onFed)) this.#acks.push(position, 'received', '', [])
    for (const { entry } of prepared) if (entry.held) entry.wake()
    const swaps = prepared.map(asSwapped)
    let cancelReceived: CancelTimer = () => {}
    const isDone = this.#callBack(swaps, { revision: position.revision, changes }, (failures, isGivenUp) => {
      cancelReceived()
      this.#timers.delete(cancelReceived)
      if (failures.length > 0 || !isGivenUp) this.#ackOutcome(position, swaps, failures)
    })
    if (isDone || isAnnounced) return
    cancelReceived = this.#deps.runtime.setTimer(limits.receivedAfterMs, () =>
      this.#acks.push(position, 'received', '', []),
    )
    this.#timers.add(cancelReceived)
  }

  replace(prepared: readonly Prepared[], done?: Done): void {
    // The rejection of a newer value stays.
    const rejected = prepared.filter(
      ({ entry }) => entry.reported === 'rejected' && entry.takenBack?.state !== 'rejected',
    )
    const reasons = new Map(rejected.map(({ entry }) => [entry, entry.reason]))
    const changes = this.#move(prepared)
    for (const [entry, reason] of reasons) entry.report('rejected', reason, this.#deps.runtime.wallMs())
    const swaps = prepared.map(asSwapped)
    const revision = Math.max(0, ...swaps.map(({ held }) => held?.revision ?? 0))
    const isDone = this.#callBack(swaps, { revision, changes }, (failures, isGivenUp) => {
      if (failures.length > 0 || !isGivenUp) this.report(this.#record(revision, swaps, failures))
      done?.(isGivenUp ? GIVEN_UP : failures[0])
    })
    if (!isDone) this.report(swaps.map(({ entry }) => entry))
  }

  report(entries: readonly Entry[]): void {
    this.#acks.values(entries)
  }

  track(entries: readonly Entry[]): Done {
    const done = this.#begin()
    const swaps = entries.map((entry) => asSwapped({ entry, late: false }))
    const endTrial = this.trials.begin(entries)
    return (failure) => {
      endTrial(verdictOf(typeof failure === 'string', failure === GIVEN_UP))
      done()
      if (typeof failure !== 'string') return
      for (const swap of swaps) if (swap.held) this.#ackOutcome(swap.held, [swap], [failure])
    }
  }

  /** Makes the prepared values current, and returns the changes for the listeners. */
  #move(prepared: readonly Prepared[]): Map<string, Change> {
    const { configs, runtime } = this.#deps
    const nowMs = runtime.wallMs()
    const changes = new Map<string, Change>()
    for (const { entry, held, change, takenBack, needsRestart } of prepared) {
      if (held) entry.noteStartOnly(held, change?.startOnly ?? [], needsRestart)
      const moved = held ? moveTo(entry, held) : removeFrom(entry, configs)
      if (moved) changes.set(entry.name, moved)
      entry.change = change
      entry.noteSwap()
      entry.report('received', '', nowMs)
      configs.takeBack(entry, takenBack)
    }
    return changes
  }

  /** Runs the callbacks of `round`. Returns true if all have ended already. */
  #callBack(swaps: readonly Prepared[], round: Round, finish: Finish): boolean {
    const done = this.#begin()
    const endTrial = this.trials.begin(swaps.map(({ entry }) => entry))
    const progress = new Progress((failures, isGivenUp) => {
      endTrial(verdictOf(failures.length > 0, isGivenUp))
      finish(failures, isGivenUp)
      done()
    })
    this.#deps.configs.deliver(round, () => progress.add())
    return progress.started()
  }

  /** Records the outcome of callbacks. Returns the configs that no later swap has replaced. */
  #record(revision: number, swaps: readonly Prepared[], failures: readonly string[]): Entry[] {
    const { configs, runtime, log } = this.#deps
    const current = swaps.filter(({ entry, held }) => entry.held === held && !entry.onFed).map(({ entry }) => entry)
    const hasFailed = failures.length > 0
    const reason = failures.join('; ')
    for (const entry of current) {
      const mayLack = entry.isLacking || (hasFailed && configs.start.isOpening(entry))
      entry.isLacking = mayLack && configs.isLacking(entry.name)
      // Meanwhile an `initial` callback may have failed, or a newer value may have been rejected. That report stays.
      if (entry.reported === 'rejected') continue
      if (hasFailed) entry.report('failed', reasonOf(entry, reason), runtime.wallMs())
      else if (entry.reported === 'failed' || entry.takenBack) continue
      else if (entry.isUntried) entry.awaitsStart = true
      else entry.report('applied', '', runtime.wallMs())
    }
    if (hasFailed && current.length > 0) log.warn({ revision, reason }, `config r${revision} failed: ${reason}`)
    return current
  }

  /** Acks a push as applied or failed, unless later pushes have replaced all its values. */
  #ackOutcome(position: Position, swaps: readonly Prepared[], failures: readonly string[]): void {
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
    const named = reported === 'failed' || this.#acks.isOpen(position.revision) ? swaps : swaps.filter(differs)
    this.#acks.push(
      position,
      reported,
      failures.join('; '),
      named.map(({ entry }) => entry),
    )
  }

  #begin(): () => void {
    this.#inProgress++
    return () => {
      if (--this.#inProgress > 0) return
      for (const resolve of this.#idleWaiters.splice(0)) resolve()
    }
  }
}

const asSwapped = ({ entry, late }: Pick<Prepared, 'entry' | 'late'>): Prepared => ({ entry, held: entry.held, late })

/** Completes the failure of a callback for the current value of `entry`. */
const reasonOf = ({ takenBack }: Entry, failure: string): string =>
  cutReason(takenBack?.reason ? `${takenBack.reason}; the last good value failed too: ${failure}` : failure)

function verdictOf(hasFailed: boolean, isGivenUp: boolean): Verdict {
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

/** Counts the callbacks of one push; `finish` is called once, when the last of them is done. */
class Progress {
  readonly #finish: Finish
  readonly #failures: string[] = []
  #isGivenUp = false
  // One for the push itself, so that it cannot finish while callbacks are still being started.
  #outstanding = 1

  constructor(finish: Finish) {
    this.#finish = finish
  }

  /** Counts one more callback. Call the returned function when it is done. */
  add(): Done {
    this.#outstanding++
    return (outcome) => this.#done(outcome)
  }

  /** Call it once all callbacks have started. Returns true if all are already done. */
  started(): boolean {
    this.#done(undefined)
    return this.#outstanding === 0
  }

  #done(outcome: Outcome): void {
    if (outcome === GIVEN_UP) this.#isGivenUp = true
    else if (outcome !== undefined) this.#failures.push(outcome)
    if (--this.#outstanding === 0) this.#finish(this.#failures, this.#isGivenUp)
  }
}

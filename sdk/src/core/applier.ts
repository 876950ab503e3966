import { type ConfigChange__Output, type Push__Output, toSafe } from '@keeper/proto/wire'
import { cutReason, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import type { ValueId } from './attempts.js'
import { type ConfigSet, flagOnly, type SubscribeOutcome } from './config-set.js'
import { type ConfigVersion, isLater, type Position, type Reported, wireState, withinFrame } from './config-version.js'
import { ofBrief, ofDelta } from './delta.js'
import type { Entry } from './entry.js'
import { Feed, type FeedDeps } from './feed.js'
import { type Change, type Done, GIVEN_UP, type Listener, type Outcome } from './listener.js'
import { type Prepared, takenBackWith, wayBack, wayBackOfLate } from './take-back.js'
import { Trials, type Verdict } from './trials.js'
import { parseValue } from './values.js'

/**
 * Applies pushes: it runs all validators, swaps all values at once, runs the callbacks, and sends one ack. The changes
 * of a rejected push are withheld together: a later push that touches one of its configs retries the others with it.
 */
export class Applier {
  readonly feed: Feed
  readonly trials: Trials
  readonly #deps: FeedDeps
  #withheld: Map<string, ConfigChange__Output>[] = []
  /** The last push of which `Attempts` has refused a part. */
  #refusedAt: Position | undefined
  #inProgress = 0
  /** The revision of the last push that was acked before its callbacks. */
  #announced: number | undefined
  #idleWaiters: (() => void)[] = []
  readonly #timers = new Set<CancelTimer>()
  /** Changes whose hash was already verified when their delta was expanded. */
  readonly #checked = new WeakSet<ConfigChange__Output>()
  readonly #entries = (): Entry[] => this.#deps.configs.entries()

  constructor(deps: FeedDeps) {
    this.feed = new Feed(deps)
    this.trials = new Trials(deps)
    this.#deps = deps
  }

  /** Acks a push as received, if it replaces a value that this process uses itself. Returns true if so. */
  announce(push: Push__Output): boolean {
    const position = { storeEpoch: toSafe(push.storeEpoch), revision: toSafe(push.revision) }
    const inUse = push.changes.map((change) => this.#entryOf(change)).filter((entry) => entry?.held && !entry.onFed)
    // The first ack must name the values from a greater epoch.
    if (inUse.length === 0 || inUse.some((entry) => (entry?.held?.storeEpoch ?? 0) > position.storeEpoch)) return false
    this.#ack(position, 'received', '', [])
    this.#announced = position.revision
    return true
  }

  /** Applies or rejects a push as a whole. Throws RangeError for an unsafe integer. */
  receive(push: Push__Output, clusterId: string): void {
    const position = { clusterId, storeEpoch: toSafe(push.storeEpoch), revision: toSafe(push.revision) }
    const wanted = push.changes.filter((change) => this.#deps.configs.entry(change.name))
    const subscribed = wanted.map((change) => this.#expandDelta(change, push))
    this.feed.enqueue(
      subscribed.map(({ name }) => name),
      () => this.#applyOrAckAgain(position, subscribed),
    )
  }

  #applyOrAckAgain(position: Position, subscribed: readonly ConfigChange__Output[]): void {
    const fresh = subscribed.filter((change) => isLater(positionOf(change, position), this.#entryOf(change)?.newest))
    // The keeper must learn of values from a greater epoch, which no hello names, or it counts their changes as applied.
    const ahead = subscribed
      .flatMap((change) => this.#entryOf(change) ?? [])
      .filter(({ held }) => held && held.storeEpoch > position.storeEpoch)
    if (fresh.length > 0 && ahead.length > 0) this.#ack(position, 'received', '', ahead)
    const { attempts } = this.#deps.configs
    const forgiven = fresh.some((change) => attempts.isMended(idOf(change))) ? attempts.forgive() : []
    if (fresh.length > 0) this.#applyFresh(position, fresh, forgiven)
    else if (subscribed.length > 0) this.#ackAgain(position, subscribed)
  }

  /** As `ConfigSet.answered`. A suspect is void if the keepers have no other value of its config than the process. */
  answered(outcome: SubscribeOutcome): void {
    const { configs } = this.#deps
    configs.answered(outcome)
    // The hello may be older than the failure.
    for (const name of outcome.current) {
      const entry = configs.entry(name)
      if (entry?.takenBack) this.#report(entry.takenBack.version, 'received', '', [entry])
    }
    if ([...outcome.current, ...outcome.absent].some((name) => configs.attempts.isSuspected(name)))
      this.#tryAgain(configs.attempts.forgive())
  }

  /** Drops withheld changes after a lost stream. The next hello makes the keeper send them again. */
  forgetWithheld(): void {
    this.#withheld = []
    this.feed.forgetPushes()
  }

  /** Resolves when no callback of any push is running. */
  idle(): Promise<void> {
    return new Promise((resolve) => (this.#inProgress === 0 ? resolve() : this.#idleWaiters.push(resolve)))
  }

  close(): void {
    this.feed.close()
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  /**
   * Tracks an `initial` callback, which runs without a push, so that `idle` waits for it. Returns its completion
   * callback, which acks the current values as failed if the `initial` callback failed.
   */
  track(listener: Listener, entries: readonly Entry[]): Done {
    const done = this.#begin()
    const swaps = entries.map((entry) => ({ entry, held: entry.held, late: false }))
    const endTrial = this.trials.begin(entries)
    return this.#orTakeBack(listener, entries, (failure) => {
      endTrial(verdictOf(typeof failure === 'string', failure === GIVEN_UP))
      done()
      if (typeof failure !== 'string') return
      for (const swap of swaps) if (swap.held) this.#ackOutcome(swap.held, [swap], [failure])
    })
  }

  /**
   * Wraps the completion callback of a call. If `listener` fails for the first value that it gets at a start, the last
   * good values come back, and `done` gets the outcome of their callbacks.
   */
  #orTakeBack(listener: Listener, entries: readonly Entry[], done: Done): Done {
    const opening = entries.filter((entry) => this.trials.isOpening(entry))
    if (opening.length === 0) return done
    return (outcome) => {
      const first = opening.filter(({ name, held }) => listener.hasFailedFirst(name, held?.revision))
      if (typeof outcome !== 'string' || first.length === 0) return done(outcome)
      const values = new Map(first.map((entry) => [entry, entry.held]))
      // Other listeners may have yet to get the failed values, which must not arrive after the good ones.
      this.#deps.runtime.defer(() => {
        const culprits = first.filter((entry) => entry.held === values.get(entry) && !entry.hasFailedAtStart)
        this.#takeBack(culprits, outcome, done)
      })
    }
  }

  #takeBack(culprits: readonly Entry[], reason: string, done: Done): void {
    for (const entry of culprits) entry.hasFailedAtStart = true
    this.trials.reopen(culprits)
    const swaps = wayBack(this.#entries(), culprits, { reason: cutReason(reason) })
    const failed = swaps[0]?.takenBack?.version
    if (!failed) {
      done(reason)
      return
    }
    this.#warnFailed(failed, `going back to the last good values after: ${reason}`)
    const entries = swaps.map(({ entry }) => entry)
    const changes = this.#move(failed, swaps)
    // Any other state could pass for the answer to another push of this revision.
    this.#report(failed, 'received', '', entries)
    const endTrial = this.trials.begin(entries)
    const progress = new Progress((failures, isGivenUp) => {
      endTrial(verdictOf(failures.length > 0, isGivenUp))
      if (failures.length > 0) this.#ackOutcome(failed, swaps, failures)
      done(isGivenUp ? GIVEN_UP : failures[0])
    })
    const revision = Math.max(...swaps.map(({ held }) => held?.revision ?? 0))
    this.#deps.configs.deliver({ revision, changes }, () => progress.add())
    progress.started()
  }

  /** Expands a delta to the full value. Throws E_FRAME_GARBAGE, which reconnects and so resyncs the base. */
  #expandDelta(change: ConfigChange__Output, push: Push__Output): ConfigChange__Output {
    if (change.delta.length === 0) return change
    const entry = this.#entryOf(change)
    // The base may be a last good value that the hello reported, and that the process does not use yet.
    const held = entry?.newest ?? entry?.good
    // A brief delta has `check`, the first bytes of the new hash, in place of the two whole hashes.
    const whole = change.check.length > 0 ? ofBrief(change, held, push.revision) : ofDelta(change, held)
    this.#checked.add(whole)
    return whole
  }

  #entryOf(change: ConfigChange__Output): Entry | undefined {
    return this.#deps.configs.entry(change.name)
  }

  /**
   * The files of a program are checked as a set. So a change that was refused alone, such as a certificate without its
   * key, is tried again with the next change of another file. If they fail together, that change is tried alone.
   */
  #applyFresh(position: Position, fresh: readonly ConfigChange__Output[], forgiven: readonly string[]): void {
    const changes = this.#withoutRefused(position, this.#withWithheld(fresh, forgiven))
    if (changes.length === 0) return
    const own = new Set(fresh)
    const isChecked = ({ name }: ConfigChange__Output): boolean => this.feed.checks(name)
    const partners = fresh.some(isChecked) ? this.#withheld.filter((set) => [...set.values()].every(isChecked)) : []
    const alone = (): void =>
      this.#validateAndSwap(position, changes, own, (why) => this.#reject(position, changes, why))
    const together = [...changes, ...partners.flatMap((set) => [...set.values()])]
    if (partners.length === 0) alone()
    else this.#validateAndSwap(position, together, own, alone)
  }

  /** Returns `fresh` plus the changes of every set, rejected or taken back, that shares a config with it or `forgiven`. */
  #withWithheld(fresh: readonly ConfigChange__Output[], forgiven: readonly string[]): ConfigChange__Output[] {
    const together = new Map<string, ConfigChange__Output>()
    const touches = (set: ReadonlyMap<string, unknown>) =>
      fresh.some(({ name }) => set.has(name)) || forgiven.some((name) => set.has(name))
    for (const set of this.#withheld.filter(touches)) for (const [name, change] of set) together.set(name, change)
    this.#withheld = this.#withheld.filter((set) => !touches(set))
    for (const change of fresh) together.set(change.name, change)
    const changed = [...together.values()].flatMap((change) => this.#entryOf(change) ?? [])
    for (const change of takenBackWith(this.#entries, changed))
      if (!together.has(change.name)) together.set(change.name, change)
    return [...together.values()]
  }

  /** Rejects the changes with which earlier starts have ended, and returns the others. */
  #withoutRefused(position: Position, changes: readonly ConfigChange__Output[]): readonly ConfigChange__Output[] {
    const { configs, runtime, log } = this.#deps
    const refused = new Map<string, ConfigChange__Output>()
    let reason = ''
    for (const change of changes) {
      const entry = change.removed ? undefined : this.#entryOf(change)
      const culprit = entry && configs.attempts.culpritOf(entry, idOf(change))
      if (!culprit) continue
      reason = `${culprit.name}: the process ended at two starts while it tried this value`
      refused.set(change.name, change)
      configs.attempts.refused.add(entry)
      configs.adoptGood(entry)
      entry.report('rejected', reason, runtime.wallMs())
    }
    if (refused.size === 0) return changes
    log.warn({ revision: position.revision }, `config r${position.revision} rejected: ${reason}`)
    this.#withheld.push(refused)
    this.#refusedAt = position
    if (refused.size === changes.length) this.#report(position, 'rejected', reason, [])
    else this.#report(position, 'received', '', [])
    configs.attempts.retryLater((names) => this.#tryAgain(names))
    return changes.filter(({ name }) => !refused.has(name))
  }

  /** Applies the withheld changes of these configs. After a lost stream the keeper sends them again. */
  #tryAgain(names: readonly string[]): void {
    if (this.#refusedAt) this.#applyFresh(this.#refusedAt, [], names)
  }

  #validateAndSwap(
    position: Position,
    changes: readonly ConfigChange__Output[],
    fresh: ReadonlySet<ConfigChange__Output>,
    refused: (reason: string) => void,
  ): void {
    const takenBack = (): Entry[] =>
      this.#entries().filter((entry) => entry.takenBack && !changes.some(({ name }) => name === entry.name))
    let prepared: Prepared[]
    try {
      prepared = changes.flatMap((change) => this.#prepare(change, position, !fresh.has(change), takenBack))
    } catch (error) {
      refused(messageOf(error))
      return
    }
    this.feed.check(new Map(prepared.map(({ entry, held }) => [entry, held])), (refusal) =>
      refusal === undefined ? this.#swap(position, prepared) : refused(refusal),
    )
  }

  #prepare(change: ConfigChange__Output, position: Position, late: boolean, others: () => Entry[]): Prepared[] {
    const entry = this.#entryOf(change)
    if (!entry) return []
    if (change.removed) return [{ entry, held: undefined, late }]
    const value = readValue(change, this.#checked.has(change))
    const { name, hash, value: bytes, secret, shortSecrets, syntax, isWayBack } = change
    const held = this.#deps.configs.fill({
      name,
      ...positionOf(change, position),
      hash,
      value,
      bytes,
      secret,
      ...(shortSecrets.length > 0 && { shortSecrets }),
      ...(syntax && { syntax }),
      ...(isWayBack && { isWayBack }),
    })
    const back = wayBackOfLate(others, entry, held, change)
    if (back.length > 0) return back
    const isAttempt = !entry.held && !entry.validators.isEmpty
    const endAttempt = isAttempt ? this.#deps.configs.attempts.begin([[entry, held]]) : undefined
    try {
      entry.validate(held.value)
    } finally {
      endAttempt?.()
    }
    return [{ entry, late, held, change }]
  }

  #reject(position: Position, changes: readonly ConfigChange__Output[], reason: string): void {
    const nowMs = this.#deps.runtime.wallMs()
    const entries = changes.flatMap((change) => this.#entryOf(change) ?? [])
    this.#withheld.push(new Map(changes.map((change) => [change.name, change])))
    this.#deps.log.warn({ revision: position.revision, reason }, `config r${position.revision} rejected: ${reason}`)
    // A config without a value falls back on its last good value. If it has none, the wait for it fails below.
    const withoutValue = entries.filter((entry) => !this.#deps.configs.adoptGood(entry))
    for (const entry of entries) {
      entry.report('rejected', cutReason(reason), nowMs)
      this.feed.rejected(entry)
    }
    this.#report(position, 'rejected', reason, entries)
    for (const entry of withoutValue)
      entry.fail(this.#deps.configs.shown(new KeeperClientError('E_REJECTED', reason, { revision: position.revision })))
  }

  /** Makes the prepared values current, and returns the changes for the listeners. */
  #move(position: Position, prepared: readonly Prepared[]): Map<string, Change> {
    const nowMs = this.#deps.runtime.wallMs()
    const changes = new Map<string, Change>()
    for (const { entry, held, change, takenBack } of prepared) {
      if (held) entry.noteStartOnly(held, change?.startOnly ?? [])
      const moved = held ? moveTo(entry, held) : removeFrom(entry, this.#deps.configs)
      if (moved) changes.set(entry.name, moved)
      entry.change = change
      entry.takenBack = takenBack
      if (takenBack) entry.from = 'last-good'
      entry.report(takenBack ? 'failed' : 'received', takenBack?.failure.reason ?? '', nowMs)
      entry.onFed?.(position)
    }
    return changes
  }

  #swap(position: Position, prepared: readonly Prepared[]): void {
    this.#withheld = this.#withheld.filter((set) => !prepared.some(({ entry }) => set.has(entry.name)))
    const untried = prepared.filter(replacesLastRun).map(({ entry }) => entry)
    const changes = this.#move(position, prepared)
    const swaps = prepared.map(({ entry, late }) => ({ entry, held: entry.held, late }))
    // `onFed` is set for a config that a `Feed` delivers to another program. The feed sends the final ack later.
    if (prepared.some(({ entry }) => entry.onFed)) this.#report(position, 'received', '', [])
    for (const { entry } of prepared) if (entry.held) entry.wake()
    this.#callBack(position, swaps, changes, untried)
  }

  #callBack(
    position: Position,
    swaps: readonly Prepared[],
    changes: ReadonlyMap<string, Change>,
    untried: readonly Entry[],
  ): void {
    const done = this.#begin()
    const entries = swaps.map(({ entry }) => entry)
    const endTrial = this.trials.begin(entries)
    let cancelReceived: CancelTimer = () => {}
    const progress = new Progress((failures, isGivenUp) => {
      cancelReceived()
      this.#timers.delete(cancelReceived)
      endTrial(verdictOf(failures.length > 0, isGivenUp))
      if (failures.length > 0) this.#ackOutcome(position, swaps, failures)
      else if (!isGivenUp && untried.length === 0) this.#ackOutcome(position, swaps, [])
      else if (!isGivenUp) {
        this.#report(position, 'received', '', [])
        this.#afterFirstCalls(untried, () => this.#ackOutcome(position, swaps, []))
      }
      done()
    })
    this.#deps.configs.deliver({ revision: position.revision, changes }, (listener) =>
      this.#orTakeBack(listener, entries, progress.add()),
    )
    if (progress.started() || position.revision === this.#announced) return
    cancelReceived = this.#deps.runtime.setTimer(limits.receivedAfterMs, () =>
      this.#report(position, 'received', '', []),
    )
    this.#timers.add(cancelReceived)
  }

  /** A service registers its `initial` callbacks only after it has the values, which are not applied before these end. */
  #afterFirstCalls(entries: readonly Entry[], then: () => void): void {
    const isInCall = (entry: Entry): boolean =>
      entry.reported === 'received' && this.trials.isOpening(entry) && this.#deps.configs.isOwed(entry.name)
    const cancel = this.#deps.runtime.setTimer(limits.firstCallWithinMs, () => {
      this.#timers.delete(cancel)
      if (entries.some(isInCall)) this.#afterFirstCalls(entries, then)
      else then()
    })
    this.#timers.add(cancel)
  }

  /** Acks a push as applied or failed, unless later pushes have replaced all its values. */
  #ackOutcome(position: Position, swaps: readonly Prepared[], failures: readonly string[]): void {
    const current = swaps.filter(({ entry, held }) => entry.held === held && !entry.onFed)
    if (current.length === 0) return
    const reported: Reported = failures.length > 0 ? 'failed' : 'applied'
    const reason = cutReason(failures.join('; '))
    for (const { entry } of current) {
      // Meanwhile an `initial` callback may have failed, or a newer value may have been rejected. That report stays.
      const stays = entry.reported === 'rejected' || (entry.reported === 'failed' && reported === 'applied')
      if (!stays) entry.report(reported, reasonOf(entry, reason), this.#deps.runtime.wallMs())
    }
    if (reported === 'failed') this.#warnFailed(position, failures.join('; '))
    // An ack lists a config only if its state differs from the push's: it was withheld, replaced since, is being
    // fed, or needs a restart.
    const differs = ({ entry, held, late }: Prepared): boolean =>
      late ||
      entry.held !== held ||
      entry.onFed !== undefined ||
      entry.reported !== reported ||
      entry.restartFor.length > 0
    const named = reported === 'failed' ? swaps : swaps.filter(differs)
    this.#report(
      position,
      reported,
      reason,
      named.map(({ entry }) => entry),
    )
  }

  #warnFailed(position: Position, reason: string): void {
    this.#deps.log.warn({ revision: position.revision, reason }, `config r${position.revision} failed: ${reason}`)
  }

  /** Repeats the ack when the keeper resends values that the process already has, because the ledger lacks that ack. */
  #ackAgain(position: Position, changes: readonly ConfigChange__Output[]): void {
    const entries = changes.flatMap((change) => this.#entryOf(change) ?? [])
    const worst = entries.find((entry) => entry.reported !== 'applied') ?? entries[0]
    const pending = entries.filter((entry) => entry.onFed && entry.reported === 'received')
    for (const entry of pending) this.feed.repeated(entry, position)
    // The keeper records each config that an ack lists as running, so configs still being delivered are left out.
    const named = entries.filter((entry) => !pending.includes(entry))
    if (worst) this.#report(position, worst.reported, worst.reason, named)
  }

  #report(position: Omit<Position, 'clusterId'>, reported: Reported, reason: string, entries: readonly Entry[]): void {
    // An ack covers its whole push, so it must list the configs that were refused while the rest went on.
    const refused = [...this.#deps.configs.attempts.refused].filter((one) => one.wanted > 0 && !entries.includes(one))
    this.#ack(position, reported, reason, [...entries, ...refused])
  }

  #ack(position: Omit<Position, 'clusterId'>, reported: Reported, reason: string, entries: readonly Entry[]): void {
    this.#deps.ack({
      storeEpoch: position.storeEpoch,
      revision: position.revision,
      state: wireState[reported],
      // An ack without a reason stays tiny, and keepers read it without the general decoder.
      ...(reason === '' ? {} : { reason: cutReason(reason) }),
      atUnixMs: this.#deps.runtime.wallMs(),
      configs: withinFrame(entries.map((entry) => entry.asHeld())),
    })
  }

  #begin(): () => void {
    this.#inProgress++
    return () => {
      if (--this.#inProgress > 0) return
      for (const resolve of this.#idleWaiters.splice(0)) resolve()
    }
  }
}

/** Completes the failure of a callback for the current value of `entry`. */
const reasonOf = ({ takenBack }: Entry, failure: string): string =>
  takenBack ? cutReason(`${takenBack.failure.reason}; the last good value failed too: ${failure}`) : failure

/** True for a first value that differs from the last good one. */
const replacesLastRun = ({ entry, held }: Prepared): boolean =>
  !entry.held && !entry.onFed && held !== undefined && entry.good !== undefined && entry.good.hash !== held.hash

function verdictOf(hasFailed: boolean, isGivenUp: boolean): Verdict {
  if (isGivenUp) return 'given up'
  return hasFailed ? 'failed' : 'completed'
}

const positionOf = (change: ConfigChange__Output, push: Position): Position => ({
  clusterId: push.clusterId,
  storeEpoch: push.storeEpoch,
  revision: toSafe(change.revision),
})

const idOf = ({ name, revision, hash }: ConfigChange__Output): ValueId => ({ name, revision: toSafe(revision), hash })

function readValue(change: ConfigChange__Output, isChecked: boolean): unknown {
  try {
    return parseValue(change.value, change.hash, isChecked)
  } catch (cause) {
    throw new KeeperClientError('E_REJECTED', `${change.name}: ${messageOf(cause)}`, {}, { cause })
  }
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
  if (!entry.held || entry.removed) return undefined
  entry.removed = true
  return flagOnly(entry.held, true)
}

/** Counts the callbacks of one push; `finish` is called once, when the last of them is done. */
class Progress {
  readonly #finish: (failures: readonly string[], isGivenUp: boolean) => void
  readonly #failures: string[] = []
  #isGivenUp = false
  // One for the push itself, so that it cannot finish while callbacks are still being started.
  #outstanding = 1

  constructor(finish: (failures: readonly string[], isGivenUp: boolean) => void) {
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

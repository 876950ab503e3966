import { type ConfigChange__Output, type Push__Output, toSafe } from '@keeper/proto/wire'
import { cutReason, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import { type ConfigSet, flagOnly } from './config-set.js'
import { ofBrief, ofDelta } from './delta.js'
import type { Entry } from './entry.js'
import { Feed, type FeedDeps } from './feed.js'
import { type Held, isLater, type Place, type Reported, wireState, withinFrame } from './held.js'
import type { Change, Done } from './listener.js'
import { parseChecked, parseValue } from './values.js'

/** One change of a push for a config that the process wants; `held` is undefined where it was removed. */
interface Prepared {
  readonly entry: Entry
  readonly held: Held | undefined
  /** It came with an earlier push, and was withheld until now. */
  readonly late: boolean
}

/**
 * Takes pushes: every validate first, then all values at once, then the callbacks, then one answer. What was rejected
 * together is kept together: a later push that touches one of its configs brings the others with it.
 */
export class Applier {
  readonly feed: Feed
  readonly #deps: FeedDeps
  #withheld: Map<string, ConfigChange__Output>[] = []
  #inProgress = 0
  #idlers: (() => void)[] = []
  readonly #timers = new Set<CancelTimer>()
  /** Values whose hash was looked at when they were made whole. */
  readonly #checked = new WeakSet<ConfigChange__Output>()

  constructor(deps: FeedDeps) {
    this.feed = new Feed(deps)
    this.#deps = deps
  }

  /** Applies or refuses a push as a whole. Throws RangeError on numbers that are none. */
  receive(push: Push__Output, clusterId: string): void {
    const place = { clusterId, storeEpoch: toSafe(push.storeEpoch), revision: toSafe(push.revision) }
    const wanted = push.changes.filter((change) => this.#deps.configs.entry(change.name))
    const mine = wanted.map((change) => this.#whole(change, push))
    this.feed.inTurn(
      mine.map(({ name }) => name),
      () => this.#sort(place, mine),
    )
  }

  #sort(place: Place, mine: readonly ConfigChange__Output[]): void {
    const fresh = mine.filter((change) => isLater(placeOf(change, place), this.#entryOf(change)?.held))
    if (fresh.length > 0) this.#take(place, this.#withWithheld(fresh), new Set(fresh))
    else if (mine.length > 0) this.#repeat(place, mine)
  }

  /** The stream is gone: the next hello says what is held, and the keeper sends anew what is not. */
  forgetWithheld(): void {
    this.#withheld = []
    this.feed.forgetPushes()
  }

  /** Resolves when no callback of any push is running. */
  idle(): Promise<void> {
    return new Promise((resolve) => (this.#inProgress === 0 ? resolve() : this.#idlers.push(resolve)))
  }

  close(): void {
    this.feed.close()
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  /** A callback that belongs to no push (`initial`): counted for `idle`, a failure is reported for the values held. */
  track(entries: readonly Entry[]): Done {
    const done = this.#begin()
    const swaps = entries.map((entry) => ({ entry, held: entry.held, late: false, goodBefore: entry.good }))
    return (failure) => {
      done()
      if (failure === undefined) return
      for (const swap of swaps) if (swap.held) this.#conclude(swap.held, [swap], [failure])
    }
  }

  /** A value told as a difference, made whole. Throws E_FRAME_GARBAGE: after a new hello the keeper knows what is held. */
  #whole(change: ConfigChange__Output, push: Push__Output): ConfigChange__Output {
    if (change.delta.length === 0) return change
    const entry = this.#entryOf(change)
    // A last good value was claimed, though no call may have taken it up yet.
    const held = entry?.held ?? entry?.good
    const whole = change.check.length > 0 ? ofBrief(change, held, push.revision) : ofDelta(change, held)
    this.#checked.add(whole)
    return whole
  }

  #entryOf(change: ConfigChange__Output): Entry | undefined {
    return this.#deps.configs.entry(change.name)
  }

  #withWithheld(fresh: readonly ConfigChange__Output[]): ConfigChange__Output[] {
    const together = new Map<string, ConfigChange__Output>()
    const touches = (set: ReadonlyMap<string, unknown>) => fresh.some((change) => set.has(change.name))
    for (const set of this.#withheld.filter(touches)) for (const [name, change] of set) together.set(name, change)
    this.#withheld = this.#withheld.filter((set) => !touches(set))
    for (const change of fresh) together.set(change.name, change)
    return [...together.values()]
  }

  #take(place: Place, changes: readonly ConfigChange__Output[], fresh: ReadonlySet<ConfigChange__Output>): void {
    let prepared: Prepared[]
    try {
      prepared = changes.flatMap((change) => this.#prepare(change, place, !fresh.has(change)))
    } catch (error) {
      this.#reject(place, changes, messageOf(error))
      return
    }
    this.feed.check(new Map(prepared.map(({ entry, held }) => [entry, held])), (refusal) =>
      refusal === undefined ? this.#swap(place, prepared) : this.#reject(place, changes, refusal),
    )
  }

  #prepare(change: ConfigChange__Output, place: Place, late: boolean): Prepared[] {
    const entry = this.#entryOf(change)
    if (!entry) return []
    if (change.removed) return [{ entry, held: undefined, late }]
    const value = readValue(change, this.#checked.has(change))
    entry.validate(value)
    const { name, hash, value: bytes, secret } = change
    return [{ entry, late, held: { name, ...placeOf(change, place), hash, value, bytes, secret } }]
  }

  #reject(place: Place, changes: readonly ConfigChange__Output[], reason: string): void {
    const nowMs = this.#deps.runtime.wallMs()
    const entries = changes.flatMap((change) => this.#entryOf(change) ?? [])
    this.#withheld.push(new Map(changes.map((change) => [change.name, change])))
    this.#deps.log.warn({ revision: place.revision, reason }, `config r${place.revision} rejected: ${reason}`)
    const without = entries.filter((entry) => !this.#deps.configs.adoptGood(entry))
    for (const entry of entries) {
      entry.report('rejected', cutReason(reason), nowMs)
      this.feed.rejected(entry)
    }
    this.#report(place, 'rejected', reason, entries)
    for (const entry of without) entry.fail(new KeeperClientError('E_REJECTED', reason, { revision: place.revision }))
  }

  #swap(place: Place, prepared: readonly Prepared[]): void {
    const nowMs = this.#deps.runtime.wallMs()
    const changes = new Map<string, Change>()
    const swaps = prepared.map(({ entry, held, late }) => {
      const goodBefore = entry.good
      const moved = held ? moveTo(entry, held) : removeFrom(entry, this.#deps.configs)
      if (moved) changes.set(entry.name, moved)
      entry.report('received', '', nowMs)
      entry.onFed?.(place)
      return { entry, held: entry.held, late, goodBefore }
    })
    if (prepared.some(({ entry }) => entry.onFed)) this.#report(place, 'received', '', [])
    this.#deps.goodChanged()
    for (const { entry } of prepared) if (entry.held) entry.wake()
    this.#callBack(place, swaps, changes)
  }

  #callBack(place: Place, swaps: readonly SwapOf[], changes: ReadonlyMap<string, Change>): void {
    const done = this.#begin()
    let cancelReceived: CancelTimer = () => {}
    const progress = new Progress((failures) => {
      cancelReceived()
      this.#timers.delete(cancelReceived)
      this.#conclude(place, swaps, failures)
      done()
    })
    this.#deps.configs.deliver({ revision: place.revision, changes }, () => progress.add())
    if (progress.started()) return
    cancelReceived = this.#deps.runtime.setTimer(limits.receivedAfterMs, () => this.#report(place, 'received', '', []))
    this.#timers.add(cancelReceived)
  }

  /** Says how a push went, unless later ones took the place of all that it brought. */
  #conclude(place: Place, swaps: readonly SwapOf[], failures: readonly string[]): void {
    const standing = swaps.filter(({ entry, held }) => entry.held === held && !entry.onFed)
    if (standing.length === 0) return
    const reported: Reported = failures.length > 0 ? 'failed' : 'applied'
    const reason = cutReason(failures.join('; '))
    for (const { entry, goodBefore } of standing) {
      entry.report(reported, reason, this.#deps.runtime.wallMs())
      if (reported === 'failed' && entry.good === entry.held) entry.good = goodBefore
    }
    if (reported === 'failed') this.#warnFailed(place, reason)
    const differs = ({ entry, held, late }: SwapOf): boolean => late || entry.held !== held || entry.onFed !== undefined
    const named = reported === 'failed' ? swaps : swaps.filter(differs)
    this.#report(
      place,
      reported,
      reason,
      named.map(({ entry }) => entry),
    )
  }

  #warnFailed(place: Place, reason: string): void {
    this.#deps.log.warn({ revision: place.revision, reason }, `config r${place.revision} failed: ${reason}`)
    this.#deps.goodChanged()
  }

  /** The keeper sends again what is held: its ledger lacks our word. */
  #repeat(place: Place, changes: readonly ConfigChange__Output[]): void {
    const entries = changes.flatMap((change) => this.#entryOf(change) ?? [])
    const worst = entries.find((entry) => entry.reported !== 'applied') ?? entries[0]
    const pending = entries.filter((entry) => entry.onFed && entry.reported === 'received')
    for (const entry of pending) this.feed.repeated(entry, place)
    // A config that an answer names counts as the one that runs.
    const named = entries.filter((entry) => !pending.includes(entry))
    if (worst) this.#report(place, worst.reported, worst.reason, named)
  }

  #report(place: Place, reported: Reported, reason: string, entries: readonly Entry[]): void {
    this.#deps.ack({
      storeEpoch: place.storeEpoch,
      revision: place.revision,
      state: wireState[reported],
      // A plain answer stays a handful of bytes: keepers read those without the general decoder.
      ...(reason === '' ? {} : { reason: cutReason(reason) }),
      atUnixMs: this.#deps.runtime.wallMs(),
      configs: withinFrame(entries.map((entry) => entry.asHeld())),
    })
  }

  #begin(): () => void {
    this.#inProgress++
    return () => {
      if (--this.#inProgress > 0) return
      for (const resolve of this.#idlers.splice(0)) resolve()
    }
  }
}

/** One config after its value was put in place. */
interface SwapOf extends Prepared {
  readonly goodBefore: Held | undefined
}

const placeOf = (change: ConfigChange__Output, push: Place): Place => ({
  clusterId: push.clusterId,
  storeEpoch: push.storeEpoch,
  revision: toSafe(change.revision),
})

function readValue(change: ConfigChange__Output, isChecked: boolean): unknown {
  try {
    return isChecked ? parseChecked(change.value) : parseValue(change.value, change.hash)
  } catch (cause) {
    throw new KeeperClientError('E_REJECTED', `${change.name}: ${messageOf(cause)}`, {}, { cause })
  }
}

/** The same bytes under a later revision are no new value: callbacks are not called. */
function moveTo(entry: Entry, held: Held): Change | undefined {
  const before = entry.held
  const same = before?.hash === held.hash
  const wasRemoved = entry.removed
  entry.held = same ? { ...held, value: before.value } : held
  entry.good = entry.held
  entry.from = 'live'
  entry.removed = false
  entry.absent = false
  if (same && !wasRemoved) return undefined
  return {
    next: entry.held.value,
    previous: before?.value,
    revision: held.revision,
    removed: false,
    valueChanged: !same,
  }
}

/** A removed config keeps its last value, flagged. */
function removeFrom(entry: Entry, configs: ConfigSet): Change | undefined {
  entry.absent = true
  configs.adoptGood(entry)
  if (!entry.held || entry.removed) return undefined
  entry.removed = true
  return flagOnly(entry.held, true)
}

/** Counts the callbacks of one push; `finish` is called once, when the last of them is done. */
class Progress {
  readonly #finish: (failures: readonly string[]) => void
  readonly #failures: string[] = []
  // One for the push itself, so that it cannot finish while callbacks are still being started.
  #outstanding = 1

  constructor(finish: (failures: readonly string[]) => void) {
    this.#finish = finish
  }

  /** One more to wait for: call the returned function when it is done. */
  add(): (failure: string | undefined) => void {
    this.#outstanding++
    return (failure) => this.#done(failure)
  }

  /** Every callback was started. True when all are done already. */
  started(): boolean {
    this.#done(undefined)
    return this.#outstanding === 0
  }

  #done(failure: string | undefined): void {
    if (failure !== undefined) this.#failures.push(failure)
    if (--this.#outstanding === 0) this.#finish(this.#failures)
  }
}

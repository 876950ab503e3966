import { type ConfigChange__Output, type Push__Output, toSafe } from '@keeper/proto/wire'
import { cutReason, KeeperClientError, messageOf } from '../errors.js'
import { Acks } from './acks.js'
import type { SubscribeOutcome } from './config-set.js'
import { isLater, type Position } from './config-version.js'
import { ofBrief, ofDelta } from './delta.js'
import type { Entry, Prepared } from './entry.js'
import { Feed, type FeedDeps } from './feed.js'
import type { ValueId } from './start/blame.js'
import { Swapper } from './swapper.js'
import { parseValue } from './values.js'

/**
 * Applies pushes: it runs all validators, swaps all values at once, runs the callbacks, and sends one ack. The changes
 * of a rejected push are withheld together: a later push that touches one of its configs retries the others with it.
 */
export class Applier {
  readonly feed: Feed
  readonly swapper: Swapper
  readonly #deps: FeedDeps
  readonly #acks: Acks
  #withheld: Map<string, ConfigChange__Output>[] = []
  /** The revision of the last push that was acked before its callbacks. */
  #announced: number | undefined
  /** Changes whose hash was already verified when their delta was expanded. */
  readonly #checked = new WeakSet<ConfigChange__Output>()

  constructor(deps: FeedDeps) {
    this.#deps = deps
    this.#acks = new Acks(deps)
    this.feed = new Feed(deps)
    this.swapper = new Swapper(deps, this.#acks)
    deps.configs.connect(this.swapper)
  }

  /** Acks a push as received, if it replaces a value that this process uses itself. Returns true if so. */
  announce(push: Push__Output): boolean {
    const position = { storeEpoch: toSafe(push.storeEpoch), revision: toSafe(push.revision) }
    const inUse = push.changes.map((change) => this.#entryOf(change)).filter((entry) => entry?.held && !entry.onFed)
    // The first ack must name the values from a greater epoch.
    if (inUse.length === 0 || inUse.some((entry) => (entry?.held?.storeEpoch ?? 0) > position.storeEpoch)) return false
    this.#acks.push(position, 'received', '', [])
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
    if (fresh.length > 0 && ahead.length > 0) this.#acks.push(position, 'received', '', ahead)
    if (fresh.length > 0) this.#applyFresh(position, fresh)
    else if (subscribed.length > 0) this.#ackAgain(position, subscribed)
  }

  /** As `ConfigSet.answered`. A suspect is void if the keepers have no other value of its config than the process. */
  answered(outcome: SubscribeOutcome): void {
    const { configs } = this.#deps
    const entriesOf = (names: readonly string[]): Entry[] => names.flatMap((name) => configs.entry(name) ?? [])
    configs.answered(outcome)
    const current = entriesOf(outcome.current)
    // The hello may be older than the last report.
    this.#acks.values(current.filter(({ held, onFed, claimed, reported }) => held && !onFed && claimed !== reported))
    const mended = [
      ...current.filter((entry) => configs.start.forgiveIfMended(entry, entry.newest)),
      ...entriesOf(outcome.absent).filter((entry) => configs.start.forgiveIfMended(entry, undefined)),
    ]
    if (mended.length > 0) this.swapper.replace(configs.start.swaps())
  }

  /** Drops withheld changes after a lost stream. The next hello makes the keeper send them again. */
  forgetWithheld(): void {
    this.#withheld = []
    this.feed.forgetPushes()
  }

  /** As `Swapper.idle`. */
  idle(): Promise<void> {
    return this.swapper.idle()
  }

  close(): void {
    this.feed.close()
    this.swapper.close()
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
  #applyFresh(position: Position, fresh: readonly ConfigChange__Output[]): void {
    const changes = this.#withWithheld(fresh)
    const own = new Set(fresh)
    const isChecked = ({ name }: ConfigChange__Output): boolean => this.feed.checks(name)
    const partners = fresh.some(isChecked) ? this.#withheld.filter((set) => [...set.values()].every(isChecked)) : []
    const alone = (): void =>
      this.#validateAndSwap(position, changes, own, (why) => this.#reject(position, changes, why))
    const together = [...changes, ...partners.flatMap((set) => [...set.values()])]
    if (partners.length === 0) alone()
    else this.#validateAndSwap(position, together, own, alone)
  }

  /** Returns `fresh` plus the changes of every rejected set that shares a config with it. */
  #withWithheld(fresh: readonly ConfigChange__Output[]): ConfigChange__Output[] {
    const together = new Map<string, ConfigChange__Output>()
    const touches = (set: ReadonlyMap<string, unknown>) => fresh.some(({ name }) => set.has(name))
    for (const set of this.#withheld.filter(touches)) for (const [name, change] of set) together.set(name, change)
    this.#withheld = this.#withheld.filter((set) => !touches(set))
    for (const change of fresh) together.set(change.name, change)
    return [...together.values()]
  }

  #validateAndSwap(
    position: Position,
    changes: readonly ConfigChange__Output[],
    fresh: ReadonlySet<ConfigChange__Output>,
    refused: (reason: string) => void,
  ): void {
    const { configs } = this.#deps
    const mending = changes.filter((change) => {
      const entry = this.#entryOf(change)
      return entry && configs.start.forgiveIfMended(entry, idOf(change))
    })
    let prepared: Prepared[]
    try {
      prepared = changes.flatMap((change) => this.#prepare(change, position, !fresh.has(change)))
    } catch (error) {
      refused(messageOf(error))
      return
    }
    // The rest of a set that a start has taken back comes with the change that may mend it.
    const isRest = (entry: Entry): boolean => !!entry.takenBack && !changes.some(({ name }) => name === entry.name)
    if (mending.length > 0) prepared.push(...configs.start.swaps(configs.entries().filter(isRest)))
    this.feed.check(new Map(prepared.map(({ entry, held }) => [entry, held])), (refusal) =>
      refusal === undefined ? this.#swap(position, prepared) : refused(refusal),
    )
  }

  #prepare(change: ConfigChange__Output, position: Position, late: boolean): Prepared[] {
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
    const choice = this.#deps.configs.start.choose(entry, held)
    if (!choice.takenBack) this.#deps.configs.start.validate(entry, held)
    return [{ entry, late, change, ...choice }]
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
    this.#acks.push(position, 'rejected', reason, entries)
    for (const entry of withoutValue)
      entry.fail(this.#deps.configs.shown(new KeeperClientError('E_REJECTED', reason, { revision: position.revision })))
  }

  #swap(position: Position, prepared: readonly Prepared[]): void {
    this.#withheld = this.#withheld.filter((set) => !prepared.some(({ entry }) => set.has(entry.name)))
    this.swapper.swap(position, prepared, position.revision === this.#announced)
  }

  /** Repeats the ack when the keeper resends values that the process already has, because the ledger lacks that ack. */
  #ackAgain(position: Position, changes: readonly ConfigChange__Output[]): void {
    const entries = changes.flatMap((change) => this.#entryOf(change) ?? [])
    const worst = entries.find((entry) => entry.reported !== 'applied') ?? entries[0]
    const pending = entries.filter((entry) => entry.onFed && entry.reported === 'received')
    for (const entry of pending) this.feed.repeated(entry, position)
    // The keeper records each config that an ack lists as running, so configs still being delivered are left out.
    const named = entries.filter((entry) => !pending.includes(entry))
    if (worst) this.#acks.push(position, worst.reported, worst.reason, named)
  }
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

import { type ConfigChange__Output, type Push__Output, toSafe } from '@keeper/proto/wire'
import { cutReason, KeeperClientError, messageOf } from '../errors.js'
import { Acks } from './acks.js'
import type { SubscribeOutcome } from './config-set.js'
import { isLater, type Position } from './config-version.js'
import { expandDelta } from './delta.js'
import type { Entry, Prepared } from './entry.js'
import { Feed, type FeedDeps } from './feed.js'
import { Swapper } from './swapper.js'
import { parseValue } from './values.js'
import { type RefusedSet, Withheld } from './withheld.js'

type Refused = (reason: string, culprit?: string) => void

/**
 * Applies pushes: it runs all validators, swaps all values at once, runs the callbacks, and sends one ack. The changes
 * of a rejected push are `Withheld` together.
 */
export class Applier {
  readonly feed: Feed
  readonly swapper: Swapper
  readonly acks: Acks
  readonly #deps: FeedDeps
  readonly #withheld: Withheld
  /** The revision of the last push that was acked before its callbacks. */
  #announced: number | undefined
  /** Changes whose hash was already verified when their delta was expanded. */
  readonly #checked = new WeakSet<ConfigChange__Output>()

  constructor(deps: FeedDeps) {
    this.#deps = deps
    this.acks = new Acks(deps)
    this.feed = new Feed(deps)
    this.swapper = new Swapper(deps, this.acks)
    this.#withheld = new Withheld(deps, (set) => this.feed.enqueue([], () => this.#offerAgain(set)))
    deps.configs.connect(this.swapper)
  }

  /** Acks a push as received, if it replaces a value that this process uses itself. Returns true if so. */
  announce(push: Push__Output): boolean {
    const position = { storeEpoch: toSafe(push.storeEpoch), revision: toSafe(push.revision) }
    const inUse = push.changes.map((change) => this.#entryOf(change)).filter((entry) => entry?.held && !entry.onFed)
    // The first ack must name the values from a greater epoch.
    if (inUse.length === 0 || inUse.some((entry) => (entry?.held?.storeEpoch ?? 0) > position.storeEpoch)) return false
    this.acks.push(position, 'received', '', [])
    this.#announced = position.revision
    return true
  }

  /** Applies or rejects a push as a whole. Throws RangeError for an unsafe integer. */
  receive(push: Push__Output, clusterId: string): void {
    const position = { clusterId, storeEpoch: toSafe(push.storeEpoch), revision: toSafe(push.revision) }
    const wanted = push.changes.filter((change) => this.#deps.configs.entry(change.name))
    const subscribed = wanted.map((change) => this.#expandDelta(change, push))
    for (const change of subscribed) {
      const entry = this.#entryOf(change)
      if (entry && !change.removed) entry.offered = { hash: change.hash, pushRevision: position.revision }
    }
    const names = subscribed.map(({ name }) => name)
    this.#deps.offered?.(names)
    this.feed.enqueue(names, () => this.#applyOrAckAgain(position, subscribed))
  }

  #applyOrAckAgain(position: Position, subscribed: readonly ConfigChange__Output[]): void {
    const fresh = subscribed.filter((change) => isLater(positionOf(change, position), this.#entryOf(change)?.held))
    // No hello lists values from a greater epoch. The keeper must learn of them, or it would count their changes as applied.
    const ahead = subscribed
      .flatMap((change) => this.#entryOf(change) ?? [])
      .filter(({ held }) => held && held.storeEpoch > position.storeEpoch)
    if (fresh.length > 0 && ahead.length > 0) this.acks.push(position, 'received', '', ahead)
    if (fresh.length > 0) this.#applyFresh(position, fresh)
    else if (subscribed.length > 0) this.#ackAgain(position, subscribed)
  }

  /** As `ConfigSet.answered`. */
  answered(outcome: SubscribeOutcome): void {
    const { configs } = this.#deps
    configs.answered(outcome)
    const current = outcome.current.flatMap((name) => configs.entry(name) ?? [])
    // The hello may be older than the last report.
    this.acks.values(current.filter(({ held, onFed, claimed, reported }) => held && !onFed && claimed !== reported))
  }

  /** Drops withheld changes after a lost stream. The next hello makes the keeper send them again. */
  disconnected(): void {
    this.acks.lostStreams++
    this.#withheld.drop(() => true)
    this.feed.forgetPushes()
  }

  close(): void {
    this.#withheld.drop(() => true)
    this.feed.close()
    this.swapper.close()
  }

  /** Expands a delta to the full value. Throws E_FRAME_GARBAGE, which reconnects and so resyncs the base. */
  #expandDelta(change: ConfigChange__Output, push: Push__Output): ConfigChange__Output {
    if (change.delta.length === 0) return change
    const entry = this.#entryOf(change)
    // The base may be a last good value that the hello reported, and that the process does not use yet.
    const whole = expandDelta(change, entry?.held ?? entry?.good, push.revision)
    this.#checked.add(whole)
    return whole
  }

  #entryOf(change: ConfigChange__Output): Entry | undefined {
    return this.#deps.configs.entry(change.name)
  }

  #applyFresh(position: Position, fresh: readonly ConfigChange__Output[]): void {
    const changes = this.#withheld.takeWith(fresh)
    const own = new Set(fresh.map(({ name }) => name))
    const swap = (prepared: readonly Prepared[]): void => {
      const marked = prepared.map((one) => ({ ...one, late: !own.has(one.entry.name) }))
      this.swapper.swap(position, marked, position.revision === this.#announced)
    }
    this.#offer(changes, position, swap, (reason, culprit) => this.#reject(position, changes, reason, culprit))
  }

  /** A further refusal is not reported, because the ledger has the first. */
  #offerAgain(set: RefusedSet): void {
    if (!this.#withheld.sets.includes(set)) return
    const { position } = set
    const { configs, log } = this.#deps
    // A config that the process has requested anew since then gets its own push.
    const changes = set.changes.filter((change) => this.#entryOf(change)?.reported === 'rejected')
    const swap = (prepared: readonly Prepared[]): void => {
      log.info({ revision: position.revision }, `config r${position.revision} is accepted now`)
      this.acks.leaveOpen(position.revision)
      this.swapper.swap(position, prepared, false)
      const waiting = prepared.filter(({ entry, held }) => held && entry.reported === 'received' && !entry.onFed)
      this.acks.values(waiting.map(({ entry }) => entry))
      // The keeper accepts the ack of a removal only after a push, so a new subscription requests one.
      for (const { entry, held } of prepared) if (!held) configs.resubscribe(entry)
    }
    if (changes.length > 0) this.#offer(changes, position, swap, () => {})
    else this.#withheld.drop((one) => one === set.changes)
  }

  /**
   * The files of a program are checked as a set. So a change that was refused alone, such as a certificate without its key, is tried again with each change of
   * another file. If they fail together, the new change is tried alone.
   */
  #offer(
    changes: readonly ConfigChange__Output[],
    position: Position,
    swap: (prepared: readonly Prepared[]) => void,
    refused: Refused,
  ): void {
    const isChecked = ({ name }: ConfigChange__Output): boolean => this.feed.checks(name)
    const isPartner = (change: ConfigChange__Output): boolean => isChecked(change) && !changes.includes(change)
    const partners = changes.some(isChecked) ? this.#withheld.sets.filter((set) => set.changes.every(isPartner)) : []
    const accepted = (prepared: readonly Prepared[]): void => {
      this.#withheld.drop((set) => set.some(({ name }) => prepared.some(({ entry }) => entry.name === name)))
      swap(prepared)
    }
    const alone = (): void => this.#validate(changes, position, accepted, refused)
    if (partners.length === 0) alone()
    else this.#validate([...changes, ...partners.flatMap((set) => set.changes)], position, accepted, alone)
  }

  #validate(
    changes: readonly ConfigChange__Output[],
    position: Position,
    accepted: (prepared: readonly Prepared[]) => void,
    refused: Refused,
  ): void {
    const prepared: Prepared[] = []
    for (const change of changes) {
      try {
        prepared.push(...this.#prepare(change, position))
      } catch (error) {
        refused(messageOf(error), change.name)
        return
      }
    }
    const awaited = this.#withheld.awaitedBy(changes)
    if (awaited) refused(`${awaited}: this change set was refused before the restart`, awaited)
    else
      this.feed.check(new Map(prepared.map(({ entry, held }) => [entry, held])), (refusal) =>
        refusal === undefined ? accepted(prepared) : refused(refusal),
      )
  }

  #prepare(change: ConfigChange__Output, position: Position): Prepared[] {
    const entry = this.#entryOf(change)
    if (!entry) return []
    if (change.removed) return [{ entry, held: undefined, late: true }]
    const value = readValue(change, this.#checked.has(change))
    const { name, hash, value: bytes, secret, shortSecrets, syntax } = change
    const held = this.#deps.configs.fill({
      name,
      ...positionOf(change, position),
      hash,
      value,
      bytes,
      secret,
      ...(shortSecrets.length > 0 && { shortSecrets }),
      ...(syntax && { syntax }),
    })
    entry.validators.run(name, held.value)
    return [{ entry, held, late: true, change }]
  }

  #reject(position: Position, changes: readonly ConfigChange__Output[], reason: string, culprit?: string): void {
    const nowMs = this.#deps.runtime.wallMs()
    const entries = changes.flatMap((change) => this.#entryOf(change) ?? [])
    this.#withheld.add({ position, changes })
    for (const { name, revision } of changes) {
      const entry = this.#deps.configs.entry(name)
      if (entry) entry.refusedWith = culprit && culprit !== name ? { revision: toSafe(revision), culprit } : undefined
    }
    this.#deps.goodChanged()
    this.#deps.log.warn({ revision: position.revision, reason }, `config r${position.revision} rejected: ${reason}`)
    // A config without a value falls back on its last good value. If it has none, the wait for it fails below.
    const withoutValue = entries.filter((entry) => !this.#deps.configs.adoptGood(entry))
    for (const entry of entries) {
      entry.report('rejected', cutReason(reason), nowMs)
      this.feed.rejected(entry)
    }
    this.acks.push(position, 'rejected', reason, entries)
    for (const entry of withoutValue)
      entry.fail(this.#deps.configs.shown(new KeeperClientError('E_REJECTED', reason, { revision: position.revision })))
  }

  /** Repeats the ack when the keeper resends values that the process already has, because the ledger lacks that ack. */
  #ackAgain(position: Position, changes: readonly ConfigChange__Output[]): void {
    const entries = changes.flatMap((change) => this.#entryOf(change) ?? [])
    const worst = entries.find((entry) => entry.reported !== 'applied') ?? entries[0]
    const pending = entries.filter((entry) => entry.onFed && entry.reported === 'received')
    for (const entry of pending) this.feed.repeated(entry, position)
    // The keeper records each config that an ack lists as running, so configs still being delivered are left out.
    const named = entries.filter((entry) => !pending.includes(entry))
    if (worst) this.acks.push(position, worst.reported, worst.reason, named)
  }
}

const positionOf = (change: ConfigChange__Output, push: Position): Position => ({
  clusterId: push.clusterId,
  storeEpoch: push.storeEpoch,
  revision: toSafe(change.revision),
})

function readValue(change: ConfigChange__Output, isChecked: boolean): unknown {
  try {
    return parseValue(change.value, change.hash, isChecked)
  } catch (cause) {
    throw new KeeperClientError('E_REJECTED', `${change.name}: ${messageOf(cause)}`, {}, { cause })
  }
}

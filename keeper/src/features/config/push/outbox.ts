/**
 * The subscriptions of one session, and the progress of its pushes. A push is always built from the current state, so
 * a slow stream needs no queue.
 */

import { RESTART_KEYS_MAX } from '@keeper/proto/wire'
import type { MonotonicMs } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { partitionPoint } from '../../../base/partition-point.js'
import { syntaxOf } from '../../../compiler/formats/syntax.js'
import { pathOf } from '../../../model/process.js'
import { DEPLOYED_LABEL } from '../../../model/records/deploy.js'
import type { EarlierFailure } from '../../../model/records/process.js'
import { startOnlyText } from '../../../model/start-only.js'
import { noKeys, type ReportedVersion } from '../../../session/hub/hello.js'
import type { RowConfigs } from '../../../session/stream/row.js'
import type { Session } from '../../../session/stream/session.js'
import { isRefusal, type LedgerEntry, State, type StateNumber, stateNames, type Taken } from '../../../session/types.js'
import type { ConfigTypes } from '../keys/config-types.js'
import type { PushFrames } from './chunk-frames.js'
import { failingSince, failureBeforeNext } from './earlier-failure.js'
import type { Interest, Subscriber, SubscriberGroup } from './interest.js'
import type { PushCache, PushNode } from './push-cache.js'
import { shareOf } from './staggering.js'
import { type PushSupport, unreadReasons, wouldRoundReason } from './support.js'
import { dueTarget, lacks, type PushTarget, withAllStartOnly, withoutUnits, withReceipt } from './target.js'

export const outboxOf = ({ configs }: Session): Outbox | undefined => configs as Outbox | undefined

const noRows: readonly Subscription[] = []

export class Outbox implements RowConfigs {
  readonly session: Session
  /** Sorted by name, so that equal sets of changes reach the same node of the push cache. */
  readonly subscriptions: Subscription[] = []
  /** The rows of the configs that the agent renders for this process. No push goes to them. See `FileReports`. */
  files: readonly Subscription[] = noRows
  /** When the next staggered push is due; 0 if none is waiting. */
  dueAt = 0 as MonotonicMs
  dueUnixMs = 0
  /** When the session began to wait for a delta to be computed; 0 if it does not wait. */
  waitsSince = 0 as MonotonicMs
  /** True if a large push is partly sent, and continues in the next iteration of the event loop. */
  paused = false
  /** Set after a restore: the process keeps the values that it has. */
  keepsConfigs = false
  /** True if the process's role says that every key is start-only. */
  isAllStartOnly = false
  /** The keepers' store epoch, and the one of this stream's pushes, which is greater for a process that is ahead. */
  readonly storeEpoch: number
  pushEpoch: number
  readonly support: PushSupport
  /** The rest of a chunked push; no other push may start before it is through. */
  #chunks: { readonly frames: PushFrames; next: number } | undefined
  #pushes = 0

  constructor(session: Session, support: PushSupport, storeEpoch: number) {
    this.storeEpoch = this.pushEpoch = storeEpoch
    this.session = session
    this.support = support
  }

  /** True if a push of this stream may have had this store epoch. */
  hasEpoch(storeEpoch: number): boolean {
    return storeEpoch >= this.storeEpoch && storeEpoch <= this.pushEpoch
  }

  get rows(): readonly Subscription[] {
    return this.files.length === 0 ? this.subscriptions : [...this.subscriptions, ...this.files]
  }

  listed(): Subscription[] {
    return this.rows.filter((row) => row.listed)
  }

  entries(): LedgerEntry[] {
    return this.listed().map((row) => row.entry())
  }

  /** A process that keeps a value which the keepers have lost is not behind. The problem `went-back` names it. */
  unapplied(): LedgerEntry[] {
    return this.rows.filter((row) => !row.current && row.listed && !row.isWithheld).map((row) => row.entry())
  }

  progress(): 'applied' | 'sent' | 'other' {
    let progress: 'applied' | 'sent' = 'applied'
    for (const row of this.rows) {
      if (row.current || !row.listed || row.isWithheld) continue
      if (row.state !== State.sent || row.lacksTarget || this.wouldRound(row)) return 'other'
      progress = 'sent'
    }
    return progress
  }

  find(name: string): Subscription | undefined {
    const found = this.subscriptions[this.#indexOf(name)]
    return found?.interest.name === name ? found : undefined
  }

  /** True if the process lacks the value that it should get, unless it keeps its own after a restore or a rollback. */
  isDue(subscription: Subscription): boolean {
    if (!(subscription.lacksTarget || subscription.hasOutdatedRefusal) || subscription.isWithheld) return false
    return !(this.keepsConfigs && subscription.hash !== '') && !this.wouldRound(subscription)
  }

  /** True if the process would round an integer of the value that it should get. */
  wouldRound({ interest, group }: Subscription): boolean {
    return this.support.roundsIntegers === true && interest.hasExactIntegers(group.target)
  }

  insert(subscription: Subscription): void {
    this.subscriptions.splice(this.#indexOf(subscription.interest.name), 0, subscription)
  }

  remove(subscription: Subscription): void {
    this.subscriptions.splice(this.subscriptions.indexOf(subscription), 1)
  }

  /**
   * Sends one push with everything that the process lacks, if its stream is writable. If all of it is staggered and the
   * process's delivery time has not come, sets `dueAt` to the time of the next call.
   */
  pump(cache: PushCache, nowUnixMs: number, now: MonotonicMs): void {
    if (!this.session.takesFrames) return
    if (this.#chunks && !this.#sendChunks()) return
    const dueAt = this.#deliveryTime()
    this.dueAt = (dueAt > now && dueAt < Number.POSITIVE_INFINITY ? dueAt : 0) as MonotonicMs
    this.dueUnixMs = this.dueAt === 0 ? 0 : Math.round(nowUnixMs + dueAt - now)
    if (this.dueAt > 0) return
    const node = this.#missing(cache, now)
    this.waitsSince = (node ? 0 : this.waitsSince || now) as MonotonicMs
    // No node means that a delta is still being computed. The root is the empty set: the process lacks nothing.
    if (!node || node === cache.root) return
    const frames = cache.frames(node)
    this.#markSent(node.revision, nowUnixMs)
    const only = frames.length === 1 ? frames.at(0) : undefined
    if (only) this.session.send(only)
    else {
      this.#chunks = { frames, next: 0 }
      this.#sendChunks()
    }
  }

  /** The earliest delivery time of any missing value; the others are sent with it. Infinity if none is missing. */
  #deliveryTime(): number {
    const { attachedAt } = this.session
    let first = Number.POSITIVE_INFINITY
    for (const subscription of this.subscriptions) {
      if (!this.isDue(subscription)) continue
      const { hash, interest } = subscription
      const { window } = interest
      // A process that has nothing yet, or came after the change, gets the live value at once.
      if (!window || hash === '' || attachedAt >= window.startedAt) return 0
      first = Math.min(first, window.startedAt + window.ms * shareOf(pathOf(this.session.identity)))
    }
    return first
  }

  /** The set of changes that the process lacks. Undefined while a delta or a spelling for it is being made. */
  #missing(cache: PushCache, now: MonotonicMs): PushNode | undefined {
    const { takesDeltas, takesBrief } = this.support
    const mayWaitForDelta = this.waitsSince === 0 || now - this.waitsSince < limits.deltaTimeoutMs
    let node: PushNode | undefined = cache.root
    for (const subscription of this.subscriptions) {
      if (!this.isDue(subscription)) continue
      const { hash, state, runHash } = subscription
      const target = cache.spellings.of(this.#dueTarget(subscription))
      // Only an applied value can be the base of a delta, because one in flight may still be refused.
      const hasBase = takesDeltas && mayWaitForDelta && state === State.applied && runHash === hash
      const sent = target && hasBase ? cache.from(runHash, target, takesBrief) : target
      node = sent && node?.with(sent)
    }
    return node
  }

  #markSent(pushRevision: number, nowUnixMs: number): void {
    const push = ++this.#pushes
    for (const subscription of this.subscriptions) {
      if (!this.isDue(subscription)) continue
      const target = this.#dueTarget(subscription)
      this.#findStartOnly(subscription, target)
      subscription.earlierFailure = failureBeforeNext(subscription)
      subscription.hash = target.hash
      if (this.support.takesUnits) subscription.unitsHash = target.units?.hash ?? ''
      subscription.revision = (target.raised ?? target).revision
      subscription.pushEpoch = this.pushEpoch
      subscription.push = push
      subscription.pushRevision = pushRevision
      subscription.state = State.sent
      subscription.reason = target.kind === 'excluded' ? 'no longer in the audience' : ''
      subscription.atUnixMs = nowUnixMs
      subscription.interest.ledgerDirty = true
    }
  }

  #dueTarget({ interest, group, revision, runRevision, isAhead }: Subscription): PushTarget {
    const whole = dueTarget(group.target, revision)
    const due = whole.units && !this.support.takesUnits ? withoutUnits(whole) : whole
    const marked = this.isAllStartOnly ? withAllStartOnly(due) : due
    // Without an agent, only a receipt distinguishes a canary that hangs on the push from one that is cut off.
    const { labels } = this.session
    const target = interest.isCanary(group, labels) && !(DEPLOYED_LABEL in labels) ? withReceipt(marked) : marked
    const leastRevision = isAhead ? Math.max(revision, runRevision) + 1 : 0
    if (target.revision >= leastRevision && this.pushEpoch === this.storeEpoch) return target
    return { ...target, raised: { storeEpoch: this.pushEpoch, revision: Math.max(target.revision, leastRevision) } }
  }

  /** Compares the values on behalf of a client that does not. The result lasts as long as this stream. */
  #findStartOnly(subscription: Subscription, target: PushTarget): void {
    const find = this.support.findStartOnly
    if (!find || target.kind !== 'value') return
    // A value that a new process has only listed may come from its disk, and the program may never have read it.
    const isInUse = subscription.hash !== '' && (subscription.push > 0 || subscription.isHeldInUse)
    const first = target.startOnly && isInUse ? (subscription.found?.first ?? subscription.hash) : undefined
    subscription.found = first === undefined ? undefined : { first, keys: find(first, target) }
  }

  /** Sends the next chunks of a large push. Returns true if the last one is out and the stream can take more. */
  #sendChunks(): boolean {
    const { session } = this
    const end = (this.#chunks?.next ?? 0) + limits.pushChunksPerIteration
    while (this.#chunks && session.takesFrames && this.#chunks.next < end) {
      const frame = this.#chunks.frames.at(this.#chunks.next++)
      if (frame) session.send(frame)
      if (this.#chunks.next >= this.#chunks.frames.length) this.#chunks = undefined
    }
    this.paused = this.#chunks !== undefined && !session.slow
    return !this.#chunks && !session.slow
  }

  /** Index of the first subscription whose name is not less. */
  #indexOf(name: string): number {
    return partitionPoint(this.subscriptions, ({ interest }) => interest.name < name)
  }
}

/** One process's subscription to one config. It is both a ledger row and an entry of the interest index. */
export class Subscription implements Subscriber {
  readonly outbox: Outbox
  readonly interest: Interest<Subscription>
  readonly writesFiles: boolean
  // Interest.add sets it before any use.
  declare group: SubscriberGroup<this>
  at = 0
  /** Hash and revision of the value last sent, or held at hello; '' for none. */
  hash = ''
  revision = 0
  /** The hash of that value's units, '' for none; undefined if the process takes no units. */
  unitsHash: string | undefined
  /** Hash and revision of the value that the process reported to run with. */
  runHash = ''
  runRevision = 0
  /** The number of the session's push that carried the value, and its revision and store epoch; 0 if none did. */
  push = 0
  pushRevision = 0
  pushEpoch = 0
  /** True if the process has held a revision that the keepers have lost. See `Ahead`. */
  isAhead = false
  state: StateNumber = State.unknown
  reason = ''
  earlierFailure: EarlierFailure | undefined
  atUnixMs = 0
  /** For a program without the SDK: how its file was delivered. */
  taken: Taken | undefined
  /** The changed start-only keys that the process has reported. */
  restartFor = noKeys
  untilRestart: ReportedVersion['untilRestart']
  /** For a client that does not compare values: the hash of the value before the first change, and the start-only keys that differ from it. */
  found: { readonly first: string; readonly keys: readonly string[] } | undefined
  /** True if the program has certainly read the value that the process named when it subscribed. */
  isHeldInUse = false
  /** The types into which the process decodes the config; undefined if it takes every key. */
  types: ConfigTypes | undefined
  /** What was live when `withhold` was called. */
  #withheld: { readonly modRevision: number; readonly hash: string } | undefined

  constructor(outbox: Outbox, interest: Interest<Subscription>, writesFiles = outbox.support.takesSpellings === true) {
    this.writesFiles = writesFiles
    this.outbox = outbox
    this.interest = interest
  }

  get name(): string {
    return this.interest.name
  }

  get labels(): Readonly<Record<string, string>> {
    return this.outbox.session.labels
  }

  /** Lets the process keep its value until the config, or a secret in it, changes. */
  withhold(): void {
    this.#withheld = { modRevision: this.interest.modRevision, hash: this.group.target.hash }
  }

  get isWithheld(): boolean {
    const withheld = this.#withheld
    // A process that the rollout has not reached would get a value that is older than its own.
    const isSamePublish = withheld?.modRevision === this.interest.modRevision || this.interest.rollout !== undefined
    return isSamePublish && withheld?.hash === this.group.target.hash
  }

  /** Has the process applied the live value? Equal bytes count, whatever their revision. */
  get current(): boolean {
    return this.#hasLiveValue && this.taken !== 'unread' && this.#changedAtStart.length === 0
  }

  /** The start-only keys for which the process, which has the live value, needs a restart; undefined without any. */
  get restartReason(): string | undefined {
    const keys = this.#hasLiveValue ? this.#changedAtStart : noKeys
    return keys.length > 0 ? startOnlyText(keys) : undefined
  }

  /** An agent restarts a process for a start-only key. The restart for an unread file is left to an operator. */
  get #restart(): Pick<LedgerEntry, 'reason' | 'restartBy' | 'taken'> | undefined {
    if (!this.#hasLiveValue || this.current) return undefined
    const isDeployed = DEPLOYED_LABEL in this.labels
    const reason = this.restartReason
    if (reason !== undefined) return { reason, restartBy: isDeployed ? 'agent' : 'operator' }
    return { reason: unreadReasons[isDeployed ? 'agent' : 'exec'], restartBy: 'operator', taken: 'unread' }
  }

  /** True if the process has not been sent the target. The same bytes in other units are another value. */
  get lacksTarget(): boolean {
    return lacks(this.hash, this.group.target) || this.#lacksUnits
  }

  get #lacksUnits(): boolean {
    const { kind, units } = this.group.target
    return kind === 'value' && this.unitsHash !== undefined && this.unitsHash !== (units?.hash ?? '')
  }

  get #hasLiveValue(): boolean {
    return this.state === State.applied && this.runHash === this.group.target.hash && !this.#lacksUnits
  }

  /** True if its hello reported `rejected` with a value that is live again. Only a push lets it ack that value. */
  get hasOutdatedRefusal(): boolean {
    const { hash, revision } = this.group.target
    return this.state === State.rejected && this.push === 0 && this.runHash === hash && this.revision < revision
  }

  /** The changed start-only keys that the process reads. If the list was truncated, all of them count. */
  get #changedAtStart(): readonly string[] {
    const { types, found } = this
    const keys = found?.keys ?? this.restartFor
    return types && keys.length > 0 && keys.length < RESTART_KEYS_MAX ? keys.filter((key) => types.mayTake(key)) : keys
  }

  /** Does it have a row in the ledger? A process that waits for a missing config has none, nor has a companion. */
  get listed(): boolean {
    const { outbox, interest } = this
    if (outbox.session.isCompanion) return false
    const file = outbox.files.length === 0 ? undefined : outbox.files.find((row) => row.interest === interest)
    const own = file && outbox.find(interest.name)
    // A config that comes both by the SDK and as a file shows the worse of its two rows.
    if (own && this !== (own.current || isRefusal(file.state) ? file : own)) return false
    return this.group.target.kind === 'value' || this.push > 0 || this.runHash !== ''
  }

  /** The revision under which the process got these bytes may be newer than the target's. */
  get wantedRevision(): number {
    const { hash, revision } = this.group.target
    return this.hash === hash ? Math.max(revision, this.revision) : revision
  }

  entry(): LedgerEntry {
    const { identity, connected, member } = this.outbox.session
    const { target } = this.group
    const wouldRound = this.outbox.wouldRound(this)
    const restart = this.#restart
    const { current, taken } = this
    // Spreads would make this several times slower, and a list has thousands of rows.
    const entry: { -readonly [Key in keyof LedgerEntry]: LedgerEntry[Key] } = {
      name: this.name,
      cluster: identity.cluster,
      role: identity.role,
      instance: identity.instance,
      wantedRevision: this.wantedRevision,
      wantedHash: target.hash,
      revision: this.runRevision,
      hash: this.runHash,
      state: stateNames[this.state] ?? 'unknown',
      reason: this.reason,
      atUnixMs: this.atUnixMs,
      current,
      connected,
      member,
    }
    if (target.source?.record.keepsSource && syntaxOf(target.source.record.files[0])) entry.followsSource = true
    if (taken && current) entry.taken = taken
    if (this.earlierFailure) entry.failingSince = failingSince(this)
    if (restart) Object.assign(entry, { state: 'received' }, this.untilRestart, restart)
    // The keeper refuses the value for the process, which keeps the one that it has.
    if (wouldRound) Object.assign(entry, { state: 'rejected', reason: wouldRoundReason })
    else if (this.lacksTarget) Object.assign(entry, { lacking: true, dueUnixMs: this.outbox.dueUnixMs })
    return entry
  }
}

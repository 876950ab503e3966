/** Pushes configs over session streams, and records the acks of the processes in the ledger. */

import { type ClientFrame__Output, toSafe } from '@keeper/proto'
import { KeeperError } from '../../../base/errors.js'
import type { ScrapedMetric } from '../../../http/metrics.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { SessionFeature } from '../../../session/feature.js'
import {
  type CheckedHello,
  KNOWS_START_ONLY,
  noKeys,
  type ReportedVersion,
  readHeld,
  TAKES_BRIEF,
  TAKES_DELTAS,
  TAKES_SELECTORS,
  TAKES_SPELLINGS,
  TAKES_UNITS,
} from '../../../session/hub/hello.js'
import type { Session } from '../../../session/stream/session.js'
import {
  type LedgerChange,
  type LedgerEntry,
  type LedgerQuery,
  State,
  type Subscribed,
} from '../../../session/types.js'
import type { Masking } from '../../../session/wire/free-text.js'
import { TakenKeys } from '../keys/taken-keys.js'
import { answersUnknownPush, applyAckBatch } from '../ledger/acks.js'
import { ClusterLedger } from '../ledger/cluster-ledger.js'
import { FileReports } from '../ledger/file-reports.js'
import type { HttpReaders } from '../ledger/http-readers.js'
import { RestartRequests } from '../ledger/restart-requests.js'
import { Ahead } from './ahead.js'
import type { Masks } from './masks.js'
import { startOnlyFinder } from './older-sdks.js'
import type { Subscription } from './outbox.js'
import { Outbox, outboxOf } from './outbox.js'
import { type ConfigPushOptions, makeParts, type PushParts } from './parts.js'
import { subscribe, unsubscribe } from './subscribing.js'
import { ValueChanges } from './value-changes.js'
import { WentBack } from './went-back.js'

/** Counters since the start. */
export interface PushStats {
  /** The numbers of ConfigChanges serialized and of pushes assembled. Neither grows with the number of sessions. */
  readonly changesEncoded: number
  readonly pushesJoined: number
  /** Bytes of pushes kept for the next process that needs them. */
  readonly cachedBytes: number
  /** Acks for a push that was never sent or was superseded, for another store epoch, or on a closed stream. */
  readonly acksIgnored: number
}

/** Stands for a value that a process has, but did not list in its hello. */
const unnamedValue: ReportedVersion = {
  storeEpoch: 0,
  revision: 0,
  hash: 'unknown',
  state: State.unknown,
  reason: '',
  atUnixMs: 0,
  taken: undefined,
  restartFor: noKeys,
}

export class ConfigPush implements SessionFeature {
  readonly frames: NonNullable<SessionFeature['frames']> = {
    acks: (session, { acks }) => acks && this.#acks(session, acks),
    subscribe: (session, frame) => frame.subscribe && this.#subscribe(session, frame.subscribe),
  }
  readonly ofCompanions = ['acks', 'subscribe'] as const
  readonly metrics: readonly ScrapedMetric[] = [
    {
      name: 'keeper_push_changes_encoded_total',
      help: 'Config values serialized for pushing.',
      type: 'counter',
      read: () => this.stats().changesEncoded,
    },
    {
      name: 'keeper_push_frames_joined_total',
      help: 'Distinct push frames made.',
      type: 'counter',
      read: () => this.stats().pushesJoined,
    },
    {
      name: 'keeper_push_acks_ignored_total',
      help: 'Acks that matched no push.',
      type: 'counter',
      read: () => this.stats().acksIgnored,
    },
  ]
  /** What the processes of all members run. */
  readonly cluster: ClusterLedger
  /** Which keys the processes of all members take. */
  readonly keys: TakenKeys
  readonly restartRequests: RestartRequests
  readonly fileReports: FileReports
  readonly wentBack: WentBack
  readonly #ahead: Ahead
  readonly #findStartOnly: ReturnType<typeof startOnlyFinder>
  readonly #parts: PushParts
  readonly #changes: ValueChanges
  #acksIgnored = 0

  constructor(options: ConfigPushOptions) {
    const parts = makeParts(options)
    this.#parts = parts
    this.#changes = new ValueChanges(parts, () => this.#outboxes())
    this.cluster = new ClusterLedger(parts)
    this.keys = new TakenKeys(parts)
    this.restartRequests = new RestartRequests(parts.member.store, parts.hub.sessions)
    this.fileReports = new FileReports(parts, (session) => this.restartRequests.check(session))
    this.wentBack = new WentBack(parts.member.store, parts.clock, parts.logger)
    this.#ahead = new Ahead(parts, this.wentBack)
    this.#findStartOnly = startOnlyFinder(parts.member.store)
  }

  /** Processes that read by HTTP. */
  get readers(): HttpReaders {
    return this.#parts.readers
  }

  get masks(): Masks {
    return this.#parts.masks
  }

  maskOf(namespace: string, labels: Readonly<Record<string, string>>): Masking {
    return this.masks.of(namespace, labels)
  }

  stats(): PushStats {
    const { cache, hub } = this.#parts
    return {
      changesEncoded: cache.made.changes,
      pushesJoined: cache.made.pushes,
      cachedBytes: cache.bytes,
      // Nearly every late frame is an ack.
      acksIgnored: this.#acksIgnored + hub.stats().lateFrames,
    }
  }

  /** What this member knows of one config, or of all; of one namespace. In no particular order. */
  ledger(query: LedgerQuery = {}): LedgerEntry[] {
    return this.#parts.ledger.query(query)
  }

  /** The rows of `ledger` whose process is connected to this member. */
  connectedRows(): LedgerEntry[] {
    return this.#parts.ledger.connected(this.#parts.hub.sessions.all())
  }

  /**
   * The rows of the programs that read from this member by HTTP; with `unapplied`, only of the configs that one of them
   * lacks. The full ledger is queried then, because it omits a reader that also has a session.
   */
  readerRows(names: readonly string[] | 'all' | 'unapplied'): LedgerEntry[] {
    const rowsOf = (name: string): LedgerEntry[] => this.readers.entries(DEFAULT_NAMESPACE, name, new Set())
    if (names !== 'unapplied') return (names === 'all' ? this.readers.names(DEFAULT_NAMESPACE) : names).flatMap(rowsOf)
    return [...new Set(this.readers.active(DEFAULT_NAMESPACE).map(({ name }) => name))]
      .filter((name) => rowsOf(name).some(({ current }) => !current))
      .flatMap((name) => this.ledger({ name }).filter(({ reader, current }) => reader && !current))
  }

  sessionsOf(namespace: string, name: string): Session[] {
    const groups = [...(this.#parts.index.find(namespace, name)?.groups.values() ?? [])]
    return groups.flatMap(({ members }) => members.filter((row) => row.listed).map((row) => row.outbox.session))
  }

  /** Calls `listener`, coalesced, when rows of `ledger` may have changed. Returns the unsubscribe function. */
  onLedgerChange(listener: (change: LedgerChange) => void): () => void {
    return this.#parts.ledger.listen(listener)
  }

  opened(session: Session, hello: CheckedHello): Subscribed {
    const takes = (feature: bigint) => (hello.features & feature) !== 0n
    const support = {
      takesDeltas: takes(TAKES_DELTAS),
      takesBrief: takes(TAKES_BRIEF),
      roundsIntegers: hello.roundsIntegers,
      findStartOnly: takes(KNOWS_START_ONLY) ? undefined : this.#findStartOnly,
      takesSelectors: takes(TAKES_SELECTORS),
      takesSpellings: takes(TAKES_SPELLINGS),
      takesUnits: takes(TAKES_UNITS),
    }
    const outbox = new Outbox(session, support, this.#parts.storeEpoch)
    session.configs = outbox
    this.#changes.updateKeepsConfigs(outbox)
    this.#changes.updateStartOnly(outbox)
    const { clusterId } = this.#parts.member.status().identity
    // Revisions from another keeper cluster's history are meaningless here, even if the bytes are equal.
    const isKnown = hello.clusterId === '' || hello.clusterId === clusterId || outbox.keepsConfigs
    const held = new Map(isKnown ? hello.held : [])
    // A client may list its values from before a restore only in its first hello after that restore.
    // `attachment` counts the streams of this session, so a value above 1 means that the process has reconnected.
    if (outbox.keepsConfigs && session.attachment > 1)
      for (const name of hello.subscriptions) if (!held.has(name)) held.set(name, unnamedValue)
    const subscribed = subscribe(this.#parts, outbox, hello.subscriptions, held, () => {
      if (hello.clusterId === clusterId) this.#ahead.hello(outbox, hello)
      else if (hello.clusterId !== '') this.#ahead.foreignHello(outbox, hello)
    })
    this.keys.record(outbox, hello.types)
    this.fileReports.opened(session)
    this.restartRequests.check(session)
    this.#parts.ledger.changedAll()
    return subscribed
  }

  writable(session: Session): void {
    const outbox = outboxOf(session)
    if (!outbox) return
    this.#parts.cache.trim()
    this.#changes.pump(outbox)
    this.#parts.ledger.changed()
  }

  detached(session: Session): void {
    for (const { interest } of outboxOf(session)?.subscriptions ?? []) interest.ledgerDirty = true
    this.#parts.ledger.changed()
  }

  ended(session: Session): void {
    const { index, ledger } = this.#parts
    const outbox = outboxOf(session)
    if (!outbox) return
    for (const subscription of [...outbox.subscriptions]) {
      unsubscribe(index, subscription)
      ledger.changed(subscription.interest.name)
    }
    this.#changes.ended(outbox)
    this.fileReports.ended(outbox)
    this.wentBack.ended(outbox)
    session.configs = undefined
  }

  close(): void {
    this.#changes.stop()
    this.cluster.close()
    this.keys.close()
    this.masks.close()
  }

  *#outboxes(): Iterable<Outbox> {
    for (const session of this.#parts.hub.streamed()) {
      const outbox = outboxOf(session)
      if (outbox) yield outbox
    }
  }

  #acks(session: Session, batch: NonNullable<ClientFrame__Output['acks']>): void {
    const outbox = outboxOf(session)
    if (!outbox) return
    const { clock, limits, ledger, onRefused } = this.#parts
    const refused = (row: Subscription) => onRefused(row.entry(), session.namespace)
    this.#acksIgnored += applyAckBatch(outbox, batch, clock.wall(), limits.reasonBytesMax, refused)
    if (this.#ahead.acks(outbox, batch)) this.#changes.pump(outbox)
    this.restartRequests.check(session)
    this.fileReports.check(session)
    ledger.changed()
    // The next hello reports the state of each config, so the keeper need not guess it.
    if (answersUnknownPush(outbox, batch))
      session.stream?.goodbye(new KeeperError('E_UNAVAILABLE', 'reconnect, to report what an earlier stream began'), 0)
  }

  #subscribe(session: Session, frame: NonNullable<ClientFrame__Output['subscribe']>): void {
    const outbox = outboxOf(session)
    if (!outbox) return
    const { index, ledger, limits } = this.#parts
    // The id is echoed unchanged. This throws if it is not a safe integer.
    toSafe(frame.id)
    for (const name of frame.cancel) {
      const subscription = outbox.find(name)
      if (subscription) unsubscribe(index, subscription)
      ledger.changed(name)
    }
    const held = readHeld(frame.held, limits)
    const subscribed = subscribe(this.#parts, outbox, frame.names, held, () => this.#ahead.subscribe(outbox, held))
    this.keys.record(outbox, frame.types)
    this.restartRequests.check(session)
    this.fileReports.check(session)
    session.stream?.control({ subscribed: { id: frame.id, ...subscribed } })
    this.#changes.pump(outbox)
    ledger.changed()
  }
}

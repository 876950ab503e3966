import {
  type Hello,
  type ProcessIdentity,
  type Push__Output,
  type ServerFrame__Output,
  toSafe,
  type Welcome__Output,
} from '@keeper/proto/wire'
import { Control } from '../control/control.js'
import { HandlerScope } from '../control/handler-scope.js'
import { KeeperClientError } from '../errors.js'
import type { Logger } from '../logger.js'
import { Applier } from './applier.js'
import { Calls } from './calls.js'
import type { ClientDeps, Memory } from './client-deps.js'
import { ConfigSet, initialRound } from './config-set.js'
import { type Connection, type ConnectionCallback, ConnectionTracker } from './connection.js'
import { EndpointRing } from './endpoints.js'
import type { Entry } from './entry.js'
import type { Listener } from './listener.js'
import { OriginTracker } from './origin.js'
import { Outbox } from './outbox.js'
import type { RequestsHost } from './outstanding.js'
import { Requests } from './requests.js'
import { Session } from './session.js'
import { Subscriptions } from './subscriptions.js'

/** `Hello.features`: deltas (1), their brief form (2), `queued` (8), int64 (16), start-only keys (32), selectors (64). */
const FEATURES = 1 | 2 | 8 | 16 | 32 | 64
/** The feature bit of a client that writes values to files. */
const TAKES_SPELLINGS = 128

/**
 * The core of the SDK: connects one session to the configs, the requests and control, and passes its events to them. It
 * does no I/O. Sockets, files, the clock and randomness all come through `ClientDeps`.
 */
export class Client {
  readonly configs: ConfigSet
  readonly applier: Applier
  readonly requests: Requests
  readonly control: Control
  readonly session: Session
  readonly #deps: ClientDeps
  readonly #calls: Calls
  readonly #endpoints: EndpointRing
  readonly #connection: ConnectionTracker
  readonly #subscriptions: Subscriptions
  readonly #outbox: Outbox
  readonly #origin: OriginTracker
  #fencedOut = false
  /** Set until the first welcome if the process takes over a predecessor's slot, which that welcome must keep. */
  #isClaiming: boolean
  #clusterId: string
  /** The keepers' store epoch if an agent started this process, otherwise 0. See `ConfigSet.claims`. */
  #restoredEpoch = 0
  /** The keeper that welcomed this process last, in this run or an earlier one. */
  #goodEndpoint: string | undefined
  #left: Promise<void> | undefined
  /** The endpoints that have proved too old since the last welcome. */
  readonly #tooOld = new Set<string>()

  constructor(deps: ClientDeps) {
    const scope = new HandlerScope()
    this.#deps = { ...deps, runtime: scope.detached(deps.runtime) }
    const { runtime, log, memory } = this.#deps
    this.#connection = new ConnectionTracker({
      runtime,
      log,
      endpoint: () => this.session.endpoint,
      revision: () => this.configs.newestRevision(),
    })
    this.#isClaiming = deps.resumed !== undefined && !deps.resumed.session
    this.#clusterId = memory.clusterId
    this.#goodEndpoint = memory.endpoint
    this.#origin = new OriginTracker(memory, deps.identity.labels ?? {}, deps.endpoints)
    this.#endpoints = new EndpointRing(deps.endpoints, memory.endpoint, () => runtime.unit())
    this.#subscriptions = new Subscriptions({
      wanted: () => this.configs.subscriptions(),
      claims: (names) => this.configs.claims(names, this.#clusterId, this.#restoredEpoch),
    })
    this.#outbox = new Outbox({
      runtime,
      subscriptions: this.#subscriptions,
      send: (frame) => this.session.send(frame),
      isLive: () => this.session.isLive,
      takeRequests: () => (this.#calls.hasBarrier ? [] : this.requests.take()),
    })
    const subscriptionsChanged = (): void => {
      this.#subscriptions.changed()
      this.#outbox.flushSoon()
    }
    this.configs = new ConfigSet({
      ...this.#deps,
      good: memory.good,
      isOwn: (version) => this.#origin.isOwn(version),
      subscriptionsChanged,
    })
    this.applier = new Applier({
      ...this.#deps,
      configs: this.configs,
      startMs: () => this.control.lifecycle.policy.startMs,
      ack: (ack) => this.#outbox.ack(ack),
      offered: deps.worker?.offered,
    })
    const host: RequestsHost = {
      wake: () => this.#outbox.flushSoon(),
      slow: () => this.session.probe(),
      stuck: (why) => this.session.move(why),
    }
    this.requests = new Requests(runtime, host)
    this.#calls = new Calls(runtime, { ...host, send: (frame) => this.session.send(frame) })
    this.session = this.#newSession()
    this.control = new Control({
      ...this.#deps,
      send: (frame) => this.session.send(frame),
      scope,
      calls: this.#calls,
      lease: this.session,
      holdingChanged: () => this.session.holdingChanged(),
      starting: () => this.configs.noteStart(),
      follow: (stage) => this.applier.swapper.readiness.follow(stage),
      remembered: memory.lists ?? new Map(),
      rememberedPolicy: deps.resumed?.policy ?? memory.policy,
      resumedSlot: deps.resumed?.slot,
      hidden: deps.worker?.hidden,
    })
  }

  get connection(): Connection {
    return this.#connection.current
  }

  get identity(): ProcessIdentity {
    return this.#deps.identity
  }

  /** True if another process has the session of this instance. */
  get isWorker(): boolean {
    return this.#deps.worker !== undefined
  }

  get log(): Logger {
    return this.#deps.log
  }

  /** True once there were as many failed attempts as there are endpoints. */
  get everyEndpointFailed(): boolean {
    return this.#connection.failedAttempts >= this.#endpoints.size
  }

  get everyEndpointIsTooOld(): boolean {
    return this.#tooOld.size >= this.#endpoints.size
  }

  /** True if a newer process joined as the same instance. The last-good file then belongs to that process. */
  get fencedOut(): boolean {
    return this.#fencedOut
  }

  /** The content to save in the last-good file. */
  get memory(): Memory {
    return {
      clusterId: this.#clusterId,
      endpoint: this.#goodEndpoint,
      ...this.#origin.saved(this.configs.goodValues()),
      lists: this.control.discovery.lists,
      policy: this.control.lifecycle.policy,
    }
  }

  start(): void {
    this.session.start(this.#clusterId)
  }

  /** As `ConnectionTracker.watch`. */
  watch(callback: ConnectionCallback): () => void {
    return this.#connection.watch(callback)
  }

  /** Calls `listener` for the current values, asynchronously. */
  callInitially(listener: Listener): void {
    const entries = [...listener.names].flatMap((name) => this.configs.entry(name) ?? [])
    const round = initialRound(entries)
    if (round.changes.size === 0) return
    const withValue = entries.filter((entry) => entry.held)
    const { swapper } = this.applier
    listener.enqueue(round, swapper.track(withValue))
    const reopened = swapper.probations.reopen(withValue)
    const call = (): void => this.#deps.runtime.defer(() => listener.drain())
    // The value must leave the last-good file first, because the callback may crash the process.
    if (this.#deps.catchUp) this.#deps.catchUp(reopened, call)
    else call()
  }

  /** Logs why a call still waits for the first value of a config. */
  logWaiting({ name, absent }: Entry): void {
    const { state, endpoint, error } = this.connection
    let why = `no keeper answers: ${error?.message ?? state}`
    if (absent) why = 'it does not exist. `keeper status` lists the configs'
    else if (state === 'live') why = `${endpoint} has not sent it. See \`keeper ledger ${name}\``
    this.#deps.log.warn({ config: name, state }, `keeper: waiting for config ${name}: ${why}`)
  }

  /** Starts from the last good values, because no keeper answered while joining. */
  startDisconnected(): void {
    this.configs.disconnected()
    this.control.lifecycle.startAlone()
    this.#connection.enter('away', this.connection.error)
  }

  /** Flushes the outbox and ends the session. Resolves when the keeper has confirmed that, or after a timeout. */
  leave(reason: string): Promise<void> {
    this.#left ??= this.#leave(reason)
    return this.#left
  }

  #leave(reason: string): Promise<void> {
    const error = new KeeperClientError('E_STOPPED', 'this process left its keepers')
    this.#calls.close(error)
    this.#outbox.flush()
    this.configs.close(error)
    this.applier.close()
    this.requests.close(error)
    this.control.close(error)
    this.#connection.enter('left', undefined)
    return this.session.leave(reason)
  }

  #newSession(): Session {
    return new Session({
      runtime: this.#deps.runtime,
      transport: this.#deps.transport,
      endpoints: this.#endpoints,
      hello: () => this.#hello(),
      onWelcome: (welcome, endpoint) => this.#welcomed(welcome, endpoint),
      onDisconnect: (error) => this.#onDisconnected(error),
      onFailed: (error) => this.#attemptFailed(error),
      onFenced: (error) => this.#fenced(error),
      beforePush: (push) => this.#sendReceipt(push),
      onPush: (push, clusterId, isAnnounced) => {
        this.applier.receive(push, clusterId)
        // The ack follows its receipt closely, so that a busy keeper reads both at once.
        if (isAnnounced) this.#outbox.flush()
      },
      onFrame: (frame) => this.#receive(frame),
      hasPendingRequest: () => this.requests.waiting || this.#calls.waiting,
      isHolding: () => this.control.isHolding,
      onConfirmed: () => {
        this.control.lifecycle.confirmed()
        this.#deps.confirmed?.()
      },
      resumed: this.#deps.resumed,
      // A worker takes its samples when its lead asks.
      onBeat: () => (this.isWorker ? void this.control.sampler.count() : this.control.sampler.beat()),
    })
  }

  /** A keeper asks for a receipt, so that it can tell a process that hangs in a push from one that is disconnected. */
  #sendReceipt(push: Push__Output): boolean {
    const isSent = push.changes.some(({ wantsReceipt }) => wantsReceipt) && this.applier.announce(push)
    if (isSent) this.#outbox.flush()
    return isSent
  }

  #hello(): Hello {
    const { identity, namespace, sdk, ttlMs, isCompanion } = this.#deps
    const { subscriptions, held } = this.#subscriptions.takeAll()
    return {
      protocol: 1,
      features: this.#deps.isSupervisor ? FEATURES | TAKES_SPELLINGS : FEATURES,
      sdk,
      identity,
      namespace,
      subscriptions,
      held,
      requestedTtlMs: ttlMs,
      ...(isCompanion && { isCompanion }),
      ...(this.#deps.yields?.() && { yields: true }),
    }
  }

  #welcomed(welcome: Welcome__Output, endpoint: string): void {
    // This comes first, because the new session's lease must not extend the old session's slots and locks.
    if (!welcome.resumed && !this.#isClaiming) this.control.sessionEnded()
    this.#isClaiming = false
    this.#tooOld.clear()
    // Unsent acks are dropped, because the hello has reported the state of each config.
    this.#outbox.dropAcks()
    this.#clusterId = welcome.clusterId
    if (this.identity.labels?.deployed) this.#restoredEpoch = toSafe(welcome.storeEpoch)
    const before = JSON.stringify(this.#origin.saved([]))
    if (this.#origin.welcomed(welcome)) this.#forgetMemory()
    const hasSelectors = this.#origin.select(welcome.selectors)
    if (hasSelectors || this.#goodEndpoint !== endpoint || before !== JSON.stringify(this.#origin.saved([])))
      this.#deps.goodChanged()
    this.#goodEndpoint = endpoint
    this.requests.welcomed(welcome.resumed)
    this.configs.live()
    this.applier.answered(welcome)
    this.#connection.enter('live', undefined)
    this.control.welcomed()
    this.#outbox.flushSoon()
  }

  #forgetMemory(): void {
    this.configs.forgetGood()
    this.control.discovery.forget()
    this.#deps.goodChanged()
  }

  #attemptFailed(error: KeeperClientError): void {
    const { endpoint } = this.session
    if (error.code === 'E_UNSUPPORTED' && !this.#tooOld.has(endpoint)) {
      this.#tooOld.add(endpoint)
      this.#deps.log.warn({ endpoint, tooOld: true }, `keeper: ${error.message}`)
    }
    this.#connection.attemptFailed(error)
  }

  #onDisconnected(error: KeeperClientError): void {
    this.applier.disconnected()
    this.control.disconnected()
    this.configs.disconnected()
    this.#connection.enter('away', error)
  }

  #fenced(cause: KeeperClientError): void {
    const why = this.#deps.isNamedTwice?.()
      ? 'this process joined again as the same cluster, role and instance, with other options: the later Keeper goes on'
      : 'a newer process took this one’s place: it has the same cluster, role and instance'
    this.fence(new KeeperClientError(cause.code, why, cause.details, { cause }))
  }

  /** Stops for good, because this process no longer belongs to its instance. */
  fence(error: KeeperClientError): void {
    this.session.abandon()
    this.#fencedOut = true
    this.control.fenced(error)
    this.configs.disconnected()
    this.configs.failWaiting(error)
    this.requests.close(error)
    this.#connection.enter('fenced', error)
  }

  #receive(frame: ServerFrame__Output): void {
    this.control.receive(frame)
    if (this.#origin.select(frame.subscribed?.selectors ?? [])) this.#deps.goodChanged()
    if (frame.subscribed) this.applier.answered(frame.subscribed)
    for (const reply of frame.replies?.replies ?? []) this.requests.onReply(reply)
  }
}

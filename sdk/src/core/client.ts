import {
  type Ack,
  type ProcessIdentity,
  type ServerFrame__Output,
  toSafe,
  type Welcome__Output,
} from '@keeper/proto/wire'
import { Control } from '../control/control.js'
import { HandlerScope } from '../control/handler-scope.js'
import type { RememberedPeers } from '../control/peer-list.js'
import type { RolePolicy } from '../control/role-policy.js'
import type { SlotHolding } from '../control/slot-holding.js'
import { KeeperClientError, messageOf } from '../errors.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import type { CaptureProfile } from '../telemetry/profiler.js'
import type { Usage } from '../telemetry/sampler.js'
import type { Transport } from '../transport.js'
import { framesOf } from './ack-frames.js'
import { Applier } from './applier.js'
import { Calls } from './calls.js'
import { ConfigSet, initialRound } from './config-set.js'
import type { ConfigVersion } from './config-version.js'
import { EndpointRing } from './endpoints.js'
import type { Entry } from './entry.js'
import { isThenable, type Listener } from './listener.js'
import type { RequestsHost } from './outstanding.js'
import { Requests } from './requests.js'
import { Session } from './session.js'

/**
 * `joining`: before the first welcome. `live`: connected. `away`: disconnected, and retrying. `left`: after `leave`.
 * `fenced`: a newer process joined as this instance, which is final. The lifecycle stops; configs keep their values.
 */
export type ConnectionState = 'joining' | 'live' | 'away' | 'fenced' | 'left'

/** The state of this process's connection to the keepers. */
export interface Connection {
  readonly state: ConnectionState
  /** When this state began. */
  readonly since: Date
  /** The address of the current keeper, or of the last one. */
  readonly endpoint: string
  /** The newest config revision it runs with; undefined when there is none. */
  readonly revision: number | undefined
  /** Why it is not live. */
  readonly error: KeeperClientError | undefined
}

/** The content of the last-good file. */
export interface Memory {
  readonly clusterId: string
  readonly endpoint: string | undefined
  readonly good: ReadonlyMap<string, ConfigVersion>
  /** The discovery lists by role; absent if there are none. */
  readonly lists?: ReadonlyMap<string, RememberedPeers>
  /** Absent in files of earlier versions. */
  readonly policy?: RolePolicy | undefined
}

export interface ClientDeps {
  readonly runtime: Runtime
  readonly transport: Transport
  readonly log: Logger
  readonly identity: ProcessIdentity
  readonly namespace: string
  readonly sdk: string
  readonly endpoints: readonly string[]
  readonly ttlMs: number
  readonly memory: Memory
  /** Samples the process's resource usage; absent in a simulation. */
  readonly takeUsage?: (() => Usage | undefined) | undefined
  /** Profiles the process; absent where that is forbidden. */
  readonly captureProfile?: CaptureProfile | undefined
  /** Has this process joined twice as the same instance, with different options? */
  isNamedTwice?(): boolean
  readonly resumed?: SlotHolding | undefined
  /** Called when a keeper has confirmed a heartbeat. */
  confirmed?(): void
  /** Something that the last-good file keeps has changed. */
  goodChanged(): void
}

/**
 * The core of the SDK: one session, its configs, its requests, and an outbox that is flushed once per tick. It does no
 * I/O. Sockets, files, the clock and randomness all come through `ClientDeps`.
 */
export class Client {
  readonly configs: ConfigSet
  readonly applier: Applier
  readonly requests: Requests
  readonly control: Control
  readonly session: Session
  readonly #deps: ClientDeps
  readonly #calls: Calls
  readonly #listeners = new Set<(connection: Connection) => unknown>()
  #state: ConnectionState = 'joining'
  #since: Date
  #fencedOut = false
  /** Set until the first welcome if the process takes over a predecessor's slot, which that welcome must keep. */
  #isClaiming: boolean
  #error: KeeperClientError | undefined
  #clusterId: string
  /** The keepers' store epoch if an agent started this process, otherwise 0. See `ConfigSet.claims`. */
  #restoredEpoch = 0
  #goodEndpoint: string | undefined
  #failedAttempts = 0
  #acks: Ack[] = []
  /** The subscriptions that were sent to the keeper: by config name, the value of `Entry.subscription`. */
  #subscribed: ReadonlyMap<string, number> = new Map()
  #subscriptionsChanged = false
  #subscribeId = 0
  #flushing = false
  #left: Promise<void> | undefined
  readonly #endpoints: EndpointRing

  constructor(deps: ClientDeps) {
    const scope = new HandlerScope()
    this.#deps = { ...deps, runtime: scope.detached(deps.runtime) }
    const { runtime, log, memory } = this.#deps
    this.#since = new Date(runtime.wallMs())
    this.#isClaiming = deps.resumed !== undefined && !deps.resumed.session
    this.#clusterId = memory.clusterId
    this.#goodEndpoint = memory.endpoint
    this.#endpoints = new EndpointRing(deps.endpoints, memory.endpoint, () => runtime.unit())
    const { goodChanged } = deps
    const subscriptionsChanged = () => {
      this.#subscriptionsChanged = true
      this.#flushSoon()
    }
    this.configs = new ConfigSet({ runtime, log, good: memory.good, goodChanged, subscriptionsChanged })
    this.applier = new Applier({ runtime, log, configs: this.configs, goodChanged, ack: (ack) => this.#ack(ack) })
    const host: RequestsHost = {
      wake: () => this.#flushSoon(),
      slow: () => this.session.probe(),
      stuck: (why) => this.session.move(why),
    }
    this.requests = new Requests(runtime, host)
    this.#calls = new Calls(runtime, { ...host, send: (frame) => this.session.send(frame) })
    this.session = this.#newSession()
    this.control = new Control({
      runtime,
      log,
      send: (frame) => this.session.send(frame),
      scope,
      calls: this.#calls,
      lease: this.session,
      holdingChanged: () => this.session.holdingChanged(),
      takeUsage: deps.takeUsage,
      captureProfile: deps.captureProfile,
      remembered: memory.lists ?? new Map(),
      rememberedPolicy: deps.resumed?.policy ?? memory.policy,
      resumedSlot: deps.resumed?.slot,
      memoryChanged: goodChanged,
    })
  }

  get connection(): Connection {
    const { endpoint } = this.session
    return {
      state: this.#state,
      since: this.#since,
      endpoint,
      revision: this.configs.newestRevision(),
      error: this.#error,
    }
  }

  get identity(): ProcessIdentity {
    return this.#deps.identity
  }

  get sessionId(): bigint {
    return this.session.id
  }

  /** True once there were as many failed attempts as there are endpoints. */
  get everyEndpointFailed(): boolean {
    return this.#failedAttempts >= this.#endpoints.size
  }

  /** True if a newer process joined as the same instance. The last-good file then belongs to that process. */
  get fencedOut(): boolean {
    return this.#fencedOut
  }

  /** The content to save in the last-good file. */
  get memory(): Memory {
    const good = new Map(this.configs.goodValues().map((held) => [held.name, held]))
    return {
      clusterId: this.#clusterId,
      endpoint: this.#goodEndpoint,
      good,
      lists: this.control.discovery.lists,
      policy: this.control.lifecycle.policy,
    }
  }

  start(): void {
    this.session.start(this.#clusterId)
  }

  /** Calls `callback` at each change of state, and at each failed attempt while joining. Returns a cancel function. */
  watch(callback: (connection: Connection) => unknown): () => void {
    // Each registration gets its own wrapper, so that a callback given twice is called twice.
    const listener = (connection: Connection) => callback(connection)
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Calls one connection listener, and logs its error or rejection. */
  notify(listener: (connection: Connection) => unknown, connection: Connection): void {
    const warn = (error: unknown) => this.#deps.log.warn({ error }, `a connection callback failed: ${messageOf(error)}`)
    try {
      const result = listener(connection)
      if (isThenable(result)) result.then(undefined, warn)
    } catch (error) {
      warn(error)
    }
  }

  /** Calls `listener` for the current values, asynchronously. */
  callInitially(listener: Listener): void {
    const entries = [...listener.names].flatMap((name) => this.configs.entry(name) ?? [])
    const round = initialRound(entries)
    if (round.changes.size === 0) return
    listener.enqueue(round, this.applier.track(entries.filter((entry) => entry.held)))
    this.#deps.runtime.defer(() => listener.drain())
  }

  /** Logs why a call still waits for the first value of a config. */
  logWaiting({ name, absent }: Entry): void {
    const why = absent
      ? 'it does not exist. `keeper status` lists the configs'
      : this.#state === 'live'
        ? `${this.session.endpoint} has not sent it. See \`keeper ledger ${name}\``
        : `no keeper answers: ${this.#error?.message ?? this.#state}`
    this.#deps.log.warn({ config: name, state: this.#state }, `keeper: waiting for config ${name}: ${why}`)
  }

  /** Starts from the last good values, because no keeper answered while joining. */
  startDisconnected(): void {
    this.configs.disconnected()
    this.control.lifecycle.startAlone()
    this.#setState('away', this.#error)
  }

  /** Flushes the outbox and ends the session. Resolves when the keeper has confirmed that, or after a timeout. */
  leave(reason: string): Promise<void> {
    this.#left ??= this.#leave(reason)
    return this.#left
  }

  #leave(reason: string): Promise<void> {
    const error = new KeeperClientError('E_STOPPED', 'this process left its keepers')
    this.#calls.close(error)
    this.#flush()
    this.configs.close(error)
    this.applier.close()
    this.requests.close(error)
    this.control.close(error)
    this.#setState('left', undefined)
    return new Promise((resolve) => this.session.leave(reason, resolve))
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
      onPush: (push, clusterId) => this.applier.receive(push, clusterId),
      onFrame: (frame) => this.#receive(frame),
      hasPendingRequest: () => this.requests.waiting || this.#calls.waiting,
      isHolding: () => this.control.isHolding,
      onConfirmed: () => {
        this.control.lifecycle.confirmed()
        this.#deps.confirmed?.()
      },
      resumed: this.#deps.resumed,
      onBeat: () => this.control.beat(),
    })
  }

  #hello() {
    const { identity, namespace, sdk, ttlMs } = this.#deps
    this.#subscribed = this.configs.subscriptions()
    this.#subscriptionsChanged = false
    const subscriptions = [...this.#subscribed.keys()]
    const held = this.configs.claims(subscriptions, this.#clusterId, this.#restoredEpoch)
    return { protocol: 1, features: FEATURES, sdk, identity, namespace, subscriptions, held, requestedTtlMs: ttlMs }
  }

  #welcomed(welcome: Welcome__Output, endpoint: string): void {
    // This comes first, because the new session's lease must not extend the old session's slots and locks.
    if (!welcome.resumed && !this.#isClaiming) this.control.sessionEnded()
    this.#isClaiming = false
    // Unsent acks are dropped, because the hello has reported the state of each config.
    this.#acks = []
    this.#clusterId = welcome.clusterId
    if (this.identity.labels?.deployed) this.#restoredEpoch = toSafe(welcome.storeEpoch)
    if (this.#goodEndpoint !== endpoint) this.#deps.goodChanged()
    this.#goodEndpoint = endpoint
    this.requests.welcomed(welcome.resumed)
    this.configs.live()
    this.configs.answered(welcome)
    this.#setState('live', undefined)
    this.control.welcomed(welcome.serves)
    this.#flushSoon()
  }

  #onDisconnected(error: KeeperClientError): void {
    this.applier.forgetWithheld()
    this.control.disconnected()
    this.configs.disconnected()
    this.#setState('away', error)
  }

  #attemptFailed(error: KeeperClientError): void {
    this.#failedAttempts++
    this.#error = error
    if (this.#state === 'joining') this.#notifyAll()
  }

  #fenced(cause: KeeperClientError): void {
    const why = this.#deps.isNamedTwice?.()
      ? 'this process joined again as the same cluster, role and instance, with other options: the later Keeper goes on'
      : 'a newer process took this one’s place: it has the same cluster, role and instance'
    const error = new KeeperClientError(cause.code, why, cause.details, { cause })
    this.#fencedOut = true
    this.control.fenced(error)
    this.configs.disconnected()
    this.configs.failWaiting(error)
    this.requests.close(error)
    this.#setState('fenced', error)
  }

  #receive(frame: ServerFrame__Output): void {
    this.control.receive(frame)
    if (frame.subscribed) this.configs.answered(frame.subscribed)
    for (const reply of frame.replies?.replies ?? []) this.requests.onReply(reply)
  }

  #setState(state: ConnectionState, error: KeeperClientError | undefined): void {
    this.#state = state
    this.#error = error
    this.#since = new Date(this.#deps.runtime.wallMs())
    this.#notifyAll()
  }

  #notifyAll(): void {
    const { connection } = this
    for (const listener of [...this.#listeners]) this.notify(listener, connection)
  }

  #ack(ack: Ack): void {
    this.#acks.push(ack)
    this.#flushSoon()
  }

  /** Flushes the outbox at the end of this tick, so that its messages are batched. */
  #flushSoon(): void {
    if (this.#flushing) return
    this.#flushing = true
    this.#deps.runtime.defer(() => {
      this.#flushing = false
      this.#flush()
    })
  }

  #flush(): void {
    if (!this.session.isLive) return
    this.#sendSubscriptions()
    for (const acks of framesOf(this.#acks.splice(0))) this.session.send({ acks: { acks } })
    if (this.#calls.hasBarrier) return
    for (const requests of this.requests.take()) this.session.send({ requests })
  }

  /** Sends changed subscriptions. A renewed one is in both `cancel` and `names`, because keepers cancel first. */
  #sendSubscriptions(): void {
    if (!this.#subscriptionsChanged) return
    this.#subscriptionsChanged = false
    const [before, wanted] = [this.#subscribed, this.configs.subscriptions()]
    const names = [...wanted.keys()].filter((name) => before.get(name) !== wanted.get(name))
    const cancel = [...before.keys()].filter((name) => before.get(name) !== wanted.get(name))
    if (names.length + cancel.length === 0) return
    this.#subscribed = wanted
    const id = ++this.#subscribeId
    const held = this.configs.claims(names, this.#clusterId, this.#restoredEpoch)
    this.session.send({ subscribe: { id, names, cancel, held } })
  }
}

/** `Hello.features`: this SDK accepts deltas (1), deltas in the brief form (2) and `queued` frames (8). */
const FEATURES = 1 | 2 | 8

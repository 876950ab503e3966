import {
  type CommandInfo__Output,
  type Hello__Output,
  type Life__Output,
  type ProcessIdentity__Output,
  toSafe,
} from '@keeper/proto/wire'
import { type Advert, advertOf } from '../control/advert.js'
import type { Event, LifeState } from '../control/types.js'
import { KeeperClientError } from '../errors.js'
import type { CancelTimer } from '../runtime.js'
import { keeperLimits } from './keeper-limits.js'
import type { Peer } from './memory-transport.js'
import { checkIdentity, checkNamespace } from './names.js'
import { statusOf } from './refusals.js'
import type { Timers } from './timers.js'

/** One session of a process. */
export class Process {
  readonly sessionId: string
  readonly identity: ProcessIdentity__Output
  /** `cluster/role` */
  readonly role: string
  /** `cluster/role/instance` */
  readonly path: string
  readonly ttlMs: number
  /** Its stream; undefined while it has none. */
  peer: Peer | undefined
  /** It has reported its state on this stream. */
  hasReported = false
  /** It lost its stream while the keeper was up. */
  isDisconnected = false
  state: LifeState = 'joined'
  /** The epoch of the slot that it holds or released last. */
  epoch = 0
  needsSlot = false
  /** Why its `start` failed. */
  reason = ''
  /** Why it is unhealthy; empty if it is not. */
  probeFault = ''
  /** The wire encoding: 1 + load × 20, or 0 if not reported. */
  load = 0
  advert: Advert = {}
  commands: readonly CommandInfo__Output[] = []
  /** It was told to stop, as by `keeper stop`. */
  isStopped = false
  ended: 'left' | 'lost' | 'replaced' | undefined
  /** After this time it has certainly stopped working, so others may take its slot and its locks. */
  overAtMs = Number.POSITIVE_INFINITY
  cancelExpiry: CancelTimer = () => {}

  constructor(sessionId: string, identity: ProcessIdentity__Output, requestedTtlMs: number) {
    const { sessionTtlMs, sessionTtlMsMin, sessionTtlMsMax } = keeperLimits
    const wantedMs = Math.min(Math.max(requestedTtlMs || sessionTtlMs, sessionTtlMsMin), sessionTtlMsMax)
    this.sessionId = sessionId
    this.identity = identity
    this.role = `${identity.cluster}/${identity.role}`
    this.path = `${this.role}/${identity.instance}`
    this.ttlMs = Math.ceil(wantedMs / 1_000) * 1_000
  }
}

/** Takes an event for handlers. Events of one subject come in order. */
export type EventListener = (subject: string, event: Omit<Event, 'id'>) => void

/** The sessions of the processes that have joined. It also notifies listeners of any change in the test keeper. */
export class Processes {
  /** Set by the part that serves handlers. */
  emit: EventListener = () => {}
  readonly #timers: Timers
  readonly #byPath = new Map<string, Process>()
  readonly #listeners = new Set<() => void>()
  #sessions = 0
  #epochs = 0

  constructor(timers: Timers) {
    this.#timers = timers
  }

  /** Returns the processes that have a session, ordered by path. */
  all(): Process[] {
    return [...this.#byPath.values()].sort((a, b) => (a.path < b.path ? -1 : 1))
  }

  find(path: string): Process | undefined {
    return this.#byPath.get(path)
  }

  /** The given epoch, or one that is greater than all before. */
  nextEpoch(given: number = this.#epochs + 1): number {
    this.#epochs = Math.max(this.#epochs, given)
    return given
  }

  /** Opens or resumes a session. Throws E_BAD_NAME, E_NOT_FOUND, E_FENCED, E_SESSION_UNKNOWN. */
  admit(peer: Peer, { identity, namespace, sessionId, hadSession, requestedTtlMs }: Hello__Output): Process {
    if (!identity) throw new KeeperClientError('E_BAD_NAME', 'hello names no process')
    checkNamespace(namespace || 'default')
    checkIdentity(identity)
    if (!['', 'default'].includes(namespace))
      throw new KeeperClientError('E_NOT_FOUND', `no namespace ${namespace} here`)
    const fresh = new Process(String(++this.#sessions), identity, requestedTtlMs)
    const holder = this.#byPath.get(fresh.path)
    const isSame = holder?.identity.incarnation === identity.incarnation
    // A process that had a session, and whose name another incarnation has now, is the older of the two.
    if (holder && !isSame && hadSession) throw fenced()
    const resumed = isSame && holder.sessionId === sessionId ? holder : undefined
    // The session id '0' asks for a new session.
    if (!resumed && sessionId !== '0') throw sessionUnknown()
    if (holder && !resumed) this.end(holder, 'replaced')
    const process = resumed ?? fresh
    this.#byPath.set(process.path, process)
    process.peer?.end()
    process.peer = peer
    process.hasReported = false
    process.isDisconnected = false
    this.renew(process)
    return process
  }

  /** Restarts its TTL. Without a stream the timer keeps Node alive, because a test may wait for the expiry. */
  renew(process: Process): void {
    process.cancelExpiry()
    process.cancelExpiry = this.#timers.set(process.ttlMs, () => this.end(process, 'lost'), !process.peer)
  }

  report(process: Process, life: Life__Output): void {
    const before = process.state
    process.state = String(life.state).replace('LIFE_STATE_', '').toLowerCase() as LifeState
    process.epoch = toSafe(life.epoch)
    process.reason = life.reason
    process.probeFault = life.probeFault
    process.needsSlot = life.needsSlot
    process.load = life.load
    process.advert = advertOf(life)
    process.hasReported = true
    if (!life.sameCommands) process.commands = life.commands
    if (process.state !== before && ['active', 'draining'].includes(process.state))
      this.#emitInstanceEvent(process, process.state)
  }

  /** Marks a process as disconnected. Its session lasts for one more TTL. */
  detach(process: Process): void {
    process.peer = undefined
    process.isDisconnected = true
    this.renew(process)
    this.changed()
  }

  end(process: Process, why: NonNullable<Process['ended']>): void {
    const { peer } = process
    process.cancelExpiry()
    process.ended = why
    process.peer = undefined
    this.#byPath.delete(process.path)
    if (why !== 'left') peer?.send({ goodbye: { status: statusOf(why === 'lost' ? sessionUnknown() : fenced()) } })
    peer?.end()
    if (why !== 'replaced') this.#emitInstanceEvent(process, why)
    // A replaced process may not know it yet, so it may work for one more TTL.
    process.overAtMs = this.#timers.nowMs() + (why === 'replaced' ? process.ttlMs : 0)
    this.changed()
  }

  /** Whether others may take this process's slot and locks. If that is only a matter of time, it sets a timer. */
  isOver(process: Process): boolean {
    if (!process.ended) return false
    const leftMs = process.overAtMs - this.#timers.nowMs()
    process.cancelExpiry()
    if (leftMs > 0) process.cancelExpiry = this.#timers.set(leftMs, () => this.changed())
    return leftMs <= 0
  }

  /** Calls `listener` after each change. It must be idempotent. */
  onChange(listener: () => void): void {
    this.#listeners.add(listener)
  }

  changed(): void {
    for (const listener of [...this.#listeners]) if (this.#listeners.has(listener)) listener()
  }

  /** Calls `check` now and after each change, until it returns a truthy value or throws. */
  until<Value>(check: () => Value | undefined | false): Promise<Value> {
    return new Promise((resolve, reject) => {
      const listener = (): void => {
        try {
          const value = check()
          if (!value) return
          resolve(value)
        } catch (error) {
          reject(error)
        }
        this.#listeners.delete(listener)
      }
      this.#listeners.add(listener)
      listener()
    })
  }

  #emitInstanceEvent({ path, role, identity: { instance, labels } }: Process, what: string): void {
    this.emit(`instance/${path}`, { kind: `instance.${what}`, role, instance, labels })
  }
}

const fenced = (): KeeperClientError => new KeeperClientError('E_FENCED', 'a newer process has this instance name')
const sessionUnknown = (): KeeperClientError =>
  new KeeperClientError('E_SESSION_UNKNOWN', 'the session ended or never existed')

import {
  type ClientFrame,
  type Goodbye__Output,
  type HeartbeatReply__Output,
  type Hello,
  type Push__Output,
  type PushChunk__Output,
  type ServerFrame__Output,
  Serves,
  toBigInt,
  toSafe,
  type Welcome__Output,
} from '@keeper/proto/wire'
import type { SessionLease } from '../control/hold.js'
import { errorOfStatus, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer } from '../runtime.js'
import { Backoff } from './backoff.js'
import { ChunkAssembler } from './chunks.js'
import { Dialer } from './dialer.js'
import { Heartbeat } from './heartbeat.js'
import { Inbox } from './inbox.js'
import { aliveMs, heartbeatTimeoutMs, type LeaseState, nextHeartbeatMs, Silences } from './liveness.js'
import type { Resumable, SessionDeps } from './session-deps.js'

/**
 * `waiting`: between two attempts. `greeting`: an attempt awaits its welcome. `refusing`: the process leaves a keeper
 * that is too old. `over`: left or fenced, for good.
 */
type Phase = 'idle' | 'waiting' | 'greeting' | 'refusing' | 'live' | 'over'

/** The bit of `Welcome.serves` that keepers set in every welcome from 0.14.0 on. A companion gets few of the others. */
const SUPPORTED_KEEPER = BigInt(Serves.verdicts)

const tooOld = (endpoint: string): KeeperClientError =>
  new KeeperClientError(
    'E_UNSUPPORTED',
    `the keeper at ${endpoint} is older than 0.14.0: upgrade the keepers first, one at a time to 0.14.0, ` +
      'or all together to this release. See docs/operating/upgrading.md',
  )

/**
 * Keeps one session alive over one stream at a time: hello, welcome, heartbeats, and a reconnect after each loss, until
 * it is fenced or closed. A restarted process opens a new session, unless it holds a slot for a running program.
 */
export class Session implements SessionLease {
  readonly #deps: SessionDeps
  readonly #backoff: Backoff
  readonly #heartbeat: Heartbeat
  readonly #chunks = new ChunkAssembler()
  readonly #dialer: Dialer
  readonly #inbox: Inbox
  #phase: Phase = 'idle'
  #cancelTimer: CancelTimer = () => {}
  #liveSinceMs = 0
  /** Hellos of this process so far. */
  #attempts = 0
  readonly #silences = new Silences()
  #id = 0n
  #secret: Uint8Array = new Uint8Array()
  #clusterId = ''
  /** The greatest revision of the last welcome and the pushes since. */
  #seenRevision = 0
  readonly #gone = Promise.withResolvers<void>()
  #ttlMs = 0
  /** The heartbeat timeout while a call is pending. */
  #silenceMs = 0
  /** When the newest heartbeat that a quorum confirmed was sent. */
  #confirmedAtMs = 0

  constructor(deps: SessionDeps) {
    this.#deps = deps
    this.#backoff = new Backoff(() => deps.runtime.unit())
    this.#heartbeat = new Heartbeat({
      runtime: deps.runtime,
      send: (sequence, eventLoopLagMs) => {
        this.send({ heartbeat: { sequence, eventLoopLagMs } })
        deps.onBeat()
      },
      onSilent: () => this.#onHeartbeatTimeout(),
      nextHeartbeatMs: (intervalMs) => nextHeartbeatMs(intervalMs, this.#leaseState),
      timeoutMs: (slowestMs) => this.#heartbeatTimeoutMs(slowestMs),
    })
    this.#inbox = new Inbox(deps.runtime)
    this.#dialer = new Dialer({
      ...deps,
      hello: () => this.#hello(),
      onFrame: (frame) => this.#inbox.take(() => this.#receive(() => this.#handle(frame))),
      onSent: () => this.#inbox.resume(),
      onClosed: (error) => this.#inbox.take(() => this.#closed(error)),
      onSlow: (error) => deps.onFailed(error),
      onTimeout: (error) => this.#onBroken(error),
    })
    if (!deps.resumed) return
    const { session, ttlMs, confirmedAgoMs } = deps.resumed
    this.#id = BigInt(session?.id ?? 0)
    this.#secret = Buffer.from(session?.secret ?? '', 'base64')
    // The predecessor may have made further attempts since it saved its count, so the count skips ahead.
    this.#attempts = (session?.attempts ?? 0) + limits.resumedAttempts
    this.#ttlMs = ttlMs
    this.#backoff.setTtl(ttlMs)
    this.#confirmedAtMs = deps.runtime.monotonicMs() - confirmedAgoMs
  }

  get resumable(): Resumable & { readonly nowMs: number } {
    const nowMs = this.#deps.runtime.monotonicMs()
    const session = {
      id: String(this.#id),
      secret: Buffer.from(this.#secret).toString('base64'),
      attempts: this.#attempts,
    }
    return { session, ttlMs: this.#ttlMs, confirmedAgoMs: nowMs - this.#confirmedAtMs, nowMs }
  }

  get id(): bigint {
    return this.#id
  }

  get endpoint(): string {
    return this.#dialer.endpoint
  }

  /** The last time at which the process was waiting in a keeper's queue. */
  get inQueueAtMs(): number {
    return this.#dialer.inQueueAtMs
  }

  get ttlMs(): number {
    return this.#ttlMs
  }

  get aliveUntilMs(): number {
    return this.#confirmedAtMs + aliveMs(this.#ttlMs)
  }

  get isLive(): boolean {
    return this.#phase === 'live'
  }

  start(clusterId: string): void {
    this.#clusterId = clusterId
    this.#attempt()
  }

  /** Sends on the live stream. Without one the frame is dropped, and the next hello restores the state. */
  send(frame: ClientFrame): void {
    if (this.#phase === 'live') this.#dialer.stream?.send(frame)
  }

  /** Checks that the keeper is alive, because a call is overdue. */
  probe(): void {
    if (this.#phase === 'live') this.#heartbeat.probe()
  }

  /** Call it when `isHolding` may have changed. */
  holdingChanged(): void {
    this.#heartbeat.reschedule()
  }

  /** Leaves a keeper that cannot serve, if there is another one to try. */
  move(why: string): void {
    if (this.#phase !== 'live' || this.#deps.endpoints.size < 2) return
    this.#onBroken(new KeeperClientError('E_UNAVAILABLE', `${this.endpoint} ${why}`))
  }

  reconnect(why: string): void {
    if (this.#phase === 'live') this.#onBroken(new KeeperClientError('E_STOPPED', why))
  }

  /** The exit code of the program that this session stands for. `leave` sends it. */
  exitCode: number | undefined

  /** Sends `leave` if there is a live stream. Resolves when the stream has ended, at the latest after `leaveTimeoutMs`. */
  leave(reason: string): Promise<void> {
    const wasLive = this.#phase === 'live'
    this.send({ leave: { reason, ...(this.exitCode !== undefined && { exitCode: this.exitCode }) } })
    this.#stopTimers()
    this.#phase = 'over'
    if (wasLive) {
      this.#dialer.stream?.end()
      this.#cancelTimer = this.#deps.runtime.setTimer(limits.leaveTimeoutMs, () => this.#ended())
    } else this.#ended()
    return this.#gone.promise
  }

  /** Drops the stream for good, without sending `leave`. The session then lasts until its TTL is over. */
  abandon(): void {
    this.#phase = 'over'
    this.#stopTimers()
    this.#dialer.dropStream()
  }

  #attempt(): void {
    this.#phase = 'greeting'
    this.#chunks.clear()
    this.#dialer.start()
  }

  #hello(): Hello {
    return {
      ...this.#deps.hello(),
      sessionId: this.#id.toString(),
      sessionSecret: this.#secret,
      clusterId: this.#clusterId,
      seenRevision: this.#seenRevision,
      attempt: ++this.#attempts,
      // The TTL is 0 until the first welcome, unless the session was taken over from a predecessor.
      hadSession: this.#ttlMs > 0,
    }
  }

  /** Handles a frame. An error ends the stream, and never reaches the process. */
  #receive(handle: () => void): void {
    if (this.#phase !== 'greeting' && this.#phase !== 'live') return
    try {
      handle()
    } catch (cause) {
      const code = cause instanceof KeeperClientError ? cause.code : 'E_FRAME_GARBAGE'
      this.#onBroken(new KeeperClientError(code, `${this.endpoint}: ${messageOf(cause)}`, {}, { cause }))
    }
  }

  #handle(frame: ServerFrame__Output): void {
    this.#heartbeat.frameReceived()
    if (frame.goodbye) this.#goodbye(frame.goodbye)
    else if (frame.welcome) this.#onWelcome(frame.welcome)
    else if (frame.queued && this.#phase === 'greeting') this.#dialer.queued(frame.queued)
    else if (this.#phase !== 'live') throw new KeeperClientError('E_FRAME_ORDER', 'a frame before welcome')
    else if (frame.push) this.#push(frame.push)
    else if (frame.chunk) this.#chunk(frame.chunk)
    else if (frame.heartbeat) this.#onHeartbeatReply(frame.heartbeat)
    else this.#deps.onFrame(frame)
  }

  #chunk(chunk: PushChunk__Output): void {
    const push = this.#chunks.add(chunk)
    if (push) this.#push(push)
  }

  #push(push: Push__Output): void {
    this.#seenRevision = Math.max(this.#seenRevision, toSafe(push.revision))
    const isAnnounced = this.#deps.beforePush(push)
    const apply = (): void => this.#deps.onPush(push, this.#clusterId, isAnnounced)
    if (isAnnounced) this.#inbox.afterSending(() => this.#receive(apply))
    else apply()
  }

  #onHeartbeatReply(reply: HeartbeatReply__Output): void {
    const sentAtMs = this.#heartbeat.onReply(reply)
    if (sentAtMs !== undefined) {
      this.#confirmedAtMs = Math.max(this.#confirmedAtMs, sentAtMs)
      this.#deps.onConfirmed()
      // The lease has the most time left for a new connection just after a confirmation.
      if (this.#deps.transport.isRenewed?.()) this.reconnect('its token or certificate was renewed')
    }
    if (reply.reconnectDelayMs > 0) this.#backoff.setFirstMean(reply.reconnectDelayMs)
    const leaderlessLimitMs = this.#deps.hasPendingRequest() ? limits.moveAfterMs : limits.moveIdleAfterMs
    if (reply.leaderlessMs >= leaderlessLimitMs)
      this.move(reply.trouble ? `is sick: ${reply.trouble}` : 'knows no leader')
  }

  #onWelcome(welcome: Welcome__Output): void {
    if (this.#phase !== 'greeting') throw new KeeperClientError('E_FRAME_ORDER', 'a second welcome')
    this.#dialer.stop()
    if (toBigInt(welcome.serves) & SUPPORTED_KEEPER) this.#accept(welcome)
    else this.#refuse(welcome)
  }

  /**
   * Refuses a keeper that is too old, and takes only its endpoints. The process sends `leave` only after its lease has run out. An earlier `leave` would free a
   * slot or lock that is still in use. Without one, each hello would block a successor.
   */
  #refuse({ endpoints }: Welcome__Output): void {
    const { runtime } = this.#deps
    const giveUp = (): void => this.#onBroken(tooOld(this.endpoint))
    this.#deps.endpoints.learnMore(endpoints)
    if (this.#ttlMs > 0 && runtime.monotonicMs() < this.#confirmedAtMs + this.#ttlMs) {
      giveUp()
      return
    }
    this.#phase = 'refusing'
    this.#forgetSession()
    this.#cancelTimer = runtime.setTimer(limits.leaveTimeoutMs, giveUp)
    this.#dialer.stream?.send({ leave: { reason: 'the keeper is too old for this SDK' } })
    this.#dialer.stream?.end()
  }

  #accept(welcome: Welcome__Output): void {
    this.#id = toBigInt(welcome.sessionId)
    if (!welcome.resumed) this.#secret = welcome.sessionSecret
    this.#clusterId = welcome.clusterId
    this.#seenRevision = toSafe(welcome.revision)
    this.#phase = 'live'
    this.#liveSinceMs = this.#deps.runtime.monotonicMs()
    this.#silences.welcomed(this.#liveSinceMs)
    this.#deps.endpoints.succeeded(this.endpoint)
    this.#deps.endpoints.learn(welcome.endpoints)
    this.#backoff.setFirstMean(welcome.reconnectDelayMs)
    const ttlMs = Math.min(welcome.ttlMs || 15_000, limits.ttlMsMax)
    this.#ttlMs = ttlMs
    this.#backoff.setTtl(ttlMs)
    // A new session has a fresh lease. A resumed one is confirmed by its next heartbeat.
    if (!welcome.resumed) this.#confirmedAtMs = this.#dialer.helloSentAtMs
    const intervalMs = Math.min(welcome.heartbeatIntervalMs || ttlMs / 3, ttlMs)
    this.#silenceMs = welcome.silenceMs || ttlMs - intervalMs
    this.#heartbeat.start(intervalMs, this.#deps.isHolding() ? 0 : intervalMs)
    this.#deps.onWelcome(welcome, this.endpoint)
  }

  get #leaseState(): LeaseState {
    const sinceConfirmedMs = this.#deps.runtime.monotonicMs() - this.#confirmedAtMs
    return { ttlMs: this.#ttlMs, sinceConfirmedMs, isHolding: this.#deps.isHolding() }
  }

  #heartbeatTimeoutMs(slowestMs: number): number {
    const hasPendingRequest = this.#deps.hasPendingRequest() && !this.#dialer.wasQueuedRecently
    return heartbeatTimeoutMs(this.#leaseState, {
      silenceMs: this.#silenceMs,
      count: this.#silences.count,
      slowestMs,
      hasPendingRequest,
      hasOthers: this.#deps.endpoints.size > 1,
    })
  }

  #onHeartbeatTimeout(): void {
    this.#silences.add(this.#deps.runtime.monotonicMs())
    this.#onBroken(new KeeperClientError('E_TIMEOUT', `${this.endpoint} is silent`))
  }

  #goodbye(goodbye: Goodbye__Output): void {
    const error = goodbye.status
      ? errorOfStatus(goodbye.status)
      : new KeeperClientError('E_UNAVAILABLE', `${this.endpoint} said goodbye`)
    this.#deps.endpoints.learnMore(goodbye.endpoints)
    this.#backoff.setNextDelay(goodbye.reconnectAfterMs)
    this.#onBroken(error)
  }

  #closed(error: KeeperClientError | undefined): void {
    if (this.#phase === 'over') this.#ended()
    else if (this.#phase === 'refusing') this.#onBroken(tooOld(this.endpoint))
    else this.#onBroken(error ?? new KeeperClientError('E_UNAVAILABLE', `${this.endpoint} ended the stream`))
  }

  /** Drops the stream, and schedules the next attempt unless the process is fenced. */
  #onBroken(error: KeeperClientError): void {
    if (this.#phase === 'over') return
    const wasLive = this.#phase === 'live'
    this.#phase = 'waiting'
    this.#inbox.clear()
    this.#stopTimers()
    this.#dialer.dropStream()
    // `by: 'attachment'` means that a newer stream of the same session replaced this one, so a retry is right.
    if (error.code === 'E_FENCED' && error.details.by !== 'attachment') {
      this.#phase = 'over'
      this.#deps.onFenced(error)
      return
    }
    // A refused token does not end the session, because its file may get a new one in time.
    if (error.code === 'E_SESSION_UNKNOWN') this.#forgetSession()
    this.#cancelTimer = this.#deps.runtime.setTimer(this.#waitMs(wasLive, error), () => this.#attempt())
    if (wasLive) this.#deps.onDisconnect(error)
    else this.#deps.onFailed(error)
  }

  /** Returns the delay before the next attempt. A stable stream resets the backoff; a short-lived one does not. */
  #waitMs(wasLive: boolean, { code }: KeeperClientError): number {
    const { endpoints, runtime } = this.#deps
    const hasPendingRequest = this.#deps.hasPendingRequest()
    if (!wasLive) return this.#backoff.next(endpoints.hasUntried, hasPendingRequest)
    endpoints.leaving(this.endpoint)
    const livedMs = runtime.monotonicMs() - this.#liveSinceMs
    const isStable = livedMs >= limits.stableAfterMs
    if (isStable) {
      this.#backoff.reset()
      this.#dialer.forgetTimeouts()
    }
    if (livedMs >= limits.calmAfterMs) this.#silences.forget()
    // Try another endpoint at once, unless the stream failed soon after it began. E_STOPPED is an orderly end.
    return this.#backoff.next(endpoints.size > 1 && (isStable || code === 'E_STOPPED'), hasPendingRequest)
  }

  #forgetSession(): void {
    this.#id = 0n
    this.#secret = new Uint8Array()
  }

  #ended(): void {
    this.abandon()
    this.#gone.resolve()
  }

  #stopTimers(): void {
    this.#cancelTimer()
    this.#heartbeat.stop()
    this.#dialer.stop()
  }
}

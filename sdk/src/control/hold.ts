import { invalidArgument } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import { limits } from '../limits.js'
import type { CancelTimer, Runtime } from '../runtime.js'
import type { Holding } from './types.js'

/** The lease of this process' session. */
export interface SessionLease {
  /**
   * The time until which the session cannot have expired, by `runtime.monotonicMs`: one TTL after the last renewal that
   * a quorum confirmed, minus an allowance for clock drift.
   */
  readonly aliveUntilMs: number
  readonly ttlMs: number
}

export interface HoldOptions {
  readonly runtime: Runtime
  /** Returns when the slot or lock expires, by `runtime.monotonicMs`. Each confirmed heartbeat extends it. */
  readonly untilMs: () => number
  /** For messages: `slot 2`, `lock jobs`. */
  readonly what: string
  readonly code: 'E_SLOT_LOST' | 'E_LOCK_LOST'
  /** If it returns true, the process keeps the slot after `untilMs`, as the role's `whenCutOff: keep` asks. */
  readonly outlivesLease?: () => boolean
  /** Called once, when the slot or lock is lost or released, after its signals have aborted. */
  readonly onEnd?: () => void
}

/**
 * A slot or lock that this process holds. It is unrelated to the hold on a config. Each check reads the clock, because
 * timers do not fire in a busy process.
 */
export class Hold implements Holding {
  readonly epoch: number
  readonly #options: HoldOptions
  readonly #controller = new AbortController()
  /** The controllers to abort when the slot or lock is lost. */
  readonly #bound = new Set<AbortController>()
  /** The error that says why it was lost; undefined while it is held. */
  #ended: KeeperClientError | undefined
  #cancel: CancelTimer = () => {}

  constructor(epoch: number, options: HoldOptions) {
    this.epoch = epoch
    this.#options = options
    this.bind(this.#controller)
    this.#watch()
  }

  get signal(): AbortSignal {
    return this.#controller.signal
  }

  get isLost(): boolean {
    return this.#ended !== undefined
  }

  /** Throws unless this process is still the holder, and `epoch` is its epoch. */
  check(epoch: number = this.epoch): void {
    if (!Number.isSafeInteger(epoch)) throw invalidArgument(`epoch: expected an integer, got ${String(epoch)}`)
    const { code, what } = this.#options
    this.#loseIfExpired()
    // With `whenCutOff: keep`, a slot outlives its lease, and a greater epoch then proves that a successor holds it.
    // While the lease is valid, no successor can exist, so that epoch must be of another slot or lock.
    if (epoch > this.epoch && this.#leftMs <= 0) this.lose(`epoch ${epoch} holds it`)
    if (this.#ended) throw this.#ended
    if (epoch < this.epoch)
      throw new KeeperClientError(code, `epoch ${epoch} of ${what} is over: ${this.epoch} holds it`)
    if (epoch > this.epoch) throw new KeeperClientError(code, `${what} has no epoch ${epoch}: ${this.epoch} holds it`)
  }

  lose(reason: string): void {
    if (this.#ended) return
    const { code, what, onEnd } = this.#options
    this.#ended = new KeeperClientError(code, `this process lost ${what}, epoch ${this.epoch}: ${reason}`)
    this.#cancel()
    for (const controller of this.#bound) controller.abort(this.#ended)
    onEnd?.()
  }

  /**
   * Aborts `controller` when the slot or lock is lost. Reading the controller's signal also checks for expiry. Returns
   * a function that unbinds it.
   */
  bind(controller: AbortController): () => void {
    const { signal } = controller
    if (this.#ended) controller.abort(this.#ended)
    this.#bound.add(controller)
    // Shadow these members of the signal, so that a busy loop which polls it sees the expiry without a timer.
    for (const name of ['aborted', 'reason', 'throwIfAborted'])
      Object.defineProperty(signal, name, {
        get: (): unknown => {
          this.#loseIfExpired()
          return Reflect.get(AbortSignal.prototype, name, signal)
        },
      })
    return () => this.#bound.delete(controller)
  }

  get #leftMs(): number {
    return this.#options.untilMs() - this.#options.runtime.monotonicMs()
  }

  #loseIfExpired(): void {
    if (this.#leftMs <= 0 && !this.#options.outlivesLease?.()) this.lose('no keeper confirmed it in time')
  }

  /** Sets a timer for the expiry. Heartbeats extend the lease meanwhile, so the timer checks and sets itself again. */
  #watch(): void {
    const leftMs = this.#leftMs
    // A slot that is kept after its lease has no deadline left, so it is polled.
    const delayMs = leftMs > 0 ? Math.min(Math.ceil(leftMs), limits.timerMsMax) : limits.confirmEveryMs
    this.#cancel = this.#options.runtime.setTimer(delayMs, () => {
      this.#loseIfExpired()
      if (!this.#ended) this.#watch()
    })
  }
}

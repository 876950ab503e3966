import { KeeperClientError } from '../errors.js'
import type { Runtime } from '../runtime.js'
import type { CallParts } from './control.js'
import type { Lock } from './types.js'

export interface LocksDeps {
  readonly runtime: Runtime
  /** Until when the keepers surely take this process for alive. */
  readonly aliveUntilMs: () => number
  /** This process waits for its first lock. */
  readonly holdingChanged: () => void
  /** As `Control.call`. */
  readonly call: <Value>(method: string, body: unknown, parts?: CallParts) => Promise<Value>
}

/** Locks of this process. The keepers know processes alone, so calls of one process wait here for each other. */
export class Locks {
  readonly #deps: LocksDeps
  readonly #held = new Set<HeldLock>()
  /** Lock → resolves when all calls until now are done with it. */
  readonly #turns = new Map<string, Promise<void>>()

  constructor(deps: LocksDeps) {
    this.#deps = deps
  }

  /** Does this process hold a lock, or wait for one? */
  get areUsed(): boolean {
    return this.#turns.size > 0
  }

  /** As `Keeper.lock`. */
  async acquire(name: string, signal: AbortSignal): Promise<Lock> {
    const before = this.#turns.get(name)
    let done = () => {}
    const own = new Promise<void>((resolve) => {
      done = resolve
    })
    const turn = Promise.resolve(before).then(() => own)
    this.#turns.set(name, turn)
    void turn.then(() => this.#turns.get(name) === turn && this.#turns.delete(name))
    this.#deps.holdingChanged()
    let hasAsked = false
    try {
      await unlessAborted(before, signal)
      hasAsked = true
      const { epoch } = await this.#deps.call<{ epoch: number }>('lock.acquire', { name }, { signal })
      return this.#hold(name, epoch, done)
    } catch (error) {
      // The keepers may have given the lock just before the wait ended: 0 stands for any epoch.
      if (signal.aborted && hasAsked) void this.#giveBack(name, 0).then(done)
      else done()
      throw error
    }
  }

  /** `aliveUntilMs` grew. */
  confirmed(): void {
    for (const lock of this.#held) lock.confirmed()
  }

  loseAll(reason: string): void {
    for (const lock of [...this.#held]) lock.lose(reason)
  }

  #hold(name: string, epoch: number, done: () => void): HeldLock {
    const lock: HeldLock = new HeldLock(epoch, this.#deps, async () => {
      this.#held.delete(lock)
      await this.#giveBack(name, epoch)
      done()
    })
    this.#held.add(lock)
    return lock
  }

  /** A lock that cannot be given back ends with this process' lease. */
  async #giveBack(name: string, epoch: number): Promise<void> {
    await this.#deps.call('lock.release', { name, epoch }).catch(() => {})
  }
}

/** A lock that this process holds, until it is released or no keeper confirms the process in time. */
class HeldLock implements Lock {
  readonly epoch: number
  readonly #deps: LocksDeps
  readonly #onEnd: () => Promise<void>
  readonly #controller = new AbortController()
  #cancel = () => {}
  #ended: Promise<void> | undefined

  constructor(epoch: number, deps: LocksDeps, onEnd: () => Promise<void>) {
    this.epoch = epoch
    this.#deps = deps
    this.#onEnd = onEnd
    this.confirmed()
  }

  get signal(): AbortSignal {
    return this.#controller.signal
  }

  /** `aliveUntilMs` may have grown. */
  confirmed(): void {
    this.#cancel()
    if (this.#ended) return
    const { runtime, aliveUntilMs } = this.#deps
    this.#cancel = runtime.setTimer(Math.max(1, aliveUntilMs() - runtime.monotonicMs()), () => {
      if (runtime.monotonicMs() >= aliveUntilMs()) this.lose('no keeper confirmed this process in time')
      else this.confirmed()
    })
  }

  lose(reason: string): void {
    if (this.#ended) return
    this.#cancel()
    this.#ended = this.#onEnd()
    this.#controller.abort(new KeeperClientError('E_LOCK_LOST', reason))
  }

  async release(): Promise<void> {
    this.lose('it was released')
    await this.#ended
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release()
  }
}

/** Rejects with the signal's reason if that comes first. */
function unlessAborted(promise: Promise<void> | undefined, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) return reject(signal.reason)
    const onAbort = () => reject(signal.reason)
    signal.addEventListener('abort', onAbort, { once: true })
    void Promise.resolve(promise).then(() => {
      signal.removeEventListener('abort', onAbort)
      resolve()
    })
  })
}

import type { Calls } from '../core/calls.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { Hold, type SessionLease } from './hold.js'
import type { Lock } from './types.js'

export interface LocksDeps {
  readonly runtime: Runtime
  readonly lease: SessionLease
  /** This process waits for its first lock. */
  readonly holdingChanged: () => void
  readonly calls: Pick<Calls, 'call'>
}

/** Locks of this process. The keepers know processes alone, so calls of one process wait here for each other. */
export class Locks {
  readonly #deps: LocksDeps
  readonly #held = new Set<Hold>()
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
      const { calls, runtime, lease } = this.#deps
      for (;;) {
        const { epoch = 0 } = (await calls.call('lock.acquire', { name }, { signal })) ?? {}
        // After an outage the lock counts only once a heartbeat is confirmed.
        if (runtime.monotonicMs() < lease.aliveUntilMs) return this.#hold(name, epoch, own, done)
        await new Promise<void>((resolve) => runtime.setTimer(limits.confirmEveryMs, resolve))
      }
    } catch (error) {
      // The keepers may have given the lock just before the wait ended: 0 stands for any epoch.
      if (hasAsked) void this.#giveBack(name, 0).then(done)
      else done()
      throw error
    }
  }

  loseAll(reason: string): void {
    for (const lock of [...this.#held]) lock.lose(reason)
  }

  #hold(name: string, epoch: number, released: Promise<void>, done: () => void): Lock {
    const { runtime, lease } = this.#deps
    const onEnd = (): void => {
      this.#held.delete(hold)
      void this.#giveBack(name, epoch).then(done)
    }
    const hold = new Hold(epoch, {
      runtime,
      untilMs: () => lease.aliveUntilMs,
      what: `lock ${name}`,
      code: 'E_LOCK_LOST',
      onEnd,
    })
    this.#held.add(hold)
    const release = async (): Promise<void> => {
      hold.lose('it was released')
      await released
    }
    return Object.assign(hold, { release, [Symbol.asyncDispose]: release })
  }

  /** Repeats until a keeper confirms it. It fails when this process leaves, and the lock ends with the session. */
  async #giveBack(name: string, epoch: number): Promise<void> {
    await this.#deps.calls.call('lock.release', { name, epoch }, { insistent: true }).catch(() => {})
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

import type { Calls } from '../core/calls.js'
import { unlessAborted } from '../core/timeouts.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { Hold, type SessionLease } from './hold.js'
import type { Lock } from './types.js'

export interface LocksDeps {
  readonly runtime: Runtime
  readonly lease: SessionLease
  /** Called when this process begins to wait for a lock. */
  readonly holdingChanged: () => void
  readonly calls: Pick<Calls, 'call'>
}

/** The locks of this process. The keepers grant a lock to a whole process, so its own calls queue here. */
export class Locks {
  readonly #deps: LocksDeps
  readonly #held = new Set<Hold>()
  /** By lock name: resolves when all calls so far have released the lock or given up. */
  readonly #queueTails = new Map<string, Promise<void>>()

  constructor(deps: LocksDeps) {
    this.#deps = deps
  }

  get areUsed(): boolean {
    return this.#queueTails.size > 0
  }

  /** As `Keeper.lock`. */
  async acquire(name: string, signal: AbortSignal): Promise<Lock> {
    const previousTail = this.#queueTails.get(name)
    // `own` resolves when this call has released the lock or given up. The next call for the name waits for it.
    const { promise: own, resolve: done } = Promise.withResolvers<void>()
    const tail = Promise.resolve(previousTail).then(() => own)
    this.#queueTails.set(name, tail)
    void tail.then(() => this.#queueTails.get(name) === tail && this.#queueTails.delete(name))
    this.#deps.holdingChanged()
    let hasRequested = false
    try {
      await unlessAborted(Promise.resolve(previousTail), signal)
      hasRequested = true
      const { calls, runtime, lease } = this.#deps
      for (;;) {
        const { epoch = 0 } = (await calls.call('lock.acquire', { name }, { signal })) ?? {}
        // After an outage the lease may have run out. The lock is valid only once a heartbeat has renewed it.
        if (runtime.monotonicMs() < lease.aliveUntilMs) return this.#hold(name, epoch, own, done)
        await new Promise<void>((resolve) => runtime.setTimer(limits.confirmEveryMs, resolve))
      }
    } catch (error) {
      // The keepers may have granted the lock just before the wait ended. Epoch 0 releases any epoch.
      if (hasRequested) void this.#release(name, 0).then(done)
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
      void this.#release(name, epoch).then(done)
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

  /**
   * Releases a lock, and retries until a keeper confirms. If this process leaves first, the lock ends with the session.
   */
  async #release(name: string, epoch: number): Promise<void> {
    await this.#deps.calls.call('lock.release', { name, epoch }, { retriesWhenBusy: true }).catch(() => {})
  }
}

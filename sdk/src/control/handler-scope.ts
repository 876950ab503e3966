import { AsyncLocalStorage } from 'node:async_hooks'
import type { Runtime } from '../runtime.js'

/** Identifies one attempt to handle an event. The keepers refuse its commands once a newer attempt has begun. */
export interface Fence {
  readonly task: string
  readonly attempt: number
}

interface Running {
  /** Undefined once the handler has ended, also for the timers that it left behind. */
  fence: Fence | undefined
}

/** Tracks which event handler the calling code runs in, so that its commands carry the handler's fence. */
export class HandlerScope {
  readonly #storage = new AsyncLocalStorage<Running | undefined>()

  get current(): Readonly<Running> | undefined {
    return this.#storage.getStore()
  }

  async run(fence: Fence, handler: () => unknown): Promise<void> {
    const running: Running = { fence }
    try {
      await this.#storage.run(running, handler)
    } finally {
      running.fence = undefined
    }
  }

  /** Runs a function outside any handler's scope, even when a handler called it. */
  readonly outside = <Result>(run: () => Result): Result => (this.current ? this.#storage.run(undefined, run) : run())

  /** A runtime whose timers run outside any handler's scope. Otherwise a reconnect's callbacks would inherit one. */
  detached(runtime: Runtime): Runtime {
    const { outside } = this
    return {
      monotonicMs: () => runtime.monotonicMs(),
      wallMs: () => runtime.wallMs(),
      unit: () => runtime.unit(),
      randomBytes: (count) => runtime.randomBytes(count),
      takeLagMs: () => runtime.takeLagMs(),
      setTimer: (delayMs, fire) => outside(() => runtime.setTimer(delayMs, fire)),
      setDeadline: (delayMs, fire) => outside(() => runtime.setDeadline(delayMs, fire)),
      defer: (run) => outside(() => runtime.defer(run)),
    }
  }
}

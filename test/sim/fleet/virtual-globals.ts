import { AsyncLocalStorage } from 'node:async_hooks'
import type { VirtualTime } from '../virtual-time.js'
import { serviceOf } from './service.js'

/** Those that the SDKs of simulated processes have used. */
const contexts = new Set<AsyncLocalStorage<unknown>>()

/** Call it when a world has ended. Node keeps each storage that was used, and each slows down all later promises. */
export function endAsyncContexts(): void {
  for (const context of contexts) context.disable()
  contexts.clear()
}

/**
 * Runs `work` with the three globals on virtual time by which features pace themselves without their clock. With the real
 * ones, the load of the machine would change the order of events.
 */
export async function withVirtualGlobals(time: VirtualTime, work: () => Promise<void>): Promise<void> {
  const [{ setImmediate }, { now }, { timeout }] = [globalThis, performance, AbortSignal]
  const { run } = AsyncLocalStorage.prototype
  AsyncLocalStorage.prototype.run = function (this: AsyncLocalStorage<unknown>, ...args: unknown[]) {
    contexts.add(this)
    return Reflect.apply(run, this, args)
  }
  Object.assign(globalThis, {
    setImmediate(run: (...args: unknown[]) => void, ...args: unknown[]) {
      time.after(0, () => run(...args), time.working ?? serviceOf(time.owner)?.owner, 'immediates')
      return { unref() {} }
    },
  })
  performance.now = () => time.now
  AbortSignal.timeout = (delayMs) => {
    const controller = new AbortController()
    time.after(delayMs, () => controller.abort(new DOMException('the time is over', 'TimeoutError')))
    return controller.signal
  }
  try {
    await work()
  } finally {
    globalThis.setImmediate = setImmediate
    performance.now = now
    AsyncLocalStorage.prototype.run = run
    AbortSignal.timeout = timeout
  }
}

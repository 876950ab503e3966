import type { VirtualTime } from '../virtual-time.js'

/**
 * Runs `work` with the three globals on virtual time by which features pace themselves without their clock. With the real
 * ones, the load of the machine would change the order of events.
 */
export async function withVirtualGlobals(time: VirtualTime, work: () => Promise<void>): Promise<void> {
  const [{ setImmediate }, { now }, { timeout }] = [globalThis, performance, AbortSignal]
  Object.assign(globalThis, {
    setImmediate(run: () => void) {
      time.after(0, run)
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
    AbortSignal.timeout = timeout
  }
}

/** `node:timers/promises`, by the global timers. Those are virtual while a world runs. */

import type { TimerOptions } from 'node:timers'

export function setTimeout<Value>(delayMs: number, value: Value, { signal }: TimerOptions = {}): Promise<Value> {
  return new Promise((resolve, reject) => {
    const timer = globalThis.setTimeout(() => {
      signal?.removeEventListener('abort', abort)
      resolve(value)
    }, delayMs)
    const abort = (): void => {
      clearTimeout(timer)
      const error = new Error('The operation was aborted', { cause: signal?.reason })
      reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }))
    }
    if (signal?.aborted) abort()
    else signal?.addEventListener('abort', abort, { once: true })
  })
}

export const setImmediate = (): Promise<void> => new Promise((resolve) => globalThis.setImmediate(resolve))

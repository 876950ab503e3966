import { randomBytes } from 'node:crypto'
import { performance } from 'node:perf_hooks'
import type { Runtime } from '../runtime.js'
import { eventLoop } from './event-loop.js'
import { clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } from './timers.js'

// Captured at load, like the timers, so that a test's fake clock does not affect the SDK.
const wallMs = Date.now
const now = performance.now.bind(performance)

/** The machine's clocks and randomness, and how late the event loop is. */
export function systemRuntime(): Runtime & { close(): void } {
  const loop = eventLoop.watch()
  return {
    monotonicMs: now,
    wallMs,
    // A timer does not keep the process alive, but a deadline does.
    setTimer: (delayMs, fire) => {
      const timer = setTimeout(fire, delayMs).unref()
      return () => clearTimeout(timer)
    },
    setDeadline: (delayMs, fire) => {
      const timer = setTimeout(fire, delayMs)
      return () => clearTimeout(timer)
    },
    defer: (run) => void setImmediate(run),
    unit: () => Math.random(),
    randomBytes: (count) => randomBytes(count),
    takeLagMs: () => loop.take().stallMs,
    close: loop.close,
  }
}

/** Keeps the event loop alive until the returned function is called, even without a connection. */
export function holdProcess(): () => void {
  const hold = setInterval(() => {}, 2 ** 30)
  return () => clearInterval(hold)
}

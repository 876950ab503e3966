import { limits } from '../base/limits.js'

const signals = ['SIGINT', 'SIGTERM'] as const

type Listen = (signal: (typeof signals)[number], listener: () => void) => unknown

/**
 * Calls `stop` at the first SIGINT or SIGTERM. It ignores a repeat for a moment, because a wrapper such as npm forwards a signal that
 * its whole group got. A later signal ends the process. Returns a function that stops listening.
 */
export function stopOnSignals(source: { readonly on: Listen; readonly off: Listen }, stop: () => void): () => void {
  let timer: NodeJS.Timeout | undefined
  const onSignal = (): void => {
    if (timer) return
    timer = setTimeout(unlisten, limits.signalRepeatMs).unref()
    stop()
  }
  const unlisten = (): void => {
    clearTimeout(timer)
    for (const signal of signals) source.off(signal, onSignal)
  }
  for (const signal of signals) source.on(signal, onSignal)
  return unlisten
}

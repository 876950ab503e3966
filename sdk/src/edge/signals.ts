import cluster from 'node:cluster'
import { constants } from 'node:os'
import type { Connection } from '../core/connection.js'
import { limits } from '../limits.js'

interface Leavable {
  leave(reason: string): Promise<void>
  onConnection(callback: (connection: Connection) => void): unknown
}

const signals = ['SIGTERM', 'SIGINT'] as const

/** `unhandled`: only at a signal that the program does not listen to. */
type When = 'always' | 'unhandled'

/** The `Keeper`s that leave at a signal. */
const keepers = new Map<Leavable, When>()

/** Tags the SDK's listener, so that another copy of the SDK does not mistake it for the service's own handler. */
const sdkListenerTag = Symbol.for('@keeper/sdk signal listener')

/** Leaves on SIGTERM and SIGINT. Then the process ends by the signal, unless it has a listener of its own. */
export function leaveOnSignals(keeper: Leavable, when: When): void {
  // Runs first, because a `once` listener of the service is already removed when later listeners run.
  if (keepers.size === 0) for (const signal of signals) process.prependListener(signal, onSignal)
  if (keepers.size === 0) cluster.worker?.once('disconnect', onDisconnect)
  keepers.set(keeper, when)
  keeper.onConnection(({ state }) => {
    if (state !== 'left') return
    keepers.delete(keeper)
    if (keepers.size > 0) return
    stopListening()
    cluster.worker?.off('disconnect', onDisconnect)
  })
}

const onSignal = Object.assign(
  (signal: NodeJS.Signals): void => {
    // If the service has its own listener, the service decides when to exit.
    const isOnlyListener = !othersListen(signal)
    const stopIgnoring = isOnlyListener ? ignoreRepeats() : undefined
    const leaving = [...keepers].map(([keeper, when]) => (isOnlyListener || when === 'always') && keeper.leave(signal))
    stopListening()
    void Promise.allSettled(leaving).then(() => {
      stopIgnoring?.()
      if (isOnlyListener && !othersListen(signal)) end(signal)
    })
  },
  { [sdkListenerTag]: true },
)

/** Node ends a worker at once when its primary has ended, unless `exitedAfterDisconnect` is set. This one drains first. */
function onDisconnect(): void {
  const { worker } = cluster
  if (!worker || worker.exitedAfterDisconnect) return
  worker.exitedAfterDisconnect = true
  void Promise.all([...keepers.keys()].map((keeper) => keeper.leave('its primary has ended'))).then(() =>
    process.exit(0),
  )
}

/**
 * Ignores the signals for a moment, because a wrapper such as npm forwards one that its whole group got. A later signal
 * has its normal effect. Returns a function that ends this early.
 */
function ignoreRepeats(): () => void {
  const ignore = Object.assign(() => {}, { [sdkListenerTag]: true })
  const stop = (): void => {
    clearTimeout(timer)
    for (const signal of signals) process.off(signal, ignore)
  }
  const timer = setTimeout(stop, limits.signalRepeatMs).unref()
  for (const signal of signals) process.on(signal, ignore)
  return stop
}

function stopListening(): void {
  for (const signal of signals) process.off(signal, onSignal)
}

const othersListen = (signal: NodeJS.Signals): boolean =>
  process.listeners(signal).some((listener) => !(sdkListenerTag in listener))

/** Raises the signal again. PID 1 of a container exits instead, because the kernel ignores its unhandled signals. */
function end(signal: NodeJS.Signals): void {
  if (process.pid === 1) process.exit(128 + constants.signals[signal])
  process.kill(process.pid, signal)
}

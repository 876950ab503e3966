import { Keeper } from '../../../../sdk/src/keeper.js'
import type { Fleet } from '../../fleet/fleet.js'
import { serviceOf } from '../../fleet/service.js'
import { endAsyncContexts, withVirtualGlobals } from '../../fleet/virtual-globals.js'
import { MachineClock } from '../../machine-clock.js'
import type { VirtualTime } from '../../virtual-time.js'
import { present } from './present.js'

/** It belongs to the process that sets it, so it pauses and dies with that. */
class Timer {
  declare cancel: () => void

  constructor(time: VirtualTime, kind: 'once' | 'repeats', fire: () => void, delayMs = 0) {
    const { owner } = time
    const onTime = (): void => {
      if (kind === 'repeats') set()
      fire()
    }
    const set = (): void => {
      this.cancel = time.after(Math.max(1, delayMs), onTime, owner)
    }
    set()
  }

  unref(): this {
    return this
  }
}

/** Runs `work` with all timers, `Date.now` and `Keeper.join` in the simulated world. */
export async function inWorld(
  time: VirtualTime,
  fleets: ReadonlyMap<string, Fleet>,
  work: () => Promise<void>,
): Promise<void> {
  const timers = { setTimeout, setInterval, clearTimeout, clearInterval }
  const [{ now }, { join }] = [Date, Keeper]
  const setter =
    (kind: 'once' | 'repeats') =>
    (fire: (...args: unknown[]) => void, delayMs?: number, ...args: unknown[]): Timer =>
      new Timer(time, kind, () => fire(...args), delayMs)
  const clear = (timer?: Timer): void => timer?.cancel()
  Object.assign(globalThis, {
    setTimeout: setter('once'),
    setInterval: setter('repeats'),
    clearTimeout: clear,
    clearInterval: clear,
  })
  Date.now = new MachineClock(time).for({ dead: false, pausedUntil: 0 }).wall
  Keeper.join = (options = {}) => present.caller().join(options)
  present.fleets = fleets
  present.caller = () => {
    const service = serviceOf(time.owner)
    if (service) return service
    const error = new Error('code runs outside its simulated process: give what it has awaited a stand-in')
    // The caller may catch the error, and the world would then measure nonsense.
    for (const { keepers } of fleets.values()) keepers.fail(error)
    throw error
  }
  // Each `keeper exec` listens for SIGUSR1.
  process.setMaxListeners(0)
  try {
    await withVirtualGlobals(time, work)
  } finally {
    Object.assign(globalThis, timers)
    Date.now = now
    Keeper.join = join
    process.removeAllListeners('SIGUSR1')
    endAsyncContexts()
  }
}

import { type Clock, type MonotonicMs, systemClock, type WallMs } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'

/** A clock that advances `limits.clockAgreesMs` with each monotonic reading. `aheadMs` shifts its wall time. */
export function longClock(shift = { aheadMs: 0 }): Clock {
  let readings = 0
  return {
    ...systemClock,
    monotonic: () => (limits.clockAgreesMs * ++readings) as MonotonicMs,
    wall: () => (systemClock.wall() + shift.aheadMs) as WallMs,
  }
}

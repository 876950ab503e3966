/** Decides whether an instance may start a process, and whether its running process must stop. */

import type { Host } from '../host.js'
import { needsProxy } from '../launch/launch.js'
import { limits } from '../limits.js'
import type { Machine } from '../machine.js'
import type { Explained, Holder, RunState } from '../protocol.js'
import { OTHER } from '../protocol.js'
import type { ProxySession } from '../proxy/proxy.js'
import type { Saved, Stop } from '../state/saved-state.js'
import type { Running } from './running.js'

const shutdown = { why: 'its host shuts down', cause: { kind: 'host-shutdown' } } as const
const stoppedHere = { why: 'stopped on its host', cause: { kind: 'stopped-on-host' } } as const
const late = (limitMs: number, reason: string): Stop => ({
  why: `not up within ${limitMs / 1_000} s: ${reason}`,
  cause: { kind: 'late', limitMs },
  isFault: true,
})

const INACTIVE = 'it is no longer active'
export const ASKS_FOR_NO_SLOT = 'it has joined, but does not ask for a slot'

/** What to report while no process should be started. */
interface Idle extends Explained {
  readonly state: RunState
}

/** Returns why no process should be started; undefined if one should. */
export function reasonNotToStart(saved: Saved, host: Host): Idle | undefined {
  const { order, isStoppedHere, done } = saved
  if (done === order.generation) return { state: 'done', reason: '' }
  if (isStoppedHere) {
    const reason = `${stoppedHere.why}: keeper agent start ${order.path.split('/')[2]}`
    return { state: 'stopped', reason, cause: stoppedHere.cause }
  }
  if (order.want !== 'run') return { state: 'stopped', reason: order.why, cause: order.cause }
  if (host.isShuttingDown) return { state: 'stopped', reason: shutdown.why, cause: shutdown.cause }
  const other = otherHolder(saved, host.machine)
  if (!other) return undefined
  const reason = `pid ${other.pid} on ${other.machine} has the name: the agent takes over when it is gone`
  return { state: 'placed', reason, cause: { kind: 'name-taken', pid: other.pid } }
}

/** Returns a live process that has joined as this instance, but that the agent did not start. */
function otherHolder(
  { order: { holder }, session, report }: Saved,
  { hostname, pid, proc }: Machine,
): Holder | undefined {
  // The session of the agent's current or last process does not count.
  if (!holder || holder.session === session || holder.session === report.ended?.session) return undefined
  // Neither does a holder on this machine that is the agent itself, or whose process has exited.
  return holder.machine === hostname() && (holder.pid === pid || !proc.exists(holder.pid)) ? undefined : holder
}

/** Returns why the process must stop, if it must. `proxy` is the agent's session for a program without the SDK. */
export function reasonToStop(
  saved: Saved,
  host: Host,
  running: Running,
  proxy: ProxySession | undefined,
): Stop | undefined {
  const { order, isStoppedHere, session, report } = saved
  const { started, ageMs, startTimeoutPausedMs } = running
  const { generation, program, startMs } = started.launch.order
  // An earlier agent has begun to stop it.
  if (started.stop) return started.stop
  if (isStoppedHere) return stoppedHere
  const ordered = { why: order.why, cause: order.cause ?? OTHER }
  if (order.want === 'stop' || order.want === 'kill') return ordered
  if (order.generation !== generation) return { ...ordered, wantsStack: order.wantsStack }
  // A stop that was already reported goes on, even if its cause has passed.
  if (report.state === 'stopping') return { why: report.reason, cause: report.cause ?? OTHER }
  if (host.isShuttingDown) return shutdown
  // A replaced process is fenced permanently, so only a new one can join as this instance again. The other process
  // may be dead already, because a keeper can commit a hello long after it was sent.
  if (session && order.holder && order.holder.session !== session)
    return { why: 'another process took its name', cause: { kind: 'name-taken', pid: order.holder.pid } }
  if (program.up && report.state === 'launching' && ageMs - startTimeoutPausedMs > startMs)
    return late(startMs, report.reason)
  if (order.hasSlots && needsProxy(started.launch.order)) return reasonToStopHolder(saved, running, proxy)
  if (order.startsInSlot && !started.hasLifecycle)
    return { why: 'it runs without a slot', cause: { kind: 'slot-lost' } }
  return proxy?.state === 'over' ? { why: INACTIVE, cause: OTHER } : undefined
}

/** Returns why a program must stop that the agent starts only in a slot. */
function reasonToStopHolder(
  { order, report }: Saved,
  running: Running,
  proxy: ProxySession | undefined,
): Stop | undefined {
  const lost: Stop = { why: INACTIVE, cause: { kind: 'slot-lost' } }
  const { hasSdk, hasLifecycle, launch } = running.started
  if (hasSdk && (hasLifecycle || !report.slotHeir)) return undefined
  // An SDK that does not ask for a slot, such as that of a start script, would not stop the program when it is lost.
  if (hasSdk && !order.holder) return lost
  if (hasSdk) {
    const { startMs } = launch.order
    return running.ageMs > startMs ? late(startMs, ASKS_FOR_NO_SLOT) : undefined
  }
  if (proxy?.isFenced) {
    // The next order says whether the program itself has taken the name. The slot stays reserved meanwhile.
    running.fencedAtMs ??= running.ageMs
    const isLate = running.ageMs - running.fencedAtMs >= limits.heirMs
    return isLate ? { why: 'another session took its name', cause: { kind: 'name-taken' } } : undefined
  }
  // A program without the SDK has a slot only through the session of its agent.
  return !proxy || proxy.state === 'failed' || proxy.state === 'over' ? lost : undefined
}

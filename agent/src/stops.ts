/** Decides whether an instance may start a process, and whether its running process must stop. */

import type { Host } from './host.js'
import { needsProxy } from './launch.js'
import type { Machine } from './machine.js'
import type { Holder, RunState } from './protocol.js'
import type { ProxySession } from './proxy.js'
import type { Running } from './running.js'
import type { Saved, Stop } from './saved-state.js'

/** The keepers match this text: a job that was stopped for it runs again when its host is back. */
export const SHUTDOWN = 'its host shuts down'

/** The state and reason to report if no process should be started; undefined if one should. */
export function reasonNotToStart(saved: Saved, host: Host): [RunState, string] | undefined {
  const { order, isStoppedHere, done } = saved
  if (done === order.generation) return ['done', '']
  if (isStoppedHere) return ['stopped', `stopped on its host: keeper agent start ${order.path.split('/')[2]}`]
  if (order.want !== 'run') return ['stopped', order.why]
  if (host.isShuttingDown) return ['stopped', SHUTDOWN]
  const other = otherHolder(saved, host.machine)
  return other && ['placed', `pid ${other.pid} on ${other.machine} has the name: the agent takes over when it is gone`]
}

/** Returns a live process that has joined as this instance, but that the agent did not start. */
function otherHolder(
  { order: { holder }, session, report }: Saved,
  { hostname, pid, proc }: Machine,
): Holder | undefined {
  // The holder is no rival if it is the session of the agent's current or last process.
  if (!holder || holder.session === session || holder.session === report.ended?.session) return undefined
  // A holder on this machine is no rival if it is the agent itself, or if its process has exited.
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
  if (isStoppedHere) return { why: 'stopped on its host' }
  if (order.want === 'stop' || order.want === 'kill') return { why: order.why }
  if (order.generation !== generation) return { why: order.why, wantsStack: order.wantsStack }
  // A stop that was already reported goes on, even if its cause has passed.
  if (report.state === 'stopping') return { why: report.reason }
  if (host.isShuttingDown) return { why: SHUTDOWN }
  // A replaced process is fenced permanently, so only a new one can join as this instance again. The other process
  // may be dead already, because a keeper can commit a hello long after it was sent.
  if (session && order.holder && order.holder.session !== session) return { why: 'another process took its name' }
  if (program.up && report.state === 'launching' && ageMs - startTimeoutPausedMs > startMs)
    return { why: `not up within ${startMs / 1_000} s: ${report.reason}`, isFault: true }
  if (order.hasSlots && proxy?.state === 'over' && proxy.isFenced)
    return { why: 'another session took its name: with slots, a program with the SDK can have no up, render or pprof' }
  // A program without the SDK has a slot only through the session of its agent.
  const lacksSlot = order.hasSlots && needsProxy(program) && (!proxy || proxy.state === 'failed')
  return proxy?.state === 'over' || lacksSlot ? { why: 'it is no longer active' } : undefined
}

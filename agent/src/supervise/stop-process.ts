import { needsProxy } from '../launch/launch.js'
import { limits } from '../limits.js'
import type { ProxySession } from '../proxy/proxy.js'
import type { Stop } from '../state/saved-state.js'
import type { Instance } from './instance.js'
import type { Running } from './running.js'

/** True if the stop must wait, because the program's session is still that of an earlier agent, which cannot drain it. */
export function defersStop({ host, saved }: Instance, running: Running, stop: Stop): boolean {
  const { holder, want, hasSlots } = saved.order
  const { started, ageMs } = running
  const isProxied = needsProxy(started.launch.order) && !started.hasSdk && !hasSlots
  const isUrgent = stop.isFault || want === 'kill' || started.stop !== undefined
  if (!isProxied || isUrgent || saved.report.state !== 'running') return false
  if (!holder || holder.session !== saved.session || host.machine.proc.exists(holder.pid)) return false
  running.stopDeferredAtMs ??= ageMs
  return ageMs - running.stopDeferredAtMs < limits.rejoinMs
}

/**
 * Takes the stack of the process if `stop` asks for it, and drains it. Then sends the stop signal, and SIGKILL after
 * the stop timeout. `proxy` is the agent's session for a program without the SDK.
 */
export async function stopProcess(
  instance: Instance,
  running: Running,
  proxy: ProxySession | undefined,
  stop: Stop,
): Promise<void> {
  const { host, saved, wakeups } = instance
  const { session, order, report } = saved
  const { started } = running
  const { why, cause, isFault } = stop
  started.stop = stop
  // No drain after a fault or a stop signal, or if the session's process is gone, or if a proxied program is not up.
  const mayDrain =
    session &&
    !isFault &&
    started.signalledWallMs === undefined &&
    host.machine.proc.exists(order.holder?.pid ?? 0) &&
    (!proxy || proxy.isCompanion || report.state === 'running')
  instance.setState('stopping', { reason: why, cause })
  instance.tell(`stops: ${why}`)
  if (stop.wantsStack && !started.stack) {
    started.stack = await host.stack(order.path)
    if (started.stack.error) instance.tell(`no stack: ${started.stack.error}`)
  }
  if (mayDrain) {
    const over = new AbortController()
    const mayWait = (): boolean => !running.exit && saved.order.want !== 'kill'
    const isDraining = (): boolean => mayWait() && proxy?.state !== 'over'
    await wakeups.while(isDraining, host.drain({ path: order.path, session, why }, over.signal)).catch(() => {})
    // A session that has only just joined was never active, and so has waited for no caller.
    if (proxy && running.stopDeferredAtMs !== undefined)
      await wakeups.while(mayWait, proxy.untilHidden(over.signal)).catch(() => {})
    over.abort()
  }
  await running.terminate()
}

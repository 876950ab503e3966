import type { ProxySession } from '../proxy/proxy.js'
import type { Stop } from '../state/saved-state.js'
import type { Instance } from './instance.js'
import type { Running } from './running.js'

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
    const isDraining = (): boolean => !running.exit && saved.order.want !== 'kill' && proxy?.state !== 'over'
    await wakeups.while(isDraining, host.drain({ path: order.path, session, why }, over.signal)).catch(() => {})
    over.abort()
  }
  await running.terminate()
}

import { needsProxy, upTargetOf } from './launch.js'
import { limits } from './limits.js'
import { probe } from './probe.js'
import type { Running } from './running.js'
import type { Saved } from './state-file.js'

/** Undefined when a process is up. The reason is empty where the process tells it to the keepers itself. */
export async function whyNotUp(running: Running, saved: Saved): Promise<string | undefined> {
  const { order } = running.started.launch
  const { holder } = saved.order
  const command = JSON.stringify(order.program.command)
  const target = upTargetOf(running.started.launch)
  if (target) return probe(target)
  if (order.isJob) return undefined
  if (!needsProxy(order.program)) {
    if (holder && holder.session === saved.session) {
      saved.sdkCommand = command
      running.joinedAtMs ??= running.ageMs
      const neverRuns = holder.state === 'joined' && running.ageMs - running.joinedAtMs >= limits.joinedMs
      return holder.state === 'ready' || neverRuns ? undefined : ''
    }
    // A new version that hangs before it joins must not pass for a program without the SDK.
    if (saved.sdkCommand === command) return 'it has not joined'
  }
  return running.ageMs >= limits.steadyMs ? undefined : `it has not lived for ${limits.steadyMs / 1_000} s`
}

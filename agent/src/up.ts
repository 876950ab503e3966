import { get } from 'node:http'
import { connect } from 'node:net'
import { reasonOf } from './errors.js'
import { limits } from './limits.js'
import { type PortNumbers, portNamed } from './ports.js'
import { needsProxy } from './proxy.js'
import type { Running } from './running.js'
import type { Saved } from './state-file.js'

/** Undefined when a process is up. The reason is empty where the process tells it to the keepers itself. */
export async function whyNotUp(running: Running, saved: Saved): Promise<string | undefined> {
  const { order, ports } = running.started.launch
  const { holder } = saved.order
  const command = JSON.stringify(order.program.command)
  if (order.program.up) return probe(order.program.up, ports)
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

/** Asks a program on loopback whether it is up. Resolves with the reason why not, or undefined. */
function probe(up: string, ports: PortNumbers): Promise<string | undefined> {
  const [name = '', path] = up.split(/(\/.*)/s)
  return new Promise<string | undefined>((resolve, reject) => {
    const to = { host: '127.0.0.1', port: portNamed('up', name, ports), signal: AbortSignal.timeout(limits.probeMs) }
    const answered = (status = 200): void => {
      asking.destroy()
      resolve(status >= 200 && status < 300 ? undefined : `${up} answers ${status}`)
    }
    const asking = path
      ? get({ ...to, path, agent: false }, ({ statusCode }) => answered(statusCode))
      : connect(to, answered)
    asking.on('error', reject)
  }).catch((error: unknown) => `${up} does not answer: ${reasonOf(error)}`)
}

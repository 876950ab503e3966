/** Finds out when a process is up, and whether it stays up. */

import { isDeepStrictEqual } from 'node:util'
import type { Host } from './host.js'
import { type Launch, needsProxy, upTargetOf } from './launch.js'
import { limits } from './limits.js'
import { withNewKeys, workingOrder } from './new-keys.js'
import { Prober, type ProbeTarget, probe } from './probe.js'
import type { Report, RunState } from './protocol.js'
import type { ProxySession } from './proxy.js'
import type { Running } from './running.js'
import type { Saved } from './state-file.js'

export interface UpWatchOptions {
  readonly host: Host
  readonly saved: Saved
  say(state: RunState, reason: string, more?: Partial<Report>): void
  /** A probe has given a result. */
  changed(): void
}

/** Has the program the SDK, and has it joined? That stays true while it hangs and its session is over. */
export const hasJoinedItself = ({ started, order: { holder } }: Saved, { machine }: Host): boolean =>
  started?.hasSdk === true || (holder !== undefined && holder.pid !== machine.pid && machine.proc.exists(holder.pid))

/**
 * The agent's session reports the probes of a program without the SDK. This class probes a program with the SDK, because
 * heartbeats prove little: those of a Go program go on through a deadlock.
 */
export class UpWatch {
  readonly #options: UpWatchOptions
  #target: ProbeTarget | undefined
  #prober: Prober | undefined
  #hasAnswered = false

  constructor(options: UpWatchOptions) {
    this.#options = options
  }

  /** Brings the report of a living process up to date. */
  async check(running: Running, proxy: ProxySession | undefined): Promise<void> {
    const { host, saved, say } = this.#options
    const { launch } = running.started
    if (saved.report.state === 'running') return this.#checkRunning(launch, proxy)
    const reason = await whyNotUp(running, saved)
    // A program without rendered files may fetch its configs itself.
    running.excuse(proxy?.isAway === true && !launch.order.program.render)
    if (running.exit) return
    say(reason === undefined ? 'running' : 'launching', reason ?? host.diskFault)
    if (reason === undefined) proxy?.up(true)
  }

  stop(): void {
    this.#prober?.stop()
    this.#target = this.#prober = undefined
    this.#hasAnswered = false
  }

  #checkRunning(launch: Launch, proxy: ProxySession | undefined): void {
    const { host, saved, say } = this.#options
    const { order, report } = saved
    const isOwn = hasJoinedItself(saved, host)
    const newest = withNewKeys(launch, workingOrder(saved)) ?? launch
    // A program may close its port while it stands by, starts or drains.
    this.#probe(isOwn && !order.hasSlots && order.holder?.state !== 'busy' ? upTargetOf(newest) : undefined)
    if (isOwn) proxy?.stopProbing()
    else proxy?.up()
    if (!isOwn && proxy && proxy.state !== 'wanted') return
    const fault = (isOwn ? this.#prober?.fault : proxy?.probeFault) ?? ''
    // A misspelled `up` must not make all running processes unhealthy.
    const counts = isOwn && (this.#hasAnswered || newest.order.program.up === launch.order.program.up)
    const probeFault = (counts && fault.slice(0, limits.reasonChars)) || undefined
    say(
      'running',
      fault || report.keysFault || host.diskFault,
      probeFault === report.probeFault ? undefined : { probeFault },
    )
  }

  #probe(target: ProbeTarget | undefined): void {
    if (isDeepStrictEqual(target, this.#target)) return
    this.stop()
    if (!target) return
    this.#target = target
    this.#prober = new Prober(target, (fault) => {
      this.#hasAnswered ||= fault === ''
      this.#options.changed()
    })
  }
}

/** Undefined when a process is up. The reason is empty where the process tells it to the keepers itself. */
async function whyNotUp(running: Running, saved: Saved): Promise<string | undefined> {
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

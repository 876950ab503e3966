/** Finds out when a process is up, and whether it stays up. */

import { isDeepStrictEqual } from 'node:util'
import type { Host } from '../host.js'
import { mustAnswer, needsProxy, upTargetOf } from '../launch/launch.js'
import { limits } from '../limits.js'
import { withNewKeys } from '../proxy/new-keys.js'
import { Prober, type ProbeTarget, probe } from '../proxy/probe.js'
import type { ProxySession } from '../proxy/proxy.js'
import type { Saved, Started } from '../state/saved-state.js'
import type { Instance } from './instance.js'
import { judgePorts } from './listed-ports.js'
import type { Running } from './running.js'
import { ASKS_FOR_NO_SLOT } from './stops.js'

/** Whether the program has joined with its own SDK. That stays true if it hangs and its session expires. */
export const hasJoinedItself = ({ started, order: { holder } }: Saved, { machine }: Host): boolean =>
  started?.hasSdk === true || (holder !== undefined && holder.pid !== machine.pid && machine.proc.exists(holder.pid))

/**
 * Decides when a process is up, and probes a program that has the SDK, because a Go program's heartbeats continue
 * through a deadlock. A program without the SDK is probed by its proxy session, which the agent keeps on its behalf.
 */
export class UpWatch {
  readonly #instance: Instance
  readonly #wake = (): void => this.#instance.wakeups.wake()
  #target: ProbeTarget | undefined
  #prober: Prober | undefined
  #cancelRetry: (() => void) | undefined
  #cancelPortsCheck: (() => void) | undefined

  constructor(instance: Instance) {
    this.#instance = instance
  }

  /** Brings the report of a living process up to date. */
  async check(running: Running, proxy: ProxySession | undefined): Promise<void> {
    const { host, saved } = this.#instance
    if (saved.report.state === 'running') return await this.#checkRunning(running, proxy)
    const reason = await whyNotUp(running, saved)
    // A program without rendered files may fetch its configs itself.
    running.pauseStartTimeout(proxy?.isDisconnected === true && !running.started.launch.order.program.render)
    // The first report of `running` has the fault, or the next process would be stopped meanwhile.
    const probeFault = reason === undefined ? await this.#portsFault(running, 0) : undefined
    if (running.exit) return
    if (reason !== undefined) return this.#instance.setState('launching', reason)
    const more = probeFault === undefined ? undefined : { probeFault }
    this.#instance.setState('running', probeFault ?? host.diskFault, more)
    proxy?.up(true)
    await this.#checkRunning(running, proxy)
  }

  stop(): void {
    this.#cancelRetry?.()
    this.#cancelPortsCheck?.()
    this.#probe(undefined)
  }

  /** Checks the listed ports against a socket list that is at most `ageMs` old, and schedules the next check. */
  async #portsFault({ started: { launch }, ageMs: runMs }: Running, ageMs?: number): Promise<string | undefined> {
    const { host, saved, file } = this.#instance
    if (Object.keys(launch.ports).length === 0) return undefined
    // A program with the SDK may be up before it listens.
    const everyMs = runMs < limits.steadyMs ? limits.pollMs : limits.probeEveryMs
    this.#cancelPortsCheck?.()
    this.#cancelPortsCheck = host.machine.setTimer(everyMs, this.#wake)
    const before = saved.listedPorts
    const listeners = await host.machine.listeners(ageMs ?? everyMs)
    const fault = judgePorts(saved, launch, listeners, (text) => this.#instance.tell(text))
    if (!isDeepStrictEqual(before, saved.listedPorts)) void file.save()
    return fault?.slice(0, limits.reasonChars)
  }

  async #checkRunning(running: Running, proxy: ProxySession | undefined): Promise<void> {
    const { host, saved } = this.#instance
    const { started } = running
    const portsFault = await this.#portsFault(running)
    if (running.exit) return
    const isOwn = hasJoinedItself(saved, host)
    const isServing = isOwn && mustAnswer(saved.order)
    // A holder that has handed its slot over stays unhealthy until it answers, because it may still be deadlocked.
    const shouldProbe = isServing || (isOwn && saved.order.hasSlots && saved.report.probeFault !== undefined)
    if (isServing && !proxy) await this.#tryNewUp(started)
    this.#probe(shouldProbe ? upTargetOf(started.launch) : undefined)
    if (isOwn) proxy?.upByItself()
    else proxy?.up()
    // The supervisor reports the state of a proxied program that has not joined yet or is about to stop.
    if (!isOwn && proxy && proxy.state !== 'wanted') return
    const { report } = saved
    const probeFault = this.#prober?.fault.slice(0, limits.reasonChars) || portsFault
    const reason = probeFault || (!isOwn && proxy?.probeFault) || report.keysFault || host.diskFault
    this.#instance.setState('running', reason, probeFault === report.probeFault ? undefined : { probeFault })
  }

  /** Adopts a changed `deploy.up` only after it passes a probe. A proxy session does the same for its own program. */
  async #tryNewUp(started: Started): Promise<void> {
    const { host, saved } = this.#instance
    const [{ launch }, { order }] = [started, saved]
    const next = withNewKeys(launch, order)
    const isNew = next !== undefined && order.program.up !== launch.order.program.up
    const target = isNew && upTargetOf(next)
    const fault = target ? await probe(target) : undefined
    this.#cancelRetry?.()
    if (fault) {
      saved.refused = { generation: order.generation, program: order.program, kept: launch.order.program }
      this.#cancelRetry = host.machine.setTimer(limits.probeEveryMs, this.#wake)
    } else if (isNew) {
      saved.refused = undefined
      const program = { ...launch.order.program, up: order.program.up }
      started.launch = { ...launch, order: { ...launch.order, program } }
    }
    const keysFault = fault && `r${order.revision} is refused: deploy.up: ${fault}`.slice(0, limits.reasonChars)
    const revision = fault ? order.revision : undefined
    const isTaken = isNew && !fault
    if (isTaken || keysFault !== saved.report.keysFault || revision !== saved.report.revision)
      this.#instance.amendReport({ keysFault, revision })
  }

  #probe(target: ProbeTarget | undefined): void {
    if (isDeepStrictEqual(target, this.#target)) return
    this.#prober?.stop()
    this.#target = target
    this.#prober = target && new Prober(target, this.#wake)
    // The new prober keeps the reported fault, which a previous agent may have found, until a probe succeeds.
    if (this.#prober) this.#prober.fault = this.#instance.saved.report.probeFault ?? ''
  }
}

/** Returns why a process is not up: undefined if it is up, '' if it reports its own state to the keepers. */
async function whyNotUp(running: Running, saved: Saved): Promise<string | undefined> {
  const { order } = running.started.launch
  const { holder } = saved.order
  const command = JSON.stringify(order.program.command)
  const target = upTargetOf(running.started.launch)
  if (target && order.hasSlots && running.started.hasSdk && !mustAnswer(saved.order)) {
    if (holder?.state === 'joined') return ASKS_FOR_NO_SLOT
    // It stands by for a moment until the keepers pass it the slot in which it was started.
    running.joinedAtMs ??= running.ageMs
    return holder?.state === 'ready' && running.ageMs - running.joinedAtMs >= limits.joinedMs ? undefined : ''
  }
  if (target) return probe(target)
  // A job counts as up as soon as it has started.
  if (order.isJob) return undefined
  const { render, pprof } = order.program
  if (!needsProxy(order) || (running.started.hasSdk && !render && !pprof)) {
    if (holder && holder.session === saved.session) {
      saved.sdkCommand = command
      running.joinedAtMs ??= running.ageMs
      // A process that never calls the SDK's `run` is up after a wait, which is long if its predecessor has called it.
      const patienceMs = saved.hadLifecycle ? order.startMs * limits.runAwaitedShare : 0
      const hasWaited = running.ageMs >= Math.max(running.joinedAtMs + limits.joinedMs, patienceMs)
      if (holder.state !== 'ready' && !(holder.state === 'joined' && hasWaited)) return ''
      saved.hadLifecycle = holder.state === 'ready'
      return undefined
    }
    // A new version that hangs before it joins must not pass for a program without the SDK.
    if (saved.sdkCommand === command) return 'it has not joined'
  }
  return running.ageMs >= limits.steadyMs ? undefined : `it has not lived for ${limits.steadyMs / 1_000} s`
}

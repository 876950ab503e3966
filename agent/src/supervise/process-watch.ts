import type { Child } from '../launch/parent.js'
import { limits } from '../limits.js'
import type { HighMemory } from '../protocol.js'
import type { InstanceProxy } from '../proxy/instance-proxy.js'
import { SLOT_LOSS, wasCutOff } from '../proxy/slot-guard.js'
import { noteJoined } from '../state/last-good.js'
import type { Started } from '../state/saved-state.js'
import type { Backoff } from './backoff.js'
import { keepExit } from './exits.js'
import type { Instance } from './instance.js'
import type { Job } from './job.js'
import { type ProcessExit, Running } from './running.js'
import { defersStop, stopProcess } from './stop-process.js'
import { reasonToStop } from './stops.js'
import { UpWatch } from './up.js'

/** Watches the current process of an instance: reports its state, stops it when it must, and records its end. */
export class ProcessWatch {
  /** Describes the processes that the last stop had to kill; empty if there were none. */
  forced = ''
  readonly #instance: Instance
  readonly #proxy: InstanceProxy
  readonly #job: Job
  readonly #backoff: Backoff
  readonly #upWatch: UpWatch

  constructor(instance: Instance, proxy: InstanceProxy, job: Job, backoff: Backoff) {
    this.#instance = instance
    this.#proxy = proxy
    this.#job = job
    this.#backoff = backoff
    this.#upWatch = new UpWatch(instance)
  }

  /** Resolves when the process and all that it started are gone. Without `child` it is adopted. */
  async untilGone(started: Started, child?: Child): Promise<void> {
    const { host, saved, log, wakeups } = this.#instance
    const proxy = this.#proxy
    const running = this.#begin(started, child)
    proxy.keepSlot(running)
    await Promise.race([host.firstOrders, running.ended])
    proxy.keepSlot(running)

    while (!running.exit) {
      const { holder } = saved.order
      await this.#recogniseSession(running)
      this.#recogniseLifecycle(started)
      await proxy.passSlotOn(running)
      // A newer order may name a new session of this same process. It must be recognised first, or it would count as another process.
      if (saved.order.holder?.session !== holder?.session) continue
      this.#killIfStopHangs(running)
      const stop = reasonToStop(saved, host, running, proxy.session) ?? this.#job.reasonToStop(running.ageMs)
      if (running.exit) break
      if (stop && !defersStop(this.#instance, running, stop)) {
        await stopProcess(this.#instance, running, proxy.session, stop)
        break
      }
      await proxy.keepOpen(running)
      await this.#upWatch.check(running, proxy.session)
      const awaitsLifecycle = saved.report.slotHeir !== undefined && !started.hasLifecycle
      const hasDeadline = awaitsLifecycle || (running.fencedAtMs ?? running.stopsUnhealthyAtMs) !== undefined
      const isSteady = saved.report.state === 'running' && !hasDeadline && !stop
      await wakeups.next(isSteady ? this.#job.leftMs(running.ageMs) : limits.pollMs)
    }

    this.#upWatch.stop()
    const exit = await running.gone
    await this.#recogniseSession(running)
    if (exit.ageMs >= limits.steadyMs && !started.stop?.isFault) this.#backoff.reset()
    this.#instance.running = undefined
    this.forced = running.forced
    await Promise.all([log.end(started), proxy.ended(exit, started.stop)])
    this.#recordEnd(started, exit)
  }

  /** Makes the process the instance's running one. */
  #begin(started: Started, child: Child | undefined): Running {
    const instance = this.#instance
    this.forced = ''
    const running: Running = new Running({
      machine: instance.host.machine,
      started,
      child,
      stopMs: () => instance.saved.order.stopMs,
      changed: () => {
        const why = started.stop?.why ?? running.exit?.reason
        const cause = (started.stop ?? running.exit)?.cause
        if (running.delay) instance.setState('stopping', { reason: `${why} · ${running.delay}`, cause })
        void instance.file.save()
      },
      measured: () => this.#reportMemory(running),
      explainKill: () => (wasCutOff(started) ? SLOT_LOSS : undefined),
    })
    instance.running = running
    void running.ended.then(() => instance.wakeups.wake())
    return running
  }

  /** Kills an unhealthy holder whose `stop` does not return, because the next holder must wait for its end. */
  #killIfStopHangs(running: Running): void {
    const { order, session } = this.#instance.saved
    const { holder, stopMs } = order
    const isStopping = running.started.hasSdk && holder?.stopsUnhealthy && holder.session === session
    running.stopsUnhealthyAtMs = isStopping ? (running.stopsUnhealthyAtMs ?? running.ageMs) : undefined
    if (running.stopsUnhealthyAtMs === undefined || running.ageMs - running.stopsUnhealthyAtMs < stopMs) return
    running.kill(`not giving its slot back within ${stopMs / 1_000} s`, { kind: 'stop-timeout', limitMs: stopMs })
  }

  #reportMemory({ started, usage, exit }: Running): void {
    const reported = this.#instance.saved.report.highMemory
    const highMemory = highMemoryOf(reported, usage.rssBytes, started.launch.order.program.limits?.memory)
    if (!exit && highMemory !== reported) this.#instance.amendReport({ highMemory })
  }

  /** Records the instance's current session, if it belongs to this process or to its proxy session. */
  async #recogniseSession({ pid, started, tree }: Running): Promise<void> {
    const { saved, host } = this.#instance
    const { holder } = saved.order
    const { hostname, pid: agentPid } = host.machine
    if (!holder || holder.session === saved.session || holder.machine !== hostname()) return
    if (holder.pid !== pid && holder.pid !== agentPid && !(await tree.find()).includes(holder.pid)) return
    saved.session = holder.session
    saved.sessions = [...new Set([holder.session, ...(saved.sessions ?? [])])].slice(0, limits.sessionsKeptMax)
    started.hasSdk = holder.pid !== agentPid
    if (started.hasSdk) noteJoined(saved, started.launch.order.program)
    this.#instance.amendReport({})
  }

  #recogniseLifecycle(started: Started): void {
    const { saved, file } = this.#instance
    const { holder } = saved.order
    if (started.hasLifecycle || !started.hasSdk || holder?.session !== saved.session || holder?.state === 'joined')
      return
    started.hasLifecycle = true
    saved.hadLifecycle = true
    void file.save()
  }

  /** Keeps the exit, and reports it as a requested stop, an end with the host, a finished job or a crash. */
  #recordEnd(started: Started, exit: ProcessExit): void {
    const instance = this.#instance
    const { host, saved, log } = instance
    const { stop } = started
    const { isJob, generation } = started.launch.order
    this.#job.ended(exit, stop)

    const { session, report } = saved
    const isDone = isJob && !stop && exit.isSuccess
    const wasAsked = stop !== undefined && !stop.isFault
    // A job counts every attempt, because its work may be half done.
    const wasWithHost = exit.wasWithHost && !stop && !isJob
    const isBlameless = wasAsked || wasWithHost
    const reason = [stop?.why ?? exit.reason, this.forced].filter(Boolean).join(' · ').slice(0, limits.reasonChars)
    const { wallMs, ageMs } = exit
    const { peakBytes } = exit.cause
    const cause = stop ? { ...stop.cause, ageMs, ...(peakBytes && { peakBytes }) } : exit.cause
    const last = { wallMs, ageMs, reason, cause }
    keepExit(host, started, log, { ...last, planned: isDone || (wasAsked && !stop.wantsStack) })

    saved.session = undefined
    saved.started = undefined
    if (isBlameless) this.#backoff.reset()
    else this.#backoff.countFailure()
    instance.tell(exit.reason)
    if (wasWithHost) instance.tell('it ended with its host, which counts as no crash')
    if (this.forced && !exit.wasKilled) instance.tell(this.forced)
    if (isDone) saved.done = generation

    const exits = [...report.exits, last].slice(-limits.reportedExitsMax)
    const gone = {
      pid: 0,
      restartFor: undefined,
      secretsVersion: undefined,
      probeFault: undefined,
      highMemory: undefined,
      slotHeir: undefined,
      ...(session && { ended: { session, wasAsked: wasAsked || isDone, reason, cause } }),
    }
    if (isBlameless) {
      // A stop after a steady run resets `restarts`. Otherwise the keepers would link the next start to the last crash.
      const wasStable = !isJob && last.ageMs >= limits.steadyMs
      instance.setState('stopping', last, {
        ...gone,
        ...(stop?.wantsStack && { exits }),
        ...(wasStable && { restarts: 0 }),
      })
    } else if (isDone) instance.setState('done', '', { ...gone, exits })
    else instance.setState('backoff', last, { ...gone, exits, restarts: report.restarts + 1 })
  }
}

/**
 * Returns what to report about a process that may be close to its memory limit. It returns `reported` itself after a
 * small change, because each report costs the keepers a write.
 */
export function highMemoryOf(
  reported: HighMemory | undefined,
  usedBytes: number,
  limitBytes: number | undefined,
): HighMemory | undefined {
  const fromShare = reported ? limits.highMemoryEndShare : limits.highMemoryShare
  if (limitBytes === undefined || usedBytes < fromShare * limitBytes) return undefined
  const isSame = reported && Math.abs(usedBytes - reported.usedBytes) < limits.highMemoryStepShare * limitBytes
  return isSame ? reported : { usedBytes: Math.round(usedBytes), limitBytes }
}

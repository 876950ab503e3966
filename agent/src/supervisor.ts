import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { reasonOf } from './errors.js'
import { keepExit } from './exits.js'
import type { Host } from './host.js'
import { Job } from './job.js'
import { claimSharedFolders, keyOf, noteJoined } from './last-good.js'
import { addressesOf, needsProxy, versionOf } from './launch.js'
import { limits } from './limits.js'
import type { ProgramLog } from './log.js'
import type { Machine, SavedFile } from './machine.js'
import { lacksOwnFolder, withNewKeys, workingOrder } from './new-keys.js'
import type { Child } from './parent.js'
import { Ports } from './ports.js'
import { prepare } from './prepare.js'
import type { Order, Report, RunState } from './protocol.js'
import { ProxySession } from './proxy.js'
import { checkMarkerOf } from './rendered.js'
import { Running } from './running.js'
import type { Launch, Saved, Started, Stop } from './saved-state.js'
import { slotOfEarlierAgent, wasCutOff } from './slot-guard.js'
import { folderOf } from './state-file.js'
import { reasonNotToStart, reasonToStop } from './stops.js'
import { hasJoinedItself, UpWatch } from './up.js'
import { Wakeups } from './wakeups.js'

/** Runs one instance by its order (desired state). One loop starts, watches and stops processes, so never two run. */
export class Supervisor {
  readonly saved: Saved
  readonly file: SavedFile
  readonly log: ProgramLog
  running: Running | undefined
  /** True if the keepers have no order for the instance on this host. */
  isDismissed = false
  readonly #host: Host
  readonly #machine: Machine
  readonly #folder: string
  readonly #ports = new Ports()
  readonly #wakeups: Wakeups
  readonly #job: Job
  readonly #upWatch: UpWatch
  #proxy: ProxySession | undefined
  #failures = 0
  /** Describes the processes that the last stop had to kill; empty if there were none. */
  #forced = ''

  constructor(host: Host, saved: Saved) {
    this.#host = host
    this.#machine = host.machine
    this.#wakeups = new Wakeups(host.machine)
    this.saved = saved
    this.#job = new Job(saved, host.machine)
    this.#upWatch = new UpWatch({ host, saved, setState: this.#setState.bind(this), changed: () => this.wake() })
    claimSharedFolders(saved)
    this.#folder = folderOf(host.dataDir, saved.order.path)
    this.file = host.machine.openState(this.#folder, saved, host.tell)
    this.log = host.machine.openLog(this.#folder)
  }

  follow(order: Order): void {
    this.isDismissed = false
    const { started } = this.saved
    if (started && keyOf(order.program) === keyOf(started.launch.order.program))
      started.stopSignal = order.program.stopSignal
    this.saved.order = order
    void this.file.save()
    this.#wakeups.wake()
  }

  /** Makes the loop check its state again, because something on the host has changed. */
  wake(): void {
    this.#wakeups.wake()
  }

  /** Checks whether the process has exited, and rotates its log. The agent calls it every `limits.pollMs`. */
  poll(): void {
    const { running } = this
    if (!running) return
    // The log is tended on full checks (`poll` is true). Without a parent shell, each poll must rotate it.
    if (!running.poll() && running.started.parent) return
    void this.log.tend(running, this.saved.order.program.logs).then((isChanged) => void (isChanged && this.file.save()))
  }

  dismiss(want: 'stop' | 'leave'): void {
    const { holder: _, ...order } = this.saved.order
    this.follow({ ...order, want, why: 'it is no longer placed on this host' })
    this.isDismissed = true
  }

  /** Serves `keeper agent stop` and `keeper agent start`. */
  setStoppedHere(isStopped: boolean): void {
    this.saved.isStoppedHere = isStopped
    void this.file.save()
    this.#wakeups.wake()
  }

  /** Runs the loop. Calls `onEnd` when the instance is dismissed and its process is gone. */
  async run(onEnd: () => void): Promise<void> {
    await this.#adopt()
    await this.#host.firstOrders
    while (!this.isDismissed) {
      const { order, report } = this.saved
      if (order.generation !== report.generation) {
        this.#failures = 0
        this.saved.token = ''
        this.#setState('placed', '', {
          generation: order.generation,
          restarts: 0,
          restartFor: undefined,
          keysFault: undefined,
          job: undefined,
        })
      }
      this.#job.review()
      const idle = reasonNotToStart(this.saved, this.#host)
      if (idle) {
        this.#failures = 0
        this.saved.token = ''
        this.#setState(idle[0], [idle[1], this.#forced].filter(Boolean).join(' · '))
        await this.#wakeups.next()
      } else await this.#attempt(workingOrder(this.saved))
    }
    this.#ports.close()
    this.file.remove()
    onEnd()
  }

  async #adopt(): Promise<void> {
    const { started, ports } = this.saved
    for (const port of Object.values(ports)) await this.#ports.reserve(port)
    const checks = checkMarkerOf(this.#folder)
    if (this.#host.survivors.has(checks)) await this.#machine.treeOf(undefined, checks).end()
    if (started) {
      this.log.begin()
      if (this.#machine.proc.isAlive(started.id)) this.#tell(`adopted pid ${started.id.pid}`)
      if (wasCutOff(started)) started.stop ??= { why: 'its agent was away beyond the TTL of its slot' }
      await this.#watch(started)
    }
    // An earlier agent may have died between starting a process and saving its pid.
    if (this.#host.survivors.has(this.#folder)) await this.#machine.treeOf(undefined, this.#folder).end()
  }

  /** Whether an attempt that began with this order should continue. */
  #isCurrent({ generation, hasSlots }: Order): boolean {
    const { order } = this.saved
    return order.generation === generation && order.hasSlots === hasSlots && !reasonNotToStart(this.saved, this.#host)
  }

  #hasOtherKeys({ program }: Order): boolean {
    return !isDeepStrictEqual(program, workingOrder(this.saved).program)
  }

  /** One start, the life of its process, and the backoff after it. */
  async #attempt(order: Order): Promise<void> {
    try {
      const prepared = await prepare({
        host: this.#host,
        order,
        folder: this.#folder,
        saved: this.saved,
        ports: this.#ports,
        setState: (state, reason) => this.#setState(state, reason),
        whileWanted: (work) => this.#wakeups.while(() => this.#isCurrent(order), work),
      })
      const launch = await this.#awaitMayStart(prepared)
      const files = await this.#proxy?.starting()
      await this.#job.starting(() => this.file.save())
      const child = await this.#machine.spawn(this.#host, launch, this.log)
      const { id, parent, relay } = child
      const { stopSignal } = launch.order.program
      const started = { id, parent, relay, launch, files, stopSignal, wallMs: this.#machine.wallMs() }
      this.saved.started = started
      this.#forced = ''
      this.#setState('launching', '', {
        pid: id.pid,
        version: versionOf(launch.order.program),
        addresses: addressesOf(this.#host, launch.ports),
      })
      this.#host.tell(`${order.path}: started pid ${id.pid}`)
      await this.#watch(started, child)
    } catch (error) {
      const reason = this.#host.secrets.hide(order.path, reasonOf(error))
      await this.#closeProxy(reason)
      if (!this.#isCurrent(order) || this.#hasOtherKeys(order)) return
      this.#failures++
      if (this.saved.report.reason !== reason) this.#tell(reason)
      this.#job.couldNotStart(reason)
      this.#setState('failed', reason, order.isJob ? {} : undefined)
    }
    if (this.#failures === 0) return
    const { monotonicMs } = this.#machine
    const until = monotonicMs() + Math.min(limits.backoffMsMax, limits.backoffFirstMs * 2 ** (this.#failures - 1))
    while (this.#isCurrent(order) && !this.#hasOtherKeys(order) && monotonicMs() < until)
      await this.#wakeups.next(until - monotonicMs())
  }

  /** Waits until a program without the SDK may start: its files are written, and it has a slot if it needs one. */
  async #awaitMayStart(launch: Launch): Promise<Launch> {
    const proxy = this.#openProxy(launch)
    for (; this.#isCurrent(launch.order); await this.#wakeups.next()) {
      if (!proxy || proxy.state === 'wanted') return proxy?.launch ?? launch
      if (proxy.state === 'joining' && this.#hasOtherKeys(launch.order)) break
      proxy.followKeys()
      if (proxy.state === 'failed' || proxy.state === 'over') throw new Error(proxy.reason || 'it lost its slot')
      if (proxy.state === 'standby' && launch.order.hasSlots) this.#setState('running', 'it starts when it gets a slot')
      else if (proxy.reason) this.#setState('failed', proxy.reason)
      else if (this.#failures === 0) this.#setState('launching', 'waits for its configs')
    }
    throw new Error('stopped before it started')
  }

  #openProxy(launch: Launch): ProxySession | undefined {
    if (!needsProxy(launch.order.program)) return undefined
    this.#proxy = new ProxySession({
      host: this.#host,
      launch,
      saved: this.saved,
      running: () => this.running,
      save: (more) => {
        const { report } = this.saved
        if (!more) void this.file.save()
        else if (Object.entries(more).some(([key, value]) => report[key as keyof Report] !== value))
          this.#setState(report.state, report.reason, more)
      },
      changed: () => this.#wakeups.wake(),
    })
    return this.#proxy
  }

  async #closeProxy(reason: string): Promise<void> {
    await this.#proxy?.close(reason)
    this.#proxy = undefined
  }

  /** Resolves when the process and all that it started are gone. Without `child` it is adopted. */
  async #watch(started: Started, child?: Child): Promise<void> {
    const running: Running = new Running({
      machine: this.#machine,
      started,
      child,
      stopMs: () => this.saved.order.stopMs,
      changed: () => {
        const why = started.stop?.why ?? running.exit?.reason
        if (running.delay) this.#setState('stopping', `${why} · ${running.delay}`)
        void this.file.save()
      },
    })
    this.running = running
    void running.ended.then(() => this.#wakeups.wake())
    this.#keepSlot(running)
    await Promise.race([this.#host.firstOrders, running.ended])
    this.#keepSlot(running)
    while (!running.exit) {
      await this.#recognise(running)
      const stop = reasonToStop(this.saved, this.#host, running, this.#proxy) ?? this.#job.reasonToStop(running.ageMs)
      if (running.exit || stop) {
        if (stop && !running.exit) await this.#stop(running, stop)
        break
      }
      await this.#keepProxy(running)
      await this.#upWatch.check(running, this.#proxy)
      await this.#wakeups.next(this.saved.report.state === 'running' ? this.#job.leftMs(running.ageMs) : limits.pollMs)
    }
    this.#upWatch.stop()
    await running.gone
    await this.#recognise(running)
    if ((running.exit?.ageMs ?? 0) >= limits.steadyMs && !started.stop?.isFault) this.#failures = 0
    const exit = running.exit ?? { reason: '' }
    this.running = undefined
    this.#forced = running.forced
    await Promise.all([this.log.end(started), this.#closeProxy(exit.reason)])
    this.#ended(started, exit)
  }

  /** Resumes the slot of an adopted program without the SDK early: the slot must be confirmed within its TTL. */
  #keepSlot({ started, exit }: Running): void {
    if (this.#proxy) this.#proxy.guard()
    else if (!exit && needsProxy(started.launch.order.program) && slotOfEarlierAgent(this.saved, this.#host))
      this.#openProxy(started.launch)
  }

  /** Keeps the proxy session (the agent's, for a program without the SDK) open. If it fails, the program runs on. */
  async #keepProxy({ started }: Running): Promise<void> {
    if (this.#proxy?.state === 'failed') {
      this.#setState('running', this.#proxy.reason)
      await this.#closeProxy(this.#proxy.reason)
      await this.#wakeups.next(limits.steadyMs)
    }
    const next = needsProxy(started.launch.order.program)
      ? undefined
      : withNewKeys(started.launch, workingOrder(this.saved))
    // Take the changed `deploy` settings. Not with slots: a new proxy session would stop a program that has no slot.
    if (next && !this.saved.session && !next.order.hasSlots && !lacksOwnFolder(started.launch, next))
      started.launch = next
    // A second session would take the instance from a program that has the SDK after all.
    if (!this.#proxy && hasJoinedItself(this.saved, this.#host)) return
    if (!this.#proxy) this.#openProxy(started.launch)
    this.#proxy?.followKeys()
    const { state, reason, revision } = this.saved.report
    if (!this.#proxy && revision !== undefined)
      this.#setState(state, reason, { revision: undefined, keysFault: undefined })
  }

  /** Records the instance's current session, if it belongs to this process or to its proxy session. */
  async #recognise({ pid, started, tree }: Running): Promise<void> {
    const { holder } = this.saved.order
    const { hostname, pid: agentPid } = this.#machine
    if (!holder || holder.session === this.saved.session || holder.machine !== hostname()) return
    if (holder.pid !== pid && holder.pid !== agentPid && !(await tree.find()).includes(holder.pid)) return
    this.saved.session = holder.session
    started.hasSdk = holder.pid !== agentPid
    if (started.hasSdk) noteJoined(this.saved, started.launch.order.program)
    this.#setState(this.saved.report.state, this.saved.report.reason, {})
  }

  /** Drains the process, then sends the stop signal, and SIGKILL after the stop timeout. */
  async #stop(running: Running, stop: Stop): Promise<void> {
    const { session, order, report } = this.saved
    const { why, isFault } = stop
    running.started.stop = stop
    // No drain after a fault or a stop signal, or if the session's process is gone, or if a proxied program is not up.
    const mayDrain =
      session &&
      !isFault &&
      running.started.signalledWallMs === undefined &&
      this.#machine.proc.exists(order.holder?.pid ?? 0) &&
      (!this.#proxy || report.state === 'running')
    this.#setState('stopping', why)
    this.#tell(`stops: ${why}`)
    if (stop.wantsStack && !running.started.stack) {
      running.started.stack = await this.#host.stack(order.path)
      if (running.started.stack.error) this.#tell(`no stack: ${running.started.stack.error}`)
    }
    if (mayDrain) {
      const over = new AbortController()
      const isDraining = (): boolean =>
        !running.exit && this.saved.order.want !== 'kill' && this.#proxy?.state !== 'over'
      await this.#wakeups
        .while(isDraining, this.#host.drain({ path: order.path, session, why }, over.signal))
        .catch(() => {})
      over.abort()
    }
    await running.terminate()
  }

  #ended(started: Started, exit: NonNullable<Running['exit']>): void {
    const [{ stop }, { isJob, generation }] = [started, started.launch.order]
    this.#job.ended(exit, stop)
    const { session, report } = this.saved
    const isDone = isJob && !stop && exit.code === 0
    const wasAsked = stop !== undefined && !stop.isFault
    const reason = [stop?.why ?? exit.reason, this.#forced].filter(Boolean).join(' · ').slice(0, limits.reasonChars)
    const gone = {
      pid: 0,
      restartFor: undefined,
      probeFault: undefined,
      ...(session && { ended: { session, wasAsked: wasAsked || isDone, reason } }),
    }
    const last = { wallMs: exit.wallMs ?? this.#machine.wallMs(), reason, ageMs: exit.ageMs ?? 0 }
    const exits = [...report.exits, last].slice(-limits.reportedExitsMax)
    keepExit(this.#host, started, this.log, { ...last, planned: isDone || (wasAsked && !stop.wantsStack) })
    this.saved.started = this.saved.session = undefined
    this.#failures = wasAsked ? 0 : this.#failures + 1
    this.#tell(exit.reason)
    if (this.#forced && !exit.reason.startsWith('killed for')) this.#tell(this.#forced)
    if (isDone) this.saved.done = generation
    // A stop after a steady run resets `restarts`. Otherwise the keepers would link the next start to the last crash.
    const wasStable = !isJob && last.ageMs >= limits.steadyMs
    const stopped = { ...gone, ...(stop?.wantsStack && { exits }), ...(wasStable && { restarts: 0 }) }
    if (wasAsked) this.#setState('stopping', reason, stopped)
    else if (isDone) this.#setState('done', '', { ...gone, exits })
    else this.#setState('backoff', reason, { ...gone, exits, restarts: report.restarts + 1 })
  }

  /** Updates the instance's report, saves it and sends it, unless nothing has changed. */
  #setState(state: RunState, why = '', more?: Partial<Report>): void {
    const { report, token, session } = this.saved
    const credential = token && createHash('sha256').update(token).digest('hex')
    const reason = this.#host.secrets.hide(report.path, why).slice(0, limits.reasonChars)
    if (!more && state === report.state && reason === report.reason && credential === report.credential) return
    this.saved.report = {
      ...report,
      ...more,
      state,
      reason,
      credential,
      hasJoined: session !== undefined,
      sinceWallMs: state === report.state ? report.sinceWallMs : this.#machine.wallMs(),
    }
    void this.file.save()
    void this.#host.report()
  }

  #tell(text: string): void {
    const line = this.#host.secrets.hide(this.saved.order.path, text)
    this.log.note(line)
    this.#host.tell(`${this.saved.order.path}: ${line}`)
  }
}

import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { reasonOf } from './errors.js'
import { keepExit } from './exits.js'
import type { Host } from './host.js'
import { Job } from './job.js'
import { claimSharedFolders, keyOf, noteJoined } from './last-good.js'
import { addressesOf, type Launch, needsProxy, versionOf } from './launch.js'
import { limits } from './limits.js'
import type { Child, Machine, ProgramLog, SavedFile } from './machine.js'
import { lacksOwnFolder, withNewKeys, workingOrder } from './new-keys.js'
import { Ports } from './ports.js'
import { prepare } from './prepare.js'
import type { Order, Report, RunState } from './protocol.js'
import { ProxySession } from './proxy.js'
import { checkMarkerOf } from './rendered.js'
import { Running, type Started, type Stop } from './running.js'
import { slotOfEarlierAgent, wasCutOff } from './slot-guard.js'
import { folderOf, type Saved } from './state-file.js'
import { reasonToRest, reasonToStop } from './stops.js'
import { hasJoinedItself, UpWatch } from './up.js'
import { Wakeups } from './wakeups.js'

/** Keeps one name as its order says. One loop starts, watches and stops its processes, so there are never two. */
export class Supervisor {
  readonly saved: Saved
  readonly file: SavedFile
  readonly log: ProgramLog
  running: Running | undefined
  /** The keepers have no order for the name on this host. */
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
  /** What its last stop had to kill. */
  #forced = ''

  constructor(host: Host, saved: Saved) {
    this.#host = host
    this.#machine = host.machine
    this.#wakeups = new Wakeups(host.machine)
    this.saved = saved
    this.#job = new Job(saved, host.machine)
    this.#upWatch = new UpWatch({ host, saved, say: (...said) => this.#say(...said), changed: () => this.wake() })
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

  /** Something of the host has changed. */
  wake(): void {
    this.#wakeups.wake()
  }

  /** Called every `limits.lookMs`. */
  look(): void {
    const { running } = this
    if (!running) return
    // The log of a process without a parent is rotated by the agent.
    if (!running.look() && running.started.parent) return
    void this.log.tend(running, this.saved.order.program.logs).then((isChanged) => void (isChanged && this.file.save()))
  }

  dismiss(want: 'stop' | 'leave'): void {
    const { holder: _, ...order } = this.saved.order
    this.follow({ ...order, want, why: 'it is no longer placed on this host' })
    this.isDismissed = true
  }

  /** `keeper agent stop` and `start`. */
  setStoppedHere(isStopped: boolean): void {
    this.saved.isStoppedHere = isStopped
    void this.file.save()
    this.#wakeups.wake()
  }

  /** Calls `onEnd` when the name is dismissed and its process is gone. */
  async run(onEnd: () => void): Promise<void> {
    await this.#adopt()
    await this.#host.informed
    while (!this.isDismissed) {
      const { order, report } = this.saved
      if (order.generation !== report.generation) {
        this.#failures = 0
        this.saved.token = ''
        this.#say('placed', '', {
          generation: order.generation,
          restarts: 0,
          restartFor: undefined,
          keysFault: undefined,
          job: undefined,
        })
      }
      this.#job.review()
      const rest = reasonToRest(this.saved, this.#host)
      if (rest) {
        this.#failures = 0
        this.saved.token = ''
        this.#say(rest[0], [rest[1], this.#forced].filter(Boolean).join(' · '))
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

  #holds({ generation, hasSlots }: Order): boolean {
    const { order } = this.saved
    return order.generation === generation && order.hasSlots === hasSlots && !reasonToRest(this.saved, this.#host)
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
        say: (state, reason) => this.#say(state, reason),
        whileWanted: (work) => this.#wakeups.while(() => this.#holds(order), work),
      })
      const launch = await this.#awaitTurn(prepared)
      const files = await this.#proxy?.starting()
      await this.#job.starting(() => this.file.save())
      const child = await this.#machine.spawn(this.#host, launch, this.log)
      const { id, parent, relay } = child
      const { stopSignal } = launch.order.program
      const started = { id, parent, relay, launch, files, stopSignal, wallMs: this.#machine.wallMs() }
      this.saved.started = started
      this.#forced = ''
      this.#say('launching', '', {
        pid: id.pid,
        version: versionOf(launch.order.program),
        addresses: addressesOf(this.#host, launch.ports),
      })
      this.#host.tell(`${order.path}: started pid ${id.pid}`)
      await this.#watch(started, child)
    } catch (error) {
      const reason = this.#host.secrets.hide(order.path, reasonOf(error))
      await this.#closeProxy(reason)
      if (!this.#holds(order) || this.#hasOtherKeys(order)) return
      this.#failures++
      if (this.saved.report.reason !== reason) this.#tell(reason)
      this.#job.couldNotStart(reason)
      this.#say('failed', reason, order.isJob ? {} : undefined)
    }
    if (this.#failures === 0) return
    const { monotonicMs } = this.#machine
    const until = monotonicMs() + Math.min(limits.backoffMsMax, limits.backoffFirstMs * 2 ** (this.#failures - 1))
    while (this.#holds(order) && !this.#hasOtherKeys(order) && monotonicMs() < until)
      await this.#wakeups.next(until - monotonicMs())
  }

  /** A program without the SDK starts when its files are written and, in a role with slots, when it has one. */
  async #awaitTurn(launch: Launch): Promise<Launch> {
    const proxy = this.#openProxy(launch)
    for (; this.#holds(launch.order); await this.#wakeups.next()) {
      if (!proxy || proxy.state === 'wanted') return proxy?.launch ?? launch
      if (proxy.state === 'joining' && this.#hasOtherKeys(launch.order)) break
      proxy.followKeys()
      if (proxy.state === 'failed' || proxy.state === 'over') throw new Error(proxy.reason || 'it lost its slot')
      if (proxy.state === 'standby' && launch.order.hasSlots) this.#say('running', 'it starts when it gets a slot')
      else if (proxy.reason) this.#say('failed', proxy.reason)
      else if (this.#failures === 0) this.#say('launching', 'waits for its configs')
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
          this.#say(report.state, report.reason, more)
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
        if (running.delay) this.#say('stopping', `${why} · ${running.delay}`)
        void this.file.save()
      },
    })
    this.running = running
    void running.ended.then(() => this.#wakeups.wake())
    this.#keepSlot(running)
    await Promise.race([this.#host.informed, running.ended])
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
      await this.#wakeups.next(this.saved.report.state === 'running' ? this.#job.leftMs(running.ageMs) : limits.lookMs)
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

  /** The slot of an adopted program without the SDK must be confirmed before its TTL ends. */
  #keepSlot({ started, exit }: Running): void {
    if (this.#proxy) this.#proxy.guard()
    else if (!exit && needsProxy(started.launch.order.program) && slotOfEarlierAgent(this.saved, this.#host))
      this.#openProxy(started.launch)
  }

  /** An adopted program runs on while its session cannot be opened. */
  async #keepProxy({ started }: Running): Promise<void> {
    if (this.#proxy?.state === 'failed') {
      this.#say('running', this.#proxy.reason)
      await this.#closeProxy(this.#proxy.reason)
      await this.#wakeups.next(limits.steadyMs)
    }
    const next = needsProxy(started.launch.order.program)
      ? undefined
      : withNewKeys(started.launch, workingOrder(this.saved))
    // A session for a program that runs without a slot would stop it.
    if (next && !this.saved.session && !next.order.hasSlots && !lacksOwnFolder(started.launch, next))
      started.launch = next
    // A second session would take the name from a program that has the SDK after all.
    if (!this.#proxy && hasJoinedItself(this.saved, this.#host)) return
    if (!this.#proxy) this.#openProxy(started.launch)
    this.#proxy?.followKeys()
    const { state, reason, revision } = this.saved.report
    if (!this.#proxy && revision !== undefined) this.#say(state, reason, { revision: undefined, keysFault: undefined })
  }

  /** Notes the session of the name if it is that of this process. */
  async #recognise({ pid, started, tree }: Running): Promise<void> {
    const { holder } = this.saved.order
    const { hostname, pid: agentPid } = this.#machine
    if (!holder || holder.session === this.saved.session || holder.machine !== hostname()) return
    if (holder.pid !== pid && holder.pid !== agentPid && !(await tree.find()).includes(holder.pid)) return
    this.saved.session = holder.session
    started.hasSdk = holder.pid !== agentPid
    if (started.hasSdk) noteJoined(this.saved, started.launch.order.program)
    this.#say(this.saved.report.state, this.saved.report.reason, {})
  }

  /** Drain, the stop signal, SIGKILL. */
  async #stop(running: Running, stop: Stop): Promise<void> {
    const { session, order, report } = this.saved
    const { why, isFault } = stop
    running.started.stop = stop
    // The session of a program without the SDK cannot drain before the program is up, or after its agent has ended.
    const mayDrain =
      session &&
      !isFault &&
      running.started.signalledWallMs === undefined &&
      this.#machine.proc.exists(order.holder?.pid ?? 0) &&
      (!this.#proxy || report.state === 'running')
    this.#say('stopping', why)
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
    const exits = [...report.exits, last].slice(-limits.exitsKept)
    keepExit(this.#host, started, this.log, { ...last, planned: isDone || (wasAsked && !stop.wantsStack) })
    this.saved.started = this.saved.session = undefined
    this.#failures = wasAsked ? 0 : this.#failures + 1
    this.#tell(exit.reason)
    if (this.#forced && !exit.reason.startsWith('killed for')) this.#tell(this.#forced)
    if (isDone) this.saved.done = generation
    // The keepers would take the next process for the successor of the last crash.
    const isCured = !isJob && last.ageMs >= limits.steadyMs
    if (wasAsked)
      this.#say('stopping', reason, { ...gone, ...(stop.wantsStack && { exits }), ...(isCured && { restarts: 0 }) })
    else if (isDone) this.#say('done', '', { ...gone, exits })
    else this.#say('backoff', reason, { ...gone, exits, restarts: report.restarts + 1 })
  }

  #say(state: RunState, why = '', more?: Partial<Report>): void {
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

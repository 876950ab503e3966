import { reasonOf } from '../errors.js'
import { checkMarkerOf, verifyMarkerOf } from '../files/rendered.js'
import type { Host } from '../host.js'
import { Init } from '../launch/init.js'
import { addressesOf, versionOf } from '../launch/launch.js'
import type { Child } from '../launch/parent.js'
import { Ports } from '../launch/ports.js'
import { prepare } from '../launch/prepare.js'
import type { ProgramLog } from '../logs/log.js'
import type { SavedFile } from '../machine.js'
import type { Order } from '../protocol.js'
import { OTHER } from '../protocol.js'
import { InstanceProxy } from '../proxy/instance-proxy.js'
import { workingOrder } from '../proxy/new-keys.js'
import { wasCutOff } from '../proxy/slot-guard.js'
import { keyOf } from '../state/last-good.js'
import type { Launch, Saved, Started } from '../state/saved-state.js'
import { Backoff } from './backoff.js'
import { Instance } from './instance.js'
import { Job } from './job.js'
import { ProcessWatch } from './process-watch.js'
import type { Running } from './running.js'
import { reasonNotToStart } from './stops.js'

/** Runs one instance by its order (desired state). One loop starts, watches and stops processes, so never two run. */
export class Supervisor {
  readonly saved: Saved
  readonly file: SavedFile
  readonly log: ProgramLog
  /** True if the keepers have no order for the instance on this host. */
  isDismissed = false
  readonly #host: Host
  readonly #instance: Instance
  readonly #ports = new Ports()
  readonly #backoff = new Backoff()
  readonly #job: Job
  readonly #init: Init
  readonly #proxy: InstanceProxy
  readonly #watch: ProcessWatch
  /** The newest start that is past the last check for a stop. It never rejects. */
  #starting: Promise<unknown> | undefined

  constructor(host: Host, saved: Saved) {
    this.#host = host
    this.#instance = new Instance(host, saved)
    this.saved = saved
    this.file = this.#instance.file
    this.log = this.#instance.log
    this.#job = new Job(saved, host.machine)
    this.#init = new Init(this.#instance)
    this.#proxy = new InstanceProxy(this.#instance)
    this.#watch = new ProcessWatch(this.#instance, this.#proxy, this.#job, this.#backoff)
  }

  get running(): Running | undefined {
    return this.#instance.running
  }

  /** Resolves when the process and its descendants are gone. A process that is being started counts too. */
  async untilGone(): Promise<void> {
    await this.#starting
    await this.running?.gone
  }

  /** Takes a new order. */
  follow(order: Order): void {
    this.isDismissed = false
    const { started } = this.saved
    if (started && keyOf(order.program) === keyOf(started.launch.order.program))
      started.stopSignal = order.program.stopSignal
    this.saved.order = order
    void this.file.save()
    this.wake()
  }

  /** Makes the loop check its state again, because something on the host has changed. */
  wake(): void {
    this.#instance.wakeups.wake()
  }

  /** Checks whether the process has exited, and tends its log. The agent calls it every `limits.pollMs`. */
  poll(): void {
    const { running } = this
    // The log is tended only on full checks.
    if (!running?.poll()) return
    void this.log.tend(running, this.saved.order.program.logs).then((isChanged) => {
      if (isChanged) void this.file.save()
    })
  }

  /** Ends the loop once the process is gone. `stop` stops the process, and `leave` lets it run until it exits. */
  dismiss(want: 'stop' | 'leave'): void {
    const { holder: _, ...order } = this.saved.order
    this.follow({ ...order, want, why: 'it is no longer placed on this host', cause: OTHER })
    this.isDismissed = true
  }

  /** Serves `keeper agent stop`, `keeper agent start` and `keeper start`. Resolves when the change is saved. */
  setStoppedHere(isStopped: boolean): Promise<void> {
    this.saved.isStoppedHere = isStopped
    this.wake()
    return this.file.save()
  }

  /** Runs the loop. Calls `onEnd` when the instance is dismissed, and its process is gone. */
  async run(onEnd: () => void): Promise<void> {
    await this.#adopt()
    await this.#host.firstOrders
    await this.#followOrders()
    this.#ports.close()
    this.#instance.releaseFiles()
    this.file.remove()
    onEnd()
  }

  async #followOrders(): Promise<void> {
    while (!this.isDismissed) {
      const { order, report } = this.saved
      if (order.generation !== report.generation) this.#beginGeneration(order.generation)
      this.#job.review()
      this.#instance.releaseFiles(workingOrder(this.saved))
      const idle = reasonNotToStart(this.saved, this.#host)
      if (idle) {
        const { state, reason, cause } = idle
        this.#forgetAttempts()
        this.#instance.setState(state, { reason: [reason, this.#watch.forced].filter(Boolean).join(' · '), cause })
        await this.#instance.wakeups.next()
      } else await this.#attempt(workingOrder(this.saved))
    }
  }

  /** Watches the process that an earlier agent has left, until it is gone. Kills its other leftovers. */
  async #adopt(): Promise<void> {
    const { machine, survivors } = this.#host
    const { folder } = this.#instance
    const { started, ports } = this.saved
    for (const port of Object.values(ports)) await this.#ports.reserve(port)
    for (const marker of [checkMarkerOf(folder), verifyMarkerOf(folder)])
      if (survivors.has(marker)) await machine.treeOf(undefined, marker).end()
    await this.#init.adopt().catch((error: unknown) => this.#recordFailedStart(this.saved.order, reasonOf(error)))
    if (started) {
      this.log.begin()
      if (machine.proc.isAlive(started.id)) this.#instance.tell(`adopted pid ${started.id.pid}`)
      if (wasCutOff(started))
        started.stop ??= { why: 'its agent was away beyond the TTL of its slot', cause: { kind: 'slot-lost' } }
      await this.#watch.untilGone(started)
    }
    // An earlier agent may have died between starting a process and saving its pid.
    if (survivors.has(folder)) await machine.treeOf(undefined, folder).end()
  }

  #beginGeneration(generation: number): void {
    this.#forgetAttempts()
    this.#instance.setState('placed', '', {
      generation,
      restarts: 0,
      restartFor: undefined,
      keysFault: undefined,
      job: undefined,
    })
  }

  /** The next start has no backoff, and gets a new credential. */
  #forgetAttempts(): void {
    this.#backoff.reset()
    this.saved.token = ''
  }

  /** One start, the life of its process, and the backoff after it. */
  async #attempt(order: Order): Promise<void> {
    const host = this.#host
    const instance = this.#instance
    const isUnchanged = (): boolean => instance.isCurrent(order) && !instance.hasOtherKeys(order)
    try {
      const prepared = await prepare(instance, order, this.#ports)
      // Before any file is rendered, because `init` may need an empty data folder.
      await this.#init.runIfDue(prepared)
      const launch = await this.#proxy.awaitMayStart(prepared, this.#backoff.hasFailed)
      const starting = this.#start(launch)
      this.#starting = starting.catch(() => {})
      await (await starting).watched
    } catch (error) {
      const reason = host.secrets.hide(order.path, reasonOf(error))
      await this.#proxy.close(reason)
      if (!isUnchanged()) return
      this.#recordFailedStart(order, reason)
    }
    if (!this.#backoff.hasFailed) return
    const { monotonicMs } = host.machine
    const untilMs = monotonicMs() + this.#backoff.delayMs
    while (isUnchanged() && monotonicMs() < untilMs) await instance.wakeups.next(untilMs - monotonicMs())
  }

  /** Resolves when the process is `running`. `watched` resolves when it is gone and its end is recorded. */
  async #start(launch: Launch): Promise<{ readonly watched: Promise<void> }> {
    const files = await this.#proxy.session?.starting()
    await this.#job.starting(() => this.file.save())
    const child = await this.#host.machine.spawn(this.#host, launch, this.log)
    return { watched: this.#watch.untilGone(this.#recordStart(launch, child, files), child) }
  }

  /** Saves what the next agent needs to adopt the process, and reports its start. */
  #recordStart(launch: Launch, { id, parent, relay }: Child, files: Started['files']): Started {
    const { path, program, secrets } = launch.order
    const { machine } = this.#host
    const times = { wallMs: machine.wallMs(), monotonicMs: machine.monotonicMs() }
    const started = { id, parent, relay, launch, files, stopSignal: program.stopSignal, ...times }
    this.saved.started = started
    this.#instance.setState('launching', '', {
      pid: id.pid,
      version: versionOf(program),
      secretsVersion: secrets?.version,
      addresses: addressesOf(this.#host, launch.ports),
    })
    this.#host.tell(`${path}: started pid ${id.pid}`)
    return started
  }

  #recordFailedStart(order: Order, reason: string): void {
    this.#backoff.countFailure()
    if (this.saved.report.reason !== reason) this.#instance.tell(reason)
    this.#job.couldNotStart(reason)
    // A job has counted the attempt in its report, so that is sent even if the reason is the same.
    this.#instance.setState('failed', reason, order.isJob ? {} : undefined)
  }
}

import type { ConfigFiles } from '../files/config-files.js'
import { needsProxy } from '../launch/launch.js'
import { limits } from '../limits.js'
import type { Report } from '../protocol.js'
import { hasSameSecrets } from '../secrets/env-secrets.js'
import type { Launch, Stop } from '../state/saved-state.js'
import type { Instance } from '../supervise/instance.js'
import type { ProcessExit, Running } from '../supervise/running.js'
import { hasJoinedItself } from '../supervise/up.js'
import { lacksOwnFolder, withNewKeys, workingOrder } from './new-keys.js'
import { ProxySession } from './proxy.js'
import { slotOfEarlierAgent } from './slot-guard.js'

/** Opens and closes an instance's proxy session: the session that the agent keeps for a program without the SDK. */
export class InstanceProxy {
  readonly #instance: Instance
  #session: ProxySession | undefined
  /** The files of the current process, from a session that is closed. */
  #files: ConfigFiles | undefined

  constructor(instance: Instance) {
    this.#instance = instance
  }

  /** Undefined for a program with the SDK and no rendered files, and between attempts. */
  get session(): ProxySession | undefined {
    return this.#session
  }

  /**
   * Waits until a program without the SDK may start: its files are written, and it has a slot if it needs one.
   * Resolves with the launch to use. With `isRetry`, the report keeps the last failure meanwhile.
   */
  async awaitMayStart(launch: Launch, isRetry: boolean): Promise<Launch> {
    const instance = this.#instance
    this.#files = undefined
    const proxy = this.#open(launch)
    // A standby may wait for long, and must not start with a former secret.
    while (instance.isCurrent(launch.order) && hasSameSecrets(launch.order, instance.saved.order)) {
      if (!proxy || proxy.state === 'wanted') return proxy?.launch ?? launch
      if (proxy.state === 'joining' && instance.hasOtherKeys(launch.order)) break
      // The copy of the artefact belongs to the version for which this start was prepared.
      const { artefact, version } = workingOrder(instance.saved).program
      if (artefact && version !== launch.order.program.version) break
      proxy.followKeys()
      if (proxy.state === 'failed' || proxy.state === 'over') throw new Error(proxy.reason || 'it lost its slot')
      if (proxy.state === 'standby' && launch.order.hasSlots)
        instance.setState('running', 'it starts when it gets a slot')
      else if (proxy.reason) instance.setState('failed', proxy.reason)
      else if (!isRetry) instance.setState('launching', 'waits for its configs')
      await instance.wakeups.next()
    }
    throw new Error('stopped before it started')
  }

  /** Resumes the slot of an adopted program without the SDK early: the slot must be confirmed within its TTL. */
  keepSlot({ started, exit }: Running): void {
    const { saved, host } = this.#instance
    if (this.#session) this.#session.guard()
    else if (!exit && !started.hasSdk && needsProxy(started.launch.order) && slotOfEarlierAgent(saved, host))
      this.#open(started.launch)
  }

  /**
   * Ends the session of a slot's holder that has joined by itself, and asks the keepers to pass the slot on to it. The
   * program's own SDK then keeps the slot, and stops it in time.
   */
  async passSlotOn(running: Running): Promise<void> {
    const { session, order } = this.#instance.saved
    const epoch = this.#session?.slotEpoch
    if (!epoch || !session || !order.hasSlots || !running.started.hasSdk) return
    running.fencedAtMs = undefined
    this.#instance.amendReport({ slotHeir: { epoch, session } })
    await this.close('it has joined by itself')
  }

  /** Keeps the session of a running program open. If the session fails, the program runs on. */
  async keepOpen({ started }: Running): Promise<void> {
    const instance = this.#instance
    const { saved, host } = instance
    if (this.#session?.state === 'failed') {
      instance.setState(saved.report.state, this.#session.reason)
      await this.close(this.#session.reason)
      await instance.wakeups.next(limits.steadyMs)
    }
    if (!needsProxy(started.launch.order)) {
      const next = withNewKeys(started.launch, workingOrder(saved))
      // Take the changed `deploy` settings. Not with slots: a new proxy session would stop a program that has no slot.
      if (next && !saved.session && !next.order.hasSlots && !lacksOwnFolder(started.launch, next)) started.launch = next
    }
    if (started.hasSdk && saved.order.takesCompanion && !this.#session?.isCompanion) {
      await this.close('it has joined by itself')
      this.#open(started.launch, true)
    }
    // This session was replaced by another that has ended since, such as that of an earlier version with the SDK.
    if (this.#session?.isFenced && !started.hasSdk && !saved.order.holder && !saved.order.hasSlots) {
      await this.close('its name is free again')
      await instance.wakeups.next(limits.retryMs)
    }
    // A second session would take the instance from a program that has the SDK after all.
    if (!this.#session && hasJoinedItself(saved, host)) return
    if (!this.#session) this.#open(started.launch)
    this.#session?.followKeys()
    if (!this.#session && saved.report.revision !== undefined)
      instance.amendReport({ revision: undefined, keysFault: undefined })
  }

  /** Closes the session after the end of the process. */
  async ended(exit: ProcessExit, stop: Stop | undefined): Promise<void> {
    const files = this.#session?.files ?? this.#files
    if (!stop && exit.isSuccess && this.#instance.saved.order.isJob) await files?.completed()
    this.#session?.exited()
    await this.close(exit.reason)
  }

  async close(reason: string): Promise<void> {
    await this.#session?.close(reason)
    this.#files = this.#session?.files ?? this.#files
    this.#session = undefined
  }

  #open(launch: Launch, isCompanion = false): ProxySession | undefined {
    if (!isCompanion && !needsProxy(launch.order)) return undefined
    const instance = this.#instance
    this.#session = new ProxySession({
      isCompanion,
      files: this.#files,
      host: instance.host,
      tell: (text) => instance.tell(text),
      launch,
      saved: instance.saved,
      running: () => instance.running,
      save: (more) => {
        if (!more) void instance.file.save()
        else if (differsFrom(instance.saved.report, more)) instance.amendReport(more)
      },
      releaseFiles: (order) => instance.releaseFiles(order),
      changed: () => instance.wakeups.wake(),
    })
    return this.#session
  }
}

const differsFrom = (report: Report, more: Partial<Report>): boolean =>
  Object.entries(more).some(([key, value]) => report[key as keyof Report] !== value)

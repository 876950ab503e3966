import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { Keeper, type Life, silentLogger, type Task } from '@keeper/sdk'
import { codeOf, reasonOf } from '../errors.js'
import type { ConfigFiles } from '../files/config-files.js'
import { FileLocks } from '../files/locks.js'
import { claimFiles } from '../files/owners.js'
import type { ProgramFiles } from '../files/reader.js'
import { rulesOf, targetsOf } from '../files/rendered.js'
import {
  findPprof,
  identityOf,
  metricsTargetOf,
  mustAnswer,
  needsProxy,
  pprofUrl,
  upTargetOf,
} from '../launch/launch.js'
import { limits } from '../limits.js'
import { ListUpdates } from '../lists/list-updates.js'
import type { Order, Program } from '../protocol.js'
import { hasJoinedBefore, lastGoodFolder, noteJoined } from '../state/last-good.js'
import type { Launch } from '../state/saved-state.js'
import { goCapture } from './go-capture.js'
import { lacksOwnFolder, tryKeys, withNewKeys } from './new-keys.js'
import { Prober } from './probe.js'
import { filesOfProcess, type ProcessOptions } from './process-files.js'
import { scrape } from './scrape.js'
import { SLOT_LOSS, SlotGuard, slotOfEarlierAgent } from './slot-guard.js'

export interface ProxyOptions extends ProcessOptions {
  /** True if the program has joined by itself. The session then serves only its rendered files. */
  readonly isCompanion: boolean
  /** The files of this process, if an earlier session has delivered them. */
  readonly files: ConfigFiles | undefined
  /** As `Instance.releaseFiles`. */
  releaseFiles(order: Order): void
  changed(): void
}

/**
 * The session that an agent keeps on behalf of a program without the SDK, for its discovery, slot, configs and
 * telemetry.
 */
export class ProxySession {
  /** `wanted`: the program should run. `over`: it has drained or lost its slot, and should stop. */
  state: 'joining' | 'standby' | 'wanted' | 'over' | 'failed' = 'joining'
  /** Why it failed, or why the check refuses its first files. */
  reason = ''
  /** The parameters of the program's start, with the newest `deploy` settings that work (see new-keys.ts). */
  launch: Launch
  /** The epoch of the slot in which the program was started; 0 without a slot. */
  slotEpoch = 0
  files: ConfigFiles | undefined
  readonly #options: ProxyOptions
  readonly #closed = new AbortController()
  readonly #locks = new FileLocks()
  readonly #opened: Promise<void>
  readonly #guard: SlotGuard
  #keeper: Keeper | undefined
  #updates: ListUpdates | undefined
  #prober: Prober | undefined
  /** The current test of changed `deploy` settings. */
  #keysCheck: { readonly program: Program; readonly over: AbortController; hasEnded: boolean } | undefined
  #isUp = false
  /** The number of reload signals whose outcome is not reported yet. */
  #confirming = 0
  /** Settles the SDK's pending `start` hook: resolved when the program is up, rejected when the session closes. */
  #starting: { resolve(): void; reject(error: Error): void } | undefined

  constructor(options: ProxyOptions) {
    this.#options = options
    this.launch = options.launch
    this.files = options.files
    this.#guard = new SlotGuard(options.launch.marker, options.saved.started)
    this.#opened = this.#open().catch((error: unknown) => {
      this.reason = reasonOf(error)
      this.#setState('failed')
    })
  }

  /** Why the program is unhealthy; empty if it is not. */
  get probeFault(): string {
    return this.#prober?.fault ?? ''
  }

  get isCompanion(): boolean {
    return this.#options.isCompanion
  }

  get isDisconnected(): boolean {
    return this.#keeper?.status.state === 'away'
  }

  /** True if another session has replaced this one as the instance. */
  get isFenced(): boolean {
    return this.#keeper?.status.state === 'fenced'
  }

  /** Records that the program starts, and returns the files that it starts with. */
  starting(): Promise<ProgramFiles> | undefined {
    return this.files?.starting()
  }

  /** Renews the watchdog that stops the program when its slot expires, even if this agent has died by then. */
  guard(): void {
    this.#guard.renew(this.#options.running(), this.#keeper?.program.holding, this.state === 'over')
  }

  /** Makes the program discoverable. With `deploy.up` a probe must pass first, unless one `hasAnswered` just now. */
  up(hasAnswered = false): void {
    const keeper = this.#keeper
    if (!keeper || this.#prober) return
    const target = this.isCompanion ? undefined : upTargetOf(this.launch)
    if (!target) {
      this.#becomeUp()
      return
    }
    const report = (fault: string): void => {
      keeper.program.probed(fault)
      if (fault === '') this.#becomeUp()
      // An unhealthy adopted program still gets new files, because one may fix it.
      else this.files?.unhealthy()
      this.#options.changed()
    }
    this.#prober = new Prober(target, report)
    // An adopted program keeps its reported fault until a probe passes, or discovery would list it again.
    if (!hasAnswered && !this.#isUp) this.#prober.fault = this.#options.saved.report.reason
    if (hasAnswered) report('')
    else void this.#prober.ask()
  }

  /** The program has joined by itself, and is up. Its agent probes it without this session. */
  upByItself(): void {
    this.#stopProbing()
    this.#becomeUp()
  }

  #stopProbing(): void {
    this.#prober?.stop()
    this.#prober = undefined
  }

  /** Tests the newest `deploy` settings from the keepers, and adopts them if they work. */
  followKeys(): void {
    const { host, saved, running, save } = this.#options
    const [keeper, files, before, { order }] = [this.#keeper, this.files, this.launch, saved]
    if (!keeper || !files || this.state === 'joining' || this.state === 'failed') return
    const next = withNewKeys(before, order)
    // These settings are already being tested, or their test has ended.
    if (next && isDeepStrictEqual(this.#keysCheck?.program, order.program)) {
      if (this.#keysCheck?.hasEnded) save({ revision: order.revision })
      return
    }
    this.#keysCheck?.over.abort()
    this.#keysCheck = undefined
    const accept = (): void => {
      saved.refused = undefined
      this.#options.releaseFiles(order)
      void this.#locks.hold(saved.ownFiles)
      save({ keysFault: undefined, revision: saved.order.revision })
    }
    // There is nothing to test. An order of another generation restarts the process, so it is not accepted here.
    if (!next || !needsProxy(order)) {
      const { order: started } = before
      const withoutFiles = { ...before, order: { ...started, program: { ...started.program, render: {} } } }
      if (next && targetsOf(before).length > 0) this.#adoptLaunch(keeper, files, withoutFiles)
      if (order.generation === started.generation) accept()
      return
    }
    const keysCheck = { program: order.program, over: new AbortController(), hasEnded: false }
    this.#keysCheck = keysCheck
    const refuse = (reason: string): void => {
      keysCheck.hasEnded = true
      saved.refused = { generation: order.generation, program: order.program, kept: before.order.program }
      const keysFault = `r${order.revision} is refused: ${host.secrets.hide(order.path, reason)}`.slice(
        0,
        limits.reasonChars,
      )
      save({ keysFault, revision: saved.order.revision })
      this.#options.changed()
    }
    const rules = rulesOf(this.#options, next, this.#updatesOf(keeper).lists, () => Boolean(this.#prober?.fault))
    const { signal } = keysCheck.over
    const isUp = (): boolean => running() !== undefined && (!this.isCompanion || mustAnswer(saved.order))
    const claim = (): Promise<void> => claimFiles(host, saved, next, this.#locks)
    tryKeys({ keeper, files, rules, before, next, signal, refuse, isUp, claim }, () => {
      keysCheck.hasEnded = true
      if (!lacksOwnFolder(before, next)) this.#adoptLaunch(keeper, files, next)
      accept()
      this.#options.changed()
    }).catch(() => {})
  }

  /** As `ProgramLink.untilHidden`. */
  async untilHidden(signal: AbortSignal): Promise<void> {
    await this.#keeper?.program.untilHidden?.(signal)
  }

  /** Records that the program has ended, so that `close` waits for no caller. */
  exited(): void {
    this.#keeper?.program.exited?.()
  }

  async close(reason: string): Promise<void> {
    // A waiting `keeper apply` must see that the program died of the signal.
    if (this.#confirming > 0) await sleep(limits.failureShownMs)
    this.#closed.abort()
    this.#updates?.close()
    this.#keysCheck?.over.abort()
    this.#prober?.stop()
    this.#starting?.reject(new Error(reason))
    await Promise.all([this.#opened, this.#guard.close()])
    await this.#keeper?.leave(reason)
    await this.files?.idle()
    await this.#locks.close()
  }

  #adoptLaunch(keeper: Keeper, files: ConfigFiles, next: Launch): void {
    const { started } = this.#options.saved
    const isOtherProbe = next.order.program.up !== this.launch.order.program.up
    this.launch = next
    if (started) started.launch = next
    this.#options.save()
    this.#feed(keeper, files)
    if (!isOtherProbe) return
    this.#stopProbing()
    if (!next.order.program.up) keeper.program.probed(undefined)
  }

  #becomeUp(): void {
    this.#isUp = true
    this.files?.up()
    this.#updates?.up()
    this.#starting?.resolve()
  }

  #setState(state: ProxySession['state']): void {
    this.state = state
    this.slotEpoch ||= this.#keeper?.program.holding?.slot.epoch ?? 0
    if (state === 'over') this.guard()
    this.#options.changed()
  }

  async #open(): Promise<void> {
    const { host, launch, saved, running, tell } = this.#options
    const { endpoints, tls } = host.connection
    const { program } = launch.order
    const { isCompanion } = this
    const pprof = pprofUrl(launch)
    await claimFiles(host, saved, launch, this.#locks)
    // True if this session takes over the slot that the previous agent held for the running program.
    let isResumed = false
    const keeper = await Keeper.join({
      ...identityOf(host, launch),
      // A new `version` restarts nothing, so the settings of a running program may name one that it does not run.
      ...(running() && { version: saved.report.version }),
      endpoints,
      ...(tls && { tls: { ...(tls.ca && { ca: tls.ca }), ...(tls.serverName && { serverName: tls.serverName }) } }),
      token: launch.token,
      stateDir: lastGoodFolder(launch.marker, 'configs', program),
      lastGoodKey: saved.lastGoodKey,
      ...(!hasJoinedBefore(saved, program) && { joinTimeoutMs: Number.POSITIVE_INFINITY }),
      logger: {
        ...silentLogger,
        // The agent reports the rest itself, but cannot see that a drain began without confirmation.
        warn: (fields, line) => 'unconfirmed' in fields && tell(line.replace(/^keeper: /, '')),
      },
      signal: this.#closed.signal,
      program: {
        isCompanion,
        // With `restartFor`, the keepers may take the session of the earlier agent for the program's own.
        yields: () => running() !== undefined && saved.started?.restartFor === undefined,
        resume() {
          const slot = isCompanion ? undefined : slotOfEarlierAgent(saved, host)
          isResumed = slot !== undefined
          return slot
        },
        confirmed: () => this.guard(),
        usage() {
          const usage = running()?.usage
          return usage && { ...usage, lagMs: 0 }
        },
        ...(pprof && {
          profile: goCapture(host, async () => (await findPprof(this.launch)) ?? pprof),
        }),
      },
    })
    this.#keeper = keeper
    if (!isCompanion) keeper.metricsText((names) => scrape(metricsTargetOf(this.launch), names))
    if (isResumed) this.#run(keeper, true)
    await this.#awaitFiles(keeper)
    if (isCompanion) return this.#setState('wanted')
    noteJoined(saved, program)
    if (this.state === 'joining') this.#setState(isResumed ? 'wanted' : 'standby')
    if (!isResumed) this.#run(keeper, false)
  }

  /** Starts the SDK's lifecycle. A resumed session is already active, and gets no `start`. */
  #run(keeper: Keeper, isResumed: boolean): void {
    const { launch, running } = this.#options
    const life: Life<Task> = {
      start: ({ signal, progress }) => {
        // Fake progress defeats the SDK's timeout. The supervisor has its own, and none for an adopted program.
        let ticks = 1
        const timer = setInterval(() => progress(1 - 1 / ticks++), limits.pollMs)
        return new Promise<void>((resolve, reject) => {
          this.#closed.signal.throwIfAborted()
          this.#starting = { resolve, reject }
          if (this.#isUp) resolve()
          signal.addEventListener('abort', () => {
            // E_FENCED means that the program has the SDK after all and has joined by itself. It keeps running.
            if (codeOf(signal.reason) !== 'E_FENCED') this.#setState('over')
            // Resolves, because the program may be running and then needs `stop`.
            resolve()
          })
          this.#setState('wanted')
        }).finally(() => clearInterval(timer))
      },
      drain: () => running() && sleep(limits.lastRequestsMs),
      stop: ({ signal }) => {
        // Only a resumed session needs this. Any other becomes `over` when the signal of its `start` aborts.
        if (isResumed) this.#setState('over')
        return this.#awaitEnd(signal)
      },
    }
    // Without `needsSlot` the program would start alone while the keepers are down.
    if (launch.order.hasSlots) keeper.run({ ...life, needsSlot: true })
    else keeper.run(life)
  }

  /** Keeps the slot until the supervisor closes this session. Kills the program before a successor may start. */
  async #awaitEnd(overdue: AbortSignal): Promise<void> {
    const kill = (): void => {
      // A closed session has no process any more: it has ended, or holds the slot by its own session.
      if (codeOf(overdue.reason) === 'E_SLOT_LOST' && !this.#closed.signal.aborted)
        this.#options.running()?.kill(SLOT_LOSS.what, SLOT_LOSS.cause)
    }
    kill()
    overdue.addEventListener('abort', kill)
    if (!this.#closed.signal.aborted) await once(this.#closed.signal, 'abort')
  }

  /** Resolves when the first files are written, however long the keepers are unreachable. */
  async #awaitFiles(keeper: Keeper): Promise<void> {
    let wake = (): void => {}
    // A program that has its own session runs already. So does an adopted one, which gets no files in an outage.
    const keepsFiles = this.#options.running() !== undefined && keeper.status.state !== 'live'
    let isReady = this.isCompanion || this.files !== undefined || keepsFiles
    this.files ??= await filesOfProcess(this.#options, keeper.program.memory, () => {
      isReady = true
      wake()
    })
    if (this.#isUp) this.files.up()
    const feed = this.#feed(keeper, this.files)
    for (let failingMs = 0; !isReady;) {
      await new Promise<void>((resolve) => {
        wake = resolve
        setTimeout(resolve, limits.pollMs)
      })
      this.#closed.signal.throwIfAborted()
      const { trouble } = feed
      failingMs = trouble ? failingMs + limits.pollMs : 0
      // The session stays for a while, so that the ledger shows a refusal and the next value arrives at once.
      const graceMs = { E_REJECTED: limits.backoffMsMax, E_NOT_FOUND: limits.steadyMs }[codeOf(trouble)] ?? 0
      if (failingMs > graceMs && !isReady) throw trouble
      this.reason = codeOf(trouble) === 'E_REJECTED' ? reasonOf(trouble) : ''
      this.#options.changed()
    }
  }

  #feed(keeper: Keeper, files: ConfigFiles): ReturnType<Keeper['program']['feed']> {
    const updates = this.#updatesOf(keeper)
    const rules = rulesOf(this.#options, this.launch, updates.lists, () => Boolean(this.#prober?.fault))
    const confirm: typeof rules.confirm = async (...args) => {
      this.#confirming++
      try {
        await rules.confirm(...args)
      } catch (error) {
        // A program that is being stopped has not died of the signal. The next process's session sends the ack.
        if (this.#options.saved.report.state === 'stopping') await new Promise(() => {})
        throw error
      } finally {
        setTimeout(() => this.#confirming--, limits.failureShownMs)
      }
    }
    const parts = targetsOf(this.launch)
    const names = parts.map(({ name }) => name)
    return keeper.program.feed(names, { ...updates.around(files.readerFor({ ...rules, confirm })), parts })
  }

  #updatesOf(keeper: Keeper): ListUpdates {
    const { tell, running } = this.#options
    this.#updates ??= new ListUpdates({ link: keeper.program, tell, isRunning: () => running() !== undefined })
    return this.#updates
  }
}

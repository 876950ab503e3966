import type { ProgramFiles } from './config-files.js'
import type { Launch } from './launch.js'
import { limits } from './limits.js'
import type { Child, Machine, ProcessTree } from './machine.js'
import type { Ending } from './parent.js'
import type { ProcessId } from './proc.js'
import type { Stack } from './protocol.js'

/** Why a process is stopped. A fault counts as an exit, and a backoff follows. */
export interface Stop {
  readonly why: string
  readonly isFault?: boolean
  /** It is restarted because it is unhealthy. */
  readonly wantsStack?: boolean | undefined
}

/** What an agent must remember of a process to adopt it. */
export interface Started {
  readonly id: ProcessId
  /** Absent if an agent before 0.6.0 started it. */
  readonly parent?: ProcessId | undefined
  relay?: ProcessId | undefined
  launch: Launch
  readonly wallMs: number
  files?: ProgramFiles | undefined
  /** The newest `deploy.stopSignal` of its version. */
  stopSignal?: string | undefined
  /** It has had a session of its own. */
  hasSdk?: boolean
  stop?: Stop
  /** Taken before its stop. */
  stack?: Stack
  /** When its `stop` time began. Many programs end at once on a second signal, so the next agent sends none. */
  signalledWallMs?: number
  /** What the main process left behind has got the signal, too. */
  isRestSignalled?: boolean
}

export interface RunningOptions {
  readonly machine: Machine
  readonly started: Started
  /** Without it the process is adopted. */
  readonly child?: Child | undefined
  stopMs(): number
  /** `started` or `delay` has changed. */
  changed(): void
}

const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`

/** One process and all that it starts, from its start or adoption to its end. */
export class Running {
  readonly started: Started
  readonly tree: ProcessTree
  /** Resolves when the main process has ended. */
  readonly ended: Promise<void>
  /** Resolves when all that it started is gone, too. */
  readonly gone: Promise<void>
  usage = { cores: 0, rssBytes: 0 }
  /** Set once the main process has ended. */
  exit:
    | {
        readonly code?: number
        readonly reason: string
        readonly ageMs?: number
        readonly wallMs?: number
        readonly isUnknown?: true
      }
    | undefined
  /** What keeps the tree from being gone, for people. */
  delay = ''
  /** What had to be killed after the `stop` time, for people. */
  forced = ''
  /** Its age when it was first seen with a session. */
  joinedAtMs: number | undefined
  /** The time in which it could not come up, because the keepers were away. */
  excusedMs = 0
  #excusedAtMs: number | undefined
  readonly #options: RunningOptions
  readonly #machine: Machine
  readonly #beganMs: number
  /** Its parent tells of its end. Otherwise only a look finds that. */
  #isTold: boolean
  #measured: { readonly cpuSeconds?: number; readonly atMs: number }
  #measuring: Promise<void> | undefined
  #isGone = false
  #looks = 0
  #missedAtMs: number | undefined
  #peakBytes = 0
  #killedFor: string | undefined
  /** Set when the `stop` time is over. */
  #ignored: string | undefined
  #cancelDeadline: (() => void) | undefined
  #tellEnded: () => void = () => {}

  constructor(options: RunningOptions) {
    const { machine, started, child } = options
    this.#options = options
    this.#machine = machine
    this.started = started
    this.tree = machine.treeOf(started.id, started.launch.marker)
    this.#isTold = child !== undefined || (started.parent !== undefined && machine.proc.isAlive(started.parent))
    this.#beganMs = machine.monotonicMs() - Math.max(0, machine.wallMs() - started.wallMs)
    this.#measured = { ...(child && { cpuSeconds: 0 }), atMs: machine.monotonicMs() }
    this.ended = new Promise<void>((resolve) => {
      this.#tellEnded = resolve
    })
    this.gone = this.ended.then(() => this.#endRest())
    void child?.exited.then((code) => {
      this.#isTold = false
      if (!machine.proc.isAlive(started.id)) this.#end(code === null ? undefined : { code })
    })
    if (child) return
    const unwatch = machine.watchEnding(started, () => {
      if (machine.readEnding(started) && !machine.proc.isAlive(started.id)) this.#end()
    })
    void this.ended.then(unwatch)
    if (this.#hasEnded()) this.#end()
  }

  get pid(): number {
    return this.started.id.pid
  }

  get ageMs(): number {
    return this.#machine.monotonicMs() - this.#beganMs
  }

  get stopSignal(): string {
    return `SIG${this.started.stopSignal?.replace(/^SIG/, '') ?? 'TERM'}`
  }

  /** Says whether the time until the next call counts for its deadline. */
  excuse(isExcused: boolean): void {
    this.excusedMs += this.ageMs - (this.#excusedAtMs ?? this.ageMs)
    this.#excusedAtMs = isExcused ? this.ageMs : undefined
  }

  /** Called every `limits.lookMs`. True for each look that is more than a quick one. */
  look(): boolean {
    if (this.#isGone) return false
    const isThorough = this.#looks++ % limits.quickLooks === 0
    const isInDoubt = isThorough || (!this.#isTold && !this.#machine.proc.seemsAlive(this.pid))
    if (!this.exit && isInDoubt && this.#hasEnded()) this.#end()
    const isWatched = this.#memory !== undefined || this.ageMs < limits.usageMs
    void this.measure(isWatched ? limits.memoryMs : limits.usageMs)
    return isThorough
  }

  /** Renews `usage` if it is older than `ageMs`, and kills a tree above its memory limit. */
  measure(ageMs: number): Promise<void> | undefined {
    if (this.#machine.monotonicMs() - this.#measured.atMs >= ageMs || this.#peakBytes === 0)
      this.#measuring ??= this.#measure().finally(() => {
        this.#measuring = undefined
      })
    return this.#measuring
  }

  /** To the main process alone. */
  signal(name: string): void {
    const { isAlive, signal } = this.#machine.proc
    if (isAlive(this.started.id)) signal(this.pid, name)
  }

  /** Kills the whole tree. */
  kill(reason: string): void {
    this.#killedFor ??= reason
    this.signal('SIGKILL')
    void this.tree.signal('SIGKILL')
  }

  /** The signal goes to the main process alone, because many programs end at once on a second one from their parent. */
  async terminate(): Promise<void> {
    // A child that has left the session is known by its parent only.
    await this.tree.find()
    if (this.exit) return
    if (this.started.signalledWallMs === undefined) {
      this.signal(this.stopSignal)
      // A paused process takes the signal only when it continues.
      this.signal('SIGCONT')
    }
    this.#beginStopTime()
  }

  get #memory(): number | undefined {
    return this.started.launch.order.program.limits?.memory
  }

  async #measure(): Promise<void> {
    const memory = this.#memory
    const { cpuSeconds, rssBytes, peakBytes } = await this.tree.spent(memory)
    const [atMs, before] = [this.#machine.monotonicMs(), this.#measured]
    const seconds = Math.max(0, cpuSeconds - (before.cpuSeconds ?? cpuSeconds))
    this.usage = { cores: (seconds * 1_000) / Math.max(1, atMs - before.atMs), rssBytes }
    this.#measured = { cpuSeconds, atMs }
    this.#peakBytes = peakBytes
    if (memory !== undefined && rssBytes > memory) this.kill(`its memory limit of ${megabytes(memory)}`)
  }

  /** The parent ends after it has written the exit code. One that is paused is not waited for. */
  #hasEnded(): boolean {
    const { id, parent } = this.started
    const { isAlive } = this.#machine.proc
    if (isAlive(id)) return false
    this.#missedAtMs ??= this.ageMs
    return !(parent && isAlive(parent)) || this.ageMs - this.#missedAtMs > limits.scriptEndMs
  }

  #beginStopTime(): void {
    if (this.#cancelDeadline) return
    const { started } = this
    const [nowMs, stopMs] = [this.#machine.wallMs(), this.#options.stopMs()]
    started.signalledWallMs ??= nowMs
    const leftMs = Math.min(stopMs, Math.max(0, started.signalledWallMs + stopMs - nowMs))
    this.#cancelDeadline = this.#machine.setTimer(leftMs, () => {
      // An agent that was paused has not seen the end yet.
      if (!this.exit && this.#hasEnded()) return this.#end()
      const ignoring = `ignoring ${this.stopSignal} for ${stopMs / 1_000} s`
      this.#ignored = ignoring
      this.kill(ignoring)
    })
    this.#options.changed()
  }

  #endStopTime(): void {
    this.#cancelDeadline?.()
    this.#cancelDeadline = undefined
  }

  /** What the main process leaves behind gets the signal, and the rest of the `stop` time. */
  async #endRest(): Promise<void> {
    const { started, tree } = this
    let late = 'it'
    this.#endStopTime()
    if (this.#killedFor === undefined) {
      const [first, ...others] = await tree.signal(started.isRestSignalled ? 'SIGCONT' : this.stopSignal)
      if (first !== undefined) {
        // The time in which no agent gave it the signal does not count.
        if (!started.isRestSignalled && started.signalledWallMs !== undefined)
          started.signalledWallMs += Math.max(
            0,
            this.#machine.wallMs() - (this.exit?.wallMs ?? Number.POSITIVE_INFINITY),
          )
        started.isRestSignalled = true
        late = `${first}${others.length > 0 ? ` and ${others.length} more` : ''}`
        this.delay = `waits for ${late} to end`
        this.#beginStopTime()
        this.#options.changed()
        await tree.signal('SIGCONT')
      }
    }
    await tree.end(() => this.#killedFor !== undefined || !this.delay)
    if (this.#ignored) this.forced = `killed ${late} for ${this.#ignored}`
    this.#endStopTime()
    this.#isGone = true
  }

  #end(ofParent?: Ending): void {
    if (this.exit) return
    const { code, signal, wallMs } = this.#machine.readEnding(this.started) ?? ofParent ?? {}
    const agoMs = wallMs === undefined ? 0 : Math.max(0, this.#machine.wallMs() - wallMs)
    const ageMs = Math.max(0, Math.round(this.ageMs - agoMs))
    const isUnknown = code === undefined && !signal && this.#killedFor === undefined
    const how = signal
      ? `killed by ${signal}`
      : code === undefined
        ? 'ended with an unknown exit code'
        : `exit code ${code}`
    const cause = this.#killedFor === undefined ? how : `killed for ${this.#killedFor},`
    const memory = this.#peakBytes > 0 ? `, with ${megabytes(this.#peakBytes)} at most` : ''
    this.exit = {
      reason: `${cause} after ${(ageMs / 1_000).toFixed(1)} s${memory}`,
      ageMs,
      wallMs: this.#machine.wallMs() - Math.round(agoMs),
      ...(code !== undefined && { code }),
      ...(isUnknown && { isUnknown }),
    }
    this.#tellEnded()
  }
}

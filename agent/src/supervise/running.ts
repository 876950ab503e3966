import type { Child, Ending } from '../launch/parent.js'
import { limits } from '../limits.js'
import { type Machine, type ProcessTree, sleep } from '../machine.js'
import type { ProcessCause } from '../protocol.js'
import type { Started } from '../state/saved-state.js'
import { FOREGROUND_ADVICE, namesOf, runsOn } from '../system/background.js'

export interface RunningOptions {
  readonly machine: Machine
  readonly started: Started
  /** Absent if the process was adopted from a previous agent. */
  readonly child?: Child | undefined
  stopMs(): number
  changed(): void
  measured(): void
  /** Explains a SIGKILL that the agent has not sent itself, if it can. */
  explainKill?(): Kill | undefined
}

export interface Kill {
  /** Completes the sentence "killed for …". */
  readonly what: string
  readonly cause: ProcessCause
}

export interface ProcessExit {
  readonly reason: string
  readonly cause: ProcessCause
  /** True for exit code 0, unless `Running.gone` has found work in the background. */
  readonly isSuccess: boolean
  readonly ageMs: number
  readonly wallMs: number
  readonly wasKilled: boolean
  /** True if it ended with its whole host, which says nothing about the program. */
  readonly wasWithHost: boolean
}

const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`

/** One process and all that it starts, from its start or adoption to its end. */
export class Running {
  readonly started: Started
  readonly tree: ProcessTree
  readonly ended: Promise<ProcessExit>
  /** Resolves when all its descendants are gone too, with the end of the whole tree. */
  readonly gone: Promise<ProcessExit>
  usage = { cores: 0, rssBytes: 0 }
  /** Set once the main process has ended. */
  exit: ProcessExit | undefined
  /** Which descendants the agent still waits for, as text for people. */
  delay = ''
  /** What had to be killed after the `stop` time, for people. */
  forced = ''
  /** The age of the process when it was first seen with a session. */
  joinedAtMs: number | undefined
  /** Its age when another session was first seen in the place of its proxy session. */
  fencedAtMs: number | undefined
  /** Its age when a stop first had to wait for this agent's proxy session. */
  stopDeferredAtMs: number | undefined
  /** Its age when it was first seen to stop as the unhealthy holder of a slot. */
  stopsUnhealthyAtMs: number | undefined
  /** Time that does not count for its start timeout, because the keepers were unreachable. */
  startTimeoutPausedMs = 0
  /** The age at which the current pause of the start timeout was last counted; undefined without a pause. */
  #pauseCountedAtMs: number | undefined
  readonly #options: RunningOptions
  readonly #machine: Machine
  readonly #beganMs: number
  /** True while its parent shell is alive to report its exit. Otherwise only polling detects the exit. */
  #hasLiveParent: boolean
  #measured: { readonly cpuSeconds?: number; readonly atMs: number }
  #measuring: Promise<void> | undefined
  #isGone = false
  #hasEndedWithHost = false
  #polls = 0
  /** The age at which the process was first found dead. */
  #missedAtMs: number | undefined
  #peakBytes = 0
  #killedFor: Kill | undefined
  /** Set when the stop timeout has expired, to a text such as `ignoring SIGTERM for 10 s`. */
  #ignored: string | undefined
  #cancelDeadline: (() => void) | undefined
  readonly #ended = Promise.withResolvers<ProcessExit>()

  constructor(options: RunningOptions) {
    const { machine, started, child } = options
    this.#options = options
    this.#machine = machine
    this.started = started
    this.tree = machine.treeOf(started.id, started.launch.marker)
    this.#hasLiveParent = child !== undefined || (started.parent !== undefined && machine.proc.isAlive(started.parent))
    // The monotonic clock restarts at a boot. A process that is alive was started in this boot.
    const isSameBoot = child !== undefined || machine.proc.isAlive(started.id)
    const byWallMs = machine.monotonicMs() - Math.max(0, machine.wallMs() - started.wallMs)
    this.#beganMs = isSameBoot ? started.monotonicMs : byWallMs
    this.#measured = { ...(child && { cpuSeconds: 0 }), atMs: machine.monotonicMs() }
    this.ended = this.#ended.promise
    this.gone = this.ended.then(async (exit) => {
      await this.#endDescendants(exit)
      return started.background === undefined ? exit : withBackground(exit, started.background)
    })
    void child?.exited.then((code) => {
      this.#hasLiveParent = false
      if (!machine.proc.isAlive(started.id)) this.#end(code === null ? undefined : { code })
    })
    if (child) return
    const unwatch = machine.watchEnding(started, () => {
      if (machine.readEnding(started) && !machine.proc.isAlive(started.id)) this.#end()
    })
    void this.ended.then(unwatch)
    if (!this.#hasEnded()) return
    // Without a reboot, as in a container, a missing exit code shows that the parent shell ended together with the agent.
    this.#hasEndedWithHost = started.id.bootId !== machine.proc.bootId || !machine.readEnding(started)
    this.#end()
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

  /** Pauses or resumes the start timeout, until the next call. */
  pauseStartTimeout(isPaused: boolean): void {
    this.startTimeoutPausedMs += this.ageMs - (this.#pauseCountedAtMs ?? this.ageMs)
    this.#pauseCountedAtMs = isPaused ? this.ageMs : undefined
  }

  /** Polls the process, every `limits.pollMs`. Returns true when this poll was a full check. */
  poll(): boolean {
    if (this.#isGone) return false
    const isFullCheck = this.#polls++ % limits.pollsPerFullCheck === 0
    const mayHaveEnded = isFullCheck || (!this.#hasLiveParent && !this.#machine.proc.seemsAlive(this.pid))
    if (!this.exit && mayHaveEnded && this.#hasEnded()) this.#end()
    const isWatched = this.#memory !== undefined || this.ageMs < limits.usageMs
    void this.measure(isWatched ? limits.memoryMs : limits.usageMs)
    return isFullCheck
  }

  /** Renews `usage` if it is older than `ageMs`, and kills a tree above its memory limit. */
  measure(ageMs: number): Promise<void> | undefined {
    // A peak of 0 means that no measurement has succeeded yet.
    if (this.#machine.monotonicMs() - this.#measured.atMs >= ageMs || this.#peakBytes === 0)
      this.#measuring ??= this.#measure().finally(() => {
        this.#measuring = undefined
      })
    return this.#measuring
  }

  /** Signals the main process alone. */
  signal(name: string): void {
    const { isAlive, signal } = this.#machine.proc
    if (isAlive(this.started.id)) signal(this.pid, name)
  }

  /** Kills the whole tree. The arguments are those of a `Kill`. */
  kill(what: string, cause: ProcessCause): void {
    this.#killedFor ??= { what, cause }
    this.signal('SIGKILL')
    void this.tree.signal('SIGKILL')
  }

  /** Sends the stop signal to the main process alone, because its children would otherwise get it twice and exit. */
  async terminate(): Promise<void> {
    // Finds the descendants first, because a child that has left the session is known only through its parent.
    await this.tree.find()
    if (this.exit) return
    if (this.started.signalledWallMs === undefined) {
      this.signal(this.stopSignal)
      // A suspended process handles the signal only after SIGCONT.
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
    if (memory !== undefined && rssBytes > memory)
      this.kill(`its memory limit of ${megabytes(memory)}`, { kind: 'memory-limit', limitBytes: memory })
    this.#options.measured()
  }

  /** Whether the program and its parent shell, which writes the exit code, have ended. The shell has a timeout. */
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
    const [nowMs, stopMs] = [Math.round(started.wallMs + this.ageMs), this.#options.stopMs()]
    started.signalledWallMs ??= nowMs
    // The timeout runs from the first stop signal, which an earlier agent may have sent.
    const leftMs = Math.min(stopMs, Math.max(0, started.signalledWallMs + stopMs - nowMs))
    this.#cancelDeadline = this.#machine.setTimer(leftMs, () => {
      // If the agent was suspended, the process may have exited in time.
      if (!this.exit && this.#hasEnded()) return this.#end()
      const ignoring = `ignoring ${this.stopSignal} for ${stopMs / 1_000} s`
      this.#ignored = ignoring
      this.kill(ignoring, { kind: 'stop-timeout', signal: this.stopSignal, limitMs: stopMs })
    })
    this.#options.changed()
  }

  #endStopTime(): void {
    this.#cancelDeadline?.()
    this.#cancelDeadline = undefined
  }

  /** Signals the descendants that outlive the main process, and gives them the rest of the stop timeout. */
  async #endDescendants({ isSuccess, wasKilled, ageMs }: ProcessExit): Promise<void> {
    const { started, tree } = this
    // Names what the stop waited for, in `forced`. `it` is the main process.
    let late = 'it'
    this.#endStopTime()
    const isOwnSuccess = isSuccess && !wasKilled && !started.stop && !started.isRestSignalled
    if (isOwnSuccess && (await tree.find()).length > 0) {
      // It must not count as running meanwhile.
      this.delay = 'waits for what it has started'
      this.#options.changed()
      await runsOn(tree, (ms) => sleep(this.#machine, ms))
      this.delay = ''
    }
    if (isOwnSuccess && this.#killedFor) started.background = 'processes'
    if (this.#killedFor === undefined) {
      // If an earlier agent has sent them the stop signal, they get only SIGCONT.
      const rest = await tree.signal(started.isRestSignalled ? 'SIGCONT' : this.stopSignal)
      if (rest.length > 0) {
        // The time between the main process's exit and this signal does not count for the timeout.
        if (!started.isRestSignalled && started.signalledWallMs !== undefined)
          started.signalledWallMs += Math.max(0, Math.round(this.ageMs - ageMs))
        started.isRestSignalled = true
        late = namesOf(rest)
        if (isOwnSuccess) started.background = late
        this.delay = `waits for ${late} to end`
        this.#beginStopTime()
        this.#options.changed()
        await tree.signal('SIGCONT')
      }
    }
    // Kills the rest once a kill was ordered. An empty `delay` means that none got the signal, so none is waited for.
    await tree.end(() => this.#killedFor !== undefined || !this.delay)
    if (this.#ignored) this.forced = `killed ${late} for ${this.#ignored}`
    this.#endStopTime()
    this.#isGone = true
  }

  /** Records the exit. `ofParent` is the parent shell's own exit code, used if the exit file has none. */
  #end(ofParent?: Ending): void {
    if (this.exit) return
    const { code, signal, wallMs } = this.#machine.readEnding(this.started) ?? ofParent ?? {}
    const byFileMs = wallMs === undefined ? 0 : Math.max(0, this.#machine.wallMs() - wallMs)
    // An exit long before the start means that the wall clock has stepped.
    const agoMs = byFileMs > this.ageMs + limits.scriptEndMs ? 0 : byFileMs
    const ageMs = Math.max(0, Math.round(this.ageMs - agoMs))
    const killed = this.#killedFor ?? (signal === 'SIGKILL' ? this.#options.explainKill?.() : undefined)
    const { how, cause } = killed ? { how: `killed for ${killed.what},`, cause: killed.cause } : ownEndOf(code, signal)
    const peakBytes = Math.round(this.#peakBytes)
    const memory = peakBytes > 0 ? `, with ${megabytes(peakBytes)} at most` : ''
    this.exit = {
      reason: `${how} after ${(ageMs / 1_000).toFixed(1)} s${memory}`,
      cause: { ...cause, ageMs, ...(peakBytes > 0 && { peakBytes }) },
      isSuccess: code === 0,
      ageMs,
      wallMs: this.#machine.wallMs() - Math.round(agoMs),
      wasKilled: killed !== undefined,
      wasWithHost: this.#hasEndedWithHost,
    }
    this.#ended.resolve(this.exit)
  }
}

const withBackground = (exit: ProcessExit, names: string): ProcessExit => ({
  ...exit,
  isSuccess: false,
  reason: `it exited and left ${names} in the background, which the agent ended: ${FOREGROUND_ADVICE}`,
  cause: { ...exit.cause, kind: 'background' },
})

/** Describes the end of a process that the agent did not kill. */
function ownEndOf(exitCode: number | undefined, signal: string | undefined): { how: string; cause: ProcessCause } {
  if (signal) return { how: `killed by ${signal}`, cause: { kind: 'signalled', signal } }
  if (exitCode === undefined) return { how: 'ended with an unknown exit code', cause: { kind: 'exit-lost' } }
  return { how: `exit code ${exitCode}`, cause: { kind: 'exited', exitCode } }
}

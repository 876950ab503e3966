import type { ProgramFiles } from './config-files.js'
import type { Launch } from './launch.js'
import { limits } from './limits.js'
import type { Child, Machine } from './machine.js'
import type { ProcessId } from './proc.js'

/** What an agent must remember of a process to adopt it. */
export interface Started {
  readonly id: ProcessId
  launch: Launch
  readonly wallMs: number
  files?: ProgramFiles | undefined
}

const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`

/** One process, from its start or adoption to its end. */
export class Running {
  readonly started: Started
  /** Resolves when the process and all that it started are gone. */
  readonly gone: Promise<void>
  usage = { cores: 0, rssBytes: 0 }
  /** Set once the process has ended. The exit code of an adopted process is not known. */
  exit:
    | { readonly code?: number; readonly reason: string; readonly ageMs?: number; readonly isUnknown?: true }
    | undefined
  /** Its age when it was first seen with a session. */
  joinedAtMs: number | undefined
  /** The time in which it could not come up, because the keepers were away. */
  excusedMs = 0
  #excusedAtMs: number | undefined
  readonly #machine: Machine
  readonly #isAdopted: boolean
  readonly #beganMs: number
  #measured: { readonly cpuSeconds: number; readonly atMs: number }
  #looks = 0
  #peakBytes = 0
  #killedFor: string | undefined
  #tellEnded: () => void = () => {}

  /** Without `child` the process is adopted. */
  constructor(machine: Machine, started: Started, child?: Child) {
    this.#machine = machine
    this.started = started
    this.#isAdopted = !child
    this.#beganMs = machine.monotonicMs() - Math.max(0, machine.wallMs() - started.wallMs)
    this.#measured = { cpuSeconds: child ? 0 : machine.proc.spentBy(this.pid).cpuSeconds, atMs: machine.monotonicMs() }
    this.gone = new Promise<void>((resolve) => {
      this.#tellEnded = resolve
    }).then(() => machine.proc.killAll(started.launch.marker, started.id))
    child?.once('exit', (code, name) =>
      code === null ? this.#end(`killed by ${name}`) : this.#end(`exit code ${code}`, code),
    )
  }

  get pid(): number {
    return this.started.id.pid
  }

  get ageMs(): number {
    return this.#machine.monotonicMs() - this.#beganMs
  }

  /** Says whether the time until the next call counts for its deadline. */
  excuse(isExcused: boolean): void {
    this.excusedMs += this.ageMs - (this.#excusedAtMs ?? this.ageMs)
    this.#excusedAtMs = isExcused ? this.ageMs : undefined
  }

  /** Called every `limits.lookMs`. */
  look(): void {
    if (this.exit) return
    const { isAlive, seemsAlive } = this.#machine.proc
    const memory = this.started.launch.order.program.limits?.memory
    const isInDoubt = this.#isAdopted && (++this.#looks % limits.quickLooks === 0 || !seemsAlive(this.pid))
    if (isInDoubt && !isAlive(this.started.id)) this.#end('ended with an unknown exit code')
    else this.measure(memory !== undefined || this.ageMs < limits.usageMs ? limits.memoryMs : limits.usageMs)
    if (memory !== undefined && this.usage.rssBytes > memory) this.kill(`its memory limit of ${megabytes(memory)}`)
  }

  /** Renews `usage` if it is older than `ageMs`. */
  measure(ageMs: number): void {
    const atMs = this.#machine.monotonicMs()
    const before = this.#measured
    if (atMs - before.atMs < ageMs && this.#peakBytes > 0) return
    const { cpuSeconds, rssBytes } = this.#machine.proc.spentBy(this.pid)
    this.usage = { cores: (Math.max(0, cpuSeconds - before.cpuSeconds) * 1_000) / (atMs - before.atMs), rssBytes }
    this.#measured = { cpuSeconds, atMs }
    this.#peakBytes = Math.max(this.#peakBytes, rssBytes)
  }

  signal(name: string): void {
    const { isAlive, signal } = this.#machine.proc
    if (isAlive(this.started.id)) signal(this.pid, name)
  }

  kill(reason: string): void {
    this.#killedFor ??= reason
    this.signal('SIGKILL')
  }

  /** SIGTERM goes to the process alone, because many programs end at once on a second one from their parent. */
  async terminate(graceMs: number): Promise<void> {
    this.signal('SIGTERM')
    // A paused process takes the signal only when it continues.
    this.signal('SIGCONT')
    const cancel = this.#machine.setTimer(graceMs, () => this.kill(`ignoring SIGTERM for ${graceMs / 1_000} s`))
    await this.gone
    cancel()
  }

  #end(how: string, code?: number): void {
    const memory = this.#peakBytes > 0 ? `, with ${megabytes(this.#peakBytes)} at most` : ''
    const cause = this.#killedFor === undefined ? how : `killed for ${this.#killedFor},`
    this.exit = {
      reason: `${cause} after ${(this.ageMs / 1_000).toFixed(1)} s${memory}`,
      ageMs: Math.round(this.ageMs),
      ...(code !== undefined && { code }),
      ...(this.#isAdopted && this.#killedFor === undefined && { isUnknown: true }),
    }
    this.#tellEnded()
  }
}

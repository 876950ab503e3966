import { EventEmitter, once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { limits } from '../limits.js'
import type { CheckReasons } from '../secrets/check-reasons.js'
import type { FileRules } from './file-rules.js'
import { differing, type Hashes } from './file-set.js'
import { type ReloadWatch, Workers } from './reload.js'
import { whyUnverified } from './verify.js'

/** The file versions of a running program. Agents store this in their state file. */
export interface ProgramFiles {
  /** The files that the program started with. */
  readonly started: Hashes
  /** The files that the program was last notified of, by its start or a signal, or that it rereads itself. */
  readonly told: Hashes
  /** The files that the program has been seen to run after a reload. Before the first, they are `started`. */
  readonly confirmed?: Hashes
  /** True from a reload signal until its outcome. */
  readonly isReloading?: boolean
}

export interface ReaderOptions {
  /** Set when the program is already running. */
  readonly running?: ProgramFiles | undefined
  /** True if the program may have to wait for a slot. */
  mayStandBy(): boolean
  /** Watches the reloads of one process. Default: by /proc. */
  workers?(): Pick<Workers, 'watch'>
  /** Called when the program's file versions change, so that the caller can store them. */
  remember?(files: ProgramFiles): void
}

/** A reload has left the program on its old files. */
export class ReloadRefused extends Error {}

export class Reader {
  readonly #options: ReaderOptions
  readonly #events = new EventEmitter()
  #files: ProgramFiles | undefined
  #isUp = false
  #hasStoodBy = false
  /** Why the program ended. */
  #failure: unknown
  #workers: Pick<Workers, 'watch'> | undefined
  /** The last reload signal. It is set until that signal is confirmed. */
  #reload: { readonly watch: ReloadWatch; readonly sentAtMs: number } | undefined

  constructor(options: ReaderOptions) {
    this.#options = options
    const { running } = options
    // The last agent has not seen the outcome of its signal, so the signal is repeated.
    this.#files = running?.isReloading ? { ...running, told: {} } : running
  }

  /** Undefined while no process runs. */
  get files(): ProgramFiles | undefined {
    return this.#files
  }

  /** True from `up` until the end of the process. */
  get isUp(): boolean {
    return this.#isUp
  }

  starting(hashes: Hashes): ProgramFiles {
    this.#files = { started: hashes, told: hashes }
    this.#failure = undefined
    this.#hasStoodBy = false
    this.#events.emit('change')
    return this.#files
  }

  /** Records that the program is up, and so may get signals. */
  up(): void {
    this.#isUp = true
    this.#events.emit('change')
  }

  /** With `failure`, each wait rejects until the next start. */
  ended(failure?: unknown): void {
    this.#files = undefined
    this.#isUp = false
    this.#reload = undefined
    this.#workers = undefined
    this.#failure = failure
    this.#events.emit('change')
  }

  /** The files of which the running program has not been notified. */
  lacking(hashes: Hashes): string[] {
    return this.#files ? differing(hashes, this.#files.told) : []
  }

  /** True if the program has been seen to run these files, or will start with them. */
  runs(hashes: Hashes): boolean {
    const files = this.#files
    return !files || differing(hashes, files.confirmed ?? files.started).length === 0
  }

  markNotified(told: Hashes): void {
    this.#remember({ told })
  }

  /** Resolves with false if the program gets no signal, because it stops or has ended. */
  async signal(rules: FileRules, hashes: Hashes, signal: AbortSignal): Promise<boolean> {
    // The new worker of a reload that is still in progress would pass for evidence of this one.
    await this.#reload?.watch.outcome(signal, limits.reloadOverlapMs)
    signal.throwIfAborted()
    const reloader = rules.reloader()
    if (!reloader) return false
    this.#workers ??= this.#options.workers?.() ?? new Workers()
    const watch = this.#workers.watch(reloader.pid, reloader.name)
    this.#reload = { watch, sentAtMs: performance.now() }
    reloader.send()
    this.#remember({ told: hashes, isReloading: true })
    return true
  }

  /** Marks the files as confirmed if `verify` or a new worker shows that the program runs them. Rejects if it does not. */
  async seekEvidence(
    rules: FileRules,
    hashes: Hashes,
    reasons: CheckReasons,
    { revision, signal }: { readonly revision: number; readonly signal: AbortSignal },
  ): Promise<void> {
    const reload = this.#reload?.watch
    const { verify } = rules
    if (!reload && (!verify || this.runs(hashes))) return
    if (reload) await rules.confirm(revision, signal)
    const unverified = verify && (await whyUnverified(verify, Object.keys(hashes), reasons, signal))
    const needsWorker = reload && !unverified && (!verify || reload.expectsWorkers)
    const outcome = needsWorker ? await reload.outcome(signal) : undefined
    signal.throwIfAborted()
    this.#reload = undefined
    if (reload) this.#remember({ isReloading: false })
    if (outcome?.state === 'ended') throw new Error(outcome.why)
    const refusal = outcome?.state === 'refused' ? outcome.why : unverified
    if (refusal) {
      // Forgets the notification, so that the next attempt signals again, also in the next agent.
      if (reload) this.markNotified({})
      throw new ReloadRefused(refusal)
    }
    if (verify || outcome?.state === 'seen') return this.#remember({ confirmed: hashes })
    // It may run the old text or the new one, so a return to the old one needs evidence too.
    const before = Object.entries(this.#files?.confirmed ?? this.#files?.started ?? {})
    this.#remember({ confirmed: Object.fromEntries(before.filter(([file, hash]) => hashes[file] === hash)) })
  }

  /** Waits while the program may be between two of its files, in its start or in a reload. */
  async awaitEndOfReading(signal: AbortSignal): Promise<void> {
    if (this.#files) await this.#until(() => this.#isUp || !this.#files, signal)
    const reload = this.#reload
    if (!reload) return
    await reload.watch.outcome(signal, limits.reloadOverlapMs)
    await sleep(Math.max(0, reload.sentAtMs + limits.reloadMs - performance.now()), undefined, { signal })
  }

  /** Waits until the program starts. If it gets no slot within a short time, it is a standby, and the wait ends. */
  async awaitStart(signal: AbortSignal): Promise<void> {
    const standBy = (): void => {
      this.#hasStoodBy = true
      this.#events.emit('change')
    }
    const timer = this.#options.mayStandBy() ? setTimeout(standBy, limits.standbyMs) : undefined
    await this.#until(() => this.#files !== undefined || this.#hasStoodBy, signal).finally(() => clearTimeout(timer))
  }

  /** A program that ends before it is up may lose its slot, and a standby never comes up. */
  async awaitUp(signal: AbortSignal): Promise<void> {
    while (this.#files && !this.#isUp) {
      await this.#until(() => this.#isUp || !this.#files, signal)
      await this.awaitStart(signal)
    }
  }

  /** Waits until the process has ended, or its successor has these files. */
  awaitEnd(hashes: Hashes, signal: AbortSignal): Promise<void> {
    return this.#until(() => this.lacking(hashes).length === 0, signal)
  }

  /** Never resolves, because the session of the restarted process sends the ack. */
  awaitRestart(signal: AbortSignal): Promise<void> {
    return this.#until(() => false, signal)
  }

  #remember(change: Partial<ProgramFiles>): void {
    if (!this.#files) return
    this.#files = { ...this.#files, ...change }
    this.#options.remember?.(this.#files)
  }

  /** Waits until `isDone`. Rejects if `signal` aborts or the program has ended with a failure. */
  async #until(isDone: () => boolean, signal: AbortSignal): Promise<void> {
    for (; ; await once(this.#events, 'change', { signal })) {
      signal.throwIfAborted()
      if (this.#failure) throw this.#failure
      if (isDone()) return
    }
  }
}

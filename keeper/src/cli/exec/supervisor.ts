import { Prober, type ProbeTarget } from '@keeper/agent/programs'
import type { ChangeSet } from '@keeper/sdk'
import { Child, type ChildOptions } from './child.js'
import { type Rendering, rendered, type Target, writeAll } from './targets.js'
import { untilUp } from './up.js'

export interface SupervisorOptions {
  readonly targets: readonly Target[]
  readonly command: readonly string[]
  /** Sent after a change; undefined when the command watches its files. */
  readonly signal: NodeJS.Signals | undefined
  readonly up: ProbeTarget | undefined
  /** Mode of new files. */
  readonly mode: number
  /** The change is reported as failed when the command ends within this time. */
  readonly settleMs: number
  readonly child: ChildOptions
  onStarted(pid: number): void
  /** Does the value of the config hold secrets? */
  isSecret(name: string): boolean
}

/** Writes the files of each change and signals the command, as the SDK's callback does in a process that embeds it. */
export class Supervisor {
  readonly #options: SupervisorOptions
  readonly #texts = new Map<string, string>()
  /** Resolves once the command runs. Rejects with the reason when it cannot start. */
  readonly started: Promise<Child>
  #tellStarted: (child: Child) => void = () => {}
  #tellFailed: (error: unknown) => void = () => {}
  #child: Child | undefined
  #prober: Prober | undefined
  #stopping = false
  #hasSlot = false
  /** Set while the command is stopped only to start again. */
  #suspension: { readonly over: Promise<void>; end(): void } | undefined

  constructor(options: SupervisorOptions) {
    this.#options = options
    this.started = new Promise((resolve, reject) => {
      this.#tellStarted = resolve
      this.#tellFailed = reject
    })
    this.started.catch(() => {})
  }

  /** After this call, an end of the command does not fail a change. */
  stopping(): void {
    this.#stopping = true
    this.#suspension?.end()
  }

  /** Starts the command again after `stop(true)`. Before the first `update` it only notes whether there is a slot. */
  async activate(hasSlot: boolean): Promise<void> {
    this.#hasSlot = hasSlot
    const suspension = this.#suspension
    if (!suspension) return
    await this.#child?.ended
    if (this.#suspension !== suspension) return
    this.#suspension = undefined
    await this.#start().finally(suspension.end)
  }

  /**
   * Resolves when the command answers `up`, and probes it from then on. When `signal` aborts first it resolves too, unless
   * the start time is over: then it stops the command for another start, and rejects.
   */
  async awaitUp(signal: AbortSignal, report: (fault: string) => void): Promise<void> {
    const { up, child } = this.#options
    if (!up) return
    const reason = await untilUp(up, signal)
    if (signal.reason?.code === 'E_TIMEOUT') {
      child.tell(`the command is not up in time, and starts again: ${reason}`)
      await this.stop(true)
      throw signal.reason
    }
    if (signal.aborted) return
    report('')
    this.#prober = new Prober(up, report)
  }

  /** Stops the command, and kills it when `overdue` aborts. With `again`, `ended` waits for `activate`. */
  async stop(again: boolean, overdue?: AbortSignal): Promise<void> {
    this.#prober?.stop()
    await this.started
    if (again && !this.#stopping && !this.#suspension) {
      let end = (): void => {}
      const over = new Promise<void>((resolve) => {
        end = resolve
      })
      this.#suspension = { over, end }
    }
    const kill = (): void => {
      if (this.#child?.signal('SIGKILL')) this.#options.child.tell(`killing the command: ${overdue?.reason.message}`)
    }
    if (overdue?.aborted) kill()
    overdue?.addEventListener('abort', kill)
    await this.#child?.stop()
  }

  /** The exit code of the command's last run. */
  async ended(): Promise<number> {
    for (let child = await this.started; ; child = this.#child ?? child) {
      const code = await child.ended
      await this.#suspension?.over
      if (this.#child === child) return code
    }
  }

  /**
   * Brings the files to `change`, starts the command the first time and signals it later. Rejects when a file cannot be
   * written, or the command ended because of it: the keeper calls that `failed`.
   */
  async update({
    values,
    revision,
    removed,
  }: Pick<ChangeSet<string>, 'values' | 'revision' | 'removed'>): Promise<void> {
    try {
      for (const name of removed) this.#options.child.tell(`${name} was removed: its file stays as it is`)
      const isChanged = await this.#render(values)
      if (!this.#child) await this.#start()
      else if (isChanged && this.#options.signal) this.#child.signal(this.#options.signal)
      if (this.#child) await this.#settled(this.#child, revision)
    } catch (error) {
      this.#tellFailed(error)
      throw error
    }
  }

  async #render(values: Readonly<Record<string, unknown>>): Promise<boolean> {
    const { targets, mode, isSecret } = this.#options
    const all = targets.map(
      (target): Rendering => ({
        file: target.file,
        text: rendered(target, values[target.name]),
        isSecret: isSecret(target.name),
      }),
    )
    const changed = all.filter(({ file, text }) => this.#texts.get(file) !== text)
    await writeAll(changed, mode)
    for (const { file, text } of changed) this.#texts.set(file, text)
    return changed.length > 0
  }

  async #start(): Promise<void> {
    const { command, child } = this.#options
    if (this.#stopping) throw new Error('stopped before the command ran')
    this.#child = await Child.start(command, { ...child, diesWithParent: this.#hasSlot })
    // Forwards a signal that arrived during the start.
    if (this.#stopping) void this.#child.stop()
    this.#options.onStarted(this.#child.pid)
    this.#tellStarted(this.#child)
  }

  async #settled(child: Child, revision: number): Promise<void> {
    const { settleMs } = this.#options
    if (settleMs === 0) return
    let timer: NodeJS.Timeout | undefined
    const quiet = new Promise<undefined>((resolve) => {
      timer = setTimeout(() => resolve(undefined), settleMs)
    })
    const code = await Promise.race([child.ended, quiet])
    clearTimeout(timer)
    if (code !== undefined && code !== 0 && !this.#stopping && !this.#suspension)
      throw new Error(`the command ended with exit code ${code} within ${settleMs} ms of r${revision}`)
  }
}

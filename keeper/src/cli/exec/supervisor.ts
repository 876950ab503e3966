import { randomUUID } from 'node:crypto'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import {
  ConfigFiles,
  confirmUp,
  endsProgram,
  type FileRules,
  ListUpdates,
  NotUp,
  Prober,
  type ProbeTarget,
} from '@keeper/agent/programs'
import type { ConfigReader, ProgramLink } from '@keeper/sdk'
import { platform } from '../../base/platform.js'
import type { RenderTarget } from '../../compiler/types.js'
import { Child, type ChildOptions } from './child.js'
import { renderedByExec } from './render.js'
import { readTarget, withDraft, withFolder, writeAll } from './targets.js'
import { untilUp } from './up.js'

export interface SupervisorOptions {
  readonly targets: readonly RenderTarget[]
  readonly command: readonly string[]
  readonly onChange: 'signal' | 'reread' | undefined
  readonly check: readonly string[] | undefined
  readonly verify: readonly string[] | undefined
  /** Sent after a change. */
  readonly signal: NodeJS.Signals | undefined
  readonly up: ProbeTarget | undefined
  readonly mode: number
  /** The change is reported as failed when the command ends within this time. */
  readonly settleMs: number
  readonly child: ChildOptions
  onStarted(pid: number): void
}

export class Supervisor {
  readonly #options: SupervisorOptions
  #files: ConfigFiles | undefined
  #revision = 0
  #hasFailed = false
  /** Resolves when the last run has exited and `#files` has been notified. */
  #lastRunEnded: Promise<void> | undefined
  #feedError = (): unknown => undefined
  readonly #started = Promise.withResolvers<Child>()
  /** Resolves once the command runs. Rejects with the reason when it cannot start. */
  readonly started: Promise<Child> = this.#started.promise
  #child: Child | undefined
  #firstStart: Promise<void> | undefined
  #prober: Prober | undefined
  #updates: ListUpdates | undefined
  /** The run of the command that has been told to stop. */
  #stopped: Child | undefined
  #stopping = false
  #hasSlot = false
  /** Set while the command is stopped only to start again. */
  #suspension: { readonly over: Promise<void>; end(): void } | undefined

  constructor(options: SupervisorOptions) {
    this.#options = options
    this.started.catch(ignore)
  }

  /** After this call, an exit of the command does not count as a failed change. */
  stopping(): void {
    this.#stopping = true
    this.#suspension?.end()
  }

  /** Starts the command: the first time, and again after `stop(true)`. */
  async activate(hasSlot: boolean): Promise<void> {
    this.#hasSlot = hasSlot
    this.#firstStart ??= this.#start()
    await this.#firstStart
    const suspension = this.#suspension
    // Without a suspension this was the first start. With one, the command starts again once its last run has ended.
    if (!suspension) return
    await this.#lastRunEnded
    if (this.#suspension !== suspension) return
    this.#suspension = undefined
    await this.#start().finally(suspension.end)
  }

  /**
   * Resolves when the `up` probe succeeds, and keeps probing afterwards. It also resolves if `signal` aborts first,
   * unless the reason is the start timeout: then it stops the command for a restart, and rejects.
   */
  async awaitUp(signal: AbortSignal, report: (fault: string) => void): Promise<void> {
    const { up, child } = this.#options
    if (!up) return
    const reason = await untilUp(up, signal)
    if (signal.reason?.code === 'E_TIMEOUT') {
      child.log(`the command is not up in time, and starts again: ${reason}`)
      await this.stop(true)
      throw signal.reason
    }
    if (signal.aborted) return
    report('')
    this.#becomeUp()
    this.#prober = new Prober(up, report)
  }

  /**
   * Stops the command, and kills it when `overdue` aborts. With `again` it is to be restarted, so `ended` keeps
   * waiting.
   */
  async stop(again: boolean, overdue?: AbortSignal): Promise<void> {
    this.#prober?.stop()
    await this.started
    if (again && !this.#stopping && !this.#suspension) {
      const { promise: over, resolve: end } = Promise.withResolvers<void>()
      this.#suspension = { over, end }
    }
    const kill = (): void => {
      if (this.#child?.signal('SIGKILL')) this.#options.child.log(`killing the command: ${overdue?.reason.message}`)
    }
    if (overdue?.aborted) kill()
    overdue?.addEventListener('abort', kill)
    this.#stopped = this.#child
    await this.#child?.stop()
  }

  /** The exit code of the command's last run. */
  async ended(): Promise<number> {
    for (let child = await this.started; ; child = this.#child ?? child) {
      const code = await child.ended
      await this.#suspension?.over
      // If the command was restarted meanwhile, the loop waits for the new child.
      if (this.#child === child) return code
    }
  }

  /** Starts writing the configs to their files. Resolves when the first files are written. */
  async keepFiles(program: ProgramLink, instance: string): Promise<void> {
    const isRunning = (): boolean => this.#child !== undefined && this.#child.code === undefined
    const tell = this.#options.child.log
    const { promise: written, resolve: ready } = Promise.withResolvers<unknown>()
    const { up, onChange, verify } = this.#options
    // Only a service has these options.
    const isJob = !up && !onChange && !verify
    const mayStandBy = (): boolean => this.#hasSlot || !this.#firstStart
    const isAlive = (): boolean => isRunning() && !this.#isLeaving
    this.#files = new ConfigFiles({ mayStandBy, memory: program.memory, isJob, isAlive, tell, ready })
    this.#updates = new ListUpdates({ link: program, tell, isRunning })
    const reader = this.#updates.around(this.#files.readerFor(this.#rules(instance, this.#updates.lists)))
    const apply: ConfigReader['apply'] = (configs, context) => {
      this.#revision = context.revision
      this.#hasFailed = false
      return reader.apply(configs, context).catch((error: unknown) => {
        if (!context.signal.aborted) this.#hasFailed = true
        throw error
      })
    }
    const names = this.#options.targets.map(({ name }) => name)
    const feed = program.feed(names, { ...reader, apply, parts: this.#options.targets })
    this.#feedError = () => feed.trouble
    await written
  }

  /** Ends the updates of the lists in the files. */
  close(): void {
    this.#updates?.close()
  }

  get writeError(): unknown {
    return this.#feedError()
  }

  /** True if the newest change failed. Call it after the command has exited. */
  async hasFailed(): Promise<boolean> {
    await this.#lastRunEnded
    // Lets a pending rejection of `apply` set the flag.
    await nextTurn()
    await this.#files?.idle()
    await nextTurn()
    return this.#hasFailed
  }

  #rules(instance: string, lists: ListUpdates['lists']): FileRules {
    const { targets, mode, onChange, check, verify, signal: name, up } = this.#options
    const commandOf = (command: readonly string[] | undefined): FileRules['check'] =>
      command && { command, env: process.env, marker: `keeper-exec-${randomUUID()}` }
    const own = Object.entries(process.env).filter(([name]) => /^KEEPER_(?:PORT_|DATA_DIR$|ADDRESS$)/.test(name))
    return {
      settings: JSON.stringify([this.#options.command, targets, onChange, name, up, verify]),
      place: JSON.stringify([targets.map(({ file }) => file).sort(), own.sort()]),
      onChange,
      check: commandOf(check),
      verify: commandOf(verify),
      render: (configs, purpose) =>
        lists.render(purpose, (from) =>
          Promise.all(
            targets.map(async (target) => ({
              file: target.file,
              config: target.name,
              ...(await renderedByExec(target, configs[target.name] ?? { value: undefined }, instance, from)),
              isSecret: configs[target.name]?.isSecret ?? false,
            })),
          ),
        ),
      write: (files) => writeAll(files, mode),
      read: readTarget,
      withDraft,
      ...(platform.hasSymlinks && { withFolder: (use) => withFolder(targets, use) }),
      settle: async (revision) => this.#child && this.#settled(this.#child, revision, true),
      reloader: () => {
        const child = this.#child
        if (!child || !name || this.#stopping || child === this.#stopped) return undefined
        return { pid: child.pid, name, send: () => child.signal(name) }
      },
      confirm: async (revision, signal) => {
        const child = this.#child
        if (!child || !name) return
        const mayEnd = endsProgram(name)
        // A probe that failed before the signal says nothing about the new file.
        const wasUp = !this.#prober?.fault
        await this.#settled(child, revision, mayEnd)
        if (!up || !wasUp || mayEnd) return
        const reason = await Promise.race([confirmUp(up, signal), child.ended.then(() => 'it ended')])
        if (reason && !this.#isLeaving) throw new NotUp(`the command is not up after ${name}: ${reason}`, up)
      },
    }
  }

  /** True while the command is being stopped on purpose, so that its exit is not blamed on a change. */
  get #isLeaving(): boolean {
    return this.#stopping || this.#suspension !== undefined
  }

  #becomeUp(): void {
    this.#files?.up()
    this.#updates?.up()
  }

  async #start(): Promise<void> {
    const { command, child: options, up } = this.#options
    try {
      await this.#files?.starting()
      if (this.#stopping) throw new Error('stopped before the command ran')
      // An agent finds the descendants by its own marker, and a process has only one.
      const marker = process.env.KEEPER_PROCESS ? undefined : `keeper-exec-${randomUUID()}`
      this.#child = await Child.start(command, { ...options, marker, diesWithParent: this.#hasSlot })
    } catch (error) {
      this.#started.reject(error)
      this.#files?.ended(error)
      throw error
    }
    const child = this.#child
    // Forwards a signal that arrived during the start.
    if (this.#stopping) void child.stop()
    this.#options.onStarted(child.pid)
    this.#started.resolve(child)
    const settled = this.#settled(child, this.#revision, true)
    // Without an `up` probe, the command counts as up once it has survived the settle time.
    settled.then(() => !up && child.code === undefined && this.#becomeUp(), ignore)
    this.#lastRunEnded = child.ended.then(async (code) => {
      const early = await settled.catch((error: unknown) => error)
      const hasCrashed = !this.#isLeaving && code !== 0
      const crash = hasCrashed ? new Error(`the command ended with exit code ${code}`) : undefined
      if (!this.#isLeaving && code === 0) await this.#files?.completed()
      this.#files?.ended(early ?? crash)
    })
  }

  /** Rejects when the command ends within the settle time. With `mayEnd`, exit code 0 is no failure. */
  async #settled(child: Child, revision: number, mayEnd: boolean): Promise<void> {
    const { settleMs } = this.#options
    if (settleMs === 0) return
    const quiet = new AbortController()
    const code = await Promise.race([child.ended, sleep(settleMs, undefined, { signal: quiet.signal })])
    quiet.abort()
    if (code !== undefined && (code !== 0 || !mayEnd) && !this.#isLeaving)
      throw new Error(`the command ended with exit code ${code} within ${settleMs} ms of r${revision}`)
  }
}

const ignore = (): void => {}

import { type ChildProcess, execFile } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { FOREGROUND_ADVICE, identify, namesOf, runsOn, Tree } from '@keeper/agent/programs'
import { spawn } from 'cross-spawn'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { type OperatingSystem, platform } from '../../base/platform.js'
import { SignalRelay, sharesGroup } from './signal-relay.js'

export interface ChildOptions {
  readonly env?: NodeJS.ProcessEnv
  /** Time between SIGTERM and SIGKILL; unlimited if absent. */
  readonly killAfterMs?: number
  /** The child is killed if this process dies first. Not on Windows. */
  readonly diesWithParent?: boolean
  /** The child's KEEPER_EXEC. With it, the descendants that outlive the child's own exit are found. */
  readonly marker?: string | undefined
  log(line: string): void
}

/**
 * A child process that inherits the standard streams and receives each signal once. No shell parses its arguments,
 * except that Windows needs cmd.exe for a command such as npm.cmd.
 */
export class Child {
  /** Resolves with the exit code, or with 128 + n after signal n, as in a shell. */
  readonly ended: Promise<number>
  readonly #process: ChildProcess
  readonly #options: ChildOptions
  #escalation: NodeJS.Timeout | undefined
  #code: number | undefined
  readonly #tree: Tree
  /** Set once the child is being stopped. Its surviving descendants get `signal`; undefined if they need none. */
  #ending: { readonly signal: NodeJS.Signals | undefined } | undefined
  #isKilled = false

  private constructor(child: ChildProcess, relay: SignalRelay | undefined, options: ChildOptions) {
    this.#process = child
    this.#options = options
    const id = identify(this.pid)
    this.#tree = new Tree(id)
    // Without signals, the console gives Ctrl-C to the child itself. The empty listener keeps this process alive.
    const awaitChild = (): void => {}
    if (!relay) process.on('SIGINT', awaitChild)
    this.ended = new Promise((resolve) => {
      // cross-spawn emits no `exit` when cmd.exe does not find the command.
      child.once('close', async (code, signal) => {
        if (this.#ending?.signal) await this.#tree.signal(this.#ending.signal)
        if (this.#ending) await this.#tree.end(() => this.#isKilled)
        else if (options.marker) await this.#reportBackground(new Tree(id, options.marker))
        this.#code = code ?? 128 + (signal ? constants.signals[signal] : 0)
        clearTimeout(this.#escalation)
        relay?.close()
        process.off('SIGINT', awaitChild)
        resolve(this.#code)
      })
    })
    if (options.diesWithParent) relay?.killWithThisProcess(this.pid)
    relay?.listen((signal, toAll) => {
      // A signal to the whole group has reached the child already, and is not forwarded.
      const childReceivedIt = toAll && sharesGroup(this.pid)
      if (signal === 'SIGTERM') this.#beginEnd(childReceivedIt ? undefined : signal)
      if (!childReceivedIt) this.signal(signal)
      // Only SIGTERM escalates. A program may survive other signals: Java prints its threads at SIGQUIT.
      if (signal === 'SIGTERM') this.#escalate()
    })
  }

  /** Resolves when the child runs. Rejects with E_CHILD when it cannot be started. */
  static async start([command = '', ...args]: readonly string[], options: ChildOptions): Promise<Child> {
    const relay = platform.hasSignals ? await SignalRelay.open() : undefined
    try {
      // Python buffers its output to a pipe, and loses it at a signal.
      const env = { PYTHONUNBUFFERED: '1', ...(options.env ?? process.env), KEEPER_EXEC: options.marker }
      const child = spawn(command, args, { stdio: 'inherit', env })
      await once(child, 'spawn')
      child.on('error', (error) => options.log(`${command}: ${error.message}`))
      return new Child(child, relay, options)
    } catch (cause) {
      relay?.close()
      throw unstartable(command, cause as NodeJS.ErrnoException)
    }
  }

  get pid(): number {
    return this.#process.pid ?? 0
  }

  /** Its exit code once it has ended. */
  get code(): number | undefined {
    return this.#code
  }

  /** Returns false if the child has already exited. */
  signal(signal: NodeJS.Signals): boolean {
    if (this.#code !== undefined) return false
    if (signal === 'SIGKILL') {
      this.#beginEnd(undefined)
      this.#isKilled = true
    }
    if (platform.hasSignals) return this.#process.kill(signal)
    // `kill` alone would end cmd.exe and leave the program that it started.
    execFile('taskkill', ['/pid', String(this.pid), '/t', '/f'], () => this.#process.kill())
    return true
  }

  /** Sends SIGTERM, then SIGKILL when the child does not end in time. */
  async stop(): Promise<number> {
    this.#beginEnd('SIGTERM')
    this.signal('SIGTERM')
    // A stopped process handles the signal only after SIGCONT.
    if (platform.hasSignals) this.signal('SIGCONT')
    this.#escalate()
    return this.ended
  }

  /**
   * Logs the processes that the child has left in the background. With `diesWithParent` it kills them, because they must not outlive a
   * slot.
   */
  async #reportBackground(tree: Tree): Promise<void> {
    const { diesWithParent, log } = this.#options
    if (!(await runsOn(tree, sleep))) return
    const names = namesOf(await tree.signal('SIGCONT'))
    const fate = diesWithParent ? 'is killed, because its slot ends' : 'runs on unwatched'
    log(`the command exited and left ${names} in the background, which ${fate}: ${FOREGROUND_ADVICE}`)
    if (diesWithParent) await tree.end()
  }

  /** Records the descendants now, because they cannot be found after a wrapper script has exited. */
  #beginEnd(signal: NodeJS.Signals | undefined): void {
    this.#ending ??= { signal }
    void this.#tree.find()
  }

  #escalate(): void {
    const { killAfterMs, log } = this.#options
    if (this.#code !== undefined || killAfterMs === undefined) return
    this.#escalation ??= setTimeout(() => {
      log(`the command did not end within ${killAfterMs} ms of SIGTERM: killing it`)
      this.signal('SIGKILL')
    }, killAfterMs)
  }
}

const startReasons: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such command',
  EACCES: 'it is not executable',
  E2BIG: 'its arguments are too long',
}

const unstartable = (command: string, cause: NodeJS.ErrnoException): KeeperError =>
  new KeeperError(
    'E_CHILD',
    `cannot start ${command}: ${startReasons[cause.code ?? ''] ?? cause.message}`,
    { command },
    { cause },
  )

/** `HUP` or `SIGHUP` → `SIGHUP`; `none` → undefined. Throws E_INVALID_ARGUMENT. */
export function parseSignal(text: string, on: OperatingSystem = platform): NodeJS.Signals | undefined {
  if (text.toLowerCase() === 'none') return undefined
  if (!on.hasSignals)
    throw invalidArgument('--signal: Windows has no signals; leave it out, and let the command watch its files')
  const name = `SIG${text.toUpperCase().replace(/^SIG/, '')}`
  if (!Object.hasOwn(constants.signals, name))
    throw invalidArgument(`--signal: "${text}" is no signal; HUP, USR1, USR2 or none`)
  return name as NodeJS.Signals
}

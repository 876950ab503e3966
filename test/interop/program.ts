import { type ChildProcessWithoutNullStreams, type SpawnOptionsWithoutStdio, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { until } from '../harness/keeper-process.js'

export type Argv = readonly [program: string, ...args: string[]]

/** A wait that takes so long has failed. */
export const hangsAfterMs = 60_000

/** A foreign program in a process group of its own. A client answers each line of input with one line of output. */
export class Program {
  readonly name: string
  /** Its standard error. */
  log = ''
  readonly #child: ChildProcessWithoutNullStreams
  readonly #lines: string[] = []
  #isClosed = false

  constructor(name: string, [program, ...args]: Argv, options: SpawnOptionsWithoutStdio) {
    this.name = name
    this.#child = spawn(program, args, { ...options, detached: true })
    const log = (text: unknown): void => {
      this.log += String(text)
    }
    this.#child.stderr.on('data', log)
    this.#child.stdin.on('error', log)
    this.#child.on('error', log).on('close', () => {
      this.#isClosed = true
    })
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.#lines.push(line))
  }

  get hasEnded(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null
  }

  /** Sends a request and gives its answer. Only one may be in flight. */
  ask(request: string): Promise<string> {
    this.#child.stdin.write(`${request}\n`)
    return this.until(`its answer to "${request}"`, () => this.#lines.shift(), 5)
  }

  /** Waits for a condition that needs this program, and fails at once when the program ends. */
  until<T>(what: string, condition: Parameters<typeof until<T>>[1], pauseMs = 200): Promise<T> {
    const whileRunning = (): ReturnType<typeof condition> => {
      if (this.hasEnded) throw new Error(`${this.name} ended before ${what}`)
      return condition()
    }
    return until(`${this.name}: ${what}`, whileRunning, hangsAfterMs, pauseMs)
  }

  /** Waits for a successful end, and gives all lines of output. */
  async output(): Promise<string[]> {
    await until(`the end of ${this.name}`, () => this.#isClosed, hangsAfterMs)
    if (this.#child.exitCode !== 0) throw new Error(`${this.name} ended with ${this.#child.exitCode}`)
    return this.#lines
  }

  /** Signals the group, and waits for the program's end. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (this.#child.pid && !this.hasEnded) process.kill(-this.#child.pid, signal)
    await until(`the end of ${this.name}`, () => this.hasEnded, hangsAfterMs)
  }
}

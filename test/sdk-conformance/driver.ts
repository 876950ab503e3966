/** The test's side of a driver. README.md specifies the lines. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { PATIENCE_MS, until } from '../harness/keeper-process.js'

type Fields = Readonly<Record<string, unknown>>

/** A line of a driver. `at` is when it came, by `performance.now()` of the test. */
export type Line = Fields & { readonly at: number }

export interface Callback extends Line {
  /** Ends it: with `result`, `error` or `panic`. */
  end(how?: Fields): Promise<unknown>
  /** A request about this callback. */
  ask(op: string, fields?: Fields): Promise<unknown>
  /** Waits for the line that says that the SDK cancelled it. */
  cancelled(): Promise<Line>
}

export class Driver {
  readonly name: string
  readonly lines: Line[] = []
  /** Callbacks that block until the test ends them. All others return at once. */
  readonly blocking = new Set<string>()
  readonly #child: ChildProcessWithoutNullStreams
  readonly #log: (text: string) => void
  readonly #closed: Promise<unknown>
  readonly #answers = new Map<unknown, (line: Line) => void>()
  readonly #taken = new Set<Line>()
  #isClosed = false
  #ids = 0

  constructor(
    name: string,
    [program = '', ...args]: readonly string[],
    env: NodeJS.ProcessEnv,
    log: (text: string) => void,
  ) {
    this.name = name
    this.#log = (text) => log(`${name} ${text.slice(0, 400)}`)
    this.#child = spawn(program, args, { env })
    this.#child.stdin.on('error', () => {})
    this.#closed = once(this.#child, 'close').then(() => {
      this.#isClosed = true
    })
    createInterface({ input: this.#child.stderr }).on('line', (text) => this.#log(`! ${text}`))
    createInterface({ input: this.#child.stdout }).on('line', (text) => this.#read(text))
  }

  get pid(): number | undefined {
    return this.#child.pid
  }

  /** Gives the result, or rejects with the error. `abort` cancels the request. Nobody has to wait for it. */
  ask(op: string, fields: Fields = {}): Promise<unknown> & { abort(): Promise<unknown> } {
    const id = ++this.#ids
    const answer = new Promise((resolve, reject) => {
      this.#answers.set(id, ({ result = null, error }) =>
        error ? reject(Object.assign(new Error(), error)) : resolve(result),
      )
    })
    answer.catch(() => {})
    const text = JSON.stringify({ ...fields, id, op })
    this.#log(`< ${text}`)
    this.#child.stdin.write(`${text}\n`)
    return Object.assign(answer, { abort: () => this.ask('abort', { request: id }) })
  }

  /** Makes these callbacks block. */
  block(...callbacks: readonly string[]): this {
    for (const callback of callbacks) this.blocking.add(callback)
    return this
  }

  /** The callbacks or events of this name so far. */
  all(name: string): Line[] {
    return this.lines.filter((line) => (line.callback ?? line.event) === name)
  }

  /** The names of its callbacks so far. */
  get callbacks(): unknown[] {
    return this.lines.flatMap(({ callback }) => callback ?? [])
  }

  /** Waits for the oldest callback or event of this name that `next` has not given yet. */
  async next(name: string): Promise<Callback> {
    const line = await this.#wait(name, () => this.all(name).find((one) => !this.#taken.has(one)))
    this.#taken.add(line)
    const ask = (op: string, fields: Fields = {}): Promise<unknown> => this.ask(op, { ...fields, n: line.n })
    return {
      ...line,
      ask,
      end: (how) => ask('return', how),
      cancelled: () => this.#wait(`the cancel of ${name}`, () => this.all('cancelled').find(({ n }) => n === line.n)),
    }
  }

  /** Waits for its first line. Rejects with the error of joining. */
  async joined(): Promise<this> {
    const { error } = await this.#wait('its first line', () => this.lines[0])
    if (error) throw Object.assign(new Error(), error)
    return this
  }

  signal(signal: NodeJS.Signals): void {
    this.#log(signal)
    this.#child.kill(signal)
  }

  /** Sends the signal, and waits until the process has ended. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    this.signal(signal)
    await this.#closed
  }

  async #wait(what: string, find: () => Line | undefined): Promise<Line> {
    const found = (): Line | undefined => {
      const line = find()
      if (!line && this.#isClosed) throw new Error(`${this.name} ended before ${what}`)
      return line
    }
    return await until(`${what} of ${this.name}`, found)
  }

  #read(text: string): void {
    this.#log(`> ${text}`)
    const line: Line = { ...JSON.parse(text), at: performance.now() }
    if (line.id !== undefined) this.#answers.get(line.id)?.(line)
    else this.lines.push(line)
    if (line.callback && !this.blocking.has(String(line.callback))) this.ask('return', { n: line.n })
  }
}

/**
 * Checks a slot or a lock again and again until the check fails, also while the process is paused. Gives the error, and the last time
 * at which it surely was the holder: when the last check that passed was asked for.
 */
export async function heldUntil(hold: Callback): Promise<{ at: number; error: unknown }> {
  let at = hold.at
  let error: unknown
  const check = (askedAt: number): void => {
    hold.ask('check').then(
      () => {
        at = askedAt
      },
      (thrown: unknown) => {
        error ??= thrown
      },
    )
  }
  const hasFailed = (): unknown => error ?? check(performance.now())
  await until('a check to fail', hasFailed, PATIENCE_MS, 40)
  return { at, error }
}

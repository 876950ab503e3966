import type { Plain } from '@keeper/proto/wire'
import { invalidArgument, shown } from '../arguments.js'
import type { Answer, Labels } from '../control/types.js'
import { KeeperClientError } from '../errors.js'
import type { Deliveries } from './deliveries.js'
import { keeperLimits } from './keeper-limits.js'
import type { OpenCall } from './memory-calls.js'
import type { MemoryEvents } from './memory-events.js'
import type { Process, Processes } from './processes.js'
import { matcherOf } from './targets.js'
import type { Timers } from './timers.js'

/** A test's stub for a command: the answers, or a function that computes them from the arguments. */
export type Reply = readonly Answer[] | ((args: unknown, to: string | Labels) => readonly Answer[])

type Request = Plain.CommandRun

/** A command, over all attempts under its id. */
interface Command {
  readonly name: string
  args: string
  attempt: number
  /**
   * The id of the call that began the newest attempt. The same call repeats after a reconnect. Another call with the
   * same command id is a retry.
   */
  call: string
  /** By the path of the process. */
  readonly answers: Map<string, Answer>
  running?: Promise<void> | undefined
}

export interface MemoryCommandsDeps {
  readonly processes: Processes
  readonly timers: Timers
  readonly deliveries: Deliveries
  readonly events: MemoryEvents
}

export class MemoryCommands {
  /** By the name of a command: what the test answers in place of the processes. */
  readonly replies = new Map<string, Reply>()
  readonly #deps: MemoryCommandsDeps
  readonly #commands = new Map<string, Command>()
  readonly #budgets = new WeakMap<Process, { readonly tokens: number; readonly atMs: number }>()
  #sent = 0

  constructor(deps: MemoryCommandsDeps) {
    this.#deps = deps
  }

  async run({ process, body, send }: OpenCall<'command.run'>): Promise<void> {
    const isNewCall = this.#commands.get(body.id)?.call !== body.call
    if (isNewCall) this.#applyRateLimit(process)
    if (body.handler) this.#deps.events.checkFence(process, body.handler)
    checkRequest(body)
    const to = body.target ?? body.labels
    const isTarget = matcherOf(to)
    const command = this.#commandOf(body)
    const reply = this.replies.get(body.name)
    const sendAnswers = (answers: readonly Answer[]): void =>
      send({ part: 0, answers: answers.map((one) => ({ ...one, resultJson: jsonOf(one.result) })) })
    if (reply)
      return sendAnswers(
        typeof reply === 'function' ? reply(body.argsJson ? JSON.parse(body.argsJson) : undefined, to) : reply,
      )
    // This first part is the receipt: the command is accepted.
    sendAnswers([])
    const isNewAttempt = command.call !== body.call
    if (!command.running && isNewAttempt)
      command.running = this.#attempt(command, body, this.#deps.processes.all().filter(isTarget)).finally(() => {
        command.running = undefined
      })
    await command.running
    sendAnswers([...command.answers.values()])
  }

  /** Sends a command from the test itself, without a timeout and without a schema check. */
  send(process: Process, name: string, given: unknown): Promise<Answer> {
    // No process can choose this id, because it has a space.
    const id = `test ${++this.#sent}/1`
    return this.#deps.deliveries.ask(process, {
      id,
      name,
      args: checkedArgs(jsonOf(given)),
      timeoutMs: 0,
      checksSchema: false,
    })
  }

  #commandOf({ id, name, argsJson }: Request): Command {
    const args = checkedArgs(argsJson)
    const command: Command = this.#commands.get(id) ?? { name, args, attempt: 0, call: '', answers: new Map() }
    // A retry may change the arguments, unless the command is running or has succeeded on every target.
    const answers = [...command.answers.values()]
    const areArgsFixed = command.running || (answers.length > 0 && answers.every(({ state }) => state === 'done'))
    if (command.name !== name || (areArgsFixed && command.args !== args)) {
      const other = command.name === name ? `${name} with other arguments` : command.name
      throw new KeeperClientError('E_CONFLICT', `the id ${id} belongs to the command ${other}: give each its own id`)
    }
    command.args = args
    this.#commands.set(id, command)
    return command
  }

  /** Sends the command to the targets that have not answered `done`. */
  async #attempt(command: Command, request: Request, targets: readonly Process[]): Promise<void> {
    const { name, args, answers } = command
    const { commandsAtOnceMax, commandTimeoutMs } = keeperLimits
    const [atOnce, timeoutMs] = [request.atOnce || commandsAtOnceMax, request.timeoutMs || commandTimeoutMs]
    const delivery = { id: `${request.id}/${++command.attempt}`, name, args, timeoutMs, checksSchema: true }
    command.call = request.call
    for (const [path, { state }] of answers) if (state !== 'done') answers.delete(path)
    const queue = targets.filter(({ path }) => !answers.has(path))
    const work = async (): Promise<void> => {
      for (let next = queue.shift(); next; next = queue.shift())
        answers.set(next.path, await this.#deps.deliveries.ask(next, delivery))
    }
    await Promise.all(Array.from({ length: Math.min(atOnce, commandsAtOnceMax, queue.length) }, work))
  }

  /** Applies the rate limit, or throws E_TOO_MANY. It is a token bucket with a burst of two seconds. */
  #applyRateLimit(process: Process): void {
    const perSecond = keeperLimits.commandsPerSecond
    const atMs = this.#deps.timers.nowMs()
    const before = this.#budgets.get(process) ?? { tokens: 2 * perSecond, atMs }
    const tokens = Math.min(2 * perSecond, before.tokens + ((atMs - before.atMs) * perSecond) / 1_000)
    if (tokens < 1) throw new KeeperClientError('E_TOO_MANY', `a process sends at most ${perSecond} commands a second`)
    this.#budgets.set(process, { tokens: tokens - 1, atMs })
  }
}

function checkRequest({ id, name, atOnce, timeoutMs }: Request): void {
  for (const [what, text] of Object.entries({ id, command: name }))
    if (!/^[\w.:-]{1,128}$/.test(text))
      throw invalidArgument(`${what} ${shown(text)}: expected 1 to 128 letters, digits, "_", "-", "." or ":"`)
  if (name.startsWith('keeper:')) throw invalidArgument(`command ${name}: names that begin with "keeper:" are reserved`)
  if (Math.max(atOnce, timeoutMs) > 2 ** 31) throw invalidArgument('atOnce and timeoutMs are at most 2^31')
}

const jsonOf = (value: unknown): string => JSON.stringify(value) ?? ''

function checkedArgs(json: string): string {
  if (Buffer.byteLength(json) > keeperLimits.commandBytesMax)
    throw new KeeperClientError('E_TOO_LARGE', `the arguments have more than ${keeperLimits.commandBytesMax} bytes`)
  return json
}

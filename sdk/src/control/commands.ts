import type { Command__Output, CommandAck, CommandInfo } from '@keeper/proto/wire'
import { checkFunction, checkObject, shown, wrong } from '../arguments.js'
import { cutReason, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { type Outcome, runTask } from './task.js'
import type { Task } from './types.js'

export type CommandHandler = (args: never, task: Task) => unknown

export interface CommandOptions {
  /** JSON Schema of the arguments. The keepers refuse others before this process sees them. */
  readonly schema?: object
  /** For `keeper cmd list`. */
  readonly description?: string
}

interface Served {
  readonly handler: CommandHandler
  readonly info: CommandInfo
}

/** A command that came, and its last answer once there is one. */
interface Running {
  readonly controller: AbortController
  ack?: CommandAck
}

export interface CommandsDeps {
  readonly runtime: Runtime
  /** Sends an answer on the live stream. Without one it is lost, and the keepers ask again. */
  answer(ack: CommandAck): void
  /** The list of served commands changed. */
  changed(): void
}

/** Runs the commands that keepers bring, each id at most once. */
export class Commands {
  readonly #deps: CommandsDeps
  readonly #served = new Map<string, Served>()
  /** Oldest first. */
  readonly #known = new Map<string, Running>()
  /** Commands wait until the process takes part in its role. */
  #waiting: Command__Output[] | undefined = []

  constructor(deps: CommandsDeps) {
    this.#deps = deps
  }

  get served(): CommandInfo[] {
    return [...this.#served.values()].map(({ info }) => info)
  }

  /** Returns how to stop serving it. Throws E_INVALID_ARGUMENT. */
  serve(name: string, handler: CommandHandler, options: CommandOptions = {}): () => void {
    if (typeof name !== 'string' || !/^[\w.:-]{1,128}$/.test(name))
      throw wrong(`command name: expected letters, digits, "_", "-", "." or ":", got ${shown(name)}`)
    checkFunction('the handler', handler)
    checkObject('options', options)
    if (options.schema !== undefined) checkObject('schema', options.schema)
    if (this.#served.has(name)) throw wrong(`command ${name} has a handler already`)
    const schemaJson = options.schema ? checkedJson('schema', options.schema) : ''
    const served = { handler, info: { name, description: cutReason(String(options.description ?? '')), schemaJson } }
    checkedJson('the list of commands', [...this.served, served.info], limits.sentFrameBytes)
    this.#served.set(name, served)
    this.#deps.changed()
    return () => {
      if (this.#served.get(name) !== served) return
      this.#served.delete(name)
      this.#deps.changed()
    }
  }

  /** The process takes part from now on: commands that waited are run. */
  begin(): void {
    const waiting = this.#waiting ?? []
    this.#waiting = undefined
    for (const command of waiting) this.receive(command)
  }

  /** The process takes no part any more: commands wait as they did before `begin`. */
  pause(): void {
    this.#waiting ??= []
  }

  receive(command: Command__Output): void {
    const known = this.#known.get(command.id)
    if (command.cancel) this.#cancel(command.id, known)
    else if (known?.ack) this.#deps.answer(known.ack)
    else if (known) return
    else if (!this.#waiting) void this.#run(command)
    else if (!this.#waiting.some(({ id }) => id === command.id)) this.#waiting.push(command)
  }

  #cancel(id: string, known: Running | undefined): void {
    this.#waiting = this.#waiting?.filter((command) => command.id !== id)
    if (!known) this.#deps.answer({ id, state: 'ACK_STATE_REJECTED', reason: 'it was cancelled before it ran' })
    else if (known.ack) this.#deps.answer(known.ack)
    else known.controller.abort(new KeeperClientError('E_STOPPED', 'the command was cancelled'))
  }

  async #run({ id, kind, payload, timeoutMs }: Command__Output): Promise<void> {
    const running: Running = { controller: new AbortController() }
    this.#remember(id, running)
    const served = this.#served.get(kind)
    const finish = (ack: CommandAck) => {
      running.ack = { ...ack, id }
      this.#deps.answer(running.ack)
    }
    if (!served) {
      const names = [...this.#served.keys()].join(', ')
      return finish({
        state: 'ACK_STATE_REJECTED',
        reason: `it serves no command ${kind}; there are: ${names || 'none'}`,
      })
    }
    const outcome = await runTask(
      this.#deps.runtime,
      (task) => served.handler((payload.length > 0 ? JSON.parse(payload.toString()) : undefined) as never, task),
      {
        limitMs: timeoutMs || Number.POSITIVE_INFINITY,
        controller: running.controller,
        onProgress: (share, text) =>
          this.#deps.answer({
            id,
            state: 'ACK_STATE_RECEIVED',
            progress: Math.round(share * 1_000),
            reason: cutReason(text),
          }),
      },
    )
    // A handler that is late may have done its work: no answer is the true one.
    if (outcome.kind !== 'late') finish(ackOf(outcome))
  }

  #remember(id: string, running: Running): void {
    this.#known.set(id, running)
    if (this.#known.size <= limits.commandsKnownMax) return
    for (const [old, { ack, controller }] of this.#known)
      if (ack || controller.signal.aborted) {
        this.#known.delete(old)
        return
      }
  }
}

function ackOf(outcome: Exclude<Outcome, { kind: 'late' }>): CommandAck {
  if (outcome.kind === 'failed') {
    const state = outcome.code === 'E_REJECTED' ? 'ACK_STATE_REJECTED' : 'ACK_STATE_FAILED'
    return { state, reason: cutReason(outcome.reason) }
  }
  try {
    const result = Buffer.from(JSON.stringify(outcome.result) ?? '')
    if (result.length <= limits.commandBytesMax) return { state: 'ACK_STATE_APPLIED', result }
    const reason = `done, but its result has ${result.length} bytes: at most ${limits.commandBytesMax}`
    return { state: 'ACK_STATE_FAILED', reason }
  } catch (error) {
    return { state: 'ACK_STATE_FAILED', reason: cutReason(`done, but its result is no JSON: ${messageOf(error)}`) }
  }
}

/** A value as JSON. Throws E_INVALID_ARGUMENT or E_TOO_LARGE when it cannot travel. */
export function checkedJson(what: string, value: unknown, bytesMax: number = limits.commandBytesMax): string {
  let json: string
  try {
    json = JSON.stringify(value) ?? ''
  } catch (error) {
    throw wrong(`${what} is no JSON: ${messageOf(error)}`)
  }
  const bytes = Buffer.byteLength(json)
  if (bytes > bytesMax) throw new KeeperClientError('E_TOO_LARGE', `${what} has ${bytes} bytes: at most ${bytesMax}`)
  return json
}

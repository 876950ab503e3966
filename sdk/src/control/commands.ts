import type { Command__Output, CommandAck, CommandInfo } from '@keeper/proto/wire'
import { checkedJson, checkFunction, checkObject, invalidArgument, shown } from '../arguments.js'
import { hashOf } from '../core/values.js'
import { cutReason, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Runtime } from '../runtime.js'
import { type Ending, runTask, within } from './task.js'
import type { Task } from './types.js'

export type CommandHandler = (args: never, task: Task) => unknown

export interface CommandOptions {
  /** JSON Schema of the arguments. The keepers refuse invalid arguments before this process sees them. */
  readonly schema?: object
  /** For `keeper cmd list`. */
  readonly description?: string
}

interface Served {
  readonly handler: CommandHandler
  readonly info: CommandInfo
}

/** A received command, and its final answer once it has one. */
interface CommandRun {
  readonly controller: AbortController
  /** A digest of the command's name and arguments. Keepers forget old ids, so another command may reuse an id. */
  readonly digest: string
  /** `id/attempt` of the newest attempt, which gets the answer. */
  wireId: string
  ack?: CommandAck
  /** The handler resolved. No further attempt runs it. */
  isDone?: boolean
  /** Resolves when the handler has ended. */
  ended?: Promise<void>
}

export interface CommandsDeps {
  readonly runtime: Runtime
  /** Sends an answer on the live stream. Without a stream it is dropped, and the keepers resend the command. */
  answer(ack: CommandAck): void
  changed(): void
}

/** Runs the commands that keepers send. A repeated id runs again only if its last run failed. */
export class Commands {
  readonly #deps: CommandsDeps
  readonly #served = new Map<string, Served>()
  /** By id, oldest first. */
  readonly #runs = new Map<string, CommandRun>()
  /** Commands that are queued until `begin`; undefined while commands run at once. */
  #waiting: Command__Output[] | undefined = []
  #ending: Promise<unknown> | undefined

  constructor(deps: CommandsDeps) {
    this.#deps = deps
  }

  get served(): CommandInfo[] {
    return [...this.#served.values()].map(({ info }) => info)
  }

  /** Registers a handler. Returns a function that removes it. Throws E_INVALID_ARGUMENT. */
  serve(name: string, handler: CommandHandler, options: CommandOptions = {}): () => void {
    if (typeof name !== 'string' || !/^[\w.:-]{1,128}$/.test(name))
      throw invalidArgument(`command name: expected letters, digits, "_", "-", "." or ":", got ${shown(name)}`)
    checkFunction('the handler', handler)
    checkObject('options', options)
    if (options.schema !== undefined) checkObject('schema', options.schema)
    if (this.#served.has(name)) throw invalidArgument(`command ${name} has a handler already`)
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

  /** Starts running commands, the queued ones first. */
  begin(): void {
    const waiting = this.#waiting ?? []
    this.#waiting = this.#ending = undefined
    for (const command of waiting) this.receive(command)
  }

  /** Aborts the running commands, and queues new ones until the next `begin`. */
  async end(): Promise<void> {
    this.#waiting ??= []
    const running = [...this.#runs.values()].filter(({ ack }) => !ack)
    for (const { controller } of running) controller.abort(new KeeperClientError('E_STOPPED', 'this process leaves'))
    this.#ending ??= within(this.#deps.runtime, limits.handlersEndMs, Promise.all(running.map(({ ended }) => ended)))
    await this.#ending
  }

  receive(command: Command__Output): void {
    const { id, cancel } = command
    const known = this.#runOf(command)
    // A newer attempt takes over the existing run, and gets its answer.
    if (known && attemptOf(id) > attemptOf(known.wireId)) known.wireId = id
    if (cancel) this.#waiting = this.#waiting?.filter((one) => one.id !== id)
    // A known command gets its answer again, or keeps running. A new one runs now, or is queued until `begin`.
    if (known?.ack) this.#deps.answer({ ...known.ack, id })
    else if (known) {
      if (cancel && id === known.wireId)
        known.controller.abort(new KeeperClientError('E_STOPPED', 'the command was cancelled'))
    } else if (cancel) this.#deps.answer({ id, state: 'ACK_STATE_REJECTED', reason: 'it was cancelled before it ran' })
    else if (!this.#waiting) {
      const running: CommandRun = { controller: new AbortController(), digest: digestOf(command), wireId: id }
      this.#remember(idOf(id), running)
      running.ended = this.#run(command, running)
    } else if (!this.#waiting.some((one) => one.id === id)) this.#waiting.push(command)
  }

  /** The existing run that answers this attempt; undefined if the command must run. */
  #runOf(command: Command__Output): CommandRun | undefined {
    const known = this.#runs.get(idOf(command.id))
    // A different digest means another command with the same id. A cancel is matched by its id alone.
    if (!known || (!command.cancel && known.digest !== digestOf(command))) return undefined
    const hasFailed = known.ack && !known.isDone
    return hasFailed && attemptOf(command.id) > attemptOf(known.wireId) ? undefined : known
  }

  async #run({ id, kind, payload, timeoutMs }: Command__Output, running: CommandRun): Promise<void> {
    const served = this.#served.get(kind)
    const finish = (ack: CommandAck) => {
      running.ack = { ...ack, id: running.wireId }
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
            id: running.wireId,
            state: 'ACK_STATE_RECEIVED',
            progress: Math.round(share * 1_000),
            reason: cutReason(text),
          }),
      },
    )
    // `late` means that the handler timed out. It is still running, so its real result is awaited.
    const ending = outcome.kind === 'late' ? await outcome.ended : outcome
    running.isDone = ending.kind === 'done'
    // The timed-out attempt gets no answer, so the keepers record `unknown`. The result is stored for a retry.
    if (outcome.kind === 'late' && running.wireId === id) running.ack = ackOf(ending)
    else finish(ackOf(ending))
  }

  /** Stores a run. Above the limit, it forgets the oldest run that is answered or aborted. */
  #remember(id: string, running: CommandRun): void {
    this.#runs.set(id, running)
    if (this.#runs.size <= limits.commandsKnownMax) return
    for (const [old, { ack, controller }] of this.#runs)
      if (ack || controller.signal.aborted) {
        this.#runs.delete(old)
        return
      }
  }
}

const idOf = (wireId: string): string => wireId.split('/')[0] ?? ''
const attemptOf = (wireId: string): number => Number(wireId.split('/')[1] ?? 0)
const digestOf = ({ kind, payload }: Command__Output): string => `${kind} ${hashOf(payload)}`

function ackOf(outcome: Ending): CommandAck {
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
    return {
      state: 'ACK_STATE_FAILED',
      reason: cutReason(`done, but its result is not valid JSON: ${messageOf(error)}`),
    }
  }
}

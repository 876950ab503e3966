import { type Plain, type SparseQuestion, sparseQuestion } from '@keeper/proto/wire'
import { checkFunction, checkObject, invalidArgument, shown } from '../arguments.js'
import type { Caller } from '../core/calls.js'
import { cutReason, KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'
import type { HandlerScope } from './handler-scope.js'
import { namesOf } from './pick.js'
import { checkCron, checkTimeZone } from './schedule.js'
import { within } from './task.js'
import type { Event, Firing, Instance, Strategy } from './types.js'

const kinds = [
  ...['instance.active', 'instance.draining', 'instance.left', 'instance.lost'],
  ...['slot.taken', 'slot.free', 'config.published', 'config.refused'],
  ...['rollout.done', 'rollout.reverted', 'host.lost', 'problem.opened', 'problem.closed'],
]

/** An event as the keeper sends it. A schedule's firing has `schedule` and `atWallMs`. */
type WireEvent = Event & { readonly schedule?: string; readonly atWallMs?: number }

/** Handlers get `configs` only with the events that have some. */
const eventOf = ({ configs, ...rest }: Plain.HandlerEvent): WireEvent =>
  ({ ...rest, ...(configs.length > 0 && { configs }) }) as WireEvent

interface Handler {
  /** The subscription that is sent to the keepers: an event filter or a schedule. */
  readonly events?: { readonly kind: string; readonly role?: string }
  readonly schedules?: { readonly cron: string; readonly timeZone: string }
  readonly run: (event: WireEvent) => unknown
}

/** The newest received attempt of a task. A task is a keeper's request to run the handlers for an event. */
interface Attempt {
  readonly attempt: number
  readonly id: string
  /** The handlers that have completed its event. */
  readonly done: Set<Handler>
  /** Resolves with the reason of a failure, or with undefined on success. */
  readonly outcome: Promise<string | undefined>
}

export interface HandlersDeps {
  readonly runtime: Runtime
  readonly log: Logger
  readonly scope: HandlerScope
  readonly call: Caller
  /** The instances of a role that may be picked. */
  choosable(role: string): Promise<readonly Instance[]>
}

export class Handlers {
  readonly #deps: HandlersDeps
  readonly #strategies = new Map<string, Strategy>()
  readonly #handlers = new Set<Handler>()
  /** The newest attempt, by task id. */
  readonly #running = new Map<string, Attempt>()
  /** One promise for each event in flight. It resolves when the handlers have ended and the result is reported. */
  readonly #inFlight = new Set<Promise<void>>()
  /** The last error that was logged for the `handlers.serve` call, so that a repeat is not logged. */
  #refusal = ''
  #serving = new AbortController()
  #isUpdateScheduled = false

  constructor(deps: HandlersDeps) {
    this.#deps = deps
  }

  get isBusy(): boolean {
    return this.#inFlight.size > 0
  }

  /** Waits briefly for the running handlers, so that no other process handles their events concurrently. */
  async finish(): Promise<void> {
    await within(this.#deps.runtime, limits.handlersEndMs, Promise.all(this.#inFlight))
  }

  /** As `Keeper.strategy`. */
  addStrategy(name: string, strategy: Strategy): () => void {
    if (typeof name !== 'string' || !/^[\w.:-]{1,128}$/.test(name))
      throw invalidArgument(`strategy name: expected letters, digits, "_", "-", "." or ":", got ${shown(name)}`)
    checkFunction('the strategy', strategy)
    if (this.#strategies.has(name)) throw invalidArgument(`strategy ${name} is there already`)
    this.#strategies.set(name, strategy)
    this.#changed()
    return () => {
      if (this.#strategies.get(name) !== strategy) return
      this.#strategies.delete(name)
      this.#changed()
    }
  }

  /** As `Keeper.onEvent`. */
  onEvent(which: { readonly kind: string; readonly role?: string }, handler: (event: Event) => unknown): () => void {
    checkObject('the first argument', which)
    checkFunction('the handler', handler)
    const { kind, role } = which
    if (!kinds.includes(kind)) throw invalidArgument(`kind ${shown(kind)}: expected one of ${kinds.join(', ')}`)
    if (role !== undefined && (typeof role !== 'string' || !/^[^/]+\/[^/]+$/.test(role)))
      throw invalidArgument(`role ${shown(role)}: expected CLUSTER/ROLE, e.g. push/room`)
    if (role !== undefined && /^(config|host)\./.test(kind)) throw invalidArgument(`${kind} has no role: leave it out`)
    return this.#add({ events: { kind, ...(role !== undefined && { role }) }, run: handler })
  }

  /** As `Keeper.onSchedule`. */
  onSchedule(cron: string, options: { readonly timeZone?: string }, handler: (firing: Firing) => unknown): () => void {
    checkCron(cron)
    checkObject('options', options)
    const { timeZone = 'UTC' } = options
    checkTimeZone(timeZone)
    checkFunction('the handler', handler)
    const run = ({ id, atWallMs = 0 }: WireEvent) => handler({ id, at: new Date(atWallMs) })
    return this.#add({ schedules: { cron: cron.trim().split(/\s+/).join(' '), timeZone }, run })
  }

  #add(handler: Handler): () => void {
    this.#handlers.add(handler)
    this.#changed()
    return () => {
      if (this.#handlers.delete(handler)) this.#changed()
    }
  }

  /** Sends the handlers to the keepers, once for all changes in this tick. */
  #changed(): void {
    if (this.#isUpdateScheduled) return
    this.#isUpdateScheduled = true
    this.#deps.runtime.defer(() => {
      this.#isUpdateScheduled = false
      this.#serve()
    })
  }

  /** Opens a long-lived call that registers the current handlers and receives their work. Cancels the previous call. */
  #serve(): void {
    const previousCall = this.#serving
    this.#serving = new AbortController()
    const { signal } = this.#serving
    const body = {
      strategies: [...this.#strategies.keys()],
      events: [...this.#handlers].flatMap(({ events }) => events ?? []),
      schedules: [...this.#handlers].flatMap(({ schedules }) => schedules ?? []),
    }
    const onPart = (work: Plain.HandlersWork): void => void this.#receive(work)
    this.#deps.call('handlers.serve', body, { signal, onPart, isLongLived: true }).catch((error: unknown) => {
      if (signal.aborted || (error instanceof KeeperClientError && ['E_STOPPED', 'E_FENCED'].includes(error.code)))
        return
      this.#deps.runtime.setTimer(limits.handlersRetryMs, () => signal.aborted || this.#changed())
      if (this.#refusal === messageOf(error)) return
      this.#refusal = messageOf(error)
      this.#deps.log.warn(
        { error },
        `keeper: strategies and handlers of this process are not served: ${messageOf(error)}`,
      )
    })
    previousCall.abort(new KeeperClientError('E_STOPPED', 'this process serves others now'))
  }

  async #receive({ fault, ask, task }: Plain.HandlersWork): Promise<void> {
    if (fault !== undefined) this.#deps.log.warn({}, `keeper: ${fault}`)
    if (ask) {
      const failed = (error: unknown) => ({ names: [], reason: cutReason(messageOf(error)) })
      const answer = await this.#choose(sparseQuestion(ask.question)).catch(failed)
      await this.#deps.call('strategy.answer', { id: ask.id, ...answer }).catch(() => {})
    }
    if (!task) return
    const handled = this.#handle(task.task, task.attempt, eventOf(task.event))
    const handling: Promise<void> = handled.finally(() => this.#inFlight.delete(handling))
    this.#inFlight.add(handling)
  }

  async #choose({ role, strategy: name, ...ask }: SparseQuestion): Promise<{ names: string[] }> {
    const strategy = this.#strategies.get(name)
    if (!strategy) throw new Error('this process does not serve it any more')
    const instances = await this.#deps.choosable(role)
    // A count of 0 means all.
    return { names: namesOf(strategy(instances, { ...ask, count: ask.count || instances.length }), instances) }
  }

  async #handle(task: string, attempt: number, event: WireEvent): Promise<void> {
    const known = this.#running.get(task)
    // A retry skips the handlers that already completed this event.
    const done = known?.id === event.id ? known.done : new Set<Handler>()
    // A duplicate attempt is reported again, because keepers that were restored lack its result.
    const isRepeated = known?.attempt === attempt && known.id === event.id
    const outcome = isRepeated ? known.outcome : this.#runDue(task, attempt, event, done)
    this.#running.set(task, { attempt, id: event.id, done, outcome })
    const reason = await outcome
    await this.#deps
      .call(
        'handlers.done',
        { task, attempt, event: event.id, ...(reason !== undefined && { reason }) },
        { retriesWhenBusy: true },
      )
      .catch(() => {})
    // Only a success is forgotten. After a failure, the retry needs `done`.
    if (reason === undefined && this.#running.get(task)?.done === done) this.#running.delete(task)
  }

  /** Runs the matching handlers that have not completed `event`. Returns the first failure's reason, if any. */
  async #runDue(task: string, attempt: number, event: WireEvent, done: Set<Handler>): Promise<string | undefined> {
    const due = [...this.#handlers].filter((handler) => !done.has(handler) && isFor(handler, event))
    const failureOf = async (handler: Handler): Promise<string | undefined> => {
      try {
        await this.#deps.scope.run({ task, attempt }, () => handler.run(event))
        done.add(handler)
        return undefined
      } catch (error) {
        this.#deps.log.warn(
          { error, event: event.id },
          `keeper: a handler of ${event.kind} failed: ${messageOf(error)}`,
        )
        return cutReason(messageOf(error)) || 'it failed without a reason'
      }
    }
    const failures = await Promise.all(due.map(failureOf))
    // If no handler matches any more, the attempt fails, so that another process can handle the event.
    return due.length + done.size === 0 ? 'its handler was removed' : failures.find((one) => one !== undefined)
  }
}

const isFor = ({ events, schedules }: Handler, { kind, role, schedule }: WireEvent): boolean =>
  schedule === undefined
    ? events?.kind === kind && (events.role === undefined || events.role === role)
    : schedules !== undefined && `${schedules.timeZone} ${schedules.cron}` === schedule

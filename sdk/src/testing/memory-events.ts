import type { Plain } from '@keeper/proto/wire'
import type { Fence } from '../control/handler-scope.js'
import type { Event } from '../control/types.js'
import { KeeperClientError } from '../errors.js'
import type { CancelTimer } from '../runtime.js'
import { keeperLimits } from './keeper-limits.js'
import type { OpenCall } from './memory-calls.js'
import type { Process, Processes } from './processes.js'
import type { Served, Serving } from './serving.js'
import type { Timers } from './timers.js'

/** An event that one role has to handle. A role has one task for each subject: a slot, an instance or a config. */
interface Task {
  readonly path: string
  readonly role: string
  event: Event
  /** A newer event that came while a handler was running. */
  next?: Event | undefined
  attempt: number
  failures: number
  /** The process that runs the handler. */
  process?: Process | undefined
  /** Set while the task waits for a retry or for the rate limit. */
  isPaused?: boolean
  cancelTimer?: CancelTimer
  /** Set for an event that the test played. The test gets the outcome, and a failure is not retried. */
  readonly report?: (reason: string | undefined) => void
}

const minuteMs = 60_000
/** Pauses longer than this do not keep Node alive, because a handler may fail for ever. */
const awaitedPauseMsMax = 4_000

export const handles = ({ events }: Pick<Served, 'events'>, event: Plain.EventFilter): boolean =>
  // A filter without a role matches every role.
  events.some(({ kind, role = event.role }) => kind === event.kind && role === event.role)

/** Gives each event to one process of each role that handles it, until a handler has resolved. */
export class MemoryEvents {
  readonly #processes: Processes
  readonly #serving: Serving
  readonly #timers: Timers
  /** The event filters that each role has ever registered. Matching events wait while the role has no process. */
  readonly #handled = new Map<string, Served['events']>()
  readonly #tasks = new Map<string, Task>()
  /** The times of a role's recent events for one slot, instance or config, for the rate limit. */
  readonly #recent = new Map<string, readonly number[]>()
  #ids = 0

  constructor(processes: Processes, serving: Serving, timers: Timers) {
    this.#processes = processes
    this.#serving = serving
    this.#timers = timers
    processes.emit = (subject, event) => this.#add(subject, event)
    processes.onChange(() => this.#assign())
  }

  /** Registers a process's handlers, and resends its unfinished tasks on the new call. */
  serves({ process, body }: OpenCall<'handlers.serve'>): void {
    const before = this.#handled.get(process.role) ?? []
    this.#handled.set(process.role, [...before, ...body.events.filter((one) => !handles({ events: before }, one))])
    for (const task of this.#tasks.values()) if (task.process === process) this.#send(task)
  }

  /** Creates no further events until a process registers its handlers again. */
  stop(): void {
    this.#handled.clear()
  }

  done(process: Process, { task: path, attempt, reason }: Plain.HandlersDone): void {
    const task = this.#tasks.get(path)
    if (task?.process === process && task.attempt === attempt) this.#finish(task, reason)
  }

  /** Throws E_FENCED unless the handler still has its task. */
  checkFence(process: Process, { task: path, attempt }: Fence): void {
    const task = this.#tasks.get(path)
    if (task?.process !== process || task.attempt !== attempt)
      throw new KeeperClientError('E_FENCED', 'this handler was replaced: its event went to another process')
  }

  /** Delivers a test's event to each role for which `eventFor` returns one. Rejects with a handler's failure. */
  async play(what: string, eventFor: (served: Served) => Pick<Event, 'kind'> | undefined): Promise<void> {
    const roles = new Set<string>()
    for (const { process, body } of this.#candidates()) {
      const given = process.peer && !roles.has(process.role) && eventFor(body)
      if (!given) continue
      roles.add(process.role)
      const reason = await this.#playAt(process, { id: `test:${++this.#ids}`, labels: {}, ...given })
      if (reason !== undefined) throw new KeeperClientError('E_REJECTED', `the handler of ${what} failed: ${reason}`)
    }
    if (roles.size === 0) throw new KeeperClientError('E_NOT_FOUND', `no process handles ${what}`)
  }

  async #playAt(process: Process, event: Event): Promise<string | undefined> {
    let outcome: { readonly reason: string | undefined } | undefined
    const report = (reason: string | undefined): void => {
      outcome = { reason }
    }
    const task: Task = { path: `test/${this.#ids}`, role: process.role, event, attempt: 0, failures: 0, report }
    this.#tasks.set(task.path, task)
    this.#give(task, process)
    const { reason } = await this.#processes.until(() => {
      if (outcome || process.peer) return outcome
      if (process.ended) this.#finish(task, undefined)
      throw new KeeperClientError('E_CONNECTION', `${process.identity.instance} is not connected`)
    })
    return reason
  }

  /** Creates a task for each role that handles the event. It replaces a waiting event of the same subject. */
  #add(subject: string, given: Omit<Event, 'id'>): void {
    for (const [role, events] of this.#handled) {
      if (!handles({ events }, given)) continue
      const path = `${role}/${subject}`
      const event = { ...given, id: `${given.kind}:${++this.#ids}` }
      const before = this.#tasks.get(path)
      if (before?.process) before.next = event
      else this.#tasks.set(path, { path, role, event, attempt: before?.attempt ?? 0, failures: 0 })
    }
  }

  /** Processes that are not stopped: active ones first, then by how long they have served. */
  #candidates(): OpenCall<'handlers.serve'>[] {
    const isIdle = ({ process }: OpenCall<'handlers.serve'>): number => Number(process.state !== 'active')
    const running = this.#serving.all().filter(({ process }) => !process.isStopped)
    return running.sort((a, b) => isIdle(a) - isIdle(b))
  }

  #assign(): void {
    const tasks = [...this.#tasks.values()].filter(({ report }) => !report)
    const isRunning = ({ process }: Task): boolean => process !== undefined && !process.ended
    for (const task of tasks) {
      if (isRunning(task) || task.isPaused) continue
      const next = this.#candidates().find(
        ({ process, body }) => process.role === task.role && handles(body, task.event),
      )
      const running = tasks.filter((one) => one.role === task.role && isRunning(one))
      if (next && running.length < keeperLimits.eventsAtOnceMax && this.#passesRateLimit(task))
        this.#give(task, next.process)
    }
  }

  /** Applies the rate limit. Returns false and pauses the task if its subject had too many events in a minute. */
  #passesRateLimit(task: Task): boolean {
    const { configs } = task.event
    const about = configs ? `${task.role} config ${configs[0]}` : task.path
    const nowMs = this.#timers.nowMs()
    const recent = (this.#recent.get(about) ?? []).filter((atMs) => nowMs - atMs < minuteMs)
    const isAllowed = recent.length < keeperLimits.eventsPerMinuteMax
    if (isAllowed) this.#recent.set(about, [...recent, nowMs])
    else this.#pause(task, (recent[0] ?? nowMs) + minuteMs - nowMs)
    return isAllowed
  }

  #give(task: Task, process: Process): void {
    const { handlerMs } = keeperLimits
    task.process = process
    task.attempt++
    task.cancelTimer?.()
    task.cancelTimer = this.#timers.set(handlerMs, () => {
      this.#finish(task, `it did not end within ${handlerMs / minuteMs} minutes`)
      this.#processes.changed()
    })
    this.#send(task)
  }

  #send({ process, path, attempt, event }: Task): void {
    if (process) this.#serving.send(process, { task: { task: path, attempt, event: { configs: [], ...event } } })
  }

  #finish(task: Task, reason: string | undefined): void {
    const { path, role, attempt, next, report } = task
    const { handlerRetryFirstMs, handlerRetryMsMax } = keeperLimits
    task.cancelTimer?.()
    task.process = undefined
    report?.(reason)
    if (next) this.#tasks.set(path, { path, role, event: next, attempt, failures: 0 })
    else if (reason === undefined || report) this.#tasks.delete(path)
    else this.#pause(task, Math.min(handlerRetryFirstMs * 2 ** task.failures++, handlerRetryMsMax))
  }

  #pause(task: Task, pauseMs: number): void {
    const resume = (): void => {
      task.isPaused = false
      this.#processes.changed()
    }
    task.cancelTimer?.()
    task.process = undefined
    task.isPaused = true
    task.cancelTimer = this.#timers.set(pauseMs, resume, pauseMs <= awaitedPauseMsMax)
  }
}

import { once } from 'node:events'
import { isDeepStrictEqual } from 'node:util'
import type { Plain } from '@keeper/proto'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { pathOf, roleOf } from '../../../model/process.js'
import { readRecord, readRecords } from '../../../model/read.js'
import type { HandlingRecord, ServesRecord, TaskRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../../model/records.js'
import type { Controller, Reconciler } from '../../../runtime/controller.js'
import type { Actor } from '../../../runtime/transact.js'
import { bySystem, transact } from '../../../runtime/transact.js'
import type { Rights } from '../../../session/rights.js'
import type { CallStream } from '../../../session/stream/calls.js'
import type { Session } from '../../../session/stream/session.js'
import { eventKey, failedTask } from './assignments.js'
import { deniedParts, eventFor, type RightsOf, rightsIn } from './permitted.js'
import { faultOfSchedule, scheduleKey } from './schedules.js'

const namespace = DEFAULT_NAMESPACE

type Stream = CallStream<'handlers.serve'>

/**
 * Tracks this member's processes that serve strategies, events and schedules. Each keeps one streaming call open,
 * and receives its tasks on it.
 */
export class Serving implements Controller {
  readonly name = 'handlers'
  readonly runsOn = 'every-member'
  readonly watches = ['task'] as const
  readonly #platform: Actor & { readonly access: RightsOf }
  /** By session id. */
  readonly #streams = new Map<string, { readonly stream: Stream; readonly rights: Rights }>()

  constructor(platform: Actor & { readonly access: RightsOf }) {
    this.#platform = platform
  }

  /** Resends all tasks, because a snapshot may have brought new ones. A process ignores a duplicate attempt. */
  open(): Reconciler {
    if (this.#streams.size > 0) this.#sendTasks()
    return {
      changed: ({ path, kv }) => {
        if (kv) this.#sendTask(path, decodeRecord('task', kv.value))
        return false
      },
    }
  }

  /** `handlers.serve`: registers a process's handlers, until its next such call. Rejects with E_TOO_MANY. */
  async serve(session: Session, body: Plain.HandlersServe, stream: Stream): Promise<void> {
    const id = String(session.id)
    const { record, faults } = this.#recordOf(session, body)
    for (const fault of [...faults, ...deniedParts(session.rights, record)]) stream.send({ fault })
    await this.#register(session, record, stream.signal)
    stream.signal.throwIfAborted()
    this.#streams.set(id, { stream, rights: session.rights })
    this.#sendTasks(roleOf(pathOf(session.identity)), id)
    try {
      await once(stream.signal, 'abort')
    } finally {
      if (this.#streams.get(id)?.stream === stream) this.#streams.delete(id)
    }
  }

  /** Sends a strategy request to a process; false when it has no stream here. */
  ask(session: string, ask: Plain.StrategyAsk): boolean {
    const stream = this.#streams.get(session)?.stream
    stream?.send({ ask })
    return stream !== undefined
  }

  /** `handlers.done`: completes or retries a task. It ignores the report if the task was reassigned meanwhile. */
  async done(session: Session, { task: path, attempt, event, reason }: Plain.HandlersDone): Promise<void> {
    await transact(this.#platform, bySystem, (tx) => {
      const record = tx.get('task', path)
      if (!record || !isHeldBy(record, session, attempt) || record.event.id !== event) return
      // A `reason` means that the handler failed. After a success the queued event follows, or the task is deleted.
      if (reason !== undefined)
        tx.set('task', path, failedTask(record, reason.slice(0, limits.reasonBytesMax), tx.wallMs))
      else tx.set('task', path, record.next && { v: 1, event: record.next, attempt: record.attempt })
    })
  }

  /** Throws E_FENCED unless this session still holds this attempt of the task. */
  async checkHandler(session: Session, { task, attempt }: Plain.HandlerFence): Promise<void> {
    const { member } = this.#platform
    await member.linearizableRead()
    const stored = readRecord(member.store, namespace, 'task', task)
    if (!stored || !isHeldBy(stored.record, session, attempt))
      throw new KeeperError(
        'E_FENCED',
        'this handler was replaced: its event was finished, or given to another process',
      )
  }

  /** Sends the tasks of one role to one session, or sends all tasks. */
  #sendTasks(role?: string, session?: string): void {
    for (const { path, record } of readRecords(this.#platform.member.store, namespace, 'task', ...(role ? [role] : [])))
      if (session === undefined || record.session === session) this.#sendTask(path, record)
  }

  #sendTask(task: string, { session, event, attempt }: TaskRecord): void {
    const { stream, rights } = this.#streams.get(session ?? '') ?? {}
    // The leader takes a task away from a process that has lost the permission.
    const shown = rights && eventFor(rights, event)
    if (stream && shown) stream.send({ task: { task, attempt, event: { configs: [], ...shown } } })
  }

  #recordOf(session: Session, { strategies, events, schedules }: Plain.HandlersServe) {
    const count = strategies.length + events.length + schedules.length
    if (count > limits.handlersPerProcessMax)
      throw new KeeperError(
        'E_TOO_MANY',
        `a process serves at most ${limits.handlersPerProcessMax} strategies and handlers`,
      )
    const now = this.#platform.clock.wall()
    const faults: string[] = []
    const valid = schedules.filter((schedule) => {
      // Proving that a schedule never fires is expensive, so stop checking after the first invalid one.
      const fault = faults.length > 0 ? 'another schedule is wrong' : faultOfSchedule(schedule, now)
      if (fault !== undefined) faults.push(`schedule "${schedule.cron}" (${schedule.timeZone}) is not served: ${fault}`)
      return fault === undefined
    })
    const record: ServesRecord = {
      v: 1,
      session: String(session.id),
      principals: session.rights.principals,
      strategies,
      events: events.map(({ kind, role }) => ({ kind, ...(role !== undefined && { role }) })),
      schedules: valid,
      wallMs: now,
    }
    return { record, faults }
  }

  /** Stores the process's handlers. A role gets the events of a kind from its first registration on. */
  #register(session: Session, record: ServesRecord, signal: AbortSignal): Promise<void> {
    const path = pathOf(session.identity)
    return transact(this.#platform, bySystem, (tx) => {
      // A later call of the process has replaced this one.
      signal.throwIfAborted()
      if (!tx.get('session', record.session))
        throw new KeeperError('E_SESSION_UNKNOWN', 'the session of this process ended')
      tx.set('serves', path, record, session.id)
      if (record.events.length + record.schedules.length === 0) return
      const before = tx.get('handling', roleOf(path))
      const kinds = record.events.map((event) => [eventKey(event), tx.store.revision('system')])
      const firings = record.schedules.map((schedule) => [scheduleKey(schedule), record.wallMs])
      // Keep the stored principals if they may read the same names. Each process may have its own principal, and the
      // record must not change with every registration.
      const hasSameScope =
        before?.principals && rightsIn(this.#platform.access, before).readScope() === session.rights.readScope()
      const after: HandlingRecord = {
        v: 1,
        principals: (hasSameScope && before.principals) || session.rights.principals,
        events: { ...Object.fromEntries(kinds), ...before?.events },
        schedules: { ...Object.fromEntries(firings), ...before?.schedules },
        ...(before?.fired && { fired: before.fired }),
      }
      if (!isDeepStrictEqual(before, after)) tx.set('handling', roleOf(path), after)
    })
  }
}

const isHeldBy = (task: TaskRecord, session: Session, attempt: number): boolean =>
  task.session === String(session.id) && task.attempt === attempt

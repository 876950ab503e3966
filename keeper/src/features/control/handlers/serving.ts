import { encodeText } from '../../../base/codec.js'
import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { readRecord, readRecords } from '../../../model/read.js'
import type { HandlingRecord, ServesRecord, TaskRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey } from '../../../model/records.js'
import { Writes } from '../../../model/writes.js'
import { proposeBody } from '../../../node/writes/propose.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { CallStream } from '../../../session/stream/calls.js'
import type { Session } from '../../../session/stream/session.js'
import type { Platform } from '../../feature.js'
import { pathOf, roleOf } from '../lives.js'
import { failedTask } from './assignments.js'
import { faultOfSchedule, scheduleKey } from './schedules.js'

const namespace = DEFAULT_NAMESPACE

type Body = Readonly<Record<string, unknown>>

/**
 * The processes of this member that serve strategies, events and schedules. Each has one call open, and gets its tasks as
 * parts of the answer.
 */
export class Serving {
  readonly #platform: Platform
  /** By session id. */
  readonly #streams = new Map<string, CallStream>()
  #stop: () => void = () => {}

  constructor(platform: Platform) {
    this.#platform = platform
  }

  start(): void {
    this.#stop = watchRecords(this.#platform.member, namespace, ['task'], ({ path, kv }) => {
      const record = kv && kv.value.length > 0 ? decodeRecord('task', kv.value) : undefined
      if (record) this.#give(path, record)
    })
  }

  stop(): void {
    this.#stop()
  }

  /** `handlers.serve`: says what a process serves, until the next such call. Rejects E_INVALID_ARGUMENT, E_TOO_MANY. */
  async serve(session: Session, body: Body, stream: CallStream): Promise<void> {
    const id = String(session.id)
    const { record, faults } = this.#recordOf(session, body)
    for (const fault of faults) send(stream, { fault })
    await this.#register(session, record)
    stream.signal.throwIfAborted()
    this.#streams.set(id, stream)
    for (const { path, record: task } of readRecords(this.#platform.member.store, namespace, 'task'))
      this.#give(path, task)
    try {
      await new Promise<void>((resolve) => {
        stream.signal.addEventListener('abort', () => resolve(), { once: true })
      })
    } finally {
      if (this.#streams.get(id) === stream) this.#streams.delete(id)
    }
  }

  /** Hands a message to a process; false when it has no stream here. */
  tell(session: string, message: object): boolean {
    const stream = this.#streams.get(session)
    if (stream) send(stream, message)
    return stream !== undefined
  }

  /** `handlers.done`: a handler has ended. A word of one that was replaced counts for nothing. */
  async done(session: Session, { task, attempt, event, reason }: Body): Promise<void> {
    const { member, clock } = this.#platform
    const path = String(task)
    await member.linearizableRead()
    for (;;) {
      const stored = readRecord(member.store, namespace, 'task', path)
      if (!stored || !isHeldBy(stored.record, session, attempt) || stored.record.event.id !== event) return
      const { record } = stored
      const key = recordKey(namespace, 'task', path)
      const writes = new Writes()
      writes.expect(key, stored)
      if (typeof reason === 'string')
        writes.put(key, 'task', failedTask(record, reason.slice(0, limits.reasonBytesMax), clock.wall()))
      else if (record.next) writes.put(key, 'task', { v: 1, event: record.next, attempt: record.attempt })
      else writes.delete(key)
      if (await this.#propose(writes)) return
    }
  }

  /** Throws E_FENCED unless the handler that sends something still has its task. */
  async checkHandler(session: Session, handler: unknown): Promise<void> {
    if (typeof handler !== 'object' || handler === null) return
    const { task, attempt } = handler as Body
    const { member } = this.#platform
    await member.linearizableRead()
    const stored = readRecord(member.store, namespace, 'task', String(task))
    if (!stored || !isHeldBy(stored.record, session, attempt))
      throw new KeeperError(
        'E_FENCED',
        'this handler was replaced: its event was finished, or given to another process',
      )
  }

  #give(task: string, { session, event, attempt }: TaskRecord): void {
    if (session !== undefined) this.tell(session, { task, attempt, event })
  }

  #recordOf(session: Session, { strategies = [], events = [], schedules = [] }: Body) {
    const lists = [strategies, events, schedules]
    if (!lists.every(Array.isArray)) throw invalid('expected lists of strategies, events and schedules')
    const count = lists.reduce((sum: number, list) => sum + (list as unknown[]).length, 0)
    if (count > limits.handlersPerProcessMax)
      throw new KeeperError(
        'E_TOO_MANY',
        `a process serves at most ${limits.handlersPerProcessMax} strategies and handlers`,
      )
    const now = this.#platform.clock.wall()
    const given = (schedules as Body[]).map(({ cron, timeZone }) => ({
      cron: String(cron),
      timeZone: String(timeZone),
    }))
    const faults: string[] = []
    const sound = given.filter((schedule) => {
      // To find that a date never comes takes long: one such date is enough.
      const fault = faults.length > 0 ? 'another schedule is wrong' : faultOfSchedule(schedule, now)
      if (fault !== undefined) faults.push(`schedule "${schedule.cron}" (${schedule.timeZone}) is not served: ${fault}`)
      return fault === undefined
    })
    const record: ServesRecord = {
      v: 1,
      session: String(session.id),
      strategies: (strategies as unknown[]).map(String),
      events: (events as Body[]).map(({ kind, role }) => ({
        kind: String(kind),
        ...(role !== undefined && { role: String(role) }),
      })),
      schedules: sound,
      wallMs: now,
    }
    return { record, faults }
  }

  /** What a role handles begins when one of its processes says so first. */
  async #register(session: Session, record: ServesRecord): Promise<void> {
    const { member } = this.#platform
    const role = roleOf(session)
    const key = recordKey(namespace, 'handling', role)
    for (;;) {
      await member.linearizableRead()
      const stored = readRecord(member.store, namespace, 'handling', role)
      const before: HandlingRecord = stored?.record ?? { v: 1, events: {}, schedules: {} }
      const revision = member.store.revision('system')
      const kinds = record.events.map(({ kind, role: of }) => [of === undefined ? kind : `${kind} ${of}`, revision])
      const firings = record.schedules.map((schedule) => [scheduleKey(schedule), record.wallMs])
      const after: HandlingRecord = {
        v: 1,
        events: { ...Object.fromEntries(kinds), ...before.events },
        schedules: { ...Object.fromEntries(firings), ...before.schedules },
      }
      const writes = new Writes()
      const alive = readRecord(member.store, namespace, 'session', record.session)
      if (!alive) throw new KeeperError('E_SESSION_UNKNOWN', 'the session of this process ended')
      writes.putLeased(recordKey(namespace, 'serves', pathOf(session)), 'serves', record, session.id)
      if (kinds.length + firings.length > 0 && JSON.stringify(before) !== JSON.stringify(after)) {
        writes.expect(key, stored)
        writes.put(key, 'handling', after)
      }
      if (await this.#propose(writes)) return
    }
  }

  async #propose({ compares, puts, deletes }: Writes): Promise<boolean> {
    const txn = { compares, success: [...puts, ...deletes], failure: [] }
    const body = { kind: 'txn', keyspace: 'system', txn } as const
    return (await proposeBody(this.#platform.member, 'system', body)).succeeded
  }
}

const isHeldBy = (task: TaskRecord, session: Session, attempt: unknown): boolean =>
  task.session === String(session.id) && task.attempt === attempt

const send = (stream: CallStream, message: object): void => void stream.send(encodeText(JSON.stringify(message)))

const invalid = (message: string) => new KeeperError('E_INVALID_ARGUMENT', message)

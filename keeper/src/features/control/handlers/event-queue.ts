import { createHash } from 'node:crypto'
import type { CancelTimer, Clock } from '../../../base/clock.js'
import { decodeText, encodeText } from '../../../base/codec.js'
import { asKeeperError, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import { readRecord, readRecords, type Stored } from '../../../model/read.js'
import type { HandlerEvent, HandlingRecord, TaskRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey, recordRange } from '../../../model/records.js'
import { Writes } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import { proposeBody } from '../../../node/writes/propose.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { Compare, Operation } from '../../../store/types.js'
import { Assignments } from './assignments.js'
import { eventsOf, type Found, toldKinds } from './events-of.js'
import { newestFiring, nextFiring, scheduleKey } from './schedules.js'

export interface EventQueueOptions {
  readonly member: Member
  readonly clock: Clock
  readonly logger: Logger
}

/** Tasks as the log has them, with those that this round changes. */
export class Tasks {
  readonly stored: Map<string, Stored<TaskRecord>>
  readonly changed = new Map<string, TaskRecord | undefined>()

  constructor(stored: Map<string, Stored<TaskRecord>>) {
    this.stored = stored
  }

  get(path: string): TaskRecord | undefined {
    return this.changed.has(path) ? this.changed.get(path) : this.stored.get(path)?.record
  }

  *all(): Iterable<[string, TaskRecord]> {
    for (const path of new Set([...this.stored.keys(), ...this.changed.keys()])) {
      const record = this.get(path)
      if (record) yield [path, record]
    }
  }
}

const namespace = DEFAULT_NAMESPACE
const CURSOR_KEY: Uint8Array = encodeText('/_keeper/handlers/cursor')
const ALL = { key: encodeText(`/${namespace}/`), rangeEnd: encodeText(`/${namespace}0`) }

/**
 * Turns what happens into tasks for the roles that handle it, and gives each task to a process. It runs on the leader. It
 * reads the history of the log from where the last leader stopped, and writes the tasks together with the new place.
 */
export class EventQueue {
  readonly #options: EventQueueOptions
  readonly #tasks = new Map<string, Stored<TaskRecord>>()
  readonly #assignments: Assignments
  /** `role schedule` → its next firing. */
  readonly #firings = new Map<string, number>()
  /** Roles without a process that handles their events, and since when. */
  readonly #idleSince = new Map<string, number>()
  #term: number | undefined
  /** By the wall clock. */
  #lookedAtMs = 0
  #seen = 0
  #savedAt = 0
  #due = false
  #running: Promise<void> | undefined
  #stops: (() => void)[] = []
  #cancel: CancelTimer = () => {}

  constructor(options: EventQueueOptions) {
    this.#options = options
    this.#assignments = new Assignments(options)
  }

  start(): void {
    const { member } = this.#options
    const kinds = [...toldKinds, 'task', 'handling', 'serves', 'paused'] as const
    this.#stops = [
      member.onLeadership((leading, term) => this.#lead(leading ? term : undefined)),
      watchRecords(member, namespace, kinds, ({ kind, path, kv, deleted }) => {
        if (this.#term === undefined) return
        if (kind === '') return this.#lead(this.#term)
        if (kind === 'task' && deleted) this.#tasks.delete(path)
        else if (kind === 'task' && kv)
          this.#tasks.set(path, { record: decodeRecord('task', kv.value), modRevision: kv.modRevision })
        if (kind === 'serves' || kind === 'paused') this.#firings.clear()
        this.#look()
      }),
    ]
    const { role, term } = member.status()
    this.#lead(role === 'leader' ? term : undefined)
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops) stop()
    this.#lead(undefined)
    await this.#running
  }

  #lead(term: number | undefined): void {
    const { member, clock } = this.#options
    this.#term = term
    this.#cancel()
    this.#tasks.clear()
    this.#firings.clear()
    this.#idleSince.clear()
    this.#assignments.clear()
    this.#seen = 0
    this.#savedAt = clock.monotonic()
    if (term === undefined) return
    for (const { path, record, kv } of readRecords(member.store, namespace, 'task'))
      this.#tasks.set(path, { record, modRevision: kv.modRevision })
    this.#look()
  }

  /** Looks again when the next firing or repetition is due. Without handlers there is none. */
  #lookLater(): void {
    const { clock, member } = this.#options
    this.#cancel()
    if (this.#term === undefined || readRecords(member.store, namespace, 'handling').length === 0) return
    const now = clock.wall()
    // What was due before the last look waits for something else, which is told.
    const repeats = [...this.#tasks.values()]
      .map(({ record }) => record.notBeforeWallMs ?? 0)
      .filter((at) => at > this.#lookedAtMs)
    const due = Math.min(now + limits.handlerCursorMs, ...this.#firings.values(), ...repeats)
    this.#cancel = clock.setTimer(Math.max(limits.handlerTickMs, due - now), () => this.#look())
  }

  #look(): void {
    if (this.#term === undefined) return
    this.#due = true
    this.#running ??= this.#rounds().finally(() => {
      this.#running = undefined
    })
  }

  async #rounds(): Promise<void> {
    while (this.#due && this.#term !== undefined) {
      this.#due = false
      this.#lookedAtMs = this.#options.clock.wall()
      try {
        await this.#round(this.#term)
      } catch (thrown) {
        this.#options.logger.debug({ err: asKeeperError(thrown) }, 'handlers get their events a little later')
        this.#cancel()
        this.#cancel = this.#options.clock.setTimer(limits.handlerTickMs, () => this.#look())
        return
      }
    }
    this.#lookLater()
  }

  async #round(term: number): Promise<void> {
    const { store } = this.#options.member
    const handling = new Map(readRecords(store, namespace, 'handling').map((one) => [one.path, one]))
    if (handling.size === 0) return
    const tasks = new Tasks(this.#tasks)
    const writes = new Writes()
    for (const [role, { kv }] of handling) {
      if (!this.#isForgotten(role)) continue
      handling.delete(role)
      writes.delete(kv.key)
      writes.deleteRange(recordRange(namespace, 'task', ...role.split('/')))
    }
    const cursor = readCursor(store.get('system', CURSOR_KEY))
    const begins = [...handling.values()].flatMap(({ record }) => Object.values(record.events))
    // What was before the first handler is for nobody.
    const from = Math.max(cursor.revision, this.#seen, Math.min(store.revision('system'), ...begins))
    const { found, upTo } = await this.#read(from + 1)
    for (const { revision, subject, event } of found)
      for (const [role, { record }] of handling)
        if (wants(record, event, revision)) this.#add(tasks, role, subject, event)
    for (const [role, { record, kv }] of handling) {
      const fired = this.#fire(tasks, role, record)
      if (!fired) continue
      writes.expect(kv.key, { record, modRevision: kv.modRevision })
      writes.put(kv.key, 'handling', fired)
    }
    this.#assignments.assign(tasks)
    const { clock } = this.#options
    const isOld = clock.monotonic() - this.#savedAt > limits.handlerCursorMs && upTo > cursor.revision + 1
    if (tasks.changed.size + writes.puts.length + writes.deletes.length === 0 && !isOld) {
      this.#seen = upTo
      return
    }
    if (await this.#write(term, tasks, writes, cursor.modRevision, upTo)) this.#seen = upTo
    else this.#due = true
    this.#savedAt = clock.monotonic()
  }

  /** Has no process of a role been there for long? */
  #isForgotten(role: string): boolean {
    const now = this.#options.clock.monotonic()
    if (this.#assignments.holderOf(role)) this.#idleSince.delete(role)
    else if (!this.#idleSince.has(role)) this.#idleSince.set(role, now)
    return now - (this.#idleSince.get(role) ?? now) > limits.handlingKeptMs
  }

  /** Events of the revisions from `from` on: of all, or of some where there are many. */
  async #read(from: number): Promise<{ found: (Found & { revision: number })[]; upTo: number }> {
    const { member, logger } = this.#options
    const { store } = member
    const found: (Found & { revision: number })[] = []
    const newest = store.revision('system')
    if (from > newest) return { found, upTo: newest }
    try {
      for await (const events of store.eventsSince('system', from, ALL)) {
        for (const event of events)
          for (const one of eventsOf(event, store, events)) found.push({ ...one, revision: event.kv.modRevision })
        const last = events.at(-1)?.kv.modRevision ?? newest
        if (found.length < limits.eventsPerWriteMax) continue
        this.#due = true
        return { found, upTo: last }
      }
      return { found, upTo: newest }
    } catch (thrown) {
      const compacted = store.compactedRevision('system')
      if (!(thrown instanceof KeeperError) || thrown.code !== 'E_COMPACTED' || compacted < from) throw thrown
      logger.warn(
        { from, compacted },
        `handlers miss what happened between r${from} and r${compacted}: it was compacted`,
      )
      this.#due = true
      return { found: [], upTo: compacted }
    }
  }

  /** A newer event of a subject takes the place of one that waits. */
  #add(tasks: Tasks, role: string, subject: string, given: HandlerEvent): void {
    const path = `${role}/${subject}`
    const before = tasks.get(path)
    // The id names commands. It differs between roles, and between subjects that end in one revision.
    const event = { ...given, id: `${given.id}:${shortHash(path)}` }
    if (before?.session !== undefined) tasks.changed.set(path, { ...before, next: event })
    else if (before) tasks.changed.set(path, { v: 1, event, attempt: before.attempt })
    else if (this.#assignments.mayWait(role, tasks)) tasks.changed.set(path, { v: 1, event, attempt: 0 })
    else
      this.#options.logger.warn(
        { role, event: event.id },
        `${limits.eventsWaitingMax} events wait for ${role}: dropped`,
      )
  }

  /** Adds the firings that are due; gives the record with their times. */
  #fire(tasks: Tasks, role: string, record: HandlingRecord): HandlingRecord | undefined {
    const { member, clock } = this.#options
    const holder = this.#assignments.holderOf(role)
    if (!holder || readRecord(member.store, namespace, 'paused', 'control')) return undefined
    const now = clock.wall()
    const fired: Record<string, number> = {}
    for (const schedule of holder.record.schedules) {
      const key = scheduleKey(schedule)
      const last = record.schedules[key]
      if (last === undefined) continue
      const known = `${role} ${key}`
      const next = this.#firings.get(known) ?? nextFiring(schedule, last)
      this.#firings.set(known, next)
      if (now < next) continue
      this.#firings.delete(known)
      const at = newestFiring(schedule, now)
      fired[key] = at ?? now
      if (at === undefined) continue
      const id = `schedule:${shortHash(key)}:${at}`
      this.#add(tasks, role, `schedule/${shortHash(key)}`, {
        id,
        kind: 'schedule',
        schedule: key,
        atWallMs: at,
        labels: {},
      })
    }
    return Object.keys(fired).length === 0 ? undefined : { ...record, schedules: { ...record.schedules, ...fired } }
  }

  async #write(term: number, tasks: Tasks, writes: Writes, cursor: number, revision: number): Promise<boolean> {
    for (const [path, record] of tasks.changed) {
      const key = recordKey(namespace, 'task', path)
      writes.expect(key, tasks.stored.get(path))
      if (record) writes.put(key, 'task', record)
      else writes.delete(key)
    }
    const place: Operation = {
      kind: 'put',
      key: CURSOR_KEY,
      value: encodeText(JSON.stringify({ v: 1, revision })),
      lease: 0n,
      revisionSuffix: false,
      prevKv: false,
      ignoreValue: false,
      ignoreLease: false,
    }
    const compares: Compare[] = [
      { target: 'term', term },
      { target: 'modRevision', key: CURSOR_KEY, comparison: 'equal', operand: cursor },
      ...writes.compares,
    ]
    const txn = { compares, success: [...writes.puts, ...writes.deletes, place], failure: [] }
    const { succeeded } = await proposeBody(this.#options.member, 'system', { kind: 'txn', keyspace: 'system', txn })
    return succeeded
  }
}

/** Is an event for a role? */
const wants = ({ events }: HandlingRecord, { kind, role }: HandlerEvent, revision: number): boolean =>
  [kind, `${kind} ${role}`].some((key) => revision > (events[key] ?? Number.POSITIVE_INFINITY))

const shortHash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8)

function readCursor(kv: { readonly value: Uint8Array; readonly modRevision: number } | undefined) {
  if (!kv) return { revision: 0, modRevision: 0 }
  const { revision } = JSON.parse(decodeText(kv.value)) as { revision: number }
  return { revision, modRevision: kv.modRevision }
}

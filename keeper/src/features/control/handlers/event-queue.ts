import { createHash } from 'node:crypto'
import { briefList } from '../../../base/brief-list.js'
import { limits } from '../../../base/limits.js'
import { isFuture } from '../../../model/clocks.js'
import { type FiredSpan, nextUnfired, spanWith, withFired } from '../../../model/firings.js'
import { spansUpTo } from '../../../model/old-records.js'
import { roleOf } from '../../../model/process.js'
import { isControlPaused, readRecords } from '../../../model/read.js'
import type { HandlerEvent, HandlingRecord, TaskRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../../model/records.js'
import type { Controller, ControllersOptions, Reconciler, Scope } from '../../../runtime/controller.js'
import { HistoryCursor } from '../../../runtime/history-cursor.js'
import type { RecordChange } from '../../../runtime/record-watch.js'
import type { Tx } from '../../../runtime/transact.js'
import type { Event } from '../../../store/types.js'
import type { Recent, Server } from './assignments.js'
import { assign, keysOf, readServers, stillRecent } from './assignments.js'
import type { SubjectEvent } from './events-of.js'
import { eventSourceKinds, eventsOf } from './events-of.js'
import { eventFor, type RightsOf, rightsIn } from './permitted.js'
import { newestFiring, nextFiring, scheduleKey } from './schedules.js'

type Options = ControllersOptions & { readonly access: RightsOf }

/** Turns events into tasks for the roles that handle them. It commits the tasks together with its history cursor. */
export const eventQueue = (options: Options): Controller => ({
  name: 'events',
  runsOn: 'leader',
  watches: [...eventSourceKinds, 'task', 'handling', 'serves', 'stopped', 'paused'],
  open: (scope) => new EventQueue(options, scope),
})

/** Tasks by record path. A task is an event that waits for a handler or is being handled. */
type Tasks = Map<string, TaskRecord>

/** The leader's in-memory state of a role with handlers. */
interface Role {
  readonly name: string
  handling: HandlingRecord
  /** A mirror of the stored tasks. */
  readonly tasks: Tasks
  /** A cache of the role's processes with handlers. A change clears it, and the next round reads them again. */
  servers?: readonly Server[] | undefined
  /** By grace period and event or schedule key: the monotonic time since which no process has served the key. */
  unservedSince: Map<string, number>
  /** By schedule key: the times of the last and the next firing. */
  readonly firings: Map<string, { readonly last: number; readonly next: number }>
}

class EventQueue implements Reconciler {
  readonly #options: Options
  readonly #cursor: HistoryCursor
  readonly #roles = new Map<string, Role>()
  #recent: Recent = new Map()

  constructor(options: Options, scope: Scope) {
    this.#options = options
    this.#cursor = new HistoryCursor(options, scope, 'handlers')
    for (const kind of ['handling', 'task'] as const)
      for (const { path, kv } of readRecords(options.member.store, DEFAULT_NAMESPACE, kind))
        this.changed({ kind, path, kv })
  }

  changed({ kind, path, kv }: RecordChange): boolean {
    const name = roleOf(path)
    const role = this.#roles.get(name)
    if (kind === 'handling' && kv) {
      const handling = decodeRecord('handling', kv.value)
      if (role) role.handling = handling
      else this.#roles.set(name, { name, handling, tasks: new Map(), unservedSince: new Map(), firings: new Map() })
    } else if (kind === 'handling') this.#roles.delete(name)
    else if (kind === 'task' && kv) role?.tasks.set(path, decodeRecord('task', kv.value))
    else if (kind === 'task') role?.tasks.delete(path)
    else if (role) role.servers = undefined
    return this.#roles.size > 0
  }

  async reconcile(): Promise<number | undefined> {
    const { member, clock, logger } = this.#options
    const { store } = member
    if (this.#roles.size === 0) return undefined
    const begins = [...this.#roles.values()].flatMap(({ handling }) => Object.values(handling.events))
    const find = (events: readonly Event[]): RevisionEvent[] =>
      events.flatMap((event) =>
        eventsOf(event, store, events).map((one) => ({ ...one, revision: event.kv.modRevision })),
      )
    // Skip the events from before the first handler was registered.
    const after = Math.min(store.revision('system'), ...begins)
    const batch = await this.#cursor.read(find, { after, itemsMax: limits.eventsPerWriteMax })
    for (const { from, to } of batch.gaps)
      logger.warn({ from, to }, `handlers miss what happened between r${from} and r${to}: it was compacted`)
    let [recent, dueAt] = [this.#recent, 0]
    await this.#cursor.commit(batch, (tx) => {
      recent = stillRecent(this.#recent, tx.wallMs)
      const due = Array.from(this.#roles.values(), (role) => this.#plan(tx, role, batch.items, recent))
      dueAt = Math.min(tx.wallMs + limits.eventCursorMs, ...due)
    })
    this.#recent = recent
    return Math.max(limits.handlerTickMs, dueAt - clock.wall())
  }

  /** Writes the next state of a role's tasks. Returns the time of its next schedule firing or retry. */
  #plan(tx: Tx, role: Role, happened: readonly RevisionEvent[], recent: Recent): number {
    const { storeEpoch } = this.#options.member.status().identity
    role.servers ??= readServers(tx.store, this.#options.access, role.name)
    const tasks = new Map(role.tasks)
    const handling = this.#withoutUnserved(tx, role, role.servers, tasks)
    // The rights stored in `handling` let events be queued while the role has no process.
    const readers = [...role.servers.map(({ rights }) => rights), rightsIn(this.#options.access, handling)]
    for (const { revision, subject, event } of happened) {
      // `handling.events` has the revision at which the role first registered each key. Only later events count.
      const isAsked = keysOf(event).some((key) => revision > (handling.events[key] ?? Number.POSITIVE_INFINITY))
      const reader = isAsked ? readers.find((rights) => eventFor(rights, event)) : undefined
      const shown = reader && eventFor(reader, event)
      // The id includes the store epoch, because revisions repeat after a restore.
      if (shown) this.#add(tasks, `${role.name}/${subject}`, shown, String(storeEpoch))
    }
    const { handling: next, dueAt } = this.#fire(tx, role, handling, tasks)
    assign(tx, tasks, role.servers, recent)
    if (next !== role.handling) tx.set('handling', role.name, keysIn(next).length > 0 ? next : undefined)
    for (const path of role.tasks.keys()) if (!tasks.has(path)) tx.set('task', path, undefined)
    for (const [path, task] of tasks) if (task !== role.tasks.get(path)) tx.set('task', path, task)
    // Ignore overdue retries. Each waits for something other than time, and that change wakes the queue.
    const retries = Array.from(tasks.values(), (task) => task.notBeforeWallMs ?? 0).filter((at) => at > tx.wallMs)
    return Math.min(dueAt, ...retries)
  }

  /**
   * Returns the role's registered event and schedule keys, without those that no process has served for a while. It
   * also deletes their tasks. The grace period is longer if the role has no process with handlers at all.
   */
  #withoutUnserved(tx: Tx, role: Role, servers: readonly Server[], tasks: Tasks): HandlingRecord {
    const now = this.#options.clock.monotonic()
    const keptMs = servers.length > 0 ? limits.handlersSettleMs : limits.handlingKeptMs
    const unserved = keysIn(role.handling).filter((key) => !servers.some(({ keys }) => keys.has(key)))
    const before = role.unservedSince
    role.unservedSince = new Map(unserved.map((key) => [`${keptMs} ${key}`, before.get(`${keptMs} ${key}`) ?? now]))
    const gone = unserved.filter((key) => now - (before.get(`${keptMs} ${key}`) ?? now) > keptMs)
    if (gone.length === 0) return role.handling
    // This read makes the transaction conflict with a process that registers meanwhile.
    tx.list('serves', role.name)
    const without = <Value>(all: Readonly<Record<string, Value>>): Record<string, Value> =>
      Object.fromEntries(Object.entries(all).filter(([key]) => !gone.includes(key)))
    const handling = {
      ...role.handling,
      events: without(role.handling.events),
      schedules: without(role.handling.schedules),
      ...(role.handling.fired && { fired: without(role.handling.fired) }),
    } as const
    const kept = new Set(keysIn(handling))
    const isKept = (event: HandlerEvent): boolean => keysOf(event).some((key) => kept.has(key))
    const dropped = [...tasks].filter(([, { event }]) => !isKept(event))
    for (const [path, { next, attempt }] of dropped)
      if (next && isKept(next)) tasks.set(path, { v: 1, event: next, attempt })
      else tasks.delete(path)
    const text = `${dropped.length === 1 ? 'an event is' : `${dropped.length} events are`} dropped: no process of ${role.name} handles ${briefList(gone)} any more`
    if (dropped.length > 0) tx.note({ kind: 'lost', text, about: role.name })
    return handling
  }

  /** Adds a task for an event. It replaces a waiting event of the same subject, or queues behind a running one. */
  #add(tasks: Tasks, path: string, given: HandlerEvent, history = ''): void {
    const before = tasks.get(path)
    // Handlers use the id for commands, so it must differ between roles, and between subjects of one revision.
    const event = { ...given, id: `${given.id}:${shortHash(`${history}${path}`)}` }
    // A task has a `session` while a handler runs it.
    if (before?.session !== undefined) tasks.set(path, { ...before, next: event })
    else if (before || tasks.size < limits.eventsWaitingMax)
      tasks.set(path, { v: 1, event, attempt: before?.attempt ?? 0 })
    else {
      const text = `${limits.eventsWaitingMax} events wait for ${roleOf(path)}: dropped`
      this.#options.logger.warn({ event: event.id }, text)
    }
  }

  /** Adds a task for the newest firing of each due schedule. Returns the next record, and the time of the next firing. */
  #fire(tx: Tx, role: Role, before: HandlingRecord, tasks: Tasks): { handling: HandlingRecord; dueAt: number } {
    const servers = isControlPaused(tx.store) ? [] : (role.servers ?? []).filter(({ isStopped }) => !isStopped)
    const schedules = new Map(servers.flatMap(({ record }) => record.schedules).map((one) => [scheduleKey(one), one]))
    let [handling, dueAt] = [before, Number.POSITIVE_INFINITY]
    const advance = (key: string, last: number, spans: readonly FiredSpan[]): void => {
      handling = {
        ...handling,
        schedules: { ...handling.schedules, [key]: last },
        fired: { ...handling.fired, [key]: spans },
      }
    }
    for (const [key, schedule] of schedules) {
      const [last, spans, known] = [before.schedules[key], before.fired?.[key], role.firings.get(key)]
      if (last === undefined) continue
      // The clock has stepped back. The schedule continues from now, and skips the times at which it has already fired.
      if (isFuture(last, tx.wallMs)) {
        advance(key, tx.wallMs, spansUpTo(spans, last))
        continue
      }
      const next = known?.last === last ? known.next : nextUnfired(spans, last, (ms) => nextFiring(schedule, ms))
      role.firings.set(key, { last, next })
      dueAt = Math.min(dueAt, next)
      if (tx.wallMs < next) continue
      const newest = Math.max(next, newestFiring(schedule, tx.wallMs) ?? next)
      const atWallMs = spanWith(spans, newest) ? next : newest
      advance(key, newest, withFired(spans, atWallMs === next ? last : undefined, atWallMs))
      const id = `schedule:${shortHash(key)}:${atWallMs}`
      const event = { id, kind: 'schedule', schedule: key, atWallMs, labels: {} }
      this.#add(tasks, `${role.name}/schedule/${shortHash(key)}`, event)
    }
    return { handling, dueAt }
  }
}

type RevisionEvent = SubjectEvent & { readonly revision: number }

const keysIn = ({ events, schedules }: HandlingRecord): string[] => [...Object.keys(events), ...Object.keys(schedules)]

const shortHash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8)

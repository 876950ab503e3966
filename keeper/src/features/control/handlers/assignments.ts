/** Assigns handler tasks to processes, with retries and a rate limit. */

import { limits } from '../../../base/limits.js'
import { isFuture } from '../../../model/clocks.js'
import { lifeStateOf, readProcess, roleOf } from '../../../model/process.js'
import { hasRecord, isControlPaused, readRecords } from '../../../model/read.js'
import type { HandlerEvent, LifeStateName, ServesRecord, TaskRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Tx } from '../../../runtime/transact.js'
import type { Rights } from '../../../session/rights.js'
import type { StoreReader } from '../../../store/types.js'
import { eventFor, type RightsOf, rightsIn } from './permitted.js'
import { scheduleKey } from './schedules.js'

const minuteMs = 60_000

/** A process that has handlers or schedules. */
export interface Server {
  readonly record: ServesRecord
  /** The keys of the events and schedules that it handles: see `eventKey` and `scheduleKey`. */
  readonly keys: ReadonlySet<string>
  readonly isStopped: boolean
  readonly rights: Rights
}

export const eventKey = ({ kind, role }: Pick<HandlerEvent, 'kind' | 'role'>): string =>
  role === undefined ? kind : `${kind} ${role}`

/** Returns the keys under which a handler may have registered for the event. */
export const keysOf = (event: HandlerEvent): string[] =>
  event.schedule === undefined ? [event.kind, eventKey(event)] : [event.schedule]

/** Lifecycle states, most preferred first. `joined` ranks high, because a process need not call `run` to work. */
const preference: readonly LifeStateName[] = ['active', 'joined', 'starting', 'standby', 'draining', 'stopping']

/** The servers of a role, the best first: connected, then active, then the one that has served longest. */
export const readServers = (store: StoreReader, access: RightsOf, role: string): Server[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'serves', role)
    .map(({ path, record, kv }) => {
      const process = readProcess(store, path)
      return {
        record,
        rights: rightsIn(access, record),
        keys: new Set([...record.events.map(eventKey), ...record.schedules.map(scheduleKey)]),
        isStopped: process.stopped !== undefined,
        rank: (process.life?.away ? preference.length : 0) + preference.indexOf(lifeStateOf(process)),
        since: kv.createRevision,
      }
    })
    .filter(({ keys }) => keys.size > 0)
    .sort((a, b) => a.rank - b.rank || a.since - b.since)

/** The times of the last minute's assignments, by role and event subject. It backs the rate limit. */
export type Recent = Map<string, readonly number[]>

/** Assigns a role's waiting tasks to its servers, and fails tasks that ran too long. Adds assignments to `recent`. */
export function assign(tx: Tx, tasks: Map<string, TaskRecord>, servers: readonly Server[], recent: Recent): void {
  const now = tx.wallMs
  const waiting: [string, TaskRecord][] = []
  let running = 0
  for (const [path, task] of tasks) {
    const holder = servers.find(({ record }) => record.session === task.session)
    // A task is assigned anew if its holder may no longer see the event, or if the holder's session has ended.
    const isDenied = holder && !eventFor(holder.rights, task.event)
    if (task.session === undefined || isDenied || !hasRecord(tx.store, 'session', task.session))
      waiting.push([path, task])
    else if (now - (task.sinceWallMs ?? now) <= limits.handlerMs) running++
    else tasks.set(path, failedTask(task, `it did not end within ${limits.handlerMs / minuteMs} minutes`, now))
  }
  if (servers.length === 0 || isControlPaused(tx.store)) return
  for (const [path, task] of waiting) {
    if (running >= limits.eventsAtOnceMax) return
    const leftMs = (task.notBeforeWallMs ?? 0) - now
    // A wait that is longer than any backoff is left over from before the clock stepped back.
    if (leftMs > 0 && !isFuture(leftMs, Math.max(limits.handlerRetryMsMax, minuteMs))) continue
    const { event, next, attempt, failures, reason } = task
    const unassigned = { v: 1, event, ...(next && { next }), attempt } as const
    const handles = ({ keys }: Server): boolean => keysOf(event).some((key) => keys.has(key))
    const mayHandle = (one: Server): boolean => handles(one) && eventFor(one.rights, event) !== undefined
    const server = servers.find((one) => !one.isStopped && mayHandle(one))
    if (!server) {
      // Drop the task if handlers exist, but none may see the event. Without a handler, the task waits.
      if (servers.some(handles) && !servers.some(mayHandle)) tasks.delete(path)
      else if (reason === undefined && !servers.some(handles))
        tasks.set(path, { ...unassigned, reason: 'no process of the role has a handler for it' })
      continue
    }
    // Each config event has a path of its own, so the rate limit counts those events by config name.
    const about = `${roleOf(path)} ${event.configs ? `config ${event.configs[0]}` : path}`
    const times = (recent.get(about) ?? []).filter((at) => Math.abs(now - at) < minuteMs)
    if (times.length >= limits.eventsPerMinuteMax && event.kind !== 'schedule') {
      const why = `it had ${times.length} events of this in a minute: does the handler cause them itself?`
      tasks.set(path, { ...unassigned, notBeforeWallMs: (times[0] ?? now) + minuteMs, reason: why })
      continue
    }
    recent.set(about, [...times, now])
    const failed = failures !== undefined && { failures, ...(reason && { reason }) }
    tasks.set(path, {
      ...unassigned,
      attempt: attempt + 1,
      session: server.record.session,
      sinceWallMs: now,
      ...failed,
    })
    running++
  }
}

/** Returns `recent` without the subjects that had no assignment in the last minute. */
export const stillRecent = (recent: Recent, now: number): Recent =>
  new Map([...recent].filter(([, times]) => now - (times.at(-1) ?? 0) < minuteMs))

/** The task after its handler failed: a retry with backoff, or the newer event if one is queued. */
export function failedTask(
  { event, next, attempt, failures = 0 }: TaskRecord,
  reason: string,
  now: number,
): TaskRecord {
  if (next) return { v: 1, event: next, attempt }
  const pauseMs = Math.min(limits.handlerRetryFirstMs * 2 ** failures, limits.handlerRetryMsMax)
  return { v: 1, event, attempt, failures: failures + 1, reason, notBeforeWallMs: now + pauseMs }
}

import type { Clock } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { readRecord, readRecords } from '../../../model/read.js'
import type { HandlerEvent, ServesRecord, TaskRecord } from '../../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import type { Member } from '../../../node/types.js'
import type { Tasks } from './event-queue.js'
import { roleOf } from './events-of.js'

const namespace = DEFAULT_NAMESPACE
const minuteMs = 60_000

export interface Holder {
  readonly record: ServesRecord
  readonly createRevision: number
}

/** Gives tasks to processes: all of a role to the one that has served it longest. */
export class Assignments {
  readonly #member: Pick<Member, 'store'>
  readonly #clock: Clock
  /** What a role got in the last minute, by what it is about. */
  readonly #recent = new Map<string, number[]>()

  constructor({ member, clock }: { readonly member: Pick<Member, 'store'>; readonly clock: Clock }) {
    this.#member = member
    this.#clock = clock
  }

  clear(): void {
    this.#recent.clear()
  }

  /** The process that handles the events of a role now. */
  holderOf(role: string): Holder | undefined {
    const { store } = this.#member
    return readRecords(store, namespace, 'serves', ...role.split('/'))
      .filter(({ record }) => record.events.length + record.schedules.length > 0 && this.#isAlive(record.session))
      .map(({ record, kv }) => ({ record, createRevision: kv.createRevision }))
      .sort((a, b) => a.createRevision - b.createRevision)[0]
  }

  mayWait(role: string, tasks: Tasks): boolean {
    let waiting = 0
    for (const [path] of tasks.all()) if (path.startsWith(`${role}/`)) waiting++
    return waiting < limits.eventsWaitingMax
  }

  assign(tasks: Tasks): void {
    const isPaused = readRecord(this.#member.store, namespace, 'paused', 'control') !== undefined
    const now = this.#clock.wall()
    const holders = new Map<string, Holder | undefined>()
    const atWork = new Map<string, number>()
    const waiting: [string, TaskRecord][] = []
    for (const [path, record] of tasks.all()) {
      const role = roleOf(path)
      if (!holders.has(role)) holders.set(role, this.holderOf(role))
      if (record.session === undefined || !this.#isAlive(record.session)) waiting.push([path, record])
      else if (now - (record.sinceWallMs ?? now) > limits.handlerMs)
        tasks.changed.set(path, failedTask(record, `it did not end within ${limits.handlerMs / minuteMs} minutes`, now))
      else atWork.set(role, (atWork.get(role) ?? 0) + 1)
    }
    if (isPaused) return
    for (const [path, record] of waiting) {
      const role = roleOf(path)
      const holder = holders.get(role)
      const count = atWork.get(role) ?? 0
      if (!holder || (record.notBeforeWallMs ?? 0) > now || count >= limits.eventsAtOnceMax) continue
      const next = this.#give(path, record, holder.record, now)
      if (next === record) continue
      tasks.changed.set(path, next)
      if (next?.session !== undefined) atWork.set(role, count + 1)
    }
  }

  /** The task as it is from now on; undefined: nobody handles it any more. */
  #give(path: string, record: TaskRecord, holder: ServesRecord, now: number): TaskRecord | undefined {
    const { event, next, attempt, failures, reason } = record
    if (!serves(holder, event)) return now - holder.wallMs > limits.handlersSettleMs ? undefined : record
    const about = `${roleOf(path)} ${event.configs ? `config ${event.configs[0]}` : path}`
    const recent = (this.#recent.get(about) ?? []).filter((at) => now - at < minuteMs)
    const [first = now] = recent
    if (recent.length >= limits.eventsPerMinuteMax && event.kind !== 'schedule')
      return {
        v: 1,
        event,
        ...(next && { next }),
        attempt,
        notBeforeWallMs: first + minuteMs,
        reason: `it had ${recent.length} events of this in a minute: does the handler cause them itself?`,
      }
    this.#recent.set(about, [...recent, now])
    this.#forget(now)
    const told = { ...(failures !== undefined && { failures }), ...(failures !== undefined && reason && { reason }) }
    return {
      v: 1,
      event,
      ...(next && { next }),
      attempt: attempt + 1,
      session: holder.session,
      sinceWallMs: now,
      ...told,
    }
  }

  #forget(now: number): void {
    if (this.#recent.size <= limits.eventsWaitingMax) return
    for (const [about, times] of this.#recent) if (now - (times.at(-1) ?? 0) >= minuteMs) this.#recent.delete(about)
  }

  #isAlive(session: string): boolean {
    return readRecord(this.#member.store, namespace, 'session', session) !== undefined
  }
}

const serves = ({ events, schedules }: ServesRecord, { kind, role, schedule }: HandlerEvent): boolean =>
  schedule === undefined
    ? events.some((one) => one.kind === kind && (one.role === undefined || one.role === role))
    : schedules.some(({ cron, timeZone }) => `${timeZone} ${cron}` === schedule)

/** A task whose handler failed: it waits, longer each time, unless a newer event has overtaken it. */
export function failedTask(
  { event, next, attempt, failures = 0 }: TaskRecord,
  reason: string,
  now: number,
): TaskRecord {
  if (next) return { v: 1, event: next, attempt }
  const pauseMs = Math.min(limits.handlerRetryFirstMs * 2 ** failures, limits.handlerRetryMsMax)
  return { v: 1, event, attempt, failures: failures + 1, reason, notBeforeWallMs: now + pauseMs }
}

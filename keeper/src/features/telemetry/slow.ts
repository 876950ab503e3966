import type { Clock } from '../../base/clock.js'
import { few } from '../../base/few.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import type { TimelineEntry } from '../../model/records.js'
import { TimelineNotes } from '../../runtime/notes.js'

/** A sample covers ten seconds: its lag is the p99 of that time. */
export const isSlow = (lagUs: number): boolean => lagUs > limits.slowLagMs * 1_000

interface SlowProcess {
  readonly namespace: string
  /** `cluster/role` */
  readonly role: string
  readonly instance: string
  readonly lagUs: number
}

/** Writes processes that become slow into the timeline: those of one second together, each at most once in ten minutes. */
export class SlowNotes {
  readonly controller = new TimelineNotes<SlowProcess>('slow processes', limits.slowBatchMs, (all) =>
    Array.from(
      groupBy(all, ({ role }) => role),
      ([role, some]) => entryOf(role, some),
    ),
  )
  readonly #clock: Clock
  /** `cluster/role/instance` → when it was told last, by the monotonic clock. */
  readonly #toldAt = new Map<string, number>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  note(process: SlowProcess): void {
    if (!isSlow(process.lagUs)) return
    const now = this.#clock.monotonic()
    // The map is in the order of time.
    for (const [path, at] of this.#toldAt) {
      if (now - at < limits.slowRepeatMs) break
      this.#toldAt.delete(path)
    }
    const path = `${process.role}/${process.instance}`
    if (this.#toldAt.has(path)) return
    this.#toldAt.set(path, now)
    this.controller.add(process)
  }
}

function entryOf(role: string, all: readonly SlowProcess[]): TimelineEntry {
  const names = all.map(({ instance }) => instance)
  const lagMs = Math.round(Math.max(...all.map(({ lagUs }) => lagUs)) / 1_000)
  return {
    kind: 'slow',
    text: `${few(names)} of ${role} slow: the event loop is up to ${lagMs} ms late`,
    names,
    about: role,
  }
}

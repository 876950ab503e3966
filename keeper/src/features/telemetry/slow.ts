import { briefList } from '../../base/brief-list.js'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import type { TimelineEntry } from '../../model/records.js'
import type { Sample } from '../../model/samples.js'
import { TimelineNotes } from '../../runtime/notes.js'

type Delays = Pick<Sample, 'lagUs' | 'stallUs'>

/** Whether a sample is slow. It also checks the longest stall, because the lag is a p99 over ten seconds. */
export const isSlow = ({ lagUs, stallUs }: Delays): boolean =>
  lagUs > limits.slowLagMs * 1_000 || stallUs > limits.slowStallMs * 1_000

interface SlowProcess extends Delays {
  readonly namespace: string
  /** `cluster/role` */
  readonly role: string
  readonly instance: string
}

/** Writes slow processes to the timeline, batched by second, and each process at most once in ten minutes. */
export class SlowNotes {
  readonly controller = new TimelineNotes<SlowProcess>('slow processes', limits.slowBatchMs, (all) =>
    Array.from(
      groupBy(all, ({ role }) => role),
      ([role, some]) => entryOf(role, some),
    ),
  )
  readonly #clock: Clock
  /** `cluster/role/instance` → when it was last reported, by the monotonic clock. */
  readonly #reportedAt = new Map<string, number>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  note(process: SlowProcess): void {
    if (!isSlow(process)) return
    const now = this.#clock.monotonic()
    // The map is in the order of time.
    for (const [path, at] of this.#reportedAt) {
      if (now - at < limits.slowRepeatMs) break
      this.#reportedAt.delete(path)
    }
    const path = `${process.role}/${process.instance}`
    if (this.#reportedAt.has(path)) return
    this.#reportedAt.set(path, now)
    this.controller.add(process)
  }
}

function entryOf(role: string, all: readonly SlowProcess[]): TimelineEntry {
  const instances = all.map(({ instance }) => instance)
  const worstMs = (field: keyof Delays): number => Math.round(Math.max(...all.map((one) => one[field])) / 1_000)
  const [lagMs, stallMs] = [worstMs('lagUs'), worstMs('stallUs')]
  const how = stallMs > limits.slowStallMs ? `stalls for up to ${stallMs} ms` : `is up to ${lagMs} ms late`
  return {
    kind: 'slow',
    text: `${briefList(instances)} of ${role} slow: the event loop ${how}`,
    names: instances,
    about: role,
  }
}

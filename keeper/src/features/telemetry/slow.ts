import type { CancelTimer } from '../../base/clock.js'
import { few } from '../../base/few.js'
import { limits } from '../../base/limits.js'
import { DEFAULT_NAMESPACE, type TimelineEntry } from '../../model/records.js'
import { Writes } from '../../model/writes.js'
import { proposeBody } from '../../node/writes/propose.js'
import type { Platform } from '../feature.js'

/** A sample covers ten seconds: its lag is the p99 of that time. */
export const isSlow = (lagUs: number): boolean => lagUs > limits.slowLagMs * 1_000

interface SlowProcess {
  /** `cluster/role` */
  readonly role: string
  readonly instance: string
  readonly lagUs: number
}

/** Writes processes that become slow into the timeline: those of one second together, each at most once in ten minutes. */
export class SlowNotes {
  readonly #platform: Pick<Platform, 'member' | 'clock' | 'logger'>
  /** `cluster/role/instance` → when it was told last, by the monotonic clock. */
  readonly #toldAt = new Map<string, number>()
  #waiting: SlowProcess[] = []
  #cancel: CancelTimer | undefined

  constructor(platform: Pick<Platform, 'member' | 'clock' | 'logger'>) {
    this.#platform = platform
  }

  note(process: SlowProcess): void {
    const { clock } = this.#platform
    if (!isSlow(process.lagUs)) return
    const now = clock.monotonic()
    // The map is in the order of time.
    for (const [path, at] of this.#toldAt) {
      if (now - at < limits.slowRepeatMs) break
      this.#toldAt.delete(path)
    }
    const path = `${process.role}/${process.instance}`
    if (this.#toldAt.has(path)) return
    this.#toldAt.set(path, now)
    this.#waiting.push(process)
    this.#cancel ??= clock.setTimer(limits.slowBatchMs, () => void this.#write())
  }

  stop(): void {
    this.#cancel?.()
  }

  async #write(): Promise<void> {
    const { member, clock, logger } = this.#platform
    const waiting = this.#waiting
    const roles = new Set(waiting.map(({ role }) => role))
    const entries = [...roles].map((role) =>
      entryOf(
        role,
        waiting.filter((one) => one.role === role),
      ),
    )
    this.#cancel = undefined
    this.#waiting = []
    const writes = new Writes()
    writes.tell(DEFAULT_NAMESPACE, clock.wall(), ...entries)
    const txn = { compares: [], success: writes.puts, failure: [] }
    await proposeBody(member, 'system', { kind: 'txn', keyspace: 'system', txn }).catch((err: unknown) =>
      logger.debug({ err }, 'the timeline lacks slow processes'),
    )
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

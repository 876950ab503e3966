import { readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'

/** A process that holds something by its session. */
export interface Holder {
  /** `cluster/role/instance` */
  readonly path: string
  readonly session: string
  readonly incarnation: string
  readonly ttlMs: number
}

/**
 * Whether holders have surely stopped. One that left, or whose lease ran out, has. One whose name went to another process
 * may still work until a whole lease has passed since then.
 */
export class EndedHolders {
  /** What is held → when its replaced holder is surely over, by the monotonic clock. */
  readonly #until = new Map<string, number>()

  /** Milliseconds until the next replaced holder is over; undefined when there is none. */
  waitMs(nowMs: number): number | undefined {
    const coming = [...this.#until.values()].filter((until) => until > nowMs)
    return coming.length === 0 ? undefined : Math.min(...coming) - nowMs
  }

  /** What `key` names has a new holder. */
  forget(key: string): void {
    this.#until.delete(key)
  }

  clear(): void {
    this.#until.clear()
  }

  /** `key` names what is held, and since when. */
  hasEnded(store: StoreReader, key: string, holder: Holder, nowMs: number): boolean {
    if (readRecord(store, DEFAULT_NAMESPACE, 'session', holder.session)) return false
    const last = readRecord(store, DEFAULT_NAMESPACE, 'lastword', holder.path)?.record
    const why = last?.identity.incarnation === holder.incarnation ? last.why : undefined
    if (why === 'left' || why === 'expired') return true
    const successor = readRecord(store, DEFAULT_NAMESPACE, 'instance', holder.path)?.record
    const isReplaced =
      why === 'replaced' || (successor !== undefined && successor.identity.incarnation !== holder.incarnation)
    if (isReplaced && !this.#until.has(key)) this.#until.set(key, nowMs + holder.ttlMs)
    return nowMs >= (this.#until.get(key) ?? nowMs)
  }
}

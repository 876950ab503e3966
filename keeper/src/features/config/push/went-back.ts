/** This member's evidence that the keepers' history went back. It is the source of the problem `went-back`. */

import type { Clock } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import { lastPublishRevision } from '../../../model/history.js'
import type { StoreReader } from '../../../store/types.js'
import type { Outbox, Subscription } from './outbox.js'

interface Notice {
  readonly reason: string
  /** The store's revision at that time. */
  readonly revision: number
  /** By the monotonic clock. */
  readonly at: number
}

export class WentBack {
  readonly #store: StoreReader
  readonly #clock: Pick<Clock, 'monotonic'>
  readonly #logger: Logger
  /** The processes that have kept a lost value. */
  readonly #keeping = new Set<Outbox>()
  #notice: Notice | undefined

  constructor(store: StoreReader, clock: Pick<Clock, 'monotonic'>, logger: Logger) {
    this.#store = store
    this.#clock = clock
    this.#logger = logger
  }

  /**
   * The reason of the problem; undefined if there is none. It lasts while a process of this member keeps a lost value,
   * and after the first evidence until the next publish, or for `wentBackShownMs`.
   */
  get reason(): string | undefined {
    const kept = [...this.#keeping].flatMap(({ subscriptions }) => subscriptions.find((one) => one.isWithheld) ?? [])
    const [first] = kept
    if (!first) return this.#current()?.reason
    const others = kept.length > 1 ? `; ${kept.length} processes of this keeper keep such values` : ''
    return `${keptText(first)}, which the keepers have lost${others}`
  }

  /** `evidence` names a process and what it has, such as `push/room/room-1 has seen r20`. */
  notice(evidence: string): void {
    if (this.#current()) return
    const revision = this.#store.revision('system')
    const reason = `${evidence}, which the keepers have lost; they were at r${revision} when it connected`
    this.#notice = { reason, revision, at: this.#clock.monotonic() }
    this.#logger.warn({ revision }, `the history of the keepers went back: ${reason}`)
  }

  keeps(subscription: Subscription): void {
    this.#keeping.add(subscription.outbox)
    this.notice(keptText(subscription))
  }

  ended(outbox: Outbox): void {
    this.#keeping.delete(outbox)
  }

  #current(): Notice | undefined {
    if (!this.#notice) return undefined
    const { at, revision } = this.#notice
    const isOver = this.#clock.monotonic() - at > limits.wentBackShownMs || lastPublishRevision(this.#store) > revision
    if (isOver) this.#notice = undefined
    return this.#notice
  }
}

const keptText = ({ outbox, interest, runRevision }: Subscription): string =>
  `${outbox.session.path} runs r${runRevision} of ${interest.name}`

/** Tells the keepers how pushes and values have fared. */

import { cutReason } from '../errors.js'
import { type Position, type Reported, wireState, withinFrame } from './config-version.js'
import type { Entry } from './entry.js'
import type { FeedDeps } from './feed.js'

export class Acks {
  readonly #deps: FeedDeps
  readonly #open = new Set<number>()
  /** The keeper of a later stream knows no earlier push, so the ack of one must list all its configs. */
  lostStreams = 0

  constructor(deps: FeedDeps) {
    this.#deps = deps
  }

  /**
   * A push of this revision gets its outcome later. The keeper would take the outcome of any other push of that
   * revision for that one, so their acks say `received`, and must list all their configs.
   */
  leaveOpen(revision: number): void {
    this.#open.add(revision)
  }

  isOpen(revision: number): boolean {
    return this.#open.has(revision)
  }

  /** Answers a push. `entries` are the configs that the ack lists with their own state. */
  push(position: Omit<Position, 'clusterId'>, reported: Reported, reason: string, entries: readonly Entry[]): void {
    this.#deps.ack({
      storeEpoch: position.storeEpoch,
      revision: position.revision,
      state: wireState[this.isOpen(position.revision) ? 'received' : reported],
      // An ack without a reason stays tiny, and keepers read it without the general decoder.
      ...(reason === '' ? {} : { reason: cutReason(reason) }),
      atUnixMs: this.#deps.runtime.wallMs(),
      configs: withinFrame(entries.map((entry) => entry.asHeld())),
    })
  }

  /** Reports the state of configs outside a push. */
  values(entries: readonly Entry[]): void {
    for (const entry of entries) {
      // Any other state could pass for the answer to another push of this revision.
      if (entry.held && entry.isPushed) this.push(entry.held, 'received', '', [entry])
      // The keeper would ignore an ack for a last good value from before a restore.
      else this.#deps.configs.resubscribe(entry)
    }
  }
}

/** Sends the acks for pushes and values. */

import { cutReason } from '../errors.js'
import { type Position, type Reported, wireState, withinFrame } from './config-version.js'
import type { Entry } from './entry.js'
import type { FeedDeps } from './feed.js'

export class Acks {
  readonly #deps: FeedDeps
  readonly #open = new Set<number>()
  /** Counts the lost streams. A new keeper does not know an earlier push, so the ack for that push must list all its configs. */
  lostStreams = 0

  constructor(deps: FeedDeps) {
    this.#deps = deps
  }

  /**
   * Marks a revision whose push is acked later. Acks for other pushes of that revision then say `received` and list all their configs, because the keeper would
   * mistake any other state for the outcome of the open push.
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

/**
 * Processes the system keyspace's history exactly once across leader changes. The position is committed with the
 * results.
 */

import { decodeText, encodeText } from '../base/codec.js'
import { asKeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import { putOf, unchanged } from '../model/writes.js'
import type { Event } from '../store/types.js'
import type { Scope } from './controller.js'
import type { Actor, Tx } from './transact.js'

export interface HistoryBatch<Item> {
  readonly items: Item[]
  /** The last revision that was read. */
  readonly upTo: number
  /** True if there are newer revisions. */
  readonly hasMore: boolean
  /** Revisions that were compacted before any leader read them. */
  readonly gaps: readonly { readonly from: number; readonly to: number }[]
  /** The stored position as it was read. */
  readonly position: Position
}

interface Position {
  readonly revision: number
  /** The term in which the position was written. */
  readonly term: number | undefined
  /** 0 if no position is stored. */
  readonly modRevision: number
}

/** The range of all keys that begin with `/`, because `0` is the next character. */
const ALL = { key: encodeText('/'), rangeEnd: encodeText('0') }

/** Belongs to one scope of a controller on the leader. */
export class HistoryCursor {
  readonly #actor: Actor
  readonly #scope: Scope
  readonly #key: Uint8Array
  /** The last revision processed. It is stored only with results, or once in `limits.eventCursorMs`. */
  #seen = 0
  #savedAt: number

  constructor(actor: Actor, scope: Scope, name: string) {
    this.#actor = actor
    this.#scope = scope
    this.#key = encodeText(`/_keeper/${name}/cursor`)
    this.#savedAt = actor.clock.monotonic()
  }

  /**
   * Maps the revisions after the stored position and after `after` to items with `find`. Stops at about `itemsMax`.
   */
  async read<Item>(
    find: (events: readonly Event[]) => readonly Item[],
    { after = 0, itemsMax = Number.POSITIVE_INFINITY } = {},
  ): Promise<HistoryBatch<Item>> {
    const { store } = this.#actor.member
    const [position, newest] = [this.#position(), store.revision('system')]
    const items: Item[] = []
    const gaps: { from: number; to: number }[] = []
    let upTo = Math.max(position.revision, this.#seen, after)
    while (upTo < newest) {
      try {
        for await (const all of store.eventsSince('system', upTo + 1, ALL)) {
          const events = all.filter(({ kv }) => kv.modRevision <= newest)
          for (const item of find(events)) items.push(item)
          upTo = events.at(-1)?.kv.modRevision ?? upTo
          if (items.length >= itemsMax) return { items, upTo, hasMore: upTo < newest, gaps, position }
        }
        break
      } catch (thrown) {
        const compacted = store.compactedRevision('system')
        // Compaction has removed unread revisions. Record the gap, and go on at the oldest revision that is left.
        if (asKeeperError(thrown).code !== 'E_COMPACTED' || compacted <= upTo + 1) throw thrown
        gaps.push({ from: upTo + 1, to: compacted })
        upTo = compacted - 1
      }
    }
    return { items, upTo: newest, hasMore: false, gaps, position }
  }

  /** Commits the writes of `plan` together with the new position. */
  async commit({ upTo, position, hasMore }: HistoryBatch<unknown>, plan: (tx: Tx) => void): Promise<void> {
    const now = this.#actor.clock.monotonic()
    // The cursor's own write advances the revision by one, and must not cause another write.
    const isDue = now - this.#savedAt >= limits.eventCursorMs && upTo > position.revision + 1
    const outcome = await this.#scope.transact((tx) => {
      // The position has moved: an earlier write with an uncertain outcome has committed, and covers part of this
      // batch.
      if (this.#position().modRevision !== position.modRevision) return 'stale'
      plan(tx)
      if (tx.isEmpty && !isDue) return 'empty'
      tx.compares.push(unchanged(this.#key, position))
      tx.puts.push(putOf(this.#key, encodeText(JSON.stringify({ v: 1, revision: upTo, term: this.#scope.term }))))
      return 'saved'
    })
    if (outcome === 'saved') this.#savedAt = now
    if (outcome !== 'stale') this.#seen = upTo
    if (outcome === 'stale' || hasMore) this.#scope.wake()
  }

  #position(): Position {
    const kv = this.#actor.member.store.get('system', this.#key)
    const { revision = 0, term }: Partial<Position> = kv ? JSON.parse(decodeText(kv.value)) : {}
    return { revision, term, modRevision: kv?.modRevision ?? 0 }
  }
}

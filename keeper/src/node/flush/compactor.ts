import type { Clock, MonotonicMs } from '../../base/clock.js'
import type { Keyspace, StoreReader } from '../../store/types.js'

const keyspaces: readonly Keyspace[] = ['user', 'system']

export interface CompactorParts {
  readonly store: StoreReader
  readonly clock: Clock
  readonly policy: CompactionPolicy
  readonly propose: (keyspace: Keyspace, revision: number) => Promise<unknown>
}

/** Has the leader propose a compaction of history once per interval. */
export class Compactor {
  readonly #parts: CompactorParts
  #since: MonotonicMs
  #revisionsAtStart: Record<Keyspace, number>

  constructor(parts: CompactorParts) {
    this.#parts = parts
    this.#since = parts.clock.monotonic()
    this.#revisionsAtStart = this.#revisions()
  }

  /** Starts a new interval. Called when this member becomes leader. */
  restart(): void {
    this.#since = this.#parts.clock.monotonic()
    this.#revisionsAtStart = this.#revisions()
  }

  /** To be called each tick while this member leads. */
  tick(): void {
    const { clock, policy, store, propose } = this.#parts
    if (clock.monotonic() - this.#since < policy.intervalMs) return
    for (const keyspace of keyspaces) {
      const [revision, compacted] = [store.revision(keyspace), store.compactedRevision(keyspace)]
      const target = compactionTarget(policy, { revision, compacted, revisionBefore: this.#revisionsAtStart[keyspace] })
      // If the proposal fails, the next interval covers it.
      if (target !== undefined) propose(keyspace, target).catch(() => {})
    }
    this.restart()
  }

  #revisions(): Record<Keyspace, number> {
    const { store } = this.#parts
    return { user: store.revision('user'), system: store.revision('system') }
  }
}

/**
 * Keeps the history of the last interval, as etcd's periodic mode does, and at least `keepRevisionsMin` revisions
 * for slow watchers.
 */
export interface CompactionPolicy {
  readonly intervalMs: number
  readonly keepRevisionsMin: number
}

export const defaultCompaction: CompactionPolicy = { intervalMs: 3_600_000, keepRevisionsMin: 1_000 }

/**
 * The revision to compact to, or undefined if there is nothing to do. `revisionBefore` was current one interval
 * ago.
 */
export function compactionTarget(
  policy: CompactionPolicy,
  keyspace: { readonly revision: number; readonly compacted: number; readonly revisionBefore: number },
): number | undefined {
  const target = Math.min(keyspace.revisionBefore, keyspace.revision - policy.keepRevisionsMin)
  return target > keyspace.compacted ? target : undefined
}

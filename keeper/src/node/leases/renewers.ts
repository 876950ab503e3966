import type { MemberId } from '../../raft/types.js'
import type { Keyspace } from '../../store/types.js'

export const keyspaces: readonly Keyspace[] = ['user', 'system']

type PerKeyspace<T> = Readonly<Record<Keyspace, T>>

/**
 * Remembers which member forwarded each lease's last renewal. The lease's owner is connected to that member, and
 * must reconnect if it fails.
 */
export class Renewers {
  readonly #isAlive: (member: MemberId) => boolean
  readonly #by: PerKeyspace<Map<bigint, MemberId>> = { user: new Map(), system: new Map() }
  readonly #alive = new Set<MemberId>()

  constructor(isAlive: (member: MemberId) => boolean) {
    this.#isAlive = isAlive
  }

  note(keyspace: Keyspace, lease: bigint, member: MemberId): void {
    this.#by[keyspace].set(lease, member)
    this.#alive.add(member)
  }

  forget(keyspace: Keyspace, lease: bigint): void {
    this.#by[keyspace].delete(lease)
  }

  clear(): void {
    this.#by.user.clear()
    this.#by.system.clear()
    this.#alive.clear()
  }

  /** Yields, once each, the leases whose member has become unreachable since the last call. */
  *orphaned(): Iterable<readonly [Keyspace, bigint]> {
    for (const member of this.#alive) {
      if (this.#isAlive(member)) continue
      this.#alive.delete(member)
      for (const keyspace of keyspaces)
        for (const [lease, by] of this.#by[keyspace]) if (by === member) yield [keyspace, lease]
    }
  }
}

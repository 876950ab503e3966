/** The names and client addresses of the keeper cluster's members, cached from their records in the store. */

import { readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE, type MemberRecord } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'

export class AddressBook {
  readonly #store: StoreReader
  readonly #ownId: number
  #records: readonly MemberRecord[] | undefined

  constructor(store: StoreReader, ownId: number) {
    this.#store = store
    this.#ownId = ownId
  }

  /** Client addresses of all members, this one among them. */
  all(): string[] {
    return this.#members().flatMap((member) => member.clients)
  }

  /** Client addresses of the other members. */
  others(): string[] {
    return this.#members().flatMap(({ id, clients }) => (id === this.#ownId ? [] : clients))
  }

  /** Returns the name of a member, or its id if it has no name yet. */
  nameOf(id: number): string {
    return this.#members().find((member) => member.id === id)?.name || String(id)
  }

  /** Invalidates the cache, because a member record changed. */
  changed(): void {
    this.#records = undefined
  }

  #members(): readonly MemberRecord[] {
    this.#records ??= readRecords(this.#store, DEFAULT_NAMESPACE, 'member')
      .map(({ record }) => record)
      .filter((member) => member.wanted !== 'removed')
    return this.#records
  }
}

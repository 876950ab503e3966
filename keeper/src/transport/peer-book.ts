import { KeeperError } from '../base/errors.js'
import type { MemberId } from '../raft/types.js'

export interface PeerEntry {
  readonly id: MemberId
  readonly name: string
  /** Where it listens for its peers. */
  readonly peer: string
  /** The id of its data folder, if known. */
  readonly folder?: string
}

/** The address book of the members. The latest update wins. */
export class PeerBook {
  readonly #entries = new Map<MemberId, PeerEntry>()

  learn(entries: readonly PeerEntry[]): void {
    for (const entry of entries) this.#entries.set(entry.id, { ...this.#entries.get(entry.id), ...entry })
  }

  knows(id: MemberId): boolean {
    return this.#entries.has(id)
  }

  addressOf(id: MemberId): string | undefined {
    return this.#entries.get(id)?.peer
  }

  nameOf(id: MemberId): string | undefined {
    return this.#entries.get(id)?.name
  }

  /** Throws E_MEMBER_UNKNOWN for an unknown id, and E_MEMBER_DUPLICATE if the id belongs to another name. */
  admit({ from, name, address }: { from: MemberId; name: string; address: string }): void {
    const entry = this.#entries.get(from)
    if (!entry) throw new KeeperError('E_MEMBER_UNKNOWN', `${name} at ${address} (${from}) is not in this cluster`)
    if (entry.name !== name)
      throw new KeeperError('E_MEMBER_DUPLICATE', `member ${from} is ${entry.name}, not ${name} at ${address}`)
  }

  /** The recorded folder id of a member that is looking for its cluster. Throws E_MEMBER_UNKNOWN. */
  folderOf({ id, name }: Record<string, unknown>): string {
    const entry = [...this.#entries.values()].find((one) => one.id === id && one.name === name)
    if (!entry) throw new KeeperError('E_MEMBER_UNKNOWN', `${String(name)} is not in this cluster`)
    return entry.folder ?? ''
  }
}

import type { Peer as PeerView } from '@keeper/proto/wire'
import { advertOf } from '../control/advert.js'
import type { Instance, Known, LifeState } from '../control/types.js'
import { keeperLimits } from './keeper-limits.js'
import type { MemorySlots } from './memory-slots.js'
import type { Peer } from './memory-transport.js'
import type { Process, Processes } from './processes.js'

/** A fake instance for `peers`. Omitted fields have defaults, and the default state is `active`. */
export type TestInstance = Pick<Instance, 'name'> & Partial<Omit<Instance, 'role'>>

/** The bit of `Peer.fields` for an entry that sets all fields. */
const ALL_FIELDS = 4
const defaults = { state: 'active', labels: {}, addresses: {}, load: 0 } as const

/** The discovery lists of roles: the processes that have joined, or the list that the test has set. */
export class MemoryPresence {
  readonly #processes: Processes
  readonly #slots: MemorySlots
  readonly #scripted = new Map<string, { readonly list: readonly TestInstance[]; readonly slots: number }>()
  /** The list order by role. A list starts sorted by name, and processes that join later are appended. */
  readonly #order = new Map<string, readonly Process[]>()
  /** The roles that a stream follows, each with the list that it got last, as JSON. */
  readonly #followed = new WeakMap<Peer, Map<string, string>>()

  constructor(processes: Processes, slots: MemorySlots) {
    this.#processes = processes
    this.#slots = slots
    processes.onChange(() => this.#sendAll())
  }

  script(role: string, list: readonly TestInstance[], slots: number | undefined): void {
    const needed = Math.max(0, ...list.map(({ slot }) => (slot ? slot.number + 1 : 0)))
    this.#scripted.set(role, { list: [...list], slots: slots ?? needed })
    this.#processes.changed()
  }

  /** Subscribes a stream to a role's list. Like a real keeper, it ignores roles beyond the limit. */
  follow(peer: Peer, role: string): void {
    const roles = this.#followed.get(peer) ?? new Map<string, string>()
    this.#followed.set(peer, roles)
    if (!roles.has(role) && roles.size < keeperLimits.rolesFollowedMax) roles.set(role, '')
  }

  unfollow(peer: Peer, role: string): void {
    this.#followed.get(peer)?.delete(role)
  }

  list(role: string): Known[] {
    const scripted = this.#scripted.get(role)?.list
    if (scripted) return scripted.map((one) => ({ instance: { ...defaults, ...one, role }, away: false }))
    const current = this.#processes.all().filter((process) => process.role === role)
    const joined = [...new Set([...(this.#order.get(role) ?? []).filter(({ ended }) => !ended), ...current])]
    this.#order.set(role, joined)
    return joined.map((process) => {
      const instance = this.#instanceOf(process)
      // An unhealthy holder stays listed, because no other process serves its keys.
      return { instance, away: process.isDisconnected || (process.probeFault !== '' && !instance.slot) }
    })
  }

  #instanceOf(process: Process): Instance {
    const { role, state, identity } = process
    const { instance: name, labels, addresses } = identity
    const held = this.#slots.heldBy(process)
    // A slot is listed only after the process has reported its epoch. `process.load` is in its wire encoding.
    const slot = held?.epoch === process.epoch && { slot: { number: held.number, epoch: held.epoch } }
    return {
      name,
      role,
      state,
      labels,
      addresses,
      load: Math.max(0, process.load - 1) / 20,
      ...slot,
      ...process.advert,
    }
  }

  #sendAll(): void {
    const frames = new Map<string, { readonly presence: object; readonly text: string }>()
    for (const { peer } of this.#processes.all()) {
      const roles = peer && this.#followed.get(peer)
      for (const [role, lastSent] of roles ?? []) {
        const frame = frames.get(role) ?? this.#frameOf(role)
        frames.set(role, frame)
        roles?.set(role, frame.text)
        if (frame.text !== lastSent) peer?.send({ presence: frame.presence })
      }
    }
  }

  #frameOf(role: string): { presence: object; text: string } {
    const slots = this.#scripted.get(role)?.slots ?? this.#slots.countOf(role)
    // The wire carries the number of slots plus 1.
    const presence = { role, whole: true, peers: this.list(role).map(peerView), slots: slots + 1 }
    return { presence, text: JSON.stringify(presence) }
  }
}

function peerView(
  { instance: { name, state, labels, addresses, load, slot, ...rest }, away }: Known,
  at: number,
): PeerView {
  return {
    number: at + 1,
    name,
    labels: { ...labels },
    addresses: { ...addresses },
    state: `LIFE_STATE_${state.toUpperCase() as Uppercase<LifeState>}`,
    away,
    load: 1 + Math.round(load * 20),
    slot: slot?.number ?? 0,
    epoch: slot?.epoch ?? 0,
    ...advertOf(rest),
    fields: ALL_FIELDS,
  }
}

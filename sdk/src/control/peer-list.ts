import { type Peer__Output, type Presence__Output, toSafe } from '@keeper/proto/wire'
import { checkFunction, invalidArgument } from '../arguments.js'
import type { Runtime } from '../runtime.js'
import { advertOf } from './advert.js'
import { choosable, namesOf, Picker, slotOf } from './pick.js'
import type { Ask, AskedPeers, Instance, Known, LifeState, Peers, Strategy } from './types.js'

/** The bits of `Peer.fields`, which name the fields that an update sets. */
const Fields = { state: 1, load: 2, all: 4, gone: 8 } as const

/** A role's list as the last-good file stores it, for a start without keepers. */
export interface RememberedPeers {
  readonly slots: number
  readonly known: readonly Known[]
}

interface PeerListEvents {
  needsLoadChanged(): void
  listenerFailed(error: unknown): void
}

/** The live list of one role, built from the keeper's `presence` frames. */
export class PeerList {
  readonly role: string
  /** The instances, by the number that the keeper gave each. */
  #known = new Map<number, Known>()
  /** A new complete list that is still arriving. The old list is used until it is complete. */
  #staged: Map<number, Known> | undefined
  #isIncomplete = false
  /** While restored keepers send an incomplete list: the instances of the list before that have not returned, by name. */
  #kept: Map<string, Known> | undefined
  readonly #listeners = new Set<() => void>()
  #slots = 0
  /** Lazily built from `#known`. Callers may keep their arrays, so a change replaces them and never edits them. */
  #all: readonly Instance[] | undefined
  #picker: Picker | undefined

  /** Undefined until the list is used. */
  #needsLoad: boolean | undefined
  readonly #events: PeerListEvents | undefined

  constructor(role: string, remembered?: RememberedPeers, events?: PeerListEvents) {
    this.#events = events
    this.role = role
    if (!remembered) return
    this.#slots = remembered.slots
    // Negative numbers cannot collide with the keeper's, which start at 1.
    this.#known = new Map(remembered.known.map((one, at) => [-1 - at, one]))
  }

  get remembered(): RememberedPeers {
    return { slots: this.#slots, known: this.#shown().map(({ instance, away }) => ({ instance, away })) }
  }

  get all(): readonly Instance[] {
    this.used(true)
    this.#all ??= this.instances
    return this.#all
  }

  /** As `all`, for a caller that needs no loads. */
  get instances(): readonly Instance[] {
    return this.#shown().map(({ instance }) => instance)
  }

  /** How many instances are still listed although they have not reported to the keepers since a restore. */
  get keptCount(): number {
    return this.#kept?.size ?? 0
  }

  #shown(): Known[] {
    const sent = [...this.#known.values()]
    const kept = this.#kept
    if (!kept) return sent
    return [...kept.values(), ...sent.filter(({ instance }) => !kept.has(instance.name))]
  }

  /** False for a list that was only used to pick by key. The keepers then send no loads. */
  get needsLoad(): boolean {
    return this.#needsLoad ?? true
  }

  /** Records a use of the list. After the first use that needs loads, the keepers always send them. */
  used(withLoad: boolean): void {
    const before = this.needsLoad
    this.#needsLoad ||= withLoad
    if (this.needsLoad !== before) this.#events?.needsLoadChanged()
  }

  /** How many slots the role has; 0: none. */
  get slots(): number {
    return this.#slots
  }

  get picker(): Picker {
    this.#picker ??= new Picker(choosable(this.#shown()))
    return this.#picker
  }

  get choosable(): readonly Instance[] {
    return this.picker.instances
  }

  /** Applies a frame. Returns whether the list should be saved, which a change of loads alone does not need. */
  update({ whole, more, peers, slots, incomplete }: Presence__Output): boolean {
    // The wire carries the number of slots plus 1. The value 0 leaves the number as it is.
    if (slots > 0) this.#slots = slots - 1
    if (whole) this.#staged = new Map()
    const target = this.#staged ?? this.#known
    for (const peer of peers) this.#updateOne(target, peer)
    if (more) return false
    this.#keepThroughRestore(target, incomplete)
    this.#publish(target)
    // A frame without peers may have changed the number of slots.
    return whole || peers.length === 0 || peers.some(({ fields }) => fields !== Fields.load)
  }

  /** The list from before a restore is newer than the snapshot, so each instance stays until it reports its state. */
  #keepThroughRestore(next: ReadonlyMap<number, Known>, isIncomplete: boolean): void {
    if (!isIncomplete) this.#kept = undefined
    else if (!this.#isIncomplete && this.#known.size > 0)
      this.#kept = new Map(Array.from(this.#known.values(), (one) => [one.instance.name, one]))
    this.#isIncomplete = isIncomplete
    if (!this.#kept) return
    for (const { instance } of next.values()) if (instance.state !== 'joined') this.#kept.delete(instance.name)
  }

  clear(): void {
    this.#kept = undefined
    this.#publish(new Map())
  }

  #publish(known: Map<number, Known>): void {
    this.#known = known
    this.#staged = undefined
    this.#all = undefined
    this.#picker = undefined
    for (const listener of [...this.#listeners])
      Promise.try(listener).catch((error) => this.#events?.listenerFailed(error))
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  #updateOne(known: Map<number, Known>, peer: Peer__Output): void {
    const { number, fields } = peer
    if (fields & Fields.gone) {
      known.delete(number)
      return
    }
    const before = known.get(number)
    if (fields & Fields.all) {
      const { name, labels, addresses } = peer
      const instance = {
        name,
        role: this.role,
        labels,
        addresses,
        ...stateOf(peer),
        load: loadOf(peer),
        ...advertOf(peer),
      }
      known.set(number, { instance, away: peer.away })
    } else if (before) {
      const { load, slot, unknown, ...rest } = before.instance
      const base = fields & Fields.state ? { ...rest, ...stateOf(peer) } : before.instance
      const instance = { ...base, load: fields & Fields.load ? loadOf(peer) : load }
      known.set(number, fields & Fields.state ? { instance, away: peer.away } : { ...before, instance })
    }
  }
}

const stateOf = ({ state, slot, epoch, unknown }: Peer__Output): Pick<Instance, 'state' | 'slot' | 'unknown'> => ({
  state: String(state).replace('LIFE_STATE_', '').toLowerCase() as LifeState,
  ...(epoch !== '0' && { slot: { number: slot, epoch: toSafe(epoch) } }),
  ...(unknown && { unknown }),
})

/** Decodes `Peer.load`: 1 to 21 stands for 0 to 1, and 0 for not reported. */
const loadOf = ({ load }: Peer__Output): number => (load > 0 ? (load - 1) / 20 : 0)

/** Builds the result of `discover`: a view of the list that picks with the given or the built-in strategy. */
export function peersOf(list: PeerList, runtime: Pick<Runtime, 'unit'>, strategy?: Strategy): Peers {
  const choose = (ask: Ask): readonly Instance[] => {
    list.used(strategy !== undefined || ask.key === undefined)
    if (!strategy) return list.picker.many(ask, list.slots)
    // A copy, because a strategy may sort its list.
    const chosen = strategy([...list.choosable], ask)
    // Throws if the strategy's result is invalid.
    namesOf(chosen, list.choosable)
    return chosen.slice(0, ask.count)
  }
  const lessLoadedOfTwo = () => {
    const one = list.picker.draw(runtime.unit())
    const other = list.picker.draw(runtime.unit())
    return one && other && other.load < one.load ? other : one
  }
  return {
    ...sharedPart(list),
    pick(key) {
      checkKey(key)
      if (strategy) return choose({ count: 1, ...(key !== undefined && { key }) })[0]
      list.used(key === undefined)
      if (key === undefined) return lessLoadedOfTwo()
      return list.slots > 0 ? list.picker.holderOf(slotOf(key, list.slots)) : list.picker.first(key)
    },
    pickMany(count, ask = {}) {
      checkCount(count)
      return choose({ ...ask, count })
    },
    get all() {
      return list.all
    },
  }
}

/** As `peersOf`, for a strategy that another process serves. */
export function askedPeersOf(list: PeerList, choose: (ask: Ask) => Promise<readonly Instance[]>): AskedPeers {
  return {
    ...sharedPart(list),
    async pick(key) {
      checkKey(key)
      return (await choose({ count: 1, ...(key !== undefined && { key }) }))[0]
    },
    async pickMany(count, ask = {}) {
      checkCount(count)
      return count === 0 ? [] : await choose({ ...ask, count })
    },
    get all() {
      return list.all
    },
  }
}

const sharedPart = (list: PeerList): Pick<Peers, 'slot' | 'onChange'> => ({
  slot(key) {
    if (list.slots === 0) throw invalidArgument(`${list.role} has no slots`)
    // `checkKey` accepts undefined, but this method needs a key. So a missing key is passed as null.
    checkKey(key ?? null)
    list.used(false)
    const number = slotOf(key, list.slots)
    return { number, holder: list.picker.holderOf(number) }
  },
  onChange(callback) {
    checkFunction('the callback', callback)
    return list.onChange(callback)
  },
})

function checkKey(key: unknown): void {
  if (key !== undefined && typeof key !== 'string') throw invalidArgument(`key: expected a string, got ${typeof key}`)
}

function checkCount(count: unknown): void {
  if (!Number.isInteger(count) || (count as number) < 0)
    throw invalidArgument(`count: expected a whole number, got ${String(count)}`)
}

/** The built-in strategy of discovery. Pure: keepers use it, too, for programs without the SDK. */

import { shown } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import type { Ask, Instance, Known, Labels, Strategy } from './types.js'

/**
 * Picks instances, best first. With a key, the order depends only on the key, the names and the weights (rendezvous
 * hashing), so an instance that joins or leaves moves only its own share of the keys. Without a key the less loaded
 * come first. Several picks are spread over zones, hosts and ports.
 */
export const scattered: Strategy = (instances, ask) => chooseAmong(instances, ask, 0)

/**
 * Picks as `scattered` does, but the holder of the key's slot comes first. If that slot is free and `count` is 1, it
 * returns no instance.
 */
export function chooseAmong(instances: readonly Instance[], ask: Ask, slots: number): readonly Instance[] {
  return new Picker(instances).many(ask, slots)
}

/**
 * The instances that may be picked: active and connected ones. If fewer than half of the active ones are connected, it
 * returns all active ones, because the network is then the likelier cause. Of those it leaves out the ones with the
 * weight 0 and no slot, unless all have the weight 0.
 */
export function choosable(known: readonly Known[]): readonly Instance[] {
  const active = known.filter(({ instance }) => instance.state === 'active')
  const connected = active.filter(({ away }) => !away)
  const usable = (connected.length * 2 < active.length ? active : connected).map(({ instance }) => instance)
  if (usable.every(({ weight }) => weight === 0)) return usable
  return usable.filter(({ weight, slot }) => weight !== 0 || slot !== undefined)
}

const DEFAULT_WEIGHT = 100
const weightOf = ({ weight = DEFAULT_WEIGHT }: Instance): number => weight

/** The score of weighted rendezvous hashing. Among equal weights it has the order of `score`. */
const weighted = (instance: Instance, score: number): number => weightOf(instance) / -Math.log((score + 0.5) / 2 ** 32)

/** Negative if `a` ranks before `b` for a key, given their scores. */
function compareScored(a: Instance, aScore: number, b: Instance, bScore: number): number {
  const lead = weightOf(a) === weightOf(b) ? bScore - aScore : weighted(b, bScore) - weighted(a, aScore)
  return lead || (a.name < b.name ? -1 : 1)
}

/** The holder of a slot. If two instances claim it, the higher epoch wins. */
export const holderOf = (instances: readonly Instance[], slot: number): Instance | undefined =>
  holdersOf(instances.filter((instance) => instance.slot?.number === slot)).get(slot)

/** The slot of a key: 0 to `slots` - 1. */
export const slotOf = (key: string, slots: number): number =>
  Math.floor((mix(hash(key) ^ 0x5bd1e995) / 2 ** 32) * slots)

/** Picks from a list that never changes. Data that is the same for all picks is computed once, at its first use. */
export class Picker {
  readonly instances: readonly Instance[]
  #holders: ReadonlyMap<number, Instance> | undefined
  // These have one entry for each instance, in the order of the list.
  /** The sum of the weights up to and including the instance. */
  #weightSums: readonly number[] | undefined
  #hashes: readonly number[] | undefined
  #domains: readonly FailureDomains[] | undefined

  constructor(instances: readonly Instance[]) {
    this.instances = instances
  }

  holderOf(slot: number): Instance | undefined {
    this.#holders ??= holdersOf(this.instances)
    return this.#holders.get(slot)
  }

  /** Draws an instance with a chance in proportion to its weight. `unit` is a random number from 0 to below 1. */
  draw(unit: number): Instance | undefined {
    let sum = 0
    this.#weightSums ??= this.instances.map((instance) => (sum += weightOf(instance)))
    const sums = this.#weightSums
    const total = sums.at(-1) ?? 0
    if (total === 0) return this.instances[Math.floor(unit * sums.length)]
    let low = 0
    let high = sums.length - 1
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((sums[middle] ?? 0) > unit * total) high = middle
      else low = middle + 1
    }
    return this.instances[low]
  }

  /** The instance that ranks first for a key. */
  first(key: string): Instance | undefined {
    const keyHash = hash(key)
    const hashes = this.#nameHashes()
    let best: Instance | undefined
    let bestScore = -1
    for (let at = 0; at < hashes.length; at++) {
      const instance = this.instances[at] as Instance
      const score = mix(keyHash ^ (hashes[at] as number))
      if (best && compareScored(instance, score, best, bestScore) >= 0) continue
      best = instance
      bestScore = score
    }
    return best
  }

  /**
   * As `chooseAmong`. Each step adds the best-ranked of the instances that share the fewest failure domains with those
   * already chosen. A step is one pass over the list, so a few picks need no sort.
   */
  many({ key, count, near, except }: Ask, slots: number): readonly Instance[] {
    const { instances } = this
    const bySlot = slots !== 0 && key !== undefined
    const holder = bySlot ? this.holderOf(slotOf(key, slots)) : undefined
    if (bySlot && !holder && count === 1) return []
    const byLoad: Ranking = (a, b) => compareLoads(instances[a] as Instance, instances[b] as Instance)
    const ranking = key === undefined ? byLoad : this.#byKey(key)
    const chosen: Instance[] = []
    const taken = new Int32Array(DOMAIN_KINDS * instances.length)
    // A single pick needs no failure domains.
    if (count > 1) this.#domains ??= failureDomainsOf(instances)
    for (const left of groupsOf(instances, holder, near, except)) {
      const isSorted = count - chosen.length >= SORTED_FROM_PICKS
      if (isSorted) left.sort(ranking)
      while (left.length > 0 && chosen.length < count) {
        const at = takeBest(left, isSorted ? undefined : ranking, this.#domains ?? [], taken)
        chosen.push(instances[at] as Instance)
      }
    }
    return chosen
  }

  #nameHashes(): readonly number[] {
    this.#hashes ??= this.instances.map(({ name }) => hash(name))
    return this.#hashes
  }

  #byKey(key: string): Ranking {
    const { instances } = this
    const keyHash = hash(key)
    const hashes = this.#nameHashes()
    const scoreAt = (at: number): number => mix(keyHash ^ (hashes[at] as number))
    const hasWeights = instances.some(({ weight }) => weight !== undefined)
    const ranks = new Float64Array(instances.length)
    for (let at = 0; at < ranks.length; at++)
      ranks[at] = hasWeights ? weighted(instances[at] as Instance, scoreAt(at)) : scoreAt(at)
    return (a, b) =>
      (ranks[b] as number) - (ranks[a] as number) ||
      compareScored(instances[a] as Instance, scoreAt(a), instances[b] as Instance, scoreAt(b))
  }
}

/** Compares two indexes of a list: negative if `a` is the better pick. */
type Ranking = (a: number, b: number) => number

/** From this number of picks on, a sort costs less than the comparisons that it saves. */
const SORTED_FROM_PICKS = 32

const compareLoads = (a: Instance, b: Instance): number =>
  a.load - b.load || weightOf(b) - weightOf(a) || (a.name < b.name ? -1 : 1)

function holdersOf(instances: readonly Instance[]): Map<number, Instance> {
  const holders = new Map<number, Instance>()
  for (const instance of instances) {
    const { slot } = instance
    if (slot && slot.epoch > (holders.get(slot.number)?.slot?.epoch ?? -1)) holders.set(slot.number, instance)
  }
  return holders
}

/** The indexes of the instances without `except`, in three groups: the holder, those with `near`, and the others. */
function groupsOf(instances: readonly Instance[], holder?: Instance, near?: Labels, except?: Labels): number[][] {
  const isNear = near && matcherOf(near)
  const isExcepted = except && matcherOf(except)
  const held: number[] = []
  const close: number[] = []
  const far: number[] = []
  for (let at = 0; at < instances.length; at++) {
    const instance = instances[at] as Instance
    if (isExcepted?.(instance)) continue
    const group = instance === holder ? held : isNear?.(instance) ? close : far
    group.push(at)
  }
  return [held, close, far]
}

/**
 * Removes the next pick from the indexes `left`, counts its failure domains in `taken`, and returns it. Without
 * `ranking`, the indexes are sorted.
 */
function takeBest(
  left: number[],
  ranking: Ranking | undefined,
  domains: readonly FailureDomains[],
  taken: Int32Array,
): number {
  let best = 0
  let bestShared = Number.POSITIVE_INFINITY
  for (let place = 0; place < left.length && (ranking || bestShared > 0); place++) {
    const at = left[place] as number
    const own = domains[at]
    const shared = own ? (taken[own.zone] as number) + (taken[own.host] as number) + (taken[own.port] as number) : 0
    if (shared > bestShared || (shared === bestShared && (!ranking || ranking(at, best) >= 0))) continue
    best = at
    bestShared = shared
  }
  left.splice(left.indexOf(best), 1)
  for (const domain of Object.values(domains[best] ?? {})) taken[domain] = (taken[domain] as number) + 1
  return best
}

/** What an instance may fail together with: its zone, its host, and its port, which a firewall may close. */
type FailureDomains = Readonly<Record<'zone' | 'host' | 'port', number>>

const DOMAIN_KINDS = 3

/**
 * Numbers the failure domains of a list from 0. An instance without a zone or an address gets numbers of its own. Only
 * the first address counts. The decoder keeps their order, so this SDK does not need `Peer.first_address`.
 */
function failureDomainsOf(instances: readonly Instance[]): FailureDomains[] {
  let next = 0
  const numbering = (): ((name: string | undefined) => number) => {
    const numbers = new Map<string, number>()
    return (name) => {
      if (name === undefined) return next++
      const number = numbers.get(name) ?? next++
      numbers.set(name, number)
      return number
    }
  }
  const zoneOf = numbering()
  const hostOf = numbering()
  const portOf = numbering()
  return instances.map(({ labels, addresses }) => {
    const [first = ''] = Object.values(addresses)
    const at = first.lastIndexOf(':')
    const address = at < 0 ? undefined : first
    return { zone: zoneOf(labels.zone), host: hostOf(address?.slice(0, at)), port: portOf(address?.slice(at + 1)) }
  })
}

/** Tests whether an instance has all `wanted` labels. `instance`, `role` and `cluster` match the parts of its path. */
function matcherOf(wanted: Labels): (instance: Instance) => boolean {
  const entries = Object.entries(wanted)
  return ({ name, role, labels }) =>
    entries.every(([label, value]) => {
      if (label === 'instance') return name === value
      if (label === 'role') return role === value || role.slice(role.indexOf('/') + 1) === value
      if (label === 'cluster') return role.slice(0, role.indexOf('/')) === value
      return labels[label] === value
    })
}

/** FNV-1a of the text's UTF-16 units. */
export function hash(text: string): number {
  let value = 0x811c9dc5
  for (let at = 0; at < text.length; at++) value = Math.imul(value ^ text.charCodeAt(at), 0x01000193)
  return value
}

/** MurmurHash3's finalizer. The result is from 0 to 2^32 - 1. */
export function mix(value: number): number {
  let mixed = Math.imul(value ^ (value >>> 16), 0x85ebca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
  return (mixed ^ (mixed >>> 16)) >>> 0
}

/** The names of the instances that a strategy returned. Throws E_STRATEGY unless they are a subset of `instances`. */
export function namesOf(chosen: unknown, instances: readonly Instance[]): string[] {
  if (!Array.isArray(chosen)) {
    const what = chosen instanceof Promise ? 'a promise' : shown(chosen)
    throw new KeeperClientError('E_STRATEGY', `it returned ${what}: expected a list of the instances that it was given`)
  }
  if (chosen.length > instances.length)
    throw new KeeperClientError(
      'E_STRATEGY',
      `it returned ${chosen.length} instances, and was given ${instances.length}`,
    )
  const strangers = new Set(chosen.map((one: Partial<Instance> | undefined) => one?.name))
  for (const { name } of instances) strangers.delete(name)
  const names = chosen.map((one: unknown) => {
    const name = (one as Partial<Instance> | undefined)?.name
    if (name === undefined || strangers.has(name))
      throw new KeeperClientError(
        'E_STRATEGY',
        `it chose ${shown(name ?? one)}, who is not among the ${instances.length} that may be picked`,
      )
    return name
  })
  if (new Set(names).size < names.length) throw new KeeperClientError('E_STRATEGY', 'it chose an instance twice')
  return names
}

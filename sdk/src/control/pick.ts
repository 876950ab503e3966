/** The built-in strategy of discovery. Pure: keepers use it, too, for programs without the SDK. */

import { shown } from '../arguments.js'
import { KeeperClientError } from '../errors.js'
import type { Ask, Instance, Known, Labels, Strategy } from './types.js'

/**
 * Picks instances, best first. With a key, the order depends only on the key, the names and the weights (rendezvous
 * hashing), so an instance that joins or leaves moves only its own share of the keys. Without a key the less loaded
 * come first. Several picks are spread over zones, hosts and ports.
 */
export const scattered: Strategy = (instances, ask) => scatteredAfter([], instances, ask)

/**
 * Picks as `scattered` does, but the holder of the key's slot comes first. If that slot is free and `count` is 1, it
 * returns no instance.
 */
export function chooseAmong(instances: readonly Instance[], ask: Ask, slots: number): readonly Instance[] {
  if (slots === 0 || ask.key === undefined) return scattered(instances, ask)
  const holder = holderOf(instances, slotOf(ask.key, slots))
  if (!holder) return ask.count === 1 ? [] : scattered(instances, ask)
  if (ask.except && hasLabels(holder, ask.except)) return scattered(instances, ask)
  const others = instances.filter((instance) => instance !== holder)
  return scatteredAfter([holder], others, ask).slice(0, ask.count)
}

function scatteredAfter(
  chosen: readonly Instance[],
  instances: readonly Instance[],
  { key, count, near, except }: Ask,
): readonly Instance[] {
  const candidates = except ? instances.filter((instance) => !hasLabels(instance, except)) : instances
  const ranked = key === undefined ? byLoad(candidates) : byKey(candidates, key)
  const first = near ? ranked.filter((instance) => hasLabels(instance, near)) : ranked
  if (count === 1) return [...chosen, ...first, ...ranked].slice(0, 1)
  const rest = near ? ranked.filter((instance) => !hasLabels(instance, near)) : []
  return scatter(rest, count, scatter(first, count, chosen))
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

/** For a list of instances: the sum of the weights up to and including each one. */
const weightSums = new WeakMap<readonly Instance[], readonly number[]>()

/** Draws an instance with a chance in proportion to its weight. `unit` is a random number from 0 to below 1. */
export function drawByWeight(instances: readonly Instance[], unit: number): Instance | undefined {
  let sums = weightSums.get(instances)
  if (!sums) {
    let sum = 0
    sums = instances.map((instance) => (sum += weightOf(instance)))
    weightSums.set(instances, sums)
  }
  const total = sums.at(-1) ?? 0
  if (total === 0) return instances[Math.floor(unit * instances.length)]
  let [low, high] = [0, sums.length - 1]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((sums[middle] ?? 0) > unit * total) high = middle
    else low = middle + 1
  }
  return instances[low]
}

/** The score of weighted rendezvous hashing. Among equal weights it has the order of `score`. */
const weighted = (instance: Instance, score: number): number => weightOf(instance) / -Math.log((score + 0.5) / 2 ** 32)

/** Negative if `a` ranks before `b` for a key, given their scores. */
function compareScored(a: Instance, aScore: number, b: Instance, bScore: number): number {
  const lead = weightOf(a) === weightOf(b) ? bScore - aScore : weighted(b, bScore) - weighted(a, aScore)
  return lead || (a.name < b.name ? -1 : 1)
}

/** The holder of a slot. If two instances claim it, the higher epoch wins. */
export const holderOf = (instances: readonly Instance[], slot: number): Instance | undefined =>
  instances
    .filter((instance) => instance.slot?.number === slot)
    .sort((a, b) => (b.slot?.epoch ?? 0) - (a.slot?.epoch ?? 0))[0]

/** The slot of a key: 0 to `slots` - 1. */
export const slotOf = (key: string, slots: number): number =>
  Math.floor((mix(hash(key) ^ 0x5bd1e995) / 2 ** 32) * slots)

/** Returns the instance that `byKey` would rank first, without sorting. */
export function firstByKey(instances: readonly Instance[], key: string): Instance | undefined {
  const keyHash = hash(key)
  let best: Instance | undefined
  let bestScore = -1
  for (const instance of instances) {
    const score = mix(keyHash ^ hashOf(instance))
    if (!best || compareScored(instance, score, best, bestScore) < 0) {
      best = instance
      bestScore = score
    }
  }
  return best
}

function byKey(instances: readonly Instance[], key: string): readonly Instance[] {
  const keyHash = hash(key)
  return instances
    .map((instance) => ({ instance, score: mix(keyHash ^ hashOf(instance)) }))
    .sort((a, b) => compareScored(a.instance, a.score, b.instance, b.score))
    .map(({ instance }) => instance)
}

const byLoad = (instances: readonly Instance[]): readonly Instance[] =>
  [...instances].sort((a, b) => a.load - b.load || weightOf(b) - weightOf(a) || (a.name < b.name ? -1 : 1))

/**
 * Extends `chosen` to `count` instances. Each step adds the one that shares the fewest failure domains with those
 * already chosen.
 */
function scatter(ranked: readonly Instance[], count: number, chosen: readonly Instance[]): readonly Instance[] {
  const all = [...chosen]
  const domains = new Map<string, { taken: number }>()
  const countersOf = (instance: Instance): { taken: number }[] =>
    failureDomainsOf(instance).map((domain) => {
      const counter = domains.get(domain) ?? { taken: 0 }
      domains.set(domain, counter)
      return counter
    })
  for (const counter of chosen.flatMap(countersOf)) counter.taken++
  // Each step may scan every instance, so each instance caches its counters.
  const left = ranked.map((instance) => ({ instance, counters: undefined as { taken: number }[] | undefined }))
  while (all.length < count) {
    let best: (typeof left)[number] | undefined
    let bestShared = Number.POSITIVE_INFINITY
    for (const one of left) {
      one.counters ??= countersOf(one.instance)
      const shared = one.counters.reduce((sum, { taken }) => sum + taken, 0)
      if (shared >= bestShared) continue
      best = one
      bestShared = shared
      if (shared === 0) break
    }
    if (!best?.counters) break
    left.splice(left.indexOf(best), 1)
    for (const counter of best.counters) counter.taken++
    all.push(best.instance)
  }
  return all
}

/**
 * The failure domains of an instance: its zone, its host, and its port, which a firewall may close. Only the first
 * address counts. The decoder keeps their order, so this SDK does not need `Peer.first_address`.
 */
function failureDomainsOf({ labels, addresses }: Instance): string[] {
  const domains = labels.zone === undefined ? [] : [`zone ${labels.zone}`]
  const [address] = Object.values(addresses)
  const at = address?.lastIndexOf(':') ?? -1
  if (address === undefined || at < 0) return domains
  return [...domains, `host ${address.slice(0, at)}`, `port ${address.slice(at + 1)}`]
}

/** Whether the instance has all `wanted` labels. `instance`, `role` and `cluster` match the parts of its path. */
export const hasLabels = ({ name, role, labels }: Instance, wanted: Labels): boolean =>
  Object.entries(wanted).every(([label, value]) => {
    if (label === 'instance') return name === value
    if (label === 'role') return role === value || role.slice(role.indexOf('/') + 1) === value
    if (label === 'cluster') return role.slice(0, role.indexOf('/')) === value
    return labels[label] === value
  })

const hashes = new WeakMap<Instance, number>()

function hashOf(instance: Instance): number {
  let known = hashes.get(instance)
  if (known === undefined) {
    known = hash(instance.name)
    hashes.set(instance, known)
  }
  return known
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
  const known = new Set(instances.map(({ name }) => name))
  const names = chosen.map((one: unknown) => {
    const name = (one as Partial<Instance> | undefined)?.name
    if (name === undefined || !known.has(name))
      throw new KeeperClientError(
        'E_STRATEGY',
        `it chose ${shown(name ?? one)}, who is not among the ${instances.length} that may be picked`,
      )
    return name
  })
  if (new Set(names).size < names.length) throw new KeeperClientError('E_STRATEGY', 'it chose an instance twice')
  return names
}

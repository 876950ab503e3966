/** The flags by which the callers of Spring, Dubbo and Finagle skip or weigh a registered instance. */

import { attempt } from '../../../base/attempt.js'
import { limits } from '../../../base/limits.js'
import { plainAddress } from '../../../model/presence.js'

/** The share of requests that an instance gets. */
export interface TrafficShare {
  /** True if the instance accepts no requests. */
  readonly isDisabled?: boolean
  /** On the scale of Keeper's weights. Absent for the default. */
  readonly weight?: number
}

/** The weight of a Keeper instance that sets none. Dubbo has the same default. */
const DEFAULT_WEIGHT = 100

const boundedWeight = (weight: number): number => Math.min(limits.weightMax, Math.max(0, weight))

/** Converts as Java does, which reads a number or a boolean in a map of strings as text. */
const textOf = (value: unknown): string => (typeof value === 'object' || value === undefined ? '' : String(value))

/** Reads the payload of a Curator instance, in which Spring and Dubbo keep their flags. */
export function payloadTraffic(payload: unknown): TrafficShare {
  const { '@class': type, metadata } = fieldsOf(payload)
  if (textOf(type).includes('.dubbo.')) return dubboTraffic(fieldsOf(metadata))
  const status = textOf(fieldsOf(metadata).instance_status)
  return { isDisabled: status.trim() !== '' && status.toUpperCase() !== 'UP' }
}

export function urlTraffic(url: string): TrafficShare {
  const [, query = ''] = url.split(/\?(.*)/s)
  return dubboTraffic(Object.fromEntries(new URLSearchParams(query)))
}

function dubboTraffic(parameters: Fields): TrafficShare {
  // Dubbo falls back to the parameter with the prefix `default.`.
  const read = (key: string): string => (textOf(parameters[key]) || textOf(parameters[`default.${key}`])).toLowerCase()
  const isEnabled = ['', 'true'].includes(read('enabled')) && read('disabled') !== 'true'
  const weight = read('weight')
  return { isDisabled: !isEnabled, ...(/^[-+]?\d+$/.test(weight) && { weight: boundedWeight(Number(weight)) }) }
}

/** The name prefix of a ServerSet's child that holds the weights of the members, and is not a member itself. */
export const VECTOR_PREFIX = 'vector_'

/** The product of weights at which Finagle drops a member. */
const DROPPED = -1

/** One entry of a vector. */
export interface Weighing {
  /** `inet=HOST:PORT`, `member=NAME` or `shard=NUMBER`. */
  readonly select: string
  readonly factor: number
}

/** The product of the factors for each `select`, over all vectors of a ServerSet. */
export type Factors = ReadonlyMap<string, number>

export function factorsOf(weighings: readonly Weighing[]): Factors {
  const factors = new Map<string, number>()
  for (const { select, factor } of weighings) factors.set(select, (factors.get(select) ?? 1) * factor)
  return factors
}

/** Parses the data of a vector. Entries of another shape are ignored, as in Finagle. */
export function parseVector(data: string): Weighing[] {
  const { vector } = parseFields(data)
  return (Array.isArray(vector) ? vector : []).map(fieldsOf).flatMap(({ select, weight: factor }) => {
    if (typeof select !== 'string' || typeof factor !== 'number') return []
    return { select: select.replace(/(?<=^inet=).*/s, (address) => plainAddress(address) ?? address), factor }
  })
}

/** Applies the entries that select a member. `selectors` are the member's own address, name and shard. */
export function vectorTraffic(all: Factors, selectors: readonly string[]): TrafficShare {
  const factors = selectors.flatMap((select) => all.get(select) ?? [])
  if (factors.length === 0) return {}
  const product = factors.reduce((left, right) => left * right)
  // Rounding must not turn a small weight into 0, which gets no requests.
  const weight = product > 0 ? boundedWeight(Math.max(1, Math.round(product * DEFAULT_WEIGHT))) : 0
  return product === DROPPED ? { isDisabled: true } : { weight }
}

/** The members of an object in the JSON of a client's node, which may have any shape. */
export type Fields = Readonly<Record<string, unknown>>

/** The members of an object; none for any other value. */
export const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {}

/** The members of the object in a JSON text; none for any other text. */
export const parseFields = (data: string): Fields => attempt(() => fieldsOf(JSON.parse(data))) ?? {}

/**
 * By lease: how long its renewal has waited in a batch, in whole milliseconds. The TTL counts from the owner's request,
 * so a batch does not put off an expiry. A lease without an entry has not waited.
 */
export type Delays = ReadonlyMap<bigint, number>

export const noDelays: Delays = new Map()

/** The delays in the order of `ids`, for the wire. */
export const listDelays = (ids: readonly bigint[], delays: Delays): number[] => ids.map((id) => delays.get(id) ?? 0)

export const readDelays = (ids: readonly bigint[], listed: readonly number[]): Delays =>
  new Map(ids.map((id, at) => [id, listed[at] ?? 0]))

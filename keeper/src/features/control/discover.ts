import { choosable, chooseAmong, type Instance } from '@keeper/sdk'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import { advertOf, type Presence } from '../../model/presence.js'
import type { Loads, PresenceFeed } from './presence.js'
import type { DiscoverQuery } from './service.js'

export interface DiscoveryOptions {
  readonly clock: Clock
  readonly presence: PresenceFeed
  /** Calls a named strategy, and returns the instance names that it chose. */
  readonly choose: (question: DiscoverQuery) => Promise<readonly string[]>
}

/** Discovery for programs without the SDK. It picks the same instances as the SDK. */
export class Discovery {
  readonly #options: DiscoveryOptions
  /** A cache by role, because collecting the loads takes a request to every member. */
  readonly #loads = new Map<string, { readonly atMs: number; readonly loads: Promise<Loads> }>()

  constructor(options: DiscoveryOptions) {
    this.#options = options
  }

  /** The eligible instances, best first. */
  async find(question: DiscoverQuery): Promise<readonly Instance[]> {
    const { presence, choose } = this.#options
    const { role, key, count, near, except } = question
    const names = question.strategy === undefined ? undefined : await choose(question)
    const loads = await this.#loadsOf(role)
    const known = presence.list(role).map((one) => ({ instance: peerOf(role, one, loads), away: one.away }))
    const pickable = choosable(known)
    if (names) {
      const byName = new Map(known.map(({ instance }) => [instance.name, instance]))
      // Omit an instance that has exited since the strategy chose it.
      // A `count` of 0 means all.
      return names.slice(0, count || names.length).flatMap((name) => byName.get(name) ?? [])
    }
    const ask = {
      count: count || pickable.length,
      ...(key !== undefined && { key }),
      ...(near && { near }),
      ...(except && { except }),
    }
    return chooseAmong(pickable, ask, presence.slotsOf(role))
  }

  #loadsOf(role: string): Promise<Loads> {
    const now = this.#options.clock.monotonic()
    for (const [name, { atMs }] of this.#loads) if (now - atMs >= limits.loadsEveryMs) this.#loads.delete(name)
    const collect = () => this.#options.presence.loadsOf(role).then(({ loads }) => loads)
    return getOrInsert(this.#loads, role, () => ({ atMs: now, loads: collect() })).loads
  }
}

const peerOf = (
  role: string,
  { name, state, labels, addresses, slot, epoch, unknown, ...rest }: Presence,
  loads: Loads,
): Instance => ({
  name,
  role,
  state,
  labels,
  addresses,
  // A reported load is 1 plus the load in steps of 1/20. 0 means that none was reported.
  load: Math.max(0, (loads[name] ?? 0) - 1) / 20,
  ...(epoch > 0 && { slot: { number: slot, epoch } }),
  ...(unknown && { unknown }),
  ...advertOf(rest),
})

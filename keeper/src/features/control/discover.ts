import { choosable, chooseAmong, type Instance } from '@keeper/sdk'
import type { Clock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import type { Presence } from '../../model/presence.js'
import type { PresenceFeed } from './presence.js'
import type { DiscoverQuestion } from './service.js'

type Loads = Readonly<Record<string, number>>

export interface DiscoveryOptions {
  readonly clock: Clock
  readonly presence: PresenceFeed
  /** Asks a named strategy; gives names. */
  readonly choose: (question: DiscoverQuestion) => Promise<readonly string[]>
}

/** What discovery answers programs without the SDK: the same that the SDK picks. */
export class Discovery {
  readonly #options: DiscoveryOptions
  /** By role. Many ask at once, and all members are asked for the loads. */
  readonly #loads = new Map<string, { readonly atMs: number; readonly loads: Promise<Loads> }>()

  constructor(options: DiscoveryOptions) {
    this.#options = options
  }

  /** Those that may be picked, best first. */
  async find(question: DiscoverQuestion): Promise<readonly Instance[]> {
    const { presence, choose } = this.#options
    const { role, key, count, near, except } = question
    const names = question.strategy === undefined ? undefined : await choose(question)
    const loads = await this.#loadsOf(role)
    const known = presence.list(role).map((one) => ({ instance: peerOf(role, one, loads), away: one.away }))
    const pickable = choosable(known)
    if (names) {
      const byName = new Map(known.map(({ instance }) => [instance.name, instance]))
      // One that ended since the strategy chose it is left out.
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
    const known = this.#loads.get(role) ?? {
      atMs: now,
      loads: this.#options.presence.loadsOf(role).then(({ loads }) => loads),
    }
    this.#loads.set(role, known)
    return known.loads
  }
}

const peerOf = (role: string, { name, state, labels, addresses, slot, epoch }: Presence, loads: Loads): Instance => ({
  name,
  role,
  state,
  labels,
  addresses,
  load: Math.max(0, (loads[name] ?? 0) - 1) / 20,
  ...(epoch > 0 && { slot: { number: slot, epoch } }),
})

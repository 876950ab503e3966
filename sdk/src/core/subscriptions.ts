import type { Hello, Subscribe } from '@keeper/proto/wire'
import type { ConfigSet } from './config-set.js'

export interface SubscriptionsDeps {
  /** As `ConfigSet.subscriptions`. */
  wanted(): ReadonlyMap<string, number>
  /** Returns the versions of these configs that the process holds already. */
  claims(names: string[]): ReturnType<ConfigSet['claims']>
}

/** Remembers the subscriptions that the keeper has, so that only their changes are sent. */
export class Subscriptions {
  readonly #deps: SubscriptionsDeps
  /** By config name, the value of `Entry.subscription` that was sent. */
  #sent: ReadonlyMap<string, number> = new Map()
  #hasChanged = false
  #lastId = 0

  constructor(deps: SubscriptionsDeps) {
    this.#deps = deps
  }

  /** Notes that the wanted subscriptions may differ from the sent ones. */
  changed(): void {
    this.#hasChanged = true
  }

  /** Returns all subscriptions for the hello of a new stream, and counts them as sent. */
  takeAll(): Required<Pick<Hello, 'subscriptions' | 'held'>> {
    this.#sent = this.#deps.wanted()
    this.#hasChanged = false
    const subscriptions = [...this.#sent.keys()]
    return { subscriptions, held: this.#deps.claims(subscriptions) }
  }

  /**
   * Returns the changes, if there are any, and counts them as sent. A renewed subscription is in both `cancel` and
   * `names`, because keepers cancel first.
   */
  takeChanges(): Subscribe | undefined {
    if (!this.#hasChanged) return undefined
    this.#hasChanged = false
    const sent = this.#sent
    const wanted = this.#deps.wanted()
    const differs = (name: string): boolean => sent.get(name) !== wanted.get(name)
    const names = [...wanted.keys()].filter(differs)
    const cancel = [...sent.keys()].filter(differs)
    if (names.length + cancel.length === 0) return undefined
    this.#sent = wanted
    this.#lastId++
    return { id: this.#lastId, names, cancel, held: this.#deps.claims(names) }
  }
}

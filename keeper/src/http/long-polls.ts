import type { ServerResponse } from 'node:http'
import type { Clock } from '../base/clock.js'
import { KeeperError } from '../base/errors.js'
import { Shares } from '../base/shares.js'

/** Gets what a change led to. Returns true if that answers the request, which then waits no longer. */
export type Offer<Outcome> = (outcome: Outcome) => boolean

/** What a request waits for. */
export interface Wanted<Outcome> {
  /** Equal for requests that get the same outcome. */
  readonly key: string
  /** Whose share of the limit the request takes. */
  readonly principal: string
  /** Calls back when the outcome may be another one. Returns how to stop it. */
  listen(changed: () => void): () => void
  look(): Outcome
}

/** Requests with the same key. */
interface Group<Outcome> {
  /** Each with the end of its share. */
  readonly offers: Map<Offer<Outcome>, () => void>
  readonly look: () => Outcome
  readonly stop: () => void
}

/** Requests that wait for a change. The outcome is looked at once for all requests of a group. */
export class LongPolls<Outcome> {
  readonly #clock: Clock
  readonly #max: number
  readonly #groups = new Map<string, Group<Outcome>>()
  readonly #shares = new Shares()

  constructor(clock: Clock, max: number) {
    this.#clock = clock
    this.#max = max
  }

  get waiting(): number {
    return this.#shares.total
  }

  /** Offers each later change until one is accepted. Returns how to stop waiting. Throws E_TOO_MANY. */
  wait(wanted: Wanted<Outcome>, offer: Offer<Outcome>): () => void {
    const { key, principal } = wanted
    if (!this.#shares.hasRoom(principal, this.#max))
      throw new KeeperError('E_TOO_MANY', `${this.#max} long polls wait already`)
    const group = this.#groups.get(key) ?? this.#open(wanted)
    group.offers.set(offer, this.#shares.add(principal))
    return () => this.#leave(key, group, offer)
  }

  /** The first outcome that is news; undefined after `waitMs`, or when the client is gone. Rejects E_TOO_MANY. */
  next(
    wanted: Wanted<Outcome>,
    isNews: (outcome: Outcome) => boolean,
    waitMs: number,
    response: ServerResponse,
  ): Promise<Outcome | undefined> {
    if (waitMs <= 0) return Promise.resolve(undefined)
    return new Promise((resolve, reject) => {
      const finish = (seen: Outcome | undefined) => {
        cancel()
        leave()
        response.off('close', gone)
        resolve(seen)
      }
      const gone = () => finish(undefined)
      const offer = (seen: Outcome) => {
        if (!isNews(seen)) return false
        finish(seen)
        return true
      }
      let cancel = () => {}
      let leave = () => {}
      try {
        leave = this.wait(wanted, offer)
        cancel = this.#clock.setTimer(waitMs, gone)
        response.once('close', gone)
      } catch (error) {
        reject(error)
      }
    })
  }

  /** Offers `outcome` to all requests. */
  close(outcome: Outcome): void {
    for (const [key, group] of [...this.#groups]) this.#offer(key, group, outcome)
  }

  #open({ key, listen, look }: Wanted<Outcome>): Group<Outcome> {
    const stop = listen(() => this.#offer(key, group, group.look()))
    const group: Group<Outcome> = { offers: new Map(), look, stop }
    this.#groups.set(key, group)
    return group
  }

  #offer(key: string, group: Group<Outcome>, outcome: Outcome): void {
    for (const offer of [...group.offers.keys()]) if (offer(outcome)) this.#leave(key, group, offer)
  }

  #leave(key: string, group: Group<Outcome>, offer: Offer<Outcome>): void {
    group.offers.get(offer)?.()
    if (!group.offers.delete(offer)) return
    if (group.offers.size > 0) return
    group.stop()
    this.#groups.delete(key)
  }
}

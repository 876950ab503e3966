import type { ServerResponse } from 'node:http'
import type { Clock } from '../base/clock.js'
import { KeeperError } from '../base/errors.js'
import { Shares } from '../base/shares.js'

/** Receives the outcome after a change. Returns true if the outcome answers the request, which ends its wait. */
export type Offer<Outcome> = (outcome: Outcome) => boolean

export interface PollTarget<Outcome> {
  /** Equal for requests that get the same outcome. */
  readonly key: string
  /** The request counts against this principal's share of the limit. */
  readonly principal: string
  /** Calls `changed` when the outcome may have changed. Returns a function that stops listening. */
  listen(changed: () => void): () => void
  /** Computes the current outcome. */
  current(): Outcome
}

/** Requests with the same key. */
interface Group<Outcome> {
  /** Each waiting request, with the function that releases its share of the limit. */
  readonly offers: Map<Offer<Outcome>, () => void>
  readonly stop: () => void
}

/** Requests that wait for a change. The outcome is computed once for all requests with the same key. */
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

  /** Calls `offer` after each change until it returns true. Returns a cancel function. Throws E_TOO_MANY. */
  wait(target: PollTarget<Outcome>, offer: Offer<Outcome>): () => void {
    const { key, principal } = target
    if (!this.#shares.hasRoom(principal, this.#max))
      throw new KeeperError('E_TOO_MANY', `${this.#max} long polls wait already`)
    const group = this.#groups.get(key) ?? this.#open(target)
    group.offers.set(offer, this.#shares.add(principal))
    return () => this.#leave(key, group, offer)
  }

  /** The first outcome that passes `isChanged`; undefined after `waitMs` or a disconnect. Rejects with E_TOO_MANY. */
  next(
    target: PollTarget<Outcome>,
    isChanged: (outcome: Outcome) => boolean,
    waitMs: number,
    response: ServerResponse,
  ): Promise<Outcome | undefined> {
    if (waitMs <= 0) return Promise.resolve(undefined)
    return new Promise((resolve) => {
      const finish = (seen: Outcome | undefined) => {
        cancel()
        leave()
        response.off('close', gone)
        resolve(seen)
      }
      const gone = () => finish(undefined)
      const offer = (seen: Outcome) => {
        if (!isChanged(seen)) return false
        finish(seen)
        return true
      }
      const leave = this.wait(target, offer)
      const cancel = this.#clock.setTimer(waitMs, gone)
      response.once('close', gone)
    })
  }

  /** Offers `outcome` to all requests. */
  close(outcome: Outcome): void {
    for (const [key, group] of [...this.#groups]) this.#offer(key, group, outcome)
  }

  #open({ key, listen, current }: PollTarget<Outcome>): Group<Outcome> {
    const stop = listen(() => this.#offer(key, group, current()))
    const group: Group<Outcome> = { offers: new Map(), stop }
    this.#groups.set(key, group)
    return group
  }

  #offer(key: string, group: Group<Outcome>, outcome: Outcome): void {
    for (const offer of [...group.offers.keys()]) if (offer(outcome)) this.#leave(key, group, offer)
  }

  #leave(key: string, group: Group<Outcome>, offer: Offer<Outcome>): void {
    // Calling the stored function releases the request's share of the limit.
    group.offers.get(offer)?.()
    if (!group.offers.delete(offer)) return
    if (group.offers.size > 0) return
    group.stop()
    this.#groups.delete(key)
  }
}

import type { Holding } from '../../../../sdk/src/control/types.js'
import type { Fleet } from '../fleet.js'
import type { Service } from '../service.js'

interface Hold {
  readonly service: Service
  readonly holding: Holding
}

/** `signal.aborted` reads the holder's clock, so this is what the holder would believe at this moment. */
const lasts = ({ service, holding }: Hold): boolean => service.isAlive && !holding.signal.aborted

/** A slot or a lock has one holder at a time, by true time. Each holder has a greater epoch than the one before. */
export class HoldChecker {
  readonly #fleet: Fleet
  readonly #newest = new Map<string, Hold>()
  count = 0

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  /** The SDK has handed `what` to a program. */
  began(what: string, service: Service, holding: Holding): void {
    const hold = { service, holding }
    const before = this.#newest.get(what)
    service.note(`holds ${what}, epoch ${holding.epoch}`)
    if (!lasts(hold)) return
    this.count++
    this.#newest.set(what, hold)
    if (!before) return
    if (lasts(before)) this.#fleet.fail('one holder', `${service} got ${what} while ${before.service} holds it`)
    if (holding.epoch <= before.holding.epoch)
      this.#fleet.fail('epochs', `${service} got ${what} with epoch ${holding.epoch}, after ${before.holding.epoch}`)
  }
}

import type { Clock } from '../../base/clock.js'
import { decodeText, encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import type { MemberId } from '../../raft/types.js'
import type { PeerRequests } from '../member/peer-requests.js'
import type { Vitals } from './trouble.js'

export interface ExchangeParts {
  readonly clock: Pick<Clock, 'monotonic'>
  readonly peerRequests: Pick<PeerRequests, 'ask' | 'onAsk'>
  readonly others: () => readonly MemberId[]
  readonly own: () => Vitals
  /** Called with the vitals of a member that asks. */
  readonly asked: (vitals: Vitals) => void
}

const encode = (vitals: Vitals): Uint8Array => encodeText(JSON.stringify(vitals))
const decode = (body: Uint8Array): Vitals => JSON.parse(decodeText(body)) as Vitals

/**
 * Exchanges vitals with the other members, outside the log. A request carries the sender's own vitals. So the others learn of a member that receives no
 * messages, and of trouble that keeps the log from growing.
 */
export class VitalsExchange {
  readonly #parts: ExchangeParts
  readonly #heard = new Map<MemberId, { readonly vitals: Vitals; readonly at: number }>()
  /** The members that left the last question unanswered. */
  readonly unanswering = new Set<MemberId>()
  #askedAt = Number.NEGATIVE_INFINITY

  constructor(parts: ExchangeParts) {
    this.#parts = parts
    parts.peerRequests.onAsk('vitals', (body, from) => {
      const vitals = decode(body)
      this.#note(from, vitals)
      parts.asked(vitals)
      return encode(parts.own())
    })
  }

  /** The recent vitals of the other members. */
  fresh(): Map<MemberId, Vitals> {
    const now = this.#parts.clock.monotonic()
    for (const [id, { at }] of this.#heard) if (now - at > limits.vitalsFreshMs) this.#heard.delete(id)
    return new Map(Array.from(this.#heard, ([id, { vitals }]) => [id, vitals]))
  }

  /** Asks all others, unless it has just done so. */
  ask({ atOnce = false } = {}): void {
    const { clock, peerRequests, others, own } = this.#parts
    if (!atOnce && clock.monotonic() - this.#askedAt < limits.vitalsMs) return
    this.#askedAt = clock.monotonic()
    for (const id of others())
      peerRequests
        .ask(id, 'vitals', encode(own()), limits.vitalsTimeoutMs)
        .then((body) => {
          this.unanswering.delete(id)
          this.#note(id, decode(body))
        })
        .catch(() => this.unanswering.add(id))
  }

  #note(id: MemberId, vitals: Vitals): void {
    if (this.#parts.others().includes(id)) this.#heard.set(id, { vitals, at: this.#parts.clock.monotonic() })
  }
}

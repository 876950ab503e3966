import type { Order } from '../protocol.js'

/** False while a program with the SDK stands by, or is `busy` starting or draining. Its port may be closed then. */
export const mustAnswer = ({ hasSlots, holder }: Order): boolean =>
  holder?.state !== 'busy' && (!hasSlots || holder?.slot !== undefined)

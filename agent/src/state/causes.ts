/** Gives causes to the orders and state files of releases up to 0.12.0, which have only sentences. */

import type { AgentOptions } from '../options.js'
import type { Explained, Order, ProcessCause } from '../protocol.js'
import type { Saved } from './saved-state.js'

type Reader = Pick<AgentOptions, 'causeOf'>

/** The cause of all that no program needs to tell apart. */
export const OTHER: ProcessCause = { kind: 'other' }

const causeIn = ({ causeOf }: Reader, explained: Explained): ProcessCause =>
  causeOf?.(explained) ?? explained.cause ?? OTHER

export const orderWithCause = (reader: Reader, order: Order): Order => ({
  ...order,
  cause: causeIn(reader, { reason: order.why, cause: order.cause }),
})

/** Returns a state that was read from a file, with a cause beside each sentence. */
export function stateWithCauses(reader: Reader, saved: Saved): Saved {
  const { order, report, started } = saved
  const { exits, job, ended } = report
  const filled = <One extends Explained>(one: One): One => ({ ...one, cause: causeIn(reader, one) })
  const stop = started?.stop && {
    ...started.stop,
    cause: causeIn(reader, { reason: started.stop.why, cause: started.stop.cause }),
  }
  return {
    ...saved,
    order: orderWithCause(reader, order),
    report: { ...filled(report), exits: exits.map(filled), job: job && filled(job), ended: ended && filled(ended) },
    started: started && { ...started, ...(stop && { stop }) },
  }
}

import type { ClientContext } from '../client/types.js'
import type { Output } from './output/output.js'

/** The client and output of one run of a command. `withOutput` makes one, so that its events go to its output. */
export interface Context extends ClientContext {
  readonly output: Output
}

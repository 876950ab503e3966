/** @keeper/agent: runs the processes that the keepers place on a host. `keeper agent` is its command line. */

export {
  askLocally,
  type LocalExits,
  type LocalLink,
  type LocalOrder,
  type LocalProcess,
  type LocalRequest,
} from './link/local.js'
export type { AgentOptions } from './options.js'
export type * from './protocol.js'
export { runAgent } from './run-agent.js'

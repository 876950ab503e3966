/** @keeper/agent: runs the processes that the keepers place on a host. `keeper agent` is its command line. */

export { runAgent } from './agent.js'
export { askLocally, type LocalExits, type LocalProcess, type LocalRequest } from './local.js'
export type { AgentOptions } from './options.js'
export type * from './protocol.js'

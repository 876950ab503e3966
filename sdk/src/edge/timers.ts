import * as timers from 'node:timers'

/**
 * Node's real timers, captured from node:timers at load. A test of the service that fakes its timers, earlier or later,
 * must not stop the SDK's.
 */
export const { setTimeout, clearTimeout, setImmediate, setInterval, clearInterval } = timers

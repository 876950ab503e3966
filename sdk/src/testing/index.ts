/** @keeper/sdk/testing: an in-memory keeper for the tests of services. It knows no test framework. */
export type { Reply } from './memory-commands.js'
export type { TestAck } from './memory-configs.js'
export type { TestInstance } from './memory-presence.js'
export type { TestSlot } from './memory-slots.js'
export { createTestKeeper } from './test-keeper.js'
export type { TestConfigs, TestEvent, TestJoinOptions, TestKeeper, TestKeeperOptions } from './types.js'

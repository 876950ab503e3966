/** @keeper/sdk/testing: an in-memory keeper for the tests of services. It knows no test framework. */
export type { Reply, TestInstance } from './memory-control.js'
export type { TestAck } from './memory-keeper.js'
export {
  createTestKeeper,
  type TestConfigs,
  type TestEvent,
  type TestJoinOptions,
  type TestKeeper,
  type TestKeeperOptions,
} from './test-keeper.js'

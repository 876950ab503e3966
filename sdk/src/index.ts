/**
 * @keeper/sdk: the client library for services. `Keeper.join` connects the process to its keepers. `keeper.config`
 * returns live, typed, frozen values.
 */

/**
 * The types of configs, by name. `keeper types` writes a module that augments this interface:
 * `declare module '@keeper/sdk' { interface Configs { 'push/room': { maxConnections: number } } }`.
 */
// biome-ignore lint/suspicious/noEmptyInterface: generated modules augment it
export interface Configs {}

export type { ChangeCallback, ChangeSet } from './change-set.js'
export type {
  Config,
  ConfigName,
  ConfigOptions,
  ConfigStatus,
  ConfigValue,
  DeepReadonly,
  KnownName,
  UpdateCallback,
} from './config.js'
export type { CommandOptions } from './control/commands.js'
export { choosable, chooseAmong, holderOf, scattered, slotOf } from './control/pick.js'
export type { SlotHolding } from './control/role-policy.js'
export type {
  Answer,
  Ask,
  AskedPeers,
  CommandCallOptions,
  Event,
  Firing,
  HealthFunction,
  Holding,
  Instance,
  Labels,
  Life,
  LifeState,
  Lock,
  Omission,
  Peers,
  Slot,
  Strategy,
  Task,
} from './control/types.js'
export type { Connection, ConnectionState } from './core/connection.js'
export type { ConfigReader, FedConfigs, Taken } from './core/feed.js'
export { type ClientErrorCode, KeeperClientError } from './errors.js'
export { Keeper } from './keeper.js'
export type { Kv } from './kv.js'
export type * from './kv-types.js'
export { type Logger, silentLogger } from './logger.js'
export type { JoinOptions, RunProgram } from './options.js'
export type { ProgramLink, ProgramMemory, ProgramRole } from './program-link.js'
export type { Profile } from './telemetry/profiler.js'
export type { Usage as ProcessUsage } from './telemetry/sampler.js'
export type { MetricsText } from './telemetry/selections.js'

import type { DeepReadonly } from '../config.js'
import type { Answer, Event } from '../control/types.js'
import type { Keeper } from '../keeper.js'
import type { JoinOptions } from '../options.js'
import type { Reply } from './memory-commands.js'
import type { TestAck } from './memory-configs.js'
import type { TestInstance } from './memory-presence.js'
import type { TestSlot } from './memory-slots.js'

export type TestJoinOptions = Omit<JoinOptions, 'endpoints' | 'stateDir' | 'handleSignals'>

/** Any name, with any value. */
export type Untyped = Record<string, unknown>

/** `NoInfer`, also for TypeScript before 5.4. */
export type NotInferred<T> = [T][T extends unknown ? 0 : never]

/** Values by name, each of the type that `Types` gives it. */
export type TestConfigs<Types = Untyped> = { readonly [Name in keyof Types]?: DeepReadonly<Types[Name]> | undefined }

/** An event that a test makes up; `id` and `labels` have defaults. */
export type TestEvent = Pick<Event, 'kind'> & Partial<Event>

export interface TestKeeperOptions<Types = Untyped> {
  /** They take precedence over the directory. */
  readonly configs?: TestConfigs<Types>
  /** A config directory. Each `join` compiles it, with the overlays and audiences of that process. */
  readonly directory?: string
  /** Only `start` gives slots, even in a role whose role file has `slots`. Default: true with a `directory`. */
  readonly manualSlots?: boolean
}

/** A keeper in memory, for the tests of a service: real SDK, real protocol, no socket, no file. */
export interface TestKeeper<Types = Untyped> {
  /** Joins one more process; cluster, role and instance have defaults. */
  join(options?: TestJoinOptions): Promise<Keeper>
  /**
   * Publishes a value. Resolves when every joined process that wants the config has applied, rejected or failed it,
   * with what each reported.
   */
  set<Name extends keyof Types & string>(name: Name, value: DeepReadonly<Types[Name]>): Promise<readonly TestAck[]>
  /** Publishes several values as one change set; undefined removes a config. */
  setAll(values: TestConfigs<Types>): Promise<readonly TestAck[]>
  remove(name: string): Promise<readonly TestAck[]>
  /** From now on each process that asks for `name` is refused: E_NOT_IN_AUDIENCE, or the code given. */
  refuse(name: string, code?: string): void
  /**
   * Every connection breaks, and no keeper answers, until `reconnect`. With `keeper`, only that process is cut off, and
   * its session ends after its TTL. Resolves when the processes have noticed.
   */
  disconnect(keeper?: Keeper): Promise<void>
  /** Resolves when every process that has not left, or `keeper`, is connected again and runs with what it missed. */
  reconnect(keeper?: Keeper): Promise<void>
  /**
   * Starts a process that has called `run`. Resolves when it is active, and rejects when its `start` fails. After a
   * call with a slot, only the test assigns this role's slots. A process that needs no slot starts without this call.
   */
  start(keeper: Keeper, slot?: TestSlot): Promise<void>
  /**
   * Stops a process until `start`. Resolves when its `drain` and `stop` have ended; rejects with E_REJECTED if one
   * failed.
   */
  drain(keeper: Keeper): Promise<void>
  /** Takes the slot of a process, which gets none until `start`. Resolves and rejects as `drain`. */
  lose(keeper: Keeper): Promise<void>
  /**
   * Calls the health function now, until it passes or the process is unhealthy. Resolves with the reason why the process
   * is unhealthy, or undefined. Rejects with E_INVALID_ARGUMENT unless the process has such a function and is working.
   */
  checkHealth(keeper: Keeper): Promise<string | undefined>
  /** Sets what `discover(role)` gives, in place of the joined processes. `slots` defaults to what the list needs. */
  peers(role: string, list: readonly TestInstance[], options?: { readonly slots?: number }): void
  /** Sends a command to a process that called `run`. Its arguments are not checked against the schema. */
  command(keeper: Keeper, name: string, args?: unknown): Promise<Answer>
  /**
   * Gives an event to one process of each role that handles it. Resolves when the handlers have ended. Rejects with
   * E_REJECTED if a handler throws, and with E_NOT_FOUND if there is no handler.
   */
  play(event: TestEvent): Promise<void>
  /** As `play`, for the schedules with this cron expression. */
  fire(cron: string, at?: Date): Promise<void>
  /** Stubs a command: `keeper.command` resolves with `reply` from now on, and no process gets the command. */
  answer(command: string, reply: Reply): void
  /** All acks of configs, oldest first. */
  readonly acks: readonly TestAck[]
  /** Makes every joined process leave, and stops the test keeper's timers. */
  close(): Promise<void>
}

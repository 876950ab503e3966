import type { Method, Plain } from '@keeper/proto/wire'
import {
  checkFunction,
  checkName,
  checkObject,
  checkOptions,
  checkWait,
  namesOf,
  shown,
  type Wait,
  waitOf,
  wrong,
} from './arguments.js'
import { type ChangeCallback, onChange } from './change-set.js'
import { Config, type ConfigOptions, type ConfigValue, type KnownName } from './config.js'
import type { CommandHandler, CommandOptions } from './control/commands.js'
import type {
  Answer,
  AskedPeers,
  CommandCallOptions,
  Event,
  Firing,
  Instance,
  Labels,
  Life,
  Lock,
  Peers,
  SlotTask,
  StartTask,
  Strategy,
  Task,
} from './control/types.js'
import type { CallParts, RequestOf } from './core/calls.js'
import type { Client, Connection } from './core/client.js'
import { ClientUse } from './core/client-use.js'
import type { Entry } from './core/entry.js'
import { waitOutsideQueue } from './core/patience.js'
import type { Validate } from './core/validators.js'
import { leaveOnSignals } from './edge/signals.js'
import { cutReason, KeeperClientError, messageOf } from './errors.js'
import { joinOverGrpc } from './join.js'
import { Kv } from './kv.js'
import { limits } from './limits.js'
import type { JoinOptions } from './options.js'
import { type ProgramLink, programLink } from './program-link.js'
import type { CancelTimer, Runtime } from './runtime.js'
import type { PromMetric } from './telemetry/metrics.js'

/** What a joined process stands on; `end` lets go of everything beneath it. */
export interface KeeperParts {
  readonly client: Client
  readonly runtime: Runtime
  /** One `Keeper` less uses the client. True when it was the last. Without it there is only one. */
  release?(): boolean
  end(): Promise<void>
}

/**
 * A process' tie to its keepers. From `join` to `leave` it keeps the process running, as any open connection does;
 * after `leave` nothing of it is left. It never ends the process.
 */
export class Keeper {
  /** Key/value operations over the same connection. */
  readonly kv: Kv
  readonly #parts: KeeperParts
  readonly #use: ClientUse
  #left: Promise<void> | undefined
  /** `run` was called here, not by another `Keeper` of the same connection. */
  #runs = false

  /** For `Keeper.join`, and for the in-memory keeper of @keeper/sdk/testing. */
  constructor(parts: KeeperParts) {
    this.#parts = parts
    this.#use = new ClientUse(parts.client)
    this.kv = new Kv(this.#use, parts.client.control)
  }

  /**
   * Resolves as soon as the process may run: welcomed by a keeper, or, when none answers, with the last good values of
   * an earlier run. Rejects with E_CONNECTION when there is neither, with E_INVALID_ARGUMENT, E_BAD_NAME, E_PERMISSION
   * or E_FENCED when the process itself is wrong, and with the signal's reason.
   *
   * Modules of one process that join with the same options share one connection; it ends when the last of them leaves.
   */
  static async join(options: JoinOptions = {}): Promise<Keeper> {
    const keeper = new Keeper(await joinOverGrpc(options))
    if (options.handleSignals) leaveOnSignals(keeper)
    return keeper
  }

  /** The name, role, labels and addresses with which this process joined, from its options or its agent. */
  get self(): Pick<Instance, 'name' | 'role' | 'labels' | 'addresses'> {
    const { cluster, role, instance = '', labels, addresses } = this.#parts.client.identity
    return { name: instance, role: `${cluster}/${role}`, labels: { ...labels }, addresses: { ...addresses } }
  }

  /** How the process stands with its keepers now. */
  get status(): Connection {
    return this.#use.connection
  }

  /**
   * A live config. Resolves when the first value is there, from a keeper or, while none answers, from the last run.
   * Rejects with E_NOT_IN_AUDIENCE when it is meant for others, E_REJECTED when `validate` refuses the value and there
   * is no last good one, E_NOT_FOUND when it does not exist in time, E_TIMEOUT when no keeper answered.
   *
   * With the module of `keeper types` the value has its type, and a name that it does not know is a type error; a name
   * that is made at run time is given its type: `keeper.config<unknown>(name)`.
   */
  config<T = never>(name: [T] extends [never] ? never : string, options?: ConfigOptions<T>): Promise<Config<T>>
  config<Name extends KnownName>(
    name: Name,
    options?: ConfigOptions<ConfigValue<Name>>,
  ): Promise<Config<ConfigValue<Name>>>
  async config<T>(name: string, options: ConfigOptions<T> = {}): Promise<Config<T>> {
    checkName(name)
    const wait = waitOf(options, limits.configTimeoutMs)
    if (options.validate) checkFunction('validate', options.validate)
    this.#use.check()
    wait.signal?.throwIfAborted()
    const { configs } = this.#parts.client
    const validate = (options.validate || undefined) as Validate | undefined
    const entry = configs.want(name, validate, this.#use)
    try {
      if (!entry.held) await this.#firstValue(entry, wait, options.timeoutMs === undefined)
      this.#use.keep(entry)
      const config = new Config<T>(this.#use, entry)
      if (validate) entry.validators.endWith(config, validate, this.#use)
      return config
    } catch (error) {
      if (validate) entry.validators.delete(validate, this.#use)
      configs.unwant(entry)
      throw error
    }
  }

  /**
   * Calls `callback` once for each change set that touches any of `names`, when all its values are live. Throwing
   * reports the revision `failed`. `initial` calls it for the values there are as well. Returns how to stop it.
   */
  onChange<Name extends KnownName>(
    names: readonly Name[],
    callback: ChangeCallback<Name>,
    options: { readonly initial?: boolean } = {},
  ): () => void {
    const list = namesOf(names)
    checkFunction('the callback', callback)
    checkOptions(options)
    this.#use.check()
    return onChange(this.#use, list, callback, options)
  }

  /** Calls `callback` at each change of `status.state`. Returns how to stop it. */
  onConnection(callback: (connection: Connection) => void): () => void {
    if (!callback) return () => {}
    checkFunction('the callback', callback)
    return this.#use.watch(callback)
  }

  /** Resolves when every config asked for has a value and no callback is running; rejects if one of them failed. */
  async ready(): Promise<void> {
    this.#use.check()
    const { client } = this.#parts
    const waiting = client.configs.waiting()
    await Promise.all(waiting.map((entry) => this.#waitFor(entry)))
    await client.applier.idle()
  }

  /**
   * This process takes part in its role from now on, and others find it. The keepers call `start` when it shall be
   * active, `drain` and then `stop` when it shall not. Without a keeper in reach it starts alone, unless it needs a slot.
   * Throws E_INVALID_ARGUMENT when it is called twice.
   */
  run(life: Life<SlotTask> & { readonly needsSlot: true }): void
  run(life?: Life<StartTask> & { readonly needsSlot?: false }): void
  run(life: Life<never> & { readonly needsSlot?: boolean } = {}): void {
    this.#use.check()
    checkObject('run', life)
    for (const name of ['start', 'drain', 'stop'] as const)
      if (life[name] !== undefined) checkFunction(name, life[name])
    const { lifecycle, commands } = this.#parts.client.control
    lifecycle.run(life as Life<StartTask>, life.needsSlot === true)
    this.#runs = true
    commands.begin()
  }

  /** For a process that runs a program for others, as an agent does. */
  get program(): ProgramLink {
    return programLink(this.#use)
  }

  /** How full this process is, 0 to 1. `share` is read once a second; `pick` prefers instances with less. */
  load(share: () => number): void {
    checkFunction('share', share)
    this.#use.check()
    this.#parts.client.control.shares.measure('load', share)
  }

  /** Which share of this process' work fails, 0 to 1. `share` is read once a second; NaN means no figure. */
  errors(share: () => number): void {
    checkFunction('share', share)
    this.#use.check()
    this.#parts.client.control.shares.measure('errors', share)
  }

  /**
   * Shows a number, or a metric of prom-client as it is, beside the process and beside the config revisions that it runs.
   * Returns how to take it off.
   */
  metric(name: string, read: () => number): () => void
  metric(metric: PromMetric): () => void
  metric(given: string | PromMetric, read?: () => number): () => void {
    this.#use.check()
    const { metrics } = this.#parts.client.control
    if (typeof given === 'string') {
      checkFunction('read', read)
      return metrics.add(given, read as () => number)
    }
    checkObject('metric', given)
    checkFunction('metric.get', given.get)
    const { name } = given as { name?: unknown }
    return metrics.add(String(name), () => given.get())
  }

  /**
   * Serves a command. A process runs an id again only after it has failed. `task.signal` aborts when the command is
   * cancelled or late, and at `leave`. What the handler returns is the answer, up to 64 KiB of JSON. Returns how to stop serving it.
   */
  onCommand<Args = unknown>(
    name: string,
    handler: (args: Args, task: Task) => unknown,
    options?: CommandOptions,
  ): () => void {
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.commands.serve(name, handler as CommandHandler, options))
  }

  /**
   * Sends a command to a role (`push/room`), an instance or all that have these labels. Resolves with one answer from
   * each, with `[]` when nobody was there to ask. The keepers go through the targets, so that it goes on when this process
   * ends. The same `id` again asks only those that have not answered `done`. Rejects E_TIMEOUT when no keeper accepts it
   * within `timeoutMs`, E_CONFLICT when the id belongs to another command.
   */
  async command<Result = unknown>(
    to: string | Labels,
    name: string,
    args?: unknown,
    options: CommandCallOptions = {},
  ): Promise<readonly Answer<Result>[]> {
    this.#use.check()
    return await this.#parts.client.control.command<Result>(to, name, args, options)
  }

  /**
   * Resolves once this process holds the lock, which may take as long as others hold it. A process that ends gives it up
   * with its lease. `signal` ends the wait.
   */
  async lock(name: string, options: { readonly signal?: AbortSignal } = {}): Promise<Lock> {
    this.#use.check()
    checkWait(options)
    if (typeof name !== 'string' || name === '') throw wrong(`a lock's name is ${shown(name)}, not text`)
    const ended = new AbortController()
    const forget = this.#use.untilEnd((reason) => reason && ended.abort(reason))
    const signal = options.signal ? AbortSignal.any([options.signal, ended.signal]) : ended.signal
    try {
      const lock = await this.#parts.client.control.locks.acquire(name, signal)
      ended.signal.addEventListener('abort', () => void lock.release())
      lock.signal.addEventListener('abort', forget)
      return lock
    } catch (error) {
      forget()
      throw error
    }
  }

  /**
   * A live list of a role's instances, e.g. of `push/room`, and how to pick from it. With the name of a strategy that some
   * process serves, `pick` and `pickMany` ask that process, and return promises.
   */
  discover(role: string, options?: { readonly strategy?: Strategy }): Promise<Peers>
  discover(role: string, options: { readonly strategy: string }): Promise<AskedPeers>
  async discover(role: string, options: { readonly strategy?: string | Strategy } = {}): Promise<Peers | AskedPeers> {
    this.#use.check()
    checkObject('options', options)
    const { strategy } = options
    const { discovery } = this.#parts.client.control
    if (typeof strategy === 'string') return await discovery.discoverBy(role, strategy)
    if (strategy !== undefined) checkFunction('strategy', strategy)
    return await discovery.discover(role, strategy)
  }

  /**
   * Serves a strategy of discovery under a name, for other processes, HTTP and the command line. It must be pure and return at
   * once. Returns how to stop serving it.
   */
  strategy(name: string, strategy: Strategy): () => void {
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.handlers.addStrategy(name, strategy))
  }

  /**
   * Handles what happens: `instance.active`, `.draining`, `.left` and `.lost`, `slot.taken` and `.free`, `config.published` and
   * `.refused`, `rollout.done` and `.reverted`, `host.lost`. One process of this role gets the events at a time. A handler that
   * throws is called again, later each time. Returns how to stop it.
   */
  onEvent(which: { readonly kind: string; readonly role?: string }, handler: (event: Event) => unknown): () => void {
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.handlers.onEvent(which, handler))
  }

  /**
   * Calls `handler` at the times of a cron expression of five fields, in UTC or `timeZone`, in one process of this role.
   * Returns how to stop it.
   */
  onSchedule(cron: string, options: { readonly timeZone?: string }, handler: (firing: Firing) => unknown): () => void {
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.handlers.onSchedule(cron, options, handler))
  }

  /** For Keeper's own agent: a call on this session. Services do not need it, and its methods may change. */
  call<M extends Method & `agent.${string}`>(
    method: M,
    request: RequestOf<M>,
    parts?: CallParts<M>,
  ): Promise<Plain.Responses[M] | undefined> {
    return this.#parts.client.control.call(method, request, { ...parts, standing: true })
  }

  /** Drains, stops, ends running commands, says goodbye and saves the last good values. Never rejects; may be called again. */
  leave(reason = ''): Promise<void> {
    this.#left ??= this.#leave(cutReason(messageOf(reason))).catch(() => {})
    return this.#left
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.leave()
  }

  async #leave(reason: string): Promise<void> {
    const { lifecycle, handlers } = this.#parts.client.control
    if (this.#runs) await lifecycle.leave()
    if (handlers.isBusy) await handlers.finish()
    const isLast = this.#parts.release?.() ?? true
    if (this.#runs && !isLast) lifecycle.forget()
    const gone = isLast ? this.#parts.client.leave(reason) : undefined
    this.#use.end()
    if (!isLast) return
    await gone
    await this.#parts.end()
  }

  #firstValue(entry: Entry, { timeoutMs, signal }: Wait, isDefault = false): Promise<void> {
    const { state, error } = this.status
    if (state === 'fenced') throw error
    const { runtime, client } = this.#parts
    const hint = runtime.setTimer(limits.configHintAfterMs, () => client.tellWaiting(entry))
    let cancel: CancelTimer = () => {}
    let onAbort = () => {}
    const waited = this.#waitFor(entry, (fail) => {
      onAbort = () => fail(signal?.reason)
      signal?.addEventListener('abort', onAbort, { once: true })
      if (timeoutMs > limits.timerMsMax) return
      const expire = () => fail(this.#missing(entry, timeoutMs))
      const mayQueue = isDefault && !entry.good
      cancel = mayQueue
        ? waitOutsideQueue(runtime, client.session, timeoutMs, expire)
        : runtime.setDeadline(timeoutMs, expire)
    })
    return waited.finally(() => {
      hint()
      cancel()
      signal?.removeEventListener('abort', onAbort)
    })
  }

  #missing(entry: Entry, timeoutMs: number): KeeperClientError {
    if (entry.absent) return new KeeperClientError('E_NOT_FOUND', `there is no config ${entry.name}`)
    const { state } = this.status
    const text = `no value of config ${entry.name} within ${timeoutMs} ms (keeper ${state})`
    return new KeeperClientError('E_TIMEOUT', text)
  }

  /** Resolves at the entry's first value, rejects when this process leaves; `arm` may end the wait otherwise. */
  #waitFor(entry: Entry, arm: (fail: (reason: unknown) => void) => void = () => {}): Promise<void> {
    let forget = () => {}
    const waited = new Promise<void>((resolve, reject) => {
      const waiter = { resolve, reject }
      entry.waiters.add(waiter)
      const fail = (reason: unknown) => {
        entry.waiters.delete(waiter)
        reject(reason)
      }
      forget = this.#use.untilEnd((reason) => reason && fail(reason))
      arm(fail)
    })
    return waited.finally(forget)
  }
}

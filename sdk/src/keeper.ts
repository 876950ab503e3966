import type { Method, Plain } from '@keeper/proto/wire'
import {
  checkFunction,
  checkName,
  checkObject,
  checkOptions,
  checkWait,
  invalidArgument,
  namesOf,
  shown,
  type Wait,
  waitOf,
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
import type { CallOptions, RequestOf } from './core/calls.js'
import type { Connection } from './core/client.js'
import { ClientUse } from './core/client-use.js'
import type { Entry } from './core/entry.js'
import { waitOutsideQueue } from './core/timeouts.js'
import type { Validate } from './core/validators.js'
import { leaveOnSignals } from './edge/signals.js'
import { cutReason, KeeperClientError, messageOf } from './errors.js'
import { joinOverGrpc } from './join.js'
import type { KeeperParts } from './keeper-parts.js'
import { Kv } from './kv.js'
import { limits } from './limits.js'
import type { JoinOptions } from './options.js'
import { type ProgramLink, programLink } from './program-link.js'
import type { CancelTimer } from './runtime.js'
import type { PromMetric } from './telemetry/metrics.js'

/**
 * A process's connection to its keepers. From `join` to `leave` it keeps the event loop alive, as an open socket does.
 * It never exits the process. After `leave`, its methods throw or reject with E_STOPPED.
 */
export class Keeper {
  /** Key/value operations over the same connection. */
  readonly kv: Kv
  readonly #parts: KeeperParts
  readonly #use: ClientUse
  #left: Promise<void> | undefined
  /** True if `run` was called on this `Keeper`, and not on another one that shares the connection. */
  #runs = false

  /** Internal: use `Keeper.join`, or `createTestKeeper` in tests. */
  constructor(parts: KeeperParts) {
    this.#parts = parts
    this.#use = new ClientUse(parts.client)
    this.kv = new Kv(this.#use, parts.client.control)
  }

  /**
   * Connects to the keepers. Resolves when a keeper has accepted the process or, if none answers, with the last good
   * values of an earlier run. Rejects with E_CONNECTION or E_TLS if there is neither within `joinTimeoutMs` (5 s by
   * default). Rejects with E_INVALID_ARGUMENT, E_BAD_NAME, E_PERMISSION, E_UNAUTHENTICATED or E_FENCED without a retry.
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

  /** The current state of the connection to the keepers. */
  get status(): Connection {
    return this.#use.connection
  }

  /**
   * Subscribes to a config. Resolves with its first value, from a keeper or, while none answers, from the last run.
   * Rejects with E_NOT_IN_AUDIENCE if it is meant for other processes, and E_REJECTED if `validate` refuses it and
   * there is no last good value. After `timeoutMs` (default: 10 s) it rejects with E_NOT_FOUND if it does not exist,
   * else E_TIMEOUT.
   *
   * With the module from `keeper types`, the value is typed and an unknown name is a type error. For a name that is
   * built at run time, give the type: `keeper.config<unknown>(name)`.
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
      configs.unsubscribe(entry)
      throw error
    }
  }

  /**
   * Calls `callback` once for each change set that touches any of `names`, when all its values are live. If it throws,
   * the revision is reported as `failed`. `initial` also calls it for the current values. Returns a cancel function.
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

  /** Calls `callback` at each change of `status.state`. Returns a cancel function. */
  onConnection(callback: (connection: Connection) => void): () => void {
    if (!callback) return () => {}
    checkFunction('the callback', callback)
    return this.#use.watch(callback)
  }

  /** Resolves when every requested config has a value and no callback is running. Rejects if a request fails. */
  async ready(): Promise<void> {
    this.#use.check()
    const { client } = this.#parts
    const waiting = client.configs.waiting()
    await Promise.all(waiting.map((entry) => this.#waitFor(entry)))
    await client.applier.idle()
  }

  /**
   * Starts the lifecycle, so that others can discover this process. The SDK calls `start` when the keepers activate it,
   * and `drain` and then `stop` when they deactivate it. If no keeper answers, it starts alone, unless it needs a slot.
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

  /** The API for a process that supervises another program, as an agent does. */
  get program(): ProgramLink {
    return programLink(this.#use)
  }

  /** Reports the load, from 0 (idle) to 1 (full). `share` is read once a second. `pick` prefers a lower load. */
  load(share: () => number): void {
    checkFunction('share', share)
    this.#use.check()
    this.#parts.client.control.shares.measure('load', share)
  }

  /** Reports the share of work that fails, from 0 to 1. `share` is read once a second; NaN means no value. */
  errors(share: () => number): void {
    checkFunction('share', share)
    this.#use.check()
    this.#parts.client.control.shares.measure('errors', share)
  }

  /**
   * Reports a number or a prom-client metric about every 10 s. Keeper shows it by process and by config revision.
   * Returns a function that removes it. Throws E_INVALID_ARGUMENT for a bad or duplicate name, or above 16 metrics.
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
   * Serves a command, once `run` was called. The handler's result is the answer, up to 64 KiB of JSON. A repeated id
   * runs again only after a failure. `task.signal` aborts at a cancel, a timeout and `leave`. Returns a function that
   * removes the handler. Throws E_INVALID_ARGUMENT for a bad or duplicate name.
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
   * Sends a command to a role (`push/room`), an instance, or all processes with these labels. Resolves with one answer
   * from each, or `[]` if none matches. The keepers run it, so it continues if this process exits. Repeating an `id`
   * reaches only the targets that have not answered `done`. Rejects with E_TIMEOUT when no keeper accepts it within
   * `timeoutMs` (default: 30 s), and E_CONFLICT when the id belongs to another command.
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
   * Acquires a distributed lock. It waits without a timeout; `signal` ends the wait, and rejects with its reason. The
   * lock is released at `release`, at `leave`, or when the session expires.
   */
  async lock(name: string, options: { readonly signal?: AbortSignal } = {}): Promise<Lock> {
    this.#use.check()
    checkWait(options)
    if (typeof name !== 'string' || name === '') throw invalidArgument(`a lock's name is ${shown(name)}, not text`)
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
   * Returns a live list of a role's instances, e.g. of `push/room`, to pick from. With the name of a strategy that some
   * process serves, `pick` and `pickMany` call that process, and return promises. Rejects with E_BAD_NAME for a
   * malformed role, E_FENCED, and E_TIMEOUT after 10 s without a list.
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
   * Serves a discovery strategy under a name, for other processes, HTTP and the command line. It must be pure and
   * synchronous. Returns a function that removes it. Throws E_INVALID_ARGUMENT for a bad or duplicate name.
   */
  strategy(name: string, strategy: Strategy): () => void {
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.handlers.addStrategy(name, strategy))
  }

  /**
   * Handles the keepers' events: `instance.active`, `.draining`, `.left` and `.lost`, `slot.taken` and `.free`,
   * `config.published` and `.refused`, `rollout.done` and `.reverted`, `host.lost`, `problem.opened` and `.closed`. One
   * process of this role gets the events at a time. A handler that throws is retried with backoff. Returns a function
   * that removes it. Throws E_INVALID_ARGUMENT for an unknown kind.
   */
  onEvent(which: { readonly kind: string; readonly role?: string }, handler: (event: Event) => unknown): () => void {
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.handlers.onEvent(which, handler))
  }

  /**
   * Calls `handler` on a five-field cron schedule, in one process of this role. `timeZone` defaults to UTC. Returns a
   * function that removes it. Throws E_INVALID_ARGUMENT for a bad expression or time zone.
   */
  onSchedule(cron: string, options: { readonly timeZone?: string }, handler: (firing: Firing) => unknown): () => void {
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.handlers.onSchedule(cron, options, handler))
  }

  /** For Keeper's own agent: a call on this session. Services do not need it, and its methods may change. */
  call<M extends Method & `agent.${string}`>(
    method: M,
    request: RequestOf<M>,
    parts?: CallOptions<M>,
  ): Promise<Plain.Responses[M] | undefined> {
    return this.#parts.client.control.call(method, request, { ...parts, isLongLived: true })
  }

  /** Drains, stops, aborts commands, ends the session and saves the last good values. Idempotent; never rejects. */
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
    // Other `Keeper`s still share the connection, and one of them may call `run` later.
    if (this.#runs && !isLast) lifecycle.forget()
    const gone = isLast ? this.#parts.client.leave(reason) : undefined
    this.#use.end()
    if (!isLast) return
    await gone
    await this.#parts.end()
  }

  /**
   * Waits for a config's first value. With the default timeout and no last good value, time in a keeper's admission
   * queue does not count.
   */
  #firstValue(entry: Entry, { timeoutMs, signal }: Wait, isDefaultTimeout = false): Promise<void> {
    const { state, error } = this.status
    if (state === 'fenced') throw error
    const { runtime, client } = this.#parts
    const cancelHintTimer = runtime.setTimer(limits.configHintAfterMs, () => client.logWaiting(entry))
    let cancel: CancelTimer = () => {}
    let onAbort = () => {}
    const waited = this.#waitFor(entry, (fail) => {
      onAbort = () => fail(signal?.reason)
      signal?.addEventListener('abort', onAbort, { once: true })
      if (timeoutMs > limits.timerMsMax) return
      const expire = () => fail(this.#missing(entry, timeoutMs))
      const excludesQueueTime = isDefaultTimeout && !entry.good
      cancel = excludesQueueTime
        ? waitOutsideQueue(runtime, client.session, timeoutMs, expire)
        : runtime.setDeadline(timeoutMs, expire)
    })
    return waited.finally(() => {
      cancelHintTimer()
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

  /** Resolves at the entry's first value, and rejects when this process leaves. `arm` gets a `fail` function. */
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

import type { Method, Plain } from '@keeper/proto/wire'
import { acquireLock } from './acquire-lock.js'
import { checkFunction, checkObject, checkOptions, namesOf } from './arguments.js'
import { type ChangeCallback, onChange } from './change-set.js'
import type { Config, ConfigOptions, ConfigValue, KnownName } from './config.js'
import { ConfigOpener } from './config-opener.js'
import type { CommandHandler, CommandOptions } from './control/commands.js'
import type { ShareName } from './control/shares.js'
import type {
  Answer,
  AskedPeers,
  CommandCallOptions,
  Event,
  Firing,
  HealthFunction,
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
import type { MethodOptions, RequestOf } from './core/calls.js'
import { ClientUse } from './core/client-use.js'
import type { Connection } from './core/connection.js'
import { leaveOnSignals } from './edge/signals.js'
import { cutReason, KeeperClientError, messageOf } from './errors.js'
import { joinOverGrpc } from './join.js'
import type { KeeperParts } from './keeper-parts.js'
import { Kv } from './kv.js'
import type { JoinOptions } from './options.js'
import { type ProgramLink, programLink } from './program-link.js'
import type { PromMetric } from './telemetry/metrics.js'
import type { MetricsText } from './telemetry/selections.js'

/**
 * A process's connection to its keepers. From `join` to `leave` it keeps the event loop alive, as an open socket does.
 * It ends the process only at a signal. After `leave`, its methods throw or reject with E_STOPPED.
 */
export class Keeper {
  /** Key/value operations over the same connection. */
  readonly kv: Kv
  readonly #parts: KeeperParts
  readonly #use: ClientUse
  readonly #configs: ConfigOpener
  /** Each ends this `Keeper`'s reports of a share. */
  readonly #endShare: Partial<Record<ShareName, () => void>> = {}
  #left: Promise<void> | undefined
  /** True if `run` was called on this `Keeper`, and not on another one that shares the connection. */
  #runs = false
  #onRun: (() => void) | undefined

  /** Internal: use `Keeper.join`, or `createTestKeeper` in tests. */
  constructor(parts: KeeperParts) {
    this.#parts = parts
    this.#use = new ClientUse(parts.client)
    this.#configs = new ConfigOpener(this.#use, parts.runtime)
    this.kv = new Kv(this.#use, parts.runtime)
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
    if (options.handleSignals) leaveOnSignals(keeper, 'always')
    else if (options.handleSignals === undefined && !options.program)
      keeper.#onRun = () => leaveOnSignals(keeper, 'unhandled')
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
  config<T>(name: string, options: ConfigOptions<T> = {}): Promise<Config<T>> {
    return this.#configs.open(name, options)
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
  ready(): Promise<void> {
    return this.#configs.ready()
  }

  /**
   * Starts the lifecycle, so that others can discover this process. The SDK calls `start` when the keepers activate it,
   * and `drain` and then `stop` when they deactivate it. If no keeper answers, it starts alone, unless it needs a slot.
   * SIGTERM then makes it leave: see `handleSignals`. Throws E_INVALID_ARGUMENT when it is called twice.
   */
  run(life: Life<SlotTask> & { readonly needsSlot: true }): void
  run(life?: Life<StartTask> & { readonly needsSlot?: false }): void
  run(life: Life<never> & { readonly needsSlot?: boolean } = {}): void {
    this.#use.check()
    checkObject('run', life)
    for (const name of ['start', 'drain', 'stop'] as const)
      if (life[name] !== undefined) checkFunction(name, life[name])
    if (life.needsSlot) this.#checkLeads('a slot')
    const { lifecycle, commands } = this.#parts.client.control
    lifecycle.run(life as Life<StartTask>, life.needsSlot === true)
    this.#runs = true
    commands.begin()
    this.#onRun?.()
  }

  /** The API for a process that supervises another program, as an agent does. */
  get program(): ProgramLink {
    return programLink(this.#use, this.#parts.programMemory)
  }

  /**
   * Calls `check` every 5 s, with a timeout of 2 s, while the process is active or has not called `run`. After three
   * failures in a row the process is unhealthy, until a call passes. Discovery then skips it, a rollout is taken back,
   * and a slot goes to a standby. A later call replaces `check`. Returns a function that removes it.
   */
  health(check: HealthFunction): () => void {
    checkFunction('check', check)
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.checkHealthBy(check))
  }

  /** Reports the load, from 0 (idle) to 1 (full). `share` is read once a second. `pick` prefers a lower load. */
  load(share: () => number): void {
    checkFunction('share', share)
    this.#use.check()
    this.#measure('load', share)
  }

  /**
   * Replaces the metadata that callers see in this process's `Instance`. It lasts across connections and sessions.
   * Changes within a second merge. Throws E_INVALID_ARGUMENT, E_TOO_MANY above 32 keys, and E_TOO_LARGE above 4 KiB.
   */
  setMetadata(metadata: Labels): void {
    this.#use.check()
    this.#parts.client.control.advert.setMetadata(metadata)
  }

  /**
   * Sets this process's share of the picks, a whole number from 0 to 10,000. The default is 100. With 0 it is not
   * picked, unless it holds a slot or all others have 0 too. Lasts, merges and throws as `setMetadata`.
   */
  setWeight(weight: number): void {
    this.#use.check()
    this.#parts.client.control.advert.setWeight(weight)
  }

  /** Reports the share of work that fails, from 0 to 1. `share` is read once a second; NaN means no value. */
  errors(share: () => number): void {
    checkFunction('share', share)
    this.#use.check()
    this.#measure('errors', share)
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
      return this.#use.untilEnd(metrics.add(given, read as () => number))
    }
    checkObject('metric', given)
    checkFunction('metric.get', given.get)
    const { name } = given as { name?: unknown }
    return this.#use.untilEnd(metrics.add(String(name), () => given.get()))
  }

  /**
   * Lets the role file select among the program's Prometheus metrics, for `errors` and `expect`. `read` gives them in
   * the text format, every 5 s at most. A later call replaces it. Returns a function that removes it.
   */
  metricsText(read: MetricsText): () => void {
    checkFunction('read', read)
    this.#use.check()
    return this.#use.untilEnd(this.#parts.client.control.selections.readFrom(read))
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
    this.#checkLeads('a command')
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
  lock(name: string, options: { readonly signal?: AbortSignal } = {}): Promise<Lock> {
    return acquireLock(this.#use, name, options)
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
    if (strategy !== undefined && typeof strategy !== 'string') checkFunction('strategy', strategy)
    const peers = await discovery.discover(this.#use, role, strategy)
    const { onChange } = peers
    peers.onChange = (callback) => this.#use.untilEnd(onChange(callback))
    return peers
  }

  /**
   * Serves a discovery strategy under a name, for other processes, HTTP and the command line. It must be pure and
   * synchronous. Returns a function that removes it. Throws E_INVALID_ARGUMENT for a bad or duplicate name.
   */
  strategy(name: string, strategy: Strategy): () => void {
    this.#checkLeads('a strategy')
    return this.#use.untilEnd(this.#parts.client.control.handlers.addStrategy(name, strategy))
  }

  /**
   * Handles the keepers' events: `instance.active`, `.draining`, `.left` and `.lost`, `slot.taken` and `.free`,
   * `config.published` and `.refused`, `rollout.done` and `.reverted`, `host.lost`, `problem.opened` and `.closed`. One
   * process of this role gets the events at a time. A handler that throws is retried with backoff. Returns a function
   * that removes it. Throws E_INVALID_ARGUMENT for an unknown kind.
   */
  onEvent(which: { readonly kind: string; readonly role?: string }, handler: (event: Event) => unknown): () => void {
    this.#checkLeads('an event handler')
    return this.#use.untilEnd(this.#parts.client.control.handlers.onEvent(which, handler))
  }

  /**
   * Calls `handler` on a five-field cron schedule, in one process of this role. `timeZone` defaults to UTC. Returns a
   * function that removes it. Throws E_INVALID_ARGUMENT for a bad expression or time zone.
   */
  onSchedule(cron: string, options: { readonly timeZone?: string }, handler: (firing: Firing) => unknown): () => void {
    this.#checkLeads('a schedule')
    return this.#use.untilEnd(this.#parts.client.control.handlers.onSchedule(cron, options, handler))
  }

  /** For Keeper's own agent: a call on this session. Services do not need it, and its methods may change. */
  call<M extends Method & `agent.${string}`>(
    method: M,
    request: RequestOf<M>,
    parts?: MethodOptions<M>,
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

  /** Throws E_UNSUPPORTED in a worker, because an instance serves `what` from one process. */
  #checkLeads(what: string): void {
    this.#use.check()
    if (!this.#parts.client.isWorker) return
    const advice = 'serve it in a primary that joins before it forks, or give this process its own instance name'
    throw new KeeperClientError('E_UNSUPPORTED', `the processes of one instance cannot share ${what}: ${advice}`)
  }

  #measure(name: ShareName, read: () => number): void {
    this.#endShare[name]?.()
    this.#endShare[name] = this.#use.untilEnd(this.#parts.client.control.shares.measure(name, read))
  }

  /** Ends this `Keeper`'s share of the connection, and the connection itself if no other one shares it. */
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
}

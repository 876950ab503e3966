import { checkFunction, checkName, type Wait, waitOf } from './arguments.js'
import { Config, type ConfigOptions } from './config.js'
import type { ClientUse } from './core/client-use.js'
import type { Entry } from './core/entry.js'
import { waitOutsideQueue } from './core/timeouts.js'
import type { Validate } from './core/validators.js'
import { KeeperClientError } from './errors.js'
import { limits } from './limits.js'
import type { CancelTimer, Runtime } from './runtime.js'

/** Subscribes to configs for one `Keeper`, and waits for their first values. */
export class ConfigOpener {
  readonly #use: ClientUse
  readonly #runtime: Runtime

  constructor(use: ClientUse, runtime: Runtime) {
    this.#use = use
    this.#runtime = runtime
  }

  /** Serves `Keeper.config`. A call that fails leaves neither its subscription nor its validator behind. */
  async open<T>(name: string, options: ConfigOptions<T>): Promise<Config<T>> {
    checkName(name)
    const wait = waitOf(options, limits.configTimeoutMs)
    if (options.validate) checkFunction('validate', options.validate)
    this.#use.check()
    wait.signal?.throwIfAborted()
    const { configs } = this.#use.client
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

  /** Serves `Keeper.ready`. */
  async ready(): Promise<void> {
    this.#use.check()
    const { configs, applier } = this.#use.client
    await Promise.all(configs.waiting().flatMap(({ waiters }) => Array.from(waiters, ({ promise }) => promise)))
    await applier.swapper.idle()
  }

  /**
   * Waits for a config's first value. With the default timeout and no last good value, time in a keeper's admission
   * queue does not count.
   */
  #firstValue(entry: Entry, { timeoutMs, signal }: Wait, isDefaultTimeout: boolean): Promise<void> {
    const { client, connection } = this.#use
    if (connection.state === 'fenced') throw connection.error
    const runtime = this.#runtime
    const cancelHintTimer = runtime.setTimer(limits.configHintAfterMs, () => client.logWaiting(entry))
    const { waited, fail } = this.#waitFor(entry)
    const onAbort = (): void => fail(signal?.reason)
    signal?.addEventListener('abort', onAbort, { once: true })
    const expire = (): void => fail(this.#timeoutError(entry, timeoutMs))
    let cancelTimeout: CancelTimer = () => {}
    if (isDefaultTimeout && !entry.good) cancelTimeout = waitOutsideQueue(runtime, client.session, timeoutMs, expire)
    else if (timeoutMs <= limits.timerMsMax) cancelTimeout = runtime.setDeadline(timeoutMs, expire)
    return waited.finally(() => {
      cancelHintTimer()
      cancelTimeout()
      signal?.removeEventListener('abort', onAbort)
    })
  }

  #timeoutError(entry: Entry, timeoutMs: number): KeeperClientError {
    if (entry.absent) return new KeeperClientError('E_NOT_FOUND', `there is no config ${entry.name}`)
    const { state } = this.#use.connection
    const text = `no value of config ${entry.name} within ${timeoutMs} ms (keeper ${state})`
    return new KeeperClientError('E_TIMEOUT', text)
  }

  /** `waited` resolves at the entry's first value. It rejects at `fail`, and when this process leaves. */
  #waitFor(entry: Entry): { readonly waited: Promise<void>; fail(reason: unknown): void } {
    const waiter = Promise.withResolvers<void>()
    entry.waiters.add(waiter)
    const fail = (reason: unknown): void => {
      entry.waiters.delete(waiter)
      waiter.reject(reason)
    }
    const forget = this.#use.untilEnd((reason) => reason && fail(reason))
    return { waited: waiter.promise.finally(forget), fail }
  }
}

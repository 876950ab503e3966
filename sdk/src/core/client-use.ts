import type { Reply__Output } from '@keeper/proto/wire'
import { KeeperClientError } from '../errors.js'
import type { Caller } from './calls.js'
import type { Client } from './client.js'
import { type Connection, notify } from './connection.js'
import type { Entry } from './entry.js'
import type { Listener } from './listener.js'
import type { RequestBody, RequestOptions } from './requests.js'

/**
 * One `Keeper`'s share of a client. Several `Keeper`s of a process may use the same client, so `end` cancels only the
 * subscriptions and listeners that this one has made.
 */
export class ClientUse {
  readonly client: Client
  readonly #ends = new Set<(reason: KeeperClientError | undefined) => void>()
  /** The configs that this `Keeper` has returned. It holds one reference to each, however often it was requested. */
  readonly #kept = new Set<Entry>()
  #ended: Connection | undefined

  constructor(client: Client) {
    this.client = client
  }

  get connection(): Connection {
    return this.#ended ?? this.client.connection
  }

  /** Throws E_STOPPED if `end` was called. */
  check(): void {
    if (this.#ended) throw stopped()
  }

  /** As `Requests.ask`. */
  ask<Result>(
    body: () => RequestBody,
    read: (reply: Reply__Output) => Result,
    options?: RequestOptions,
  ): Promise<Result> {
    return this.#ended ? Promise.reject(stopped()) : this.client.requests.ask(body, read, options)
  }

  /** As `Control.call`. The call also ends with `end`. */
  readonly call: Caller = (method, request, options) =>
    this.abortable(options?.signal, (signal) => this.client.control.call(method, request, { ...options, signal }))

  /** Runs a wait with a signal that aborts with `given`, and with `end`. */
  async abortable<Result>(
    given: AbortSignal | undefined,
    wait: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    this.check()
    const over = new AbortController()
    given?.throwIfAborted()
    const onAbort = (): void => over.abort(given?.reason)
    given?.addEventListener('abort', onAbort, { once: true })
    const forget = this.untilEnd((reason) => reason && over.abort(reason))
    try {
      return await wait(over.signal)
    } finally {
      given?.removeEventListener('abort', onAbort)
      forget()
    }
  }

  /** Takes over the caller's reference to `entry`, and keeps the config subscribed until `end`. */
  keep(entry: Entry): void {
    if (this.#kept.has(entry)) this.client.configs.unsubscribe(entry)
    else this.#kept.add(entry)
  }

  /** Registers a config listener. With `initial` it is also called for the current values, asynchronously. */
  listen(listener: Listener, initial: boolean): () => void {
    if (this.#ended) return () => {}
    const close = this.client.configs.listen(listener)
    if (initial) this.client.callInitially(listener)
    return this.untilEnd(close)
  }

  watch(callback: (connection: Connection) => unknown): () => void {
    if (this.#ended) return () => {}
    const stop = this.client.watch(callback)
    return this.untilEnd((reason) => {
      stop()
      // If other `Keeper`s keep the client open, it announces no `left` state. So the callback is told here.
      if (reason && this.client.connection.state !== 'left') notify(this.client.log, callback, this.connection)
    })
  }

  /** Registers a cleanup that runs once: when the returned function is called, or with an error when `end` is. */
  untilEnd(stop: (reason: KeeperClientError | undefined) => void): () => void {
    const end = (reason?: KeeperClientError) => {
      if (this.#ends.delete(end)) stop(reason)
    }
    this.#ends.add(end)
    return () => end()
  }

  end(): void {
    if (this.#ended) return
    this.#ended = { ...this.client.connection, state: 'left', error: undefined }
    for (const end of [...this.#ends]) end(stopped())
    for (const entry of this.#kept) {
      entry.validators.deleteOf(this)
      this.client.configs.unsubscribe(entry)
    }
    this.#kept.clear()
    this.client.control.discovery.release(this, stopped())
  }
}

const stopped = () => new KeeperClientError('E_STOPPED', 'this process left its keepers')

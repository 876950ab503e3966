import { setMaxListeners } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createSecureContext } from 'node:tls'
import type { Method, Plain } from '@keeper/proto/wire'
import { codeOf, reasonOf } from './errors.js'
import { limits } from './limits.js'
import { type Machine, type Session, sleep } from './machine.js'
import type { AgentOptions } from './options.js'
import type { Answering, Following, Message, Stack } from './protocol.js'

/** Errors that a retry cannot fix. */
const fatalCodes: ReadonlySet<string> = new Set([
  'E_PERMISSION',
  'E_UNAUTHENTICATED',
  'E_INVALID_ARGUMENT',
  'E_NOT_FOUND',
  'E_BAD_NAME',
  'E_FENCED',
])

/** The agent's session with the keepers. */
export class Link {
  readonly #options: AgentOptions
  readonly #machine: Machine
  #keeper: Session | undefined
  #certificate = ''
  /** Aborted while the keepers are out of reach. */
  #reachable = new AbortController()
  /** Set while the agent is disconnected and answers the keepers' requests without a session. */
  #sessionlessMode: AbortController | undefined
  #cancelDisconnectTimer: () => void = () => {}

  constructor(options: AgentOptions, machine: Machine) {
    this.#machine = machine
    this.#options = options
    this.#reachable.abort()
  }

  /**
   * Joins the keepers and receives their orders for ever. `onStream` builds the request for each new stream.
   * Rejects when the keepers refuse the agent, and when another agent joins under the same host name.
   */
  async follow(onStream: () => Following, onMessage: (message: Message) => void, answer: Answering): Promise<never> {
    const { tell, whileAway } = this.#options
    const onDisconnected = (): void => {
      this.#reachable.abort()
      if (this.#sessionlessMode) return
      this.#sessionlessMode = new AbortController()
      setMaxListeners(0, this.#sessionlessMode.signal)
      whileAway?.(answer, this.#sessionlessMode.signal).catch((error: unknown) =>
        tell(`no logs without a quorum: ${reasonOf(error)}`),
      )
    }
    this.#cancelDisconnectTimer = this.#machine.setTimer(limits.firstOrdersMs, onDisconnected)
    await this.reconnectIfCertificateRenewed()
    const keeper = await this.#join()
    this.#keeper = keeper
    this.#onReconnected()
    const fenced = new AbortController()
    keeper.onConnection(({ state, error }) => {
      this.#cancelDisconnectTimer()
      // Fenced means that another agent has joined under this host's name.
      if (state === 'fenced') fenced.abort(error)
      else if (state !== 'live') this.#cancelDisconnectTimer = this.#machine.setTimer(limits.outageMs, onDisconnected)
      else if (this.#reachable.signal.aborted) this.#onReconnected()
    })
    // `agent.follow` streams the orders. When the stream ends for any reason, a new one is opened.
    for (let lastPrinted = ''; ; await sleep(this.#machine, limits.retryMs)) {
      const reason = await keeper
        .call('agent.follow', onStream, { onPart: onMessage, signal: fenced.signal })
        .then(() => '', reasonOf)
      fenced.signal.throwIfAborted()
      if (reason !== lastPrinted && keeper.status.state === 'live') tell(`no orders: ${reason}`)
      lastPrinted = reason
    }
  }

  /**
   * Makes a call, with retries. Resolves with undefined when the keepers are unreachable, or have failed for
   * `retryForMs`, as they do without a quorum. Rejects with an error that a retry cannot fix.
   */
  async ask<M extends Method & `agent.${string}`>(
    method: M,
    request: Plain.Requests[M],
    signal?: AbortSignal,
    retryForMs = Number.POSITIVE_INFINITY,
  ): Promise<{ readonly response: Plain.Responses[M] | undefined } | undefined> {
    const over = signal ? AbortSignal.any([signal, this.#reachable.signal]) : this.#reachable.signal
    let failedMs: number | undefined
    while (!over.aborted && (failedMs === undefined || this.#machine.monotonicMs() - failedMs < retryForMs)) {
      try {
        return this.#keeper && { response: await this.#keeper.call(method, request, { signal: over }) }
      } catch (error) {
        if (fatalCodes.has(codeOf(error))) throw error
        failedMs ??= this.#machine.monotonicMs()
        if (!over.aborted) await sleep(this.#machine, limits.retryMs)
      }
    }
    return undefined
  }

  /** Requests a process's stack once, and waits for `limits.stackMs` at most. Never rejects. */
  async stack(path: string): Promise<Stack> {
    const late = new AbortController()
    const cancel = this.#machine.setTimer(limits.stackMs, () => late.abort())
    const signal = AbortSignal.any([late.signal, this.#reachable.signal])
    const answer = await this.#keeper?.call('agent.stack', { path }, { signal }).catch(reasonOf)
    cancel()
    // `answer` is the stack, or the reason of a failure as a string, or undefined before the agent has joined.
    if (typeof answer === 'object') return answer
    const error = signal.aborted || !answer ? 'the keepers did not answer in time' : answer
    return {
      instance: path,
      wallMs: this.#machine.wallMs(),
      kind: '',
      threads: [],
      error,
      blockedMs: 0,
      omittedThreads: 0,
    }
  }

  /** Reconnects after the certificate was renewed, because the keepers would keep warning about the old one. */
  async reconnectIfCertificateRenewed(): Promise<void> {
    const { cert: certFile, key: keyFile } = this.#options.connection.tls ?? {}
    if (!certFile || !keyFile) return
    try {
      const [cert, key] = await Promise.all([readFile(certFile, 'utf8'), readFile(keyFile)])
      if (cert === this.#certificate) return
      // It throws while only one of the two files is new.
      createSecureContext({ cert, key })
      // The first call only records the certificate.
      if (this.#certificate) this.#keeper?.program.reconnect?.('the certificate was renewed')
      this.#certificate = cert
    } catch {
      // Keeps the working connection.
    }
  }

  async leave(): Promise<void> {
    await this.#keeper?.leave('the agent stops; its processes run on')
  }

  /** Joins, with endless retries. It prints each new reason of a failure. */
  async #join(): Promise<Session> {
    const { name, labels, connection, tell } = this.#options
    const log = (_fields: object, line: string): void => tell(line.replace(/^keeper: /, ''))
    const identity = { cluster: '_keeper', role: 'agent', instance: name, labels }
    for (let lastPrinted = ''; ; await sleep(this.#machine, limits.retryMs)) {
      try {
        return await this.#machine.join({
          ...connection,
          ...identity,
          stateDir: false,
          profiling: false,
          logger: { info: log, warn: log },
        })
      } catch (error) {
        if (fatalCodes.has(codeOf(error))) throw error
        if (codeOf(error) !== lastPrinted)
          tell(`cannot join, and tries on: ${reasonOf((error as Error).cause ?? error)}`)
        lastPrinted = codeOf(error)
      }
    }
  }

  #onReconnected(): void {
    this.#cancelDisconnectTimer()
    this.#sessionlessMode?.abort()
    this.#sessionlessMode = undefined
    this.#reachable = new AbortController()
    // Each process may have a call that listens to this signal.
    setMaxListeners(0, this.#reachable.signal)
  }
}

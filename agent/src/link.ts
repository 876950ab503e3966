import { setMaxListeners } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createSecureContext } from 'node:tls'
import type { Method, Plain } from '@keeper/proto/wire'
import { codeOf, reasonOf } from './errors.js'
import type { AgentOptions } from './host.js'
import { limits } from './limits.js'
import { type Machine, type Session, sleep } from './machine.js'
import type { Answering, Following, Message, Stack } from './protocol.js'

/** Refusals that another attempt does not change. */
const final: ReadonlySet<string> = new Set([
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
  #reach = new AbortController()
  /** Set while it answers without a session. */
  #away: AbortController | undefined
  #cancelAway: () => void = () => {}

  constructor(options: AgentOptions, machine: Machine) {
    this.#machine = machine
    this.#options = options
    this.#reach.abort()
  }

  /**
   * Joins and follows the keepers for ever. `onStream` opens each new stream, on which all is said again. Rejects when
   * the keepers refuse the agent, and when another agent takes its name.
   */
  async follow(onStream: () => Following, onMessage: (message: Message) => void, answer: Answering): Promise<never> {
    const { tell, whileAway } = this.#options
    const goAway = (): void => {
      this.#reach.abort()
      if (this.#away) return
      this.#away = new AbortController()
      setMaxListeners(0, this.#away.signal)
      whileAway?.(answer, this.#away.signal).catch((error: unknown) =>
        tell(`no logs without a quorum: ${reasonOf(error)}`),
      )
    }
    this.#cancelAway = this.#machine.setTimer(limits.firstOrdersMs, goAway)
    await this.showRenewedCertificate()
    const keeper = await this.#join()
    this.#keeper = keeper
    this.#reached()
    const fenced = new AbortController()
    keeper.onConnection(({ state, error }) => {
      this.#cancelAway()
      if (state === 'fenced') fenced.abort(error)
      else if (state !== 'live') this.#cancelAway = this.#machine.setTimer(limits.awayMs, goAway)
      else if (this.#reach.signal.aborted) this.#reached()
    })
    for (let told = ''; ; await sleep(this.#machine, limits.retryMs)) {
      const reason = await keeper
        .call('agent.follow', onStream, { onPart: onMessage, signal: fenced.signal })
        .then(() => '', reasonOf)
      fenced.signal.throwIfAborted()
      if (reason !== told && keeper.status.state === 'live') tell(`no orders: ${reason}`)
      told = reason
    }
  }

  /**
   * Asks until the keepers answer. Resolves with undefined when they are out of reach, or fail for `patienceMs` as they do
   * without a quorum. Rejects with their refusal.
   */
  async ask<M extends Method & `agent.${string}`>(
    method: M,
    request: Plain.Requests[M],
    signal?: AbortSignal,
    patienceMs = Number.POSITIVE_INFINITY,
  ): Promise<{ readonly response: Plain.Responses[M] | undefined } | undefined> {
    const over = signal ? AbortSignal.any([signal, this.#reach.signal]) : this.#reach.signal
    let failedMs: number | undefined
    while (!over.aborted && (failedMs === undefined || this.#machine.monotonicMs() - failedMs < patienceMs)) {
      try {
        return this.#keeper && { response: await this.#keeper.call(method, request, { signal: over }) }
      } catch (error) {
        if (final.has(codeOf(error))) throw error
        failedMs ??= this.#machine.monotonicMs()
        if (!over.aborted) await sleep(this.#machine, limits.retryMs)
      }
    }
    return undefined
  }

  /** Asks once, and waits for `limits.stackMs` at most. Never rejects. */
  async stack(path: string): Promise<Stack> {
    const late = new AbortController()
    const cancel = this.#machine.setTimer(limits.stackMs, () => late.abort())
    const signal = AbortSignal.any([late.signal, this.#reach.signal])
    const answer = await this.#keeper?.call('agent.stack', { path }, { signal }).catch(reasonOf)
    cancel()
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

  /** A connection keeps the certificate that it began with, and the keepers warn of that one. */
  async showRenewedCertificate(): Promise<void> {
    const { cert: certFile, key: keyFile } = this.#options.connection.tls ?? {}
    if (!certFile || !keyFile) return
    try {
      const [cert, key] = await Promise.all([readFile(certFile, 'utf8'), readFile(keyFile)])
      if (cert === this.#certificate) return
      // It throws while only one of the two files is new.
      createSecureContext({ cert, key })
      if (this.#certificate) this.#keeper?.program.reconnect?.('the certificate was renewed')
      this.#certificate = cert
    } catch {
      // The connection that works stays.
    }
  }

  async leave(): Promise<void> {
    await this.#keeper?.leave('the agent stops; its processes run on')
  }

  /** Tries for ever, and says why it fails. */
  async #join(): Promise<Session> {
    const { name, labels, connection, tell } = this.#options
    const say = (_fields: object, line: string): void => tell(line.replace(/^keeper: /, ''))
    const identity = { cluster: '_keeper', role: 'agent', instance: name, labels }
    for (let told = ''; ; await sleep(this.#machine, limits.retryMs)) {
      try {
        return await this.#machine.join({
          ...connection,
          ...identity,
          stateDir: false,
          profiling: false,
          logger: { info: say, warn: say },
        })
      } catch (error) {
        if (final.has(codeOf(error))) throw error
        if (codeOf(error) !== told) tell(`cannot join, and tries on: ${reasonOf((error as Error).cause ?? error)}`)
        told = codeOf(error)
      }
    }
  }

  #reached(): void {
    this.#cancelAway()
    this.#away?.abort()
    this.#away = undefined
    this.#reach = new AbortController()
    // Each process may wait for an answer.
    setMaxListeners(0, this.#reach.signal)
  }
}

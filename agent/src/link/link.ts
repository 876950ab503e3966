import { setMaxListeners } from 'node:events'
import type { Method, Plain } from '@keeper/proto/wire'
import { codeOf, reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { type Machine, type Session, sleep } from '../machine.js'
import type { AgentOptions } from '../options.js'
import type { Answering, Following, Message, Stack } from '../protocol.js'

/** Errors that a retry cannot fix. */
const fatalCodes: ReadonlySet<string> = new Set([
  'E_PERMISSION',
  'E_UNAUTHENTICATED',
  'E_INVALID_ARGUMENT',
  'E_NOT_FOUND',
  'E_BAD_NAME',
  'E_FENCED',
])

/** Aborting `reachable` ends the calls in flight. Aborting `sessionless` ends the connection without a session. */
type LinkState =
  | { readonly name: 'idle' }
  /** It waits for its first session. */
  | { readonly name: 'joining'; readonly cancelTimer: () => void }
  | { readonly name: 'connected'; readonly reachable: AbortController }
  /** The connection was lost a moment ago, and calls wait for the next one. */
  | { readonly name: 'interrupted'; readonly reachable: AbortController; readonly cancelTimer: () => void }
  /** The keepers are out of reach, or have no quorum. The agent answers their requests without a session. */
  | { readonly name: 'away'; readonly sessionless: AbortController }
  /** Another agent has joined under this host's name. */
  | { readonly name: 'fenced' }

/** Each process may have a call that listens to this controller's signal. */
function sharedController(): AbortController {
  const controller = new AbortController()
  setMaxListeners(0, controller.signal)
  return controller
}

export class Link {
  readonly #options: AgentOptions
  readonly #machine: Machine
  #state: LinkState = { name: 'idle' }
  /** Undefined until the agent has joined. The session lasts through reconnects. */
  #keeper: Session | undefined

  constructor(options: AgentOptions, machine: Machine) {
    this.#machine = machine
    this.#options = options
  }

  /**
   * Joins the keepers and receives their orders for ever. `onStream` builds the request for each new stream.
   * Rejects when the keepers refuse the agent, and when another agent joins under the same host name.
   */
  async follow(onStream: () => Following, onMessage: (message: Message) => void, answer: Answering): Promise<never> {
    const { tell } = this.#options
    const cancelTimer = this.#machine.setTimer(limits.firstOrdersMs, () => this.#becomeAway(answer))
    this.#become({ name: 'joining', cancelTimer })
    const keeper = await this.#join()
    this.#keeper = keeper
    this.#becomeConnected()
    const fenced = new AbortController()
    keeper.onConnection(({ state, error }) => {
      if (state === 'live') return this.#becomeConnected()
      if (state !== 'fenced') return this.#becomeInterrupted(answer)
      this.#become({ name: 'fenced' })
      fenced.abort(error)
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
    const over = signal ? AbortSignal.any([signal, this.#reachable]) : this.#reachable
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

  /** False when the keepers have been out of reach for `limits.outageMs`, and before the agent has joined. */
  get isReachable(): boolean {
    return 'reachable' in this.#state
  }

  /** Requests a process's stack once, and waits for `limits.stackMs` at most. Never rejects. */
  async stack(path: string): Promise<Stack> {
    const late = new AbortController()
    const cancel = this.#machine.setTimer(limits.stackMs, () => late.abort())
    const signal = AbortSignal.any([late.signal, this.#reachable])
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

  async leave(): Promise<void> {
    await this.#keeper?.leave('the agent stops; its processes run on')
  }

  /** Joins, with endless retries. It prints each new reason of a failure. */
  async #join(): Promise<Session> {
    const { name, labels, connection, version = '', tell } = this.#options
    const log = (fields: object, line: string): void => {
      // Each attempt to join would repeat the refusal of a keeper that is too old.
      if (this.#keeper || !('tooOld' in fields)) tell(line.replace(/^keeper: /, ''))
    }
    const identity = { cluster: '_keeper', role: 'agent', instance: name, labels, version }
    for (let lastPrinted = ''; ;) {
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
        await sleep(this.#machine, codeOf(error) === 'E_UNSUPPORTED' ? limits.tooOldRetryMs : limits.retryMs)
      }
    }
  }

  /** Aborted while the keepers are out of reach. */
  get #reachable(): AbortSignal {
    return 'reachable' in this.#state ? this.#state.reachable.signal : AbortSignal.abort()
  }

  #becomeConnected(): void {
    const reachable = 'reachable' in this.#state ? this.#state.reachable : sharedController()
    this.#become({ name: 'connected', reachable })
  }

  #becomeInterrupted(answer: Answering): void {
    if (!('reachable' in this.#state)) return
    const cancelTimer = this.#machine.setTimer(limits.outageMs, () => this.#becomeAway(answer))
    this.#become({ name: 'interrupted', reachable: this.#state.reachable, cancelTimer })
  }

  #becomeAway(answer: Answering): void {
    const { tell, whileAway } = this.#options
    const sessionless = sharedController()
    this.#become({ name: 'away', sessionless })
    whileAway?.(answer, sessionless.signal).catch((error: unknown) =>
      tell(`no logs without a quorum: ${reasonOf(error)}`),
    )
  }

  /** Enters a state, and ends what only the state before it had. */
  #become(next: LinkState): void {
    const before = this.#state
    this.#state = next
    if ('cancelTimer' in before) before.cancelTimer()
    if ('sessionless' in before) before.sessionless.abort()
    if ('reachable' in before && !('reachable' in next)) before.reachable.abort()
  }
}

import { type KeeperClientError, messageOf } from '../errors.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'

/**
 * `joining`: before the first welcome. `live`: connected. `away`: disconnected, and retrying. `left`: after `leave`.
 * `fenced`: a newer process joined as this instance, which is final. The lifecycle stops; configs keep their values.
 */
export type ConnectionState = 'joining' | 'live' | 'away' | 'fenced' | 'left'

/** The state of this process's connection to the keepers. */
export interface Connection {
  readonly state: ConnectionState
  /** When this state began. */
  readonly since: Date
  /** The address of the current keeper, or of the last one. */
  readonly endpoint: string
  /** The newest config revision it runs with; undefined when there is none. */
  readonly revision: number | undefined
  /** Why it is not live. */
  readonly error: KeeperClientError | undefined
}

/** A returned promise is not awaited, but its rejection is logged. */
export type ConnectionCallback = (connection: Connection) => unknown

/** Calls one callback, and logs its error or rejection. */
export function notify(log: Logger, callback: ConnectionCallback, connection: Connection): void {
  Promise.try(callback, connection).catch((error: unknown) =>
    log.warn({ error }, `a connection callback failed: ${messageOf(error)}`),
  )
}

export interface ConnectionTrackerDeps {
  readonly runtime: Runtime
  readonly log: Logger
  endpoint(): Connection['endpoint']
  revision(): Connection['revision']
}

export class ConnectionTracker {
  readonly #deps: ConnectionTrackerDeps
  readonly #listeners = new Set<ConnectionCallback>()
  #state: ConnectionState = 'joining'
  #since: Date
  #error: KeeperClientError | undefined
  #failedAttempts = 0

  constructor(deps: ConnectionTrackerDeps) {
    this.#deps = deps
    this.#since = new Date(deps.runtime.wallMs())
  }

  get current(): Connection {
    return {
      state: this.#state,
      since: this.#since,
      endpoint: this.#deps.endpoint(),
      revision: this.#deps.revision(),
      error: this.#error,
    }
  }

  /** The number of attempts to connect that have failed since the client was created. */
  get failedAttempts(): number {
    return this.#failedAttempts
  }

  /** Calls `callback` at each change of state, and at each failed attempt while joining. Returns a cancel function. */
  watch(callback: ConnectionCallback): () => void {
    // Each registration gets its own wrapper, so that a callback given twice is called twice.
    const listener: ConnectionCallback = (connection) => callback(connection)
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Begins a state. `error` says why it is not `live`. */
  enter(state: ConnectionState, error: KeeperClientError | undefined): void {
    this.#state = state
    this.#error = error
    this.#since = new Date(this.#deps.runtime.wallMs())
    this.#notifyAll()
  }

  attemptFailed(error: KeeperClientError): void {
    this.#failedAttempts++
    this.#error = error
    if (this.#state === 'joining') this.#notifyAll()
  }

  #notifyAll(): void {
    const connection = this.current
    for (const listener of [...this.#listeners]) notify(this.#deps.log, listener, connection)
  }
}

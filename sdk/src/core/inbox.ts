import type { Runtime } from '../runtime.js'

/** Handles the events of a stream in order, also when one of them must wait for a write. */
export class Inbox {
  readonly #runtime: Pick<Runtime, 'defer'>
  #waiting: (() => void)[] = []
  /** The rest of the event that waits for the write. */
  #paused: (() => void) | undefined

  constructor(runtime: Pick<Runtime, 'defer'>) {
    this.#runtime = runtime
  }

  take(handle: () => void): void {
    if (this.#paused) this.#waiting.push(handle)
    else handle()
  }

  /** Calls `finish`, and handles later events, at `resume`. If the socket is blocked, they wait only until the end of the tick. */
  afterSending(finish: () => void): void {
    this.#waiting.unshift(finish)
    this.#paused = finish
    this.#runtime.defer(() => this.#paused === finish && this.resume())
  }

  /** Call it when the sent frames have reached the socket. */
  resume(): void {
    this.#paused = undefined
    while (!this.#paused && this.#waiting.length > 0) this.#waiting.shift()?.()
  }

  clear(): void {
    this.#waiting = []
  }
}

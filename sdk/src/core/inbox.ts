import type { Runtime } from '../runtime.js'

/** Handles the events of a stream in order, also when one of them must wait for the end of the tick. */
export class Inbox {
  readonly #runtime: Pick<Runtime, 'defer'>
  #waiting: (() => void)[] = []
  #isPaused = false

  constructor(runtime: Pick<Runtime, 'defer'>) {
    this.#runtime = runtime
  }

  take(handle: () => void): void {
    if (this.#isPaused) this.#waiting.push(handle)
    else handle()
  }

  /** Finishes the current event, and handles the later ones, once the socket has what was sent. */
  afterSending(finish: () => void): void {
    this.#waiting.unshift(finish)
    this.#isPaused = true
    this.#runtime.defer(() => {
      this.#isPaused = false
      while (!this.#isPaused && this.#waiting.length > 0) this.#waiting.shift()?.()
    })
  }

  clear(): void {
    this.#waiting = []
  }
}

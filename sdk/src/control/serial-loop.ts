/** `due`: a pass is running, and another one must follow it. */
type LoopState = 'idle' | 'running' | 'due'

/** Runs passes of asynchronous work, one at a time. All wakes during a pass cause one more pass. */
export class SerialLoop {
  readonly #pass: () => Promise<void>
  #state: LoopState = 'idle'
  #finished: Promise<void> = Promise.resolve()

  /** `pass` must not reject. It may call `wake`. */
  constructor(pass: () => Promise<void>) {
    this.#pass = pass
  }

  /** Begins a pass synchronously, or schedules one after the running pass. */
  wake(): void {
    const wasIdle = this.#state === 'idle'
    this.#state = 'due'
    if (wasIdle) this.#finished = this.#run()
  }

  /** Resolves when no pass is running or due. */
  async idle(): Promise<void> {
    while (this.#state !== 'idle') await this.#finished
  }

  async #run(): Promise<void> {
    while (this.#state === 'due') {
      this.#state = 'running'
      await this.#pass()
    }
    this.#state = 'idle'
  }
}

import type { Machine } from '../machine.js'

/** Wakes a supervisor's loop when something has changed. */
export class Wakeups {
  readonly #machine: Machine
  #resolve: () => void = () => {}
  #isWoken = false

  constructor(machine: Machine) {
    this.#machine = machine
  }

  /** Resolves as `work` does. Rejects when `shouldContinue` returns false first. */
  async while<Result>(shouldContinue: () => boolean, work: Promise<Result>): Promise<Result> {
    let isSettled = false
    const settled = (): void => {
      isSettled = true
      this.wake()
    }
    work.then(settled, settled)
    for (; !isSettled; await this.next()) if (!shouldContinue()) throw new Error('its order has changed')
    return work
  }

  wake(): void {
    this.#isWoken = true
    this.#resolve()
  }

  /** Resolves when something has changed since it last resolved, or after `timeoutMs`. */
  async next(timeoutMs?: number): Promise<void> {
    const cancel = timeoutMs === undefined ? undefined : this.#machine.setTimer(timeoutMs, () => this.wake())
    if (!this.#isWoken)
      await new Promise<void>((resolve) => {
        this.#resolve = resolve
      })
    cancel?.()
    this.#isWoken = false
  }
}

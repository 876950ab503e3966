import type { Logger } from '../../base/logger.js'

/** Tracks the members that this one needs before it can serve. Logs and reports each change once. */
export class WaitingFor {
  readonly #logger: Logger
  readonly #onChange: (names: readonly string[]) => void
  #names: readonly string[] = []

  constructor(logger: Logger, onChange: (names: readonly string[]) => void = () => {}) {
    this.#logger = logger
    this.#onChange = onChange
  }

  /** Why this member is not ready, in one line. */
  get reason(): string {
    return this.#names.length === 0 ? 'no election has ended yet' : `waiting for ${this.#names.join(', ')}`
  }

  set(names: readonly string[]): void {
    if (names.join() === this.#names.join()) return
    this.#names = names
    this.#logger.info({ members: names }, names.length === 0 ? 'waits for no member any more' : this.reason)
    this.#onChange(names)
  }
}

/** A failed delivery that may succeed later. */
export class Recoverable extends Error {
  /** Resolves when the delivery should be repeated. Rejects if `signal` aborts first. */
  readonly recovery: (signal: AbortSignal) => Promise<void>

  constructor(message: string, recovery: Recoverable['recovery']) {
    super(message)
    this.recovery = recovery
  }
}

/** Stops a timer; calling it again, or after the timer fired, does nothing. */
export type CancelTimer = () => void

/** Clocks, timers and randomness. They are injected, so that a simulator can control them. */
export interface Runtime {
  /** A monotonic clock, in milliseconds. */
  monotonicMs(): number
  /** Milliseconds since the Unix epoch. */
  wallMs(): number
  /** Does not keep the process running. */
  setTimer(delayMs: number, fire: () => void): CancelTimer
  /** For a caller that waits: keeps the process running until it fires or is cancelled. */
  setDeadline(delayMs: number, fire: () => void): CancelTimer
  /** Calls `run` at the end of this event-loop iteration, so that the frames of one iteration are batched. */
  defer(run: () => void): void
  /** A number in [0, 1). */
  unit(): number
  randomBytes(count: number): Uint8Array
  /** The longest that the event loop was late since the last call, in milliseconds. */
  takeLagMs(): number
}

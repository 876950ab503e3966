import { messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Logger } from '../logger.js'
import type { Runtime } from '../runtime.js'

interface HidingDeps {
  readonly runtime: Runtime
  readonly log: Logger
  /** Resolves when the keepers say that no process picks this one. */
  ask(signal: AbortSignal): Promise<unknown>
}

/** The wait before a drain, until no process picks this one any more. It outlasts a move to another keeper. */
export class Hiding {
  readonly #deps: HidingDeps
  /** When the wait ends because no keeper is connected: never while there is a stream, and at once before the first stream. */
  #outageAtMs = -Infinity
  #reschedule: (() => void) | undefined

  constructor(deps: HidingDeps) {
    this.#deps = deps
  }

  welcomed(): void {
    this.#outageAtMs = Infinity
    this.#reschedule?.()
  }

  /** Ends the wait, because the session has ended. */
  close(): void {
    this.#outageAtMs = -Infinity
    this.#reschedule?.()
  }

  disconnected(): void {
    this.#outageAtMs = Math.min(this.#outageAtMs, this.#deps.runtime.monotonicMs() + limits.hiddenOutageMs)
    this.#reschedule?.()
  }

  /** Logs a warning if it ends without a confirmation. Never rejects. */
  async wait(cancelled: AbortSignal): Promise<void> {
    const { runtime, log, ask } = this.#deps
    const startMs = runtime.monotonicMs()
    if (startMs >= this.#outageAtMs) return
    const late = new AbortController()
    let cancelTimer = (): void => {}
    this.#reschedule = () => {
      cancelTimer()
      const leftMs = Math.min(this.#outageAtMs, startMs + limits.hiddenTimeoutMs) - runtime.monotonicMs()
      cancelTimer = runtime.setDeadline(Math.max(0, leftMs), () => late.abort('no keeper answered in time'))
    }
    this.#reschedule()
    try {
      await ask(AbortSignal.any([cancelled, late.signal]))
    } catch (error) {
      if (!cancelled.aborted)
        log.warn(
          { unconfirmed: true },
          `keeper: draining while callers may still pick this process: ${messageOf(error)}`,
        )
    }
    cancelTimer()
    this.#reschedule = undefined
  }
}

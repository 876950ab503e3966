/** Decides when the logs of this host are searched for secrets. `log-scrubber.ts` overwrites them. */

import type { Host } from '../host.js'
import { limits } from '../limits.js'
import type { Supervisor } from '../supervise/supervisor.js'
import type { Supervisors } from '../supervise/supervisors.js'

/** Masks the secrets of one instance in its log. */
export function maskLog(host: Host, { saved, log }: Supervisor): void {
  const mask = host.secrets.maskOf(saved.order.path)
  if (mask) log.scrub(mask)
}

/** Goes through all logs in rounds. */
export class LogMasking {
  readonly #host: Host
  readonly #supervisors: Supervisors
  /** The supervisors whose logs are still to be searched in this round. */
  #remaining: Supervisor[] = []

  constructor(host: Host, supervisors: Supervisors) {
    this.#host = host
    this.#supervisors = supervisors
  }

  /** Masks logs for a bounded time, so that the agent stays responsive. The next call continues. */
  maskSome(): void {
    const { monotonicMs } = this.#host.machine
    const endMs = monotonicMs() + limits.scrubMs
    if (this.#remaining.length === 0) this.#remaining = this.#supervisors.all
    while (this.#remaining.length > 0 && monotonicMs() < endMs) maskLog(this.#host, this.#remaining.pop() as Supervisor)
  }
}

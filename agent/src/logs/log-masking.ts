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

/** Returns a function that masks logs for a bounded time, so that the agent stays responsive. Its next call continues. */
export function logMasking(host: Host, supervisors: Supervisors): () => void {
  const { monotonicMs } = host.machine
  /** The supervisors whose logs are still to be searched in this round. */
  let remaining: Supervisor[] = []
  return () => {
    const endMs = monotonicMs() + limits.scrubMs
    if (remaining.length === 0) remaining = supervisors.all
    while (remaining.length > 0 && monotonicMs() < endMs) maskLog(host, remaining.pop() as Supervisor)
  }
}

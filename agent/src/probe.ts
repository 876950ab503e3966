/** Health probes over TCP or HTTP. Agents and `keeper exec` share them. */

import { get } from 'node:http'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { reasonOf } from './errors.js'
import { limits } from './limits.js'

export interface ProbeTarget {
  /** The target as the user wrote it, for messages. */
  readonly name: string
  readonly host: string
  readonly port: number
  /** The path for an HTTP GET. Without it the probe only opens a TCP connection. */
  readonly path?: string | undefined
}

/** Resolves within `limits.probeMs` with the reason why the program is not up, or undefined. It reads no body. */
export function probe({ name, host, port, path }: ProbeTarget): Promise<string | undefined> {
  const signal = AbortSignal.timeout(limits.probeMs)
  return new Promise<string | undefined>((resolve, reject) => {
    // A TCP connection has no status, and counts as 200.
    const answered = (status = 200): void => {
      request.destroy()
      resolve(status >= 200 && status < 300 ? undefined : `${name} answers ${status}`)
    }
    const request = path
      ? get({ host, port, signal, path, agent: false }, ({ statusCode }) => answered(statusCode))
      : connect({ host, port, signal }, answered)
    request.on('error', reject)
    request.on('close', () => reject(new Error('it closed the connection')))
  }).catch(
    (error: unknown) =>
      `${name} does not answer${signal.aborted ? ` within ${limits.probeMs / 1_000} s` : `: ${reasonOf(error)}`}`,
  )
}

/** As `probe`, but it retries, and fails only after `limits.probeFailures` attempts. */
export async function confirmUp(target: ProbeTarget, signal: AbortSignal): Promise<string | undefined> {
  for (let tries = 1; ; tries++) {
    const reason = await probe(target)
    if (reason === undefined || tries === limits.probeFailures) return reason
    await sleep(limits.probeMs, undefined, { signal })
  }
}

/** Whether the signal normally terminates a program. */
export const endsProgram = (signal: string): boolean => ['SIGTERM', 'SIGINT', 'SIGQUIT'].includes(signal)

/** Probes a program at a fixed interval. It reports each success, and the failure that makes the program unhealthy. */
export class Prober {
  /** Why the last probes failed; empty while the program is healthy. */
  fault = ''
  readonly #target: ProbeTarget
  readonly #report: (fault: string) => void
  readonly #timer: NodeJS.Timeout
  #failures = 0
  #isStopped = false

  constructor(target: ProbeTarget, report: (fault: string) => void) {
    this.#target = target
    this.#report = report
    this.#timer = setInterval(() => void this.ask(), limits.probeEveryMs).unref()
  }

  async ask(): Promise<void> {
    const reason = await probe(this.#target)
    if (this.#isStopped) return
    this.#failures = reason === undefined ? 0 : this.#failures + 1
    // A failure is reported only once, when the count reaches the limit.
    if (reason !== undefined && this.#failures !== limits.probeFailures) return
    this.fault = reason ?? ''
    this.#report(this.fault)
  }

  stop(): void {
    this.#isStopped = true
    clearInterval(this.#timer)
  }
}

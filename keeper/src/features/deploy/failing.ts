/** Judges whether a process keeps failing because of its host, so that a move could help. It does no I/O. */

import { limits } from '../../base/limits.js'
import type { Health } from '../../model/health.js'
import { currentRun } from '../../model/process.js'
import { causeOf } from '../../model/sentences.js'
import { type DeployedInstance, isUp, type PlacedInstance } from './fleet.js'

export interface Failure {
  readonly reason: string
  readonly sinceMs: number
  /** True if no process was launched. The agent's preflight check may then find the cause. */
  readonly isAtStart: boolean
  /** True if the process has failed often and long enough to try another host. */
  readonly isPersistent: boolean
  /** True if a new process lives. It may have recovered. */
  readonly runsAgain?: boolean
}

/** Describes an instance's failure. Undefined for a working process, and for a failure that needs only a restart. */
export function failureOf(
  instance: DeployedInstance,
  { cause, reason, sinceMs }: Health,
  nowMs: number,
): Failure | undefined {
  const run = currentRun(instance)
  if (!run) return undefined
  if (run.state === 'launching' && causeOf(run).kind === 'port-taken')
    return { reason: run.reason, sinceMs: run.sinceWallMs, isAtStart: true, isPersistent: false }
  // By cause: the number of restarts after which the failure may count as lasting.
  const exits = { 'cannot-start': 0, late: 2, crashing: limits.exitsBeforeMove }
  if (cause !== 'cannot-start' && cause !== 'late' && cause !== 'crashing') return undefined
  const isPersistent = run.restarts >= exits[cause] && nowMs - sinceMs >= limits.failingMoveMs
  const runsAgain = cause === 'crashing' && run.pid > 0
  return { reason, sinceMs, isAtStart: cause === 'cannot-start', isPersistent, runsAgain }
}

/** The hosts that an instance has already left because of this failure. A failure long after the last move is new. */
export const hostsLeft = ({ placement: { failedOn } }: PlacedInstance, { sinceMs }: Failure): readonly string[] =>
  failedOn && sinceMs - failedOn.wallMs <= limits.crashLoopMs ? failedOn.hosts : []

/** Where the processes of a role work, and where they fail. */
export class FailureSpread {
  readonly #working = new Set<string>()
  readonly #failing = new Set<string>()

  constructor(healths: ReadonlyMap<DeployedInstance, Health>, nowMs: number) {
    for (const [instance, health] of healths) {
      const host = instance.placement?.host ?? ''
      if (isUp(instance, health)) this.#working.add(host)
      else if (failureOf(instance, health, nowMs)) this.#failing.add(host)
    }
  }

  /** Does the role fail on a host, and work nowhere on it? */
  isBad(host: string): boolean {
    return this.#failing.has(host) && !this.#working.has(host)
  }

  /** Returns why a move would not help; undefined if it may. `left` lists the hosts where it failed before. */
  whyStay(host: string, left: readonly string[]): string | undefined {
    if (left.length >= limits.failingMovesMax)
      return `it stays, because it failed on ${[...new Set(left)].join(' and ')}, too`
    if (this.#working.has(host)) return 'it stays, because others of its role work on this host'
    return this.#working.size === 0 && this.#failing.size > 1
      ? 'it stays, because its role fails on every host'
      : undefined
  }
}

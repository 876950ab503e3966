/** Reads from the records how a process was when a change came, even if it has exited since. Pure. */

import { type Health, isCrashLoop } from '../health.js'
import { type Process, probeFaultOf } from '../process.js'
import type { RunRecord } from '../records/deploy.js'
import { causeOf } from '../sentences.js'

type Exit = RunRecord['exits'][number]

export interface CrashHistory {
  /** True if its program was up, and passed its checks. It may still have counted as `crashing`. */
  readonly wasUp: boolean
  /** For how long its program had run by then, whatever its health. 0 if that is not known. */
  readonly ranMs: number
  /** True if it exited before the change, without a crash loop, and has crashed since. Its health dates from the old exit. */
  readonly isVictim: boolean
  /** The exits that its agent has reported, before the change and since. The oldest first. */
  readonly before: readonly Exit[]
  readonly since: readonly Exit[]
}

export function pastOf(process: Process, health: Health, changeMs: number): CrashHistory {
  const { run, live } = process
  const exits = exitsOf(run)
  const before = exits.filter(({ wallMs }) => wallMs <= changeMs)
  const since = exits.slice(before.length)
  const upMs = ageAt(since[0], changeMs)
  const upSinceMs = run ? (run.state === 'running' ? run.sinceWallMs : undefined) : live?.startedWallMs
  const passesChecks = health.state === 'healthy' || (health.cause === 'crashing' && !probeFaultOf(process))
  const isStillUp = passesChecks && upSinceMs !== undefined && upSinceMs < changeMs
  return {
    wasUp: isStillUp || upMs > 0,
    ranMs: Math.max(upMs, changeMs - (upSinceMs ?? changeMs)),
    isVictim: upMs > 0 && before.length > 0 && !isCrashLoop(before, upMs),
    before,
    since,
  }
}

/**
 * The exits of all generations, by the keepers' clock. A change can end a process within milliseconds, so a host's clock
 * cannot tell which came first. Without the keepers' time, the last exit at least came before the present state began.
 */
function exitsOf(run: RunRecord | undefined): Exit[] {
  if (!run) return []
  const byHostMs = run.exits.at(-1)?.wallMs ?? 0
  const aheadMs = byHostMs - (run.lastExitWallMs ?? Math.min(byHostMs, run.sinceWallMs))
  return run.exits.map((exit) => ({ ...exit, wallMs: exit.wallMs - aheadMs }))
}

/** How long the exited process had run at `atMs`. 0 if it began later, or was stopped for being unhealthy. */
function ageAt(exit: Exit | undefined, atMs: number): number {
  const { kind } = causeOf(exit)
  if (!exit || kind === 'late' || kind === 'unhealthy') return 0
  return Math.max(0, atMs - (exit.wallMs - (exit.ageMs ?? 0)))
}

/** True if it crashed before the change, but never like this. */
export const isNewKindOfExit = (exit: Exit, { before }: CrashHistory): boolean =>
  before.length > 0 && !before.some((old) => wayOf(old) === wayOf(exit))

function wayOf(exit: Exit): string {
  const { kind, exitCode, signal } = causeOf(exit)
  return [kind, exitCode, signal].join(' ')
}

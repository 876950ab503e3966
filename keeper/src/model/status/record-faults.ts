import { limits } from '../../base/limits.js'
import type { StoreReader } from '../../store/types.js'
import { type Health, OUTLIVED_FACTOR } from '../health.js'
import { jobFaultOf } from '../job.js'
import { kindsByCause } from '../problems/list.js'
import { currentRun, isFenced, keysCheckOf, type Process, roleOf } from '../process.js'
import { readRecords } from '../read.js'
import type { ProblemKind } from '../records/problem.js'
import type { FinalStateRecord } from '../records/process.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { type RoleSpec, roleFileName } from '../role.js'
import { causeOf } from '../sentences.js'
import type { Fault } from './fault.js'
import { refusedFault } from './row-faults.js'

export interface Records {
  readonly process: Process
  readonly health: Health
  readonly role: RoleSpec
  /** How the instance's last session ended. */
  readonly final: FinalStateRecord | undefined
  /** Set if a program has reported that its list leaves the instance out. */
  readonly unlisted?: Fault | undefined
  readonly nowMs: number
}

export const faultsOfRecords = (records: Records): Fault[] =>
  [healthFault, memoryKill, highMemory, refusedSettings, jobFault, listFault].flatMap((find) => find(records) ?? [])

/** Only an active process belongs in a list. */
const listFault = ({ process, health, unlisted }: Records): Fault | undefined =>
  process.life?.state === 'active' && health.state !== 'stopped' ? unlisted : undefined

function kindOf({ life, placement }: Process, { state, cause }: Health): ProblemKind | undefined {
  if (state === 'unhealthy') return (cause && kindsByCause[cause]) ?? 'unhealthy'
  if (state === 'unknown') return life?.away ? 'away' : 'unknown'
  // The role is below its count as soon as no host takes the instance.
  return state === 'starting' && placement?.host === '' ? 'not-running' : undefined
}

function healthFault({ process, health, role, final, nowMs }: Records): Fault | undefined {
  const kind = kindOf(process, health)
  if (!kind) return undefined
  // A process that its keeper has shut out would otherwise look hung.
  if (!process.live && final?.refusal && final.endedWallMs === health.sinceMs) return refusedFault(final.refusal)
  const { reason, origin } = health
  if (kind === 'crashing')
    return { kind, reason, sinceMs: loopSince(process, health.sinceMs), facts: { cause: origin } }
  // A failed health check is reported only after several failures, so the fault began earlier.
  const sinceMs = health.sinceMs - (health.cause === 'probe' ? limits.probeFailuresMs : 0)
  if (kind !== 'not-running') return { kind, reason, sinceMs }
  const isBrief = health.state === 'starting' && nowMs - sinceMs < limits.problemFlickerMs
  return { kind, reason, sinceMs, facts: { wanted: role.deploy?.count ?? 0 }, ...(isBrief && { weight: 'brief' }) }
}

/** Estimates when a crash loop began. It leaves out a single exit long before a series of quick ones. */
function loopSince(process: Process, failingSinceMs: number): number {
  const run = currentRun(process)
  if (!run || run.restarts > run.exits.length) return failingSinceMs
  const [first, second, third] = run.exits.slice(-run.restarts).map(({ wallMs }) => wallMs)
  if (first === undefined || second === undefined || third === undefined) return failingSinceMs
  // The exit times are by the agent's clock, so only the intervals between them are used.
  const gapMs = second - first
  return gapMs > 3 * (third - second) && gapMs <= limits.crashLoopMs ? failingSinceMs + gapMs : failingSinceMs
}

/** A kill for memory counts until the next process has clearly outlived it, because a slow leak is no crash loop. */
function memoryKill({ process, nowMs }: Records): Fault | undefined {
  const run = currentRun(process)
  if (!run?.restarts || process.stopped || process.placement?.job) return undefined
  const [last, earlier] = [-1, -2].map((at) => {
    const exit = run.exits.slice(-run.restarts).at(at)
    return causeOf(exit).kind === 'memory-limit' ? exit : undefined
  })
  if (!last) return undefined
  const lastsMs = Math.min(OUTLIVED_FACTOR * (last.ageMs ?? 0), earlier ? limits.suspectAgeMs : limits.crashLoopMs)
  if (nowMs > run.sinceWallMs + Math.max(limits.crashLoopRecoveredMs, lastsMs)) return undefined
  const sinceMs = run.failingSinceWallMs ?? run.sinceWallMs
  return { kind: 'crashing', reason: last.reason, sinceMs, facts: { cause: causeOf(last) } }
}

const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`

function highMemory({ process, health }: Records): Fault | undefined {
  const high = currentRun(process)?.highMemory
  if (!high || health.state === 'stopped' || health.state === 'unknown') return undefined
  return { kind: 'memory', reason: `it uses ${megabytes(high.usedBytes)} of ${megabytes(high.limitBytes)}` }
}

/** The agent has tried the settings of a new role file, and has kept the old ones. */
function refusedSettings({ process, role }: Records): Fault | undefined {
  const { path, placement, stopped } = process
  const reason = keysCheckOf(process).fault
  if (!reason || !placement || stopped) return undefined
  const config = { wanted: placement.revision, runs: 0, of: role.deploy?.count ?? 0 }
  return { kind: 'rejected', subject: roleFileName(roleOf(path)), reason, facts: { config } }
}

function jobFault({ process, role, nowMs }: Records): Fault | undefined {
  const fault = jobFaultOf(process, role.startMs, nowMs)
  return fault && { kind: fault.kind, reason: fault.reason, sinceMs: fault.sinceWallMs }
}

/**
 * Warns that the process took its name from one that was connected, which may still run. It is no fault, because a
 * program that restarts without a gap does just that. An older process that does run on has the problem `fenced`.
 */
export function namesakeWarning({ process: { live }, final, nowMs }: Records): string | undefined {
  if (!live || !final || !isFenced(final, nowMs)) return undefined
  const { host, pid, incarnation } = final.identity
  const isOther = incarnation !== live.identity.incarnation
  return isOther ? `it took its name from pid ${pid} on ${host}, which may still run` : undefined
}

/** The faults of instances that rendered lists omit, by path. The latest omission counts, because a change may cause it. */
export function readUnlisted(store: StoreReader, role: string): Map<string, Fault> {
  const omissions = readRecords(store, DEFAULT_NAMESPACE, 'unlisted', role)
    .flatMap(({ record }) => record.omissions)
    .sort((a, b) => a.sinceWallMs - b.sinceWallMs)
  return new Map(
    omissions.map(({ instance, config, reason, sinceWallMs }) => {
      // The text does not name the config, because a reader of the role need not be allowed to know it.
      const text = `a rendered list leaves it out: ${reason}`
      return [`${role}/${instance}`, { kind: 'unlisted', subject: config, reason, text, sinceMs: sinceWallMs }]
    }),
  )
}

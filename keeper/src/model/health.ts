/** Computes the health of a process from the store. Every view and controller uses this one definition. */

import type { Explained, ProcessCause } from '@keeper/agent'
import { limits } from '../base/limits.js'
import type { StoreReader } from '../store/types.js'
import type { Process } from './process.js'
import {
  currentRun,
  instanceOf,
  isAgentsSession,
  isUnmanaged,
  probeFaultOf,
  readProcess,
  restartReasonOf,
  roleOf,
} from './process.js'
import { everything, hasRecord, readPaths, readRecord } from './read.js'
import type { HostRecord, PlacementRecord, RunRecord } from './records/deploy.js'
import { DEPLOYED_LABEL, isFromBeforeRestore, isSilent, NOT_ADMITTED } from './records/deploy.js'
import type { FinalStateRecord, HealthCause, InstanceRecord } from './records/process.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordPath, recordRange } from './records.js'
import type { RoleSpec } from './role.js'
import { isProxied, programOf, readRole } from './role.js'
import { causeOf } from './sentences.js'

export const healthStates = ['healthy', 'starting', 'unhealthy', 'unknown', 'stopped'] as const
export type HealthState = (typeof healthStates)[number]

export interface Health {
  readonly state: HealthState
  /** For people. */
  readonly reason: string
  /** Set for a healthy program that has neither the SDK nor a health check (`up`), and so is only known to run. */
  readonly isUnchecked?: true
  /** Unix time; 0 where no record has it. */
  readonly sinceMs: number
  readonly cause?: HealthCause
  /** `reason` as data, if the process is stopped, unplaced, late, crashing or cannot start. */
  readonly origin?: ProcessCause
}

export const uncheckedHealth = (sinceMs: number): Health => ({
  ...health('healthy', 'not checked', sinceMs),
  isUnchecked: true,
})

/** The time of a health evaluation. Deadlines count only the time in which the keepers had a leader. */
export interface Moment {
  readonly nowMs: number
  /** Unix time since which the keepers have had a leader without an outage; infinite during one. */
  readonly ledSinceMs: number
  /** The store epoch, which each restore raises. If absent, placements from before a restore count as current. */
  readonly storeEpoch?: number
}

export const hasQuorum = ({ nowMs, ledSinceMs }: Moment): boolean => ledSinceMs <= nowMs

/** The inputs of health besides the instance's own records. */
export interface HealthContext extends Moment {
  readonly role: Pick<RoleSpec, 'startMs' | 'slots'>
  readonly host: HostRecord | undefined
  /** How the instance's last session ended. */
  readonly ended: Pick<FinalStateRecord, 'endedWallMs' | 'identity'> | undefined
}

const health = (state: HealthState, reason: string, sinceMs: number): Health => ({ state, reason, sinceMs })
const unhealthy = (cause: HealthCause, reason: string, sinceMs: number): Health => ({
  ...health('unhealthy', reason, sinceMs),
  cause,
})

/** An unhealthy state for the reason that an agent has reported. */
const reported = (cause: HealthCause, why: Explained, sinceMs: number): Health => ({
  ...unhealthy(cause, why.reason, sinceMs),
  origin: causeOf(why),
})

/** Computes a process's health. A healthy process stays healthy until a record changes; `HealthCounts` needs that. */
export function healthOf(process: Process, context: HealthContext): Health {
  const { stopped, placement, live } = process
  if (stopped && !stopped.byAgent) {
    const reason = `stopped by ${stopped.author}${stopped.reason && `: ${stopped.reason}`}`
    return { ...health('stopped', reason, stopped.wallMs), origin: { kind: 'stopped-by-operator' } }
  }
  if (!hasQuorum(context)) return health('unknown', 'the keepers have no quorum', 0)
  // A process with the `deployed` label was started by an agent on the instance's earlier host, and will be stopped.
  const isStartedManually = isUnmanaged(process) && live?.identity.labels[DEPLOYED_LABEL] === undefined
  if (live && (!placement || isStartedManually)) return sessionHealth(process, live, context)
  return placement ? placedHealth(process, placement, context) : health('starting', 'it is not placed yet', 0)
}

/** Computes health from the session's lifecycle report (`life`), which the process or its agent sends. */
function sessionHealth(
  { life, run }: Pick<Process, 'life' | 'run'>,
  live: Pick<InstanceRecord, 'startedWallMs'>,
  { role, nowMs }: Pick<HealthContext, 'role' | 'nowMs'>,
): Health {
  const sinceMs = life?.sinceWallMs ?? live.startedWallMs
  if (life?.away) return health('unknown', 'its connection is lost', sinceMs)
  const probeFault = probeFaultOf({ life, run })
  if (probeFault) return unhealthy('probe', probeFault, run?.probeFaultWallMs ?? sinceMs)
  const failure = life?.reason ?? life?.lastReason
  // A standby retries its start only when a slot is free, so an old failure does not count against it.
  const isPast =
    role.slots !== undefined && life?.state === 'standby' && nowMs - (life.failedWallMs ?? nowMs) > limits.failedStartMs
  if (failure !== undefined && !isPast) return unhealthy('start-failed', failure, sinceMs)
  if (life?.state === 'starting') return health('starting', 'it is starting', sinceMs)
  if (life?.state === 'draining' || life?.state === 'stopping') return health('stopped', `it is ${life.state}`, sinceMs)
  return health('healthy', '', sinceMs)
}

function placedHealth(process: Process, placement: PlacementRecord, context: HealthContext): Health {
  const { host, nowMs, role } = context
  const { live } = process
  if (placement.job?.isDue === false) return health('stopped', 'it waits for its time', placement.job.afterWallMs)
  if (!host) {
    const origin = causeOf(placement)
    const why = origin.kind === 'not-admitted' ? NOT_ADMITTED : undefined
    return nowMs - placement.wallMs > role.startMs
      ? { ...unhealthy('unplaced', why ?? 'no host takes it', placement.wallMs), ...(why && { origin }) }
      : health('starting', why ?? 'it waits for a host', placement.wallMs)
  }
  // After a restore, a placement is unclaimed until the host's agent reports what really runs.
  const isUnclaimed = context.storeEpoch !== undefined && isFromBeforeRestore(placement, context.storeEpoch)
  if (host.state !== 'up' || isUnclaimed) {
    if (live) return sessionHealth(process, live, context)
    if (host.state === 'up') return health('unknown', 'its agent has not reported it since the restore', 0)
    const why = isSilent(host) ? `host ${placement.host} is silent` : `the agent of ${placement.host} is not there`
    return health('unknown', why, host.sinceWallMs)
  }
  const run = currentRun(process)
  if (!run || placement.leaving) return health('starting', placement.why, placement.wallMs)
  if (run.state === 'stopped' || run.state === 'done')
    return { ...health('stopped', run.reason, run.sinceWallMs), origin: causeOf(run) }
  if (run.state === 'failed') return reported('cannot-start', run, run.sinceWallMs)
  return (
    crashHealth(placement, run, context) ??
    (run.state === 'running' ? runningHealth(process, placement, run, context) : launchingHealth(process, run, context))
  )
}

/** Detects crash loops and late starts. Such a process is unhealthy between its exits, too. */
function crashHealth(
  { wasCrashing }: PlacementRecord,
  run: RunRecord,
  { nowMs, role }: HealthContext,
): Health | undefined {
  const { state, restarts, sinceWallMs, failingSinceWallMs = sinceWallMs } = run
  if (state === 'stopping' && causeOf(run).kind === 'late') return reported('late', run, failingSinceWallMs)
  const last = restarts > 0 ? run.exits.at(-1) : undefined
  if (!last) {
    // The previous generation ended in a crash loop, so this one must first stay up for `crashLoopRecoveredMs`.
    const isUnproven = wasCrashing && state === 'running' && nowMs - sinceWallMs <= limits.crashLoopRecoveredMs
    return isUnproven ? health('starting', 'it has crashed before, and has not stayed up yet', sinceWallMs) : undefined
  }
  if (causeOf(last).kind === 'late')
    // A late program was killed `startMs` after its start, so the fault dates from that start.
    return state === 'running' ? undefined : reported('late', last, failingSinceWallMs - role.startMs)
  // A crash loop: the process has exited repeatedly or crashed before, and its last two exits were close together.
  // The exit before the first one on a new host is not in this report.
  const exits = wasCrashing && run.exits.length === 1 ? [last, last] : run.exits
  const isLoop = (restarts > 1 || wasCrashing) && isCrashLoop(exits, state === 'running' ? nowMs - sinceWallMs : 0)
  return isLoop ? reported('crashing', last, failingSinceWallMs) : undefined
}

/** A process has clearly outlived its predecessor once it has run this many times as long. */
export const OUTLIVED_FACTOR = 1.5

/** True if the last two exits were close together, and a process that is up for `upMs` has not clearly outlived them. */
export function isCrashLoop(exits: RunRecord['exits'], upMs: number): boolean {
  const { wallMs = 0, ageMs = 0 } = exits.at(-1) ?? {}
  const earlier = exits.at(-2)
  // The host's clock may have stepped back between them, but they are at least the last process's age apart.
  const isClose = earlier !== undefined && Math.max(wallMs - earlier.wallMs, ageMs) <= limits.crashLoopMs
  return isClose && upMs <= Math.max(limits.crashLoopRecoveredMs, OUTLIVED_FACTOR * ageMs)
}

function launchingHealth(process: Process, run: RunRecord, context: HealthContext): Health {
  const { role, nowMs } = context
  const { live, life } = process
  const own = live && run.state === 'launching' ? sessionHealth(process, live, context) : undefined
  // A standby whose first start failed is not started again while others hold the slots.
  if (own?.cause || (own && life?.reason !== undefined)) return own
  const starting = health('starting', run.reason || 'it is starting', run.sinceWallMs)
  // Two cases have their own timeout. The SDK times `start`, extended by progress. The agent times the wait for a port.
  const hasOwnLimit = (live && run.pid > 0) || causeOf(run).kind === 'port-taken'
  const limitMs = Math.max(role.startMs, limits.launchMsMin)
  if (run.state !== 'launching' || hasOwnLimit || nowMs - run.sinceWallMs <= limitMs) return starting
  if (mayBeReturning(context)) return health('unknown', 'it has not joined since an outage', run.sinceWallMs)
  const reason = `not up within ${role.startMs / 1_000} s: ${starting.reason}`
  return { ...unhealthy('late', reason, run.sinceWallMs), origin: { kind: 'late', limitMs: role.startMs } }
}

function runningHealth(
  process: Process,
  { program, stray }: PlacementRecord,
  run: RunRecord,
  context: HealthContext,
): Health {
  const { live, life } = process
  const unchecked = uncheckedHealth(run.sinceWallMs)
  if (live) {
    const own = sessionHealth(process, live, context)
    // A holder that releases its slot is about to start again, so it does not count as stopped.
    if (own.state === 'stopped') return { ...own, state: 'starting' }
    if (own.state !== 'healthy') return own
    // A program that has joined by itself is checked by its own heartbeats.
    if (!program.up && life?.state === 'active' && isAgentsSession(live.identity)) return unchecked
    return { ...own, sinceMs: Math.max(own.sinceMs, run.sinceWallMs) }
  }
  // `stray` means that the restored snapshot does not have this role on this host.
  if (stray)
    return health('unknown', 'the restored state lacks its role: publish that again, or stop it', run.sinceWallMs)
  if (run.probeFault) return unhealthy('probe', run.probeFault, run.probeFaultWallMs ?? run.sinceWallMs)
  const { ended } = context
  const endedMs = ended?.endedWallMs ?? 0
  const hadOwnSession = ended !== undefined && endedMs >= run.sinceWallMs && !isAgentsSession(ended.identity)
  // The agent keeps the session of a proxied program, unless that has joined with its own SDK.
  if ((isProxied(program) || (ended && isAgentsSession(ended.identity))) && !run.slotHeir && !hadOwnSession)
    return health('unknown', run.reason || 'its agent has no session for it', run.sinceWallMs)
  // A program that never joined is not expected to have a session.
  if (!run.hasJoined) return unchecked
  // The final state is written a moment after the session has ended.
  if (endedMs < run.sinceWallMs) return health('unknown', 'its session has ended', 0)
  // Wait before reporting a hang: if the whole host is gone, its agent's session ends within one heartbeat too.
  if (context.nowMs - endedMs <= limits.hungAfterMs || mayBeReturning(context))
    return health('unknown', 'its session has ended', endedMs)
  return unhealthy('hung', `pid ${run.pid} lives, but its session ran out`, endedMs)
}

/** True shortly after an outage of the keepers or of the host, while a process may still be reconnecting. */
const mayBeReturning = ({ nowMs, ledSinceMs, host }: HealthContext): boolean =>
  nowMs - Math.max(ledSinceMs, host?.sinceWallMs ?? 0) <= limits.sessionTtlMs + limits.hungAfterMs

/** True if the process runs the newest role file's program with no restart due, or if no agent runs it. */
export function runsWantedProgram(process: Process, { deploy }: Pick<RoleSpec, 'deploy'>): boolean {
  const { placement, live } = process
  if (!deploy || isUnmanaged(process)) return true
  if (!placement) return live !== undefined
  const run = currentRun(process)
  return run !== undefined && !restartReasonOf(process) && programOf(placement.program) === programOf(deploy.program)
}

export function readHealth(store: StoreReader, process: Process, moment: Moment, role?: RoleSpec): Health {
  const { path, placement, live } = process
  return healthOf(process, {
    ...moment,
    role: role ?? readRole(store, roleOf(path)),
    host: placement && readRecord(store, DEFAULT_NAMESPACE, 'host', placement.host)?.record,
    ended: live ? undefined : readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)?.record,
  })
}

/**
 * The paths of a role's processes that may not be healthy. Every other process with a session is healthy. For a large
 * role without agents, this reads only the lifecycle (`life`) records.
 */
export function readPossiblyUnhealthy(store: StoreReader, name: string, moment: Moment): Set<string> {
  const pathsOf = (kind: 'placement' | 'instance' | 'stopped'): string[] =>
    readPaths(store, DEFAULT_NAMESPACE, kind, name)
  // Without a leader, or if the whole role is stopped, no process of the role is healthy.
  const checksAll = !hasQuorum(moment) || hasRecord(store, 'stopped', name)
  const paths = new Set([...pathsOf('placement'), ...pathsOf(checksAll ? 'instance' : 'stopped')])
  const context = { ...moment, role: readRole(store, name) }
  for (const { key, value } of store.range('system', { ...everything, ...recordRange(DEFAULT_NAMESPACE, 'life', name) })
    .kvs)
    if (sessionHealth({ life: decodeRecord('life', value) }, { startedWallMs: 0 }, context).state !== 'healthy')
      paths.add(recordPath(key).path)
  return paths
}

export function readUnhealthy(store: StoreReader, name: string, moment: Moment): Map<string, Health> {
  const role = readRole(store, name)
  const paths = readPossiblyUnhealthy(store, name, moment)
  const all = Array.from(
    paths,
    (path) => [instanceOf(path), readHealth(store, readProcess(store, path), moment, role)] as const,
  )
  return new Map(all.filter(([, { state }]) => state === 'unhealthy'))
}

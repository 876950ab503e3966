/** What the records and the rows say of one process at one moment. */

import { limits } from '../../base/limits.js'
import type { StoreReader } from '../../store/types.js'
import { type Health, hasQuorum, type Moment } from '../health.js'
import { heldSlotOf, isUnmanaged, keysCheckOf, type Process, restartReasonOf } from '../process.js'
import { hasRecord, readRecord, readSessionId } from '../read.js'
import { AGENT_ROLE, isKept } from '../records/deploy.js'
import type { FinalStateRecord } from '../records/process.js'
import type { RoleRollout } from '../records/rollout.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { isDeployed, type RoleSpec } from '../role.js'
import type { StatusReader } from '../status/read.js'
import type { LiveRow } from '../status/row.js'
import type { ProcessStatus } from '../status/status.js'
import { isCrash } from '../timeline/folding.js'
import type { Look } from './memory.js'
import type { Times } from './outcome.js'
import type { ProcessFacts, Sighting } from './types.js'

/** The state of the fleet at one check. */
export interface Scene {
  readonly store: StoreReader
  readonly moment: Moment
  /** When the rows were asked for, by the monotonic clock. */
  readonly now: number
  /** By path, with those of the agents. Without them, no probe or heartbeat is awaited. */
  readonly rows: ReadonlyMap<string, LiveRow> | undefined
  readonly statuses: StatusReader
}

export interface Terms extends LookTerms, Times, Pick<RoleRollout, 'unhealthy' | 'excused'> {}

export interface LookTerms extends Pick<RoleRollout, 'mustJoin'> {
  /** True if the change has the role's file. */
  readonly hasRoleFile: boolean
  /** True if an instance that no host takes counts. A rollout stops no process before its next host is certain. */
  readonly awaitsHosts?: boolean
  hasProgram(process: Process, role: RoleSpec): boolean
}

export type Sight = Omit<Look, 'baseline' | 'old'>

const healthy: Health = { state: 'healthy', reason: '', sinceMs: 0 }

export function lookAt(scene: Scene, terms: LookTerms, sighting: Sighting, known: ProcessStatus | undefined): Sight {
  const { store, statuses, rows, moment } = scene
  const { path, delivery, isReached } = sighting
  const [row, role] = [rows?.get(path), statuses.roleAt(path)]
  const isWanted = isDeployed(path, role)
  // Most processes of a large role are fine, and need no further read.
  const isPlain = !known && delivery && !isWanted && !role.slots && !hasRecord(store, 'lastword', path)
  const process: Process = isPlain ? { path } : statuses.processAt(path)
  const { placement, live } = process
  const isGone = !delivery && !live && !placement && !isWanted
  const status = known ?? (live || isGone || !isWanted ? undefined : statuses.of(process))
  const final = isPlain || placement ? undefined : readRecord(store, DEFAULT_NAMESPACE, 'lastword', path)?.record
  const health = isGone ? goneHealth(final) : (status?.health ?? healthy)
  const hasProgram = isPlain || isGone || health.cause === 'unplaced' || terms.hasProgram(process, role)
  const isOutdated = !hasProgram || restartReasonOf(process) !== undefined
  // A program that a restore has found keeps its configs.
  const awaitsRestart = isOutdated || delivery?.state === 'restart' || (placement !== undefined && isKept(placement))
  // A process without a session counts as applied only if its health is not checked at all.
  const delivered = (delivery ? delivery.state === 'has' : health.isUnchecked) ? 'applied' : 'due'
  const agentAgoMs = placement && rows ? provenAgoMsOf(rows.get(`${AGENT_ROLE}/${placement.host}`)) : 0
  return {
    path,
    delivery,
    isReached,
    reachedMs: sighting.reachedMs,
    isConcerned: sighting.isConcerned,
    wait: sighting.wait,
    count: sighting.count,
    process,
    health,
    final,
    wasKilled: final !== undefined && final.why !== 'left' && !hasEndedByOutage(final, sighting, moment),
    demoted: role.slots ? readRecord(store, DEFAULT_NAMESPACE, 'demoted', path)?.record : undefined,
    row,
    session: readSessionId(store, path),
    isOutdated,
    isStandby: role.slots !== undefined && live !== undefined && !heldSlotOf(process),
    arrival: !isReached || delivery?.state === 'spread' ? 'not-reached' : awaitsRestart ? 'awaits-restart' : delivered,
    presence: isGone ? absenceOf(final, role) : presenceOf(scene, process, health, isOutdated, terms),
    keys: terms.hasRoleFile && hasProgram && isReached ? keysCheckOf(process, role.deploy?.program) : undefined,
    unjoinedMs: terms.mustJoin && health.isUnchecked ? moment.nowMs - health.sinceMs : undefined,
    provenAgoMs: row ? provenAgoMsOf(row) : agentAgoMs,
    harms: status?.faults.filter(({ weight }) => !weight) ?? [],
    expected: status?.expected ?? [],
  }
}

/** A process that left during an outage of the keepers could not say goodbye. Its session expires soon after. */
const hasEndedByOutage = (
  { endedWallMs }: FinalStateRecord,
  { reachedMs }: Sighting,
  { ledSinceMs }: Moment,
): boolean =>
  reachedMs < ledSinceMs &&
  ledSinceMs - limits.quorumCheckMs <= endedWallMs &&
  endedWallMs <= ledSinceMs + limits.sessionTtlMs + limits.hungAfterMs

/** An HTTP reader sends no heartbeats, so it always counts as just confirmed. */
const provenAgoMsOf = (row: LiveRow | undefined): number =>
  row?.connected ? (row.provenAgoMs ?? 0) : Number.POSITIVE_INFINITY

const goneHealth = (final: FinalStateRecord | undefined): Health => ({
  state: 'unknown',
  reason: final?.reason || 'its session ran out',
  sinceMs: final?.endedWallMs ?? Number.POSITIVE_INFINITY,
})

/** In a role that agents run, only a smaller `count` makes an instance disappear. */
function absenceOf(final: FinalStateRecord | undefined, { deploy }: RoleSpec): ProcessFacts['presence'] {
  if (deploy) return 'left'
  return final?.why !== 'left' ? 'silent' : isCrash(final) ? 'crashed' : 'left'
}

function presenceOf(
  scene: Scene,
  process: Process,
  health: Health,
  isOutdated: boolean,
  terms: LookTerms,
): ProcessFacts['presence'] {
  const { store, moment } = scene
  const { placement, live } = process
  if (health.state === 'stopped' || placement?.job || (isOutdated && isUnmanaged(process))) return 'idle'
  if (placement?.host === '') return terms.awaitsHosts ? 'here' : 'idle'
  if (!hasQuorum(moment)) return 'here'
  const host = placement && readRecord(store, DEFAULT_NAMESPACE, 'host', placement.host)?.record
  if (host && host.state !== 'up' && (isOutdated || !live)) return 'silent'
  // By then it should have reconnected, or count as hung.
  const unknownMs = health.sinceMs > 0 ? moment.nowMs - Math.max(health.sinceMs, moment.ledSinceMs) : 0
  return health.state === 'unknown' && unknownMs > limits.sessionTtlMs + limits.hungAfterMs ? 'silent' : 'here'
}

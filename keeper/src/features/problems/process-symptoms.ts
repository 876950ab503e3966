/** Finds symptoms (observed faults) of processes and slots. A round reads only changed and unhealthy processes. */

import { limits } from '../../base/limits.js'
import type { Health, Moment } from '../../model/health.js'
import { readHealth } from '../../model/health.js'
import { jobFaultOf } from '../../model/job.js'
import { kindsByCause } from '../../model/problems/list.js'
import type { Process } from '../../model/process.js'
import { currentRun, instanceOf, keysCheckOf, processKinds, readProcess, roleOf } from '../../model/process.js'
import { readPaths, readRecord } from '../../model/read.js'
import { AGENT_ROLE, DEPLOYED_LABEL } from '../../model/records/deploy.js'
import { jobRunsSince } from '../../model/records/jobs.js'
import type { ProblemKind, ProblemRecord } from '../../model/records/problem.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import type { RoleSpec } from '../../model/role.js'
import { deployedPaths, readRole, readRoleNames, roleFileName, roleOfFile } from '../../model/role.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'
import type { ProblemSources, Symptom } from './types.js'

const namespace = DEFAULT_NAMESPACE

export const processWatches = [...processKinds, 'lastword', 'host', 'slot', 'config', 'paused'] as const

interface Ended {
  readonly identity?: ProcessIdentity
  readonly endedWallMs: number
}

interface MemoryKill {
  readonly symptom: Symptom
  readonly untilMs: number
}

export class ProcessSymptoms {
  readonly #store: StoreReader
  readonly #sources: Pick<ProblemSources, 'vacantSlots'>
  readonly #duePaths = new Set<string>()
  readonly #dueRoles: Set<string>
  readonly #dueSlots = new Set<string>()
  /** The processes that are not known to be healthy. Time alone can change their health. */
  readonly #notHealthy = new Map<string, Process>()
  /** By instance path: the host that the instance is placed on. */
  readonly #hosts = new Map<string, string>()
  /** Processes without an agent that fell silent, and when. */
  readonly #lost = new Map<string, number>()
  /** Ended sessions, by path. They are tracked here because a dead keeper writes no final state (`lastword`). */
  readonly #ended = new Map<string, Ended>()
  /** Processes whose agent tested the settings of a new role file, rejected them, and kept the old ones. */
  readonly #refusals = new Map<string, Symptom>()
  /** Jobs with a run in progress, or whose last run failed or was overdue. */
  readonly #jobs = new Map<string, Process>()
  /** Processes that were killed for their memory use. A slow leak may not show up as a crash loop. */
  readonly #memoryKills = new Map<string, MemoryKill>()
  readonly #vacant = new Map<string, readonly number[]>()
  #health = new Map<string, Health>()

  /** `lost`: the processes that an earlier leader found lost, and when. */
  constructor(store: StoreReader, sources: Pick<ProblemSources, 'vacantSlots'>, lost: ReadonlyMap<string, number>) {
    this.#store = store
    this.#sources = sources
    this.#dueRoles = new Set(readRoleNames(store))
    for (const [path, endedWallMs] of lost) this.#ended.set(path, { endedWallMs })
    for (const kind of ['instance', 'placement', 'lastword'] as const)
      for (const path of readPaths(store, namespace, kind)) this.#duePaths.add(path)
    for (const path of lost.keys()) this.#duePaths.add(path)
  }

  changed({ kind, path, kv, prevKv }: RecordChange): void {
    if (kind === 'config') {
      const role = roleOfFile(path)
      if (role !== undefined) this.#dueRoles.add(role)
    } else if (kind === 'host') {
      for (const [placed, host] of this.#hosts) if (host === path) this.#duePaths.add(placed)
    } else if (kind === 'paused') for (const role of readRoleNames(this.#store)) this.#dueSlots.add(role)
    else if (kind === 'slot') this.#dueSlots.add(roleOf(path))
    else if (path === roleOf(path)) this.#dueRoles.add(path)
    else this.#duePaths.add(path)
    // An `endedWallMs` of 0 means that the time of the end is not known.
    if (kind === 'instance' && !kv && prevKv && roleOf(path) !== AGENT_ROLE)
      this.#ended.set(path, { identity: decodeRecord('instance', prevKv.value).identity, endedWallMs: 0 })
  }

  /** Reads a bounded batch of the changed processes. Returns true if more are left. */
  readSome(moment: Moment): boolean {
    const store = this.#store
    for (const role of this.#dueRoles) {
      const known = (['instance', 'placement', 'lastword'] as const).flatMap((kind) =>
        readPaths(store, namespace, kind, role),
      )
      const notHealthy = [...this.#notHealthy.keys()].filter((path) => roleOf(path) === role)
      const wanted = deployedPaths(role, readRole(store, role).deploy?.count ?? 0)
      for (const path of [...known, ...notHealthy, ...wanted]) this.#duePaths.add(path)
      this.#dueSlots.add(role)
    }
    this.#dueRoles.clear()
    const roleAt = rolesOf(store)
    let reads = 0
    for (const path of this.#duePaths) {
      if (reads++ >= limits.problemReadsMax) return true
      this.#duePaths.delete(path)
      // Skip agents: their faults are reported as host problems.
      if (roleOf(path) !== AGENT_ROLE) this.#read(path, roleAt(path), moment)
    }
    return false
  }

  /** The health from the last call of `symptoms`; undefined for a healthy process. */
  healthOf(path: string): Health | undefined {
    return this.#health.get(path)
  }

  hasInstancesOn(host: string): boolean {
    return [...this.#hosts.values()].includes(host)
  }

  symptoms(moment: Moment): Symptom[] {
    const roleAt = rolesOf(this.#store)
    const symptoms: Symptom[] = []
    this.#health = new Map()
    for (const [path, process] of this.#notHealthy) {
      const health = readHealth(this.#store, process, moment, roleAt(path))
      if (health.state === 'healthy') this.#notHealthy.delete(path)
      else this.#health.set(path, health)
      symptoms.push(...symptomsOf(process, health, roleAt(path)))
    }
    for (const [process, sinceMs] of this.#lost) {
      const role = roleOf(process)
      if (moment.nowMs - sinceMs <= limits.problemLostMs)
        symptoms.push({ kind: 'lost', subject: role, role, process, reason: '', sinceMs })
      else {
        this.#lost.delete(process)
        this.#ended.delete(process)
      }
    }
    for (const [path, { symptom, untilMs }] of this.#memoryKills) {
      if (moment.nowMs <= untilMs) symptoms.push(symptom)
      else this.#memoryKills.delete(path)
    }
    return [...symptoms, ...this.#refusals.values(), ...this.#ofSlots(roleAt), ...this.#ofJobs(roleAt, moment)]
  }

  #ofJobs(roleAt: (path: string) => RoleSpec, { nowMs }: Moment): Symptom[] {
    if (this.#store.clusterVersion() < jobRunsSince) return []
    return [...this.#jobs].flatMap(([process, job]) => {
      const fault = jobFaultOf(job, roleAt(process).startMs, nowMs)
      if (!fault) return []
      const { kind, reason, sinceWallMs: sinceMs } = fault
      return { kind, subject: roleOf(process), role: roleOf(process), process, reason, sinceMs }
    })
  }

  #read(path: string, role: RoleSpec, moment: Moment): void {
    const process = readProcess(this.#store, path)
    const { live, placement, stopped } = process
    if (role.slots !== undefined) this.#dueSlots.add(roleOf(path))
    if (placement) this.#hosts.set(path, placement.host)
    else this.#hosts.delete(path)
    const isThere = live !== undefined || placement !== undefined || isWanted(path, role)
    if (isThere && readHealth(this.#store, process, moment, role).state !== 'healthy')
      this.#notHealthy.set(path, process)
    else this.#notHealthy.delete(path)
    if (placement?.job?.isDue || placement?.job?.fault) this.#jobs.set(path, process)
    else this.#jobs.delete(path)
    const refusal = refusalOf(process, role)
    if (refusal) this.#refusals.set(path, refusal)
    else this.#refusals.delete(path)
    const kill = memoryKillOf(process)
    if (kill) this.#memoryKills.set(path, kill)
    else this.#memoryKills.delete(path)
    const lostMs = isThere || stopped ? undefined : this.#lostSince(path, moment.nowMs)
    if (lostMs !== undefined) this.#lost.set(path, lostMs)
    else {
      this.#lost.delete(path)
      this.#ended.delete(path)
    }
  }

  /** When a process that no agent runs was lost; undefined if it left cleanly, was replaced, or has a known reason. */
  #lostSince(path: string, nowMs: number): number | undefined {
    const final = readRecord(this.#store, namespace, 'lastword', path)?.record
    const ended = this.#ended.get(path)
    // The stored final state may describe an earlier process of the instance, and not the one that has just ended.
    const lacksFinalState = ended?.identity
      ? ended.identity.incarnation !== final?.identity.incarnation
      : ended !== undefined && ended.endedWallMs > (final?.endedWallMs ?? 0)
    const last = lacksFinalState ? ended : final?.why === 'expired' && !final.reason ? final : undefined
    // A deployed instance without a placement was removed on purpose.
    if (!last || last.identity?.labels[DEPLOYED_LABEL] !== undefined) return undefined
    return last.endedWallMs || (this.#lost.get(path) ?? nowMs)
  }

  /** Returns the vacant slots, except while a process that can take one is starting or the whole role is stopped. */
  #ofSlots(roleAt: (path: string) => RoleSpec): Symptom[] {
    for (const role of this.#dueSlots) {
      const isStopped = readRecord(this.#store, namespace, 'stopped', role) !== undefined
      const vacant = isStopped ? [] : this.#sources.vacantSlots(role)
      if (vacant.length > 0) this.#vacant.set(role, vacant)
      else this.#vacant.delete(role)
    }
    this.#dueSlots.clear()
    if (this.#vacant.size === 0) return []
    const coming = new Map<string, number>()
    for (const [path, { state }] of this.#health) {
      const process = this.#notHealthy.get(path)
      // A process counts as coming if it starts for the first time on a host, and has not held a slot.
      if (state === 'starting' && process?.placement?.host && !process.life?.epoch && !process.run?.restarts)
        coming.set(roleOf(path), (coming.get(roleOf(path)) ?? 0) + 1)
    }
    return [...this.#vacant].flatMap(([role, vacant]) =>
      vacant.slice(coming.get(role) ?? 0).map((number): Symptom => {
        const facts = { wanted: roleAt(role).slots ?? 0 }
        return { kind: 'slot-vacant', subject: role, role, item: String(number), reason: '', facts }
      }),
    )
  }
}

/** Returns a cached look-up from a process path to the settings of its role. */
function rolesOf(store: StoreReader): (path: string) => RoleSpec {
  const roles = new Map<string, RoleSpec>()
  return (path) => {
    const spec = roles.get(roleOf(path)) ?? readRole(store, roleOf(path))
    roles.set(roleOf(path), spec)
    return spec
  }
}

/** Whether the path is one of the role's deployed instances, which are named `ROLE-0` to `ROLE-(count - 1)`. */
function isWanted(path: string, { deploy }: RoleSpec): boolean {
  const prefix = `${path.split('/')[1]}-`
  const number = instanceOf(path).startsWith(prefix) ? instanceOf(path).slice(prefix.length) : ''
  return /^(?:0|[1-9]\d*)$/.test(number) && Number(number) < (deploy?.count ?? 0)
}

function kindOf({ life, placement }: Process, { state, cause }: Health): ProblemKind | undefined {
  if (state === 'unhealthy') return (cause && kindsByCause[cause]) ?? 'unhealthy'
  if (state === 'unknown') return life?.away ? 'away' : 'unknown'
  // The role is below its count as soon as no host takes the instance.
  return state === 'starting' && placement?.host === '' ? 'not-running' : undefined
}

function symptomsOf(process: Process, health: Health, { deploy }: RoleSpec): Symptom[] {
  const kind = kindOf(process, health)
  if (!kind) return []
  const role = roleOf(process.path)
  // A probe fault is reported only after several failures, so the problem began earlier.
  const earlierMs = health.cause === 'probe' ? limits.probeFailuresMs : 0
  const sinceMs = kind === 'crashing' ? loopSince(process, health.sinceMs) : health.sinceMs - earlierMs
  const facts = kind === 'not-running' && { facts: { wanted: deploy?.count ?? 0 } }
  return [{ kind, subject: role, role, process: process.path, reason: health.reason, sinceMs, ...facts }]
}

function refusalOf(process: Process, { deploy }: RoleSpec): Symptom | undefined {
  const { path, placement, stopped } = process
  const reason = keysCheckOf(process).fault
  if (!reason || !placement || stopped) return undefined
  const [role, config] = [roleOf(path), { wanted: placement.revision, runs: 0, of: deploy?.count ?? 0 }]
  return { kind: 'rejected', subject: roleFileName(role), role, process: path, reason, facts: { config } }
}

/** Returns the symptom of a recent out-of-memory kill. It lasts until the new process clearly outlives the old. */
function memoryKillOf(process: Process): MemoryKill | undefined {
  const { path, placement, stopped } = process
  const run = currentRun(process)
  if (!run?.restarts || stopped || placement?.job) return undefined
  const [last, earlier] = [-1, -2].map((at) => {
    const exit = run.exits.slice(-run.restarts).at(at)
    return exit?.reason.startsWith('killed for its memory') ? exit : undefined
  })
  if (!last) return undefined
  const lastsMs = Math.min(1.5 * (last.ageMs ?? 0), earlier ? limits.suspectAgeMs : limits.crashLoopMs)
  const [role, sinceMs] = [roleOf(path), run.failingSinceWallMs ?? run.sinceWallMs]
  return {
    symptom: { kind: 'crashing', subject: role, role, process: path, reason: last.reason, sinceMs },
    untilMs: run.sinceWallMs + Math.max(limits.crashLoopRecoveredMs, lastsMs),
  }
}

/**
 * Is the successor of a hung or leaking process too young to prove recovery? A restart or a move clears the recorded
 * exits, and a process that hangs at once looks healthy until its session expires.
 */
export function isRecoveryUnproven(
  store: StoreReader,
  { kind, reason, sinceMs }: ProblemRecord,
  path: string,
  nowMs: number,
): boolean {
  const lifeSeconds = kind === 'crashing' && /^killed for its memory.*? after ([\d.]+) s/.exec(reason)?.[1]
  // After a memory kill, the successor must live 1.5 times as long as the killed process did.
  const probationMs =
    kind === 'blocked' ? limits.problemRestartedMs : Math.min(1_500 * Number(lifeSeconds || 0), limits.crashLoopMs)
  const run = probationMs > 0 ? readRecord(store, namespace, 'run', path)?.record : undefined
  return run?.state === 'running' && run.sinceWallMs > sinceMs && nowMs - run.sinceWallMs < probationMs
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

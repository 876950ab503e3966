/** Finds symptoms (observed faults) of processes and slots. A round reads only changed and unhealthy processes. */

import { limits } from '../../base/limits.js'
import { type Health, type Moment, OUTLIVED_FACTOR } from '../../model/health.js'
import { type Process, processKinds, readProcess, roleOf } from '../../model/process.js'
import { readPaths, readRecord } from '../../model/read.js'
import { AGENT_ROLE, DEPLOYED_LABEL } from '../../model/records/deploy.js'
import type { ProblemRecord } from '../../model/records/problem.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE, decodeRecord } from '../../model/records.js'
import { deployedPaths, isDeployed, readRole, readRoleNames, roleOfFile } from '../../model/role.js'
import { causeOf } from '../../model/sentences.js'
import type { Fault } from '../../model/status/fault.js'
import { StatusReader } from '../../model/status/read.js'
import type { LiveRow } from '../../model/status/row.js'
import { faultsOfRow, refusedFault } from '../../model/status/row-faults.js'
import type { ProcessStatus } from '../../model/status/status.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'
import type { ProblemSources, Symptom } from './types.js'

const namespace = DEFAULT_NAMESPACE

export const processWatches = [...processKinds, 'lastword', 'host', 'slot', 'config', 'paused', 'unlisted'] as const

interface Ended {
  readonly identity?: ProcessIdentity
  readonly endedWallMs: number
}

export class ProcessSymptoms {
  readonly #store: StoreReader
  readonly #sources: Pick<ProblemSources, 'vacantSlots'>
  readonly #duePaths = new Set<string>()
  readonly #dueRoles: Set<string>
  readonly #dueSlots = new Set<string>()
  /** The processes whose status can change with time alone. */
  readonly #watched = new Map<string, Process>()
  /** By instance path: the host that the instance is placed on. */
  readonly #hosts = new Map<string, string>()
  /** Processes without an agent that fell silent, and when. */
  readonly #lost = new Map<string, number>()
  /** Ended sessions, by path. They are tracked here because a dead keeper writes no final state (`lastword`). */
  readonly #ended = new Map<string, Ended>()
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
    else if (kind === 'unlisted')
      for (const { instance } of kv ? decodeRecord('unlisted', kv.value).omissions : [])
        this.#duePaths.add(`${roleOf(path)}/${instance}`)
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
      const watched = [...this.#watched.keys()].filter((path) => roleOf(path) === role)
      const wanted = deployedPaths(role, readRole(store, role).deploy?.count ?? 0)
      for (const path of [...known, ...watched, ...wanted]) this.#duePaths.add(path)
      this.#dueSlots.add(role)
    }
    this.#dueRoles.clear()
    const statuses = new StatusReader(store, moment)
    let reads = 0
    for (const path of this.#duePaths) {
      if (reads++ >= limits.problemReadsMax) return true
      this.#duePaths.delete(path)
      // Skip agents: their faults are reported as host problems.
      if (roleOf(path) !== AGENT_ROLE) this.#read(path, statuses, moment)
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

  /** `rows` are the processes for which a member reports a fault. */
  symptoms(moment: Moment, rows: readonly LiveRow[]): Symptom[] {
    const store = this.#store
    const statuses = new StatusReader(store, moment, rows)
    const symptoms: Symptom[] = []
    this.#health = new Map()
    for (const path of new Set([...this.#watched.keys(), ...rows.map((row) => row.path)])) {
      // The health of an agent is reported as a problem of its host.
      if (roleOf(path) === AGENT_ROLE) continue
      const process = this.#watched.get(path) ?? readProcess(store, path)
      const status = statuses.of(process)
      if (status.health.state !== 'healthy') this.#health.set(path, status.health)
      if (!changesWithTime(process, status)) this.#watched.delete(path)
      symptoms.push(...status.faults.map((fault) => symptomOf(path, fault)))
    }
    for (const row of rows)
      if (roleOf(row.path) === AGENT_ROLE)
        symptoms.push(
          ...faultsOfRow(row, moment.nowMs).map((fault) => symptomOf(row.path, { ...fault, count: row.count ?? 1 })),
        )
    for (const [path, sinceMs] of this.#lost) {
      if (moment.nowMs - sinceMs <= limits.problemLostMs) symptoms.push(symptomOf(path, this.#lossOf(path, sinceMs)))
      else {
        this.#lost.delete(path)
        this.#ended.delete(path)
      }
    }
    return [...symptoms, ...this.#ofSlots(statuses)]
  }

  /** A process that its keeper refused is reported as refused, and not as lost. */
  #lossOf(path: string, sinceMs: number): Fault {
    const final = readRecord(this.#store, namespace, 'lastword', path)?.record
    const isRefused = final?.refusal && final.endedWallMs === sinceMs
    return isRefused ? { ...refusedFault(final.refusal), sinceMs } : { kind: 'lost', reason: '', sinceMs }
  }

  #read(path: string, statuses: StatusReader, moment: Moment): void {
    const process = readProcess(this.#store, path)
    const { live, placement, stopped } = process
    const role = statuses.roleAt(path)
    if (role.slots !== undefined) this.#dueSlots.add(roleOf(path))
    if (placement) this.#hosts.set(path, placement.host)
    else this.#hosts.delete(path)
    const isThere = live !== undefined || placement !== undefined || isDeployed(path, role)
    if (isThere && changesWithTime(process, statuses.of(process))) this.#watched.set(path, process)
    else this.#watched.delete(path)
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
  #ofSlots(statuses: StatusReader): Symptom[] {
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
      const process = this.#watched.get(path)
      // A process counts as coming if it starts for the first time on a host, and has not held a slot.
      if (state === 'starting' && process?.placement?.host && !process.life?.epoch && !process.run?.restarts)
        coming.set(roleOf(path), (coming.get(roleOf(path)) ?? 0) + 1)
    }
    return [...this.#vacant].flatMap(([role, vacant]) =>
      vacant.slice(coming.get(role) ?? 0).map((number): Symptom => {
        const facts = { wanted: statuses.roleAt(role).slots ?? 0 }
        return { kind: 'slot-vacant', subject: role, role, item: String(number), reason: '', facts }
      }),
    )
  }
}

/** False for a process that stays fine until one of its records changes, or its keeper reports a fault. */
const changesWithTime = ({ live, placement }: Process, { health, faults, expected }: ProcessStatus): boolean =>
  health.state !== 'healthy' || faults.length > 0 || placement?.job?.isDue === true || (!live && expected.length > 0)

/**
 * Is the successor of a hung or leaking process too young to prove recovery? A restart or a move clears the recorded
 * exits, and a process that hangs at once looks healthy until its session expires.
 */
export function isRecoveryUnproven(store: StoreReader, record: ProblemRecord, path: string, nowMs: number): boolean {
  const { kind, sinceMs } = record
  const cause = causeOf(record)
  const killedAfterMs = kind === 'crashing' && cause.kind === 'memory-limit' ? (cause.ageMs ?? 0) : 0
  const probationMs =
    kind === 'blocked' ? limits.problemRestartedMs : Math.min(OUTLIVED_FACTOR * killedAfterMs, limits.crashLoopMs)
  const run = probationMs > 0 ? readRecord(store, namespace, 'run', path)?.record : undefined
  return run?.state === 'running' && run.sinceWallMs > sinceMs && nowMs - run.sinceWallMs < probationMs
}

/** Converts a fault of the process at `cluster/role/instance` to a symptom. */
export function symptomOf(process: string, { text: _text, weight: _weight, subject, ...fault }: Fault): Symptom {
  const role = roleOf(process)
  return { ...fault, subject: subject ?? role, role, process }
}

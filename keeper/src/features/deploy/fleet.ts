/** The scheduler's input: hosts, roles and instances, read from the store. Every member can read it. */

import type { Holder } from '@keeper/agent'
import { groupBy } from '../../base/lists.js'
import { getOrInsert } from '../../base/maps.js'
import { type Health, healthOf, type Moment } from '../../model/health.js'
import { principalsOfOldAgent } from '../../model/old-records.js'
import { problemPath } from '../../model/problems/list.js'
import type { Process } from '../../model/process.js'
import { currentRun, instanceOf, probeFaultOf, readProcess, roleOf } from '../../model/process.js'
import { isControlPaused, readPaths, readRecord, readRecords } from '../../model/read.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import type { LifeRecord, PausedRecord, StoppedRecord } from '../../model/records/control.js'
import { AGENT_ROLE, type HostRecord, type PlacementRecord } from '../../model/records/deploy.js'
import {
  type AbilityRecord,
  type PinRecord,
  type PreflightRecord,
  roleOfPreflight,
} from '../../model/records/placing.js'
import type { FinalStateRecord, InstanceRecord, ProcessIdentity } from '../../model/records/process.js'
import { decodeRecord, DEFAULT_NAMESPACE as namespace, type RecordKind, type RecordTypes } from '../../model/records.js'
import { deployedPaths, roleDefaults, roleFileName, roleOfFile } from '../../model/role.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'
import type { HostRights, HostRule } from '../access/types.js'
import { type DeployedRole, readDeployedRoles } from './roles.js'
import type { Deploying } from './types.js'

/** One instance of a deployed role. It exists with or without a running process. */
export interface DeployedInstance extends Process {
  /** The live session of the instance, if a process has joined under its path. */
  readonly holder?: Holder | undefined
  /** Set if an operator stopped the instance. */
  readonly stopped?: StoppedRecord | undefined
  /** Ties the instance to the host that has its data folder. */
  readonly pin?: PinRecord | undefined
  /** How the instance's last session ended. Set only while it has no session. */
  readonly ended?: FinalStateRecord | undefined
}

export type PlacedInstance = DeployedInstance & { readonly placement: PlacementRecord }

export const isPlaced = (instance: DeployedInstance): instance is PlacedInstance => instance.placement !== undefined

/** Whether the agent has reported that the current placement has no process and will start none. */
export const hasEnded = (instance: DeployedInstance): boolean =>
  ['stopped', 'done'].includes(currentRun(instance)?.state ?? '')

export interface LiveAgent extends ProcessIdentity {
  readonly principals?: readonly string[] | undefined
}

export interface Fleet extends Moment {
  readonly hosts: ReadonlyMap<string, HostRecord>
  /** What each host's agent supports and allows, by host. */
  readonly abilities?: ReadonlyMap<string, AbilityRecord>
  /** The preflight checks of programs that agents were asked for, by record path. */
  readonly preflights?: ReadonlyMap<string, PreflightRecord>
  readonly agents: ReadonlyMap<string, LiveAgent>
  /** The access file's limits on a host. Default: none. */
  rightsOf?(host: string): HostRights
  readonly roles: ReadonlyMap<string, DeployedRole>
  /** The config whose live value a process refuses, while it runs an older one. */
  refusedConfigOf?(path: string): string | undefined
  /** As `ConfigRecord.stopsRole`. */
  isRetired?(role: string): boolean
  /** By role: its wanted instances in order, then surplus instances that are still placed. */
  readonly instances: ReadonlyMap<string, readonly DeployedInstance[]>
  /** Set while so many hosts are silent that the scheduler replaces no processes. */
  readonly brake: PausedRecord | undefined
  /** True after `keeper control pause`. */
  readonly isPaused: boolean
  /** Set if a restore found other programs running than the snapshot wants. `keeper control resume` clears it. */
  readonly restore: PausedRecord | undefined
}

export const mayRun = (fleet: Pick<Fleet, 'rightsOf'>, host: string, role: string): boolean =>
  fleet.rightsOf?.(host).mayRun(role) ?? true

/** Whether the access file keeps the role off the host: `on` in the line of its agent does not cover the role. */
export const isBarred = (fleet: Pick<Fleet, 'rightsOf'>, host: string, role: string): boolean =>
  host !== '' && fleet.rightsOf?.(host).bars(role) === true

export const readAll = <Kind extends RecordKind>(store: StoreReader, kind: Kind): Map<string, RecordTypes[Kind]> =>
  new Map(readRecords(store, namespace, kind).map(({ path, record }) => [path, record]))

export const readHosts = (store: StoreReader): Map<string, HostRecord> => readAll(store, 'host')

export const readBrake = (store: StoreReader): PausedRecord | undefined =>
  readRecord(store, namespace, 'paused', 'brake')?.record

/** Reads the open problems, because the ledger is not in the store. */
function readRefusedConfig(store: StoreReader, path: string): string | undefined {
  return (['rejected', 'failed'] as const)
    .flatMap(
      (kind) =>
        readRecord(store, namespace, 'problem', problemPath({ kind, role: roleOf(path), subject: '' }))?.record ?? [],
    )
    .find(({ endedMs, processes, subject, config }) => {
      const runsOlder = config !== undefined && config.runs > 0 && config.runs !== config.wanted
      return !endedMs && runsOlder && processes.includes(path) && roleOfFile(subject) === undefined
    })?.subject
}

export const readFleet = ({ member, quorum, hostRule }: Deploying): Fleet =>
  new FleetCache(member.store, hostRule).read(quorum.moment())

/** Caches the fleet, and rereads only changed records. To reuse the cache, pass every record change to `changed`. */
export class FleetCache {
  readonly #store: StoreReader
  readonly #hostRule: HostRule
  readonly #instances = new Map<string, DeployedInstance>()
  readonly #instancesByRole = new Map<string, readonly DeployedInstance[]>()
  #roles: ReadonlyMap<string, DeployedRole> | undefined
  #placed: ReadonlyMap<string, readonly string[]> | undefined
  #hosts: Fleet['hosts'] | undefined
  #agents: Fleet['agents'] | undefined
  #abilities: Map<string, AbilityRecord> | undefined
  #preflights: Map<string, PreflightRecord> | undefined

  constructor(store: StoreReader, hostRule: HostRule) {
    this.#hostRule = hostRule
    this.#store = store
  }

  /** Invalidates the entries that a change affects. Returns the affected role, `all`, or undefined. */
  changed({ kind, path, kv, prevKv }: RecordChange): { readonly role: string } | 'all' | undefined {
    const role = roleOf(path)
    if (kind === 'trial') {
      if (kv) this.#preflights?.set(path, decodeRecord('trial', kv.value))
      else this.#preflights?.delete(path)
      return { role: roleOfPreflight(path) }
    }
    if (kind === 'host') this.#hosts = undefined
    else if (kind === 'ability' && kv) this.#abilities?.set(path, decodeRecord('ability', kv.value))
    else if (kind === 'ability') this.#abilities?.delete(path)
    else if (kind === 'instance' && role === AGENT_ROLE) this.#agents = undefined
    else if (kind === 'config' && roleOfFile(path) === undefined) return path === ACCESS_CONFIG ? 'all' : undefined
    else if (kind === 'config' || kind === 'rollout' || kind === 'secret' || (kind === 'stopped' && path === role)) {
      this.#roles = undefined
      this.#instances.clear()
      this.#instancesByRole.clear()
    } else if (kind !== 'paused') {
      // The record belongs to one instance. Only a created or deleted placement changes the list of placed instances.
      if (kind === 'placement' && !(kv && prevKv)) this.#placed = undefined
      else if (!this.#instances.has(path)) return undefined
      this.#instances.delete(path)
      this.#instancesByRole.delete(role)
      return { role }
    }
    return 'all'
  }

  read(moment: Moment): Fleet {
    const store = this.#store
    this.#roles ??= readDeployedRoles(store)
    this.#placed ??= groupBy(readPaths(store, namespace, 'placement'), roleOf)
    this.#hosts ??= readHosts(store)
    this.#abilities ??= readAll(store, 'ability')
    this.#preflights ??= readAll(store, 'trial')
    this.#agents ??= new Map(
      readRecords(store, namespace, 'instance', AGENT_ROLE).map(({ path, record }) => [
        instanceOf(path),
        { ...record.identity, principals: principalsOf(store, record) },
      ]),
    )
    const roles = new Set([...this.#roles.keys(), ...this.#placed.keys()])
    const [hosts, agents, rights] = [this.#hosts, this.#agents, new Map<string, HostRights>()]
    return {
      ...moment,
      rightsOf: (host) =>
        getOrInsert(rights, host, () => this.#hostRule(host, (agents.get(host) ?? hosts.get(host))?.principals)),
      hosts: this.#hosts,
      abilities: this.#abilities,
      preflights: this.#preflights,
      agents: this.#agents,
      roles: this.#roles,
      refusedConfigOf: (path) => readRefusedConfig(store, path),
      isRetired: (role) => readRecord(store, namespace, 'config', roleFileName(role))?.record.stopsRole === true,
      instances: new Map(Array.from(roles, (role) => [role, this.#instancesOf(role)])),
      brake: readBrake(store),
      isPaused: isControlPaused(store),
      restore: readRecord(store, namespace, 'paused', 'restore')?.record,
    }
  }

  #instancesOf(roleName: string): readonly DeployedInstance[] {
    const known = this.#instancesByRole.get(roleName)
    if (known) return known
    const role = this.#roles?.get(roleName)
    const paths = new Set([
      ...(role ? deployedPaths(roleName, role.count) : []),
      ...(this.#placed?.get(roleName) ?? []),
    ])
    const instances = Array.from(paths, (path) => this.#instances.get(path) ?? readInstance(this.#store, path, role))
    for (const instance of instances) this.#instances.set(instance.path, instance)
    this.#instancesByRole.set(roleName, instances)
    return instances
  }
}

const principalsOf = (
  store: StoreReader,
  { principals, session, identity }: InstanceRecord,
): readonly string[] | undefined =>
  principals ??
  principalsOfOldAgent(identity.instance, readRecord(store, namespace, 'session', session)?.record.principal)

export function readInstance(store: StoreReader, path: string, role: DeployedRole | undefined): DeployedInstance {
  const process = readProcess(store, path)
  const { live, life, stopped } = process
  return {
    ...process,
    holder: live && {
      session: live.session,
      machine: live.identity.host,
      pid: live.identity.pid,
      state: holderState(life, role?.hasSlots === true),
      ...slotOf(process, role),
      ...(stopsUnhealthy(process) && { stopsUnhealthy: true }),
    },
    // A stop by the agent only drains the current process. It is not an operator's stop.
    stopped: stopped?.byAgent ? undefined : stopped,
    pin: readRecord(store, namespace, 'pin', path)?.record,
    ended: live ? undefined : readRecord(store, namespace, 'lastword', path)?.record,
  }
}

const stopsUnhealthy = (process: Process): boolean =>
  process.life?.state === 'stopping' && process.life.slot !== undefined && probeFaultOf(process) !== undefined

/** The slot that the process holds, for an agent that has lost its own copy. */
function slotOf({ live, life }: Process, role: DeployedRole | undefined): Pick<Holder, 'slot'> {
  if (!live || life?.slot === undefined || life.state === 'standby') return {}
  const { incarnation } = live.identity
  return { slot: { number: life.slot, epoch: life.epoch ?? 0, of: role?.slots ?? 0, incarnation } }
}

/** `joined`: no lifecycle is reported. `ready`: active, or a standby whose start did not fail. `busy`: all else. */
function holderState(life: LifeRecord | undefined, hasSlots: boolean): Holder['state'] {
  if (!life || life.state === 'joined') return 'joined'
  const isStandby = life.state === 'standby' && hasSlots && life.reason === undefined
  return life.state === 'active' || isStandby ? 'ready' : 'busy'
}

/** The inputs of an instance's health, besides its own records. */
export type FleetHealthContext = Pick<Fleet, keyof Moment | 'hosts' | 'roles'>

export function healthIn(
  { nowMs, ledSinceMs, storeEpoch = 1, hosts, roles }: FleetHealthContext,
  instance: DeployedInstance,
): Health {
  const role = roles.get(roleOf(instance.path)) ?? { ...roleDefaults, slots: undefined }
  const host = hosts.get(instance.placement?.host ?? '')
  return healthOf(instance, { nowMs, ledSinceMs, storeEpoch, role, host, ended: instance.ended })
}

/** Is the instance serving? Every other instance counts against the restart budget. */
export const isUp = (instance: DeployedInstance, health: Health): boolean =>
  health.state === 'healthy' && currentRun(instance) !== undefined && !instance.placement?.leaving

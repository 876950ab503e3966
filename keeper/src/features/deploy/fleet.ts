/** All that the scheduler decides by, read from the store. Every member can read it. */

import type { Holder } from '@keeper/agent'
import { groupBy } from '../../base/lists.js'
import { type Health, healthOf, type Moment } from '../../model/health.js'
import type { Process } from '../../model/process.js'
import { currentRun, instanceOf, readProcess, roleOf } from '../../model/process.js'
import { isControlPaused, readPaths, readRecord, readRecords } from '../../model/read.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import type { LifeRecord, PausedRecord, StoppedRecord } from '../../model/records/control.js'
import { AGENT_ROLE, type HostRecord, type PlacementRecord } from '../../model/records/deploy.js'
import { type AbilityRecord, type PinRecord, roleOfTrial, type TrialRecord } from '../../model/records/placing.js'
import type { FinalStateRecord, InstanceRecord, ProcessIdentity } from '../../model/records/process.js'
import { decodeRecord, DEFAULT_NAMESPACE as namespace, type RecordKind, type RecordTypes } from '../../model/records.js'
import { deployedPaths, isProxied, roleDefaults, roleOfFile } from '../../model/role.js'
import type { RecordChange } from '../../runtime/record-watch.js'
import type { StoreReader } from '../../store/types.js'
import type { HostRights, HostRule } from '../access/types.js'
import { type Role, readDeployedRoles } from './roles.js'
import type { Deploying } from './types.js'

/** One instance name of a deployed role. */
export interface Name extends Process {
  readonly holder?: Holder | undefined
  /** By an operator. */
  readonly stopped?: StoppedRecord | undefined
  readonly pin?: PinRecord | undefined
  /** How its last session ended, while it has none. */
  readonly ended?: FinalStateRecord | undefined
}

export type Placed = Name & { readonly placement: PlacementRecord }

/** Has the agent reported that no process of the name's generation runs or will run? */
export const hasEnded = (name: Name): boolean => ['stopped', 'done'].includes(currentRun(name)?.state ?? '')

export interface LiveAgent extends ProcessIdentity {
  readonly principals?: readonly string[] | undefined
}

export interface Fleet extends Moment {
  readonly hosts: ReadonlyMap<string, HostRecord>
  /** By host. */
  readonly abilities?: ReadonlyMap<string, AbilityRecord>
  readonly trials?: ReadonlyMap<string, TrialRecord>
  /** The live agents, by host. */
  readonly agents: ReadonlyMap<string, LiveAgent>
  /** What the access file says of a host. Default: nothing. */
  rightsOf?(host: string): HostRights
  readonly roles: ReadonlyMap<string, Role>
  /** By role: the names that it shall have, in their order, then those that it still has. */
  readonly names: ReadonlyMap<string, readonly Name[]>
  readonly brake: PausedRecord | undefined
  /** By `keeper control pause`. */
  readonly isPaused: boolean
  /** Set from a restore that found other programs running, until `keeper control resume`. */
  readonly restore: PausedRecord | undefined
}

export const mayRun = (fleet: Pick<Fleet, 'rightsOf'>, host: string, role: string): boolean =>
  fleet.rightsOf?.(host).mayRun(role) ?? true

/** Does `on` of its agent's line keep the role off the host? */
export const isBarred = (fleet: Pick<Fleet, 'rightsOf'>, host: string, role: string): boolean =>
  host !== '' && fleet.rightsOf?.(host).bars(role) === true

export const readAll = <Kind extends RecordKind>(store: StoreReader, kind: Kind): Map<string, RecordTypes[Kind]> =>
  new Map(readRecords(store, namespace, kind).map(({ path, record }) => [path, record]))

export const readHosts = (store: StoreReader): Map<string, HostRecord> => readAll(store, 'host')

export const readBrake = (store: StoreReader): PausedRecord | undefined =>
  readRecord(store, namespace, 'paused', 'brake')?.record

export const readFleet = ({ member, quorum, hostRule }: Deploying): Fleet =>
  new FleetCache(member.store, hostRule).read(quorum.moment())

/** Reads again only what has changed. Without calls of `changed` it is good for one reading. */
export class FleetCache {
  readonly #store: StoreReader
  readonly #hostRule: HostRule
  readonly #names = new Map<string, Name>()
  readonly #namesByRole = new Map<string, readonly Name[]>()
  #roles: ReadonlyMap<string, Role> | undefined
  #placed: ReadonlyMap<string, readonly string[]> | undefined
  #hosts: Fleet['hosts'] | undefined
  #agents: Fleet['agents'] | undefined
  #abilities: Map<string, AbilityRecord> | undefined
  #trials: Map<string, TrialRecord> | undefined

  constructor(store: StoreReader, hostRule: HostRule) {
    this.#hostRule = hostRule
    this.#store = store
  }

  /** Forgets what a change outdates. Gives the role that it concerns, `all`, or nothing. */
  changed({ kind, path, kv, prevKv }: RecordChange): { readonly role: string } | 'all' | undefined {
    const role = roleOf(path)
    if (kind === 'trial') {
      if (kv) this.#trials?.set(path, decodeRecord('trial', kv.value))
      else this.#trials?.delete(path)
      return { role: roleOfTrial(path) }
    }
    if (kind === 'host') this.#hosts = undefined
    else if (kind === 'ability' && kv) this.#abilities?.set(path, decodeRecord('ability', kv.value))
    else if (kind === 'ability') this.#abilities?.delete(path)
    else if (kind === 'instance' && role === AGENT_ROLE) this.#agents = undefined
    else if (kind === 'config' && roleOfFile(path) === undefined) return path === ACCESS_CONFIG ? 'all' : undefined
    else if (kind === 'config' || kind === 'rollout' || (kind === 'stopped' && path === role)) {
      this.#roles = undefined
      this.#names.clear()
      this.#namesByRole.clear()
    } else if (kind !== 'paused') {
      if (kind === 'placement' && !(kv && prevKv)) this.#placed = undefined
      else if (!this.#names.has(path)) return undefined
      this.#names.delete(path)
      this.#namesByRole.delete(role)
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
    this.#trials ??= readAll(store, 'trial')
    this.#agents ??= new Map(
      readRecords(store, namespace, 'instance', AGENT_ROLE).map(({ path, record }) => [
        instanceOf(path),
        { ...record.identity, principals: record.principals ?? provenBefore(store, record) },
      ]),
    )
    const roles = new Set([...this.#roles.keys(), ...this.#placed.keys()])
    const [hosts, agents, rights] = [this.#hosts, this.#agents, new Map<string, HostRights>()]
    return {
      ...moment,
      rightsOf: (host) => {
        const known = rights.get(host) ?? this.#hostRule(host, (agents.get(host) ?? hosts.get(host))?.principals)
        rights.set(host, known)
        return known
      },
      hosts: this.#hosts,
      abilities: this.#abilities,
      trials: this.#trials,
      agents: this.#agents,
      roles: this.#roles,
      names: new Map(Array.from(roles, (role) => [role, this.#namesOf(role)])),
      brake: readBrake(store),
      isPaused: isControlPaused(store),
      restore: readRecord(store, namespace, 'paused', 'restore')?.record,
    }
  }

  #namesOf(roleName: string): readonly Name[] {
    const known = this.#namesByRole.get(roleName)
    if (known) return known
    const role = this.#roles?.get(roleName)
    const paths = new Set([
      ...(role ? deployedPaths(roleName, role.count) : []),
      ...(this.#placed?.get(roleName) ?? []),
    ])
    const names = Array.from(paths, (path) => this.#names.get(path) ?? readName(this.#store, path, role))
    for (const name of names) this.#names.set(name.path, name)
    this.#namesByRole.set(roleName, names)
    return names
  }
}

/** A session from before cluster version 10 has only the first name of a certificate. The host's name is another one of it. */
function provenBefore(store: StoreReader, { session, identity }: InstanceRecord): string[] | undefined {
  const principal = readRecord(store, namespace, 'session', session)?.record.principal
  if (principal === undefined) return undefined
  return [...new Set([principal, ...(principal.startsWith('cert:') ? [`cert:${identity.instance}`] : [])])]
}

export function readName(store: StoreReader, path: string, role: Role | undefined): Name {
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
    },
    stopped: stopped?.byAgent ? undefined : stopped,
    pin: readRecord(store, namespace, 'pin', path)?.record,
    ended: live ? undefined : readRecord(store, namespace, 'lastword', path)?.record,
  }
}

/** An agent that has no record of the slot of its program takes it up by this. */
function slotOf({ live, life, placement }: Process, role: Role | undefined): Pick<Holder, 'slot'> {
  if (!live || life?.slot === undefined || life.state === 'standby' || !isProxied(placement?.program)) return {}
  const { incarnation } = live.identity
  return { slot: { number: life.slot, epoch: life.epoch ?? 0, of: role?.slots ?? 0, incarnation } }
}

function holderState(life: LifeRecord | undefined, hasSlots: boolean): Holder['state'] {
  if (!life || life.state === 'joined') return 'joined'
  const standsBy = life.state === 'standby' && hasSlots && life.reason === undefined
  return life.state === 'active' || standsBy ? 'ready' : 'busy'
}

/** What the health of a name depends on, beside its own records. */
export type Surroundings = Pick<Fleet, keyof Moment | 'hosts' | 'roles'>

export function healthIn({ nowMs, ledSinceMs, storeEpoch = 1, hosts, roles }: Surroundings, name: Name): Health {
  const role = roles.get(roleOf(name.path)) ?? { ...roleDefaults, slots: undefined }
  const host = hosts.get(name.placement?.host ?? '')
  return healthOf(name, { nowMs, ledSinceMs, storeEpoch, role, host, ended: name.ended })
}

/** Does a process do the work of this name? Every other name counts against `away`. */
export const isUp = (name: Name, health: Health): boolean =>
  health.state === 'healthy' && currentRun(name) !== undefined && !name.placement?.leaving

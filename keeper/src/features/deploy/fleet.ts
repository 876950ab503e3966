/** All that the scheduler decides by, read from the store. Every member can read it. */

import type { Holder } from '@keeper/agent'
import { readRecord, readRecords } from '../../model/read.js'
import type { LifeRecord, PausedRecord, StoppedRecord } from '../../model/records/control.js'
import { AGENT_ROLE, type HostRecord, type PlacementRecord, type RunRecord } from '../../model/records/deploy.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import type { StoreReader } from '../../store/types.js'
import { pathsOf, type Role, readRoles, roleOf } from './roles.js'

/** One instance name of a deployed role. */
export interface Name {
  /** `cluster/role/instance` */
  readonly path: string
  readonly placement?: PlacementRecord | undefined
  readonly run?: RunRecord | undefined
  readonly holder?: Holder | undefined
  readonly life?: LifeRecord | undefined
  /** By an operator. */
  readonly stopped?: StoppedRecord | undefined
}

export interface Fleet {
  readonly nowMs: number
  readonly hosts: ReadonlyMap<string, HostRecord>
  /** The live agents, by host. */
  readonly agents: ReadonlyMap<string, ProcessIdentity>
  readonly roles: ReadonlyMap<string, Role>
  /** By role: the names that it shall have, in their order, then those that it still has. */
  readonly names: ReadonlyMap<string, readonly Name[]>
  readonly brake: PausedRecord | undefined
  /** By `keeper control pause`. */
  readonly isPaused: boolean
}

export const readHosts = (store: StoreReader): Map<string, HostRecord> =>
  new Map(readRecords(store, namespace, 'host').map(({ path, record }) => [path, record]))

export const readBrake = (store: StoreReader): PausedRecord | undefined =>
  readRecord(store, namespace, 'paused', 'brake')?.record

export function readFleet(store: StoreReader, nowMs: number): Fleet {
  const roles = readRoles(store)
  const placed = readRecords(store, namespace, 'placement').map(({ path }) => path)
  const names = new Map<string, Name[]>()
  for (const path of new Set([...[...roles.values()].flatMap(pathsOf), ...placed])) {
    const role = roleOf(path)
    if (!names.has(role)) names.set(role, [])
    names.get(role)?.push(readName(store, path, roles.get(role)))
  }
  const agents = readRecords(store, namespace, 'instance', AGENT_ROLE).map(({ record }) => record.identity)
  return {
    nowMs,
    hosts: readHosts(store),
    agents: new Map(agents.map((identity) => [identity.instance, identity])),
    roles,
    names,
    brake: readBrake(store),
    isPaused: readRecord(store, namespace, 'paused', 'control') !== undefined,
  }
}

export function readName(store: StoreReader, path: string, role: Role | undefined): Name {
  const instance = readRecord(store, namespace, 'instance', path)?.record
  const told = readRecord(store, namespace, 'life', path)?.record
  const life = told?.session === instance?.session ? told : undefined
  const stops = [path, roleOf(path)].map((target) => readRecord(store, namespace, 'stopped', target)?.record)
  return {
    path,
    placement: readRecord(store, namespace, 'placement', path)?.record,
    run: readRecord(store, namespace, 'run', path)?.record,
    holder: instance && {
      session: instance.session,
      machine: instance.identity.host,
      pid: instance.identity.pid,
      state: holderState(life, role?.hasSlots === true),
    },
    life,
    stopped: stops.find((stop) => stop && !stop.byAgent),
  }
}

function holderState(life: LifeRecord | undefined, hasSlots: boolean): Holder['state'] {
  if (!life || life.state === 'joined') return 'joined'
  const standsBy = life.state === 'standby' && hasSlots && life.reason === undefined
  return life.state === 'active' || standsBy ? 'ready' : 'busy'
}

/** The agent's report, unless it is about an earlier generation. */
export const currentRun = ({ placement, run }: Name): RunRecord | undefined =>
  run?.generation === placement?.generation ? run : undefined

/** A process that no agent started has the name. */
export const isUnmanaged = (name: Name): boolean => {
  const run = currentRun(name)
  return name.holder !== undefined && run?.state === 'placed' && run.reason !== ''
}

/** Does a process do the work of this name? Every other name counts against `away`. */
export function isUp(name: Name, hosts: Fleet['hosts']): boolean {
  const { placement, holder, life, stopped } = name
  if (!placement || placement.leaving || stopped || life?.away || holder?.state === 'busy') return false
  if (isUnmanaged(name)) return true
  const run = currentRun(name)
  return (
    run?.state === 'running' && (holder !== undefined || (!run.hasJoined && hosts.get(placement.host)?.state === 'up'))
  )
}

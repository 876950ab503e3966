/** The instances of a role for service discovery: its processes, and registrations through ZooKeeper's protocol. */

import type { StoreReader } from '../store/types.js'
import { type Moment, readHealth } from './health.js'
import { heldSlotOf, type LiveProcess, lifeStateOf, probeFaultOf } from './process.js'
import type { Advert, LifeStateName } from './records/control.js'
import { isFromSnapshot } from './restored.js'
import { type ListedProcess, readListed, readListedPaths } from './silent.js'

export interface Presence extends Advert {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
  readonly state: LifeStateName
  /** True if the instance is disconnected or unhealthy. Clients skip it, unless most of the role is `away` too. */
  readonly away: boolean
  /** Set if its session ended in silence. It is `away` too, and listed only while `listsUnknown` holds. */
  readonly unknown?: true
  /** Set if the keepers were just restored, and know the instance only from their snapshot. */
  readonly fromSnapshot?: true
  /** 1 plus the load in steps of 5 %; 0 if it reports none. */
  readonly load: number
  readonly slot: number
  /** 0: no slot. */
  readonly epoch: number
}

/** An instance that exists only as an ephemeral ZooKeeper node. It has no session, so no rollout waits for it. */
export interface Registration {
  readonly presence: Presence
  readonly node: string
  readonly host: string
  readonly sinceMs: number
}

/** The registrations that this member has applied. An address is `host:port` in lower case. */
export interface Registry {
  /** The roles that take registrations. */
  roles(): ReadonlySet<string>
  addresses(role: string): readonly string[]
  get(role: string, address: string): Registration | undefined
  /** True if the bridge lists the role's processes for ZooKeeper's clients. */
  exportsRole(role: string): boolean
  /** True while the tree has a child that the bridge wrote for a process of the role at this address. */
  isExported(role: string, address: string): boolean
  /** Grows with each change. */
  readonly version: number
  /** The listener runs during apply, without an address if all may have changed. Returns the unsubscribe function. */
  onChange(listener: (role: string, address?: string) => void): () => void
}

export const noRegistry: Registry = {
  roles: () => new Set(),
  addresses: () => [],
  get: () => undefined,
  exportsRole: () => false,
  isExported: () => false,
  version: 0,
  onChange: () => () => {},
}

export const REGISTERED_PREFIX = 'zk-'
export const registeredLabels = { via: 'zookeeper' } as const

/** `Host:80` and `http://host:80/path` give `host:80`; undefined for a text without host and port. */
export function plainAddress(text: string): string | undefined {
  const [, host, port] =
    /^(?:[a-z][\w+.-]*:\/\/)?(\[[\da-f:.]{2,45}\]|[\w.-]{1,240}):(\d{1,5})(?:$|[/?])/i.exec(text) ?? []
  return host && Number(port) > 0 && Number(port) <= 65_535 ? `${host.toLowerCase()}:${Number(port)}` : undefined
}

export const plainAddresses = ({ addresses }: Pick<Presence, 'addresses'>): string[] =>
  Object.values(addresses).flatMap((address) => plainAddress(address) ?? [])

/** The metadata and the weight alone, of a record or an instance. */
export const advertOf = ({ metadata, weight }: Advert = {}): Advert => ({
  ...(metadata && { metadata }),
  ...(weight !== undefined && { weight }),
})

export function presenceOf(store: StoreReader, process: ListedProcess, moment: () => Moment): Presence {
  const { live, life, run, unknown } = process
  const { instance: name, labels, addresses } = live.identity
  const { number: slot = 0, epoch = 0 } = heldSlotOf(process) ?? {}
  // A slot's holder is never marked unhealthy, because no other process serves its keys.
  // Without a quorum `readHealth` says unknown. `ledSinceMs: 0` bypasses that, so that a known fault still counts.
  const mayBeUnhealthy = epoch === 0 && (probeFaultOf(process) !== undefined || (run?.restarts ?? 0) > 0)
  const isUnhealthy = mayBeUnhealthy && readHealth(store, process, { ...moment(), ledSinceMs: 0 }).state === 'unhealthy'
  const away = life?.away === true || isUnhealthy
  const state = lifeStateOf(process)
  const marks = {
    ...(unknown && { unknown }),
    ...(isFromSnapshot(store, process.path) && { fromSnapshot: true as const }),
  }
  return { name, labels, addresses, state, away, ...marks, load: 0, slot, epoch, ...advertOf(life) }
}

/**
 * True if fewer than half of a role's active instances are connected. Every release of the SDKs then picks the others
 * too, so an unknown instance is listed exactly when it may be picked.
 */
export function listsUnknown(candidates: readonly Presence[]): boolean {
  const active = candidates.filter(({ state }) => state === 'active')
  return active.filter(({ away }) => !away).length * 2 < active.length
}

/** The candidates that callers get. */
export const listedOf = (candidates: Presence[]): Presence[] =>
  listsUnknown(candidates) ? candidates : candidates.filter(({ unknown }) => !unknown)

/**
 * True if the process hides a ZooKeeper registration of the same address. It must be connected, and either stopped by
 * a `stopped` record, or active, draining or stopping.
 */
const outranksRegistration = (process: LiveProcess): boolean =>
  !process.life?.away &&
  (process.stopped !== undefined || ['active', 'draining', 'stopping'].includes(lifeStateOf(process)))

export interface RosterProcess {
  readonly presence: Presence
  readonly startedMs: number
  readonly addresses: readonly string[]
  /** True if the process hides a registration of the same address. */
  readonly outranks: boolean
}

export interface RosterSources {
  readonly store: StoreReader
  readonly registry: Registry
  readonly moment: () => Moment
}

/** The discovery list of one role. If a process and a registration have the same address, it shows only one. */
export class Roster {
  readonly #sources: RosterSources
  readonly #role: string
  readonly #processes = new Map<string, RosterProcess>()
  readonly #byAddress = new Map<string, Set<RosterProcess>>()

  constructor(sources: RosterSources, role: string) {
    this.#sources = sources
    this.#role = role
    for (const path of readListedPaths(sources.store, role)) this.read(path.slice(role.length + 1))
  }

  get processes(): ReadonlyMap<string, RosterProcess> {
    return this.#processes
  }

  /** Reads a process again. Returns its old and new addresses. */
  read(name: string): string[] {
    const { store, moment } = this.#sources
    const before = this.#processes.get(name)
    if (before) this.#forget(before)
    const process = readListed(store, `${this.#role}/${name}`)
    if (!process) return [...(before?.addresses ?? [])]
    const { live } = process
    const entry = {
      presence: presenceOf(store, process, moment),
      startedMs: live.startedWallMs,
      addresses: plainAddresses(live.identity),
      outranks: outranksRegistration(process),
    }
    this.#processes.set(name, entry)
    for (const address of entry.addresses)
      this.#byAddress.set(address, (this.#byAddress.get(address) ?? new Set()).add(entry))
    return [...(before?.addresses ?? []), ...entry.addresses]
  }

  processesAt(address: string): RosterProcess[] {
    return [...(this.#byAddress.get(address) ?? [])]
  }

  /** The instances whose visibility depends on an address. */
  namesAt(address: string): string[] {
    return [REGISTERED_PREFIX + address, ...this.processesAt(address).map(({ presence }) => presence.name)]
  }

  /** Returns the discovery entry of an instance; undefined if it is not listed. */
  shown(name: string): Presence | undefined {
    const process = this.#processes.get(name)
    if (process)
      // A registration that no process outranks hides the processes at its address.
      return process.addresses.some((address) => this.#registrationAt(address)) ? undefined : process.presence
    if (!name.startsWith(REGISTERED_PREFIX)) return undefined
    return this.#registrationAt(name.slice(REGISTERED_PREFIX.length))?.presence
  }

  /** The registrations that are listed. */
  registrations(): Registration[] {
    return this.#sources.registry.addresses(this.#role).flatMap((address) => this.#registrationAt(address) ?? [])
  }

  /** All that may be listed, with every unknown instance. */
  list(): Presence[] {
    const own = [...this.#processes.keys()].flatMap((name) => this.shown(name) ?? [])
    return [...own, ...this.registrations().map(({ presence }) => presence)]
  }

  #registrationAt(address: string): Registration | undefined {
    const found = this.#sources.registry.get(this.#role, address)
    return found && !this.processesAt(address).some(({ outranks }) => outranks) ? found : undefined
  }

  #forget(process: RosterProcess): void {
    this.#processes.delete(process.presence.name)
    for (const address of process.addresses) {
      const all = this.#byAddress.get(address)
      if (all?.delete(process) && all.size === 0) this.#byAddress.delete(address)
    }
  }
}

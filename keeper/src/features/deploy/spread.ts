import type { ProcessCause } from '@keeper/agent'
import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { getOrInsert } from '../../base/maps.js'
import { type HostRecord, NOT_ADMITTED } from '../../model/records/deploy.js'
import type { HostChecks } from './checks.js'
import { type DeployedInstance, type Fleet, mayRun } from './fleet.js'
import { type DeployedRole, fits, labelOf, type Release } from './roles.js'

// A *preflight* is an agent's check of a program: its user, ports, artefact and command.

/** The load that the instances of all roles put on a host. */
export interface Load {
  readonly processes: number
  /** The sum of their `limits.memory`. */
  readonly memoryBytes: number
}

function addLoad(loads: Map<string, Load>, host: string, { program }: Pick<Release, 'program'>): void {
  const { processes = 0, memoryBytes = 0 } = loads.get(host) ?? {}
  loads.set(host, { processes: processes + 1, memoryBytes: memoryBytes + (program.limits?.memory ?? 0) })
}

export function loadsOf({ instances }: Fleet): Map<string, Load> {
  const loads = new Map<string, Load>()
  for (const instance of [...instances.values()].flat())
    if (instance.placement) addLoad(loads, hostOf(instance), instance.placement)
  return loads
}

export interface Search {
  readonly instance: DeployedInstance
  readonly release: Release
  /** Restricts the search to the hosts for which it returns true. By default all candidates are searched. */
  readonly among?: (host: string) => boolean
  /** True if the instance has no running process and no data, so a failed start is harmless. */
  readonly mayFail?: boolean
  /** If true, no preflight is requested: a host qualifies unless a fault is already known. */
  readonly skipsPreflight?: boolean
}

/** A host, or why there is none. `isPending` is true if a later round may find one, such as after a preflight. */
export type HostChoice =
  | { readonly host: string }
  | { readonly host: ''; readonly why: string; readonly cause?: ProcessCause; readonly isPending?: true }

/** Chooses hosts for one role. It spreads by the labels of `place.apart`, then prefers the emptiest host. */
export class HostChooser {
  /** The hosts that are up, have the role's host labels, and may run the role. */
  readonly candidates: readonly (readonly [string, HostRecord])[]
  readonly #fleet: Fleet
  readonly #role: DeployedRole
  readonly #loads: Map<string, Load>
  readonly #checks: HostChecks
  /** For each label of `place.apart`: the number of the role's instances on hosts with each value of the label. */
  readonly #counts: readonly { readonly label: string; readonly byValue: Map<string | undefined, number> }[]
  /** Caches `lessCrowdedThan` until a count changes. Hosts that differ only in their name share an entry. */
  readonly #lessCrowded = new Map<string, ReadonlySet<string>>()
  /** True if the access file excludes a host that would otherwise be a candidate. */
  readonly #isAnyBarred: boolean
  /** The number of searches in this round that compared several hosts. */
  #searches = 0
  /** Why the last search found no host; empty if it found one. */
  #lastWhy = ''

  /** All roles of a plan share `loads`. `choose` adds each instance that it places to that map. */
  constructor(fleet: Fleet, role: DeployedRole, loads: Map<string, Load>, checks: HostChecks) {
    this.#fleet = fleet
    this.#role = role
    this.#loads = loads
    this.#checks = checks
    this.#counts = role.apart.map((label) => ({ label, byValue: new Map() }))
    const fitting = [...fleet.hosts].filter(([name, host]) => host.state === 'up' && fits(role, name, host))
    this.candidates = fitting.filter(([name]) => mayRun(fleet, name, role.name))
    this.#isAnyBarred = fitting.length > this.candidates.length
    for (const instance of fleet.instances.get(role.name) ?? []) this.#addToCounts(hostOf(instance), 1)
  }

  /** Why there are no candidates. */
  get whyNoCandidates(): string {
    if (this.#isAnyBarred) return NOT_ADMITTED
    const wanted = Object.entries(this.#role.hosts).map((pair) => pair.join('='))
    if (this.#fleet.hosts.size === 0) return 'no agent has joined: start `keeper agent` on a host'
    return `no host${wanted.length > 0 ? ` with ${wanted.join(',')}` : ''} is up and takes processes: keeper host list`
  }

  /** The candidates on which a process of the host `from` would be further apart from the others of its role. */
  lessCrowdedThan(from: string): ReadonlySet<string> {
    const record = this.#fleet.hosts.get(from)
    if (!record) return new Set()
    const own = this.#crowdingOf(from, record, from)
    const key = JSON.stringify([own, this.#role.apart.map((label) => record.labels[label])])
    const isBetter = ([host, other]: readonly [string, HostRecord]): boolean =>
      compareCosts(this.#crowdingOf(host, other, from), own) < 0
    return getOrInsert(this.#lessCrowded, key, () => new Set(this.candidates.filter(isBetter).map(([host]) => host)))
  }

  /** True if the host has the memory for the release, and no fault that is known without a preflight. */
  mayTake(host: string, { instance, release }: Search): boolean {
    const isTooSmall = (release.program.limits?.memory ?? 0) > this.#memoryOf(host)
    return !isTooSmall && this.#checks.knownFault(host, instance, release.program) === undefined
  }

  /** True if this round may search no more. Each search scans every host, and must not block the leader. */
  get isExhausted(): boolean {
    return this.#searches >= limits.placementsPerTxn
  }

  /** The answer to a search that must wait for a later round. */
  get postponed(): HostChoice {
    return { host: '', why: this.#lastWhy || 'waits for the names before it', isPending: true }
  }

  /** Chooses a host and adds the instance to its load. It prefers the machine where the instance already runs. */
  choose(search: Search): HostChoice {
    const { instance, among = () => true } = search
    const hosts = this.candidates.filter(([host]) => among(host))
    if (this.candidates.length === 0)
      return { host: '', why: this.whyNoCandidates, ...(this.#isAnyBarred && { cause: { kind: 'not-admitted' } }) }
    if (hosts.length === 0) return { host: '', why: 'no other host takes it: keeper host list' }
    if (hosts.length > 1 && this.isExhausted) return this.postponed
    if (hosts.length > 1) this.#searches++
    this.#addToCounts(hostOf(instance), -1)
    const { host, ...rest } = this.#firstAbleHost(search, this.#rankHosts(search, hosts))
    this.#addToCounts(host || hostOf(instance), 1)
    this.#lastWhy = host === '' ? (rest.why ?? '') : ''
    if (host === '') return { host, why: this.#lastWhy }
    addLoad(this.#loads, host, search.release)
    this.#checks.take(host, instance.path, search.release.program)
    // The load and ports are reserved even while the host's preflight is pending.
    return rest.why === undefined ? { host } : { host: '', why: rest.why, isPending: true }
  }

  /**
   * Finds the first of `hosts` that can run the instance. Returns `{host}` on success, `{host, why}` while that host's
   * preflight is pending, or `{host: '', why}` if no host can run it.
   */
  #firstAbleHost(
    { instance, release, mayFail, skipsPreflight }: Search,
    hosts: readonly string[],
  ): { host: string; why?: string } {
    const { nowMs } = this.#fleet
    const { program } = release
    const faults: [host: string, why: string][] = []
    let withoutCommand: string | undefined
    for (const host of hosts) {
      const known = this.#checks.knownFault(host, instance, release.program)
      // With only one host and nothing to lose, skip the preflight: the real start shows the same faults.
      if (!known && (skipsPreflight || (mayFail && hosts.length === 1))) return { host }
      const fitness = known ? ({ state: 'unable', why: known } as const) : this.#checks.fitness(host, instance, release)
      if (fitness.state === 'able') return { host }
      if (fitness.state === 'pending')
        return mayFail && nowMs - fitness.askedWallMs > limits.preflightTimeoutMs
          ? { host }
          : { host, why: `waits for ${host} to ${program.artefact ? 'fetch and ' : ''}check its program` }
      if ('isCommand' in fitness) withoutCommand ??= host
      faults.push([host, fitness.why])
    }
    // A command that no host has is the program's fault. Place it, so that rollouts and `--wait` see `failed`.
    if (mayFail && withoutCommand) return { host: withoutCommand }
    const reasons = Array.from(
      groupBy(faults, ([, why]) => why),
      ([why, all]) => `${briefList(all.map(([host]) => host))}: ${why}`,
    )
    return { host: '', why: `no host can run it: ${reasons.slice(0, limits.hostFaultsShownMax).join('; ')}` }
  }

  #memoryOf(host: string): number {
    return this.#fleet.abilities?.get(host)?.memoryBytes || Number.POSITIVE_INFINITY
  }

  /** For each label of `place.apart`: how many of the role's instances share it with a host, not counting one on `without`. */
  #crowdingOf(host: string, record: HostRecord, without = ''): number[] {
    const left = this.#fleet.hosts.get(without)
    return this.#counts.map(({ label, byValue }) => {
      const value = labelOf(host, record, label)
      return (byValue.get(value) ?? 0) - Number(left !== undefined && labelOf(without, left, label) === value)
    })
  }

  /**
   * Sorts hosts, best first, by the entries of `costs` in order. Memory affects the order but excludes no host, because
   * few programs use their whole limit.
   */
  #rankHosts({ instance, release }: Search, hosts: HostChooser['candidates']): string[] {
    const wantedBytes = release.program.limits?.memory ?? 0
    // An instance without a host may already have a live process. Its machine is then preferred.
    const machine = instance.placement?.host ? undefined : instance.holder?.machine
    return hosts
      .map(([host, record]) => {
        const { processes = 0, memoryBytes = 0 } = this.#loads.get(host) ?? {}
        const hostMemoryBytes = this.#memoryOf(host)
        const crowding = this.#crowdingOf(host, record)
        const overbooking = Math.max(1, (memoryBytes + wantedBytes) / hostMemoryBytes)
        const isTooSmall = wantedBytes > hostMemoryBytes
        const costs = [Number(record.machine !== machine), Number(isTooSmall), ...crowding, overbooking, processes]
        return { host, costs }
      })
      .sort((a, b) => compareCosts(a.costs, b.costs))
      .map(({ host }) => host)
  }

  /** Adds `by` to the role's instance count for each `place.apart` label value of the named host. */
  #addToCounts(name: string, by: number): void {
    const host = this.#fleet.hosts.get(name)
    if (!host) return
    this.#lessCrowded.clear()
    for (const { label, byValue } of this.#counts) {
      const value = labelOf(name, host, label)
      byValue.set(value, (byValue.get(value) ?? 0) + by)
    }
  }
}

/** Returns the host that an instance counts against: the target of its move, or else its current host. */
const hostOf = ({ placement }: DeployedInstance): string => placement?.movesTo ?? placement?.host ?? ''

function compareCosts(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((cost, index) => cost !== b[index])
  return (a[at] ?? 0) - (b[at] ?? 0)
}

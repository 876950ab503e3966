/** Computes the child nodes that publish a role's processes, for a `role` line in the bridge file. */

import { isDeepStrictEqual } from 'node:util'
import { choosable } from '@keeper/sdk'
import { isAnyAddress, parseHostPort } from '../../../base/address.js'
import { encodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import type { RoleLine } from '../../../model/bridge.js'
import { type Presence, plainAddress, Roster, type RosterProcess, type RosterSources } from '../../../model/presence.js'
import type { Acl, BridgePut, TreeEdit, TreeReader } from '../../../store/tree/types.js'
import type { BridgedChild, Children } from './children.js'
import { childFormats, DEFAULT_ADDRESS } from './formats.js'
import { aclFor, blockerAt, isClosedAt, isWritten } from './nodes.js'

export class RoleNodes {
  readonly line: RoleLine
  readonly #roster: Roster
  readonly #staleInstances = new Set<string>()
  /** The addresses whose child may be out of date. */
  readonly #staleAddresses = new Set<string>()
  /** Addresses to plan again at the next recheck, each with any fault. The edit may have failed, or be blocked. */
  readonly #unsettled = new Map<string, string | undefined>()
  /** The active processes that are disconnected, unhealthy or unknown, or have the weight 0. */
  readonly #excluded = new Set<string>()
  /** The active processes without a usable address. */
  readonly #unreachable = new Set<string>()
  /** The excluded processes that discovery returns nevertheless, as when most of the role is disconnected. */
  #pickedAnyway = new Set<string>()
  #acl: Acl | undefined

  constructor(sources: RosterSources, line: RoleLine) {
    this.line = line
    this.#roster = new Roster(sources, line.role)
    for (const name of this.#roster.processes.keys()) this.#classify(name)
  }

  /** Marks an instance to be read again. Without an argument it marks all. */
  processChanged(name?: string): void {
    for (const one of name === undefined ? this.#roster.processes.keys() : [name]) this.#staleInstances.add(one)
  }

  childChanged(address: string): void {
    this.#staleAddresses.add(address)
  }

  /** Rechecks state that changes without an event: after a crash loop a process becomes healthy by time alone. */
  recheck(): void {
    for (const name of this.#excluded) this.#staleInstances.add(name)
    for (const address of this.#unsettled.keys()) this.#staleAddresses.add(address)
  }

  faults(): string[] {
    const key = this.line.address ?? DEFAULT_ADDRESS
    const advice = `has no host:port that others can reach: join with \`addresses: { ${key}: … }\`, or set the line's \`address\``
    const unreachable = Array.from(this.#unreachable, (name) => `${this.line.role}/${name} ${advice}`)
    return [...new Set([...this.#unsettled.values()].flatMap((fault) => fault ?? [])), ...unreachable]
  }

  /** Returns the next batch of edits. `hasMore` is true if another round is needed. */
  plan(tree: TreeReader, children: Children): { edits: TreeEdit[]; hasMore: boolean } {
    // A placeholder path: the ACL and the check for a closed subtree need some child's path.
    const anyChild = `${this.line.to}/-`
    const acl = aclFor(tree, anyChild, this.line.readers)
    if (!isDeepStrictEqual(acl, this.#acl)) {
      this.#acl = acl
      this.#mark(this.#roster.processes.keys())
      for (const address of children.addresses()) this.#staleAddresses.add(address)
    }
    this.#readProcesses()
    if (this.#staleAddresses.size === 0 || isClosedAt(tree, anyChild)) return { edits: [], hasMore: false }
    const edits = [...this.#staleAddresses].slice(0, limits.zkStepNodes).flatMap((address) => {
      this.#staleAddresses.delete(address)
      return this.#planAddress(tree, address, children.at(address), acl)
    })
    return { edits, hasMore: this.#staleAddresses.size > 0 }
  }

  #readProcesses(): void {
    if (this.#staleInstances.size + this.#staleAddresses.size === 0) return
    for (const name of this.#staleInstances) {
      for (const address of this.#roster.read(name)) this.#staleAddresses.add(address)
      this.#classify(name)
    }
    this.#staleInstances.clear()
    const listed = this.#excluded.size > 0 ? this.#roster.list() : []
    const known = listed.map(({ slot: number, epoch, away, ...one }) => ({
      instance: { ...one, role: this.line.role, ...(epoch > 0 && { slot: { number, epoch } }) },
      away,
    }))
    // `choosable` is the rule of service discovery, so ZooKeeper's clients find the same processes as SDK clients.
    const picked = new Set(choosable(known).flatMap(({ name }) => (this.#excluded.has(name) ? [name] : [])))
    this.#mark([...this.#excluded].filter((name) => picked.has(name) !== this.#pickedAnyway.has(name)))
    this.#pickedAnyway = picked
  }

  #mark(names: Iterable<string>): void {
    for (const name of names)
      for (const address of this.#roster.processes.get(name)?.addresses ?? []) this.#staleAddresses.add(address)
  }

  #classify(name: string): void {
    const presence = this.#roster.processes.get(name)?.presence
    this.#excluded.delete(name)
    this.#unreachable.delete(name)
    if (presence?.state !== 'active') return
    if (presence.away || presence.weight === 0) this.#excluded.add(name)
    if (this.#addressOf(presence) === undefined) this.#unreachable.add(name)
  }

  #addressOf({ addresses }: Presence): string | undefined {
    const { address: name } = this.line
    const text = name === undefined ? (addresses[DEFAULT_ADDRESS] ?? Object.values(addresses)[0]) : addresses[name]
    const address = plainAddress(text ?? '')
    return address === undefined || isAnyAddress(parseHostPort(address).host) ? undefined : address
  }

  /** Returns the newest process at the address that service discovery may return. */
  #pickedAt(address: string): RosterProcess | undefined {
    const isPicked = ({ presence }: RosterProcess): boolean =>
      presence.state === 'active' &&
      (!this.#excluded.has(presence.name) || this.#pickedAnyway.has(presence.name)) &&
      this.#addressOf(presence) === address
    return this.#roster
      .processesAt(address)
      .filter(isPicked)
      .sort((a, b) => b.startedMs - a.startedMs || (a.presence.name < b.presence.name ? -1 : 1))[0]
  }

  #planAddress(tree: TreeReader, address: string, present: readonly BridgedChild[], acl: Acl): TreeEdit[] {
    const own = present.filter(({ owner }) => owner === 'bridge').map(({ path }) => path)
    // Write no child if a client has already registered the address.
    const process = own.length === present.length ? this.#pickedAt(address) : undefined
    const put = process && this.#putOf(address, process, own, acl)
    const isDue = put && !isWritten(tree, put)
    const fault = isDue ? blockerAt(tree, put.path) : undefined
    // Delete each of the bridge's children for this address, except the one that should exist.
    const edits: TreeEdit[] = own.filter((path) => path !== put?.path).map((path) => ({ kind: 'bridgeDelete', path }))
    if (isDue && !fault) edits.push(put)
    if (fault || edits.length > 0) this.#unsettled.set(address, fault)
    else this.#unsettled.delete(address)
    return edits
  }

  #putOf(address: string, process: RosterProcess, own: readonly string[], acl: Acl): BridgePut {
    const { print, sequential } = childFormats[this.line.format]
    const { name, data } = print(address, process, this.line)
    // A sequential child that already exists keeps its numbered path.
    const numbered = sequential ? own[0] : undefined
    const path = numbered ?? `${this.line.to}/${name}`
    return {
      kind: 'bridgePut',
      path,
      data: encodeText(data),
      acl,
      ephemeral: true,
      sequential: sequential && !numbered,
    }
  }
}

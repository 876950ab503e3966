/**
 * Tracks the lines of the bridge file on every member, and the child nodes at their paths. Each line maps a config or
 * role to a ZooKeeper path. A `from` line turns the children of a path into instances of a role.
 */

import { isDeepStrictEqual } from 'node:util'
import { parseHostPort } from '../../../base/address.js'
import { Listeners } from '../../../base/listeners.js'
import { groupBy } from '../../../base/lists.js'
import type { BridgeFault, BridgeLine, FromLine } from '../../../model/bridge.js'
import { BRIDGE_CONFIG, isConfigLine, isFromLine, isRoleLine, pathOfLine, readLines } from '../../../model/bridge.js'
import {
  advertOf,
  REGISTERED_PREFIX,
  type Registration,
  type Registry,
  registeredLabels,
} from '../../../model/presence.js'
import type { Controller, Reconciler } from '../../../runtime/controller.js'
import { parentOf } from '../../../store/tree/tree.js'
import { EventType } from '../../../store/tree/types.js'
import type { StoreReader } from '../../../store/types.js'
import { Children } from './children.js'
import { DEFAULT_ADDRESS } from './formats.js'

export class BridgeRegistry implements Controller, Registry {
  readonly name = 'zookeeper registrations'
  readonly runsOn = 'every-member'
  readonly watches = ['config'] as const
  /** Rises whenever the lines or the children may have changed. */
  version = 0
  /** A line stays the same object while the file has it unchanged. */
  lines: readonly BridgeLine[] = []
  readonly #store: StoreReader
  readonly #listeners = new Listeners<[role: string, address?: string]>()
  #paths = new Map<string, { readonly role: string; readonly children: Children }>()
  #fromLines: ReadonlyMap<string, readonly FromLine[]> = new Map()

  constructor(store: StoreReader) {
    this.#store = store
  }

  /** Updates the registry during apply, so that a linearizable read sees each acknowledged registration. */
  open(): Reconciler {
    this.#paths.clear()
    this.#readFile()
    // Both handlers update the registry at once, and return false because nothing is left to reconcile.
    return {
      changed: ({ path }) => {
        if (path === BRIDGE_CONFIG) this.#readFile()
        return false
      },
      treeChanged: (event) => {
        if (this.#paths.size > 0 && 'path' in event && event.type !== EventType.childrenChanged) this.#read(event.path)
        return false
      },
    }
  }

  childrenOf(path: string): Children | undefined {
    return this.#paths.get(path)?.children
  }

  roles(): ReadonlySet<string> {
    return new Set(this.#fromLines.keys())
  }

  addresses(role: string): string[] {
    return [
      ...new Set(this.#fromLines.get(role)?.flatMap(({ from }) => this.childrenOf(from)?.addresses() ?? [])),
    ].sort()
  }

  get(role: string, address: string): Registration | undefined {
    for (const line of this.#fromLines.get(role) ?? []) {
      const child = this.childrenOf(line.from)
        ?.at(address)
        .find(({ owner, isDisabled }) => owner === 'session' && !isDisabled)
      if (!child) continue
      const main = { [line.address ?? DEFAULT_ADDRESS]: address }
      // The main address comes first, and no other replaces it.
      const addresses = { ...main, ...child.others, ...main }
      const identity = { name: REGISTERED_PREFIX + address, labels: registeredLabels, addresses, ...advertOf(child) }
      const presence = { ...identity, state: 'active', away: false, load: 0, slot: 0, epoch: 0 } as const
      return { presence, node: child.path, host: parseHostPort(address).host, sinceMs: child.sinceMs }
    }
    return undefined
  }

  exportsRole(role: string): boolean {
    return this.lines.some((line) => isRoleLine(line) && line.role === role)
  }

  isExported(role: string, address: string): boolean {
    const children = this.lines.flatMap((line) =>
      isRoleLine(line) && line.role === role ? (this.childrenOf(line.to)?.at(address) ?? []) : [],
    )
    return children.some(({ owner }) => owner === 'bridge')
  }

  onChange(listener: (role: string, address?: string) => void): () => void {
    return this.#listeners.add(listener)
  }

  faults(): BridgeFault[] {
    return this.lines
      .filter(isFromLine)
      .flatMap(({ from: path }) =>
        Array.from(this.childrenOf(path)?.faults.values() ?? [], (reason) => ({ path, reason })),
      )
  }

  #readFile(): void {
    const [paths, fromLines] = [this.#paths, this.#fromLines]
    const known = new Map(this.lines.map((line) => [JSON.stringify(line), line]))
    this.lines = readLines(this.#store).map((line) => known.get(JSON.stringify(line)) ?? line)
    this.#fromLines = groupBy(this.lines.filter(isFromLine), ({ role }) => role)
    this.#paths = new Map()
    const roles = [...fromLines.keys(), ...this.#fromLines.keys()]
    const changed = new Set(roles.filter((role) => !isDeepStrictEqual(fromLines.get(role), this.#fromLines.get(role))))
    for (const line of this.lines) {
      const path = pathOfLine(line)
      if (isConfigLine(line) || this.#paths.has(path)) continue
      const kept = paths.get(path)?.children
      const isSame = kept?.format === line.format && kept.addressName === line.address
      const children = isSame ? kept : new Children(this.#store.tree, path, line)
      if (children !== kept) changed.add(line.role)
      this.#paths.set(path, { role: line.role, children })
    }
    this.version++
    for (const role of changed) this.#listeners.call(role)
  }

  #read(path: string): void {
    const parent = this.#paths.get(parentOf(path))
    if (!parent) return
    this.version++
    for (const address of parent.children.read(this.#store.tree, path)) this.#listeners.call(parent.role, address)
  }
}

/**
 * Indexes the child nodes of one ZooKeeper path by the address that each registers. The bridge mirrors such children
 * to a role (a `from` line in the bridge file), or a role to such children.
 */

import { limits } from '../../../base/limits.js'
import type { InstanceFormat } from '../../../model/bridge.js'
import type { TreeReader } from '../../../store/tree/types.js'
import { childFormats, type ParsedChild, parseChild } from './formats.js'

/** The index key for children that the bridge wrote in another format. */
const NO_ADDRESS = ''

export interface Child extends ParsedChild {
  readonly path: string
  /** `session`: a client's ephemeral node. `nobody`: a client's node that is not ephemeral. */
  readonly owner: 'bridge' | 'session' | 'nobody'
  readonly sinceMs: number
}

export class Children {
  readonly path: string
  readonly format: InstanceFormat
  /** By path: why a child is not imported as an instance. */
  readonly faults = new Map<string, string>()
  /** The paths of clients' children that are not in the format. */
  readonly others = new Set<string>()
  readonly #byPath = new Map<string, Child>()
  readonly #byAddress = new Map<string, Set<Child>>()

  constructor(tree: TreeReader, path: string, format: InstanceFormat) {
    this.path = path
    this.format = format
    const names: string[] = []
    tree.eachChild(path, (name) => names.push(name.toString()))
    for (const name of names) this.read(tree, `${path}/${name}`)
  }

  addresses(): string[] {
    return [...this.#byAddress.keys()]
  }

  /** Returns the children with this address, sorted by path so that all members agree on the first. */
  at(address: string): Child[] {
    return [...(this.#byAddress.get(address) ?? [])].sort((a, b) => (a.path < b.path ? -1 : 1))
  }

  /** Reads a child again. Returns its old and new address. */
  read(tree: TreeReader, path: string): string[] {
    this.faults.delete(path)
    this.others.delete(path)
    const [before, after] = [this.#byPath.get(path), this.#parse(tree, path)]
    if (before) {
      const all = this.#byAddress.get(before.address)
      if (all?.delete(before) && all.size === 0) this.#byAddress.delete(before.address)
      this.#byPath.delete(path)
    }
    if (after) {
      this.#byAddress.set(after.address, (this.#byAddress.get(after.address) ?? new Set()).add(after))
      this.#byPath.set(path, after)
    }
    return [before, after].flatMap((child) => child?.address ?? [])
  }

  #parse(tree: TreeReader, path: string): Child | undefined {
    const node = tree.node(path)
    if (!node) return undefined
    const name = path.slice(this.path.length + 1)
    const isLarge = node.dataLength > limits.bridgeChildBytesMax
    const parsed = parseChild(this.format, name, isLarge ? null : tree.data(path, node))
    const sinceMs = node.ctime
    if (node.origin === 'bridge')
      // The bridge's children for roles are ephemeral, so they have an owner. Its other nodes register no address.
      return { address: (node.owner !== 0n && parsed?.address) || NO_ADDRESS, path, owner: 'bridge', sinceMs }
    const owner = node.lifetime === 'ephemeral' ? 'session' : 'nobody'
    const leftOut = `the child ${name.slice(0, 80)} is left out`
    const expected = isLarge ? `at most ${limits.bridgeChildBytesMax} bytes` : childFormats[this.format].expected
    if (!parsed) this.others.add(path)
    if (!parsed && owner === 'session')
      this.faults.set(path, `${leftOut}, because it needs ${expected}: correct its writer, or the line's \`format\``)
    if (parsed && owner === 'nobody')
      this.faults.set(path, `${leftOut}, because it is not ephemeral: delete it, or register it as an ephemeral node`)
    return parsed && !parsed.isDisabled ? { ...parsed, path, owner, sinceMs } : undefined
  }
}

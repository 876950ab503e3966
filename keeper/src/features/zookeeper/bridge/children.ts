/**
 * Indexes the child nodes of one ZooKeeper path by the address that each registers. The bridge mirrors such children
 * to a role (a `from` line in the bridge file), or a role to such children.
 */

import { limits } from '../../../base/limits.js'
import type { FromLine, InstanceFormat } from '../../../model/bridge.js'
import type { TreeReader } from '../../../store/tree/types.js'
import { childFormats, type ParsedChild, parseChild } from './formats.js'
import { type Factors, factorsOf, parseVector, VECTOR_PREFIX, type Weighing } from './traffic.js'

/** The index key for children that the bridge wrote in another format. */
const NO_ADDRESS = ''

export interface BridgedChild extends ParsedChild {
  readonly path: string
  /** `session`: a client's ephemeral node. `nobody`: a client's node that is not ephemeral. */
  readonly owner: 'bridge' | 'session' | 'nobody'
  readonly sinceMs: number
}

export class Children {
  readonly path: string
  readonly format: InstanceFormat
  /** The line's `address`. A child that has an address with this name is indexed under that address. */
  readonly addressName: string | undefined
  /** By path: why a child is not imported as an instance. */
  readonly faults = new Map<string, string>()
  /** The paths of clients' children that are not in the format. */
  readonly others = new Set<string>()
  readonly #byPath = new Map<string, BridgedChild>()
  readonly #byAddress = new Map<string, Set<BridgedChild>>()
  /** The entries of a ServerSet's vectors, by the path of each vector. */
  readonly #vectors = new Map<string, readonly Weighing[]>()
  #factors: Factors = new Map()

  constructor(tree: TreeReader, path: string, { format, address }: Pick<FromLine, 'format' | 'address'>) {
    this.path = path
    this.format = format
    this.addressName = address
    const names: string[] = []
    tree.eachChild(path, (name) => names.push(name.toString()))
    for (const name of names) this.read(tree, `${path}/${name}`)
  }

  addresses(): string[] {
    return [...this.#byAddress.keys()]
  }

  /** Returns the children with this address, sorted by path so that all members agree on the first. */
  at(address: string): BridgedChild[] {
    return [...(this.#byAddress.get(address) ?? [])].sort((a, b) => (a.path < b.path ? -1 : 1))
  }

  /** Reads a child again. Returns the addresses that it affects, before and after. */
  read(tree: TreeReader, path: string): string[] {
    this.faults.delete(path)
    const isVector = this.format === 'serverset' && path.startsWith(`${this.path}/${VECTOR_PREFIX}`)
    return isVector ? this.#readVector(tree, path) : this.#readInstance(tree, path)
  }

  #readVector(tree: TreeReader, path: string): string[] {
    const node = tree.node(path)
    const isLarge = node !== undefined && node.dataLength > limits.bridgeChildBytesMax
    if (isLarge)
      this.faults.set(
        path,
        `a vector is ignored, because it has more than ${limits.bridgeChildBytesMax} bytes: split it`,
      )
    const data = node && !isLarge ? tree.data(path, node) : null
    if (data) this.#vectors.set(path, parseVector(Buffer.from(data).toString()))
    else this.#vectors.delete(path)
    // Sorted, so that every keeper rounds the products alike.
    this.#factors = factorsOf([...this.#vectors.keys()].sort().flatMap((one) => this.#vectors.get(one) ?? []))
    return [...new Set([...this.#byPath.keys()].flatMap((child) => this.#readInstance(tree, child)))]
  }

  #readInstance(tree: TreeReader, path: string): string[] {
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

  #parse(tree: TreeReader, path: string): BridgedChild | undefined {
    const node = tree.node(path)
    if (!node) return undefined
    const name = path.slice(this.path.length + 1)
    const isLarge = node.dataLength > limits.bridgeChildBytesMax
    const written = parseChild(this.format, name, isLarge ? null : tree.data(path, node), this.#factors)
    const named = Object.entries(written?.others ?? {}).find(([key]) => key === this.addressName)?.[1]
    const parsed = written && { ...written, address: named ?? written.address }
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
    // A session's disabled child keeps its address. Otherwise the bridge would write an enabled child for that address.
    return parsed && (owner === 'session' || !parsed.isDisabled) ? { ...parsed, path, owner, sinceMs } : undefined
  }
}

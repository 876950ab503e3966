/**
 * Mirrors configs and roles to ZooKeeper nodes, on the leader. It writes the nodes for the `config` and `role` lines of
 * the bridge file, and deletes those of removed lines.
 */

import { isDeepStrictEqual } from 'node:util'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { batchesOf, groupBy } from '../../../base/lists.js'
import type { BridgeFault, BridgeLine, ConfigLine } from '../../../model/bridge.js'
import { BRIDGE_CONFIG, configOfLine, isConfigLine, isRoleLine } from '../../../model/bridge.js'
import { instanceOf, roleOf } from '../../../model/process.js'
import { roleOfFile } from '../../../model/role.js'
import { allSettled, type Reconciler, type Scope } from '../../../runtime/controller.js'
import type { RecordChange } from '../../../runtime/record-watch.js'
import { parentOf } from '../../../store/tree/tree.js'
import type { TreeEdit, TreeEvent } from '../../../store/tree/types.js'
import type { Platform } from '../../feature.js'
import { beginTree } from '../propose.js'
import type { ConfigNodes } from './config-nodes.js'
import { aclFor, isClosedAt } from './nodes.js'
import type { BridgeRegistry } from './registry.js'
import { RoleNodes } from './role-nodes.js'

export const writerWatches = ['config', 'rollout', 'instance', 'life', 'silent', 'run', 'tree-move'] as const

export interface WriterOptions {
  readonly platform: Platform
  readonly registry: BridgeRegistry
  readonly configs: ConfigNodes
}

export class BridgeWriter implements Reconciler {
  readonly #options: WriterOptions
  readonly #scope: Scope
  #lines: readonly BridgeLine[] | undefined
  #byConfig: ReadonlyMap<string, readonly ConfigLine[]> = new Map()
  #byPath: ReadonlyMap<string, ConfigLine> = new Map()
  #byRole: ReadonlyMap<string, readonly RoleNodes[]> = new Map()
  /** The lines to process in the next round. */
  #due = new Set<ConfigLine | RoleNodes>()
  /** The `config` lines whose node is out of date, each with its fault if it has one. */
  readonly #unsettled = new Map<ConfigLine, string | undefined>()
  /** By the path of a line: why the store refused its last write. */
  readonly #refusals = new Map<string, string>()
  /** The nodes that the bridge wrote for lines that no longer exist. */
  #orphans: readonly string[] = []
  #nextRecheckAt = 0

  constructor(options: WriterOptions, scope: Scope) {
    this.#options = options
    this.#scope = scope
    const stop = options.registry.onChange((role, address) => {
      const all = this.#byRole.get(role) ?? []
      if (address !== undefined) for (const nodes of all) nodes.childChanged(address)
      if (this.#markDue(all)) scope.wake()
    })
    scope.signal.addEventListener('abort', stop, { once: true })
  }

  /** Marks the lines that a changed record affects. Returns true if a round is needed. */
  changed({ kind, path }: RecordChange): boolean {
    // A migration has closed or opened a subtree, so retry the blocked writes at once.
    if (kind === 'tree-move') this.#nextRecheckAt = 0
    if (kind === 'tree-move' || path === BRIDGE_CONFIG) return true
    if (kind === 'rollout') return this.#markDue([...this.#byPath.values()])
    const role = kind === 'config' ? roleOfFile(path) : roleOf(path)
    // A config that is no role file affects only `config` lines.
    if (role === undefined) return this.#markDue(this.#byConfig.get(path) ?? [])
    const all = this.#byRole.get(role) ?? []
    for (const nodes of all) nodes.processChanged(kind === 'config' ? undefined : instanceOf(path))
    return this.#markDue(all)
  }

  treeChanged(event: TreeEvent): boolean {
    const line = 'path' in event ? this.#byPath.get(event.path) : undefined
    return line !== undefined && this.#markDue([line])
  }

  async reconcile(): Promise<number | undefined> {
    const { platform, registry } = this.#options
    if (registry.lines !== this.#lines) this.#takeLines(registry.lines)
    if (this.#byPath.size + this.#byRole.size + this.#orphans.length === 0) return undefined
    await beginTree(platform)
    if (platform.clock.monotonic() >= this.#nextRecheckAt) {
      await this.#deleteOrphans()
      this.#recheck()
    }
    // The bridge file changed meanwhile. Start the next round in 1 ms, with the new lines.
    if (registry.lines !== this.#lines) return 1
    const roles = [...this.#due].filter((one) => one instanceof RoleNodes)
    const configs = [...this.#due].filter((one) => 'config' in one).slice(0, limits.bridgeConfigsPerRound)
    for (const one of [...roles, ...configs]) this.#due.delete(one)
    await allSettled([...roles.map((nodes) => this.#writeRole(nodes)), this.#writeConfigs(configs)])
    return Math.max(1, this.#due.size > 0 ? 0 : this.#nextRecheckAt - platform.clock.monotonic())
  }

  faults(): BridgeFault[] {
    return [
      ...Array.from(this.#refusals, ([path, reason]) => ({ path, reason })),
      ...[...this.#unsettled].flatMap(([{ to: path }, reason]) => (reason ? { path, reason } : [])),
      ...this.#roles().flatMap((nodes) => nodes.faults().map((reason) => ({ path: nodes.line.to, reason }))),
    ]
  }

  #roles(): RoleNodes[] {
    return [...this.#byRole.values()].flat()
  }

  #markDue(some: readonly (ConfigLine | RoleNodes)[]): boolean {
    for (const one of some) this.#due.add(one)
    return some.length > 0
  }

  #takeLines(lines: readonly BridgeLine[]): void {
    const { platform, registry } = this.#options
    const { store } = platform.member
    const sources = { store, registry, moment: () => platform.quorum.moment() }
    const known = new Map(this.#roles().map((nodes) => [nodes.line, nodes]))
    const roles = lines.filter(isRoleLine).map((line) => known.get(line) ?? new RoleNodes(sources, line))
    const configs = lines.filter(isConfigLine)
    this.#byRole = groupBy(roles, ({ line }) => line.role)
    this.#byConfig = groupBy(configs, (line) => configOfLine(line).name)
    this.#byPath = new Map(configs.map((line) => [line.to, line]))
    const parents = new Set(roles.map(({ line }) => line.to))
    this.#orphans = store.tree.bridged().filter((path) => !this.#byPath.has(path) && !parents.has(parentOf(path)))
    this.#due = new Set([...roles, ...configs])
    this.#unsettled.clear()
    this.#refusals.clear()
    this.#nextRecheckAt = 0
    this.#lines = lines
  }

  /** The periodic recheck. A changed ACL raises no event, and neither does freed space in the store. */
  #recheck(): void {
    const { member, clock } = this.#options.platform
    const { tree } = member.store
    const mayBeStale = (line: ConfigLine): boolean =>
      this.#unsettled.has(line) || !isDeepStrictEqual(tree.node(line.to)?.acl, aclFor(tree, line.to, line.readers))
    for (const nodes of this.#roles()) nodes.recheck()
    this.#markDue([...this.#roles(), ...[...this.#byPath.values()].filter(mayBeStale)])
    this.#nextRecheckAt = clock.monotonic() + limits.bridgeCheckMs
  }

  async #deleteOrphans(): Promise<void> {
    const { tree } = this.#options.platform.member.store
    this.#orphans = this.#orphans.filter((path) => tree.node(path)?.origin === 'bridge')
    await this.#commit(
      this.#orphans.filter((path) => !tree.isClosed(path)).map((path) => ({ kind: 'bridgeDelete', path })),
    )
  }

  /** Writes the nodes one at a time, because rendering a config takes time. */
  async #writeConfigs(lines: readonly ConfigLine[]): Promise<void> {
    // Mark all lines first, so that the recheck retries the remaining ones if a write throws.
    for (const line of lines) this.#unsettled.set(line, this.#unsettled.get(line))
    for (const line of lines) await this.#writeConfig(line)
  }

  async #writeConfig(line: ConfigLine): Promise<void> {
    const { platform, configs } = this.#options
    const { put, fault } = configs.plan(line)
    // A line stays unsettled after its write, until a later plan finds the node up to date.
    if (put || fault) this.#unsettled.set(line, fault)
    else this.#unsettled.delete(line)
    if (!put) this.#refusals.delete(line.to)
    await this.#write(line.to, put && !isClosedAt(platform.member.store.tree, line.to) ? [put] : [])
  }

  async #writeRole(nodes: RoleNodes): Promise<void> {
    const { platform, registry } = this.#options
    const children = registry.childrenOf(nodes.line.to)
    if (!children) return
    const { edits, hasMore } = nodes.plan(platform.member.store.tree, children)
    if (hasMore) this.#due.add(nodes)
    await this.#commit(edits)
  }

  /** Commits the edits. If the store is full or the node is too large, it records a fault and does not throw. */
  async #write(path: string, edits: readonly TreeEdit[]): Promise<void> {
    try {
      await this.#commit(edits)
      if (edits.length > 0) this.#refusals.delete(path)
    } catch (thrown) {
      const { code, message } = asKeeperError(thrown)
      if (code !== 'E_NO_SPACE' && code !== 'E_TOO_LARGE') throw thrown
      this.#refusals.set(path, `the store refuses the write, and the bridge tries again: ${message}`)
    }
  }

  async #commit(edits: readonly TreeEdit[]): Promise<void> {
    for (const batch of batchesOf(edits, limits.bridgeEditsPerTxn))
      await this.#scope.transact((tx) => tx.treeEdits.push(...batch))
  }
}

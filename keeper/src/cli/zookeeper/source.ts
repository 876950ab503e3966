/** Reads a subtree of the ensemble that an import copies, and finds out whether it is still in use. */

import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { batchesOf } from '../../base/lists.js'
import { type JuteReader, Op, type Stat } from '../../features/zookeeper/wire.js'
import { isValidPath } from '../../model/zookeeper-paths.js'
import { ancestorsOf, folderOf, isInSubtree, isWithin } from '../../store/tree/tree.js'
import { type Acl, Code, type Subtree } from '../../store/tree/types.js'
import type { Context } from '../context.js'
import type { Prefix } from './prefix.js'
import { NodeError, type ZooKeeperReader } from './reader.js'

export interface SourceNode {
  readonly path: string
  readonly data: Buffer | null
  readonly acl: Acl
  readonly stat: Stat
}

/** The result of reading the source once. */
export interface Copy {
  /** The root with its ancestors and descendants, parents first. */
  readonly nodes: SourceNode[]
  readonly ephemerals: { readonly path: string; readonly session: bigint }[]
  /** Nodes whose data or ACL the login may not read. */
  readonly hidden: string[]
  /** The `server.N` lines of the source's `/zookeeper/config` that name a client port. */
  readonly servers: readonly string[]
  /** The top paths that have a quota at or below them. */
  readonly quotas: readonly string[]
  /** The excluded paths that the source lacks. */
  readonly absent: readonly string[]
  bytes: number
}

/** The approximate size of a node in a request. */
export const bytesOf = ({ path, data, acl }: SourceNode): number =>
  acl.reduce((sum, { id }) => sum + id.length, path.length + (data?.length ?? 0))

/** The number of children ever created. ZooKeeper's `cversion` also counts deletes. */
export const createsOf = ({ cversion, children }: Stat): number => (cversion + children) >>> 1

/**
 * True if a node's data and ACL are unchanged and it has no new child. It ignores deleted children: an expired
 * ephemeral node is not a change, and other deletes are detected at their own path.
 */
export const isUnchanged = (before: Stat, now: Stat | undefined): boolean =>
  now?.mzxid === before.mzxid && now.aversion === before.aversion && createsOf(now) === createsOf(before)

/** All paths that it takes and gives are Keeper's, so they begin with the prefix. */
export class ZnodeSource {
  readonly #reader: ZooKeeperReader
  readonly #prefix: Prefix
  readonly #subtree: Subtree
  readonly #context: Context

  constructor(reader: ZooKeeperReader, prefix: Prefix, subtree: Subtree, context: Context) {
    this.#reader = reader
    this.#prefix = prefix
    this.#subtree = subtree
    this.#context = context
  }

  get zxid(): number {
    return this.#reader.zxid
  }

  /** Reads the whole subtree. Rejects with E_NOT_FOUND, E_TOO_LARGE, E_CONNECTION or E_INTERRUPTED. */
  async read(): Promise<Copy> {
    const { root } = this.#subtree
    await this.#ask(Op.sync, '/')
    const copy: Copy = { nodes: [], ephemerals: [], hidden: [], bytes: 0, ...(await this.#settings()) }
    const progress = (): string => `${copy.nodes.length} nodes read`
    for (const path of ancestorsOf(root).slice(1)) await this.#addNode(copy, path)
    for (let level = [root]; level.length > 0;)
      level = await this.#each(level, progress, async (path) => {
        const children = (await this.#addNode(copy, path))?.children ? await this.#children(path) : []
        return children.filter((child) => isInSubtree(child, this.#subtree) && !this.#prefix.isReserved(child))
      })
    if (copy.hidden.length === 0 && !copy.nodes.some(({ path }) => path === root))
      throw new KeeperError('E_NOT_FOUND', `the source has no persistent node ${this.#prefix.inEnsemble(root)}`)
    return copy
  }

  /** The paths whose data, ACL or children have changed since the copy was read. */
  async changedSince({ nodes }: Copy): Promise<string[]> {
    await this.#ask(Op.sync, '/')
    const own = nodes.filter(({ path }) => isWithin(path, this.#subtree.root))
    const progress = (done: number): string => `${done} of ${own.length} nodes compared with the source`
    return this.#each(own, progress, async ({ path, stat }) => {
      const now = await this.stat(path)
      return isUnchanged(stat, now) ? [] : [path]
    })
  }

  /** The paths at or below `root` whose data was written after `zxid`. */
  async writtenAfter(root: string, zxid: number): Promise<string[]> {
    const written: string[] = []
    const progress = (): string => `looking for late writes below ${root}`
    for (let level = [root]; level.length > 0;)
      level = await this.#each(level, progress, async (path) => {
        const stat = await this.stat(path)
        if (stat && stat.mzxid > zxid) written.push(path)
        return stat?.children ? await this.#children(path) : []
      })
    return written
  }

  async stat(path: string): Promise<Stat | undefined> {
    return (await this.#ask(Op.exists, path))?.stat()
  }

  /** The given nodes that still exist. */
  existing<Node extends { readonly path: string }>(nodes: readonly Node[]): Promise<Node[]> {
    const progress = (): string => `${nodes.length} ephemeral nodes left in the source`
    return this.#each(nodes, progress, async (node) => ((await this.stat(node.path)) ? [node] : []))
  }

  async #each<Item, Found>(
    items: readonly Item[],
    progress: (done: number) => string,
    read: (item: Item) => Promise<Found[]>,
  ): Promise<Found[]> {
    const found: Found[][] = []
    for (const batch of batchesOf(items, limits.zkImportNodesAtOnce)) {
      if (this.#context.signal.aborted) throw new KeeperError('E_INTERRUPTED', 'stopped')
      found.push(...(await Promise.all(batch.map(read))))
      this.#context.output.progress(progress(found.length))
    }
    return found.flat()
  }

  async #settings(): Promise<Pick<Copy, 'servers' | 'quotas' | 'absent'>> {
    const { root, excluded } = this.#subtree
    const config = String((await this.#ask(Op.getData, this.#prefix.onKeeper('/zookeeper/config')))?.buffer() ?? '')
    const quota = this.#prefix.onKeeper('/zookeeper/quota')
    const quotas = (await this.#children(quota)).map((path) => this.#prefix.onKeeper(path.slice(quota.length)))
    const answers = await Promise.all(excluded.map((path) => this.#ask(Op.exists, path)))
    return {
      absent: excluded.filter((_, at) => answers[at] === undefined),
      servers: config.match(/^server\.\d+=.*;.*$/gm) ?? [],
      quotas: quotas.filter((path) => isWithin(root, path) || isInSubtree(path, this.#subtree)),
    }
  }

  async #children(path: string): Promise<string[]> {
    const from = await this.#ask(Op.getChildren, path)
    return from?.list(() => folderOf(path) + from.text()).sort() ?? []
  }

  /** Reads a node into `copy` and returns its stat. Returns undefined if it is ephemeral, hidden or just deleted. */
  async #addNode(copy: Copy, path: string): Promise<Stat | undefined> {
    if (!isValidPath(path)) throw invalidArgument(`${path.slice(0, 200)} is not a valid path`)
    // The stat is read before the ACL and the children, so it also shows a change between these requests.
    const [value, rules] = await Promise.all([this.#ask(Op.getData, path), this.#ask(Op.getAcl, path)])
    // Undefined means that the node was deleted. Null means NoAuth, and is handled below.
    if (value === undefined || rules === undefined) return undefined
    const [data = null, acl] = [value?.buffer(), rules?.acl()]
    // The node is hidden if a read got NoAuth, or if ZooKeeper has masked the hash of a digest in its ACL as `x`.
    const stat = value?.stat() ?? (await this.stat(path))
    if (stat?.owner) copy.ephemerals.push({ path, session: stat.owner })
    else if (!value || !stat || !acl || acl.some(({ scheme, id }) => scheme === 'digest' && id.endsWith(':x')))
      copy.hidden.push(path)
    else {
      this.#keep(copy, { path, data, acl, stat })
      return stat
    }
    return undefined
  }

  #keep(copy: Copy, node: SourceNode): void {
    const { zkImportNodesMax, zkImportBytesMax } = limits
    copy.bytes += bytesOf(node)
    if (copy.nodes.push(node) > zkImportNodesMax || copy.bytes > zkImportBytesMax)
      throw new KeeperError(
        'E_TOO_LARGE',
        `${this.#subtree.root} has over ${zkImportNodesMax} nodes or ${zkImportBytesMax} bytes: import its subtrees one by one`,
      )
  }

  /** The response body; undefined for NoNode, null for NoAuth. */
  async #ask(type: number, path: string): Promise<JuteReader | null | undefined> {
    try {
      return await this.#reader.ask(type, this.#prefix.inEnsemble(path))
    } catch (thrown) {
      if (!(thrown instanceof NodeError)) throw thrown
      if (thrown.code === Code.noNode) return undefined
      if (thrown.code === Code.noAuth) return null
      throw new KeeperError('E_CONNECTION', `${path}: ${thrown.message}`)
    }
  }
}

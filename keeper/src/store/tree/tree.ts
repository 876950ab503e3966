/** The tables of ZooKeeper's tree. While the tree is unused they are empty, so they add nothing to the state hash. */

import { ByteReader, ByteWriter } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { idBytes, prefixEnd, readId } from '../keys/kv-codec.js'
import { keyView } from '../pages/page.js'
import type { Tables } from '../tables.js'
import { readSubtree, readZnode, writeSubtree, writeZnode } from './codec.js'
import type { Subtree, TreeReader, TreeSession, Znode } from './types.js'

const EMPTY = Buffer.alloc(0)
const COUNTERS = Buffer.of(0)
const ID_BYTES = 8

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'

/** The prefix of all paths below a node. */
export const folderOf = (path: string): string => (path === '/' ? path : `${path}/`)

export const isWithin = (path: string, root: string): boolean =>
  root === '/' || path === root || path.startsWith(`${root}/`)

export const isInSubtree = (path: string, { root, excluded }: Subtree): boolean =>
  isWithin(path, root) && !isWithin(path, '/zookeeper') && !excluded.some((other) => isWithin(path, other))

/** Returns the ancestors of a path, from `/` down to the parent. */
export function ancestorsOf(path: string): string[] {
  const ancestors: string[] = []
  for (let at = path; at !== '/'; at = parentOf(at)) ancestors.push(parentOf(at))
  return ancestors.reverse()
}

/** Returns a node's key: `/a/\0b` for `/a/b`. So a node's children are one range of keys, and so is its subtree. */
function keyOf(path: string): Buffer {
  const name = path.lastIndexOf('/') + 1
  return Buffer.from(path === '/' ? path : `${path.slice(0, name)}\0${path.slice(name)}`)
}

/** Returns a node's key in the index by owning session. Containers and TTL nodes are listed under the owner 0. */
const ownerKey = (owner: bigint, path: string): Buffer => Buffer.concat([idBytes(owner), Buffer.from(path)])

/** The key range of a session's ephemeral nodes. Without a session it covers all owners except 0. */
const ownerRange = (session: bigint | undefined): [low: Buffer, high: Buffer | undefined] =>
  session === undefined ? [idBytes(1n), undefined] : [idBytes(session), idBytes(session + 1n)]

export class Tree implements TreeReader {
  /** A rollback does not restore `zxid` and `storeEpoch`. Change them last, then call `saveCounters`. */
  zxid = 0
  storeEpoch = 0
  readonly #tables: Tables
  /** A table copies what it is given, so one buffer serves all records. */
  readonly #scratch = new ByteWriter()
  /** Ephemeral nodes by session. Counted lazily from the table, so no count is stored on disk. */
  readonly #ephemeralCounts = new Map<bigint, number>()
  /** A decoded cache of the table `treeClosed`, which every request reads. Undefined after a change. */
  #closed: readonly Subtree[] | undefined

  constructor(tables: Tables) {
    this.#tables = tables
    const counters = tables.treeCounters.get(COUNTERS)
    if (!counters) return
    const from = new ByteReader(counters)
    this.zxid = from.uint()
    this.storeEpoch = from.uint()
  }

  saveCounters(): void {
    this.#tables.treeCounters.put(COUNTERS, this.#scratch.truncate(0).uint(this.zxid).uint(this.storeEpoch).finish())
  }

  node(path: string): Znode | undefined {
    const record = this.#tables.treeNodes.get(keyOf(path))
    return record && readZnode(new ByteReader(record))
  }

  data(path: string, { dataLength }: Znode): Uint8Array | null {
    return dataLength < 0 ? null : (this.#tables.treeData.get(keyOf(path)) ?? EMPTY)
  }

  /** Adds a new node. The caller must update its parent. */
  add(path: string, node: Znode, data: Uint8Array | null): void {
    this.putWithData(path, node, data)
    if (node.lifetime !== 'persistent') this.#tables.treeOwners.put(ownerKey(node.owner, path), EMPTY)
    if (node.lifetime === 'ephemeral') this.#countEphemeral(node.owner, 1)
    if (node.origin === 'bridge') this.#tables.treeBridged.put(Buffer.from(path), EMPTY)
  }

  put(path: string, node: Znode): void {
    this.#tables.treeNodes.put(keyOf(path), writeZnode(this.#scratch.truncate(0), node).finish())
  }

  /** Writes a node and its data, and sets `node.dataLength`. */
  putWithData(path: string, node: Znode, data: Uint8Array | null): void {
    if (data?.length) this.#tables.treeData.put(keyOf(path), data)
    else if (node.dataLength > 0) this.#tables.treeData.delete(keyOf(path))
    node.dataLength = data?.length ?? -1
    this.put(path, node)
  }

  /** Deletes a node. The caller must update its parent. */
  delete(path: string, node: Znode): void {
    const key = keyOf(path)
    this.#tables.treeNodes.delete(key)
    this.#tables.treeData.delete(key)
    if (node.lifetime !== 'persistent') this.#tables.treeOwners.delete(ownerKey(node.owner, path))
    if (node.lifetime === 'ephemeral') this.#countEphemeral(node.owner, -1)
    if (node.origin === 'bridge') this.#tables.treeBridged.delete(Buffer.from(path))
  }

  #countEphemeral(session: bigint, by: number): void {
    const add = (difference: number): void => {
      const count = this.#ephemeralCounts.get(session)
      if (count !== undefined) this.#ephemeralCounts.set(session, count + difference)
    }
    add(by)
    // The counts are not in a table, so the journal needs its own step to undo this on a rollback.
    this.#tables.treeOwners.journal.push(() => add(-by))
  }

  eachChild(path: string, visit: (name: Buffer) => void): void {
    const prefix = Buffer.from(`${folderOf(path)}\0`)
    this.#tables.treeNodes.scan(prefix, prefixEnd(prefix), (page, slot) => {
      visit(keyView(page, slot).subarray(prefix.length))
      return true
    })
  }

  descendants(path: string): number {
    const folder = folderOf(path)
    return this.#tables.treeNodes.count(Buffer.from(`${folder}\0`), prefixEnd(Buffer.from(folder)))
  }

  below(root: string, after: string, limit: number): string[] {
    const paths: string[] = []
    const folder = Buffer.from(folderOf(root))
    this.#tables.treeNodes.scan(
      Buffer.concat([after === root ? folder : keyOf(after), Buffer.of(0)]),
      prefixEnd(folder),
      (page, slot) => paths.push(keyView(page, slot).toString().replace('\0', '')) < limit,
    )
    return paths
  }

  bridged(): string[] {
    return this.#tables.treeBridged.keys(EMPTY, undefined).map(String)
  }

  /**
   * Closes the subtree at `root` to clients during a migration, except for the subtrees in `excluded`. If `excluded` is
   * undefined, it reopens the subtree. An export (`byExport`) and an import close the same root independently.
   */
  setClosed(root: string, excluded: readonly string[] | undefined, byExport = false): void {
    const table = this.#tables.treeClosed
    const key = Buffer.from(`${Number(byExport)}${root}`)
    if (excluded) table.put(key, writeSubtree(this.#scratch.truncate(0), { root, excluded }).finish())
    else table.delete(key)
    const forget = (): void => {
      this.#closed = undefined
    }
    forget()
    table.journal.push(forget)
  }

  #closedSubtrees(): readonly Subtree[] {
    const table = this.#tables.treeClosed
    this.#closed ??= table.keys(EMPTY, undefined).map((key) => readSubtree(new ByteReader(table.get(key) as Buffer)))
    return this.#closed
  }

  isClosed(path: string): boolean {
    return this.#closedSubtrees().some((subtree) => isInSubtree(path, subtree))
  }

  isFullyClosed(): boolean {
    return this.#closedSubtrees().some(({ root, excluded }) => root === '/' && excluded.length === 0)
  }

  expectOpen(path: string, allowAncestors = false): void {
    for (const closed of this.#closedSubtrees()) {
      if (!isInSubtree(path, closed)) continue
      if (allowAncestors && closed.excluded.some((open) => isWithin(open, path)) && this.node(path)) continue
      throw new KeeperError('E_TREE_CLOSED', `${closed.root} is closed for a move: see keeper status`)
    }
  }

  /** A node without children below `path`, or `path` itself if it has none. */
  leafOf(path: string): string {
    const folder = folderOf(path)
    // The last key of a subtree is a leaf, because the keys of a node's children sort after its own.
    const last = this.#tables.treeNodes.floor(prefixEnd(Buffer.from(folder)) as Buffer)?.key.toString()
    return last?.startsWith(folder) ? last.replace('\0', '') : path
  }

  ephemerals(session?: bigint): string[] {
    return this.#tables.treeOwners.keys(...ownerRange(session)).map((key) => key.toString('utf8', ID_BYTES))
  }

  ephemeralCount(session?: bigint): number {
    const known = session === undefined ? undefined : this.#ephemeralCounts.get(session)
    const count = known ?? this.#tables.treeOwners.count(...ownerRange(session))
    if (session !== undefined) this.#ephemeralCounts.set(session, count)
    return count
  }

  expirable(after: string, limit: number): string[] {
    const paths: string[] = []
    this.#tables.treeOwners.scan(
      ownerKey(0n, `${after}\0`),
      idBytes(1n),
      (page, slot) => paths.push(keyView(page, slot).toString('utf8', ID_BYTES)) < limit,
    )
    return paths
  }

  session(id: bigint): TreeSession | undefined {
    const record = this.#tables.treeSessions.get(idBytes(id))
    if (!record) return undefined
    const from = new ByteReader(record)
    return { attachment: from.uint(), timeoutMs: from.uint(), passwordHash: from.bytes() }
  }

  sessionIds(): bigint[] {
    return this.#tables.treeSessions.keys(EMPTY, undefined).map(readId)
  }

  putSession(id: bigint, { attachment, timeoutMs, passwordHash }: TreeSession): void {
    const record = this.#scratch.truncate(0).uint(attachment).uint(timeoutMs).bytes(passwordHash)
    this.#tables.treeSessions.put(idBytes(id), record.finish())
  }

  /** Returns whether the session existed. */
  deleteSession(id: bigint): boolean {
    this.#ephemeralCounts.delete(id)
    return this.#tables.treeSessions.delete(idBytes(id))
  }

  size(): ReturnType<TreeReader['size']> {
    const { treeSessions, treeNodes, treeData } = this.#tables
    return { sessions: treeSessions.size, nodes: treeNodes.size, bytes: treeNodes.bytes + treeData.bytes }
  }
}

/** Compares a copy of the source with Keeper's tree: what an import writes, deletes and would lose. */

import { isDeepStrictEqual } from 'node:util'
import type { ListedNode__Output as Listed } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { isKnownIdentity } from '../../features/zookeeper/credentials.js'
import type { Stat } from '../../features/zookeeper/wire.js'
import { ancestorsOf, isInSubtree, parentOf } from '../../store/tree/tree.js'
import type { Subtree } from '../../store/tree/types.js'
import { findingsOf, type ImportFinding } from './findings.js'
import { bytesOf, type Copy, createsOf, type SourceNode } from './source.js'

export interface PlanOptions {
  readonly subtree: Subtree
  /** Nodes of an earlier import may be replaced. */
  readonly replaces: boolean
  /** Nodes that clients wrote may be replaced too. */
  readonly force: boolean
  /** The root belongs to a finished move. */
  readonly hasMoved: boolean
  /** This is a move, and no rehearsal. */
  readonly isMove: boolean
  readonly exclude: readonly string[]
  readonly nodeBytesMax: number
  /** The room in the store. */
  readonly freeBytes: number
  /** Keeper's zxid is above the source's, as after an import from it. */
  readonly isAhead: boolean
}

export interface PlannedNode extends SourceNode {
  /** The next sequence number. */
  readonly creates: number
  /** Keeper has this node from an earlier import. */
  readonly isCopied: boolean
}

export interface ImportPlan {
  /** Parents first. */
  readonly writes: readonly PlannedNode[]
  /** Children first. */
  readonly deletes: readonly string[]
  readonly findings: readonly ImportFinding[]
  /** It repeats a finished move, and both sides have the same nodes. */
  readonly isRepeated: boolean
}

const pathsOf = (nodes: readonly { readonly path: string }[]): string[] => nodes.map(({ path }) => path)

/** Plans the writes and deletes of an import. `listed` are Keeper's nodes at and below the root, parents first. */
export function planImport(copy: Copy, listed: readonly Listed[], options: PlanOptions): ImportPlan {
  const { subtree, force } = options
  const sourceNodes = new Map(copy.nodes.map((node) => [node.path, node]))
  const keeperNodes = new Map(listed.map((node) => [node.path, node]))
  const isBridged = (path: string): boolean => keeperNodes.get(path)?.origin === 'bridge'
  // The import keeps excluded subtrees and bridge nodes, which mirror configs and processes, with their ancestors.
  const staying = [...pathsOf(listed).filter(isBridged), ...subtree.excluded.filter((path) => keeperNodes.has(path))]
  const needed = new Set(staying.flatMap(ancestorsOf))
  const replaced = listed.filter(
    ({ path }) => isInSubtree(path, subtree) && !isBridged(path) && (sourceNodes.has(path) || !needed.has(path)),
  )
  const persistent = replaced.filter(({ ephemeral }) => !ephemeral)
  const written = new Set(
    pathsOf(persistent.filter((node) => isWritten(node, sourceNodes.get(node.path), options.isAhead))),
  )
  const deletes = pathsOf(persistent).filter((path) => !sourceNodes.has(path) && path !== '/')
  // Existing nodes that block a first import. The tree's root and nodes that exist only as ancestors do not block it.
  const occupants = persistent.filter(({ path, origin }) => path !== '/' && origin !== 'ancestor' && !needed.has(path))

  const writes = copy.nodes
    .filter(({ path }) => !isBridged(path))
    .map((node) => {
      // Released locks leave no node behind, but their sequence numbers must not be reused.
      const used = force && !needed.has(node.path) ? 0 : (keeperNodes.get(node.path)?.creates ?? 0)
      const creates = Math.max(createsOf(node.stat), used)
      return { ...node, creates, isCopied: isCopyOf(keeperNodes.get(node.path), node, creates) }
    })
  const bridged = copy.nodes.filter(({ path }) => isBridged(path))
  const where = (test: (node: SourceNode) => boolean): string[] => pathsOf(writes.filter(test))
  const isRepeated =
    options.hasMoved &&
    options.isMove &&
    written.size + deletes.length === 0 &&
    writes.every((node) => !isInSubtree(node.path, subtree) || hasContentOf(keeperNodes.get(node.path), node))
  const newBytes = writes.reduce((sum, node) => sum + (keeperNodes.has(node.path) ? 0 : bytesOf(node)), 0)
  const findings = findingsOf({
    absent: copy.absent.filter((path) => options.exclude.includes(path) && !keeperNodes.has(path)),
    'has-moved': options.hasMoved && !force && occupants.length > 0 && !isRepeated ? [subtree.root] : [],
    'no-space': newBytes > options.freeBytes ? [subtree.root] : [],
    hidden: copy.hidden,
    'too-large': where((node) => bytesOf(node) > options.nodeBytesMax),
    held: pathsOf(replaced.filter(({ ephemeral }) => ephemeral)),
    exists: options.replaces ? [] : pathsOf(occupants.slice(0, 1)),
    [force ? 'discarded' : 'written']: [...written],
    'below-bridge': where(({ path }) => isBridged(parentOf(path))),
    // The children of a hidden node were not read, so the list of deletes would be wrong.
    deleted: copy.hidden.length > 0 ? [] : deletes.filter((path) => !written.has(path)),
    bridged: pathsOf(bridged),
    'bridged-acl': pathsOf(
      bridged.filter(({ path, acl }) => !isDeepStrictEqual(acl, sourceNodes.get(parentOf(path))?.acl)),
    ),
    ephemeral: pathsOf(copy.ephemerals),
    'foreign-acl': where(({ acl }) => !acl.every(isKnownIdentity)),
    'sasl-acl': where(({ acl }) => acl.some(({ scheme }) => scheme === 'sasl')),
    'curator-ttl': where(({ path, stat }) => path.endsWith('/touch') && stat.children === 0).map(parentOf),
    quota: copy.quotas,
    'ensemble-tracker': copy.servers.length > 0 ? ['/zookeeper/config'] : [],
  })
  return { writes, deletes: deletes.reverse(), findings, isRepeated }
}

/** True if both are one node: an import keeps the zxid and the time of its creation. */
export const isSameNode = (own: Listed, stat: Stat): boolean =>
  Number(own.czxid) === stat.czxid && Number(own.ctime) === stat.ctime

/** True if Keeper's node has the data and ACL of the source's. */
const hasContentOf = (own: Listed | undefined, { stat }: SourceNode): own is Listed =>
  own !== undefined && isSameNode(own, stat) && Number(own.mzxid) === stat.mzxid && own.aversion === stat.aversion

/**
 * True if Keeper already has this exact node. False for a node whose data needs several requests, because a crashed
 * import may have written only part of the data.
 */
const isCopyOf = (own: Listed | undefined, node: SourceNode, creates: number): boolean =>
  hasContentOf(own, node) &&
  own.origin === 'import' &&
  own.creates === creates &&
  Number(own.pzxid) === node.stat.pzxid &&
  (node.data?.length ?? 0) <= limits.zkImportPieceBytes

/** True if Keeper's node holds a client's write that the source lacks. */
function isWritten(node: Listed, source: SourceNode | undefined, isAhead: boolean): boolean {
  if (node.origin === 'import' || node.origin === 'ancestor') return false
  // `/` always exists. It counts as written only after its data or ACL has changed.
  const isRoot = node.path === '/' && node.origin === 'client'
  if (isRoot && Number(node.mzxid) === 0 && node.aversion === 0) return false
  if (!source) return true
  // Both sides may hold the same node after an export, or after an import by a release that did not mark imported
  // nodes.
  const { aversion, mzxid, pzxid } = source.stat
  if (!isSameNode(node, source.stat) || node.aversion !== aversion || (isAhead && node.origin === 'edited')) return true
  // If Keeper is ahead, only a greater zxid is a write on Keeper. Otherwise any difference counts as one.
  const lacks = (own: string, inSource: number): boolean =>
    isAhead ? Number(own) > inSource : Number(own) !== inSource
  return lacks(node.mzxid, mzxid) || (!isRoot && lacks(node.pzxid, pzxid))
}

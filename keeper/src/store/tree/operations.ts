/** Clients' operations on znodes. The checks run in ZooKeeper's order, because clients act on the first error. */

import { limits } from '../../base/limits.js'
import { permits } from './acl.js'
import { parentOf, type Tree } from './tree.js'
import {
  type Acl,
  type AuthIdentity,
  Code,
  type CreateOperation,
  EventType,
  Permission,
  type TreeEvent,
  type TreeOperation,
  type WrittenNode,
  type Znode,
} from './types.js'

/** One atomic change of the tree. */
export interface Step {
  readonly tree: Tree
  readonly zxid: number
  readonly wallMs: number
  readonly events: TreeEvent[]
}

export interface TreeWriter {
  readonly session: bigint
  readonly identities: readonly AuthIdentity[]
}

const needed = { check: Permission.read, setData: Permission.write, setAcl: Permission.admin } as const

/** Gives the node as it is afterwards, or an error code. An operation that fails changes nothing. */
export function applyOperation(operation: TreeOperation, writer: TreeWriter, step: Step): WrittenNode | number {
  if (operation.kind === 'refused') return operation.code
  if (operation.kind === 'create') return create(operation, writer, step)
  const { path, version } = operation
  if (operation.kind === 'delete') return deleteIfPermitted(path, version, writer, step)
  const node = step.tree.node(path)
  if (!node) return Code.noNode
  if (!permits(node.acl, needed[operation.kind], writer.identities)) return Code.noAuth
  if (!matches(version, operation.kind === 'setAcl' ? node.aversion : node.version)) return Code.badVersion
  if (operation.kind === 'check') return { path, node }
  // The bridge mirrors Keeper's own data into the tree. Its nodes are read-only for clients.
  if (node.origin === 'bridge') return Code.noAuth
  // Record that a client has changed a node that an import or the bridge created.
  if (node.origin !== 'client') node.origin = 'edited'
  if (operation.kind === 'setData') setData(path, node, operation.data, step)
  else if (operation.kind === 'setAcl') setAcl(path, node, operation.acl, step)
  return { path, node }
}

export function setData(path: string, node: Znode, data: Uint8Array | null, step: Step): void {
  node.version = nextVersion(node.version)
  node.mzxid = step.zxid
  node.mtime = step.wallMs
  step.tree.putWithData(path, node, data)
  step.events.push({ type: EventType.dataChanged, path, acl: node.acl })
}

export function setAcl(path: string, node: Znode, acl: Acl, step: Step): void {
  step.tree.put(path, Object.assign(node, { aversion: nextVersion(node.aversion), acl }))
}

/** The wanted version that matches every version. */
const ANY_VERSION = -1

const matches = (wanted: number, version: number): boolean => wanted === ANY_VERSION || wanted === version

/** Increments a 32-bit version. It skips `ANY_VERSION`. */
const nextVersion = (version: number): number => (version === -2 ? 0 : (version + 1) | 0)

/** Formats the suffix of a sequential node, as Java's `%010d` formats a 32-bit counter. */
export function sequenceOf(creates: number): string {
  const number = creates | 0
  return number < 0 ? `-${String(-number).padStart(9, '0')}` : String(number).padStart(10, '0')
}

/** A persistent node without data or children. */
export const newZnode = (zxid: number, wallMs: number, acl: Acl): Znode => ({
  czxid: zxid,
  mzxid: zxid,
  pzxid: zxid,
  ctime: wallMs,
  mtime: wallMs,
  version: 0,
  aversion: 0,
  creates: 0,
  children: 0,
  dataLength: 0,
  lifetime: 'persistent',
  origin: 'client',
  owner: 0n,
  ttlMs: 0,
  acl,
})

function create(operation: CreateOperation, { session, identities }: TreeWriter, step: Step): WrittenNode | number {
  const { tree, zxid } = step
  const parent = tree.node(parentOf(operation.path))
  if (!parent) return Code.noNode
  if (parent.origin === 'bridge' || !permits(parent.acl, Permission.create, identities)) return Code.noAuth
  if (operation.badPath) return Code.badArguments
  const path = operation.sequential ? operation.path + sequenceOf(parent.creates) : operation.path
  if (tree.node(path)) return Code.nodeExists
  if (parent.lifetime === 'ephemeral') return Code.noChildrenForEphemerals
  const node = newZnode(zxid, step.wallMs, operation.acl)
  node.lifetime = operation.lifetime
  node.ttlMs = operation.ttlMs
  if (node.lifetime === 'ephemeral') {
    if (tree.ephemeralCount(session) >= limits.zkEphemeralsMax) return Code.badArguments
    node.owner = session
  }
  parent.creates++
  parent.pzxid = zxid
  addChild(parent, path, node, operation.data, step)
  return { path, node }
}

/** Writes a new node and its parent. */
export function addChild(parent: Znode, path: string, node: Znode, data: Uint8Array | null, step: Step): void {
  step.tree.add(path, node, data)
  step.events.push({ type: EventType.created, path, acl: node.acl })
  parent.children++
  childrenChanged(parentOf(path), parent, step)
}

function childrenChanged(path: string, node: Znode, { tree, events }: Step): void {
  tree.put(path, node)
  events.push({ type: EventType.childrenChanged, path, acl: node.acl })
}

function deleteIfPermitted(
  path: string,
  version: number,
  { identities }: TreeWriter,
  step: Step,
): WrittenNode | number {
  const parent = step.tree.node(parentOf(path))
  if (!parent) return Code.noNode
  if (!permits(parent.acl, Permission.delete, identities)) return Code.noAuth
  const node = step.tree.node(path)
  if (!node) return Code.noNode
  if (!matches(version, node.version)) return Code.badVersion
  if (node.children > 0) return Code.notEmpty
  if (node.origin === 'bridge') return Code.noAuth
  // Deleting a lasting child counts as a client's edit of an imported parent.
  if (parent.origin === 'import' && node.lifetime !== 'ephemeral')
    step.tree.put(parentOf(path), { ...parent, origin: 'edited' })
  deleteLeaf(path, step)
  return { path, node }
}

/** Deletes a node that exists and has no children. */
export function deleteLeaf(path: string, step: Step): void {
  const { tree, events, zxid } = step
  const node = tree.node(path) as Znode
  tree.delete(path, node)
  events.push({ type: EventType.deleted, path, acl: node.acl })
  const parent = tree.node(parentOf(path)) as Znode
  parent.children--
  parent.pzxid = zxid
  childrenChanged(parentOf(path), parent, step)
}

/** True for a container that has lost its last child, and for a childless TTL node unchanged for its TTL. */
export function isExpired(node: Znode | undefined, wallMs: number): boolean {
  if (!node || node.children > 0) return false
  return node.lifetime === 'container' ? node.creates > 0 : node.lifetime === 'ttl' && wallMs - node.mtime > node.ttlMs
}

/**
 * Changes that imports and the bridge make to znodes. The bridge mirrors Keeper's own data into the tree for ZooKeeper
 * clients. ACLs do not apply to these changes.
 */

import { isDeepStrictEqual } from 'node:util'
import { KeeperError } from '../../base/errors.js'
import { addChild, deleteLeaf, newZnode, type Step, sequenceOf, setAcl, setData } from './operations.js'
import { ancestorsOf, parentOf } from './tree.js'
import { BRIDGE_OWNER, type BridgePut, EventType, type ImportedZnode, type TreeEdit, type Znode } from './types.js'

/**
 * True if the edit counts against the quota. The bridge's ephemeral nodes, which represent processes, do not count,
 * because ZooKeeper clients must see a failover even when the store is full.
 */
export const isGrowingEdit = (edit: TreeEdit): boolean =>
  (edit.kind === 'bridgePut' && !edit.ephemeral) || (edit.kind === 'import' && edit.nodes.length > 0)

/** True if a session or the bridge owns the node. No edit may add a child to it, and no import replaces it. */
const isOwned = ({ lifetime, origin }: Znode): boolean => lifetime === 'ephemeral' || origin === 'bridge'

export function applyEdit(edit: TreeEdit, step: Step): void {
  const { tree } = step
  if (edit.kind === 'close') tree.setClosed(edit.root, edit.excluded, edit.byExport)
  else if (edit.kind === 'open') tree.setClosed(edit.root, undefined, edit.byExport)
  else if (edit.kind === 'import') importNodes(edit.nodes, edit.root, step)
  else if (edit.kind === 'bridgePut') putBridged(edit, step)
  else {
    // Both kinds of delete remove only a leaf: `delete` one without an owner, `bridgeDelete` one of the bridge.
    const node = tree.node(edit.path)
    if (!node || node.children > 0) return
    const mayDelete = edit.kind === 'delete' ? !isOwned(node) : node.origin === 'bridge' && !tree.isClosed(edit.path)
    if (mayDelete) deleteLeaf(edit.path, step)
  }
}

function putBridged(edit: BridgePut, step: Step): void {
  const { tree, zxid, wallMs } = step
  const { data, acl } = edit
  if (tree.isClosed(edit.path)) return
  let parent = tree.node('/') as Znode
  for (const above of ancestorsOf(edit.path)) {
    const found = tree.node(above)
    const isBlocked = found ? isOwned(found) : tree.isClosed(above)
    if (isBlocked) return
    parent =
      found ??
      createIn(parent, above, { ...newZnode(zxid, wallMs, parent.acl), origin: 'ancestor' }, new Uint8Array(), step)
  }
  const path = edit.sequential ? edit.path + sequenceOf(parent.creates) : edit.path
  const old = tree.node(path)
  if (!old) {
    const owner = edit.ephemeral ? BRIDGE_OWNER : 0n
    createIn(parent, path, { ...newZnode(zxid, wallMs, acl), origin: 'bridge', owner }, data, step)
  } else if (old.origin === 'bridge' && !edit.sequential) {
    if (!isDeepStrictEqual(old.acl, acl)) setAcl(path, old, acl, step)
    if (Buffer.compare(tree.data(path, old) as Uint8Array, data) !== 0) setData(path, old, data, step)
  }
}

function createIn(parent: Znode, path: string, node: Znode, data: Uint8Array | null, step: Step): Znode {
  addChild({ ...parent, creates: parent.creates + 1, pzxid: step.zxid }, path, node, data, step)
  return node
}

/**
 * Writes the imported nodes of the subtree `root`, and its missing ancestors. An existing node of the subtree is
 * overwritten, so that a retry does no harm. Throws E_CONFLICT.
 */
export function importNodes(nodes: readonly ImportedZnode[], root: string, step: Step): void {
  const { tree } = step
  for (const { path, node, data } of nodes) {
    const [old, parent] = [tree.node(path), tree.node(parentOf(path))]
    if (!parent || isOwned(parent) || (old && isOwned(old)))
      throw new KeeperError(
        'E_CONFLICT',
        `cannot import ${path}: its parent is missing, or a session or the bridge owns the place`,
      )
    if (!old) {
      // Below `root` the parent was imported too, so its `creates` counter already includes this child.
      // `path` and `root` lie on one branch, so their lengths say which is deeper.
      if (path.length > root.length) addChild(parent, path, node, data, step)
      else createIn(parent, path, node, data, step)
    } else if (path.length >= root.length || old.origin === 'ancestor') {
      // Above `root`, only a placeholder that the bridge created (origin `ancestor`) is overwritten.
      const creates = old.origin === 'ancestor' ? Math.max(old.creates, node.creates) : node.creates
      tree.delete(path, old)
      tree.add(path, { ...node, creates, children: old.children }, data)
      step.events.push({ type: EventType.dataChanged, path, acl: node.acl })
    }
  }
}

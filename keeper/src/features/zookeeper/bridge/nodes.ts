/** Checks where the bridge (which mirrors configs and roles to ZooKeeper nodes) may write, and computes its ACLs. */

import { isDeepStrictEqual } from 'node:util'
import { ancestorsOf } from '../../../store/tree/tree.js'
import { type Acl, type BridgePut, Permission, type TreeReader } from '../../../store/tree/types.js'

/** Returns a read-only ACL for `readers`. Without them it copies the read rights of the nearest existing ancestor. */
export function aclFor(tree: TreeReader, path: string, readers: readonly string[] | undefined): Acl {
  if (readers)
    return readers.map((reader) => {
      const [scheme = '', id = ''] = reader.split(/:(.*)/s)
      return { scheme, id, permissions: Permission.read }
    })
  // Skip ancestors that the bridge created, whose ACL is only a copy, unless a client has set it (`aversion` > 0).
  const nearest = ['/', ...ancestorsOf(path)]
    .map((above) => tree.node(above))
    .findLast((node) => node && (node.origin !== 'ancestor' || node.aversion > 0))
  return (nearest?.acl ?? []).map((entry) => ({ ...entry, permissions: entry.permissions & Permission.read }))
}

/** Returns why the bridge cannot write a node at the path; undefined if it can. */
export function blockerAt(tree: TreeReader, path: string): string | undefined {
  const node = tree.node(path)
  if (node && node.origin !== 'bridge')
    return `${path} exists, and the bridge changes only its own nodes: delete that node, or choose another path`
  const ephemeral = ancestorsOf(path).find((above) => tree.node(above)?.lifetime === 'ephemeral')
  return ephemeral && `${ephemeral} is ephemeral, so it takes no child: delete that node, or choose another path`
}

/** Whether a migration has closed the path for writes, or an ancestor that the bridge would have to create. */
export const isClosedAt = (tree: TreeReader, path: string): boolean =>
  tree.isClosed(path) || ancestorsOf(path).some((above) => tree.isClosed(above) && !tree.node(above))

export function isWritten(tree: TreeReader, { path, data, acl }: BridgePut): boolean {
  const node = tree.node(path)
  if (node?.origin !== 'bridge' || node.dataLength !== data.length || !isDeepStrictEqual(node.acl, acl)) return false
  return Buffer.compare(tree.data(path, node) as Uint8Array, data) === 0
}

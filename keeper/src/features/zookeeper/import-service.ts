/** keeper.v1.ZooKeeper: the keeper's side of `keeper import zookeeper --tree`. Both methods may be repeated. */

import type { ImportedNode__Output, ZooKeeperHandlers } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Calls } from '../../session/grpc/calls.js'
import { newZnode } from '../../store/tree/operations.js'
import { folderOf, isWithin } from '../../store/tree/tree.js'
import type { ImportedZnode, TreeReader } from '../../store/tree/types.js'
import type { Platform } from '../feature.js'
import { isValidPath } from './paths.js'
import { beginTree, proposeTree } from './propose.js'

/** Leaves room to count on among the safe integers. */
const NUMBER_MAX = 2 ** 52

export function importService(platform: Platform, calls: Calls): ZooKeeperHandlers {
  const { member } = platform
  return {
    PrepareImport: calls.unary(async ({ root, replace }, { principal }) => {
      expectPath(root)
      await beginTree(platform)
      await member.linearizableRead()
      const { tree } = member.store
      const paths = occupants(tree, root)
      if (paths.length === 0) return { ready: true }
      const live = tree.ephemerals().find((path) => isWithin(path, root))
      if (live !== undefined)
        throw new KeeperError('E_TREE_EXISTS', `a client of Keeper holds the ephemeral node ${live}`)
      if (!replace) throw new KeeperError('E_TREE_EXISTS', `Keeper's tree has ${paths[0]} already`)
      await proposeTree(platform, principal, { kind: 'clear', paths })
      return { ready: false }
    }),
    Import: calls.unary(async ({ root, zxid, nodes }, { principal }) => {
      expectPath(root)
      if (nodes.length > limits.zkStepNodes)
        throw new KeeperError('E_TOO_MANY', `${nodes.length} nodes in one request, limit ${limits.zkStepNodes}`)
      const imported = nodes.map((node) => importedOf(node, root))
      await beginTree(platform)
      await proposeTree(platform, principal, { kind: 'import', root, zxid: numberOf(zxid), nodes: imported })
      return { zxid: member.store.tree.zxid }
    }),
  }
}

/** The first subtrees that an import of `root` would replace. */
function occupants(tree: TreeReader, root: string): string[] {
  if (root !== '/') return tree.node(root) ? [root] : []
  const paths: string[] = []
  tree.eachChild(root, (name) => {
    if (paths.length < limits.zkStepNodes) paths.push(`${folderOf(root)}${name}`)
  })
  return paths.filter((path) => path !== '/zookeeper')
}

const invalid = (message: string): KeeperError => new KeeperError('E_INVALID_ARGUMENT', message)

function expectPath(path: string): void {
  if (!isValidPath(path)) throw invalid(`${JSON.stringify(path.slice(0, 200))} is no valid path`)
  if (isWithin(path, '/zookeeper')) throw invalid('/zookeeper belongs to the server and cannot be imported')
}

function numberOf(text: string): number {
  if (Number(text) > NUMBER_MAX) throw invalid(`the zxid or time ${text} is above 2^52`)
  return Number(text)
}

function importedOf(given: ImportedNode__Output, root: string): ImportedZnode {
  const { path, acl, version, aversion, creates } = given
  expectPath(path)
  if (!isWithin(path, root) && !isWithin(root, path)) throw invalid(`${path} is neither below ${root} nor above it`)
  if (acl.length === 0) throw invalid(`${path} has no ACL`)
  const node = {
    ...newZnode(numberOf(given.czxid), numberOf(given.ctime), acl),
    mzxid: numberOf(given.mzxid),
    pzxid: numberOf(given.pzxid),
    mtime: numberOf(given.mtime),
    version,
    aversion,
    creates,
  }
  return { path, node, data: given.nullData ? null : given.data }
}

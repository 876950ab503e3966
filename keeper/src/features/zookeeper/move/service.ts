/** keeper.v1.ZooKeeper: the keeper's side of `keeper import zookeeper --tree` and `keeper export zookeeper`. */

import type { ImportedNode__Output, ListedNode__Output, TreeMove, ZooKeeperHandlers } from '@keeper/proto'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { readMoves } from '../../../model/read.js'
import { movePurposes, type TreeMoveRecord } from '../../../model/records/tree-move.js'
import { isValidPath } from '../../../model/zookeeper-paths.js'
import { transact } from '../../../runtime/transact.js'
import type { Calls } from '../../../session/grpc/calls.js'
import { newZnode } from '../../../store/tree/operations.js'
import { isWithin } from '../../../store/tree/tree.js'
import type { ImportedZnode, TreeReader } from '../../../store/tree/types.js'
import type { Platform } from '../../feature.js'
import type { PortsCall } from '../port-limits.js'
import { beginTree } from '../propose.js'
import type { ZooKeeperOptions } from '../types.js'
import { closeSubtree, importStep, isExportedBy, movesDigest, openSubtree } from './closure.js'

/** The greatest imported zxid or time. It leaves room for increments below `Number.MAX_SAFE_INTEGER`. */
const NUMBER_MAX = 2 ** 52

interface Ports {
  /** This member's options; undefined if it has no port. */
  readonly port: ZooKeeperOptions | undefined
  readonly ports: PortsCall
}

/** Serves moves: migrations of a subtree between ZooKeeper and Keeper. Every method is idempotent. */
export function moveService(platform: Platform, calls: Calls, { port, ports }: Ports): ZooKeeperHandlers {
  const { member } = platform
  const { store } = member
  const newestTree = async (root: string): Promise<TreeReader> => {
    expectPath(root)
    await beginTree(platform)
    await member.linearizableRead()
    return store.tree
  }
  return {
    Inspect: calls.unary(async ({ root, sourceSession, withPorts }) => {
      const asked = withPorts ? await ports.all(undefined, limits.peerAskTimeoutMs) : undefined
      const tree = await newestTree(root)
      // `sourceSession` is the command's session at the source. If it exists here, the source is this cluster.
      if (tree.session(BigInt(sourceSession)))
        throw invalidArgument('the source is this cluster itself: give the addresses of ZooKeeper’s own servers')
      const moves = readMoves(store)
      // A subtree that was exported back to ZooKeeper no longer counts as moved.
      const hasGoneBack = (path: string): boolean => moves.some((one) => isExportedBy(one, path))
      return {
        moves: moves.map((one) => moveOf(hasGoneBack(one.root) ? { ...one, moved: undefined } : one)),
        ephemerals: tree
          .ephemerals()
          .filter((path) => isWithin(path, root))
          .slice(0, limits.zkStepNodes),
        zxid: tree.zxid,
        nodeBytesMax: port?.requestBytesMax ?? limits.zkFrameBytesMax,
        hasPort: port !== undefined,
        movesDigest: movesDigest(moves, root),
        ...(asked && {
          ports: asked.answers,
          unreachable: asked.unreachable,
          freeBytes: Math.max(0, limits.storeBytesMax - store.bytesInUse()),
        }),
      }
    }),
    ListNodes: calls.unary(async ({ root, after }) => {
      const tree = await newestTree(root)
      if (after && !isWithin(after, root)) throw invalidArgument(`after: expected a path below ${root}`)
      return { nodes: listNodes(tree, root, after, limits.zkStepNodes) }
    }),
    CloseSubtree: calls.unary(async ({ root, run, source, excluded, author, ...given }, caller) => {
      const purpose = movePurposes.find((known) => known === given.purpose)
      if (!purpose) throw invalidArgument(`purpose: expected ${movePurposes.join(', ')}`)
      if (!/^[\w-]{1,64}$/.test(run)) throw invalidArgument('run: expected 1 to 64 letters, digits and dashes')
      expectLength('the servers of the source', source, limits.zkSourceChars)
      expectLength('the excluded paths', excluded.join(''), limits.zkExcludedChars)
      excluded.forEach(expectPath)
      if (excluded.some((path) => path === root || !isWithin(path, root)))
        throw invalidArgument(`excluded: expected paths below ${root}`)
      await newestTree(root)
      const closing = { run, purpose, source, excluded, author: author || caller.principal }
      return moveOf(await transact(platform, caller, (tx) => closeSubtree(tx, root, closing, given.movesDigest)))
    }),
    Import: calls.unary(async ({ root, run, step, deletes, ...given }, { principal }) => {
      const count = given.nodes.length + deletes.length
      if (count > limits.zkStepNodes)
        throw new KeeperError('E_TOO_MANY', `${count} nodes in one request, limit ${limits.zkStepNodes}`)
      if (!run) throw invalidArgument('run: expected the id that CloseSubtree got')
      const tree = await newestTree(root)
      const [zxid, nodes] = [numberOf(given.zxid), given.nodes.map((node) => importedOf(node, root, tree))]
      await transact(platform, { principal, skipsBarrier: true }, (tx) =>
        importStep(tx, { root, run, step, zxid, nodes, deletes }),
      )
      return { zxid: store.tree.zxid }
    }),
    OpenSubtree: calls.unary(async (request, caller) => {
      expectPath(request.root)
      if (request.prefix && !isWithin(request.root, request.prefix))
        throw invalidArgument('prefix: expected the root or an ancestor')
      await transact(platform, caller, (tx) =>
        openSubtree(tx, { ...request, sourceZxid: numberOf(request.sourceZxid) }),
      )
      return { zxid: store.tree.zxid, stillClosed: store.tree.isClosed(request.root) }
    }),
  }
}

/**
 * A `closure` keeps clients out of the subtree during a move. `leftOut` has the paths that the finished move
 * excluded, and `excluded` those of the move in progress.
 */
const moveOf = ({ root, moved, closure }: TreeMoveRecord): TreeMove => ({
  root,
  hasMoved: moved !== undefined,
  sourceZxid: moved?.sourceZxid ?? 0,
  leftOut: [...(moved?.excluded ?? [])],
  closedFor: closure?.purpose ?? '',
  excluded: [...(closure?.excluded ?? [])],
  partial: closure?.isPartial ?? false,
  source: closure?.source ?? '',
  prefix: moved?.prefix ?? '',
})

/** The nodes at and below `root` that follow the path `after`, which may be empty. */
export const listNodes = (tree: TreeReader, root: string, after: string, limit: number): ListedNode__Output[] =>
  [...(after ? [] : [root]), ...tree.below(root, after || root, limit)].flatMap((path) => {
    const node = tree.node(path)
    if (!node) return []
    const { origin, lifetime, aversion, creates } = node
    const zxids = { czxid: String(node.czxid), mzxid: String(node.mzxid), pzxid: String(node.pzxid) }
    return { path, origin, ephemeral: lifetime === 'ephemeral', ctime: String(node.ctime), aversion, creates, ...zxids }
  })

function expectPath(path: string): void {
  if (!isValidPath(path)) throw invalidArgument(`${JSON.stringify(path.slice(0, 200))} is not a valid path`)
  if (isWithin(path, '/zookeeper')) throw invalidArgument('/zookeeper belongs to the server and cannot move')
}

function expectLength(what: string, { length }: string, most: number): void {
  if (length > most) throw new KeeperError('E_TOO_LARGE', `${what} have ${length} characters, limit ${most}`)
}

function numberOf(text: string): number {
  if (Number(text) > NUMBER_MAX) throw invalidArgument(`the zxid or time ${text} is above 2^52`)
  return Number(text)
}

function importedOf(given: ImportedNode__Output, root: string, tree: TreeReader): ImportedZnode {
  const { path, acl, version, aversion, creates } = given
  expectPath(path)
  if (!isWithin(path, root) && !isWithin(root, path))
    throw invalidArgument(`${path} is neither below ${root} nor above it`)
  if (acl.length === 0) throw invalidArgument(`${path} has no ACL`)
  const node = {
    ...newZnode(numberOf(given.czxid), numberOf(given.ctime), acl),
    mzxid: numberOf(given.mzxid),
    pzxid: numberOf(given.pzxid),
    mtime: numberOf(given.mtime),
    version,
    aversion,
    creates,
  }
  // Large data arrives in parts. `appends` marks a part that continues the stored data.
  const old = given.appends ? tree.node(path) : undefined
  const head = old && tree.data(path, old)
  return { path, node, data: given.nullData ? null : head ? Buffer.concat([head, given.data]) : given.data }
}

import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { TxnOutcome } from '../commands/txn.js'
import type { RevisionEvents } from '../keys/keyspace.js'
import { rollback } from '../pages/journal.js'
import type { State } from '../state.js'
import { openAcl } from './acl.js'
import { applyEdit, importNodes } from './edits.js'
import { applyOperation, deleteLeaf, isExpired, newZnode, type Step, type TreeWriter } from './operations.js'
import { parentOf, type Tree } from './tree.js'
import {
  type Attached,
  Code,
  Permission,
  type RequestOutcome,
  type TreeAction,
  type TreeCommandResult,
  type TreeEdit,
  type TreeOperation,
  type TreeSession,
  type WrittenNode,
  ZXIDS_PER_EPOCH,
} from './types.js'

/** Caps how far one restore raises the zxid. The store epoch may jump by trillions, and a zxid must stay below 2^53. */
const EPOCH_STEP_MAX = 1_000

/**
 * Executes one action. Throws E_SESSION_UNKNOWN, E_FENCED (the session has a newer connection), E_TREE_CLOSED (the
 * path is closed for a migration), and E_CONFLICT for an import.
 */
export function executeTree(
  action: TreeAction,
  state: State,
  change: RevisionEvents,
): TxnOutcome & { tree?: TreeCommandResult } {
  const { tree } = state
  switch (action.kind) {
    case 'open': {
      // Lease id 0n lets the store choose the id, which also becomes the session id.
      const { id, ttlSeconds } = state.system.keyspace.grant(0n, action.ttlSeconds, change)
      tree.putSession(id, { attachment: 1, timeoutMs: action.timeoutMs, passwordHash: action.passwordHash })
      const attached = { session: id, attachment: 1 }
      return { succeeded: true, results: [{ kind: 'leaseGrant', id, ttlSeconds }], tree: { attached } }
    }
    case 'attach': {
      const { session } = action
      const before = sessionOf(tree, session)
      const attachment = before.attachment + 1
      tree.putSession(session, { ...before, attachment })
      change.treeEvents.push({ type: 'detached', session })
      return { succeeded: true, results: [], tree: { attached: { session, attachment } } }
    }
    case 'write': {
      expectAttached(tree, action)
      for (const operations of action.requests) for (const operation of operations) expectOpen(tree, operation)
      const outcomes = action.requests.map((operations) => applyRequest(operations, action, state, change))
      tree.saveCounters()
      return { succeeded: true, results: [], tree: { outcomes } }
    }
    case 'close':
      expectAttached(tree, action)
      state.system.keyspace.revoke(action.session, change)
      break
    case 'begin':
      begin(action.storeEpoch, state, change)
      break
    case 'reap':
      inOneStep(tree, change, (step) => {
        for (const path of action.paths) if (isExpired(tree.node(path), step.wallMs)) deleteLeaf(path, step)
      })
      break
    case 'clear':
      inOneStep(tree, change, (step) => clear(action.paths, step))
      break
    case 'import':
      inOneStep(tree, change, (step) => importNodes(action.nodes, action.root, step), action.zxid)
  }
  return { succeeded: true, results: [] }
}

/** Applies Keeper's own edits to the tree, all under one zxid. Throws E_CONFLICT for an import. */
export function editTree(edits: readonly TreeEdit[], tree: Tree, change: RevisionEvents): void {
  if (tree.zxid === 0) throw new KeeperError('E_CONFLICT', 'the tree has not begun')
  const leastZxid = edits.reduce((most, edit) => Math.max(most, edit.kind === 'import' ? edit.zxid : 0), 0)
  const applyAll = (step: Step): void => {
    for (const edit of edits) applyEdit(edit, step)
  }
  inOneStep(tree, change, applyAll, leastZxid)
}

/** Ends the session that has this lease, if there is one, and deletes its ephemeral nodes. Never fails. */
export function endTreeSession(session: bigint, tree: Tree, change: RevisionEvents): void {
  if (!tree.deleteSession(session)) return
  change.treeEvents.push({ type: 'detached', session })
  inOneStep(tree, change, (step) => {
    for (const path of tree.ephemerals(session)) deleteLeaf(path, step)
  })
}

/** True if the action may make the store larger. Sessions do not count, because a client needs one to delete nodes. */
export const growsTree = (action: TreeAction): boolean =>
  action.kind === 'import' ||
  (action.kind === 'write' && action.requests.flat().some((operation) => 'data' in operation || 'acl' in operation))

function sessionOf(tree: Tree, id: bigint): TreeSession {
  const session = tree.session(id)
  if (!session) throw new KeeperError('E_SESSION_UNKNOWN', `ZooKeeper session 0x${id.toString(16)} has ended`)
  return session
}

function expectAttached(tree: Tree, { session, attachment }: Attached): void {
  if (sessionOf(tree, session).attachment !== attachment)
    throw new KeeperError('E_FENCED', `ZooKeeper session 0x${session.toString(16)} has a newer connection`)
}

/**
 * Throws E_TREE_CLOSED if the operation's path is closed for a migration. There is one exception: creating a node
 * that exists and is an ancestor of an open subtree. That create fails with NodeExists, as ZooKeeper recipes expect.
 */
function expectOpen(tree: Tree, operation: TreeOperation): void {
  if (operation.kind === 'refused') return
  if (operation.kind === 'create' && operation.sequential) tree.expectOpen(parentOf(operation.path))
  else tree.expectOpen(operation.path, operation.kind === 'create')
}

function inOneStep(tree: Tree, { wallMs, treeEvents }: RevisionEvents, act: (step: Step) => void, leastZxid = 0): void {
  const zxid = Math.max(tree.zxid + 1, leastZxid)
  act({ tree, zxid, wallMs, events: treeEvents })
  tree.zxid = zxid
  tree.saveCounters()
}

function applyRequest(
  operations: readonly TreeOperation[],
  writer: TreeWriter,
  { tree, journal }: State,
  { wallMs, treeEvents: events }: RevisionEvents,
): RequestOutcome {
  const step = { tree, zxid: tree.zxid + 1, wallMs, events }
  const eventsBefore = events.length
  const written: WrittenNode[] = []
  for (const operation of operations) {
    const result = applyOperation(operation, writer, step)
    // A number is a ZooKeeper error code. The whole request fails, and takes no zxid.
    if (typeof result === 'number') {
      rollback(journal)
      events.length = eventsBefore
      return { zxid: tree.zxid, code: result, written }
    }
    written.push(result)
  }
  // Commit this request, so that a later request of the same command rolls back only its own changes.
  journal.length = 0
  tree.zxid = step.zxid
  return { zxid: step.zxid, code: Code.ok, written }
}

function begin(storeEpoch: number, { tree, system }: State, change: RevisionEvents): void {
  // A zxid of 0 means that the tree is unused. It gets the nodes that a new ZooKeeper has.
  if (tree.zxid === 0) {
    const empty = newZnode(0, 0, openAcl)
    const readOnly = [{ scheme: 'world', id: 'anyone', permissions: Permission.read }]
    const none = new Uint8Array()
    tree.add('/', { ...empty, children: 1 }, none)
    tree.add('/zookeeper', { ...empty, children: 2 }, none)
    tree.add('/zookeeper/config', { ...empty, aversion: -1, acl: readOnly }, none)
    tree.add('/zookeeper/quota', empty, none)
    tree.zxid = 1
  } else if (storeEpoch > tree.storeEpoch) {
    // The store was restored. End all sessions and raise the zxid, because clients have seen changes that it lacks.
    for (const id of tree.sessionIds()) system.keyspace.revoke(id, change)
    tree.zxid += Math.min(storeEpoch - tree.storeEpoch, EPOCH_STEP_MAX) * ZXIDS_PER_EPOCH
  }
  tree.storeEpoch = storeEpoch
  tree.saveCounters()
}

/** Deletes the subtrees leaf by leaf, at most `zkStepNodes` nodes. A larger subtree needs another command. */
function clear(paths: readonly string[], step: Step): void {
  let left: number = limits.zkStepNodes
  for (const path of paths) for (; left > 0 && step.tree.node(path); left--) deleteLeaf(step.tree.leafOf(path), step)
}

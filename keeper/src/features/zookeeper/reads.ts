/** Requests that this member answers at once, from its own store. */

import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isRoleLine, readLines } from '../../model/bridge.js'
import { isJustRestored, listsWithheld } from '../../model/restored.js'
import { isValidPath } from '../../model/zookeeper-paths.js'
import { permits } from '../../store/tree/acl.js'
import { isWithin } from '../../store/tree/tree.js'
import { Code, EventType, Permission, type TreeReader, type Znode } from '../../store/tree/types.js'
import type { StoreReader } from '../../store/types.js'
import type { Credentials } from './credentials.js'
import { Watch, type Watcher, type ZnodeWatches } from './watches.js'
import { eventFrame, type JuteReader, JuteWriter, Malformed, Op } from './wire.js'

export interface ReadContext {
  readonly store: StoreReader
  readonly tree: TreeReader
  readonly session: bigint
  readonly client: Credentials
  readonly watches: ZnodeWatches
  readonly watcher: Watcher
}

/** A result code without a body, or a function that writes the body of a success. */
type Answer = number | ((to: JuteWriter) => void)
type Read = (from: JuteReader, context: ReadContext) => Answer

const reads = new Map<number, Read>([
  [Op.ping, () => Code.ok],
  [Op.exists, exists],
  [Op.getData, (from, context) => getData(from.text(), from.boolean(), context)],
  [Op.getChildren, (from, context) => getChildren(from.text(), from.boolean(), context)],
  [Op.getChildren2, (from, context) => getChildren(from.text(), from.boolean(), context, true)],
  [Op.multiRead, multiRead],
  [Op.getAcl, getAcl],
  [Op.getAllChildrenNumber, getAllChildrenNumber],
  [Op.getEphemerals, getEphemerals],
  [Op.whoAmI, whoAmI],
  [Op.addWatch, addWatch],
  [Op.checkWatches, (from, context) => findWatches(from, context, false)],
  [Op.removeWatches, (from, context) => findWatches(from, context, true)],
  [Op.setWatches, (from, context) => setWatches(from, context, oneShotLists)],
  [Op.setWatches2, (from, context) => setWatches(from, context, [...oneShotLists, ...persistentLists])],
])

/** Writes the response to a read; an unknown type gets `unimplemented`. If it throws, it has written nothing. */
export function answerRead(xid: number, type: number, from: JuteReader, to: JuteWriter, context: ReadContext): void {
  const answer = reads.get(type)?.(from, context) ?? Code.unimplemented
  if (typeof answer === 'number') to.reply(xid, context.tree.zxid, answer)
  else answer(to.reply(xid, context.tree.zxid, Code.ok))
  to.end()
}

/** ClickHouse reads these paths to detect its own server, ClickHouse Keeper. It tolerates only the error NoNode. */
const probes = /^\/keeper(?:\/(?:api_version|feature_flags|availability_zone|config))?$/

/** The answer to a read that the access file does not allow. */
const refusal = (path: string, { tree, client }: ReadContext): number =>
  probes.test(path) && !tree.node(path) ? Code.noNode : client.refuse('read', path)

/** Returns the node, or a ZooKeeper error code. Sets a watch of the kind `watch`, unless that is 0. */
function find(path: string, context: ReadContext, watch: number, needed: number = Permission.read): Znode | number {
  const { store, tree, client, watches, watcher } = context
  if (!client.may('read', path)) return refusal(path, context)
  tree.expectOpen(path)
  expectListed(store, path)
  const node = tree.node(path)
  if (!node) return Code.noNode
  client.noteUse('read', path)
  if (!permits(node.acl, needed, client.identities)) return Code.noAuth
  return watch === 0 || watches.add(watcher, path, watch) ? node : Code.badArguments
}

/** Checks no ACL, as in ZooKeeper 3.8.0, and also watches a node that is missing. */
function exists(from: JuteReader, context: ReadContext): Answer {
  const { store, tree, client, watches, watcher } = context
  const [path, isWatched] = [from.text(), from.boolean()]
  if (path.includes('\0')) return Code.badArguments
  // Without `read`, a client may still test an ancestor of a readable node, but may not watch it.
  if (!client.may('read', path) && (isWatched || !client.isAncestorOfReadable(path)))
    return isWatched ? client.refuse('read', path) : refusal(path, context)
  tree.expectOpen(path, true)
  // A client that registers itself tests the parent first, without a watch.
  if (isWatched) expectListed(store, path)
  if (isWatched && !watches.add(watcher, path, Watch.data)) return Code.badArguments
  const node = tree.node(path)
  return node ? (to) => to.stat(node) : Code.noNode
}

function getData(path: string, isWatched: boolean, context: ReadContext): Answer {
  const node = find(path, context, isWatched ? Watch.data : 0)
  return typeof node === 'number' ? node : (to) => to.buffer(context.tree.data(path, node)).stat(node)
}

function getChildren(path: string, isWatched: boolean, context: ReadContext, withStat = false): Answer {
  const node = find(path, context, isWatched ? Watch.children : 0)
  if (typeof node === 'number') return node
  return (to) => {
    to.int(node.children)
    context.tree.eachChild(path, (name) => to.buffer(name))
    if (withStat) to.stat(node)
  }
}

/** Each operation succeeds or fails alone. None sets a watch, because ZooKeeper ignores that flag here. */
function multiRead(from: JuteReader, context: ReadContext): Answer {
  const operations = from.operations((type) => {
    if (type !== Op.getData && type !== Op.getChildren) throw new Malformed(`type ${type} in a multiRead`)
    // Read and ignore the watch flag.
    const [path] = [from.text(), from.boolean()]
    return { type, path }
  })
  const results = new JuteWriter()
  for (const { type, path } of operations) {
    const answer = (type === Op.getData ? getData : getChildren)(path, false, context)
    // Each result starts with ZooKeeper's multi header: type (-1 for an error), done, code. `done` ends the list.
    if (typeof answer === 'number') results.int(-1).boolean(false).int(answer).int(answer)
    else answer(results.int(type).boolean(false).int(Code.ok))
    if (results.length > limits.zkMultiReadBytesMax)
      throw new KeeperError('E_TOO_LARGE', `a multiRead gives more than ${limits.zkMultiReadBytesMax} bytes: split it`)
  }
  return (to) => to.raw(results.take()).int(-1).boolean(true).int(-1)
}

const userOf = (digest: string): string => digest.slice(0, digest.indexOf(':'))

/** Returns a node's ACL. Only an admin of the node sees the password hashes. */
function getAcl(from: JuteReader, context: ReadContext): Answer {
  const node = find(from.text(), context, 0, Permission.read | Permission.admin)
  if (typeof node === 'number') return node
  const shown = permits(node.acl, Permission.admin, context.client.identities)
    ? node.acl
    : node.acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: `${userOf(entry.id)}:x` } : entry))
  return (to) => to.acl(shown).stat(node)
}

function getAllChildrenNumber(from: JuteReader, context: ReadContext): Answer {
  const path = from.text()
  const node = find(path, context, 0)
  return typeof node === 'number' ? node : (to) => to.int(context.tree.descendants(path))
}

function getEphemerals(from: JuteReader, { tree, session, client }: ReadContext): Answer {
  const prefix = from.text()
  const paths = tree.ephemerals(session).filter((path) => path.startsWith(prefix) && client.may('read', path))
  return (to) => to.list(paths, (path) => to.text(path))
}

function whoAmI(_from: JuteReader, { client }: ReadContext): Answer {
  return (to) =>
    to.list(client.identities, ({ scheme, id }) => to.text(scheme).text(scheme === 'digest' ? userOf(id) : id))
}

function addWatch(from: JuteReader, { store, tree, client, watches, watcher }: ReadContext): Answer {
  const path = from.text()
  const kind = [Watch.persistent, Watch.recursive][from.int()]
  if (kind === undefined || !isValidPath(path)) return Code.badArguments
  if (!client.may('read', path)) return client.refuse('read', path)
  tree.expectOpen(path)
  expectListed(store, path, { isRecursive: kind === Watch.recursive })
  return watches.add(watcher, path, kind) ? (to) => to.int(Code.ok) : Code.badArguments
}

/** The watch kinds, indexed by ZooKeeper's `WatcherType`. */
const watcherTypes = [undefined, Watch.children, Watch.data, Watch.any, Watch.persistent, Watch.recursive]

function findWatches(from: JuteReader, { watches, watcher }: ReadContext, removes: boolean): Answer {
  const path = from.text()
  const kinds = watcherTypes[from.int()]
  if (kinds === undefined) throw new Malformed('an unknown type of watcher')
  if ((watches.kindsOf(watcher, path) & kinds) === 0) return Code.noWatcher
  if (removes) watches.remove(watcher, path, kinds)
  return Code.ok
}

interface WatchList {
  readonly kind: number
  /** The event that the client has missed since it saw the zxid `seen`. */
  missed?(node: Znode | undefined, seen: number): number | undefined
}

const changedSince =
  (field: 'mzxid' | 'pzxid', type: number) =>
  (node: Znode | undefined, seen: number): number | undefined => {
    if (!node) return EventType.deleted
    return node[field] > seen ? type : undefined
  }

/** The lists of `setWatches` in wire order: data watches, watches for a missing node, and child watches. */
const oneShotLists: readonly WatchList[] = [
  { kind: Watch.data, missed: changedSince('mzxid', EventType.dataChanged) },
  { kind: Watch.data, missed: (node) => node && EventType.created },
  { kind: Watch.children, missed: changedSince('pzxid', EventType.childrenChanged) },
]
const persistentLists: readonly WatchList[] = [{ kind: Watch.persistent }, { kind: Watch.recursive }]

/** Restores the watches of a client's last connection. Events that it has missed come before the answer. */
function setWatches(from: JuteReader, context: ReadContext, lists: readonly WatchList[]): Answer {
  const { tree, client, watches, watcher } = context
  const seen = from.long()
  const wanted = lists.flatMap((list) => from.list(() => ({ list, path: from.text() })))
  for (const { path } of wanted) if (client.may('read', path)) tree.expectOpen(path)
  let code: number = Code.ok
  for (const { list, path } of wanted) {
    const missed = list.missed?.(tree.node(path), seen)
    if (!client.may('read', path)) code = client.refuse('read', path)
    else if (missed !== undefined) watcher.notify(eventFrame(missed, path))
    else if (!watches.add(watcher, path, list.kind)) code = Code.badArguments
  }
  return code
}

/**
 * Just after a restore, the children of a role's node are those of the snapshot, and no client may read or watch them. Throws E_UNAVAILABLE for such a node.
 * That closes the connection, because clients keep their caches through a lost connection, and read again on the next one.
 */
function expectListed(store: StoreReader, path: string, { isRecursive = false } = {}): void {
  if (!isJustRestored(store)) return
  const isOfList = (parent: string): boolean => isWithin(path, parent) || (isRecursive && isWithin(parent, path))
  if (readLines(store).some((line) => isRoleLine(line) && isOfList(line.to))) throw listsWithheld()
}

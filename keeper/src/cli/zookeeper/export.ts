/** `keeper export zookeeper`: writes the tree as a data directory of ZooKeeper. */

import { createReadStream } from 'node:fs'
import { mkdir, mkdtempDisposable, readdir, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { syncFolder } from '../../base/platform.js'
import { withRetries } from '../../client/retry.js'
import { untilStopped } from '../../client/until-stopped.js'
import { expectFile } from '../../features/members/snapshots/restore.js'
import { readMoves } from '../../model/read.js'
import { closureText } from '../../model/records/tree-move.js'
import { builtInPaths } from '../../model/zookeeper-paths.js'
import { decodeSnapshot } from '../../node/snapshots/format.js'
import { createStore } from '../../store/store.js'
import { ancestorsOf, isInSubtree, isWithin, parentOf } from '../../store/tree/tree.js'
import { type Acl, type ImportedZnode, type Znode, ZXIDS_PER_EPOCH } from '../../store/tree/types.js'
import type { StateReader, StoreReader } from '../../store/types.js'
import type { Context } from '../context.js'
import { findingsOf, type ImportFinding, printWarnings } from './findings.js'
import type { Prefix } from './prefix.js'
import { encodeZooKeeperSnapshot, type SnapshotContent } from './snapshot-file.js'
import { ZnodeTarget } from './target.js'

export interface ExportOptions {
  /** Keeper's path, which includes the prefix. */
  readonly root: string
  readonly prefix: Prefix
  readonly out: string
  readonly close?: boolean
  /** A file of `keeper snapshot save`, in place of running keepers. */
  readonly snapshot?: string
  readonly timeoutMs: number
}

const POLL_MS = 500

export async function exportTree(context: Context, options: ExportOptions): Promise<number> {
  const { output } = context
  const { root, out, snapshot } = options
  const folder = join(out, 'version-2')
  if ((await readdir(folder).catch(() => [])).length > 0)
    throw new KeeperError('E_DATA_EXISTS', `${folder} is not empty, and ZooKeeper would mix its files with the export`)
  // A folder that cannot be written must fail before the subtree is closed.
  await using partial = await mkdir(out, { recursive: true })
    .then(() => mkdtempDisposable(`${folder}.`))
    .catch((cause: NodeJS.ErrnoException) => {
      throw invalidArgument(`--out: cannot write to ${out}: ${cause.code}`)
    })
  if (options.close) await closeAndWait(context, options)
  const store = await (snapshot
    ? expectFile(snapshot).then(() => loadStore(createReadStream(snapshot)))
    : downloadStore(context))
  const closed = store.tree.isClosed(root)
  if (options.close && !closed)
    throw new KeeperError('E_CONFLICT', `another command has opened ${root}: see keeper events`)
  const { findings, ...exported } = contentOf(store, root)
  const content = { ...exported, nodes: withoutPrefix(exported.nodes, options.prefix) }
  // Clients may see later zxids on Keeper, and ZooKeeper refuses a client that is ahead of it.
  const epoch = Math.floor(store.tree.zxid / ZXIDS_PER_EPOCH) + 1
  const zxid = (epoch * ZXIDS_PER_EPOCH).toString(16)
  output.progress(`writing ${content.nodes.length} nodes`)
  await writeFile(join(partial.path, `snapshot.${zxid}`), encodeZooKeeperSnapshot(content), { flush: true })
  for (const name of ['acceptedEpoch', 'currentEpoch'])
    await writeFile(join(partial.path, name), String(epoch), { flush: true })
  await syncFolder(partial.path)
  await rename(partial.path, folder)
  await syncFolder(out)

  const [file, nodes] = [join(folder, `snapshot.${zxid}`), content.nodes.length]
  printWarnings(output, findings)
  if (output.json) output.value({ root, file, nodes, zxid: `0x${zxid}`, closed, findings })
  else {
    output.line(`${file} · ${nodes} nodes · zxid 0x${zxid} · ${root} is ${closed ? 'closed' : 'open'} on Keeper`)
    output.line(`Start each server of ZooKeeper with a copy of ${folder} in its dataDir, and an empty dataLogDir.`)
    output.line('The snapshot replaces all data of an ensemble: if the old one has other live paths, start a new one.')
  }
  return ExitCode.done
}

/**
 * Closes the subtree to clients, and waits until it has no ephemeral nodes. Rejects with E_TREE_IN_USE on timeout.
 */
async function closeAndWait(context: Context, { root, timeoutMs }: ExportOptions): Promise<void> {
  const { client, output, signal } = context
  if ((await client.call('zookeeper', 'ListNodes', { root })).nodes.length === 0) throw missing(root)
  await new ZnodeTarget(context, { root, excluded: [] }).close('export', '')
  output.error(closureText(root, { purpose: 'export', source: '', excluded: [] }))
  const deadline = performance.now() + timeoutMs
  for (let polls = 0; ; polls++) {
    const { ephemerals } = await client.call('zookeeper', 'Inspect', { root })
    if (ephemerals.length === 0) return
    const text = `live sessions hold ephemeral nodes on Keeper: ${briefList(ephemerals)}`
    if (signal.aborted || performance.now() >= deadline) throw new KeeperError('E_TREE_IN_USE', text)
    if (polls === 0) output.error(`waiting up to ${timeoutMs / 1000} s: ${text}`)
    await sleep(POLL_MS)
  }
}

/** Makes the prefix the root. Parents stay first. Throws E_CONFLICT. */
function withoutPrefix(nodes: readonly ImportedZnode[], prefix: Prefix): readonly ImportedZnode[] {
  if (!prefix.isSet) return nodes
  const reserved = nodes.find(({ path }) => prefix.isReserved(path))
  if (reserved)
    throw new KeeperError('E_CONFLICT', `${reserved.path} would replace ZooKeeper’s own node: export without --prefix`)
  const own = nodes
    .filter(({ path }) => isWithin(path, prefix.path))
    .map((one) => ({ ...one, path: prefix.inEnsemble(one.path) }))
  return own.concat(nodes.filter(({ path }) => isWithin(path, '/zookeeper')))
}

const missing = (root: string): KeeperError => new KeeperError('E_NOT_FOUND', `Keeper's tree has no node ${root}`)

/**
 * Builds the exported ACL of a bridge node, which mirrors a config or process and is read-only in Keeper. Its readers
 * get the permissions that they have on its parent.
 */
const editableAcl = (node: Znode, parent: Znode): Acl =>
  node.acl.map((entry) => {
    const above = parent.acl.filter(
      ({ scheme, id }) => scheme === 'world' || (scheme === entry.scheme && id === entry.id),
    )
    return { ...entry, permissions: above.reduce((all, { permissions }) => all | permissions, entry.permissions) }
  })

/** The nodes and sessions to export from `root`. Throws E_TREE_CLOSED if an import is unfinished, and E_NOT_FOUND. */
export function contentOf(store: StoreReader, root: string): SnapshotContent & { readonly findings: ImportFinding[] } {
  const { tree } = store
  const exported: string[] = []
  // The root, and the paths below it that a closure excludes. Each one that is still open gets a warning.
  const parts = [root]
  for (const { root: other, closure } of readMoves(store)) {
    if (closure?.isPartial && (isWithin(other, root) || isInSubtree(root, { ...closure, root: other })))
      throw new KeeperError('E_TREE_CLOSED', closureText(other, closure))
    if (closure?.purpose === 'export' && other !== root && isWithin(other, root)) exported.push(other)
    parts.push(...(closure?.excluded.filter((path) => isWithin(path, root)) ?? []))
  }
  if (!tree.node(root)) throw missing(root)
  const all = [...new Set([...builtInPaths, ...ancestorsOf(root), root, ...tree.below(root, root, Infinity)])].map(
    (path): ImportedZnode => {
      const node = tree.node(path) as Znode
      if (node.origin === 'bridge') node.acl = editableAcl(node, tree.node(parentOf(path)) as Znode)
      return { path, node, data: tree.data(path, node) }
    },
  )
  const where = (test: (node: Znode) => boolean): string[] =>
    all.filter(({ node }) => test(node)).map(({ path }) => path)
  // A bridge node mirrors a config or a process. Only the node of a process has an owner session.
  const isProcess = ({ origin, owner }: Znode): boolean => origin === 'bridge' && owner !== 0n
  const owners = all.flatMap(({ node }) => (node.lifetime === 'ephemeral' ? [node.owner] : []))
  return {
    nodes: all.filter(({ node }) => !isProcess(node)),
    // Clients cannot resume these sessions, but may rely on their locks for one more session timeout.
    sessions: new Map(owners.map((id) => [id, tree.session(id)?.timeoutMs ?? limits.zkTimeoutMsMax])),
    findings: findingsOf({
      'exported-before': exported,
      open: parts.filter((path) => !tree.isClosed(path)),
      'live-session': where(({ lifetime }) => lifetime === 'ephemeral'),
      ttl: where(({ lifetime }) => lifetime === 'ttl'),
      'max-buffer': where(({ dataLength }) => dataLength >= limits.zkFrameBytesMax),
      'bridged-config': where((node) => node.origin === 'bridge' && !isProcess(node)),
      'bridged-process': where(isProcess),
    }),
  }
}

/** Downloads a snapshot, which holds the tree at one moment and does not pause the keeper. */
export function downloadStore({ client, output, signal }: Context): Promise<StoreReader> {
  async function* pieces(reached: () => void): AsyncGenerator<Uint8Array> {
    // No file keeps this snapshot, so it is never confirmed as a backup.
    const call = await client.watch('snapshots', 'Save', { needsConfirm: true })
    reached()
    for await (const { bytes, records } of untilStopped(call, signal, 'stopped')) {
      output.progress(`${records} records read`)
      yield bytes
    }
  }
  return withRetries((reached) => loadStore(pieces(reached)), { client, signal })
}

/** An empty disk. A store reads only blobs and history from its disk, and the tree needs neither. */
const noDisk: StateReader = { generation: 0, get: async () => undefined, getSync: () => undefined, async *iterate() {} }

/** Loads a store from the bytes of a snapshot file. Rejects with E_BAD_SNAPSHOT or E_DATA_VERSION. */
export async function loadStore(pieces: AsyncIterable<Uint8Array>): Promise<StoreReader> {
  const { header, records } = await decodeSnapshot(pieces)
  const store = createStore({ reader: noDisk })
  await store.load(header.index, header.term, records)
  return store
}

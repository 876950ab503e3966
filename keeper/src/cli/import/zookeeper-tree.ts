/** `keeper import zookeeper --tree`: copies nodes into the tree that keepers serve to ZooKeeper's clients. */

import type { ImportedNode } from '@keeper/proto'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isKnownIdentity } from '../../features/zookeeper/credentials.js'
import { isValidPath } from '../../features/zookeeper/paths.js'
import { JuteReader, Op } from '../../features/zookeeper/wire.js'
import { folderOf } from '../../store/tree/tree.js'
import { type Acl, Code } from '../../store/tree/types.js'
import type { Context } from '../client/context.js'
import { exact } from '../client/exact.js'
import { type Place, parsePlace } from './place.js'
import { NodeError, ZooKeeperReader } from './zookeeper-client.js'
import { text, unwatched } from './zookeeper-wire.js'

export interface TreeImportOptions {
  /** `user:password` for the source. */
  readonly auth?: string | undefined
  readonly replace?: boolean | undefined
}

interface Copied {
  readonly node: ImportedNode & { readonly path: string; readonly acl: Acl }
  /** About its size in a request. */
  readonly bytes: number
  readonly hasChildren: boolean
}

const ZXIDS_PER_EPOCH = 2 ** 32
/** Each election of the old ensemble begins an epoch, and its clients may see some more before they move. */
const EPOCHS_AHEAD = 100

/** Reads all before it writes, so that a source that cannot be read leaves Keeper's tree as it was. */
export async function importTree(context: Context, from: string, options: TreeImportOptions): Promise<number> {
  const { output } = context
  const place = parsePlace(from, 2181)
  const source = new Source(place, options.auth, context)
  const copied = await source.readAll()
  const zxid = `0x${(await write(context, source, copied, options.replace ?? false)).toString(16)}`
  const foreign = copied.filter(({ node }) => !node.acl.every(isKnownIdentity))
  if (foreign[0])
    output.error(
      `warning: ${foreign.length} nodes have ACL entries that match no client of Keeper, such as sasl; the first is ${foreign[0].node.path}`,
    )
  const { root, ephemerals } = source
  if (output.json) output.value({ root, nodes: copied.length, ephemerals, zxid })
  else
    output.line(
      `zookeeper ${place.text} · ${copied.length} nodes copied · ${ephemerals} ephemeral left out · zxid ${zxid}`,
    )
  return ExitCode.done
}

/** Gives the tree's zxid afterwards. */
async function write(context: Context, source: Source, copied: readonly Copied[], replace: boolean): Promise<bigint> {
  const { client, output, signal } = context
  const { root } = source
  const unlessStopped = (): Context['client'] => {
    if (signal.aborted)
      throw new KeeperError('E_STOPPED', 'stopped; the tree holds a part: import again with --replace')
    return client
  }
  while (!(await unlessStopped().call('zookeeper', 'PrepareImport', { root, replace })).ready)
    output.progress(`deleting ${root} in Keeper`)
  let written = 0
  for (const nodes of batchesOf(copied)) {
    await unlessStopped().call('zookeeper', 'Import', { root, nodes })
    written += nodes.length
    output.progress(`${written} of ${copied.length} nodes written`)
  }
  // Last of all, because running clients of the old ensemble are let in from here on.
  const zxid = (Math.floor(source.zxid / ZXIDS_PER_EPOCH) + EPOCHS_AHEAD) * ZXIDS_PER_EPOCH
  return BigInt((await unlessStopped().call('zookeeper', 'Import', { root, zxid })).zxid)
}

function* batchesOf(copied: readonly Copied[]): Generator<ImportedNode[]> {
  let batch: ImportedNode[] = []
  let size = 0
  for (const { node, bytes } of copied) {
    size += bytes
    if (batch.push(node) < limits.zkStepNodes && size < limits.zkTurnBytes) continue
    yield batch
    batch = []
    size = 0
  }
  if (batch.length > 0) yield batch
}

const unreadable = (path: string): KeeperError =>
  new KeeperError(
    'E_INVALID_ARGUMENT',
    `${path}: the source hides its data or ACL; give --auth USER:PASSWORD of its admin or of the super user`,
  )

class Source {
  readonly root: string
  /** The highest that an answer had. */
  zxid = 0
  ephemerals = 0
  readonly #ancestors: readonly string[]
  readonly #reader: ZooKeeperReader
  readonly #context: Context
  #nodes = 0
  #bytes = 0

  constructor({ hosts, path }: Place, auth: string | undefined, context: Context) {
    this.root = `/${path.join('/')}`
    this.#ancestors = path.slice(0, -1).map((_, at) => `/${path.slice(0, at + 1).join('/')}`)
    this.#reader = new ZooKeeperReader(hosts, auth)
    this.#context = context
  }

  /** The root with its ancestors and descendants, parents first. */
  async readAll(): Promise<Copied[]> {
    try {
      await this.#ask(Op.sync, '/')
      const levels = [await this.#each(this.#ancestors, (path) => this.#node(path))]
      let level = await this.#node(this.root)
      if (level.length === 0) throw new KeeperError('E_NOT_FOUND', `the source has no persistent node ${this.root}`)
      while (level.length > 0) {
        levels.push(level)
        const parents = level.filter(({ hasChildren }) => hasChildren).map(({ node }) => node.path)
        const paths = await this.#each(parents, (path) => this.#children(path))
        level = await this.#each(paths, (path) => this.#node(path))
      }
      return levels.flat()
    } finally {
      this.#reader.close()
    }
  }

  async #each<T>(paths: readonly string[], read: (path: string) => Promise<T[]>): Promise<T[]> {
    const found: T[][] = []
    for (let at = 0; at < paths.length; at += limits.importRequestsAtOnce) {
      if (this.#context.signal.aborted) throw new KeeperError('E_STOPPED', 'stopped; nothing was written')
      found.push(...(await Promise.all(paths.slice(at, at + limits.importRequestsAtOnce).map(read))))
      this.#context.output.progress(`${this.#nodes} nodes read`)
    }
    return found.flat()
  }

  async #children(path: string): Promise<string[]> {
    const from = await this.#ask(Op.getChildren, path, unwatched(path))
    const paths = from?.list(() => folderOf(path) + from.text()) ?? []
    return paths.filter((child) => child !== '/zookeeper').sort()
  }

  /** Nothing for a node that is ephemeral or has just been deleted. */
  async #node(path: string): Promise<Copied[]> {
    if (!isValidPath(path)) throw new KeeperError('E_INVALID_ARGUMENT', `${path.slice(0, 200)} is no valid path`)
    const stat = (await this.#ask(Op.exists, path, unwatched(path)))?.stat()
    if (stat?.owner) this.ephemerals++
    if (!stat || stat.owner) return []
    const [value, rules] = await Promise.all([this.#ask(Op.getData, path, unwatched(path)), this.#ask(Op.getAcl, path)])
    if (!value || !rules) return []
    const acl = [...rules.acl()]
    if (acl.some(({ scheme, id }) => scheme === 'digest' && id.endsWith(':x'))) throw unreadable(path)
    const data = value.buffer()
    const { czxid, mzxid, pzxid, ctime, mtime, version, aversion, cversion, children } = value.stat()
    const creates = (cversion + children) >>> 1
    const bytes = acl.reduce((sum, { id }) => sum + id.length, path.length + (data?.length ?? 0))
    this.#count(path, bytes)
    const content = data ? { data } : { nullData: true }
    const node = { path, acl, czxid, mzxid, pzxid, ctime, mtime, version, aversion, creates, ...content }
    return [{ node: exact<ImportedNode>()(node), bytes, hasChildren: children > 0 }]
  }

  #count(path: string, bytes: number): void {
    const { zkFrameBytesMax, zkImportNodesMax, zkImportBytesMax } = limits
    if (bytes > zkFrameBytesMax)
      throw new KeeperError('E_TOO_LARGE', `${path} has ${bytes} bytes, limit ${zkFrameBytesMax}`)
    this.#bytes += bytes
    if (++this.#nodes > zkImportNodesMax || this.#bytes > zkImportBytesMax)
      throw new KeeperError(
        'E_TOO_LARGE',
        `${this.root} has over ${zkImportNodesMax} nodes or ${zkImportBytesMax} bytes: import its subtrees one by one`,
      )
  }

  /** The body of the answer; undefined when there is no such node. */
  async #ask(type: number, path: string, body: Buffer = text(path)): Promise<JuteReader | undefined> {
    try {
      const { frame } = await this.#reader.ask(type, body)
      const from = new JuteReader(frame, 0, frame.length)
      const [, zxid] = [from.int(), from.long(), from.int()]
      this.zxid = Math.max(this.zxid, zxid)
      return from
    } catch (thrown) {
      if (!(thrown instanceof NodeError)) throw thrown
      if (thrown.code === Code.noNode) return undefined
      if (thrown.code === Code.noAuth) throw unreadable(path)
      throw new KeeperError('E_CONNECTION', `${path}: ${thrown.message}`)
    }
  }
}

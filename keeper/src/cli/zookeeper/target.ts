/** The keeper side of one import or export: closes, writes and reopens a subtree. */

import { randomUUID } from 'node:crypto'
import type { ImportedNode, ListedNode__Output, OpenSubtreeResponse__Output, TreeMove__Output } from '@keeper/proto'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { batchesBySize, batchesOf } from '../../base/lists.js'
import { authorOf } from '../../client/git/author.js'
import type { MovePurpose } from '../../model/records/tree-move.js'
import { isInSubtree } from '../../store/tree/tree.js'
import type { Subtree } from '../../store/tree/types.js'
import type { Context } from '../context.js'
import type { ImportPlan, PlannedNode } from './plan.js'
import { bytesOf } from './source.js'

export class ZnodeTarget {
  readonly #context: Context
  readonly #subtree: Subtree
  /** Identifies this command in each request that closes, writes or opens the subtree. */
  readonly #run = randomUUID()
  #step = 0

  constructor(context: Context, subtree: Subtree) {
    this.#context = context
    this.#subtree = subtree
  }

  /** True once a write has been sent. */
  get hasWritten(): boolean {
    return this.#step > 0
  }

  get #client(): Context['client'] {
    if (this.#context.signal.aborted) throw new KeeperError('E_INTERRUPTED', 'stopped')
    return this.#context.client
  }

  /** The nodes at and below the root, parents first. */
  async list(): Promise<ListedNode__Output[]> {
    const listed: ListedNode__Output[] = []
    for (;;) {
      const request = { root: this.#subtree.root, after: listed.at(-1)?.path ?? '' }
      const { nodes } = await this.#client.call('zookeeper', 'ListNodes', request)
      if (nodes.length === 0) return listed
      this.#context.output.progress(`${listed.push(...nodes)} nodes listed in Keeper`)
    }
  }

  /** With `movesDigest` of `Inspect`, it rejects with E_CONFLICT if another run has begun or ended since. */
  async close(purpose: MovePurpose, source: string, movesDigest = ''): Promise<TreeMove__Output> {
    const { root, excluded } = this.#subtree
    const request = { root, run: this.#run, purpose, source, excluded: [...excluded], author: await authorOf() }
    return this.#client.call('zookeeper', 'CloseSubtree', { ...request, movesDigest })
  }

  /** Applies the deletes and writes, and raises the tree's zxid to `zxid`. */
  async write({ deletes, ...plan }: Pick<ImportPlan, 'writes' | 'deletes'>, zxid: number): Promise<void> {
    // The root is always written, because a request must carry the zxid.
    const writes = plan.writes.filter(({ path, isCopied }) => !isCopied || path === this.#subtree.root)
    let done = 0
    const send = async (nodes: ImportedNode[], paths: string[]): Promise<void> => {
      const request = { root: this.#subtree.root, run: this.#run, step: ++this.#step, zxid, nodes, deletes: paths }
      await this.#client.call('zookeeper', 'Import', request)
      done += paths.length + nodes.filter(({ appends }) => !appends).length
      this.#context.output.progress(`${done} of ${writes.length + deletes.length} nodes written`)
    }
    for (const paths of sizedBatches(deletes, (path) => path.length)) await send([], paths)
    for (const nodes of requestsOf(writes)) await send(nodes, [])
  }

  open(
    outcome: { aborted: true } | { nodes: number; discarded: number; sourceZxid: number; prefix: string },
  ): Promise<OpenSubtreeResponse__Output> {
    const request = { root: this.#subtree.root, run: this.#run, ...outcome }
    return this.#context.client.call('zookeeper', 'OpenSubtree', request)
  }
}

/** `--abort`: opens a closed subtree, and first deletes what an import wrote. An export has no `source`. */
export async function abortMove(context: Context, root: string, source?: string): Promise<number> {
  const { client, output } = context
  const { moves } = await client.call('zookeeper', 'Inspect', { root })
  const move = moves.find(
    (one) => one.root === root && one.closedFor !== '' && (one.closedFor === 'export') === (source === undefined),
  )
  if (!move && source !== undefined && moves.some((one) => one.root === root && one.hasMoved))
    throw new KeeperError(
      'E_NOT_FOUND',
      `the move of ${root} has finished, so there is nothing to abort. If it was a mistake, delete its nodes with a ZooKeeper client: the source is unchanged`,
    )
  if (!move) {
    const command = source === undefined ? 'export' : 'import'
    throw new KeeperError('E_NOT_FOUND', `no ${command} has closed ${root}: keeper status lists the closed paths`)
  }
  const target = new ZnodeTarget(context, move)
  // Closing again takes over the earlier command's closure. `partial` is true if an import has written nodes.
  const { partial } = await target.close(move.closedFor as MovePurpose, source ?? '')
  const imported = partial ? (await target.list()).filter(({ origin }) => origin === 'import') : []
  const deletes = imported.map(({ path }) => path).filter((path) => isInSubtree(path, move))
  await target.write({ writes: [], deletes: deletes.reverse() }, 0)
  const { stillClosed } = await target.open({ aborted: true })
  const state = stillClosed ? 'stays closed for the way back to ZooKeeper' : 'is open on Keeper'
  if (output.json) output.value({ root, aborted: move.closedFor, deleted: partial, closed: stillClosed })
  else output.line(`${root} ${state} · ${partial ? 'the imported nodes were deleted' : 'its nodes are unchanged'}`)
  return ExitCode.done
}

const sizedBatches = <Item>(items: readonly Item[], sizeOf: (item: Item) => number): Item[][] =>
  batchesOf(items, limits.zkStepNodes).flatMap((batch) => batchesBySize(batch, limits.zkSliceBytes, sizeOf))

/** Splits the writes into requests. A batch has each node's first piece of data; later pieces are sent one by one. */
function* requestsOf(writes: readonly PlannedNode[]): Generator<ImportedNode[]> {
  for (const batch of sizedBatches(writes, bytesOf)) {
    yield batch.map((node) => pieceOf(node, 0))
    for (const node of batch)
      for (let at = limits.zkImportPieceBytes; at < (node.data?.length ?? 0); at += limits.zkImportPieceBytes)
        yield [pieceOf(node, at)]
  }
}

function pieceOf({ path, data, acl, stat, creates }: PlannedNode, offset: number): ImportedNode {
  const { czxid, mzxid, pzxid, ctime, mtime, version, aversion } = stat
  const content = data
    ? { data: data.subarray(offset, offset + limits.zkImportPieceBytes), appends: offset > 0 }
    : { nullData: true }
  return { path, acl: [...acl], czxid, mzxid, pzxid, ctime, mtime, version, aversion, creates, ...content }
}

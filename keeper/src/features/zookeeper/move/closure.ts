/**
 * Closes, imports and reopens a subtree during a move: a migration between ZooKeeper and Keeper. A closed subtree
 * refuses clients. A run is one execution of the import or export command, and a rehearsal is a test import.
 * Each function plans one atomic transaction.
 */

import { createHash } from 'node:crypto'
import { briefList } from '../../../base/brief-list.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { type Closure, closureText, type MovePurpose, type TreeMoveRecord } from '../../../model/records/tree-move.js'
import type { Tx } from '../../../runtime/transact.js'
import { isInSubtree, isWithin } from '../../../store/tree/tree.js'
import type { ImportedZnode, Subtree } from '../../../store/tree/types.js'

type Closing = Omit<Closure, 'step' | 'wallMs' | 'isPartial'>

interface Run {
  readonly root: string
  readonly run: string
}

interface ImportStep extends Run {
  readonly step: number
  readonly zxid: number
  readonly nodes: readonly ImportedZnode[]
  readonly deletes: readonly string[]
}

interface Opening extends Run {
  readonly aborted: boolean
  readonly nodes: number
  readonly discarded: number
  readonly sourceZxid: number
  /** Empty for `/`. */
  readonly prefix: string
}

/** Returns the record key of a move. It hashes the root, because a path may be longer than a key. */
const keyOf = (root: string, purpose: MovePurpose): string =>
  `${purpose === 'export' ? 'export' : 'import'}/${createHash('sha256').update(root).digest('hex').slice(0, 32)}`

/** Writes a record, and closes or opens its subtree to match. */
function save(tx: Tx, purpose: MovePurpose, record: TreeMoveRecord): void {
  const { root, moved, closure } = record
  const byExport = purpose === 'export'
  tx.set('tree-move', keyOf(root, purpose), moved || closure ? record : undefined)
  tx.treeEdits.push(
    closure ? { kind: 'close', root, byExport, excluded: closure.excluded } : { kind: 'open', root, byExport },
  )
}

/** Has this record closed the path for an export to ZooKeeper? */
export const isExportedBy = ({ root, closure }: TreeMoveRecord, path: string): boolean =>
  closure?.purpose === 'export' && isInSubtree(path, { ...closure, root })

/** A hash of the finished moves and the open runs that overlap `root`. */
export function movesDigest(moves: readonly TreeMoveRecord[], root: string): string {
  const states = moves
    .filter((move) => isWithin(move.root, root) || isWithin(root, move.root))
    .map((move) => JSON.stringify([move.root, move.moved?.sourceZxid, move.closure?.run]))
  return createHash('sha256').update(states.sort().join()).digest('hex')
}

/**
 * Closes a subtree, or takes it over from an earlier run. `inspected` is the `movesDigest` on which the command has
 * made its plan, or empty. Throws E_TREE_CLOSED, E_CONFLICT, E_TOO_MANY.
 */
export function closeSubtree(tx: Tx, root: string, closing: Closing, inspected = ''): TreeMoveRecord {
  const [moves, key] = [tx.list('tree-move'), keyOf(root, closing.purpose)]
  const records = moves.map(({ record }) => record)
  if (inspected !== '' && inspected !== movesDigest(records, root))
    throw new KeeperError(
      'E_CONFLICT',
      `another import or export at ${root} has begun or ended meanwhile, so this one has changed nothing: see keeper events --kind zookeeper`,
    )
  const before = tx.get('tree-move', key)
  const finished = records.find((one) => one.moved && (isWithin(one.root, root) || isWithin(root, one.root)))
  if (finished && inspected === '' && closing.purpose !== 'export' && !before?.closure)
    throw new KeeperError(
      'E_CONFLICT',
      `${finished.root} has moved to Keeper, and this import has not seen that: run \`keeper import zookeeper --tree\` of this release`,
    )
  if (!before && moves.length >= limits.zkMovesMax)
    throw new KeeperError('E_TOO_MANY', `${limits.zkMovesMax} subtrees have moved or are closed, which is the limit`)
  for (const { path, record } of moves) {
    const { root: other, closure } = record
    // A closure under the same key must allow the takeover. Any other closure must not overlap in a conflicting way.
    if (closure && (path === key ? !mayTakeOver(closure, closing) : collides(other, closure, root, closing)))
      throw new KeeperError('E_TREE_CLOSED', closureText(other, closure))
  }
  const closure = { ...closing, step: 0, wallMs: tx.wallMs, isPartial: before?.closure?.isPartial ?? false }
  const record = { v: 1, root, moved: before?.moved, closure } as const
  save(tx, closing.purpose, record)
  const why = closing.purpose === 'export' ? 'the way back to ZooKeeper' : `a ${closing.purpose} from ${closing.source}`
  if (before?.closure?.purpose !== closing.purpose) note(tx, root, closure, `is closed for ${why}`)
  return record
}

/**
 * Whether a new run may take over from `old`. It needs the same purpose, or must be a move. If `old` has imported
 * some nodes, the new run may exclude only paths that `old` excluded too.
 */
const mayTakeOver = (old: Closure, { purpose, excluded }: Closing): boolean =>
  (purpose === old.purpose || purpose === 'move') &&
  (!old.isPartial || excluded.every((path) => old.excluded.some((other) => isWithin(path, other))))

/** Whether two closed subtrees conflict. Exports may overlap each other, and a move may lie inside an export. */
function collides(otherRoot: string, other: Closure, root: string, own: Closing): boolean {
  const isInside = isInSubtree(root, { ...other, root: otherRoot })
  if (other.purpose === 'export' && (own.purpose === 'export' || (own.purpose === 'move' && isInside))) return false
  return isInside || isInSubtree(otherRoot, { ...own, root })
}

/** Writes one batch of imported nodes. Throws E_CONFLICT if the run is over, E_INVALID_ARGUMENT, E_TOO_LARGE. */
export function importStep(tx: Tx, { root, run, step, zxid, nodes, deletes }: ImportStep): void {
  const [record, closure] = runOf(tx, { root, run })
  if (step === 0 || closure.purpose === 'export')
    throw invalidArgument('expected a step from 1 on, in the run of an import')
  // A retried step has been applied already.
  if (step <= closure.step) return
  const subtree = { root, excluded: closure.excluded }
  const outsidePath =
    deletes.find((path) => !isInSubtree(path, subtree)) ??
    // An import may also bring the ancestors of its root.
    nodes.find(({ path }) => !isInSubtree(path, subtree) && !isWithin(root, path))?.path
  if (outsidePath !== undefined) throw invalidArgument(`${outsidePath.slice(0, 200)} is not closed for this run`)
  const large = nodes.find(({ data }) => (data?.length ?? 0) > limits.zkRequestBytesMax)
  if (large) throw new KeeperError('E_TOO_LARGE', `${large.path} has over ${limits.zkRequestBytesMax} bytes`)

  if (!closure.isPartial) leaveOutOfMoves(tx, root)
  tx.set('tree-move', keyOf(root, closure.purpose), { ...record, closure: { ...closure, step, isPartial: true } })
  for (const path of deletes) tx.treeEdits.push({ kind: 'delete', path })
  const marked = nodes.map((one): ImportedZnode => ({ ...one, node: { ...one.node, origin: 'import' } }))
  tx.treeEdits.push({ kind: 'import', root, zxid, nodes: marked })
}

/** Excludes `root` from the finished moves above it, because its nodes no longer come from those moves. */
function leaveOutOfMoves(tx: Tx, root: string): void {
  for (const { path, record } of tx.list('tree-move')) {
    const { moved } = record
    if (moved && record.root !== root && isInSubtree(root, { root: record.root, excluded: moved.excluded }))
      tx.set('tree-move', path, { ...record, moved: { ...moved, excluded: [...moved.excluded, root] } })
  }
}

/** Ends a run and reopens its subtree. Throws E_CONFLICT if the run is already over. */
export function openSubtree(tx: Tx, { root, run, aborted, nodes, discarded, sourceZxid, prefix }: Opening): void {
  const [record, closure] = runOf(tx, { root, run })
  const { purpose, source, excluded, isPartial } = closure
  // An export stays closed once it succeeds, so reopening one always aborts it.
  const isUndone = aborted || purpose === 'export'
  const hasMoved = !isUndone && purpose === 'move'
  if (hasMoved) endExports(tx, { root, excluded })
  // A run that has imported any node has overwritten the result of the earlier move.
  const previousMove = isPartial ? undefined : record.moved
  save(tx, purpose, {
    v: 1,
    root,
    moved: hasMoved ? { sourceZxid, excluded, ...(prefix && { prefix }) } : previousMove,
  })
  const facts = isUndone
    ? [`has had its ${purpose} aborted`, isPartial && 'its nodes were deleted']
    : [
        `${hasMoved ? 'has moved' : 'is copied for a rehearsal'} from ${source} and is open: ${nodes} nodes`,
        excluded.length > 0 && `without ${briefList(excluded)}`,
        discarded > 0 && `forced over ${discarded} written on Keeper`,
      ]
  note(tx, root, closure, facts.filter(Boolean).join(', '))
}

/** Reopens the exported nodes that the move `back` has imported again. The nodes that it excluded stay closed. */
function endExports(tx: Tx, back: Subtree): void {
  const staying = new Map<string, Closure>()
  for (const { path, record } of tx.list('tree-move')) {
    const { root, closure } = record
    // Forget the finished moves inside the subtree, because `back` replaces them.
    if (!closure && isInSubtree(root, back)) tx.set('tree-move', path, undefined)
    if (!closure || !isExportedBy(record, back.root)) continue
    const rest = root === back.root ? undefined : { ...closure, excluded: [...closure.excluded, back.root] }
    save(tx, 'export', { v: 1, root, closure: rest })
    for (const left of back.excluded.filter((one) => isExportedBy(record, one)))
      staying.set(left, { ...closure, excluded: closure.excluded.filter((open) => isWithin(open, left)) })
  }
  for (const [root, closure] of staying) save(tx, 'export', { v: 1, root, closure })
}

function runOf(tx: Tx, { root, run }: Run): [TreeMoveRecord, Closure] {
  for (const purpose of ['move', 'export'] as const) {
    const record = tx.get('tree-move', keyOf(root, purpose))
    if (record?.closure?.run === run) return [record, record.closure]
  }
  throw new KeeperError('E_CONFLICT', `another command has taken over the move of ${root}: see keeper events`)
}

function note(tx: Tx, root: string, { author }: Closure, what: string): void {
  const name = `zk:${root}`
  tx.note({
    kind: 'zookeeper',
    text: `ZooKeeper path ${root} ${what}, by ${author}`,
    author,
    names: [name],
    about: name,
  })
}

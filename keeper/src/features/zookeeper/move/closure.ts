/** The states of a subtree in a move. Each function plans one transaction, so the record, the tree and the timeline agree. */

import { createHash } from 'node:crypto'
import { KeeperError } from '../../../base/errors.js'
import { few } from '../../../base/few.js'
import { limits } from '../../../base/limits.js'
import { type Closure, closureText, type TreeMoveRecord } from '../../../model/records/tree-move.js'
import type { Tx } from '../../../runtime/transact.js'
import { isInSubtree, isWithin } from '../../../store/tree/tree.js'
import type { ImportedZnode } from '../../../store/tree/types.js'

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
}

/** A path may be longer than a key. */
const keyOf = (root: string): string => createHash('sha256').update(root).digest('hex').slice(0, 32)

/** Closes a subtree, or takes it over from an earlier run. Throws E_TREE_CLOSED, E_TOO_MANY. */
export function closeSubtree(tx: Tx, root: string, closing: Closing): TreeMoveRecord {
  const moves = tx.list('tree-move').map(({ record }) => record)
  const before = tx.get('tree-move', keyOf(root))
  if (!before && moves.length >= limits.zkMovesMax)
    throw new KeeperError('E_TOO_MANY', `${limits.zkMovesMax} subtrees have moved or are closed, which is the limit`)
  for (const { root: other, closure } of moves)
    if (closure && (other === root ? !mayTakeOver(closure, closing) : collides(other, closure, root, closing)))
      throw new KeeperError('E_TREE_CLOSED', closureText(other, closure))

  // What has gone back to ZooKeeper moves anew as a whole.
  const returns = before?.closure?.purpose === 'export' && closing.purpose === 'move'
  for (const { root: other, closure } of returns ? moves : [])
    if (!closure && isInSubtree(other, { ...closing, root })) tx.set('tree-move', keyOf(other), undefined)

  const closure = { ...closing, step: 0, wallMs: tx.wallMs, isPartial: before?.closure?.isPartial ?? false }
  const record = {
    v: 1,
    root,
    hasMoved: !returns && (before?.hasMoved ?? false),
    sourceZxid: before?.sourceZxid ?? 0,
    closure,
  } as const
  tx.set('tree-move', keyOf(root), record)
  tx.treeEdits.push({ kind: 'close', root, excluded: closing.excluded })
  const why = closing.purpose === 'export' ? 'the way back to ZooKeeper' : `a ${closing.purpose} from ${closing.source}`
  if (before?.closure?.purpose !== closing.purpose) note(tx, root, closure, `is closed for ${why}`)
  return record
}

/** A rehearsal must not open what a move has closed, and no run may open half an import by excluding it. */
const mayTakeOver = (old: Closure, { purpose, excluded }: Closing): boolean =>
  (purpose === old.purpose || purpose === 'move') &&
  (!old.isPartial || excluded.every((path) => old.excluded.some((other) => isWithin(path, other))))

/** Exports write nothing, so they may overlap. */
const collides = (otherRoot: string, other: Closure, root: string, own: Closing): boolean =>
  (other.purpose !== 'export' || own.purpose !== 'export') &&
  (isInSubtree(root, { ...other, root: otherRoot }) || isInSubtree(otherRoot, { ...own, root }))

/** Throws E_CONFLICT when the run is over, E_INVALID_ARGUMENT, E_TOO_LARGE. */
export function importStep(tx: Tx, { root, run, step, zxid, nodes, deletes }: ImportStep): void {
  const [record, closure] = runOf(tx, { root, run })
  if (step === 0 || closure.purpose === 'export')
    throw new KeeperError('E_INVALID_ARGUMENT', 'expected a step from 1 on, in the run of an import')
  if (step <= closure.step) return
  const subtree = { root, excluded: closure.excluded }
  const stray =
    deletes.find((path) => !isInSubtree(path, subtree)) ??
    nodes.find(({ path }) => !isInSubtree(path, subtree) && !isWithin(root, path))?.path
  if (stray !== undefined)
    throw new KeeperError('E_INVALID_ARGUMENT', `${stray.slice(0, 200)} is not closed for this run`)
  const large = nodes.find(({ data }) => (data?.length ?? 0) > limits.zkRequestBytesMax)
  if (large) throw new KeeperError('E_TOO_LARGE', `${large.path} has over ${limits.zkRequestBytesMax} bytes`)

  tx.set('tree-move', keyOf(root), { ...record, closure: { ...closure, step, isPartial: true } })
  for (const path of deletes) tx.treeEdits.push({ kind: 'delete', path })
  const marked = nodes.map((one): ImportedZnode => ({ ...one, node: { ...one.node, origin: 'import' } }))
  tx.treeEdits.push({ kind: 'import', root, zxid, nodes: marked })
}

/** Throws E_CONFLICT when the run is over. */
export function openSubtree(tx: Tx, { root, run, aborted, nodes, discarded, sourceZxid }: Opening): void {
  const [record, closure] = runOf(tx, { root, run })
  const { purpose, source, excluded, isPartial } = closure
  const isUndone = aborted || purpose === 'export'
  const hasMoved = isUndone ? record.hasMoved && !isPartial : purpose === 'move'
  tx.set(
    'tree-move',
    keyOf(root),
    hasMoved ? { v: 1, root, hasMoved, sourceZxid: isUndone ? record.sourceZxid : sourceZxid } : undefined,
  )
  tx.treeEdits.push({ kind: 'open', root })
  const facts = isUndone
    ? [`is open again: the ${purpose} was aborted`, isPartial && 'its nodes were deleted']
    : [
        `${hasMoved ? 'has moved' : 'is copied for a rehearsal'} from ${source} and is open: ${nodes} nodes`,
        excluded.length > 0 && `without ${few(excluded)}`,
        discarded > 0 && `forced over ${discarded} written on Keeper`,
      ]
  note(tx, root, closure, facts.filter(Boolean).join(', '))
}

function runOf(tx: Tx, { root, run }: Run): [TreeMoveRecord, Closure] {
  const record = tx.get('tree-move', keyOf(root))
  if (record?.closure?.run === run) return [record, record.closure]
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

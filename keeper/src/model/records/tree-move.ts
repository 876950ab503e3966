/** Records of moves: migrations of subtrees between ZooKeeper and Keeper. Times are Unix milliseconds. */

import { briefList } from '../../base/brief-list.js'
import { shellWord } from '../../base/safe-text.js'

export const movePurposes = ['rehearsal', 'move', 'export'] as const
export type MovePurpose = (typeof movePurposes)[number]

/** Why a subtree is closed, so that it refuses all clients. */
export interface Closure {
  /** The id of one execution of the import or export command. A later run takes over and fences the earlier one. */
  readonly run: string
  /** The last request of this run that was applied. */
  readonly step: number
  readonly purpose: MovePurpose
  /** The servers of the source; empty for an export. */
  readonly source: string
  /** The subtrees below the root that the run leaves out. They stay open. */
  readonly excluded: readonly string[]
  readonly author: string
  readonly wallMs: number
  /** True once an import has begun to write. The subtree is then incomplete, and must not be reopened as it is. */
  readonly isPartial: boolean
}

/** A completed move. A later import of an ancestor path leaves this subtree out. */
export interface Moved {
  /** A later zxid on a node of the source shows that a client still writes there. */
  readonly sourceZxid: number
  /** The subtrees that the move left out, and those that a later import has written. */
  readonly excluded: readonly string[]
  /** The node that stands for the source's root, unless that is `/`. */
  readonly prefix?: string
}

/**
 * `/<ns>/tree-move/<import or export>/<hash of root>`: a subtree of ZooKeeper's tree that is closed, or has moved to
 * Keeper. An export has a record of its own, so that it outlasts a later import that fails.
 */
export interface TreeMoveRecord {
  readonly v: 1
  readonly root: string
  readonly moved?: Moved | undefined
  readonly closure?: Closure | undefined
}

/** Says why a subtree is closed, and how it opens. */
export function closureText(root: string, closure: Pick<Closure, 'purpose' | 'source' | 'excluded'>): string {
  const { purpose, source, excluded } = closure
  const what = excluded.length > 0 ? `${root} without ${briefList(excluded)}` : root
  if (purpose === 'export')
    return `${what} is closed for the way back to ZooKeeper. If no client uses it there, serve it here again with: keeper export zookeeper ${shellWord(root)} --abort`
  return `${what} is closed for a ${purpose}. If that command has ended, run it again, or give up: keeper import zookeeper ${shellWord(source + root)} --tree --abort`
}

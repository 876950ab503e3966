/** Records of moves between ZooKeeper and Keeper. Times are Unix milliseconds. */

import { shellWord } from '../../base/safe-text.js'

export const movePurposes = ['rehearsal', 'move', 'export'] as const
export type MovePurpose = (typeof movePurposes)[number]

/** Why a subtree serves no client. */
export interface Closure {
  /** Names one run of the command. A later run takes the subtree over, which fences the earlier one. */
  readonly run: string
  /** The last request of this run that was applied. */
  readonly step: number
  readonly purpose: MovePurpose
  /** The servers of the source; empty for an export. */
  readonly source: string
  readonly excluded: readonly string[]
  readonly author: string
  readonly wallMs: number
  /** An import has begun to write, so the subtree must not open as it is. */
  readonly isPartial: boolean
}

/** `/<ns>/tree-move/<hash of root>`: a subtree of ZooKeeper's tree that is closed, or has moved to Keeper. */
export interface TreeMoveRecord {
  readonly v: 1
  readonly root: string
  /** A move of this subtree has completed. An import of a path above it leaves it out. */
  readonly hasMoved: boolean
  /** The source's zxid at that move. A later one on a node of the source shows a forgotten writer. */
  readonly sourceZxid: number
  readonly closure?: Closure | undefined
}

/** Says why a subtree is closed, and how it opens. */
export function closureText(root: string, { purpose, source }: Pick<Closure, 'purpose' | 'source'>): string {
  if (purpose === 'export')
    return `${root} is closed for the way back to ZooKeeper. To serve it here again: keeper export zookeeper ${shellWord(root)} --abort`
  return `${root} is closed for a ${purpose}. If that command has ended, run it again, or give up: keeper import zookeeper ${shellWord(source + root)} --tree --abort`
}

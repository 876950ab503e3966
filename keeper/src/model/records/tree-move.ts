/** Records of moves between ZooKeeper and Keeper. Times are Unix milliseconds. */

export const movePurposes = ['rehearsal', 'move', 'export'] as const
export type MovePurpose = (typeof movePurposes)[number]

/** Why a subtree serves no client. */
export interface Closure {
  /** Names one run of the command. A later run takes the subtree over, which fences the earlier one. */
  readonly run: string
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
  readonly closure?: Closure | undefined
}

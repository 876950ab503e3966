import type { Rollout } from '../../model/rollout/record.js'
import type { LiveRow } from '../../model/status/row.js'
import type { Examination } from '../../model/verdict/examination.js'
import type { Scene } from '../../model/verdict/look.js'
import type { WatchProgress } from '../../model/verdict/read.js'
import type { Wait } from '../../model/verdict/types.js'

export interface WatchRound extends Scene {
  readonly rows: ReadonlyMap<string, LiveRow>
  /** The processes that are not healthy by the records, or whose records have changed during a watch. */
  readonly exceptions: ReadonlySet<string>
  /** By config: the revision of the newest change that is being watched and is no undo. */
  readonly newest: ReadonlyMap<string, number>
  readonly rollouts: readonly Rollout[]
  isCurrentAt(revision: number): boolean
  waitOf(path: string): Wait | undefined
}

/** Gathers the evidence on the subject of one record. */
export interface Watch {
  /** The processes that need a row of their own. */
  readonly tracked: ReadonlySet<string>
  /** The configs whose refusal counts against this watch. */
  readonly names: ReadonlySet<string>
  /** The id of the change set that a take-back would undo. A restart and a drain have none. */
  readonly id?: string
  readonly examination: Pick<Examination, 'errorDoubts'>
  judge(round: WatchRound): WatchProgress
  /** True if processes of the role have its change. */
  reaches(round: WatchRound, role: string): boolean
}

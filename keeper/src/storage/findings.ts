/**
 * Cross-checks the state, the log and the marks at startup, and decides which data can be trusted. A mark is a separate
 * record of where the log ends, usually with a copy of the newest append (see marks.ts).
 */

import type { HardState } from '../raft/types.js'
import { emptyMark, type Mark, newestMark, type Redo, redoneEntries } from './marks.js'
import { type Damage, type FoundState, type Keep, readState } from './recover.js'
import { type FoundLog, readLog } from './recover-log.js'
import type { SideContent } from './side-file.js'
import { emptyManifest } from './state-records.js'
import type { RawDb, RawDisk, RawLog, Recovered } from './types.js'

/** The two stores of an open data folder. */
export interface Stores {
  readonly log: RawLog
  readonly state: RawDb
}

export interface FolderFindings {
  readonly mark: Mark
  /** The slot of the mark file that holds `mark`. */
  readonly slot: 0 | 1
  readonly state: FoundState
  readonly log: FoundLog
  readonly damage: Damage | undefined
  /** An append that only the mark has, and that must be replayed into the log. */
  readonly redo: Redo | undefined
  readonly hardState: HardState
  readonly notes: readonly string[]
}

/** Reads and verifies the state, the log and the marks. Rejects with E_DATA_VERSION or E_DISK. */
export async function examine(raw: RawDisk, stores: Stores, keep: Keep): Promise<FolderFindings> {
  const found = await newestMark(raw)
  const { mark, slot } = found ?? { mark: emptyMark, slot: 1 as const }
  const read = await readState(stores.state, keep)
  const state = read.damage ? emptied(read, mark) : read
  const log = await readLog(stores.log, read.manifest, mark)
  const redo = redoFor(log, state, mark)
  const unmarked: Damage | undefined = found ? undefined : { reason: 'bad-sum', detail: 'both marks are damaged' }
  const damage = read.damage ?? log.damage ?? unmarked ?? redo.damage
  // The mark names a newer flush than the state holds. Without damage that is harmless, as the log replays it.
  const lostFlush = !damage && read.manifest.number < mark.flush.number
  const notes = lostFlush ? [`flush ${mark.flush.number} was lost; the log still has its entries`] : []
  // The log and the mark each store a head. The one with the higher sequence has the current hard state.
  const { hardState } = log.head && log.head.sequence > mark.head.sequence ? log.head : mark.head
  return {
    mark,
    slot,
    state,
    log,
    damage,
    redo: damage ? undefined : redo.redo,
    hardState,
    notes: damage ? [damage.detail] : notes,
  }
}

/** Treats a damaged state as empty, keeping the last known configuration. */
function emptied(state: FoundState, mark: Mark): FoundState {
  const confState = mark.flush.number > 0 ? mark.confState : state.manifest.confState
  return { ...state, manifest: { ...emptyManifest, confState }, manifestSum: 0 }
}

/** The append that is in the mark but missing from the log. Reports damage if it does not continue the log. */
function redoFor(log: FoundLog, state: FoundState, mark: Mark): { redo?: Redo; damage?: Damage } {
  const { manifest } = state
  const isMarkAhead = mark.head.sequence > (log.head?.sequence ?? 0)
  // A mark of another log epoch belongs to a log that a snapshot replaced, or to a snapshot that was lost.
  if (!mark.redo || !isMarkAhead || mark.head.epoch !== manifest.logEpoch) return {}
  const before = mark.head.lastIndex - mark.redo.count
  // A `chain` is an entry's checksum, which also covers all entries before it.
  const chain = before === manifest.index ? manifest.chain : log.chains[before - manifest.index - 1]
  if (chain === mark.redo.chainBefore) return { redo: mark.redo }
  return { damage: { reason: 'hole', detail: `entry ${before}, which precedes the newest append, is not in the log` } }
}

/** True if the log continues the state. False if the state is damaged, or the log follows a snapshot that was lost. */
export const isLogUsable = ({ state, log, mark }: FolderFindings): boolean =>
  !state.damage && Math.max(log.head?.epoch ?? 0, mark.head.epoch) <= state.manifest.logEpoch

/** Converts the findings for `node/`. The entries include the append that is replayed from the mark. */
export function recoveredOf(findings: FolderFindings, { identity, home, condition, reason }: SideContent): Recovered {
  const { index, term, confState } = findings.state.manifest
  const kept = isLogUsable(findings) ? findings.log.entries : []
  const redone = findings.redo ? redoneEntries(findings.redo) : []
  const entries = [...kept.filter((entry) => entry.index < (redone[0]?.index ?? Number.POSITIVE_INFINITY)), ...redone]
  // With a damaged log, only the flush is known to be committed. A surviving entry may be one that a later leader
  // had overwritten.
  const commit = findings.damage ? index : Math.min(Math.max(findings.hardState.commit, index), index + entries.length)
  const hardState = { ...findings.hardState, commit }
  const flush = { index, term, confState }
  return {
    identity,
    home,
    hardState,
    entries,
    flush,
    condition,
    ...(reason !== undefined && { reason }),
    damaged: findings.damage !== undefined,
    notes: findings.notes,
  }
}

import { KeeperError } from '../../base/errors.js'
import { DEFAULT_NAMESPACE, recordRange } from '../../model/records.js'
import { writesAtRestore } from '../../model/restored.js'
import type { ConfState, Entry } from '../../raft/types.js'
import type { MemberDisk } from '../../storage/types.js'
import { encodeBatch } from '../../store/commands/command-codec.js'
import { createStore } from '../../store/store.js'
import type { AppliedEntry, StoreReader } from '../../store/types.js'
import type { SnapshotHeader } from './format.js'

/** The state from another data folder or a snapshot file, and the log entries after it. */
export interface OldState {
  readonly index: number
  readonly term: number
  readonly records: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>
  /** Entries after `index`. All are treated as committed. */
  readonly entries: readonly Entry[]
}

/**
 * Returns the store epoch for a keeper cluster that is restored from a snapshot. It must exceed every store epoch that
 * a client has seen, or the client would ignore new data as stale. Throws E_INVALID_ARGUMENT.
 */
export function epochAfter({ storeEpoch }: Pick<SnapshotHeader, 'storeEpoch'>, wanted = storeEpoch + 1): number {
  if (Number.isSafeInteger(wanted) && wanted > storeEpoch) return wanted
  throw new KeeperError(
    'E_INVALID_ARGUMENT',
    `epoch ${wanted}: give a whole number above ${storeEpoch}, which is the snapshot’s own`,
  )
}

/** Each second of wall time has this many possible store epochs. `mintEpoch` picks one at random. */
const EPOCHS_PER_SECOND = 4096

/**
 * Returns the store epoch for a keeper cluster that is recovered from a surviving member's folder. It is the time plus
 * a random part from `unit` (0 ≤ unit < 1). Two survivors must not get the same store epoch, or a watcher could resume
 * on the wrong history.
 */
export const mintEpoch = ({ storeEpoch }: { readonly storeEpoch: number }, wallMs: number, unit: number): number =>
  Math.max(storeEpoch + 1, Math.floor(wallMs / 1000) * EPOCHS_PER_SECOND + Math.floor(unit * EPOCHS_PER_SECOND))

/**
 * Fills the new folder `disk` with an old cluster's state under new voters. One extra entry, identical on all
 * rebuilt members, deletes the old member records and notes the restore. Sessions, leases and revisions stay. Rejects
 * with E_CORRUPT, E_HALTED (an unknown command) or the disk's error.
 */
export async function rebuild(disk: MemberDisk, old: OldState, voters: readonly number[]): Promise<void> {
  const confState: ConfState = { voters: [...voters].sort((a, b) => a - b), ...noOthers }
  const { index, term } = old
  const staged = await disk.stageSnapshot(old.records)
  // Index 0 means that the old member never flushed, so all its state is in the entries.
  if (index > 0) await disk.installSnapshot({ index, term, confState, staged })
  else await staged.discard()
  const store = createStore({ reader: disk.reader })
  if (index > 0) await store.load(index, term, disk.stateRecords())
  const last = old.entries.at(-1) ?? { index, term }
  const apply = ({ index: at, term: of, type, data }: Entry): AppliedEntry =>
    store.apply({ index: at, term: of, data: type === 'normal' ? data : new Uint8Array() })
  // Old entries may contain refused commands. Only the added entry must succeed.
  for (const entry of old.entries) apply(entry)
  const added = restoreEntry(store, last.index + 1, Math.max(last.term, 1))
  if (apply(added).results.some((result) => !result.ok))
    throw new KeeperError('E_INTERNAL', 'the members of the old cluster could not be removed')
  await disk.append({ entries: [...old.entries, added], hardState: { term: added.term, vote: 0, commit: added.index } })
  await disk.flush(store.takeFlush(), confState)
}

const noOthers = { learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false }

/** An entry that deletes the old cluster's member records, and notes the restore. */
function restoreEntry(store: StoreReader, index: number, term: number): Entry {
  const range = recordRange(DEFAULT_NAMESPACE, 'member')
  const success = [{ kind: 'delete', ...range, prevKv: false }, ...writesAtRestore(store)] as const
  const body = { kind: 'txn', keyspace: 'system', txn: { compares: [], success, failure: [] } } as const
  // No wall clock, because all rebuilt members must produce the same bytes.
  const data = Uint8Array.from(encodeBatch({ wallMs: 0, seed: 0n, commands: [{ principal: 'system', body }] }))
  return { index, term, type: 'normal', data }
}

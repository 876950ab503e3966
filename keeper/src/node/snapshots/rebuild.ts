import { KeeperError } from '../../base/errors.js'
import { DEFAULT_NAMESPACE, recordRange } from '../../model/records.js'
import { writesAtRestore } from '../../model/restored.js'
import type { ConfState, Entry } from '../../raft/types.js'
import { emptyConfState } from '../../storage/state-records.js'
import type { MemberDisk } from '../../storage/types.js'
import { encodeBatch } from '../../store/commands/command-codec.js'
import { createStore } from '../../store/store.js'
import type { AppliedEntry, StateMachine, StoreReader } from '../../store/types.js'
import type { SnapshotHeader } from './format.js'

/** The state from another data folder or a snapshot file, and the log entries after it. */
export interface OldState {
  readonly index: number
  readonly term: number
  readonly records: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>
  /** Entries after `index`. All are treated as committed. */
  readonly entries: readonly Entry[]
}

/** Each second has this many store epochs, so a script can write one as `$(date +%s)0000`. */
const EPOCHS_PER_SECOND = 10_000

const EPOCHS_PER_DAY = 86_400 * EPOCHS_PER_SECOND

/** Whether an operator's epoch is near a `minted` one. Any other epoch could be lower than that of an earlier restore, or higher than that of the next. */
export const isFreshEpoch = (
  given: number,
  minted: number,
  { storeEpoch }: Pick<SnapshotHeader, 'storeEpoch'>,
): boolean => Number.isSafeInteger(given) && given > storeEpoch && Math.abs(given - minted) < EPOCHS_PER_DAY

/**
 * Returns the store epoch for a restored or recovered cluster: the time plus a random part from `unit` (0 ≤ unit < 1).
 * Two clusters from one state must not get the same store epoch, or a client would keep values of the other's history.
 */
export const mintEpoch = ({ storeEpoch }: { readonly storeEpoch: number }, wallMs: number, unit: number): number =>
  Math.max(storeEpoch + 1, Math.floor(wallMs / 1000) * EPOCHS_PER_SECOND + Math.floor(unit * EPOCHS_PER_SECOND))

/**
 * Fills the new folder `disk` with an old cluster's state under new voters. One extra entry, identical on all
 * rebuilt members, deletes the old member records and notes the restore. Sessions, leases and revisions stay. Rejects
 * with E_CORRUPT, E_HALTED (an unknown command) or the disk's error.
 */
export async function rebuild(disk: MemberDisk, old: OldState, voters: readonly number[]): Promise<StoreReader> {
  const confState: ConfState = { ...emptyConfState, voters: [...voters].sort((a, b) => a - b) }
  const { index, term } = old
  const staged = await disk.stageSnapshot(old.records)
  // Index 0 means that the old member never flushed, so all its state is in the entries.
  if (index > 0) await disk.installSnapshot({ index, term, confState, staged })
  else await staged.discard()
  const store = await storeOf(disk, old)
  const last = old.entries.at(-1) ?? { index, term }
  const added = restoreEntry(store, last.index + 1, Math.max(last.term, 1))
  // Old entries may contain refused commands. Only the added entry must succeed.
  if (apply(store, added).results.some((result) => !result.ok))
    throw new KeeperError('E_INTERNAL', 'the members of the old cluster could not be removed')
  await disk.append({ entries: [...old.entries, added], hardState: { term: added.term, vote: 0, commit: added.index } })
  await disk.flush(store.takeFlush(), confState)
  return store
}

const apply = (store: StateMachine, { index, term, type, data }: Entry): AppliedEntry =>
  store.apply({ index, term, data: type === 'normal' ? data : new Uint8Array() })

/** Loads the state of a disk, and applies the entries after it in memory. */
export async function storeOf(
  disk: MemberDisk,
  { index, term, entries }: Omit<OldState, 'records'>,
): Promise<StateMachine> {
  const store = createStore({ reader: disk.reader })
  if (index > 0) await store.load(index, term, disk.stateRecords())
  for (const entry of entries) apply(store, entry)
  return store
}

/** An entry that deletes the old cluster's member records, and notes the restore. */
function restoreEntry(store: StoreReader, index: number, term: number): Entry {
  const range = recordRange(DEFAULT_NAMESPACE, 'member')
  const success = [{ kind: 'delete', ...range, prevKv: false }, ...writesAtRestore(store)] as const
  const body = { kind: 'txn', keyspace: 'system', txn: { compares: [], success, failure: [] } } as const
  // No wall clock, because all rebuilt members must produce the same bytes.
  const data = Uint8Array.from(encodeBatch({ wallMs: 0, seed: 0n, commands: [{ principal: 'system', body }] }))
  return { index, term, type: 'normal', data }
}

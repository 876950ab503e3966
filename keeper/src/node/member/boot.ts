import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { MemoryStorage } from '../../raft/memory-storage.js'
import { RawNode } from '../../raft/raw-node.js'
import type { ConfState } from '../../raft/types.js'
import { emptyConfState } from '../../storage/state-records.js'
import type { MemberDisk, Recovered } from '../../storage/types.js'
import { createStore } from '../../store/store.js'
import { newestRecords } from '../../store/tables.js'
import type { StateMachine } from '../../store/types.js'
import type { FilledOptions, MemberOptions } from '../options.js'

/** A member's Raft core, log and store, as loaded from disk. */
export interface Engine {
  readonly raw: RawNode
  readonly log: MemoryStorage
  readonly store: StateMachine
  readonly confState: ConfState
  /** The member may have lost data, and must recover from the others before it votes. */
  readonly recovering: boolean
}

/**
 * Loads the member from disk. Rejects with E_LOST_TAIL or E_CORRUPT for the damaged folder of a single voter, which
 * has no peers to recover from.
 */
export async function loadEngine(options: MemberOptions, settings: FilledOptions): Promise<Engine> {
  const { recovered, reader } = options.disk
  const confState = initialConfState(recovered, options)
  const recovering = recovered.condition === 'recovering' && !(await isRepaired(options, confState))
  const store = options.createStore?.(reader) ?? createStore({ reader })
  const { index, term } = recovered.flush
  // Opening the disk has read every record. Reuse the records if the disk kept them in memory, or else read them again.
  if (index > 0) await store.load(index, term, keptRecords(options.disk) ?? newestRecords(reader))
  const log = loadLog(recovered, confState)
  return { raw: newRawNode(log, options, settings), log, store, confState, recovering }
}

function keptRecords(disk: MemberDisk): AsyncIterable<{ key: Uint8Array; value: Uint8Array }> | undefined {
  const kept = disk.kept()
  return kept && toAsync(kept)
}

async function* toAsync<T>(all: Iterable<T>): AsyncGenerator<T> {
  yield* all
}

/**
 * Clears the `recovering` condition of a single voter whose folder is complete again, and returns true if it did.
 * That is safe: a damaged single voter writes nothing, so restoring the missing files restores all its data. Rejects
 * like `loadEngine` while the folder is still damaged.
 */
async function isRepaired({ disk, logger }: MemberOptions, confState: ConfState): Promise<boolean> {
  const { recovered } = disk
  if (!isAlone(confState, recovered.identity.memberId)) return false
  if (recovered.damaged) throw unrecoverableError(recovered)
  await disk.setCondition('clean')
  logger.warn({ reason: recovered.reason }, 'the data folder, found damaged before, is whole again')
  return true
}

const isAlone = ({ voters, votersOutgoing }: ConfState, id: number): boolean =>
  votersOutgoing.length === 0 && voters.every((voter) => voter === id)

function initialConfState({ flush, identity }: Recovered, { voters }: MemberOptions): ConfState {
  // Before the first flush the disk has no configuration, so use the founding voters.
  if (flush.confState.voters.length > 0) return flush.confState
  return { ...emptyConfState, voters: voters ?? [identity.memberId] }
}

function unrecoverableError({ reason, notes, identity }: Recovered): KeeperError {
  const code = reason === 'lost-tail' ? 'E_LOST_TAIL' : 'E_CORRUPT'
  const what = [reason, ...notes].filter((part) => part !== undefined).join(': ')
  return new KeeperError(
    code,
    `the data folder of ${identity.memberName} is damaged (${what}) and no other member can confirm its data; ` +
      'keep a copy of the folder, then put back what is missing, or restore the last snapshot with `keeper snapshot restore`',
    { reason, notes },
  )
}

function loadLog({ flush, entries, hardState }: Recovered, confState: ConfState): MemoryStorage {
  const log = new MemoryStorage()
  if (flush.index > 0) log.applySnapshot({ ...flush, confState, data: new Uint8Array() })
  else log.setConfState(confState)
  log.append(entries)
  // A flush covers only committed entries. A recovering member's log may end below the commit index.
  const commit = Math.min(Math.max(hardState.commit, flush.index), log.lastIndex())
  log.setHardState({ ...hardState, commit })
  return log
}

function newRawNode(log: MemoryStorage, { disk, random }: MemberOptions, settings: FilledOptions): RawNode {
  const { identity, flush } = disk.recovered
  return new RawNode({
    id: identity.memberId,
    electionTimeoutTicks: settings.electionTimeoutTicks,
    heartbeatTicks: settings.heartbeatTicks,
    storage: log,
    applied: flush.index,
    random: (below) => random.below(below),
    messageBytesMax: settings.messageBytesMax,
    committedBytesPerReadyMax: limits.raftMessageBytesMax,
    uncommittedBytesMax: limits.raftUncommittedBytesMax,
    inflightMessagesMax: limits.raftInflightMessages,
    inflightBytesMax: limits.raftInflightBytesMax,
    checkQuorum: true,
    preVote: true,
    leaseReads: false,
    asyncStorageWrites: false,
    disableProposalForwarding: true,
    stepDownOnRemoval: false,
    disableConfChangeValidation: false,
  })
}

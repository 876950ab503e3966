/**
 * The replicated state machine. `apply` is synchronous and deterministic: time and randomness come from the entry.
 */

import { sinceVersion } from '../base/cluster-versions.js'
import { asKeeperError, type ErrorCode, invalidArgument, KeeperError } from '../base/errors.js'
import { decodeBatch, decodeCommand } from './commands/command-codec.js'
import { hasMore } from './commands/stepped-deletes.js'
import { type CommandOutcome, type EntryContext, execute, isMutating, keyspaceOf } from './execute.js'
import { eventsSince, rangeAt } from './history/history-read.js'
import { keyRange } from './keys/key-range.js'
import type { RevisionEvents } from './keys/keyspace.js'
import { rollback } from './pages/journal.js'
import { type Side, State } from './state.js'
import type { TreeEvent, TreeReader } from './tree/types.js'
import type {
  AppliedEntry,
  BlobPiece,
  Command,
  CommandBatch,
  CommandBody,
  CommandResult,
  Event,
  Keyspace,
  KeyValue,
  Lease,
  RangeRequest,
  RangeResult,
  StateFlush,
  StateMachine,
  StateReader,
} from './types.js'

export interface StoreOptions {
  /** Reads what flushes wrote. A flush must be readable there before the next `takeFlush`. */
  readonly reader: StateReader
}

/** The state machine, with extra methods for tests and tools. */
export interface Store extends StateMachine {
  /** Bytes of blobs in memory; the others lie on disk. */
  heldBlobBytes(): number
  /** Recomputes `hash()` from all records, to check the incremental hash. */
  recomputeHash(): string
  /** Resolves when the history collector has finished reading. The next flush deletes what it found. */
  settled(): Promise<void>
}

/** An empty store; `load` fills it. */
export const createStore = (options: StoreOptions): Store => new MvccStore(options)

class MvccStore implements Store {
  readonly #reader: StateReader
  #state: State
  #appliedIndex = 0
  #appliedTerm = 0
  #halted: KeeperError | undefined
  /** True while a snapshot is being loaded, so disk and memory have different states. */
  #loading = false
  /** This field and the next describe the entry that is being applied. */
  #treeEvents: TreeEvent[] = []
  #hasLargeRevision = false

  constructor({ reader }: StoreOptions) {
    this.#reader = reader
    this.#state = State.empty(reader)
  }

  get appliedIndex(): number {
    return this.#appliedIndex
  }

  get tree(): TreeReader {
    return this.#state.tree
  }

  apply(entry: { index: number; term: number; data: Uint8Array }): AppliedEntry {
    if (this.#halted) throw this.#halted
    const { index, term } = entry
    const batch = this.#decode(entry)
    const context = { index, term, wallMs: batch.wallMs, nextId: idsFrom(batch.seed) }
    const events: Event[] = []
    this.#treeEvents = []
    this.#hasLargeRevision = false
    const results = this.#orHalt(() => {
      const each = batch.commands.map((command) => this.#run(command, context, events))
      this.#state.dedup.finishEntry()
      // Emptying the journal, an undo log, makes the changes final.
      this.#state.journal.length = 0
      return each
    })
    this.#appliedIndex = index
    this.#appliedTerm = term
    const applied = { index, term, wallMs: batch.wallMs, results, events, treeEvents: this.#treeEvents }
    return this.#hasLargeRevision ? { ...applied, hasLargeRevision: true } : applied
  }

  takeFlush(): StateFlush {
    if (this.#halted) throw this.#halted
    return { appliedIndex: this.#appliedIndex, appliedTerm: this.#appliedTerm, ...this.#state.takeFlush() }
  }

  flushed(): void {
    this.#state.flushed()
  }

  async load(
    appliedIndex: number,
    appliedTerm: number,
    records: AsyncIterable<{ key: Uint8Array; value: Uint8Array }>,
  ): Promise<void> {
    this.#loading = true
    this.#state = await State.load(this.#reader, records)
    this.#loading = false
    this.#appliedIndex = appliedIndex
    this.#appliedTerm = appliedTerm
  }

  revision(keyspace: Keyspace): number {
    return this.#state.side(keyspace).keyspace.revision
  }

  compactedRevision(keyspace: Keyspace): number {
    return this.#state.side(keyspace).keyspace.compacted
  }

  get(keyspace: Keyspace, key: Uint8Array): KeyValue | undefined {
    return this.#state.side(keyspace).keyspace.get(key)
  }

  keys(keyspace: Keyspace, { key, rangeEnd }: { key: Uint8Array; rangeEnd: Uint8Array }): Buffer[] {
    return this.#state.side(keyspace).keyspace.tables.kv.keys(key, rangeEnd)
  }

  range(keyspace: Keyspace, request: RangeRequest): RangeResult {
    const space = this.#state.side(keyspace).keyspace
    space.expectReadable(request.revision)
    if (request.revision !== 0 && request.revision !== space.revision)
      throw new KeeperError('E_UNSUPPORTED', `revision ${request.revision} is history: read it with rangeAt`)
    return space.range(request, space.revision)
  }

  async rangeAt(keyspace: Keyspace, request: RangeRequest): Promise<RangeResult> {
    const { revision } = this.#state.side(keyspace).keyspace
    if (request.revision === 0 || request.revision === revision) return this.range(keyspace, request)
    return rangeAt(() => this.#past(keyspace), this.#reader, request)
  }

  eventsSince(
    keyspace: Keyspace,
    from: number,
    range: { key: Uint8Array; rangeEnd?: Uint8Array },
  ): AsyncIterable<readonly Event[]> {
    return eventsSince(() => this.#state.side(keyspace), this.#reader, from, keyRange(range))
  }

  blob(hash: string): Uint8Array | undefined {
    return this.#state.blobs.read(hash)
  }

  cacheBlob(hash: string, bytes: Uint8Array): void {
    this.#state.blobs.cacheWeakly(hash, bytes)
  }

  hasBlob(hash: string): boolean {
    return this.#state.blobs.has(hash)
  }

  blobBytes(hash: string): number {
    return this.#state.blobs.bytesOf(hash)
  }

  heldBlobBytes(): number {
    return this.#state.heldBlobBytes()
  }

  blobPieces(hash: string): readonly BlobPiece[] {
    return this.#state.blobs.pieces(hash)
  }

  blobHashes(): Iterable<string> {
    return this.#state.blobs.hashes()
  }

  lease(keyspace: Keyspace, id: bigint): Lease | undefined {
    return this.#state.side(keyspace).keyspace.lease(id)
  }

  leases(keyspace: Keyspace): Iterable<Lease> {
    return this.#state.side(keyspace).keyspace.leases()
  }

  leaseKeys(keyspace: Keyspace, id: bigint, limit?: number): readonly Uint8Array[] {
    return this.#state.side(keyspace).keyspace.leaseKeys(id, limit)
  }

  clusterVersion(): number {
    return this.#state.clusterVersion
  }

  hash(): string {
    return this.#state.hash()
  }

  recomputeHash(): string {
    return this.#state.recomputeHash()
  }

  bytesInUse(): number {
    return this.#state.bytes()
  }

  unflushedBytes(): number {
    return this.#state.dirtyBytes()
  }

  unflushedValueBytes(): number {
    return this.#state.freshLargeBytes()
  }

  async settled(): Promise<void> {
    for (const { collector } of [this.#state.user, this.#state.system]) await collector.settled()
  }

  /** Refuses history reads while loading, because they would mix the old state in memory with the new one on disk. */
  #past(keyspace: Keyspace): Side {
    if (this.#loading) throw new KeeperError('E_UNAVAILABLE', 'the state is being replaced by a snapshot')
    return this.#state.side(keyspace)
  }

  /** Decodes a whole entry, so that an unknown command halts the member before anything is executed. */
  #decode({ data }: { data: Uint8Array }): CommandBatch {
    // An entry without data has no commands. An example is the entry that a new Raft leader appends.
    if (data.length === 0) return { wallMs: 0, seed: 0n, commands: [] }
    return this.#orHalt(() => decodeBatch(data))
  }

  /** Halts on any error that is not a command's own failure, because continuing would make this member diverge. */
  #orHalt<T>(act: () => T): T {
    try {
      return act()
    } catch (thrown) {
      const error = asKeeperError(thrown)
      this.#halted =
        error.code === 'E_HALTED' ? error : new KeeperError('E_HALTED', error.message, {}, { cause: thrown })
      throw this.#halted
    }
  }

  /** Runs a command, unless it is a retry whose result is stored. */
  #run(command: Command, entry: EntryContext, events: Event[]): CommandResult {
    const { requestId, body } = command
    if (!requestId || !isMutating(body)) return this.#attempt(body, entry, events)
    const { dedup, deletes, journal } = this.#state
    // Above 0 only if the command continues a large delete (see stepped-deletes.ts). That is not a retry.
    const deletedSoFar = deletes.deletedBy(requestId)
    const known = deletedSoFar === 0 ? dedup.find(requestId) : undefined
    if (known === 'forgotten') return this.#failed(body, forgotten(requestId.sequence))
    if (known) return known.ok ? { ...known, repeated: true } : known
    const step = this.#attempt(body, deletedSoFar === 0 ? entry : { ...entry, isContinuation: true }, events)
    const result = deletes.count(requestId, deletedSoFar, step)
    if (!hasMore(result))
      dedup.record(requestId, result, entry.index, this.#state.clusterVersion >= sinceVersion.smallState)
    journal.length = 0
    return result
  }

  #attempt(body: CommandBody, entry: EntryContext, events: Event[]): CommandResult {
    const { journal } = this.#state
    try {
      if (body.kind === 'blobExecute') return this.#executeBlob(body.hash, entry, events)
      const change = this.#change(body, entry)
      const outcome = execute(body, this.#state, change, entry)
      return this.#commit(body, change, outcome, events)
    } catch (thrown) {
      if (!(thrown instanceof KeeperError) || localFaults.has(thrown.code)) throw thrown
      rollback(journal)
      return this.#failed(body, thrown)
    }
  }

  /** Executes the command in a blob, under its own request id. Deletes the blob whatever the result. */
  #executeBlob(hash: string, entry: EntryContext, events: Event[]): CommandResult {
    const { blobs, journal } = this.#state
    const bytes = blobs.read(hash)
    if (!bytes) throw new KeeperError('E_NOT_FOUND', `no blob ${hash}`)
    const command = decodeInner(bytes)
    const result = this.#run(command, entry, events)
    blobs.delete(hash)
    journal.length = 0
    return result
  }

  #change(body: CommandBody, { wallMs, nextId }: EntryContext): RevisionEvents {
    const keyspace = keyspaceOf(body)
    const packed = keyspace === 'user' && this.#state.clusterVersion >= sinceVersion.historyParts ? [] : undefined
    return {
      revision: this.revision(keyspace) + 1,
      wallMs,
      events: [],
      eventBytes: 0,
      packed,
      treeEvents: [],
      revoked: [],
      nextId,
    }
  }

  #commit(body: CommandBody, change: RevisionEvents, outcome: CommandOutcome, events: Event[]): CommandResult {
    const { keyspace, history, meter } = this.#state.side(keyspaceOf(body))
    if (change.events.length > 0) {
      keyspace.revision = change.revision
      meter.add(change.revision, history.append(change.events, change.packed))
      // A large revision's events are too many to return. Readers get them from `eventsSince`.
      if (change.packed?.length) this.#hasLargeRevision = true
      else for (const event of change.events) events.push(event)
    }
    for (const event of change.treeEvents) this.#treeEvents.push(event)
    this.#state.journal.length = 0
    if (outcome.refused) return this.#failed(body, outcome.refused)
    const { succeeded, results, tree } = outcome
    const { revision } = keyspace
    return tree ? { ok: true, revision, succeeded, results, tree } : { ok: true, revision, succeeded, results }
  }

  #failed(body: CommandBody, error: KeeperError): CommandResult {
    return { ok: false, revision: this.revision(keyspaceOf(body)), code: error.code, message: error.message }
  }
}

/** Errors of this member alone. They halt it and never become a command's result, which must be equal everywhere. */
const localFaults: ReadonlySet<ErrorCode> = new Set([
  'E_HALTED',
  'E_INTERNAL',
  'E_CORRUPT',
  'E_DATA_VERSION',
  'E_DISK',
  'E_UNAVAILABLE',
])

const forgotten = (sequence: number) =>
  new KeeperError('E_REQUEST_FORGOTTEN', `request ${sequence} is below its session's low-water mark`)

/** Decodes a blob's command. Throws E_HALTED if a newer version wrote it, and E_INVALID_ARGUMENT if it is invalid. */
function decodeInner(bytes: Uint8Array): Command {
  let command: Command
  try {
    command = decodeCommand(bytes)
  } catch (thrown) {
    const error = asKeeperError(thrown)
    if (error.code === 'E_HALTED') throw error
    throw new KeeperError('E_INVALID_ARGUMENT', 'the blob holds no command', {}, { cause: thrown })
  }
  if (command.body.kind === 'blobExecute') throw invalidArgument('a blob cannot execute another blob')
  return command
}

/** Positive 63-bit numbers from a seed (splitmix64): the same on every member. */
function idsFrom(seed: bigint): () => bigint {
  let state = seed
  return () => {
    state = BigInt.asUintN(64, state + 0x9e3779b97f4a7c15n)
    let z = state
    z = BigInt.asUintN(64, (z ^ (z >> 30n)) * 0xbf58476d1ce4e5b9n)
    z = BigInt.asUintN(64, (z ^ (z >> 27n)) * 0x94d049bb133111ebn)
    return BigInt.asUintN(63, z ^ (z >> 31n))
  }
}

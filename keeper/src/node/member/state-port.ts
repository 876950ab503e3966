import { KeeperError } from '../../base/errors.js'
import { Listeners } from '../../base/listeners.js'
import type { Logger } from '../../base/logger.js'
import { decodeConfChange } from '../../raft/conf-change-codec.js'
import type { MemoryStorage } from '../../raft/memory-storage.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { ConfState, Entry, MemberId, Message, Snapshot } from '../../raft/types.js'
import type { MemberDisk, StagedSnapshot } from '../../storage/types.js'
import type { AppliedEntry, StateMachine } from '../../store/types.js'
import type { StateRecord, Transport } from '../../transport/types.js'
import type { Flusher } from '../flush/flusher.js'

export interface StatePortParts {
  readonly raw: RawNode
  readonly disk: MemberDisk
  readonly log: MemoryStorage
  readonly store: StateMachine
  readonly transport: Transport | undefined
  readonly logger: Logger
  readonly confState: ConfState
  readonly flusher: () => Flusher
  /** Called when a membership change was applied. `refused` is set if the Raft configuration forbade it. */
  readonly decided: (index: number, refused?: KeeperError) => void
  /** Called when this leader is no longer a voter. `removal` is set unless it stays as a learner. */
  readonly stepsDown: (removal: KeeperError | undefined) => void
  /** Called when this voter was removed while it was not the leader. Other members may still need its vote. */
  readonly lingers: (removal: KeeperError) => void
  /** Called with the other members that a change removed. */
  readonly left: (ids: readonly MemberId[]) => void
  readonly fault: (error: unknown) => void
  readonly wake: () => void
}

const noData = new Uint8Array()

/** Applies committed entries to the state machine, and installs and sends snapshots. */
export class StatePort {
  readonly #parts: StatePortParts
  readonly applied: Listeners<[applied: AppliedEntry]> = new Listeners()
  readonly replaced: Listeners<[index: number]> = new Listeners()
  /** The newest fully received snapshot that is not installed yet. */
  #staged: { readonly snapshot: Snapshot; readonly staged: StagedSnapshot } | undefined
  /** Counts installed snapshots. An installation invalidates the records that were staged before it. */
  #installs = 0
  /** The newest snapshot in flight to each member. */
  readonly #sending = new Map<MemberId, Message>()
  #confState: ConfState
  /** The applied index at which staging a snapshot last failed for lack of space. */
  #stuckAt: number | undefined

  constructor(parts: StatePortParts) {
    this.#parts = parts
    this.#confState = parts.confState
  }

  get confState(): ConfState {
    return this.#confState
  }

  /** True if this member needs a snapshot but has no disk space for it, so it cannot make progress. */
  get isStuck(): boolean {
    return this.#stuckAt === this.#parts.store.appliedIndex
  }

  /** True if `id` is a voter or a learner, as of the applied index. */
  takesPart(id: MemberId): boolean {
    return takesPart(this.#confState, id)
  }

  /** Applies committed entries and notifies the listeners. Throws E_HALTED for an unknown command. */
  apply(entries: readonly Entry[]): void {
    const { store } = this.#parts
    const flusher = this.#parts.flusher()
    for (const entry of entries) {
      const { index, term, type } = entry
      if (type !== 'normal') this.#changeMembership(entry)
      const applied = store.apply({ index, term, data: type === 'normal' ? entry.data : noData })
      flusher.applied(entry)
      this.applied.call(applied)
    }
    if (entries.length > 0) flusher.maybeFlush()
  }

  /** Applies a membership change. If the Raft configuration forbids it, every member ignores it alike. */
  #changeMembership({ index, data }: Entry): void {
    const { raw, decided, logger } = this.#parts
    const before = this.#confState
    try {
      this.#confState = raw.applyConfChange(decodeConfChange(data))
      decided(index)
    } catch (error) {
      if (!(error instanceof KeeperError) || error.code !== 'E_INVALID_ARGUMENT') throw error
      logger.warn({ index, error }, 'membership change refused')
      decided(index, error)
    }
    this.#maybeLeave(before)
    const { id } = raw.status()
    this.#parts.left(takingPart(before).filter((one) => one !== id && !this.takesPart(one)))
  }

  #maybeLeave(before: ConfState): void {
    const { raw, stepsDown, lingers } = this.#parts
    const { id, role } = raw.status()
    const removed = takesPart(before, id) && !takesPart(this.#confState, id)
    const removal = removed ? new KeeperError('E_MEMBER_REMOVED', 'it was removed from the cluster') : undefined
    if (role === 'leader' && votes(before, id) && !votes(this.#confState, id)) stepsDown(removal)
    else if (removal && votes(before, id)) lingers(removal)
    // Nobody needs a removed learner's vote, so it halts at once.
    else if (removal) throw removal
  }

  /** Stages a snapshot's records on disk. Resolves with undefined if another snapshot was installed meanwhile. */
  async receive(records: AsyncIterable<StateRecord>): Promise<StagedSnapshot | undefined> {
    const installs = this.#installs
    const staged = await this.#stage(records)
    if (installs === this.#installs) return staged
    this.discard(staged)
    return undefined
  }

  /** Remembers a snapshot that Raft accepted, until `install`. */
  stage(snapshot: Snapshot, staged: StagedSnapshot): void {
    this.discard(this.#staged?.staged)
    this.#staged = { snapshot, staged }
  }

  /** Deletes the staged records of a snapshot that will not be installed. */
  discard(staged: StagedSnapshot | undefined): void {
    staged?.discard().catch(this.#parts.fault)
  }

  /** Replaces the state and the log with the snapshot that Raft accepted. */
  async install(snapshot: Snapshot): Promise<void> {
    const { disk, store, log, logger } = this.#parts
    const staged = this.#staged
    this.#staged = undefined
    if (staged?.snapshot.index !== snapshot.index)
      throw new KeeperError('E_INTERNAL', `snapshot ${snapshot.index} was taken, but its records are not here`)
    await this.#parts.flusher().pause()
    const { index, term, confState } = snapshot
    await disk.installSnapshot({ index, term, confState, staged: staged.staged })
    this.#installs++
    await store.load(index, term, disk.stateRecords())
    log.applySnapshot(snapshot)
    this.#confState = confState
    this.#parts.flusher().replaced(index)
    logger.info({ index }, 'state replaced by a snapshot')
    this.replaced.call(index)
  }

  /** Streams the last flush to a member that lags behind the log. */
  sendSnapshot(message: Message): void {
    const { raw, wake, fault, logger } = this.#parts
    this.#sending.set(message.to, message)
    const report = (outcome: 'finished' | 'failed') => {
      // A newer snapshot aborts this one. Do not report that: Raft would blame the newer snapshot, and start a third.
      if (this.#sending.get(message.to) !== message) return
      this.#sending.delete(message.to)
      try {
        raw.reportSnapshot(message.to, outcome)
      } catch (thrown) {
        return fault(thrown)
      }
      wake()
    }
    this.#stream(message).then(
      () => report('finished'),
      (error) => {
        logger.warn({ to: message.to, error }, 'snapshot did not arrive')
        report('failed')
      },
    )
  }

  /** Writes incoming snapshot records to disk. A disk failure halts this member; a failure of the sender does not. */
  async #stage(records: AsyncIterable<StateRecord>): Promise<StagedSnapshot> {
    // An error of the incoming stream, remembered to tell it from an error of the disk.
    let broken: unknown
    const watched = async function* () {
      try {
        yield* records
      } catch (thrown) {
        broken = thrown
        throw thrown
      }
    }
    try {
      return await this.#parts.disk.stageSnapshot(watched())
    } catch (thrown) {
      // A lack of space does not halt the member either, because smaller writes may still succeed.
      const noRoom = thrown instanceof KeeperError && thrown.code === 'E_NO_SPACE'
      if (noRoom) this.#stuckAt = this.#parts.store.appliedIndex
      if (thrown !== broken && !noRoom) this.#parts.fault(thrown)
      throw thrown
    }
  }

  async #stream(message: Message): Promise<void> {
    // The receiver would reject a snapshot whose configuration does not include it, so flush again.
    if (!takesPart(message.snapshot?.confState, message.to)) await this.#parts.flusher().flushNow()
    const { index, term, confState, records } = await this.#parts.disk.openSnapshot()
    const snapshot: Snapshot = { index, term, confState, data: noData }
    await this.#parts.transport?.sendSnapshot(message.to, { ...message, snapshot }, records)
  }
}

const votes = ({ voters, votersOutgoing }: ConfState, id: MemberId): boolean =>
  voters.includes(id) || votersOutgoing.includes(id)

const takingPart = ({ voters, learners, votersOutgoing, learnersNext }: ConfState): readonly MemberId[] => [
  ...new Set([...voters, ...learners, ...votersOutgoing, ...learnersNext]),
]

const takesPart = (confState: ConfState | undefined, id: MemberId): boolean =>
  confState !== undefined && takingPart(confState).includes(id)

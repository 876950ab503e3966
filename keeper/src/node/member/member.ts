import { timed } from '../../base/durations.js'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { Listeners } from '../../base/listeners.js'
import type { Logger } from '../../base/logger.js'
import type { ConfChange, MemberId } from '../../raft/types.js'
import type { MemberDisk } from '../../storage/types.js'
import type { AppliedEntry, Command, CommandResult, Keyspace, StoreReader } from '../../store/types.js'
import type { Flusher } from '../flush/flusher.js'
import type { Delays } from '../leases/delays.js'
import { type FilledOptions, type MemberOptions, settingsOf } from '../options.js'
import type { MemberEntry, MemberStatus, OpenedSnapshot, StartedMember, Trouble } from '../types.js'
import { type Engine, loadEngine } from './boot.js'
import { assemble, type MemberParts } from './member-parts.js'
import { FirstVersion } from './old-data.js'
import type { RequestHandler } from './peer-requests.js'
import { Ticker } from './ticker.js'
import type { Topic } from './topics.js'

/**
 * Starts a member on an opened data folder. A single voter is ready to write when this resolves. If the folder is
 * damaged and there are no peers to recover from, it closes the disk and rejects with E_LOST_TAIL or E_CORRUPT.
 */
export async function startMember(options: MemberOptions): Promise<StartedMember> {
  const settings = settingsOf(options)
  try {
    const engine = await loadEngine(options, settings)
    const member = new RunningMember(options, settings, engine)
    await member.begin()
    return member
  } catch (thrown) {
    await options.disk.close()
    throw thrown
  }
}

class RunningMember implements StartedMember {
  readonly store: StoreReader
  readonly #options: MemberOptions
  readonly #settings: FilledOptions
  readonly #engine: Engine
  readonly #logger: Logger
  readonly #parts: MemberParts
  readonly #leadershipListeners = new Listeners<[leading: boolean, term: number]>()
  readonly #halted = Promise.withResolvers<void>()
  readonly halted: Promise<void> = this.#halted.promise
  readonly #ticker: Ticker
  readonly #firstVersion: FirstVersion
  #fault: KeeperError | undefined
  #stopping: Promise<void> | undefined

  constructor(options: MemberOptions, settings: FilledOptions, engine: Engine) {
    this.store = engine.store
    this.#options = options
    this.#settings = settings
    this.#engine = engine
    this.#logger = options.logger.child({ member: options.disk.recovered.identity.memberName })
    this.#parts = assemble(options, settings, engine, {
      logger: this.#logger,
      closed: () => this.#closed(),
      halted: () => this.#fault !== undefined,
      fault: (error) => this.#halt(error),
      leadershipChanged: (leading, term) => this.#noteLeadership(leading, term),
      campaign: () => this.#campaign(),
      propose: (body) => this.#parts.writePath.writes.propose({ principal: 'system', body }),
      confirm: () => this.#confirmRead(),
    })
    this.#firstVersion = new FirstVersion({
      store: engine.store,
      confirm: () => this.#confirmRead(),
      recheckPeers: () => options.transport?.recheckPeers?.(),
      isOnlyMember: () => this.memberList().length === 1,
      propose: (body) => this.#parts.writePath.writes.propose({ principal: 'system', body }),
    })
    this.#ticker = new Ticker(this.#parts, settings, {
      clock: options.clock,
      raw: engine.raw,
      fault: (error) => this.#halt(error),
      isStopping: () => this.#stopping !== undefined,
    })
    this.#parts.state.applied.add((entry) => this.#noteApplied(entry))
    this.#parts.state.replaced.add((index) => this.#noteReplaced(index))
    this.#parts.health.changed.add(() => this.#noteTrouble())
  }

  async begin(): Promise<void> {
    const { notes, condition, reason } = this.#options.disk.recovered
    for (const note of notes) this.#logger.warn({ condition, reason }, note)
    this.#parts.peers.start()
    this.#ticker.start()
    if (!this.#parts.leadership.alone) {
      this.#parts.loop.wake()
      return
    }
    // A single voter elects itself at once. The read waits until it leads and has applied its log.
    this.#engine.raw.campaign()
    await this.linearizableRead()
  }

  propose(command: Command): Promise<CommandResult> {
    return this.#admit(() => timed(this.#options.timings?.commit, this.#parts.writePath.writes.propose(command)))
  }

  proposeTogether(commands: readonly Command[]): Promise<readonly (CommandResult | KeeperError)[]> {
    return this.#admit(() =>
      timed(this.#options.timings?.commit, this.#parts.writePath.writes.proposeTogether(commands), commands.length),
    )
  }

  flushed(): Promise<void> {
    return this.#parts.flusher.settled()
  }

  monotonic(): number {
    return this.#options.clock.monotonic()
  }

  async linearizableRead(options: { signal?: AbortSignal } = {}): Promise<void> {
    const closed = this.#closed()
    if (closed) throw closed
    await this.#admit(() => this.#confirmRead(options.signal))
  }

  onApplied(listener: (applied: AppliedEntry) => void): () => void {
    return this.#parts.state.applied.add(listener)
  }

  onReplaced(listener: () => void): () => void {
    return this.#parts.state.replaced.add(listener)
  }

  onLeadership(listener: (leading: boolean, term: number) => void): () => void {
    return this.#leadershipListeners.add(listener)
  }

  onTrouble(listener: (trouble: Trouble | undefined) => void): () => void {
    return this.#parts.health.changed.add(listener)
  }

  withholdRenewals(session: bigint): () => void {
    return this.#parts.lessor.withhold(session)
  }

  async renewLeases(keyspace: Keyspace, ids: readonly bigint[], delays?: Delays): Promise<readonly bigint[]> {
    const closed = this.#closed()
    if (closed) throw closed
    return this.#parts.renewals.renew(keyspace, ids, delays)
  }

  postponeSessionExpiry(ms: number): void {
    this.#parts.lessor.postpone(ms)
  }

  leaseRemainingMs(keyspace: Keyspace, id: bigint): number | undefined {
    return this.#parts.lessor.remainingMs(keyspace, id)
  }

  ask(to: MemberId, topic: Topic, body: Uint8Array, options: { timeoutMs?: number } = {}): Promise<Uint8Array> {
    const closed = this.#closed()
    return closed ? Promise.reject(closed) : this.#parts.peerRequests.ask(to, topic, body, options.timeoutMs)
  }

  memberList(): readonly MemberEntry[] {
    const { membership, health } = this.#parts
    const troubles = health.troubleOfOthers()
    if (health.trouble) troubles.set(this.#options.disk.recovered.identity.memberId, health.trouble)
    return membership.list().map((entry) => {
      const trouble = troubles.get(entry.id)
      return trouble ? { ...entry, trouble } : entry
    })
  }

  changeMembership(change: ConfChange): Promise<void> {
    return this.#parts.membership.change(change)
  }

  transferLeadership(to?: MemberId): Promise<MemberId> {
    return this.#parts.membership.transfer(to)
  }

  async openSnapshot(): Promise<OpenedSnapshot> {
    const closed = this.#closed()
    if (closed) throw closed
    return await openedSnapshot(this.#options.disk, this.#parts.flusher, this.store)
  }

  onAsk(topic: Topic, handler: RequestHandler): () => void {
    return this.#parts.peerRequests.onAsk(topic, handler)
  }

  /** A halted member reports itself as a follower without a leader. */
  status(): MemberStatus {
    const { flusher, recovery, spaceQuota, writePath, reads, health } = this.#parts
    const { role, term, leader, commit } = this.#engine.raw
    const running = this.#stopping ? 'stopped' : recovery.active ? 'recovering' : 'clean'
    const fault = this.#fault
    return {
      identity: this.#options.disk.recovered.identity,
      role: fault ? 'follower' : role,
      term,
      leader: fault ? 0 : leader,
      commitIndex: commit,
      appliedIndex: this.store.appliedIndex,
      flushedIndex: flusher.flushedIndex,
      condition: fault ? 'halted' : running,
      logBytes: flusher.logBytes,
      alarms: spaceQuota.alarms(),
      freeBytes: this.#options.disk.space().freeBytes,
      unansweredMs: Math.max(writePath.forwarding.unansweredTicks, reads.unansweredTicks) * this.#settings.tickMs,
      ...(fault ? { fault } : { trouble: health.trouble }),
      ...(this.#parts.state.isStuck && { isStuck: true }),
    }
  }

  failure(): KeeperError | undefined {
    return this.#fault
  }

  handOver(): Promise<void> {
    return this.#parts.shutdown.handOver()
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#stop()
    return this.#stopping
  }

  // -- callbacks of the components

  #noteApplied(entry: AppliedEntry): void {
    this.#parts.writePath.applied(entry)
    this.#parts.lessor.applied(entry)
    this.#parts.leaseAges.applied(entry)
    this.#parts.reads.applied(entry.index)
    this.#parts.recovery.applied(entry.index)
    this.#parts.membership.applied(entry)
  }

  #noteReplaced(index: number): void {
    this.#parts.writePath.skippedTo(index)
    this.#parts.membership.skippedTo(index)
    this.#parts.reads.applied(index)
    this.#parts.recovery.applied(index)
  }

  #noteLeadership(leading: boolean, term: number): void {
    this.#logger.info({ term }, leading ? 'leads' : 'leads no more')
    this.#parts.lessor.leadership(leading)
    if (leading) this.#parts.compactor.restart()
    this.#leadershipListeners.call(leading, term)
  }

  /** Fails the waiting reads and writes if this member cannot answer them, so that their clients try another one. */
  #noteTrouble(): void {
    const refusal = this.#refusal()
    if (!refusal) return
    this.#parts.reads.rejectAll(refusal)
    this.#parts.writePath.rejectAll(new KeeperError('E_UNCERTAIN', refusal.message))
  }

  /** Begins a read or a write, unless this member refuses it. In a new or old cluster it first waits for the version. */
  #admit<Result>(begin: () => Promise<Result>): Promise<Result> {
    const refusal = this.#refusal()
    if (refusal) return Promise.reject(refusal)
    return (this.#closed() ? undefined : this.#firstVersion.pending())?.then(begin) ?? begin()
  }

  #refusal(): KeeperError | undefined {
    const { trouble } = this.#parts.health
    if (trouble?.clients !== 'refused' || this.#closed()) return undefined
    const { memberName } = this.#options.disk.recovered.identity
    return new KeeperError('E_UNAVAILABLE', `keeper ${memberName} is behind the others: ${trouble.reason}`)
  }

  /** Starts an election, unless this member is recovering, halted or stopping. */
  #campaign(): void {
    if (this.#fault || this.#stopping || this.#parts.recovery.active) return
    try {
      this.#engine.raw.campaign()
    } catch (thrown) {
      this.#halt(thrown)
    }
    this.#parts.loop.wake()
  }

  /** Resolves when a quorum has confirmed the current commit index, and that index is applied here. */
  #confirmRead(signal?: AbortSignal): Promise<void> {
    // The loop runs in a later event loop iteration, so it finds the read that is queued below.
    this.#parts.loop.wake()
    return this.#parts.reads.read(signal)
  }

  // -- halting and stopping

  #closed(): KeeperError | undefined {
    if (this.#fault) return this.#fault
    return this.#stopping ? new KeeperError('E_STOPPED', 'this keeper stops') : undefined
  }

  /** Halts the member, which then acknowledges nothing. The process keeps running, so that it can report the fault. */
  #halt(error: unknown): void {
    if (this.#fault) return
    const cause = asKeeperError(error)
    // E_NO_SPACE would mean a refused write that can be repeated later, but a halt is final.
    const code = cause.code === 'E_NO_SPACE' ? 'E_DISK' : cause.code
    this.#fault = new KeeperError(code, `this member halted: ${cause.message}`, cause.details, { cause })
    this.#logger.error({ error: cause }, 'halted')
    this.#ticker.stop()
    this.#parts.earlyElection.stop()
    void this.#parts.loop.end()
    this.#rejectAll(this.#fault)
    this.#parts.leadership.note()
    this.#halted.resolve()
  }

  #rejectAll(error: KeeperError): void {
    this.#parts.writePath.rejectAll(error)
    this.#parts.reads.rejectAll(error)
    this.#parts.renewals.rejectAll(error)
    this.#parts.peerRequests.rejectAll(error)
    this.#parts.membership.rejectAll(error)
  }

  async #stop(): Promise<void> {
    // Yield, so that `stop` has set `#stopping` and new requests are refused before the drain begins.
    await Promise.resolve()
    if (!this.#fault) await this.#parts.shutdown.drain()
    this.#ticker.stop()
    this.#parts.earlyElection.stop()
    this.#options.disk.waitNoMore()
    await this.#parts.loop.end()
    this.#parts.leadership.end()
    this.#rejectAll(new KeeperError('E_STOPPED', 'this keeper stopped'))
    await this.#options.transport?.close()
    if (!this.#fault) await this.#flushAtStop()
    await this.#parts.flusher.settled()
    await this.#options.disk.close()
  }

  /** The last flush only shortens the next start. If it has no room, that start replays the log. */
  async #flushAtStop(): Promise<void> {
    await this.#parts.flusher.flushNow().catch((error) => {
      if (asKeeperError(error).code !== 'E_NO_SPACE') this.#halt(error)
    })
  }
}

const attempts = 5

/** Flushes, and opens a view of the flushed state. Retries if another flush came in between. */
async function openedSnapshot(disk: MemberDisk, flusher: Flusher, store: StoreReader): Promise<OpenedSnapshot> {
  for (let attempt = 0; attempt < attempts; attempt++) {
    let index = 0
    let revisions = { userRevision: 0, systemRevision: 0 }
    await flusher.flushNow(() => {
      index = store.appliedIndex
      revisions = { userRevision: store.revision('user'), systemRevision: store.revision('system') }
    })
    const view = await disk.openSnapshot()
    if (view.index === index) return { ...view, ...revisions }
    // End the iterator to release the view that is not used.
    await view.records[Symbol.asyncIterator]().return?.()
  }
  throw new KeeperError('E_UNAVAILABLE', 'the state is flushed too often for a consistent read')
}

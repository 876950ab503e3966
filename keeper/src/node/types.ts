import type { KeeperError } from '../base/errors.js'
import type { ProgressState } from '../raft/progress.js'
import type { ConfChange, MemberId, RaftRole } from '../raft/types.js'
import type { MemberIdentity, SnapshotView } from '../storage/types.js'
import type { AppliedEntry, Command, CommandResult, StoreReader } from '../store/types.js'
import type { Delays } from './leases/delays.js'
import type { Topic } from './member/topics.js'

export interface Proposer {
  /**
   * Resolves with the command's own outcome once it is applied here (`ok: false` is a refused command, not a failure
   * of the proposal). Rejects with E_PROPOSAL_DROPPED (was not accepted), E_UNCERTAIN (may still happen), E_TOO_MANY
   * (queue full), E_NO_SPACE, E_STOPPED.
   */
  propose(command: Command): Promise<CommandResult>
  /**
   * Resolves when no flush is running here. Bulk writers await it for backpressure, or their data would pile up in
   * memory on a slow disk.
   */
  flushed?(): Promise<void>
  /** The member's monotonic clock. Bulk writers size their batches by the time that a commit takes. */
  monotonic?(): number
}

/**
 * `quota`: the store is over its quota. `disk-low`: this member's disk is almost full; the cluster may still accept
 * writes. `cluster-disk-low`: the leader refuses writes for lack of disk space.
 */
export type Alarm = 'quota' | 'disk-low' | 'cluster-disk-low'

/** The reason why a member makes less progress than the others. */
export interface Trouble {
  readonly kind: 'disk-hung' | 'disk-slow' | 'keeper-behind' | 'keeper-cut-off' | 'keeper-starved'
  /** For people, such as "a synced write takes about 300 ms". */
  readonly reason: string
  /** `move`: clients should use another member. `refused`: this member also answers their requests with an error. */
  readonly clients: 'stay' | 'move' | 'refused'
  /** The time since the member was last without trouble. */
  readonly lastedMs: number
}

export interface MemberStatus {
  readonly identity: MemberIdentity
  readonly role: RaftRole
  readonly term: number
  /** 0 if no leader is known. */
  readonly leader: MemberId
  readonly commitIndex: number
  readonly appliedIndex: number
  readonly flushedIndex: number
  /** `clean` is normal operation. `recovering`: the member may have lost log entries, and does not vote yet. */
  readonly condition: 'clean' | 'recovering' | 'halted' | 'stopped'
  readonly fault?: KeeperError
  readonly logBytes: number
  readonly alarms: readonly Alarm[]
  /** Set if the member needs a snapshot but has no disk space for it, so it cannot make progress. */
  readonly isStuck?: true
  /** Free space on the data folder's disk; infinite if it is not measured. */
  readonly freeBytes: number
  /** Age of the oldest unanswered request to the leader or a quorum; about 0 when healthy. */
  readonly unansweredMs: number
  readonly trouble?: Trouble | undefined
}

/** A member of the configuration, as another one sees it. */
export interface MemberEntry {
  readonly id: MemberId
  /** False for a learner. */
  readonly voter: boolean
  readonly leads: boolean
  /**
   * True for this member, and for one that sent a message within two election timeouts. Followers rarely hear from
   * each other.
   */
  readonly active: boolean
  /** For an inactive member: the time since its last message; absent if there was none. */
  readonly silentMs?: number
  /** Only on the leader: the member's match index, its lag in entries, and its replication state. */
  readonly match?: number
  readonly lag?: number
  readonly state?: ProgressState
  readonly trouble?: Trouble
}

/** The state at one index, and the revisions there. */
export interface OpenedSnapshot extends SnapshotView {
  readonly userRevision: number
  readonly systemRevision: number
}

/** A running member. All features build on this interface. */
export interface Member extends Proposer {
  readonly store: StoreReader
  /**
   * Proposes the commands in one entry if they fit. Resolves with each command's result or refusal, in order. Rejects
   * like `propose` if the shared entry fails.
   */
  proposeTogether(commands: readonly Command[]): Promise<readonly (CommandResult | KeeperError)[]>
  /** Resolves when every write acknowledged before the call is applied here (a read index confirmed by a quorum). */
  linearizableRead(options?: { signal?: AbortSignal }): Promise<void>
  /** Called synchronously after each applied entry, in log order. Returns the function that unsubscribes. */
  onApplied(listener: (applied: AppliedEntry) => void): () => void
  /** Called when a snapshot from the leader replaced all state: a mirror of the store must be read again. */
  onReplaced(listener: () => void): () => void
  /** Called when leadership here begins or ends, with the term. */
  onLeadership(listener: (leading: boolean, term: number) => void): () => void
  /** Called when trouble of this member begins or ends, or changes its kind or its effect on clients. */
  onTrouble(listener: (trouble: Trouble | undefined) => void): () => void
  /**
   * At the leader: renews this session no more, so that it expires, until the returned function is called or the term
   * ends.
   */
  withholdRenewals(session: bigint): () => void
  /** Renews leases at the leader. Resolves with the ids that the leader does not know, or does not renew. */
  renewLeases(keyspace: 'user' | 'system', ids: readonly bigint[], delays?: Delays): Promise<readonly bigint[]>
  /**
   * At the leader: no lease of the system keyspace expires in the next `ms`, unless it is `expiryPostponedMsMax`
   * overdue.
   */
  postponeSessionExpiry(ms: number): void
  /** Remaining time of a lease at the leader, also of one that was revoked early; undefined if unknown. */
  leaseRemainingMs(keyspace: 'user' | 'system', id: bigint): number | undefined
  /**
   * Sends a request to another member, outside the log. Rejects with E_TIMEOUT, E_CONNECTION, E_UNSUPPORTED (the
   * cluster version is too low for the topic), or the other member's error.
   */
  ask(to: MemberId, topic: Topic, body: Uint8Array, options?: { timeoutMs?: number }): Promise<Uint8Array>
  /** Handles other members' requests on `topic`. Returns the function that unregisters the handler. */
  onAsk(topic: Topic, handler: (body: Uint8Array, from: MemberId) => Uint8Array | Promise<Uint8Array>): () => void
  /** All members, learners too, ascending by id. */
  memberList(): readonly MemberEntry[]
  /**
   * Changes the members; resolves when the change is applied here. Only the leader can: rejects with E_NOT_LEADER,
   * E_CONFLICT (another change is pending), E_INVALID_ARGUMENT (the configuration forbids it), E_PROPOSAL_DROPPED,
   * E_UNCERTAIN, E_UNAVAILABLE (no quorum), E_STOPPED.
   */
  changeMembership(change: ConfChange): Promise<void>
  /**
   * Hands leadership to a voter, or to the one that is most up to date; resolves with the new leader. Rejects with
   * E_NOT_LEADER, E_MEMBER_UNKNOWN, E_INVALID_ARGUMENT (a learner), E_UNAVAILABLE (it is unreachable), E_TIMEOUT.
   */
  transferLeadership(to?: MemberId): Promise<MemberId>
  /**
   * Flushes the applied state and opens a consistent view of it, unaffected by later writes. Rejects with E_CORRUPT.
   */
  openSnapshot(): Promise<OpenedSnapshot>
  status(): MemberStatus
  stop(): Promise<void>
}

/** A member as seen by the code that started it. */
export interface StartedMember extends Member {
  /**
   * Resolves when the member halts, after a disk failure or an unknown command. The process keeps running to report
   * it.
   */
  readonly halted: Promise<void>
  /** Transfers leadership if this member has it, and waits for the new leader. This member may be elected again. */
  handOver(): Promise<void>
  failure(): KeeperError | undefined
}

import type { Logger } from '../../base/logger.js'
import type { MemberId, Message, MessageType } from '../../raft/types.js'
import type { PeerMessage } from '../../transport/types.js'

export interface RecoveryHost {
  readonly logger: Logger
  /** The leader, if another member is known to lead. */
  leader(): MemberId | undefined
  send(to: MemberId, messages: readonly PeerMessage[]): void
  lastIndex(): number
  /** Records this term's vote as cast for the leader. Returns false while there is no leader. */
  recordVote(): boolean
  /** Makes the vote durable, then leaves the recovering condition. */
  markClean(): Promise<void>
  fault(error: unknown): void
}

const askEveryTicks = 5
const logErrorEveryTicks = 300

/**
 * Recovers a member that lost part of its log. The member asks the leader, which discards its old acknowledgements
 * and confirms the commit index with a quorum that excludes it. Once the member has applied that index, it again
 * has every entry that its lost acknowledgements helped to commit.
 */
export class Recovery {
  readonly #host: RecoveryHost
  readonly #incarnation: string
  #active: boolean
  #ticks = 0
  #askAgainAt = 0
  /** The index to apply before recovery ends. Undefined until the leader has confirmed one. */
  #target: number | undefined
  #finishing = false
  #applied = 0

  constructor(host: RecoveryHost, options: { active: boolean; incarnation: string }) {
    this.#host = host
    this.#incarnation = options.incarnation
    this.#active = options.active
  }

  get active(): boolean {
    return this.#active
  }

  /** True once the leader has discarded this member's old acknowledgements and sent the index to reach. */
  get isTargetConfirmed(): boolean {
    return this.#target !== undefined
  }

  tick(): void {
    if (!this.#active) return
    this.#ticks++
    if (this.#ticks % logErrorEveryTicks === 0)
      this.#host.logger.error(
        {},
        'still recovering: no quorum of other members has confirmed where the log stands; if they are lost for ever, see keeper member recover-quorum',
      )
    // Retry finishing, in case there was no leader to vote for.
    this.applied(this.#applied)
    const leader = this.#host.leader()
    if (leader === undefined || this.#target !== undefined || this.#ticks < this.#askAgainAt) return
    this.#askAgainAt = this.#ticks + askEveryTicks
    this.#host.send(leader, [{ kind: 'recover', id: this.#incarnation, lastIndex: this.#host.lastIndex() }])
  }

  confirmed({ id, index }: Extract<PeerMessage, { kind: 'recoverIndex' }>, applied: number): void {
    if (!this.#active || id !== this.#incarnation) return
    this.#target ??= index
    this.applied(applied)
  }

  /**
   * Finishes recovery at the target index. The member may have lost its vote of this term too, so it first records
   * a vote for the elected leader. Otherwise it could vote twice in one term.
   */
  applied(index: number): void {
    this.#applied = index
    if (this.#target === undefined || index < this.#target || this.#finishing) return
    const hasVoted = this.#host.recordVote()
    if (!hasVoted) return
    this.#finishing = true
    this.#host.markClean().then(
      () => {
        this.#active = false
        this.#host.logger.info({ index }, 'recovered from the other members')
      },
      (error) => this.#host.fault(error),
    )
  }
}

// Message filters for a recovering member. It may have lost entries that it acknowledged, so until recovery ends it
// must neither help to elect a leader nor count towards a commit.

const blockedIncoming: ReadonlySet<MessageType> = new Set<MessageType>(['MsgVote', 'MsgPreVote', 'MsgTimeoutNow'])
const blockedOutgoing: ReadonlySet<MessageType> = new Set<MessageType>([
  'MsgVote',
  'MsgPreVote',
  'MsgVoteResp',
  'MsgPreVoteResp',
  'MsgTimeoutNow',
])

/**
 * Filters an incoming message; undefined means drop it. A heartbeat must not advance the commit index, because the
 * leader assumes entries that may be lost or different here. An append is safe, because it names its preceding
 * entry.
 */
export function filterIncoming(message: Message, committed: number): Message | undefined {
  if (blockedIncoming.has(message.type)) return undefined
  if (message.type === 'MsgHeartbeat' && message.commit > committed) return { ...message, commit: committed }
  return message
}

/**
 * Filters an outgoing message; undefined means drop it.
 * `isTargetConfirmed` is true once the leader has discarded the old acknowledgements.
 * Before that, a rejection would make the leader resend the same append in a tight loop, because it never probes below
 * its match index. A response that acknowledges nothing always passes: it tells a stale leader of the newer term.
 */
export function filterOutgoing(message: Message, committed: number, isTargetConfirmed: boolean): Message | undefined {
  if (blockedOutgoing.has(message.type)) return undefined
  if (message.type === 'MsgAppResp' && !isTargetConfirmed && (message.reject || message.index > 0)) return undefined
  if (message.type === 'MsgAppResp' && !message.reject)
    // Acknowledge only entries that are already committed without this member.
    return { ...message, index: Math.min(message.index, committed) }
  if (message.type === 'MsgHeartbeatResp' && message.context) {
    // The context would count towards a read quorum. Without it the response only shows liveness.
    const { context: _, ...bare } = message
    return bare
  }
  return message
}

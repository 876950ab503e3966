import { KeeperError } from '../../base/errors.js'
import { getOrInsert } from '../../base/maps.js'
import { wasRemoved } from '../../model/records.js'
import type { RawNode } from '../../raft/raw-node.js'
import type { MemberId, Message, Snapshot } from '../../raft/types.js'
import type { StagedSnapshot } from '../../storage/types.js'
import type { StoreReader } from '../../store/types.js'
import type { PeerMessage, PeerReceiver, StateRecord, Transport } from '../../transport/types.js'
import type { Renewals } from '../leases/renewals.js'
import type { EarlyElection } from '../membership/early-election.js'
import type { Membership } from '../membership/membership.js'
import { filterIncoming, filterOutgoing, type Recovery } from '../membership/recovery.js'
import type { RemovalNotices } from '../membership/removal-notice.js'
import type { Forwarding } from '../writes/forwarding.js'
import type { ProposalQueue } from '../writes/proposal-queue.js'
import { refusalOfUnnamed } from './old-data.js'
import type { PeerRequests } from './peer-requests.js'
import type { StatePort } from './state-port.js'

export interface PeersParts {
  readonly raw: RawNode
  readonly store: StoreReader
  readonly membership: Membership
  readonly transport: Transport | undefined
  readonly recovery: Recovery
  readonly forwarding: Forwarding
  readonly renewals: Renewals
  readonly state: StatePort
  readonly queue: ProposalQueue
  readonly peerRequests: PeerRequests
  readonly earlyElection: EarlyElection
  readonly removalNotices: RemovalNotices
  readonly applied: () => number
  readonly confirmLeading: () => Promise<void>
  readonly halted: () => boolean
  readonly fault: (error: unknown) => void
  readonly wake: () => void
}

type Handlers = {
  readonly [Kind in PeerMessage['kind']]: (from: MemberId, message: Extract<PeerMessage, { kind: Kind }>) => void
}

/** Sends messages to the other members, and dispatches the messages that they send. */
export class Peers implements PeerReceiver {
  readonly #parts: PeersParts
  readonly #handlers: Handlers

  constructor(parts: PeersParts) {
    const { forwarding, renewals, queue, peerRequests } = parts
    this.#parts = parts
    this.#handlers = {
      raft: (from, { message }) => this.#step(from, message),
      removed: (from) => parts.fault(removedFrom(from)),
      propose: (from, message) => {
        const bundle = forwarding.accept(from, message, this.#leadsTerm())
        if (bundle) queue.add(bundle)
      },
      proposed: (_from, message) => forwarding.proposed(message),
      refused: (_from, message) => forwarding.refused(message),
      renew: (from, message) => void renewals.serve(from, message),
      renewDelayed: (from, message) => void renewals.serve(from, message),
      renewed: (_from, message) => renewals.renewed(message),
      recover: (from, message) => void this.#serveRecovery(from, message),
      recoverIndex: (_from, message) => parts.recovery.confirmed(message, parts.applied()),
      ask: (from, message) => void peerRequests.serve(from, message),
      answer: (from, message) => peerRequests.answered(from, message),
    }
  }

  start(): void {
    this.#parts.transport?.start(this)
  }

  readonly send = (to: MemberId, messages: readonly PeerMessage[], atOnce = false): void => {
    if (!this.#parts.halted()) this.#parts.transport?.send(to, messages, atOnce)
  }

  sendRaft(messages: readonly Message[]): void {
    const { raw, recovery, state } = this.#parts
    const batches = new Map<MemberId, PeerMessage[]>()
    for (const message of messages) {
      const outgoing = recovery.active ? filterOutgoing(message, raw.commit, recovery.isTargetConfirmed) : message
      if (!outgoing) continue
      if (outgoing.type === 'MsgSnap') state.sendSnapshot(outgoing)
      else getOrInsert(batches, outgoing.to, () => []).push({ kind: 'raft', message: outgoing })
    }
    for (const [to, batch] of batches) this.send(to, batch, true)
  }

  refusalOfUnnamed(peer: MemberId): KeeperError | undefined {
    return refusalOfUnnamed(this.#parts.store, peer)
  }

  receive(from: MemberId, messages: readonly PeerMessage[]): void {
    this.#parts.membership.recordMessageFrom(from)
    if (this.#isRemoved(from)) this.#parts.removalNotices.heardFrom(from)
    for (const message of messages) {
      if (this.#parts.halted()) return
      this.#handle(from, message)
    }
    this.#parts.wake()
  }

  async receiveSnapshot(_from: MemberId, message: Message, records: AsyncIterable<StateRecord>): Promise<void> {
    const { snapshot } = message
    if (this.#parts.halted() || !snapshot) throw new KeeperError('E_UNAVAILABLE', 'this member takes no snapshot now')
    const staged = await this.#parts.state.receive(records)
    if (!staged) throw new KeeperError('E_UNAVAILABLE', 'another snapshot came meanwhile')
    if (!this.#parts.halted()) this.#guard(() => this.#offer(message, snapshot, staged))
    this.#parts.wake()
  }

  /** Handles a broken connection. If `to` is the leader, an early election follows, because it may have died. */
  connectionLost(to: MemberId): void {
    if (this.#parts.halted()) return
    this.#parts.peerRequests.lost(to)
    this.#guard(() => {
      this.#parts.raw.transportLost(to)
      this.#parts.raw.reportUnreachable(to)
    })
    this.#parts.earlyElection.connectionLost(to)
  }

  unreachable(to: MemberId): void {
    if (!this.#parts.halted()) this.#guard(() => this.#parts.raw.reportUnreachable(to))
  }

  /** Another process uses this member's identity. Together they could vote twice, so this one halts. */
  displaced(error: KeeperError): void {
    if (!this.#parts.halted()) this.#parts.fault(error)
  }

  #offer(message: Message, snapshot: Snapshot, staged: StagedSnapshot): void {
    const { raw, state } = this.#parts
    raw.step(message)
    // Raft ignores a stale snapshot. It must not replace one that waits to be installed.
    if (raw.commit === snapshot.index) state.stage(snapshot, staged)
    else state.discard(staged)
  }

  #handle<Kind extends PeerMessage['kind']>(from: MemberId, message: Extract<PeerMessage, { kind: Kind }>): void {
    const handler: (from: MemberId, message: Extract<PeerMessage, { kind: Kind }>) => void =
      this.#handlers[message.kind as Kind]
    this.#guard(() => handler(from, message))
  }

  /** Halts the member if Raft throws, because its state can no longer be trusted. */
  #guard(work: () => void): void {
    try {
      work()
    } catch (thrown) {
      this.#parts.fault(thrown)
    }
  }

  #step(from: MemberId, message: Message): void {
    if (this.#isRemoved(from)) {
      this.#parts.removalNotices.asked(from)
      return
    }
    // Snapshots arrive through `receiveSnapshot`, with their records.
    if (message.type === 'MsgSnap') return
    const { raw, recovery } = this.#parts
    const incoming = recovery.active ? filterIncoming(message, raw.commit) : message
    if (incoming) raw.step(incoming)
  }

  /** True if `id` was removed. Such a member needs a notice, or it may run forever. */
  #isRemoved(id: MemberId): boolean {
    return !this.#parts.state.takesPart(id) && wasRemoved(this.#parts.store, id)
  }

  /** The current term if this member leads; otherwise undefined. */
  #leadsTerm(): number | undefined {
    const { role, term } = this.#parts.raw
    return role === 'leader' ? term : undefined
  }

  /**
   * Serves a recovering member: discards its acknowledgements, and sends it a committed index that a quorum without
   * it confirms.
   */
  async #serveRecovery(from: MemberId, { id }: Extract<PeerMessage, { kind: 'recover' }>): Promise<void> {
    const term = this.#leadsTerm()
    if (term === undefined) return
    this.#parts.raw.forgetMatch(from)
    this.#parts.wake()
    const confirmed = await this.#parts.confirmLeading().then(
      () => true,
      (_error: KeeperError) => false,
    )
    if (confirmed) this.send(from, [{ kind: 'recoverIndex', id, index: this.#parts.applied(), term }])
  }
}

const removedFrom = (by: MemberId) =>
  new KeeperError(
    'E_MEMBER_REMOVED',
    `it was removed from the cluster, as member ${by.toString(16).padStart(12, '0')} says`,
  )

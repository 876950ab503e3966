/**
 * The transport interface that `node/` uses. Delivery is best effort: a message may be lost, duplicated or reordered.
 * Raft and the protocols on top of it tolerate that.
 */

import type { KeeperError } from '../base/errors.js'
import type { MemberId, Message } from '../raft/types.js'

export type PeerMessage =
  | { readonly kind: 'raft'; readonly message: Message }
  /** Commands for the leader of `term`: an encoded CommandBatch. The leader sets its timestamp and seed. */
  | { readonly kind: 'propose'; readonly id: string; readonly term: number; readonly batch: Uint8Array }
  /** The log position of a proposal: command i of the batch is command `offset + i` of entry (index, term). */
  | { readonly kind: 'proposed'; readonly id: string; readonly place: EntryPlace }
  /** The proposal was not appended and never will be. */
  | { readonly kind: 'refused'; readonly id: string; readonly code: string; readonly message: string }
  /** Asks the leader to renew leases. The response `renewed` lists the leases that the leader does not know. */
  | {
      readonly kind: 'renew'
      readonly id: string
      readonly keyspace: 'user' | 'system'
      readonly leases: readonly bigint[]
    }
  /** As `renew`, with the time for which each renewal has waited. */
  | {
      readonly kind: 'renewDelayed'
      readonly id: string
      readonly keyspace: 'user' | 'system'
      readonly leases: readonly bigint[]
      readonly delaysMs: readonly number[]
    }
  | { readonly kind: 'renewed'; readonly id: string; readonly unknown: readonly bigint[] }
  /** Sent by a member that lost data. The leader discards that member's acknowledgements, and sends `recoverIndex`. */
  | { readonly kind: 'recover'; readonly id: string; readonly lastIndex: number }
  /** The response to `recover`: a committed index, confirmed by a quorum without that member, which it must reach. */
  | { readonly kind: 'recoverIndex'; readonly id: string; readonly index: number; readonly term: number }

  /** A request outside Raft, for the handler of `topic`. */
  | { readonly kind: 'ask'; readonly id: string; readonly topic: string; readonly body: Uint8Array }
  /** The response. `code` is empty on success. Otherwise it is an error code, and `body` is the message as UTF-8. */
  | { readonly kind: 'answer'; readonly id: string; readonly code: string; readonly body: Uint8Array }
  /** The recipient was removed from the cluster. */
  | { readonly kind: 'removed' }

/** The position of a proposal's first command: its entry, and its offset among the entry's commands. */
export interface EntryPlace {
  readonly index: number
  readonly term: number
  readonly offset: number
}

export interface StateRecord {
  readonly key: Uint8Array
  readonly value: Uint8Array
}

/** The receiver of the messages. Calls must not throw. */
export interface PeerReceiver {
  receive(from: MemberId, messages: readonly PeerMessage[]): void
  /**
   * Receives a snapshot: its MsgSnap, and its records as they arrive. Resolves when all are on disk. A rejection is
   * reported to the sender as a failed transfer.
   */
  receiveSnapshot(from: MemberId, message: Message, records: AsyncIterable<StateRecord>): Promise<void>
  /** The connection to a member broke; it may be up again already. */
  connectionLost(to: MemberId): void
  /** Messages to a member were dropped, because it is unreachable or reads too slowly. */
  unreachable(to: MemberId): void
  /** Peers refuse this process, because another one is connected under this member's identity. */
  displaced?(error: KeeperError): void
  /** The error for a peer whose greeting names no release, as before 0.15.0; undefined if it may connect. */
  refusalOfUnnamed?(peer: MemberId): KeeperError | undefined
}

/**
 * Sends messages to the other members. Once a message from a restarted member has been delivered, no message from
 * before that restart is delivered any more, because the member may have lost the state that those messages describe.
 */
export interface Transport {
  start(receiver: PeerReceiver): void
  /**
   * Sends one batch. Never blocks or throws. `atOnce` writes it immediately, instead of batching until the next tick.
   */
  send(to: MemberId, messages: readonly PeerMessage[], atOnce?: boolean): void
  /** Resolves when the peer has the whole snapshot. Rejects if the transfer fails. */
  sendSnapshot(to: MemberId, message: Message, records: AsyncIterable<StateRecord>): Promise<void>
  /** Asks `refusalOfUnnamed` again for each connected peer, and closes the streams of the refused ones. */
  recheckPeers?(): void
  close(): Promise<void>
}

export type PeerMessageOf<Kind extends PeerMessage['kind']> = Extract<PeerMessage, { kind: Kind }>

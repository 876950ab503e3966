/**
 * Session types that are independent of the transport: the gRPC port has real streams, the simulator virtual ones.
 * Frames come in as the plain objects of proto/keeper/v1/session.proto, and go out as bytes.
 */

import type { SubscribeFailure } from '@keeper/proto'
import type { KeeperError } from '../base/errors.js'
import type { ProcessIdentity } from '../model/records/process.js'

/** A ServerFrame as protobuf bytes, without gRPC's prefix. It is serialized once for all sessions that get it. */
export interface EncodedFrame {
  readonly bytes: Uint8Array
  /** The rest of the frame, after `bytes`. These are views of a large value, so that sending does not copy it. */
  readonly rest?: readonly Uint8Array[]
  /** gRPC's prefix followed by `bytes`. The first send builds it, and later sends reuse it. */
  prefixed?: Uint8Array
}

/** One attached stream. All calls are synchronous; a closed connection ignores them. */
export interface Connection {
  /** Queues a frame. Returns false when the peer is slow: wait for `onWritable` before pushing more. */
  send(frame: EncodedFrame): boolean
  /** Bytes accepted by `send` and not yet taken by the peer's window or socket. */
  readonly queuedBytes: number
  /** Called each time the queue is empty again after `send` returned false. */
  onWritable(listener: () => void): void
  /** Ends the stream, after a Goodbye frame if one was sent. */
  end(): void
  /** Ends the stream at once with a typed error. */
  fail(error: KeeperError): void
}

/**
 * The delivery state of a config at a process. A process reports `received`, `applied`, `rejected` and `failed` in an
 * ack. Each of these four numbers is one greater than the same state's number in the protocol's AckState.
 */
export const State = { unknown: 0, sent: 1, received: 2, applied: 3, rejected: 4, failed: 5 } as const
export type StateName = keyof typeof State
export type StateNumber = (typeof State)[StateName]

export const stateNames = ['unknown', 'sent', 'received', 'applied', 'rejected', 'failed'] as const

/** Converts the wire's AckState, as a number or a name, to a state. Any other value gives `unknown`. */
export function stateOfAck(ack: number | string): StateNumber {
  const name = typeof ack === 'number' ? stateNames[ack + 1] : ack.replace('ACK_STATE_', '').toLowerCase()
  // Only the keeper sets `sent`, so it is not a valid state in an ack.
  if (name === undefined || name === 'sent' || !Object.hasOwn(State, name)) return State.unknown
  return State[name as StateName]
}

/** The result of a subscription, as the Welcome and SubscribeResult messages report it. */
export interface Subscribed {
  readonly refused: SubscribeFailure[]
  /** Configs that do not exist yet. */
  readonly absent: string[]
  /** Configs of which the process has the newest value already. */
  readonly current: string[]
  /** How many configs will be pushed. */
  pending: number
}

/** The delivery state of one config at one process. */
export interface LedgerEntry {
  readonly name: string
  readonly cluster: string
  readonly role: string
  readonly instance: string
  /** Revision and hash of the value that is live for this process. */
  readonly wantedRevision: number
  readonly wantedHash: string
  /** Revision and hash of the value that the process runs with. */
  readonly revision: number
  readonly hash: string
  readonly state: StateName
  readonly reason: string
  readonly atUnixMs: number
  /** Set if an agent delivered the config to a program that reads files. The value says how. */
  readonly taken?: Taken
  /** Set if the process has the live value, and needs a restart to use it: who restarts it. `reason` says why. */
  readonly restartBy?: 'agent' | 'operator'
  /** With `failed`: the earlier revision since which it fails for this reason. */
  readonly failingSince?: number | undefined
  /** True if the process has applied the live value. */
  readonly current: boolean
  readonly connected: boolean
  /**
   * Id of the member that has the process's newest stream. For a process at another member, the local row has the
   * state `unknown`. A query of all members replaces that row with the other member's row.
   */
  readonly member: number
  /** Set if the live value was not sent yet, so `state` describes the previous value. */
  readonly lacking?: true
  /** Set if the process gets a file as its source, so that every revision of the config is wanted. */
  readonly followsSource?: true
  /** The scheduled time of a staggered delivery, in Unix milliseconds on this keeper's clock; 0 or absent if none. */
  readonly dueUnixMs?: number
  /** Only for a remote session: the revision at which it attached to `member`. */
  readonly since?: number
  /** Set if the process has no session and reads by HTTP. */
  readonly reader?: true
}

export interface LedgerQuery {
  /** All configs when both are absent. */
  readonly name?: string
  readonly names?: readonly string[] | undefined
  /** `default` when absent. */
  readonly namespace?: string
}

/** Names the ledger rows that a listener should read again. */
export interface LedgerChange {
  /** Config names, of any namespace. */
  readonly names: ReadonlySet<string>
  /** True if processes joined or left, so any row may have changed. */
  readonly all: boolean
}

export interface InstanceEntry {
  readonly namespace: string
  readonly identity: ProcessIdentity
  /** In decimal. A keeper of 0.14.0 refuses a row without it. */
  readonly sessionId: string
  /** True if the process has a stream to this member. */
  readonly connected: boolean
  /** Id of the member with its newest stream. */
  readonly member: number
  /** Only for a remote session: the revision at which it attached to `member`. */
  readonly since?: number
}

/** How an agent delivered a config to a program that reads files. It counts as applied, unless it is `unread`. */
export type Taken = 'written' | 'signalled' | 'unread'

export const takenOf = (text: string): Taken | undefined =>
  text === 'written' || text === 'signalled' || text === 'unread' ? text : undefined

export const isRefusal = (state: StateNumber): boolean => state === State.rejected || state === State.failed

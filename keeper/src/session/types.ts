/**
 * Sessions, whatever carries them: the gRPC port gives real streams, the simulator virtual ones. Frames come in as the
 * plain objects of proto/keeper/v1/session.proto, and go out as bytes.
 */

import type { SubscribeFailure } from '@keeper/proto'
import type { KeeperError } from '../base/errors.js'
import type { ProcessIdentity } from '../model/records/process.js'

/** A server frame, serialized once, however many sessions it goes to. Protobuf bytes of ServerFrame, without gRPC's prefix. */
export interface EncodedFrame {
  readonly bytes: Uint8Array
  /** What follows `bytes`: views of a large value, which is not copied to be sent. */
  readonly rest?: readonly Uint8Array[]
  /** `bytes` after gRPC's prefix: made at the first send, kept for the next. */
  prefixed?: Uint8Array
}

/** One attached stream. All calls are synchronous; a closed connection ignores them. */
export interface Connection {
  readonly remote: string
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

/** Where a process stands with a config, by number. From `received` on, a number is one more than the wire's AckState. */
export const State = { unknown: 0, sent: 1, received: 2, applied: 3, rejected: 4, failed: 5 } as const
export type StateName = keyof typeof State
export type StateNumber = (typeof State)[StateName]

export const stateNames = ['unknown', 'sent', 'received', 'applied', 'rejected', 'failed'] as const

/** The wire's AckState, by number or name, as a state; `unknown` for any other word. */
export function stateOfAck(ack: number | string): StateNumber {
  const name = typeof ack === 'number' ? stateNames[ack + 1] : ack.replace('ACK_STATE_', '').toLowerCase()
  if (name === undefined || name === 'sent' || !Object.hasOwn(State, name)) return State.unknown
  return State[name as StateName]
}

/** What became of the names that a process subscribed to: fields of Welcome and Subscribed. */
export interface Subscribed {
  readonly refused: SubscribeFailure[]
  /** Configs that do not exist yet. */
  readonly absent: string[]
  /** Configs of which the process holds the newest value already. */
  readonly current: string[]
  /** How many will be pushed. */
  pending: number
}

/** Where one process stands with one config. */
export interface LedgerEntry {
  readonly name: string
  readonly cluster: string
  readonly role: string
  readonly instance: string
  /** Revision and hash of the value that is live for this process. */
  readonly wantedRevision: number
  readonly wantedHash: string
  /** What it runs with. */
  readonly revision: number
  readonly hash: string
  readonly state: StateName
  readonly reason: string
  readonly atUnixMs: number
  readonly taken?: Taken
  /** Applied, and exactly what is wanted. */
  readonly current: boolean
  readonly connected: boolean
  /**
   * Id of the member that has the process' newest stream, as the log says. Of a process at another member this one knows
   * only a row of state `unknown`. A query of the whole cluster replaces it with the row of that member.
   */
  readonly member: number
  /** The live value was not sent to it yet: `state` is about the value before. */
  readonly lacking?: true
  /** Its delivery time, where delivery is staggered (this keeper's clock, Unix milliseconds); 0 or absent: it waits for none. */
  readonly dueUnixMs?: number
  /** On a row that comes from the log alone: the revision at which that member got the process. */
  readonly since?: number
  /** It has no session: it reads by HTTP. */
  readonly reader?: true
}

export interface LedgerQuery {
  /** All configs when absent. */
  readonly name?: string
  /** `default` when absent. */
  readonly namespace?: string
}

/** Tells a listener which rows to look at again. */
export interface LedgerChange {
  /** Config names, of any namespace. */
  readonly names: ReadonlySet<string>
  /** Processes came or went: look at everything. */
  readonly all: boolean
}

/** One live process. */
export interface InstanceEntry {
  readonly namespace: string
  readonly identity: ProcessIdentity
  readonly sessionId: bigint
  /** Has a stream to this member. */
  readonly connected: boolean
  /** Id of the member with its newest stream. */
  readonly member: number
  /** On an entry that comes from the log alone: the revision at which that member got the process. */
  readonly since?: number
  readonly startedUnixMs: number
  /** Event-loop lag that its last heartbeat reported; 0 if none did. */
  readonly lagMs: number
  /** Since its last frame was read; Infinity if none was since this keeper started. */
  readonly silentMs: number
  readonly configs: number
  readonly configsCurrent: number
}

/** All that is known of a program that reads files. Its config counts as applied. */
export type Taken = 'written' | 'signalled'

export const takenOf = (word: string): Taken | undefined =>
  word === 'written' || word === 'signalled' ? word : undefined

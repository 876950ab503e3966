import { ByteReader } from '../base/codec.js'
import { KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { MemberId, Message } from '../raft/types.js'
import type { PeerConnection } from './connection.js'
import type { PeerFrame } from './frames.js'
import type { Hello } from './handshake.js'
import { readPeerMessages } from './message-codec.js'
import type { PeerMessage } from './types.js'

export interface InboundParts {
  readonly hello: Hello
  readonly own: MemberId
  readonly check: (message: Message) => void
  receive(messages: readonly PeerMessage[]): void
  closed(): void
}

/** The incoming message stream from one member. An invalid message discards its batch and closes the stream. */
export class Inbound {
  readonly #parts: InboundParts
  #connection: PeerConnection | undefined

  constructor(parts: InboundParts) {
    this.#parts = parts
  }

  /** The hello with which the sender opened the stream. */
  get hello(): Hello {
    return this.#parts.hello
  }

  /** True if the stream had traffic within `peerAliveMs`. */
  get alive(): boolean {
    return this.#connection !== undefined && this.#connection.silentMs < limits.peerAliveMs
  }

  attach(connection: PeerConnection): void {
    this.#connection = connection
    connection.handOver({ onFrame: (found) => this.#onFrame(found), onClosed: () => this.#parts.closed() })
  }

  close(reason: KeeperError): void {
    this.#connection?.refuse(reason)
  }

  #onFrame({ kind, body }: PeerFrame): void {
    if (kind !== 'messages') throw new KeeperError('E_FRAME_ORDER', `${kind} among a member's messages`)
    const messages = readPeerMessages(new ByteReader(body))
    for (const message of messages) if (message.kind === 'raft') this.#checkRaft(message.message)
    this.#parts.receive(messages)
  }

  #checkRaft(message: Message): void {
    const { hello, own, check } = this.#parts
    if (message.to !== own) throw new KeeperError('E_FRAME_GARBAGE', `${message.type} for member ${message.to}`)
    // MsgTransferLeader is exempt, because a forwarded one carries the transfer target in `from`, not the sender.
    if (message.from !== hello.from && message.type !== 'MsgTransferLeader')
      throw new KeeperError('E_FRAME_GARBAGE', `${message.type} in the name of member ${message.from}`)
    check(message)
  }
}

import { KeeperError } from '../../base/errors.js'
import type { MemberId, Message } from '../../raft/types.js'
import type { PeerMessage, PeerReceiver, StateRecord, Transport } from '../types.js'

export interface MessageBatch {
  readonly from: MemberId
  readonly to: MemberId
  readonly kind: 'messages' | 'snapshot'
  readonly messages: readonly PeerMessage[]
}

/**
 * Decides whether and when a batch arrives. Call `deliver` once, twice or never, but not synchronously, because the
 * sender is still running. Call `lost` instead to report the loss to the sender.
 */
export type Carrier = (batch: MessageBatch, deliver: () => void, lost: () => void) => void

interface Attachment {
  /** Identifies one `connect` call, which stands for one process. A later call gets a greater number. */
  readonly incarnation: number
  readonly receiver: PeerReceiver
}

/** An in-process network without sockets, for the simulator and tests. The carrier injects delays and losses. */
export class LocalNetwork {
  readonly #carrier: Carrier
  readonly #attached = new Map<MemberId, Attachment>()
  /** `from>to` → the newest incarnation of the sender whose message was delivered. */
  readonly #newestDelivered = new Map<string, number>()
  /** Snapshots in flight: the receiver, and the callback that fails the sender. */
  readonly #snapshotsInFlight = new Set<{ readonly to: MemberId; readonly lost: () => void }>()
  #incarnations = 0

  constructor(carrier: Carrier) {
    this.#carrier = carrier
  }

  /** A transport for member `id`. Once started, it replaces any earlier one of that id. */
  connect(id: MemberId): Transport {
    const incarnation = ++this.#incarnations
    const post: Post = (batch, arrive, lost) => {
      const deliver = () => {
        const receiver = this.#accepts(batch, incarnation) && this.#attached.get(batch.to)?.receiver
        if (receiver) arrive(receiver)
        else lost()
      }
      this.#carrier(batch, deliver, lost)
    }
    return {
      start: (receiver) => {
        this.#attached.set(id, { incarnation, receiver })
      },
      send: (to, messages) =>
        post({ from: id, to, kind: 'messages', messages }, (receiver) => receiver.receive(id, messages), ignore),
      sendSnapshot: (to, message, records) => this.#sendWhole(id, to, message, records, post),
      close: async () => {
        if (this.#attached.get(id)?.incarnation === incarnation) this.#attached.delete(id)
      },
    }
  }

  /** Takes a member off the network as a crash does: the others' connections to it break. */
  disconnect(id: MemberId): void {
    this.#attached.delete(id)
    for (const { receiver } of this.#attached.values()) receiver.connectionLost(id)
    for (const sending of [...this.#snapshotsInFlight]) if (sending.to === id) sending.lost()
  }

  /** The connection between two members breaks, at both ends. */
  breakConnection(a: MemberId, b: MemberId): void {
    this.#attached.get(a)?.receiver.connectionLost(b)
    this.#attached.get(b)?.receiver.connectionLost(a)
  }

  async #sendWhole(
    from: MemberId,
    to: MemberId,
    message: Message,
    records: AsyncIterable<StateRecord>,
    post: Post,
  ): Promise<void> {
    const whole: StateRecord[] = []
    for await (const record of records) whole.push(record)
    await new Promise<void>((resolve, reject) => {
      const lost = () => {
        this.#snapshotsInFlight.delete(sending)
        reject(new KeeperError('E_CONNECTION', `snapshot for member ${to} did not arrive`))
      }
      const sending = { to, lost }
      this.#snapshotsInFlight.add(sending)
      const arrive = (receiver: PeerReceiver) => {
        const received = receiver.receiveSnapshot(from, message, eachOf(whole))
        received.then(resolve, reject).finally(() => this.#snapshotsInFlight.delete(sending))
      }
      post({ from, to, kind: 'snapshot', messages: [{ kind: 'raft', message }] }, arrive, lost)
    })
  }

  /** Refuses a batch from a sender's old process once one from its newer process has arrived, as `Transport` says. */
  #accepts(batch: MessageBatch, incarnation: number): boolean {
    const path = `${batch.from}>${batch.to}`
    if (incarnation < (this.#newestDelivered.get(path) ?? 0)) return false
    this.#newestDelivered.set(path, incarnation)
    return true
  }
}

const ignore = () => {}

type Post = (batch: MessageBatch, arrive: (receiver: PeerReceiver) => void, lost: () => void) => void

async function* eachOf(records: readonly StateRecord[]): AsyncGenerator<StateRecord> {
  yield* records
}

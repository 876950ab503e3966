import { KeeperError } from '../../base/errors.js'
import type { MemberId } from '../../raft/types.js'
import type { Keyspace } from '../../store/types.js'
import type { PeerMessage, PeerMessageOf } from '../../transport/types.js'
import { type Delays, listDelays, noDelays, readDelays } from './delays.js'
import type { Lessor } from './lessor.js'

interface Batch {
  /** The leases, each with its delay. */
  readonly delays: Map<bigint, number>
  /** All callers wait for it. It has the ids of the leases that the leader could not renew. */
  readonly unknown: PromiseWithResolvers<ReadonlySet<bigint>>
}

interface Sent {
  readonly keyspace: Keyspace
  readonly batch: Batch
  readonly to: MemberId
  ticksLeft: number
}

export interface RenewalsHost {
  /** The current leader: this member, another one, or unknown. */
  leader(): MemberId | 'self' | undefined
  send(to: MemberId, messages: readonly PeerMessage[]): void
  nextTurn(run: () => void): void
}

export interface RenewalsOptions {
  /** A random id of this run of the member, so that a response from before a restart matches no batch. */
  readonly incarnation: string
  /** Ticks until an unanswered batch is resent, and until it fails. */
  readonly retryTicks: number
  readonly timeoutTicks: number
}

/**
 * Batches lease renewals and sends them to the leader: one batch per keyspace and event loop iteration. Renewing is
 * idempotent, so a batch that is lost with its leader is resent to the next leader.
 */
export class Renewals {
  readonly #host: RenewalsHost
  readonly #lessor: Pick<Lessor, 'renew'>
  readonly #options: RenewalsOptions
  #open: Partial<Record<Keyspace, Batch>> = {}
  readonly #sent = new Map<string, Sent>()
  #sequence = 0

  constructor(host: RenewalsHost, lessor: Pick<Lessor, 'renew'>, options: RenewalsOptions) {
    this.#host = host
    this.#lessor = lessor
    this.#options = options
  }

  /** Age of the oldest batch that the leader has not answered, in ticks. */
  get unansweredTicks(): number {
    for (const { ticksLeft } of this.#sent.values()) return this.#options.timeoutTicks - ticksLeft
    return 0
  }

  /** True while a batch waits for the leader. */
  get isWaiting(): boolean {
    return this.#sent.size > 0
  }

  /** Resolves with the ids that the leader does not know. */
  async renew(keyspace: Keyspace, ids: readonly bigint[], delays: Delays = noDelays): Promise<readonly bigint[]> {
    const batch = this.#openBatch(keyspace)
    for (const id of ids) batch.delays.set(id, Math.min(delays.get(id) ?? 0, batch.delays.get(id) ?? Infinity))
    const unknown = await batch.unknown.promise
    return ids.filter((id) => unknown.has(id))
  }

  /** On the leader: handles a follower's batch. */
  async serve(from: MemberId, message: PeerMessageOf<'renew' | 'renewDelayed'>): Promise<void> {
    const { id, keyspace, leases } = message
    const delays = message.kind === 'renew' ? noDelays : readDelays(leases, message.delaysMs)
    try {
      const unknown = await this.#lessor.renew(keyspace, leases, from, delays)
      this.#host.send(from, [{ kind: 'renewed', id, unknown }])
    } catch {
      // Send no response. The follower retries with the current leader.
    }
  }

  renewed({ id, unknown }: PeerMessageOf<'renewed'>): void {
    this.#sent.get(id)?.batch.unknown.resolve(new Set(unknown))
    this.#sent.delete(id)
  }

  tick(): void {
    for (const [id, sent] of this.#sent) {
      if (--sent.ticksLeft > 0) this.#resend(id, sent)
      else {
        this.#sent.delete(id)
        sent.batch.unknown.reject(unavailable())
      }
    }
  }

  rejectAll(error: KeeperError): void {
    const batches = [...Object.values(this.#open), ...[...this.#sent.values()].map((sent) => sent.batch)]
    this.#open = {}
    this.#sent.clear()
    for (const batch of batches) batch.unknown.reject(error)
  }

  #openBatch(keyspace: Keyspace): Batch {
    const open = this.#open[keyspace]
    if (open) return open
    const batch: Batch = { delays: new Map(), unknown: Promise.withResolvers() }
    this.#open[keyspace] = batch
    this.#host.nextTurn(() => {
      if (this.#open[keyspace] !== batch) return
      delete this.#open[keyspace]
      this.#dispatch(keyspace, batch)
    })
    return batch
  }

  #dispatch(keyspace: Keyspace, batch: Batch): void {
    const leader = this.#host.leader()
    if (leader === undefined) batch.unknown.reject(unavailable())
    else if (leader === 'self') this.#renewHere(keyspace, batch)
    else {
      const { incarnation, timeoutTicks } = this.#options
      const id = `${incarnation}/${++this.#sequence}`
      this.#send(id, { keyspace, batch, to: leader, ticksLeft: timeoutTicks })
    }
  }

  /** Resends at once if the leader changed, and otherwise every `retryTicks`. */
  #resend(id: string, sent: Sent): void {
    const leader = this.#host.leader()
    const { retryTicks, timeoutTicks } = this.#options
    const isDue = (timeoutTicks - sent.ticksLeft) % retryTicks === 0
    if (leader === undefined || (leader === sent.to && !isDue)) return
    if (leader === 'self') {
      this.#sent.delete(id)
      this.#renewHere(sent.keyspace, sent.batch)
    } else this.#send(id, { ...sent, to: leader })
  }

  #renewHere(keyspace: Keyspace, batch: Batch): void {
    this.#lessor
      .renew(keyspace, [...batch.delays.keys()], undefined, batch.delays)
      .then((unknown) => batch.unknown.resolve(new Set(unknown)), batch.unknown.reject)
  }

  #send(id: string, sent: Sent): void {
    this.#sent.set(id, sent)
    const { keyspace, batch } = sent
    const leases = [...batch.delays.keys()]
    const delaysMs = listDelays(leases, batch.delays)
    const renewal = { id, keyspace, leases }
    this.#host.send(sent.to, [
      delaysMs.some((ms) => ms > 0) ? { kind: 'renewDelayed', ...renewal, delaysMs } : { kind: 'renew', ...renewal },
    ])
  }
}

const unavailable = () => new KeeperError('E_UNAVAILABLE', 'no leader renewed the leases in time')

import { type Clock, delay } from '../../../base/clock.js'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { Logger } from '../../../base/logger.js'
import type { Random } from '../../../base/random.js'
import type { PublisherLeaseRecord } from '../../../model/records/config.js'
import { decodeRecord, encodeRecord, recordKey } from '../../../model/records.js'
import { putOf } from '../../../model/writes.js'
import type { Member } from '../../../node/types.js'
import { proposeBody } from '../../../node/writes/propose.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import type { Compare, KeyValue, Operation } from '../../../store/types.js'

export interface PublisherLeaseOptions {
  readonly member: Member
  readonly clock: Clock
  readonly random: Random
  readonly logger: Logger
  readonly namespace: string
  readonly source: string
  /** Name of this member, for the record. */
  readonly memberName: string
  readonly directory: string
  /** Called when this member or another one takes the lease. */
  readonly onChange: () => void
}

/** Compares the revision at which the lease was taken. */
export type LeaseCondition = Extract<Compare, { readonly operand: number }>

/**
 * Several members may watch a directory for the same source. One of them holds the publisher lease and publishes; the others stand by. The
 * lease is a record bound to a lease of the store, so it ends when the member dies. Each publish compares the record, so two members
 * never write for one source.
 */
export class PublisherLease {
  readonly #options: PublisherLeaseOptions
  readonly #key: Uint8Array
  readonly #stop = new AbortController()
  #stopWatching: () => void = () => {}
  #running: Promise<void> = Promise.resolve()
  #wake = new AbortController()
  /** This member does not ask for the lease before that time, monotonic. */
  #passUntil = 0
  #reported = ''

  constructor(options: PublisherLeaseOptions) {
    this.#options = options
    this.#key = recordKey(options.namespace, 'seat', options.source)
  }

  start(): void {
    const { member, namespace, source } = this.#options
    this.#stopWatching = watchRecords(member, namespace, ['seat'], ({ path }) => {
      if (path === source || path === '') this.#wake.abort()
    })
    this.#running = this.#keepUp()
  }

  /** Releases the lease, so that another member need not wait for its end. */
  async close(): Promise<void> {
    this.#stop.abort()
    this.#wake.abort()
    this.#stopWatching()
    await this.#running
    await this.#leave().catch(() => {})
  }

  /** The holder, as this member's store has it. */
  holder(): PublisherLeaseRecord | undefined {
    const kv = this.#read()
    return kv && decodeRecord('seat', kv.value)
  }

  /** The condition under which this member may publish, another one for each hold; undefined while it does not hold the lease. */
  condition(): LeaseCondition | undefined {
    const kv = this.#read()
    if (!kv || !this.#isMine(kv) || this.#stop.signal.aborted) return undefined
    return { target: 'createRevision', key: this.#key, comparison: 'equal', operand: kv.createRevision }
  }

  /** Releases the lease for a member that may have a newer folder, and asks for it again after a while. */
  async pass(): Promise<void> {
    this.#passUntil = this.#options.clock.monotonic() + limits.publisherLeasePassMs
    await this.#leave().catch(() => {})
  }

  /** Asks for the lease at once, because the folder changed. */
  contend(): void {
    this.#passUntil = 0
    this.#wake.abort()
  }

  async #keepUp(): Promise<void> {
    const { clock, logger } = this.#options
    while (!this.#stop.signal.aborted) {
      await this.#round().catch((thrown) =>
        logger.debug({ code: asKeeperError(thrown).code }, 'the publisher lease waits'),
      )
      this.#report()
      if (!this.#wake.signal.aborted)
        await delay(clock, limits.publisherLeaseCheckMs, this.#wake.signal).catch(() => {})
      this.#wake = new AbortController()
      if (this.#stop.signal.aborted) this.#wake.abort()
    }
  }

  async #round(): Promise<void> {
    const kv = this.#read()
    if (kv && this.#isMine(kv)) await this.#options.member.renewLeases('system', [kv.lease])
    else if (!kv && this.#options.clock.monotonic() >= this.#passUntil) await this.#take()
  }

  /** The first transaction wins. */
  async #take(): Promise<void> {
    const { member, clock, random, memberName, directory } = this.#options
    const id = (Buffer.from(random.bytes(8)).readBigUInt64BE() >> 1n) | 1n
    const own = member.status().identity.memberId
    const record: PublisherLeaseRecord = { v: 1, member: own, name: memberName, directory, sinceWallMs: clock.wall() }
    const put = putOf(this.#key, encodeRecord('seat', record), id)
    const compares: Compare[] = [{ target: 'createRevision', key: this.#key, comparison: 'equal', operand: 0 }]
    const success: Operation[] = [{ kind: 'leaseGrant', id, ttlSeconds: limits.publisherLeaseTtlSeconds }, put]
    await proposeBody(member, 'system', { kind: 'txn', keyspace: 'system', txn: { compares, success, failure: [] } })
  }

  async #leave(): Promise<void> {
    const kv = this.#read()
    if (!kv || !this.#isMine(kv)) return
    await proposeBody(this.#options.member, 'system', { kind: 'leaseRevoke', keyspace: 'system', id: kv.lease })
  }

  #read(): KeyValue | undefined {
    return this.#options.member.store.get('system', this.#key)
  }

  /** True also after a restart of this member. */
  #isMine(kv: KeyValue): boolean {
    return decodeRecord('seat', kv.value).member === this.#options.member.status().identity.memberId
  }

  #report(): void {
    const kv = this.#read()
    const now = kv ? `${decodeRecord('seat', kv.value).member} ${kv.createRevision}` : ''
    if (now === this.#reported || this.#stop.signal.aborted) return
    this.#reported = now
    this.#options.onChange()
  }
}

import { limits } from '../../../base/limits.js'
import type { Random } from '../../../base/random.js'
import type { PublisherLeaseRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE, decodeRecord, recordKey } from '../../../model/records.js'
import { proposeBody } from '../../../node/writes/propose.js'
import type { Controllers, Scope } from '../../../runtime/controller.js'
import type { Actor } from '../../../runtime/transact.js'
import type { Compare, KeyValue } from '../../../store/types.js'

export interface PublisherLeaseOptions extends Actor {
  readonly controllers: Controllers
  readonly random: Random
  readonly source: string
  readonly memberName: string
  readonly directory: string
  /** Called when this member or another one takes the lease. */
  readonly onChange: () => void
}

/** Compares the revision at which the lease was taken. */
export type LeaseCondition = Extract<Compare, { readonly operand: number }>

/**
 * Several members may watch a directory for the same source. One of them holds the publisher lease and publishes; the
 * others stand by. The publisher lease is a record of the kind `seat`. That record is attached to a lease of the store,
 * so it expires when the member dies. Each publish compares the record, so two members never write for one source.
 */
export class PublisherLease {
  readonly #options: PublisherLeaseOptions
  readonly #key: Uint8Array
  #stop = async (): Promise<void> => {}
  #wake = (): void => {}
  #isClosed = false
  /** This member does not try to take the lease before this monotonic time. */
  #passUntil = 0
  /** The holder and acquisition revision for which `onChange` was last called. */
  #reported = ''

  constructor(options: PublisherLeaseOptions) {
    this.#options = options
    this.#key = recordKey(DEFAULT_NAMESPACE, 'seat', options.source)
  }

  start(): void {
    this.#stop = this.#options.controllers.run({
      name: 'publisher lease',
      runsOn: 'every-member',
      watches: ['seat'],
      open: (scope) => {
        this.#wake = scope.wake
        return { reconcile: () => this.#round(scope).finally(() => this.#report()) }
      },
    })
  }

  /** Releases the lease, so that another member need not wait for it to expire. */
  async close(): Promise<void> {
    this.#isClosed = true
    await this.#stop()
    await this.#release().catch(() => {})
  }

  /** The holder, as this member's store has it. */
  holder(): PublisherLeaseRecord | undefined {
    const kv = this.#read()
    return kv && decodeRecord('seat', kv.value)
  }

  /** The compare that fences this member's publishes; it differs for each acquisition. Undefined without the lease. */
  condition(): LeaseCondition | undefined {
    const kv = this.#read()
    if (!kv || !this.#isOwnLease(kv) || this.#isClosed) return undefined
    return { target: 'createRevision', key: this.#key, comparison: 'equal', operand: kv.createRevision }
  }

  /** Releases the lease to a member that may have a newer folder, and tries to take it again after a pause. */
  async pass(): Promise<void> {
    this.#passUntil = this.#options.clock.monotonic() + limits.publisherLeasePassMs
    await this.#release().catch(() => {})
  }

  /** Tries to take the lease at once, because the folder changed. */
  contend(): void {
    this.#passUntil = 0
    this.#wake()
  }

  async #round({ transact }: Scope): Promise<number> {
    const { member, clock, random, source, memberName: name, directory } = this.#options
    const kv = this.#read()
    if (kv && this.#isOwnLease(kv)) await member.renewLeases('system', [kv.lease])
    else if (clock.monotonic() >= this.#passUntil)
      await transact((tx) => {
        if (tx.get('seat', source)) return
        // The lease id is a random positive 63-bit number. The low bit is set, because 0 means no lease.
        const id = (Buffer.from(random.bytes(8)).readBigUInt64BE() >> 1n) | 1n
        tx.grants.push({ kind: 'leaseGrant', id, ttlSeconds: limits.publisherLeaseTtlSeconds })
        const { memberId } = member.status().identity
        tx.set('seat', source, { v: 1, member: memberId, name, directory, sinceWallMs: tx.wallMs }, id)
      })
    return limits.publisherLeaseCheckMs
  }

  async #release(): Promise<void> {
    const kv = this.#read()
    if (!kv || !this.#isOwnLease(kv)) return
    await proposeBody(this.#options.member, 'system', { kind: 'leaseRevoke', keyspace: 'system', id: kv.lease })
  }

  #read(): KeyValue | undefined {
    return this.#options.member.store.get('system', this.#key)
  }

  /** True if this member holds the lease, even if it took it before a restart. */
  #isOwnLease(kv: KeyValue): boolean {
    return decodeRecord('seat', kv.value).member === this.#options.member.status().identity.memberId
  }

  #report(): void {
    const kv = this.#read()
    const now = kv ? `${decodeRecord('seat', kv.value).member} ${kv.createRevision}` : ''
    if (now === this.#reported || this.#isClosed) return
    this.#reported = now
    this.#options.onChange()
  }
}

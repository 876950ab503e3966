import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readRecord, type Stored } from '../../model/read.js'
import type { LockRecord } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE, recordKey } from '../../model/records.js'
import { Writes } from '../../model/writes.js'
import type { Member } from '../../node/types.js'
import { proposeBody } from '../../node/writes/propose.js'
import { watchRecords } from '../../runtime/record-watch.js'
import type { Session } from '../../session/stream/session.js'
import { EndedHolders } from './holders.js'
import { pathOf } from './lives.js'

export interface LocksOptions {
  readonly member: Member
  readonly clock: Clock
}

const namespace = DEFAULT_NAMESPACE

/** Locks that processes hold by their sessions, each hold under a greater epoch than the one before. */
export class Locks {
  readonly #options: LocksOptions
  readonly #ended = new EndedHolders()

  constructor(options: LocksOptions) {
    this.#options = options
  }

  /** Resolves with the epoch once the session holds the lock. Rejects with the signal's reason. */
  async acquire(session: Session, name: string, signal: AbortSignal): Promise<{ epoch: number }> {
    checkName(name)
    const { member, clock } = this.#options
    await member.linearizableRead({ signal })
    let wake = () => {}
    const stop = watchRecords(member, namespace, ['lock', 'session', 'instance'], ({ kind, path, deleted }) => {
      if (kind !== 'lock' ? deleted || kind === '' : path === name) wake()
    })
    const onAbort = () => wake()
    signal.addEventListener('abort', onAbort)
    try {
      for (;;) {
        signal.throwIfAborted()
        const changed = new Promise<void>((resolve) => {
          wake = resolve
        })
        const epoch = await this.#try(session, name)
        if (epoch !== undefined) return { epoch }
        const delayMs = this.#ended.waitMs(clock.monotonic()) ?? limits.lockLookMs
        const cancel = clock.setTimer(Math.min(delayMs, limits.lockLookMs), () => wake())
        await changed
        cancel()
      }
    } finally {
      stop()
      signal.removeEventListener('abort', onAbort)
    }
  }

  /** Gives the lock back; nothing, if another hold is in force. Epoch 0: any hold of the session. */
  async release(session: Session, name: string, epoch: number): Promise<void> {
    const { member } = this.#options
    const stored = readRecord(member.store, namespace, 'lock', name)
    if (stored?.record.session !== String(session.id) || (epoch !== 0 && stored.record.epoch !== epoch)) return
    await this.#write(session, name, stored, { ...stored.record, session: '' })
  }

  /** The epoch, if the session got the lock or has it already: an answer may have been lost. */
  async #try(session: Session, name: string): Promise<number | undefined> {
    const { member, clock } = this.#options
    const before = readRecord(member.store, namespace, 'lock', name)
    if (before?.record.session === String(session.id)) return before.record.epoch
    if (before && !this.#isFree(name, before)) return undefined
    const record: LockRecord = {
      v: 1,
      epoch: Math.max((before?.record.epoch ?? 0) + 1, clock.wall()),
      session: String(session.id),
      path: pathOf(session),
      incarnation: session.identity.incarnation,
      ttlMs: session.ttlMs,
      sinceWallMs: clock.wall(),
    }
    const isTaken = await this.#write(session, name, before, record)
    this.#ended.forget(`${name} ${before?.modRevision}`)
    return isTaken ? record.epoch : undefined
  }

  #isFree(name: string, { record, modRevision }: Stored<LockRecord>): boolean {
    const { member, clock } = this.#options
    if (record.session === '') return true
    return this.#ended.hasEnded(member.store, `${name} ${modRevision}`, record, clock.monotonic())
  }

  async #write(session: Session, name: string, before: Stored<LockRecord> | undefined, record: LockRecord) {
    const key = recordKey(namespace, 'lock', name)
    const writes = new Writes()
    writes.expect(key, before)
    writes.put(key, 'lock', record)
    // A session that ended meanwhile must not get it.
    const alive = recordKey(namespace, 'session', String(session.id))
    const isAlive = { target: 'version', key: alive, comparison: 'greater', operand: 0 } as const
    const txn = { compares: [...writes.compares, isAlive], success: writes.puts, failure: [] }
    const body = { kind: 'txn', keyspace: 'system', txn } as const
    return (await proposeBody(this.#options.member, session.principal, body)).succeeded
  }
}

function checkName(name: string): void {
  if (name === '' || Buffer.byteLength(name) > limits.nameBytesMax || /\p{Cc}|\p{Cs}/u.test(name))
    throw new KeeperError(
      'E_BAD_NAME',
      `lock ${JSON.stringify(name.slice(0, 64))}: expected 1 to ${limits.nameBytesMax} bytes of text`,
    )
}

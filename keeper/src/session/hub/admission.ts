/** Turns a hello into an open session, or into a goodbye that gives the reason. */

import type { Hello__Output } from '@keeper/proto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { labelsOf } from '../../model/records/process.js'
import { type ClientStream, garbageNumber } from '../stream/client-stream.js'
import { Session } from '../stream/session.js'
import type { Opened } from '../stream/session-records.js'
import type { AdmissionQueue } from './admission-queue.js'
import { type CheckedHello, checkHello, readHeld, TAKES_QUEUED } from './hello.js'
import type { HubComponents } from './parts.js'

export interface AdmissionOptions extends HubComponents {
  readonly queue: AdmissionQueue
  /** Welcomes the process once its session is committed. Throws when a newer stream took over meanwhile. */
  install(stream: ClientStream, session: Session, hello: CheckedHello, opened: Opened): void
}

export class Admission {
  readonly #options: AdmissionOptions

  constructor(options: AdmissionOptions) {
    this.#options = options
  }

  /** Queues a hello. Throws if the hello is invalid. Later failures reach the client in a goodbye frame. */
  admit(stream: ClientStream, frame: Hello__Output): void {
    const { queue, limits } = this.#options
    const hello = this.#check(stream, frame)
    queue.add({
      isReturning: hello.resume !== undefined,
      // A client that understands `queued` frames keeps waiting. Any other client has a fixed timeout.
      ...((hello.features & TAKES_QUEUED) === 0n
        ? { maxWaitMs: limits.helloQueueMs }
        : { reportProgress: (ahead) => stream.queued(ahead) }),
      hasGivenUp: () => stream.ended,
      enter: () => this.#enter(stream, hello, frame),
      refuse(retryAfterMs) {
        const text = `more processes connect at once than this keeper admits: retry in ${retryAfterMs} ms`
        stream.goodbye(new KeeperError('E_UNAVAILABLE', text), retryAfterMs)
      },
    })
  }

  async #enter(stream: ClientStream, checked: CheckedHello, frame: Hello__Output): Promise<boolean> {
    try {
      await this.#catchUp(checked)
      const hello = this.#masked(checked, frame)
      const opened = await this.#open(stream, hello)
      if (!stream.ended) this.#options.install(stream, this.#session(stream, hello, opened), hello, opened)
      return true
    } catch (thrown) {
      stream.goodbye(this.#asReason(thrown))
      return false
    }
  }

  #check(stream: ClientStream, frame: Hello__Output): CheckedHello {
    const { limits, namespaces, member } = this.#options
    const hello = checkHello(frame, limits)
    const { namespace, identity, resume, clusterId } = hello
    if (!namespaces(namespace)) throw new KeeperError('E_NOT_FOUND', `no namespace ${namespace} here`)
    stream.joinsAs(identity)
    const own = member.status().identity.clusterId
    // A session of another keeper cluster, or from before a restore, is unknown here. Its process may open a new one.
    if (resume && clusterId !== '' && clusterId !== own)
      throw new KeeperError('E_SESSION_UNKNOWN', `the session is of cluster ${clusterId}, this is ${own}`)
    return hello
  }

  /** Waits until this member has every revision that the process has seen, so that it never sends older values. */
  async #catchUp(hello: CheckedHello): Promise<void> {
    const { member } = this.#options
    if (this.#heldRevision(hello) > member.store.revision('system')) await member.linearizableRead()
  }

  /** The greatest revision of the process's values. Those of another keeper cluster or store epoch do not count. */
  #heldRevision({ held, clusterId }: CheckedHello): number {
    const { storeEpoch, clusterId: own } = this.#options.member.status().identity
    if (clusterId !== own) return 0
    return Math.max(0, ...[...held.values()].map((each) => (each.storeEpoch === storeEpoch ? each.revision : 0)))
  }

  /** Masks secrets in the hello's reasons. It runs after the catch-up, because a lagging member may lack a secret. */
  #masked(hello: CheckedHello, { held }: Hello__Output): CheckedHello {
    const { features, limits } = this.#options
    if (held.every(({ reason }) => reason === '')) return hello
    features.mask({ namespace: hello.namespace, labels: labelsOf(hello.identity) }, held)
    return { ...hello, held: readHeld(held, limits) }
  }

  #open(stream: ClientStream, hello: CheckedHello): Promise<Opened> {
    const { namespace, identity, resume, attempt, ttlSeconds } = hello
    const hadSession = hello.hadSession && hello.clusterId === this.#options.member.status().identity.clusterId
    const joining = {
      namespace,
      identity,
      attempt,
      hadSession,
      isCompanion: hello.isCompanion,
      yields: hello.yields,
      // A client may name only the revisions of its values.
      seenRevision: hadSession ? hello.seenRevision || this.#heldRevision(hello) : 0,
      principal: stream.rights.principal,
      principals: stream.rights.principals,
      isWaiting: () => !stream.ended,
    }
    if (resume) return this.#options.log.attach(joining, resume.id, resume.secret)
    return this.#options.log.open(joining, ttlSeconds)
  }

  #session(stream: ClientStream, hello: CheckedHello, { id, record }: Opened): Session {
    const ttlSeconds = this.#options.member.store.lease('system', id)?.ttlSeconds ?? hello.ttlSeconds
    return new Session({
      id,
      namespace: hello.namespace,
      rights: stream.rights,
      identity: hello.identity,
      attachment: record.attachment,
      member: record.member,
      ttlMs: ttlSeconds * 1000,
      openedWallMs: record.openedWallMs,
      attachedAt: this.#options.clock.monotonic(),
      isCompanion: record.isCompanion === true,
    })
  }

  #asReason(thrown: unknown): KeeperError {
    if (thrown instanceof RangeError) return garbageNumber(thrown)
    const error = asKeeperError(thrown)
    if (error.code === 'E_INTERNAL') this.#options.logger.error({ err: error }, 'a session could not be opened')
    // Most retryable errors become E_UNAVAILABLE. The client asked for a session, not for a proposal, so it need not
    // know whether the proposal was applied.
    return error.kind.retry && error.code !== 'E_TOO_MANY' && error.code !== 'E_STOPPED'
      ? new KeeperError('E_UNAVAILABLE', error.message, error.details, { cause: error })
      : error
  }
}

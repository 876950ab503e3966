/**
 * Serves processes that are ahead of the keepers: they hold a value from a history that the keepers have lost. An SDK
 * drops a change that is not later than its value, so such a process gets its changes with raised revisions.
 */

import { type AckBatch__Output, toSafe } from '@keeper/proto'
import { type CheckedHello, type ReportedVersion, readHeld } from '../../../session/hub/hello.js'
import { State } from '../../../session/types.js'
import type { Outbox, Subscription } from './outbox.js'
import type { PushParts } from './parts.js'
import { lacks, type PushTarget } from './target.js'
import type { WentBack } from './went-back.js'

const newestOf = (target: PushTarget): PushTarget => target.late ?? target

/**
 * The revisions that a process reports affect only its own stream, and `WentBack`. They can be compared with this member's
 * store, because the member has applied the entry that opened the stream, and so all earlier entries.
 */
export class Ahead {
  readonly #parts: PushParts
  readonly #wentBack: WentBack

  constructor(parts: PushParts, wentBack: WentBack) {
    this.#parts = parts
    this.#wentBack = wentBack
  }

  /** Reads a hello of this keeper cluster. The process runs the values that it names. */
  hello(outbox: Outbox, { seenRevision, hadSession, held }: CheckedHello): void {
    // The entry that opened the stream has a revision that the process cannot have seen.
    if (seenRevision >= this.#parts.member.store.revision('system'))
      this.#wentBack.notice(`${outbox.session.path} has seen r${seenRevision}`)
    for (const [subscription, version] of subscribed(outbox, held)) {
      if (!this.#isBeyond(subscription, version) && !repeatsRevision(subscription, version)) continue
      this.#mark(subscription, version)
      // A process that started without keepers takes their value, as it would have if they had been reachable.
      if (hadSession) this.#keepUntilPublish(subscription, version)
    }
  }

  /** Reads a hello of another keeper cluster. Only a value of a greater store epoch makes the process drop a push. */
  foreignHello(outbox: Outbox, { hadSession, held }: CheckedHello): void {
    for (const [subscription, version] of subscribed(outbox, held)) {
      if (version.storeEpoch <= this.#parts.storeEpoch) continue
      this.#mark(subscription, version)
      if (!hadSession || !lacks(version.hash, subscription.group.target)) continue
      subscription.hash = subscription.runHash = version.hash
      subscription.runRevision = version.revision
      this.#keepUntilPublish(subscription, version)
    }
  }

  /** Reads the last good values that a `subscribe` names. A process that does not run one yet takes any push. */
  subscribe(outbox: Outbox, held: ReadonlyMap<string, ReportedVersion>): void {
    for (const [subscription, version] of subscribed(outbox, held)) {
      if (!this.#isBeyond(subscription, version)) continue
      if (lacks(version.hash, subscription.group.target)) this.#noticeIfUnknown(subscription, version)
      else this.#mark(subscription, version)
    }
  }

  /** Finds the pushes that a process has dropped for a value which it had not named. Returns true if there is one. */
  acks(outbox: Outbox, { acks }: AckBatch__Output): boolean {
    let hasDropped = false
    for (const { storeEpoch, configs } of acks) {
      if (configs.length === 0 || !outbox.hasEpoch(toSafe(storeEpoch))) continue
      const held = readHeld(configs.slice(0, this.#parts.limits.subscriptionsPerSessionMax), this.#parts.limits)
      for (const [subscription, version] of subscribed(outbox, held))
        hasDropped = this.#acked(subscription, version) || hasDropped
    }
    return hasDropped
  }

  #acked(subscription: Subscription, version: ReportedVersion): boolean {
    const isOfLaterEpoch = version.storeEpoch > this.#parts.storeEpoch
    const isKnown = isOfLaterEpoch ? version.storeEpoch <= subscription.pushEpoch : subscription.isAhead
    if (subscription.push === 0 || isKnown || !this.#isBeyond(subscription, version)) return false
    this.#mark(subscription, version)
    const isLacking = lacks(version.hash, subscription.group.target)
    if (!isOfLaterEpoch && (version.state === State.rejected || !isLacking)) return false
    // An equal value is sent again too, so that the process keeps it as one of this keeper cluster.
    subscription.hash = isLacking ? version.hash : ''
    // No further ack of the dropped push counts for this config.
    subscription.push = 0
    this.#keepUntilPublish(subscription, version)
    return true
  }

  /** True if the keepers have never given this config such a store epoch or revision. */
  #isBeyond({ interest, group: { target } }: Subscription, { storeEpoch, revision }: ReportedVersion): boolean {
    if (storeEpoch !== this.#parts.storeEpoch) return storeEpoch > this.#parts.storeEpoch
    // The record of a config that was removed long ago is gone, and with it its revision.
    if (target.kind === 'absent') return revision >= this.#parts.member.store.revision('system')
    return revision > Math.max(interest.modRevision, newestOf(target).revision)
  }

  #mark(subscription: Subscription, { storeEpoch }: ReportedVersion): void {
    const { outbox } = subscription
    if (storeEpoch > this.#parts.storeEpoch) outbox.pushEpoch = Math.max(outbox.pushEpoch, storeEpoch + 1)
    else subscription.isAhead = true
  }

  /** Withholds a value that is older than the process's own, so that a rollback of the keepers changes no service. */
  #keepUntilPublish(subscription: Subscription, version: ReportedVersion): void {
    const { target } = subscription.group
    if (!lacks(version.hash, target)) return
    // Only clocks can order two histories. If they are wrong, the process changes early, or waits for one more publish.
    if (version.atUnixMs === 0 || newestOf(target).committedUnixMs > version.atUnixMs)
      this.#noticeIfUnknown(subscription, version)
    else {
      subscription.withhold()
      this.#wentBack.keeps(subscription)
    }
  }

  /** Reports a lost value. One that the store has is not lost, because an earlier push may have raised its revision. */
  #noticeIfUnknown({ outbox, interest }: Subscription, { hash, revision }: ReportedVersion): void {
    if (!this.#parts.member.store.hasBlob(hash))
      this.#wentBack.notice(`${outbox.session.path} had r${revision} of ${interest.name}`)
  }
}

/** True if the newest revision of the config has another value than the process got under that number. */
function repeatsRevision({ interest, group: { target }, outbox }: Subscription, held: ReportedVersion): boolean {
  const { revision } = newestOf(target)
  const isNewest = held.storeEpoch === outbox.storeEpoch && revision >= interest.modRevision
  return isNewest && held.revision === revision && lacks(held.hash, target)
}

function* subscribed(
  outbox: Outbox,
  held: ReadonlyMap<string, ReportedVersion>,
): Iterable<[Subscription, ReportedVersion]> {
  for (const [name, version] of held) {
    const subscription = outbox.find(name)
    if (subscription && version.hash !== '') yield [subscription, version]
  }
}

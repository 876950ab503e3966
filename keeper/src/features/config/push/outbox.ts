/**
 * What one session is subscribed to, and how far its stream got. A push is always made from the state of now, so that a
 * stream that could not keep up costs one flag, not a queue.
 */

import type { MonotonicMs } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import type { Session } from '../../../session/stream/session.js'
import { State } from '../../../session/types.js'
import type { Frames } from './chunk-frames.js'
import type { PushCache, PushNode } from './push-cache.js'
import { shareOf } from './staggering.js'
import type { Subscription } from './subscription.js'
import { dueTarget, lacks } from './target.js'

/** What a process understands of differences between values. */
export interface DeltaSupport {
  /** It can make a value of the one it runs with. */
  readonly takesDeltas: boolean
  /** A check is enough for it to know that the value is the right one. */
  readonly takesBrief: boolean
}

export class Outbox {
  readonly session: Session
  /** By name: equal sets of changes are walked in equal order. */
  readonly subscriptions: Subscription[] = []
  /** The delivery time that it waits for; 0: none. */
  dueAt = 0 as MonotonicMs
  dueUnixMs = 0
  /** Since when it waits for a difference that is being made; 0: it does not. */
  waitsSince = 0 as MonotonicMs
  /** Some chunks of a large push went out, and the next are for another turn of the event loop. */
  paused = false
  /** After a restore: the values that it has stay as they are. */
  keepsConfigs = false
  readonly #support: DeltaSupport
  /** The rest of a chunked push; no other push may start before it is through. */
  #chunks: { readonly frames: Frames; next: number } | undefined
  #pushes = 0

  constructor(session: Session, support: DeltaSupport) {
    this.session = session
    this.#support = support
  }

  find(name: string): Subscription | undefined {
    const found = this.subscriptions[this.#place(name)]
    return found?.interest.name === name ? found : undefined
  }

  /** Is a value to be sent? */
  isDue({ hash, group }: Subscription): boolean {
    return lacks(hash, group.target) && !(this.keepsConfigs && hash !== '')
  }

  insert(subscription: Subscription): void {
    this.subscriptions.splice(this.#place(subscription.interest.name), 0, subscription)
  }

  remove(subscription: Subscription): void {
    this.subscriptions.splice(this.subscriptions.indexOf(subscription), 1)
  }

  /**
   * Sends one push of everything the process lacks now, if its stream takes any. Where all of that is staggered, and the
   * process' delivery time has not come, `dueAt` says when to call again.
   */
  pump(cache: PushCache, nowUnixMs: number, now: MonotonicMs): void {
    if (!this.session.takesFrames) return
    if (this.#chunks && !this.#sendChunks()) return
    const dueAt = this.#deliveryTime()
    this.dueAt = (dueAt > now && dueAt < Number.POSITIVE_INFINITY ? dueAt : 0) as MonotonicMs
    this.dueUnixMs = this.dueAt === 0 ? 0 : Math.round(nowUnixMs + dueAt - now)
    if (this.dueAt > 0) return
    const node = this.#missing(cache, now)
    this.waitsSince = (node ? 0 : this.waitsSince || now) as MonotonicMs
    if (!node || node === cache.root) return
    const frames = cache.frames(node)
    this.#markSent(node.revision, nowUnixMs)
    const only = frames.length === 1 ? frames.at(0) : undefined
    if (only) this.session.send(only)
    else {
      this.#chunks = { frames, next: 0 }
      this.#sendChunks()
    }
  }

  /** When something that it lacks may be sent: everything else goes along. Infinity when it lacks nothing. */
  #deliveryTime(): number {
    const { attachedAt } = this.session
    let first = Number.POSITIVE_INFINITY
    for (const subscription of this.subscriptions) {
      if (!this.isDue(subscription)) continue
      const { hash, interest } = subscription
      const { window } = interest
      // A process that has nothing yet, or came after the change, gets the live value at once.
      if (!window || hash === '' || attachedAt >= window.startedAt) return 0
      first = Math.min(first, window.startedAt + window.ms * this.#share())
    }
    return first
  }

  #share(): number {
    const { cluster, role, instance } = this.session.identity
    return shareOf(`${cluster}/${role}/${instance}`)
  }

  /** All that the process lacks; undefined as long as some of it is being made. */
  #missing(cache: PushCache, now: MonotonicMs): PushNode | undefined {
    const { takesDeltas, takesBrief } = this.#support
    const isPatient = this.waitsSince === 0 || now - this.waitsSince < limits.deltaPatienceMs
    let node: PushNode | undefined = cache.root
    for (const subscription of this.subscriptions) {
      if (!this.isDue(subscription)) continue
      const { hash, revision, group, state, runHash } = subscription
      const target = dueTarget(group.target, revision)
      // Only from the value that the process itself reported: one under way may still be refused.
      const hasBase = takesDeltas && isPatient && state === State.applied && runHash === hash

      const sent = hasBase ? cache.from(runHash, target, takesBrief) : target

      node = sent && node?.with(sent)
    }
    return node
  }

  #markSent(pushRevision: number, nowUnixMs: number): void {
    const push = ++this.#pushes
    for (const subscription of this.subscriptions) {
      if (!this.isDue(subscription)) continue
      const target = dueTarget(subscription.group.target, subscription.revision)
      subscription.hash = target.hash
      subscription.revision = target.revision
      subscription.push = push
      subscription.pushRevision = pushRevision
      subscription.state = State.sent
      subscription.reason = target.kind === 'excluded' ? 'no longer in the audience' : ''
      subscription.atUnixMs = nowUnixMs
      subscription.interest.ledgerDirty = true
    }
  }

  /** True when the last chunk is out and the stream takes more. */
  #sendChunks(): boolean {
    const { session } = this
    const end = (this.#chunks?.next ?? 0) + limits.pushChunksPerTurn
    while (this.#chunks && session.takesFrames && this.#chunks.next < end) {
      const frame = this.#chunks.frames.at(this.#chunks.next++)
      if (frame) session.send(frame)
      if (this.#chunks.next >= this.#chunks.frames.length) this.#chunks = undefined
    }
    this.paused = this.#chunks !== undefined && !session.slow
    return !this.#chunks && !session.slow
  }

  /** Index of the first subscription whose name is not less. */
  #place(name: string): number {
    let low = 0
    let high = this.subscriptions.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((this.subscriptions[middle]?.interest.name ?? '') < name) low = middle + 1
      else high = middle
    }
    return low
  }
}

import type { KvEvent, KvWatchRequest__Output, KvWatchResponse } from '@keeper/proto'
import { ChangeFlag } from '../../base/change-flag.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { batchesBySize } from '../../base/lists.js'
import { inSpan, type KeySpan } from '../../node/events/user-events.js'
import { type Caller, type Sink, uint } from '../../session/grpc/calls.js'
import type { Event } from '../../store/types.js'
import type { Platform } from '../feature.js'
import { keyValueToWire } from './wire.js'

/**
 * Streams the events of a key range from a revision on, in order, without gaps or duplicates. A *synced* watch gets
 * events as they are applied. A watch that is slow, or starts in the past, is *catching up*: it reads the history at
 * its own pace, and nothing is queued for it. Rejects with E_COMPACTED if the history is gone, E_STORE_EPOCH if the
 * revision is from before a restore, and E_FUTURE_REVISION if the revision does not exist yet.
 */
export async function watchKeys(
  context: Platform,
  request: KvWatchRequest__Output,
  sink: Sink<KvWatchResponse>,
  { signal }: Pick<Caller, 'signal'>,
): Promise<void> {
  const { member, userEvents } = context
  const span: KeySpan = { key: request.key, ...(request.rangeEnd.length > 0 && { rangeEnd: request.rangeEnd }) }
  await member.linearizableRead({ signal })
  const { store } = member
  const watch = new Watch(span, request.prevKv, sink)
  watch.next = firstRevision(context, request)
  const { storeEpoch } = member.status().identity
  sink.send({ revision: store.revision('user'), events: [], created: true, storeEpoch })
  const changes = new ChangeFlag(signal)
  const stop = userEvents.listen((events) => watch.onEvents(events, changes))
  signal.addEventListener('abort', stop, { once: true })
  for (;;) {
    await watch.catchUp(store)
    await changes.wait()
  }
}

function firstRevision({ member }: Platform, request: KvWatchRequest__Output): number {
  const newest = member.store.revision('user')
  // A start revision of 0 means from now on. A store epoch of 0 means that the client does not state one.
  const first = uint('start_revision', request.startRevision) || newest + 1
  const epoch = uint('store_epoch', request.storeEpoch)
  const { storeEpoch } = member.status().identity
  if (epoch !== 0 && epoch !== storeEpoch)
    throw new KeeperError('E_STORE_EPOCH', `r${first} is of epoch ${epoch}, this cluster is of epoch ${storeEpoch}`)
  if (first > newest + 1) throw new KeeperError('E_FUTURE_REVISION', `there is no r${first - 1} yet, only r${newest}`)
  return first
}

class Watch {
  /** The first revision that is not delivered yet. */
  next = 1
  readonly #span: KeySpan
  readonly #prevKv: boolean
  readonly #sink: Sink<KvWatchResponse>
  #synced = false

  constructor(span: KeySpan, prevKv: boolean, sink: Sink<KvWatchResponse>) {
    this.#span = span
    this.#prevKv = prevKv
    this.#sink = sink
  }

  /** Sends newly applied events. If the client is slow, the watch falls back to reading the history. */
  onEvents(events: readonly Event[], changes: ChangeFlag): void {
    if (!this.#synced) return
    const [first] = events
    // An empty batch means that the events must be read from the history, as after a snapshot replaced the store.
    if (!first || !this.#deliver(events.filter((event) => event.kv.modRevision >= this.next))) {
      this.#synced = false
      changes.note()
    }
  }

  async catchUp(store: Platform['member']['store']): Promise<void> {
    await this.#sink.writable()
    while (this.next <= store.revision('user')) {
      const upTo = store.revision('user')
      // Deliver each batch one step late, because only the next batch shows whether a revision is complete.
      let previousBatch: readonly Event[] = []
      for await (const events of store.eventsSince('user', this.next, this.#span)) {
        const hasMore = events[0]?.kv.modRevision === previousBatch[0]?.kv.modRevision
        if (!this.#deliver(previousBatch, hasMore)) await this.#sink.writable()
        previousBatch = events
      }
      if (!this.#deliver(previousBatch)) await this.#sink.writable()
      this.next = Math.max(this.next, upTo + 1)
    }
    this.#synced = true
  }

  /** Sends events in bounded messages. `hasMore`: more events of the last revision follow. False on backpressure. */
  #deliver(events: readonly Event[], hasMore = false): boolean {
    const last = events.at(-1)?.kv.modRevision
    if (last === undefined) return true
    const revision = hasMore ? last - 1 : last
    this.next = revision + 1
    const wanted = events.filter((event) => inSpan(this.#span, event.kv.key))
    let open = true
    const parts = messagesOf(wanted, this.#prevKv)
    for (const [at, events] of parts.entries()) {
      // The client has everything up to this revision, and can resume after it.
      const complete = parts[at + 1] ? Number(parts[at + 1]?.[0]?.kv?.modRevision) - 1 : revision
      open = this.#sink.send({ revision: complete, events, created: false })
    }
    return open
  }
}

/** Splits events into messages below the client's size limit. */
const messagesOf = (events: readonly Event[], prevKv: boolean): KvEvent[][] =>
  batchesBySize(events, limits.messageBytesMax / 2, sizeOf).map((some) => some.map((one) => eventToWire(one, prevKv)))

const sizeOf = ({ kv, prevKv }: Event): number =>
  kv.key.length * 2 + kv.value.length + (prevKv?.value.length ?? 0) + EVENT_OVERHEAD_BYTES

const EVENT_OVERHEAD_BYTES = 128

const eventToWire = (event: Event, prevKv: boolean): KvEvent => ({
  deleted: event.type === 'delete',
  kv: keyValueToWire(event.kv),
  ...(prevKv && event.prevKv && { prevKv: keyValueToWire(event.prevKv) }),
})

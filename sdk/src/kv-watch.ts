import { type KvEvent__Output, type KvWatchResponse, type KvWatchResponse__Output, toSafe } from '@keeper/proto/wire'
import { checkObject, wholeOf } from './arguments.js'
import type { Control } from './control/control.js'
import { KeeperClientError } from './errors.js'
import type { KeyRange, KvChange, WatchOptions } from './kv-types.js'
import { entryOf, wireRange } from './kv-wire.js'
import { limits } from './limits.js'

export type WatchCalls = Pick<Control, 'call'>

/**
 * Yields the changes of a key range in order, without gaps or duplicates. After a reconnect it resumes after the last
 * revision that it received. It does the same after it paused for a slow reader, which bounds its memory.
 */
export function watchKeys(calls: WatchCalls, range: KeyRange, options: WatchOptions = {}): AsyncGenerator<KvChange> {
  const closed = new AbortController()
  const changes = changesOf(calls, range, options, closed.signal)
  const next = changes.next.bind(changes)
  // Calling `next` opens the watch at once, so that a caller who watches and then reads misses no change.
  const first = [next()]
  first[0]?.catch(() => {})
  changes.next = () => first.pop() ?? next()
  // A generator queues `return` and `throw` after a pending `next`, which may never settle. So they abort it first.
  for (const name of ['return', 'throw'] as const) {
    const end = changes[name].bind(changes)
    changes[name] = (value: unknown) => {
      first.pop()
      closed.abort()
      return end(value)
    }
  }
  return changes
}

async function* changesOf(
  calls: WatchCalls,
  range: KeyRange,
  options: WatchOptions,
  closed: AbortSignal,
): AsyncGenerator<KvChange> {
  checkObject('options', options)
  const { key, rangeEnd } = wireRange(range)
  const from = { key, rangeEnd, prevKv: options.previous === true }
  // The first revision that is still wanted. 0 means "from now", until the keeper has named its revision.
  let next = wholeOf('fromRevision', options.fromRevision ?? 0)
  let storeEpoch = 0
  const body = () => ({ ...from, startRevision: String(next), storeEpoch: String(storeEpoch) })
  const queue: KvChange[] = []
  while (!closed.aborted) {
    options.signal?.throwIfAborted()
    const pause = new AbortController()
    const end = () => pause.abort(options.signal?.reason)
    options.signal?.addEventListener('abort', end, { once: true })
    closed.onabort = () => pause.abort(paused)
    let wake = () => {}
    let failure: { readonly error: unknown } | undefined
    // Buffers a revision that spans several messages until it is complete, because a new stream repeats all of it.
    let partial: KvChange[] = []
    const onPart = (part: KvWatchResponse): void => {
      // It was read from the wire, so every field is set.
      const response = part as KvWatchResponse__Output
      if (response.created) {
        storeEpoch = toSafe(response.storeEpoch)
        // This message has the store's newest revision. A watch that starts in the past keeps its own position.
        next ||= toSafe(response.revision) + 1
        partial = []
        return
      }
      // All changes up to the response's revision have been sent.
      next = toSafe(response.revision) + 1
      for (const event of response.events) partial.push(changeOf(event))
      const firstOpen = partial.findIndex(({ revision }) => revision >= next)
      for (const change of partial.splice(0, firstOpen < 0 ? partial.length : firstOpen)) queue.push(change)
      if (queue.length > limits.watchQueueMax) pause.abort(paused)
      wake()
    }
    // A watch from "now" is a barrier: later requests wait until it is open, so that it sees their writes.
    const over = calls
      .call('kv.watch', body, { signal: pause.signal, onPart, isLongLived: true, barrier: next === 0 })
      .then(
        () => undefined,
        (error: unknown) => {
          failure = { error }
          wake()
        },
      )
    try {
      while (queue.length > 0 || !failure) {
        // `shift` would move the whole queue for each change of a large delete.
        if (queue.length > 0) yield* queue.splice(0)
        else
          await new Promise<void>((resolve) => {
            wake = resolve
            if (failure || queue.length > 0) resolve()
          })
      }
      if (failure.error !== paused) throw failure.error
    } finally {
      // Cancels this call, because the reader is done or the watch resumes with a new call.
      pause.abort(paused)
      await over
      options.signal?.removeEventListener('abort', end)
    }
  }
}

/** The abort reason for a call that this module ends itself. The reader never sees it. */
const paused = new KeeperClientError('E_STOPPED', 'the watch is paused')

function changeOf({ deleted, kv, prevKv }: KvEvent__Output): KvChange {
  if (!kv) throw new KeeperClientError('E_FRAME_GARBAGE', 'a change without a key')
  const entry = entryOf(kv)
  return {
    type: deleted ? 'delete' : 'put',
    key: entry.key,
    revision: entry.modRevision,
    entry: deleted ? undefined : entry,
    previous: prevKv ? entryOf(prevKv) : undefined,
  }
}

/** Changes of records, as this member applies them. */

import { Changes } from '../base/change-flag.js'
import { encodeText } from '../base/codec.js'
import type { RecordKind } from '../model/records.js'
import { DEFAULT_NAMESPACE, recordPath } from '../model/records.js'
import type { Member } from '../node/types.js'
import type { KeyValue } from '../store/types.js'
import type { Actor } from './transact.js'

export interface RecordChange {
  readonly kind: RecordKind | ''
  /** The rest of the key; empty, like the kind, when a snapshot replaced the store and anything may have changed. */
  readonly path: string
  /** The record after the change; absent if it was deleted. */
  readonly kv?: KeyValue | undefined
  /** The record before the change; absent if it is new. */
  readonly prevKv?: KeyValue | undefined
}

/** Tells each change of some kinds of records of a namespace, inside apply. Returns how to stop it. */
export function watchRecords(
  member: Pick<Member, 'onApplied' | 'onReplaced'>,
  namespace: string,
  kinds: readonly RecordKind[],
  listener: (change: RecordChange) => void,
): () => void {
  const prefixes = kinds.map((kind) => ({ kind, prefix: Buffer.from(encodeText(`/${namespace}/${kind}/`)) }))
  const kindOf = (key: Uint8Array): RecordKind | undefined =>
    prefixes.find(({ prefix }) => key.length >= prefix.length && prefix.compare(key, 0, prefix.length) === 0)?.kind
  const stops = [
    member.onApplied(({ events }) => {
      for (const { keyspace, type, kv, prevKv } of events) {
        const kind = keyspace === 'system' ? kindOf(kv.key) : undefined
        if (kind)
          listener({
            kind,
            path: recordPath(kv.key).path,
            kv: type === 'put' ? kv : undefined,
            prevKv,
          })
      }
    }),
    member.onReplaced(() => listener({ kind: '', path: '' })),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}

/** What a request waits for. */
export interface Awaited {
  readonly kinds: readonly RecordKind[]
  readonly concerns: (change: RecordChange) => boolean
  readonly signal: AbortSignal
}

/**
 * Yields at once, and again after changes that concern the caller and after a snapshot. The value sets a timer for one
 * more time. Rejects with the signal's reason.
 */
export async function* onEachChange(
  { member, clock }: Actor,
  { kinds, concerns, signal }: Awaited,
): AsyncGenerator<(againInMs: number) => void, never> {
  signal.throwIfAborted()
  const changes = new Changes(signal)
  const unwatch = watchRecords(member, DEFAULT_NAMESPACE, kinds, (change) => {
    if (concerns(change) || change.kind === '') changes.note()
  })
  try {
    for (;;) {
      let againInMs: number | undefined
      yield (ms) => {
        againInMs = ms
      }
      await changes.waitAtMost(clock, againInMs)
    }
  } finally {
    unwatch()
  }
}

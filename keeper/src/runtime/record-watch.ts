import { ChangeFlag } from '../base/change-flag.js'
import type { RecordKind } from '../model/records.js'
import { DEFAULT_NAMESPACE, recordPath } from '../model/records.js'
import type { Member } from '../node/types.js'
import type { Event, KeyValue } from '../store/types.js'
import type { Actor } from './transact.js'

export interface RecordChange {
  readonly kind: RecordKind | ''
  /** The key after the kind. Both `kind` and `path` are empty if a snapshot replaced the whole store. */
  readonly path: string
  /** The record after the change; absent if it was deleted. */
  readonly kv?: KeyValue | undefined
  /** The record before the change; absent if it is new. */
  readonly prevKv?: KeyValue | undefined
}

export interface NamespacedChange {
  readonly namespace: string
  readonly change: RecordChange
}

interface EntryChanges {
  readonly all: readonly NamespacedChange[]
  readonly kinds: ReadonlySet<string>
}

/** Caches the parsed keys of each applied entry, because dozens of watches see it. */
const parsed = new WeakMap<readonly Event[], EntryChanges>()

/** The changes of records among the events of one applied entry, in all namespaces. */
export function changesOf(events: readonly Event[]): EntryChanges {
  const known = parsed.get(events)
  if (known) return known
  const all = events
    .filter(({ keyspace }) => keyspace === 'system')
    .map(({ type, kv, prevKv }) => {
      const { namespace, kind, path } = recordPath(kv.key)
      return { namespace, change: { kind: kind as RecordKind, path, kv: type === 'put' ? kv : undefined, prevKv } }
    })
  const changes = { all, kinds: new Set(all.map(({ change }) => change.kind)) }
  parsed.set(events, changes)
  return changes
}

/**
 * Calls `listener` during apply for each change of these kinds of records. Returns the function that unsubscribes.
 */
export function watchRecords(
  member: Pick<Member, 'onApplied' | 'onReplaced'>,
  namespace: string,
  kinds: readonly RecordKind[],
  listener: (change: RecordChange) => void,
): () => void {
  const watched = new Set<string>(kinds)
  const stops = [
    member.onApplied(({ events }) => {
      const { all, kinds: present } = changesOf(events)
      if (!kinds.some((kind) => present.has(kind))) return
      for (const one of all) if (watched.has(one.change.kind) && one.namespace === namespace) listener(one.change)
    }),
    member.onReplaced(() => listener({ kind: '', path: '' })),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}

export interface AwaitedChanges {
  readonly kinds: readonly RecordKind[]
  readonly concerns: (change: RecordChange) => boolean
  readonly signal: AbortSignal
}

/**
 * Yields at once, then after each relevant change or snapshot. Call the yielded function to be woken after a
 * timeout as well. Rejects with the signal's reason.
 */
export async function* onEachChange(
  { member, clock }: Actor,
  { kinds, concerns, signal }: AwaitedChanges,
): AsyncGenerator<(againInMs: number) => void, never> {
  signal.throwIfAborted()
  const changes = new ChangeFlag(signal)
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

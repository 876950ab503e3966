import type { Event } from '../../store/types.js'
import type { Member } from '../types.js'

/** One key, or the range [key, rangeEnd). A single zero byte as `rangeEnd` means no upper bound. */
export interface KeySpan {
  readonly key: Uint8Array
  readonly rangeEnd?: Uint8Array
}

export function inSpan(span: KeySpan, key: Uint8Array): boolean {
  const order = Buffer.compare(key, span.key)
  if (!span.rangeEnd) return order === 0
  const open = span.rangeEnd.length === 1 && span.rangeEnd[0] === 0
  return order >= 0 && (open || Buffer.compare(key, span.rangeEnd) < 0)
}

/** Called with the user keyspace's events of an applied entry. An empty list means: read them from the history. */
export type UserListener = (events: readonly Event[]) => void

/** Dispatches applied events of the user keyspace. Filters once per entry, however many listen. */
export class UserEvents {
  readonly #listeners = new Set<UserListener>()
  readonly #stops: readonly (() => void)[]

  constructor(member: Pick<Member, 'onApplied' | 'onReplaced'>) {
    const onApplied = member.onApplied(({ events, hasLargeRevision }) => {
      if (this.#listeners.size === 0) return
      // The entry's events are incomplete, because one revision had too many.
      if (hasLargeRevision) return this.#notify([])
      const users = events.filter((event) => event.keyspace === 'user')
      if (users.length > 0) this.#notify(users)
    })
    this.#stops = [onApplied, member.onReplaced(() => this.#notify([]))]
  }

  listen(listener: UserListener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  #notify(events: readonly Event[]): void {
    for (const listener of this.#listeners) listener(events)
  }
}

import type { Member } from '../types.js'

const text = (key: Uint8Array): string => Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1')

/** Notifies listeners when their system key is written. Each event costs one lookup, however many listen. */
export class SystemKeys {
  readonly #listeners = new Map<string, Set<() => void>>()
  readonly #stops: readonly (() => void)[]

  constructor(member: Pick<Member, 'onApplied' | 'onReplaced'>) {
    const onApplied = member.onApplied(({ events }) => {
      if (this.#listeners.size === 0) return
      for (const event of events) if (event.keyspace === 'system') this.#notify(text(event.kv.key))
    })
    // A snapshot has replaced the store without events, so any key may have changed.
    const onReplaced = member.onReplaced(() => {
      for (const name of this.#listeners.keys()) this.#notify(name)
    })
    this.#stops = [onApplied, onReplaced]
  }

  /** Returns the function that unsubscribes. */
  listen(key: Uint8Array, listener: () => void): () => void {
    const name = text(key)
    const listeners = this.#listeners.get(name) ?? new Set()
    this.#listeners.set(name, listeners.add(listener))
    return () => {
      listeners.delete(listener)
      if (listeners.size === 0) this.#listeners.delete(name)
    }
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  #notify(name: string): void {
    for (const listener of this.#listeners.get(name) ?? []) listener()
  }
}

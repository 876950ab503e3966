import { randomUUID } from 'node:crypto'
import type { Message } from '../shared/protocol.js'

/** Follows each unicast of one scene from the application to its phone. */
export class Tally {
  acknowledged = 0
  /** The center refused these, or did not answer. They may still arrive. */
  failed = 0
  /** The center has not answered these yet. */
  open = 0
  readonly #undelivered = new Map<string, { readonly user: string; readonly text: string; readonly sentMs: number }>()
  readonly #delaysMs: number[] = []

  /** Once none is open: the acknowledged unicasts that have not reached their phones. */
  get missing(): number {
    return this.#undelivered.size
  }

  /** From the start of the request to the first copy on the phone. */
  get p99Ms(): number {
    return this.#delaysMs.sort((a, b) => a - b)[Math.ceil(this.#delaysMs.length * 0.99) - 1] ?? 0
  }

  async send(user: string, post: (message: Message) => Promise<unknown>): Promise<void> {
    const id = randomUUID()
    const text = `${id} for ${user} `.padEnd(100, '.')
    this.#undelivered.set(id, { user, text, sentMs: performance.now() })
    this.open++
    try {
      await post({ id, text })
      this.acknowledged++
    } catch {
      this.#undelivered.delete(id)
      this.failed++
    }
    this.open--
  }

  arrived(user: string, { id, text }: Message): void {
    const sent = this.#undelivered.get(id)
    if (sent?.user !== user || sent.text !== text) return
    this.#undelivered.delete(id)
    this.#delaysMs.push(performance.now() - sent.sentMs)
  }
}

/**
 * Limits that one client cannot exhaust for the others. Any client may fill the limit, so a lone client gets all of
 * it. Some extra capacity above the limit (the reserve) is open only to clients with low usage.
 */

import { limits } from './limits.js'

/** True if a client may take one more unit, given that it uses `own()` and all clients together use `total`. */
export function hasRoom(max: number, total: number, own: () => number): boolean {
  if (total < max) return true
  const reserve = Math.max(limits.reserveMin, Math.ceil(max * limits.reserveShare))
  // Within the reserve, a client counts as low in usage while it holds less than an equal share of the reserve.
  return total < max + reserve && own() < Math.min(max, reserve) / limits.reserveClients
}

/** Counts what each client has open. */
export class Shares {
  readonly #open = new Map<string, number>()
  #total = 0

  get total(): number {
    return this.#total
  }

  of(client: string): number {
    return this.#open.get(client) ?? 0
  }

  hasRoom(client: string, max: number): boolean {
    return hasRoom(max, this.#total, () => this.of(client))
  }

  /** Counts one use, and returns the function that releases it. */
  add(client: string): () => void {
    this.#count(client, 1)
    let isOpen = true
    return () => {
      if (isOpen) this.#count(client, -1)
      isOpen = false
    }
  }

  /** Counts `work` while it runs. Rejects with `refusal()` without room. */
  async run<Result>(client: string, max: number, refusal: () => Error, work: () => Promise<Result>): Promise<Result> {
    if (!this.hasRoom(client, max)) throw refusal()
    const end = this.add(client)
    try {
      return await work()
    } finally {
      end()
    }
  }

  #count(client: string, change: number): void {
    const count = this.of(client) + change
    this.#total += change
    if (count === 0) this.#open.delete(client)
    else this.#open.set(client, count)
  }
}

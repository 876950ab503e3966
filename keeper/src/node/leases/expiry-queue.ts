import type { MonotonicMs } from '../../base/clock.js'

interface Slot<Id> {
  readonly id: Id
  readonly at: MonotonicMs
}

interface Due {
  at: MonotonicMs
  /** Time of this id's valid heap slot; ≤ `at`. Its other slots are stale. */
  slotAt: MonotonicMs
}

/**
 * A min-heap of ids by deadline, with lazy updates. Postponing a deadline leaves the heap alone until the old
 * deadline comes, because renewals are frequent and expiries rare.
 */
export class ExpiryQueue<Id> {
  readonly #heap: Slot<Id>[] = []
  readonly #due = new Map<Id, Due>()

  get size(): number {
    return this.#due.size
  }

  dueAt(id: Id): MonotonicMs | undefined {
    return this.#due.get(id)?.at
  }

  set(id: Id, at: MonotonicMs): void {
    const due = this.#due.get(id)
    if (due) due.at = at
    if (due && at >= due.slotAt) return
    if (due) due.slotAt = at
    else this.#due.set(id, { at, slotAt: at })
    this.#push({ id, at })
  }

  delete(id: Id): void {
    this.#due.delete(id)
  }

  clear(): void {
    this.#heap.length = 0
    this.#due.clear()
  }

  /** Takes out up to `max` ids that are due at `now`, the earliest first. */
  takeDue(now: MonotonicMs, max: number): Id[] {
    const taken: Id[] = []
    while (taken.length < max && this.hasDue(now)) {
      const { id } = this.#heap[0] as Slot<Id>
      this.#pop()
      this.#due.delete(id)
      taken.push(id)
    }
    return taken
  }

  /** True if an id is due at `now`. Its slot is then the first of the heap. */
  hasDue(now: MonotonicMs): boolean {
    for (let first = this.#heap[0]; first && first.at <= now; first = this.#heap[0]) {
      const due = this.#due.get(first.id)
      // A slot is stale if its id was deleted, or has got another slot.
      const isValid = due?.slotAt === first.at
      if (isValid && due.at <= now) return true
      this.#pop()
      if (!isValid) continue
      due.slotAt = due.at
      this.#push({ id: first.id, at: due.at })
    }
    return false
  }

  #push(slot: Slot<Id>): void {
    const heap = this.#heap
    let at = heap.length
    while (at > 0) {
      const parent = (at - 1) >> 1
      const above = heap[parent] as Slot<Id>
      if (above.at <= slot.at) break
      heap[at] = above
      at = parent
    }
    heap[at] = slot
  }

  #pop(): void {
    const heap = this.#heap
    const last = heap.pop() as Slot<Id>
    if (heap.length === 0) return
    let at = 0
    for (;;) {
      const child = this.#earlierChild(at)
      const below = heap[child]
      if (!below || below.at >= last.at) break
      heap[at] = below
      at = child
    }
    heap[at] = last
  }

  #earlierChild(at: number): number {
    const left = at * 2 + 1
    const [one, two] = [this.#heap[left], this.#heap[left + 1]]
    return one && two && two.at < one.at ? left + 1 : left
  }
}

import { limits } from '../base/limits.js'
import { groupBy } from '../base/lists.js'
import type { TimelineEntry } from '../model/records.js'
import type { Controller, Reconciler, Scope } from './controller.js'

/** Puts facts that only one member knows into the timeline, a batch at a time. At worst a batch is written twice. */
export class TimelineNotes<Fact extends { readonly namespace: string }> implements Controller {
  readonly name: string
  readonly runsOn = 'every-member'
  readonly batchMs: number
  readonly #entriesOf: (facts: readonly Fact[], dropped: number) => readonly TimelineEntry[]
  readonly #facts: Fact[] = []
  #dropped = 0
  #wake = (): void => {}

  /** `entriesOf` also gets the number of facts that were dropped because the buffer was full. */
  constructor(
    name: string,
    batchMs: number,
    entriesOf: (facts: readonly Fact[], dropped: number) => readonly TimelineEntry[],
  ) {
    this.name = name
    this.batchMs = batchMs
    this.#entriesOf = entriesOf
  }

  add(fact: Fact): void {
    if (this.#facts.length < limits.notesWaitingMax) this.#facts.push(fact)
    else this.#dropped++
    this.#wake()
  }

  open({ transact, wake }: Scope): Reconciler {
    this.#wake = wake
    return {
      reconcile: async () => {
        const [facts, dropped] = [this.#facts.splice(0), this.#dropped]
        this.#dropped = 0
        try {
          for (const [namespace, some] of groupBy(facts, (fact) => fact.namespace))
            await transact((tx) => tx.note(...this.#entriesOf(some, dropped)), namespace)
        } catch (thrown) {
          this.#dropped += dropped
          for (const fact of facts) this.add(fact)
          throw thrown
        }
        return undefined
      },
    }
  }
}

/** Batches the first lifecycle states of processes. The wait grows with their number, and a single process never waits. */

import type { Life__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'

type State = Life__Output['state']

const statesBeforeActive: ReadonlySet<State> = new Set([
  'LIFE_STATE_JOINED',
  'LIFE_STATE_STANDBY',
  'LIFE_STATE_STARTING',
])

/** True if a report is only a step of a normal start. The process has no slot, no fault and no caller yet. */
export function isArriving(before: Life__Output | undefined, report: Life__Output): boolean {
  const { state, needsSlot, reason, probeFault } = report
  if (needsSlot || reason !== '' || probeFault !== '') return false
  return (
    (!before || statesBeforeActive.has(before.state)) &&
    (statesBeforeActive.has(state) || state === 'LIFE_STATE_ACTIVE')
  )
}

export class Arrivals<Process extends { readonly life: { readonly report: { readonly state: State } } }> {
  /** The processes whose state waits to be written, each with the time at which it began to wait. */
  readonly #since = new Map<Process, number>()
  #takenAt = Number.NEGATIVE_INFINITY

  /** Returns true if the next batch may be due before the `nextAt` that `take` returned. */
  add(process: Process, now: number): boolean {
    if (this.#since.has(process)) return false
    this.#since.set(process, now)
    return this.#since.size === 1
  }

  delete(process: Process): void {
    this.#since.delete(process)
  }

  /** Removes and returns the processes that are due, with the time of the next batch. */
  take(now: number): { readonly due: readonly Process[]; readonly nextAt: number } {
    const pauseMs = Math.min(limits.arrivalBatchMsMax, (this.#since.size - 1) * limits.arrivalBatchMsEach)
    const due: Process[] = []
    if (this.#since.size > 0 && now >= this.#takenAt + pauseMs) {
      this.#takenAt = now
      // A missing record also means `joined`, so that state waits longer. The next state usually replaces it meanwhile.
      for (const [process, since] of this.#since)
        if (process.life.report.state !== 'LIFE_STATE_JOINED' || now - since >= pauseMs * limits.joinedPauses)
          due.push(process)
      for (const process of due) this.#since.delete(process)
    }
    return { due, nextAt: this.#since.size > 0 ? this.#takenAt + pauseMs : Number.POSITIVE_INFINITY }
  }
}

/** Batches the first lifecycle states of processes. The batch grows with the crowd, and one process alone never waits. */

import type { Life__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'

type State = Life__Output['state']

const statesBeforeActive: ReadonlySet<State> = new Set([
  'LIFE_STATE_JOINED',
  'LIFE_STATE_STANDBY',
  'LIFE_STATE_STARTING',
])

/** True if a report only brings the process nearer to its work. It has no slot, no fault and no caller yet. */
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

  /** Returns true if the next batch may be due sooner than `take` has said. */
  add(process: Process, now: number): boolean {
    if (this.#since.has(process)) return false
    this.#since.set(process, now)
    return this.#since.size === 1
  }

  delete(process: Process): void {
    this.#since.delete(process)
  }

  /** Takes out the processes that are due, and says when to ask again. */
  take(now: number): { readonly due: readonly Process[]; readonly nextAt: number } {
    const pauseMs = Math.min(limits.arrivalBatchMsMax, (this.#since.size - 1) * limits.arrivalBatchMsEach)
    const due: Process[] = []
    if (this.#since.size > 0 && now >= this.#takenAt + pauseMs) {
      this.#takenAt = now
      // No record means `joined` too. So that state waits longer, and the next one usually replaces it.
      for (const [process, since] of this.#since)
        if (process.life.report.state !== 'LIFE_STATE_JOINED' || now - since >= pauseMs * limits.joinedPauses)
          due.push(process)
      for (const process of due) this.#since.delete(process)
    }
    return { due, nextAt: this.#since.size > 0 ? this.#takenAt + pauseMs : Number.POSITIVE_INFINITY }
  }
}

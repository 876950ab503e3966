/**
 * Computes deltas between large values, once for each pair. It works in time slices, so that a completely changed value
 * of megabytes does not delay sessions, heartbeats or the log. A `PushTarget` is the value that a process should get.
 */

import type { Clock } from '../../../base/clock.js'
import type { BlobPiece } from '../../../store/types.js'
import { deltaSteps } from './delta.js'
import type { PushTarget } from './target.js'

export interface DeltaJobsOptions {
  readonly clock: Clock
  /** The longest time that a job blocks the event loop. */
  readonly sliceMs: number
  /** Values of fewer bytes are always sent whole. */
  readonly valueBytesMin: number
  /** The most base values from which deltas to one target are computed. */
  readonly basesMax: number
  /** Pieces of the canonical JSON of a hash; none if the store has no such blob. */
  pieces(hash: string): readonly BlobPiece[]
  /** Bytes of a piece; undefined if the store has no such blob. */
  blob(hash: string): Uint8Array | undefined
  /** Length of the canonical JSON of a hash; 0 if the store has no such blob. */
  blobBytes(hash: string): number
  onReady(): void
}

interface Job {
  readonly target: PushTarget
  readonly baseHash: string
  readonly steps: Generator<undefined, PushTarget>
}

export class DeltaJobs {
  readonly #options: DeltaJobsOptions
  /** Target → base hash → the target as a delta, or unchanged if a delta would save little. */
  #results = new Map<PushTarget, Map<string, PushTarget>>()
  /** Targets that are always sent whole. Their size is read from the store once, not for each process. */
  readonly #small = new WeakSet<PushTarget>()
  /** The first job is being worked on. */
  #jobs: Job[] = []
  #isArmed = false
  /** The time used of the current slice, by all jobs together. */
  #spentMs = 0

  constructor(options: DeltaJobsOptions) {
    this.#options = options
  }

  /** The target as sent to a process that runs the value `baseHash`. Undefined while the delta is being computed. */
  from(baseHash: string, target: PushTarget): PushTarget | undefined {
    if (this.#small.has(target)) return target
    const bases = this.#results.get(target) ?? new Map<string, PushTarget>()
    const made = bases.get(baseHash)
    if (made) return made
    const jobs = this.#jobs.filter((job) => job.target === target)
    if (jobs.some((job) => job.baseHash === baseHash)) return undefined
    const { basesMax, valueBytesMin, blobBytes } = this.#options
    if (bases.size + jobs.length >= basesMax) return target
    if (blobBytes(target.hash) >= valueBytesMin)
      return this.#begin({ target, baseHash, steps: this.#steps(baseHash, target) })
    this.#small.add(target)
    return target
  }

  /** Drops all deltas, and cancels the jobs of these configs, or of all without `names`. */
  clear(names?: ReadonlySet<string>): void {
    this.#results = new Map()
    this.#jobs = names ? this.#jobs.filter(({ target }) => !names.has(target.name)) : []
    this.#spentMs = 0
  }

  /** Starts a job. Most finish at once, because a few changed lines take less than a slice. */
  #begin(job: Job): PushTarget | undefined {
    this.#jobs.push(job)
    // Work at once if no other job waits and the slice has time left. Otherwise, or if unfinished, a timer continues.
    if (this.#jobs.length > 1 || this.#spentMs >= this.#options.sliceMs || !this.#workOn(job)) this.#arm()
    return this.#results.get(job.target)?.get(job.baseHash)
  }

  #arm(): void {
    if (this.#isArmed) return
    this.#isArmed = true
    this.#options.clock.setTimer(0, () => this.#slice())
  }

  #slice(): void {
    this.#isArmed = false
    this.#spentMs = 0
    let isReady = false
    for (let job = this.#jobs[0]; job && this.#workOn(job); job = this.#jobs[0]) isReady = true
    if (this.#jobs.length > 0) this.#arm()
    if (isReady) this.#options.onReady()
  }

  /** Works until the slice is over; true when the job is done. */
  #workOn(job: Job): boolean {
    const { clock, sliceMs } = this.#options
    const since = clock.monotonic() - this.#spentMs
    while (this.#spentMs < sliceMs) {
      const made = stepOf(job)
      this.#spentMs = clock.monotonic() - since
      if (made) return this.#finish(job, made)
    }
    return false
  }

  #finish(job: Job, made: PushTarget): true {
    this.#jobs = this.#jobs.filter((other) => other !== job)
    const bases = this.#results.get(job.target) ?? new Map<string, PushTarget>()
    this.#results.set(job.target, bases.set(job.baseHash, made))
    return true
  }

  *#steps(baseHash: string, target: PushTarget): Generator<undefined, PushTarget> {
    const { pieces, blob } = this.#options
    const of = (hash: string) => ({ pieces: pieces(hash), bytesOf: (piece: BlobPiece) => blob(piece.hash) })
    const [base, next] = [of(baseHash), of(target.hash)]
    if (base.pieces.length === 0 || next.pieces.length === 0) return target
    const bytesMax = Math.floor(this.#options.blobBytes(target.hash) / 2)
    const bytes = yield* deltaSteps(base, next, bytesMax)
    return bytes ? { ...target, delta: { baseHash, bytes } } : target
  }
}

/**
 * Runs one step of a job, and returns its result if it is done. If a value cannot be read, the result is the target
 * without a delta, and sending that reports the error.
 */
function stepOf({ steps, target }: Job): PushTarget | undefined {
  try {
    const { done, value } = steps.next()
    return done ? value : undefined
  } catch {
    return target
  }
}

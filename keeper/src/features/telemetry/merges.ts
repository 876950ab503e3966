import { Worker } from 'node:worker_threads'
import type { Clock } from '../../base/clock.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { Shares } from '../../base/shares.js'
import { threadFile } from '../../base/thread-file.js'
import type { MergedProfiles, MergeJob } from './merge-thread.js'

const tooMany = (): KeeperError =>
  new KeeperError('E_TOO_MANY', `${limits.mergesWaitingMax} merges of profiles wait at this keeper: try again`)

const tooLarge = (): KeeperError =>
  new KeeperError('E_TOO_LARGE', 'these profiles are too large to merge: name a shorter time, or one instance')

/** Merges profiles in a thread, so that the keeper goes on meanwhile. One merge runs at a time. */
export class Merges {
  readonly #clock: Clock
  #last: Promise<unknown> = Promise.resolve()
  readonly #waiting = new Shares()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** `load` runs only when it is this merge's turn. Rejects with E_TOO_MANY, E_TOO_LARGE, or the signal's reason. */
  run(principal: string, load: () => Promise<MergeJob>, signal: AbortSignal): Promise<MergedProfiles> {
    return this.#waiting.run(principal, limits.mergesWaitingMax, tooMany, () => {
      const merged = this.#last.then(async () => {
        signal.throwIfAborted()
        return await this.#inThread(await load(), signal)
      })
      this.#last = Promise.allSettled([merged]).then(() => undefined)
      return merged
    })
  }

  #inThread(job: MergeJob, signal: AbortSignal): Promise<MergedProfiles> {
    const worker = new Worker(threadFile(import.meta.url, 'merge-thread'), {
      workerData: job,
      transferList: job.files.map(({ pprof }) => pprof.buffer),
      resourceLimits: { maxOldGenerationSizeMb: limits.mergeHeapMegabytes, maxYoungGenerationSizeMb: YOUNG_MEGABYTES },
    })
    const end = (): void => void worker.terminate()
    const cancel = this.#clock.setTimer(limits.mergeMs, end)
    signal.addEventListener('abort', end)
    return new Promise<MergedProfiles>((resolve, reject) => {
      worker.once('message', resolve)
      worker.once('error', (error: NodeJS.ErrnoException) => error.code !== 'ERR_WORKER_OUT_OF_MEMORY' && reject(error))
      worker.once('exit', () => reject(signal.aborted ? signal.reason : tooLarge()))
    }).finally(() => {
      cancel()
      signal.removeEventListener('abort', end)
    })
  }
}

/** A decoded file becomes garbage at once. It should be collected in the young generation. */
const YOUNG_MEGABYTES = 96

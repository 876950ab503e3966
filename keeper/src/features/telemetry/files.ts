/** Persists a member's resource totals by revision (`sums`) and its last hour of samples across restarts. */

import { rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { limits } from '../../base/limits.js'
import type { Controller, Reconciler } from '../../runtime/controller.js'
import type { Platform } from '../feature.js'
import type { LastHour } from './last-hour.js'
import type { RevisionSums } from './revisions.js'

export class TelemetryFiles implements Controller {
  readonly name = 'telemetry files'
  readonly runsOn = 'every-member'
  /** Resolves when both files are loaded. Never rejects. */
  readonly loaded: Promise<void>
  readonly #platform: Platform
  readonly #sums: RevisionSums
  readonly #hour: LastHour
  readonly #sumsFile: string
  readonly #hourFile: string
  /** Each write waits for the one before it. */
  #work: Promise<unknown>

  /** The samples of the last hour are stored in the same folder as `sumsFile`. */
  constructor(platform: Platform, sumsFile: string, sums: RevisionSums, hour: LastHour) {
    this.#platform = platform
    this.#sums = sums
    this.#hour = hour
    this.#sumsFile = sumsFile
    this.#hourFile = join(dirname(sumsFile), 'samples.jsonl')
    this.#work = this.loaded = this.#load()
  }

  /** Saves periodically. Large files are written less often, to leave disk bandwidth for the Raft log. */
  open(): Reconciler {
    return {
      reconcile: async () =>
        Math.max(limits.samplesSaveMs, ((await this.save(false)) / limits.samplesSaveBytesPerSecond) * 1_000),
    }
  }

  /** Saves both files, and resolves with the length written. `isFinal` means that the keeper stops. Never rejects. */
  save(isFinal: boolean): Promise<number> {
    const saved = this.#work.then(() => this.#save(isFinal))
    this.#work = saved
    return saved
  }

  async #load(): Promise<void> {
    // A new member has no file, and a damaged file loses only statistics.
    const hadSums = await this.#sums.load(this.#sumsFile).then(
      () => true,
      () => false,
    )
    // Releases before 0.12.0 save only the sums. Record the missing samples as a loss caused by that release.
    if (!(await this.#hour.load(this.#hourFile)) && hadSums) this.#hour.lost('release')
  }

  async #save(isFinal: boolean): Promise<number> {
    const { member, logger } = this.#platform
    try {
      const hasRoom = !member.status().alarms.includes('disk-low')
      // Free the space for the Raft log. The next start reports the empty file as a loss.
      if (!hasRoom) await writeFile(this.#hourFile, '')
      return (hasRoom ? await this.#hour.save(this.#hourFile, isFinal) : 0) + (await this.#sums.save(this.#sumsFile))
    } catch (err) {
      logger.warn({ err }, 'samples are not saved')
      await rm(`${this.#hourFile}.new`, { force: true }).catch(() => {})
      return 0
    }
  }
}

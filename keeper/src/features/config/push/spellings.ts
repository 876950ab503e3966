/** Makes the spellings of files when a host first needs one. Long work goes to a thread, because this one runs Raft. */

import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { LRUCache } from 'lru-cache'
import type { Clock } from '../../../base/clock.js'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { threadFile } from '../../../base/thread-file.js'
import { syntaxText } from '../../../compiler/formats/syntax.js'
import { type SpellingJob, sizeOf, spellingJobOf, syntaxOfJob } from '../../../compiler/rewrite/spelling.js'
import type { StoreReader } from '../../../store/types.js'
import { type PushTarget, withSyntax } from './target.js'

type Source = NonNullable<PushTarget['source']>

/** This thread spends at most 1 / `TIME_SHARE` of its time on spellings. */
const TIME_SHARE = 4

export class Spellings {
  onReady: () => void = () => {}
  readonly #store: Pick<StoreReader, 'blob'>
  readonly #clock: Clock
  /** The text of each syntax. It is absent for a config without a spelling. */
  readonly #made = new WeakMap<Source, { readonly syntax: string | undefined } | 'pending'>()
  /** The thread's results by the hash of their target. They outlive the subscribers, because a job has none between runs. */
  readonly #recent = new LRUCache<string, string>({
    maxSize: limits.spellingCacheChars,
    sizeCalculation: ({ length }) => length,
  })
  readonly #queue: { readonly source: Source; readonly job: SpellingJob; readonly hash: string }[] = []
  #worker: Worker | undefined
  /** The time at which the work done on this thread is within its share again. */
  #paidAt = 0

  constructor(store: Pick<StoreReader, 'blob'>, clock: Clock) {
    this.#store = store
    this.#clock = clock
  }

  /** The target with the spelling of its file. Undefined while that is being made. */
  of(target: PushTarget): PushTarget | undefined {
    const { source } = target
    if (!source) return target
    if (!this.#made.has(source)) this.#begin(source, target.hash)
    const made = this.#made.get(source)
    return made === 'pending' ? undefined : withSyntax(target, made?.syntax)
  }

  close(): void {
    this.#queue.length = 0
    this.onReady = () => {}
    void this.#worker?.terminate()
  }

  #begin(source: Source, hash: string): void {
    const syntax = source.record.keepsSource && this.#recent.get(hash)
    const job = syntax ? undefined : spellingJobOf(source.record, source.variant, (one) => this.#store.blob(one))
    if (!job) {
      this.#made.set(source, { syntax })
      return
    }
    const now = this.#clock.monotonic()
    const hasTime = this.#paidAt - now < limits.renderCheckSliceMs * TIME_SHARE
    if (job.value === undefined || (hasTime && sizeOf(job) <= limits.spellingQuickBytesMax)) {
      this.#made.set(source, { syntax: syntaxOfJob(job) })
      this.#paidAt = Math.max(this.#paidAt, now) + (this.#clock.monotonic() - now) * TIME_SHARE
      return
    }
    this.#made.set(source, 'pending')
    if (this.#queue.push({ source, job, hash }) === 1) void this.#work()
  }

  async #work(): Promise<void> {
    for (let next = this.#queue[0]; next; next = this.#queue[0]) {
      const { source, job, hash } = next
      const syntax = await this.#inThread(job, hash).catch((error: unknown) => {
        this.#endThread()
        const refusal = `its keeper could not rewrite the file (${asKeeperError(error).message}): split the config, or give it the format text`
        return syntaxText(job.syntax.isSource ? { ...job.syntax, refusal } : job.syntax)
      })
      this.#made.set(source, { syntax })
      this.#queue.shift()
      if (this.#queue.length === 0) break
      this.onReady()
    }
    this.#endThread()
    this.onReady()
  }

  async #inThread(job: SpellingJob, hash: string): Promise<string> {
    this.#worker ??= new Worker(threadFile(import.meta.url, 'spelling-thread'), {
      resourceLimits: { maxOldGenerationSizeMb: limits.spellingHeapMegabytes },
    })
    this.#worker.postMessage(job)
    const [syntax] = await once(this.#worker, 'message')
    if (job.syntax.isSource) this.#recent.set(hash, syntax)
    return syntax
  }

  #endThread(): void {
    void this.#worker?.terminate()
    this.#worker = undefined
  }
}

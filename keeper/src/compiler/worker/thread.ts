import { Worker } from 'node:worker_threads'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { shared } from '../../base/shared-bytes.js'
import { type ConfigWithBlobs, outputOf, withFiles } from '../config/result.js'
import type { CompileOutput, SourceFile, SourceTree } from '../types.js'
import {
  type CacheQuestion,
  type CompileRequest,
  type CompileResponse,
  changesBetween,
  mapChanges,
  type ThreadData,
  threadScript,
  withChanges,
} from './messages.js'
import type { ResultCache } from './result-cache.js'

export type EndReason = 'deadline' | 'memory' | 'closed' | 'postponed'

export interface ThreadOptions {
  readonly heapMegabytes: number
  readonly cache: ResultCache
  /** See `CompileOptions.labels`. */
  readonly labels?: Readonly<Record<string, string>>
}

/** A thread ended while it compiled. */
export class ThreadEnd extends Error {
  readonly why: EndReason
  /** The file it worked on, '' when it had begun none. */
  readonly path: string

  constructor(why: EndReason, path: string) {
    super(why)
    this.why = why
    this.path = path
  }
}

/**
 * The compiler's thread. Each side keeps the files and configs that were sent, so that only changed ones are sent
 * again.
 */
export class CompileThread {
  readonly #worker: Worker
  readonly #cache: ResultCache
  /** Shared with the thread. [0] is the index of the current file, or -1. [1] grows with each file begun. */
  readonly #progress = new Int32Array(new SharedArrayBuffer(8)).fill(-1)
  /** By path. */
  #files: ReadonlyMap<string, SourceFile> = new Map()
  /** By name. */
  #configs: ReadonlyMap<string, ConfigWithBlobs> = new Map()
  #endedBy: EndReason | undefined
  #failure: Error | undefined
  /** Resolves when the thread has loaded the compiler, or has ended. */
  readonly started: Promise<void>
  hasEnded = false

  constructor({ heapMegabytes, labels, cache }: ThreadOptions) {
    this.#cache = cache
    const workerData: ThreadData = {
      ...(labels && { labels }),
      progress: this.#progress.buffer as SharedArrayBuffer,
    }
    const resourceLimits = { maxOldGenerationSizeMb: heapMegabytes, stackSizeMb: 4 }
    this.#worker = new Worker(threadScript, { workerData, resourceLimits })
    this.started = new Promise<void>((resolve) => {
      this.#worker.once('message', () => resolve())
      this.#worker.once('exit', () => {
        this.hasEnded = true
        resolve()
      })
    })
    // Without a listener an error between two compiles would end the process; `exit` follows it.
    this.#worker.on('error', (error: Error) => {
      this.#failure = error
    })
  }

  /** True once the thread accepts no further compile. */
  get isEnding(): boolean {
    return this.hasEnded || this.#endedBy !== undefined
  }

  /** A counter that grows whenever the thread begins a file. */
  get steps(): number {
    return Atomics.load(this.#progress, 1)
  }

  /** The file that it compiles at this moment. */
  get file(): SourceFile | undefined {
    return [...this.#files.values()][Atomics.load(this.#progress, 0)]
  }

  /** True from the first file that a compile begins. Until then it takes results from the cache. */
  get hasBegunFile(): boolean {
    return Atomics.load(this.#progress, 0) >= 0
  }

  /** True if the thread's caches cost more memory than they are worth, as with a few large files. */
  get isHeavy(): boolean {
    if (this.#files.size > limits.compileHeavyFilesMax) return false
    let bytes = 0
    for (const file of this.#files.values())
      if (file.bytes.length >= limits.largeValueBytesMin) bytes += file.bytes.length
    return bytes >= limits.compileHeavyBytes
  }

  async end(why: EndReason): Promise<void> {
    this.#endedBy ??= why
    await this.#worker.terminate()
  }

  async compile(tree: SourceTree): Promise<CompileOutput> {
    const request = this.#request(tree)
    if (this.hasEnded) throw this.#end('')
    this.#worker.ref()
    try {
      const response = await this.#answer(request, tree)
      if ('failure' in response) throw new KeeperError('E_INTERNAL', response.failure)
      const { configs, diagnostics, entries } = response
      this.#cache.add(entries)
      if (!configs) return outputOf({ ok: false, configs: [], diagnostics })
      const whole = mapChanges(configs, (one) => ({ ...one, blobs: withFiles(one, this.#files) }))
      this.#configs = withChanges(this.#configs, whole)
      return outputOf({ ok: true, configs: [...this.#configs.values()], diagnostics })
    } catch (thrown) {
      // This side and the thread no longer agree about the last tree.
      if (!this.hasEnded) await this.end('closed')
      throw thrown
    } finally {
      this.#worker.unref()
    }
  }

  #request({ files, problems, stored, rendered }: SourceTree): CompileRequest {
    const before = this.#files
    this.#files = new Map(
      files.map((file) => {
        const { path, bytes } = file
        const known = before.get(path)
        return [
          path,
          known && (known.bytes === bytes || Buffer.compare(known.bytes, bytes) === 0)
            ? known
            : { path, bytes: shared(bytes) },
        ]
      }),
    )
    return { files: changesBetween(before, this.#files), problems, stored, rendered }
  }

  #answer(request: CompileRequest, tree: SourceTree): Promise<CompileResponse> {
    const worker = this.#worker
    return new Promise((resolve, reject) => {
      const onExit = () => {
        const path = tree.files[Atomics.load(this.#progress, 0)]?.path ?? ''
        settle()
        reject(this.#end(path))
      }
      const onMessage = (message: CacheQuestion | CompileResponse) => {
        if ('slots' in message) return void this.#cache.find(message.slots).then((found) => worker.postMessage(found))
        settle()
        resolve(message)
      }
      const settle = () => void worker.off('exit', onExit).off('message', onMessage)
      worker.on('exit', onExit).on('message', onMessage)
      worker.postMessage(request)
    })
  }

  /** Builds the error for a thread that has ended: because this side ended it, for lack of memory, or by a bug. */
  #end(path: string): ThreadEnd | KeeperError {
    const failure = this.#failure
    const isMemory = (failure as NodeJS.ErrnoException | undefined)?.code === 'ERR_WORKER_OUT_OF_MEMORY'
    // An exit that was not requested and has no error is also reported as a lack of memory.
    if (this.#endedBy !== undefined || isMemory || !failure) return new ThreadEnd(this.#endedBy ?? 'memory', path)
    return new KeeperError('E_INTERNAL', `the compiler's thread failed: ${failure.message}`, {}, { cause: failure })
  }
}

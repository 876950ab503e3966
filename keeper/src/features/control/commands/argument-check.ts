import { Worker } from 'node:worker_threads'
import type { CancelTimer, Clock } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { threadFile } from '../../../base/thread-file.js'

/**
 * Validates command arguments against the schemas that processes declared. Both are untrusted, so a worker thread
 * does it, with a timeout and a heap limit.
 */
export class ArgumentCheck {
  readonly #clock: Clock
  #worker: Worker | undefined
  /** Resolves when the thread is ready, or has exited. */
  #ready: Promise<unknown> = Promise.resolve()
  #isClosed = false
  /** Caches the last check, so that a command for a thousand processes is validated once. */
  #last: { readonly schema: string; readonly args: string; readonly answer: Promise<string | undefined> } | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Returns the validation error of the JSON `args`; undefined when they are valid or there is no schema. */
  faultOf(schema: string, args: string): Promise<string | undefined> {
    if (schema === '') return Promise.resolve(undefined)
    if (this.#last?.schema === schema && this.#last.args === args) return this.#last.answer
    // The thread takes one check at a time.
    const answer = Promise.resolve(this.#last?.answer).then(() => this.#run(schema, args))
    this.#last = { schema, args, answer }
    return answer
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#worker?.terminate()
  }

  async #run(schema: string, args: string): Promise<string | undefined> {
    if (this.#isClosed) return 'this keeper stops'
    const worker = this.#worker ?? this.#open()
    // The timeout excludes the thread's start, which is slow on a busy machine.
    await this.#ready
    return new Promise((resolve) => {
      let cancel: CancelTimer = () => {}
      const finish = (fault: string | undefined) => {
        cancel()
        worker.off('message', onMessage)
        worker.off('exit', onExit)
        resolve(fault)
      }
      const onMessage = (fault: string) => finish(fault === '' ? undefined : fault)
      const onExit = () => {
        this.#worker = undefined
        finish('the schema of its arguments takes too much memory')
      }
      cancel = this.#clock.setTimer(limits.argumentCheckMs, () => {
        this.#worker = undefined
        finish(`the schema of its arguments takes more than ${limits.argumentCheckMs} ms`)
        void worker.terminate()
      })
      worker.on('message', onMessage)
      worker.on('exit', onExit)
      worker.postMessage({ schema, args })
    })
  }

  #open(): Worker {
    const worker = new Worker(threadFile(import.meta.url, 'argument-thread'), {
      resourceLimits: { maxOldGenerationSizeMb: limits.argumentCheckHeapMegabytes },
    })
    // The `exit` event reports the failure. Without this listener an error would crash the keeper.
    worker.on('error', () => {})
    worker.unref()
    this.#worker = worker
    this.#ready = new Promise((resolve) => {
      // The thread's first message says that it is ready.
      worker.once('message', resolve)
      worker.once('exit', resolve)
    })
    return worker
  }
}

import { type CancelTimer, type Clock, systemClock } from '../../../../base/clock.js'
import { processCpuMs } from '../../../../base/cpu-time.js'
import { KeeperError } from '../../../../base/errors.js'
import { limits } from '../../../../base/limits.js'
import { formatOf } from '../formats/parse.js'
import { tooLargeRule } from '../source/read-tree.js'
import type { CompileOutput, Diagnostic, SourceFile, SourceTree } from '../types.js'
import { CompileThread, ThreadEnd } from './thread.js'

export interface CompileWorkerOptions {
  /** See `CompileOptions.labels`. */
  readonly labels?: Readonly<Record<string, string>>
  /** Where the results of a large directory are kept from one start to the next. */
  readonly cacheFile?: string
  /** Default limits.compileDeadlineMs. */
  readonly deadlineMs?: number
  /** Default limits.compileHeapMegabytes. */
  readonly heapMegabytes?: number
  readonly clock?: Clock
  /** Milliseconds of CPU that this process has used. */
  readonly cpuMs?: () => number
}

interface Job {
  readonly tree: SourceTree
  readonly resolve: (output: CompileOutput) => void
  readonly reject: (error: KeeperError) => void
}

/**
 * Runs the compiler in a worker thread with a deadline and a memory cap, so that no file or schema can block the
 * keeper. Compiles run one at a time, and share the thread's cache. If a compile exceeds a limit, the thread is ended.
 * The output then has the `code` E_COMPILE_TIMEOUT or E_TOO_LARGE, and an error diagnostic that names the file.
 * The next compile gets a new thread.
 */
export class CompileWorker {
  readonly #options: Required<Omit<CompileWorkerOptions, 'labels' | 'cacheFile'>> & CompileWorkerOptions
  readonly #queue: Job[] = []
  #thread: CompileThread | undefined
  #isBusy = false
  #isClosed = false
  #cancelIdleTimer: CancelTimer = () => {}

  constructor(options: CompileWorkerOptions = {}) {
    this.#options = {
      deadlineMs: limits.compileDeadlineMs,
      heapMegabytes: limits.compileHeapMegabytes,
      clock: systemClock,
      cpuMs: processCpuMs,
      ...options,
    }
  }

  /** Like compileTree. Rejects with E_STOPPED after `close`, and with E_INTERNAL for a bug in the compiler. */
  compile(tree: SourceTree): Promise<CompileOutput> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) return reject(stopped())
      if (isTooLarge(tree)) return resolve(refused(tree.problems, 'E_TOO_LARGE'))
      this.#queue.push({ tree, resolve, reject })
      void this.#next()
    })
  }

  /** The path of the file that is compiled at this moment, or ''. */
  get worksOn(): string {
    return this.#thread?.file?.path ?? ''
  }

  /** Ends the thread; compiles that did not end reject with E_STOPPED. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#cancelIdleTimer()
    for (const job of this.#queue.splice(0)) job.reject(stopped())
    await this.#thread?.end('closed')
  }

  async #next(): Promise<void> {
    if (this.#isBusy) return
    this.#isBusy = true
    this.#cancelIdleTimer()
    for (let job = this.#queue.shift(); job; job = this.#queue.shift()) await this.#run(job)
    this.#isBusy = false
    if (this.#thread?.isHeavy && !this.#isClosed)
      this.#cancelIdleTimer = this.#options.clock.setTimer(limits.compileRestMs, () => void this.#endIdleThread())
  }

  /** Ends the idle thread to free its memory. The next compile starts a new one. */
  async #endIdleThread(): Promise<void> {
    const thread = this.#thread
    this.#thread = undefined
    await thread?.end('closed')
  }

  async #run({ tree, resolve, reject }: Job): Promise<void> {
    const thread = this.#thread && !this.#thread.hasEnded ? this.#thread : new CompileThread(this.#options)
    this.#thread = thread
    let cancel: CancelTimer = () => {}
    try {
      // The deadline is for the compile, not for the thread to start on a busy machine.
      await thread.started
      cancel = this.#enforceDeadline(thread)
      resolve(await thread.compile(tree))
    } catch (thrown) {
      if (thrown instanceof ThreadEnd && thrown.why !== 'closed') resolve(this.#outputOf(thrown))
      else reject(thrown instanceof KeeperError ? thrown : stopped())
    } finally {
      cancel()
      if (thread.hasEnded) this.#thread = undefined
    }
  }

  /**
   * Ends the thread if it spends too long on one file. The directory as a whole has no deadline. Time counts only while
   * this process gets CPU, so that a busy machine does not cause a timeout.
   */
  #enforceDeadline(thread: CompileThread): CancelTimer {
    const { clock, cpuMs, deadlineMs } = this.#options
    let steps = thread.steps
    let last = { wall: clock.monotonic(), cpu: cpuMs() }
    let spentMs = 0
    let cancel: CancelTimer = () => {}
    const checkDeadline = () => {
      const now = { wall: clock.monotonic(), cpu: cpuMs() }
      spentMs += Math.min(now.wall - last.wall, now.cpu - last.cpu)
      last = now
      if (thread.steps !== steps) {
        steps = thread.steps
        spentMs = 0
      } else if (spentMs >= this.#deadlineOf(thread.file)) return void thread.end('deadline')
      cancel = clock.setTimer(Math.min(deadlineMs, deadlineCheckMs), checkDeadline)
    }
    checkDeadline()
    return () => cancel()
  }

  #deadlineOf(file: SourceFile | undefined): number {
    const megabytes = Math.floor((file?.bytes.length ?? 0) / 1024 ** 2)
    return this.#options.deadlineMs + megabytes * limits.compileMegabyteMs
  }

  #outputOf({ why, path, tree }: ThreadEnd): CompileOutput {
    const isTimeout = why === 'deadline'
    const file = tree.files.find((one) => one.path === path)
    const limit = isTimeout ? `${this.#deadlineOf(file)} ms` : `${this.#options.heapMegabytes} MB of memory`
    const message = `compiling it takes more than ${limit}: ${adviceFor(file, tree, isTimeout)}`
    const error: Diagnostic = {
      severity: 'error',
      rule: isTimeout ? 'limit/compile-time' : 'limit/compile-memory',
      file: path,
      message,
    }
    const code = isTimeout ? 'E_COMPILE_TIMEOUT' : 'E_TOO_LARGE'
    return refused([...tree.problems, error], code)
  }
}

const deadlineCheckMs = 100

function adviceFor(file: SourceFile | undefined, { files }: SourceTree, isTimeout: boolean): string {
  const { path = '', bytes = [] } = file ?? {}
  if (formatOf(path) === 'yaml' && bytes.length >= limits.compileHeavyBytes)
    return 'write it as JSON, which takes far less time and memory than YAML'
  const schemaPath = path.replace(/(?:\.[^./]+)?$/, '.schema.json')
  if (isTimeout && files.some((one) => one.path === schemaPath && Buffer.from(one.bytes).includes('"pattern')))
    return 'is there a catastrophic pattern in its schema?'
  return 'split it into several configs, or give it fewer overlays'
}

/** A directory that is too large is read in part only, and each reference to the rest would be an error. */
const isTooLarge = ({ problems }: SourceTree): boolean => problems.some(({ rule }) => rule === tooLargeRule)

const refused = (diagnostics: readonly Diagnostic[], code: 'E_COMPILE_TIMEOUT' | 'E_TOO_LARGE'): CompileOutput => ({
  configs: [],
  blobs: new Map(),
  diagnostics,
  ok: false,
  code,
})

const stopped = () => new KeeperError('E_STOPPED', 'the compiler is closed')

import { type CancelTimer, type Clock, systemClock } from '../../base/clock.js'
import { processCpuMs } from '../../base/cpu-time.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { formatOf } from '../formats/parse.js'
import { tooLargeRule } from '../source/read-tree.js'
import type { CompileClaim, CompileOutput, Diagnostic, SourceFile, SourceTree } from '../types.js'
import { hasRoom, type InLane, type Lane } from './lanes.js'
import { ResultCache } from './result-cache.js'
import { CompileThread, ThreadEnd } from './thread.js'

export interface CompileWorkerOptions {
  /** See `CompileOptions.labels`. */
  readonly labels?: Readonly<Record<string, string>>
  /** Default: a new cache in memory. */
  readonly cache?: ResultCache
  /** Default limits.compileDeadlineMs. */
  readonly deadlineMs?: number
  /** Default limits.compileHeapMegabytes. */
  readonly heapMegabytes?: number
  readonly clock?: Clock
  /** Milliseconds of CPU that this process has used. */
  readonly cpuMs?: () => number
}

interface Job extends InLane {
  lane: Lane
  readonly tree: SourceTree
  readonly resolve: (output: CompileOutput) => void
  readonly reject: (error: KeeperError) => void
}

/**
 * Runs the compiler in worker threads with a deadline and a memory cap, so that no file or schema can block the
 * keeper. The threads share a cache of results, and `lanes.ts` limits their number. If a compile exceeds a limit, its
 * thread is ended. The output then has the `code` E_COMPILE_TIMEOUT or E_TOO_LARGE, and an error diagnostic that names
 * the file.
 */
export class CompileWorker {
  readonly #options: Required<Omit<CompileWorkerOptions, 'labels'>> & CompileWorkerOptions
  readonly #waiting = new Set<Job>()
  readonly #running = new Map<Job, CompileThread>()
  /** The most recently used thread comes last. Each thread has the timer that ends it. */
  readonly #idle = new Map<CompileThread, CancelTimer | undefined>()
  #isClosed = false

  constructor(options: CompileWorkerOptions = {}) {
    this.#options = {
      deadlineMs: limits.compileDeadlineMs,
      heapMegabytes: limits.compileHeapMegabytes,
      clock: systemClock,
      cpuMs: processCpuMs,
      cache: new ResultCache(),
      ...options,
    }
  }

  /** Starts a thread ahead of the first compile. It keeps the process alive until that compile, or `close`. */
  prepare(): void {
    this.#idle.set(new CompileThread(this.#options), undefined)
  }

  /** Like compileTree. Rejects with E_STOPPED after `close`, and with E_INTERNAL for a bug in the compiler. */
  compile(tree: SourceTree, { source, isUrgent }: CompileClaim = {}): Promise<CompileOutput> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) return reject(stopped())
      if (isTooLarge(tree)) return resolve(refused(tree.problems, 'E_TOO_LARGE'))
      this.#waiting.add({ tree, source, lane: isUrgent ? 'urgent' : 'quick', resolve, reject })
      this.#startWaiting()
    })
  }

  /** The path of the file that the oldest running compile works on, or ''. */
  get worksOn(): string {
    const [thread] = this.#running.values()
    return thread?.file?.path ?? ''
  }

  /** Ends the threads; compiles that did not end reject with E_STOPPED. */
  async close(): Promise<void> {
    this.#isClosed = true
    for (const job of this.#waiting) job.reject(stopped())
    this.#waiting.clear()
    for (const cancel of this.#idle.values()) cancel?.()
    await Promise.all([...this.#running.values(), ...this.#idle.keys()].map((thread) => thread.end('closed')))
  }

  #startWaiting(): void {
    for (const job of this.#waiting) {
      if (!hasRoom(job, this.#running.keys())) continue
      const thread = this.#takeIdle() ?? new CompileThread(this.#options)
      this.#waiting.delete(job)
      this.#running.set(job, thread)
      void this.#run(job, thread)
    }
  }

  #takeIdle(): CompileThread | undefined {
    for (const [thread, cancel] of [...this.#idle].reverse()) {
      cancel?.()
      this.#idle.delete(thread)
      if (!thread.hasEnded) return thread
    }
    return undefined
  }

  /** One thread stays for the next compile, unless it is heavy. The others end after an idle time, to free their memory. */
  #rest(thread: CompileThread): void {
    const isSpare = (): boolean => thread.isHeavy || this.#idle.size + this.#running.size > 1
    const endIfSpare = (): void => {
      if (!isSpare()) return
      this.#idle.delete(thread)
      void thread.end('closed')
    }
    this.#idle.set(thread, undefined)
    if (isSpare()) this.#idle.set(thread, this.#options.clock.setTimer(limits.compileRestMs, endIfSpare))
  }

  async #run(job: Job, thread: CompileThread): Promise<void> {
    let cancel: CancelTimer = () => {}
    try {
      // The deadline is for the compile, not for the thread to start on a busy machine.
      await thread.started
      cancel = this.#supervise(job, thread)
      job.resolve(await thread.compile(job.tree))
    } catch (thrown) {
      this.#settle(job, thrown)
    } finally {
      cancel()
      this.#running.delete(job)
      // A long compile leaves hundreds of megabytes of garbage, and its results are in the cache.
      if (job.lane === 'long') void thread.end('closed')
      if (!thread.isEnding) this.#rest(thread)
      this.#startWaiting()
    }
  }

  #settle(job: Job, thrown: unknown): void {
    if (thrown instanceof KeeperError) job.reject(thrown)
    else if (this.#isClosed || !(thrown instanceof ThreadEnd) || thrown.why === 'closed') job.reject(stopped())
    else if (thrown.why === 'postponed') this.#waiting.add(Object.assign(job, { lane: 'long' as const }))
    else job.resolve(this.#outputOf(thrown, job.tree))
  }

  /**
   * Ends the thread if it spends too long on one file. The directory as a whole has no deadline, but a long compile
   * leaves the quick lane. Time counts only while this process gets CPU, so that a busy machine does not cause a timeout.
   */
  #supervise(job: Job, thread: CompileThread): CancelTimer {
    const { clock, cpuMs, deadlineMs } = this.#options
    let steps = thread.steps
    let last = { wall: clock.monotonic(), cpu: cpuMs() }
    let [onFileMs, onAllFilesMs] = [0, 0]
    let cancel: CancelTimer = () => {}
    const check = (): void => {
      const now = { wall: clock.monotonic(), cpu: cpuMs() }
      const spentMs = Math.min(now.wall - last.wall, now.cpu - last.cpu)
      last = now
      onFileMs = thread.steps === steps ? onFileMs + spentMs : 0
      steps = thread.steps
      if (thread.hasBegunFile) onAllFilesMs += spentMs
      if (onFileMs > 0 && onFileMs >= this.#deadlineOf(thread.file)) return void thread.end('deadline')
      if (job.lane === 'quick' && onAllFilesMs >= limits.compileQuickMs) this.#leaveQuickLane(job, thread)
      cancel = clock.setTimer(Math.min(deadlineMs, deadlineCheckMs), check)
    }
    check()
    return () => cancel()
  }

  /** If the long lane is full, the compile is aborted, and restarts when that lane has room. */
  #leaveQuickLane(job: Job, thread: CompileThread): void {
    if (!hasRoom({ ...job, lane: 'long' }, this.#running.keys())) return void thread.end('postponed')
    job.lane = 'long'
    this.#startWaiting()
  }

  #deadlineOf(file: SourceFile | undefined): number {
    const megabytes = Math.floor((file?.bytes.length ?? 0) / 1024 ** 2)
    return this.#options.deadlineMs + megabytes * limits.compileMegabyteMs
  }

  #outputOf({ why, path }: ThreadEnd, tree: SourceTree): CompileOutput {
    const isTimeout = why === 'deadline'
    const file = tree.files.find((one) => one.path === path)
    const limit = isTimeout ? `${this.#deadlineOf(file)} ms` : `${this.#options.heapMegabytes} MB of memory`
    const message = `compiling it takes more than ${limit}: ${adviceFor(file, tree, isTimeout)}`
    const rule = isTimeout ? 'limit/compile-time' : 'limit/compile-memory'
    const code = isTimeout ? 'E_COMPILE_TIMEOUT' : 'E_TOO_LARGE'
    return refused([...tree.problems, { severity: 'error', rule, file: path, message }], code)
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

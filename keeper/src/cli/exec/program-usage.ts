import { identify, peakOf, type Spent, Tree } from '@keeper/agent/programs'
import type { ProcessUsage } from '@keeper/sdk'

const LOOK_MS = 1_000

/** Measures a program and all that it started, by Linux's /proc; elsewhere nothing is known. */
export class ProgramUsage {
  readonly #pid: number
  readonly #tree: Tree
  readonly #startedMs = performance.now()
  readonly #timer: NodeJS.Timeout
  #now: Spent | undefined
  #before = { cpuSeconds: 0, atMs: performance.now() }

  constructor(pid: number) {
    this.#pid = pid
    this.#tree = new Tree(identify(pid))
    void this.#look()
    this.#timer = setInterval(() => void this.#look(), LOOK_MS)
    this.#timer.unref()
  }

  /** Since the last call; undefined where nothing is known. */
  take(): ProcessUsage | undefined {
    if (!this.#now) return undefined
    const { cpuSeconds, rssBytes } = this.#now
    const atMs = performance.now()
    const seconds = Math.max(0.001, (atMs - this.#before.atMs) / 1_000)
    const cores = Math.max(0, cpuSeconds - this.#before.cpuSeconds) / seconds
    this.#before = { cpuSeconds, atMs }
    return { cores, rssBytes, lagMs: 0 }
  }

  /** How it ended, for the timeline. */
  ended(code: number): string {
    clearInterval(this.#timer)
    const seconds = ((performance.now() - this.#startedMs) / 1_000).toFixed(1)
    const memory = this.#now ? `, with ${Math.ceil(this.#now.peakBytes / 1e6)} MB at most` : ''
    return `exit code ${code} after ${seconds} s${memory}`
  }

  async #look(): Promise<void> {
    const spent = await this.#tree.spent()
    if (spent.rssBytes > 0) this.#now = { ...spent, peakBytes: Math.max(spent.peakBytes, peakOf(this.#pid)) }
  }
}

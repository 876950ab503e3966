import { identify, type Spent, Tree } from '@keeper/agent/programs'
import type { ProcessUsage } from '@keeper/sdk'

const SAMPLE_INTERVAL_MS = 1_000

/** Measures the CPU and memory of a program and its descendants from /proc, so only on Linux. */
export class ProgramUsage {
  readonly #tree: Tree
  readonly #startedMs = performance.now()
  readonly #timer: NodeJS.Timeout
  #latest: Spent | undefined
  #before = { cpuSeconds: 0, atMs: performance.now() }

  constructor(pid: number) {
    this.#tree = new Tree(identify(pid))
    void this.#sample()
    this.#timer = setInterval(() => void this.#sample(), SAMPLE_INTERVAL_MS)
    this.#timer.unref()
  }

  /** The usage since the last call; undefined without a sample. */
  take(): ProcessUsage | undefined {
    if (!this.#latest) return undefined
    const { cpuSeconds, rssBytes } = this.#latest
    const atMs = performance.now()
    const seconds = Math.max(0.001, (atMs - this.#before.atMs) / 1_000)
    const cores = Math.max(0, cpuSeconds - this.#before.cpuSeconds) / seconds
    this.#before = { cpuSeconds, atMs }
    return { cores, rssBytes, lagMs: 0 }
  }

  /** Stops sampling, and describes the exit for the timeline. */
  ended(code: number): string {
    clearInterval(this.#timer)
    const seconds = ((performance.now() - this.#startedMs) / 1_000).toFixed(1)
    const memory = this.#latest ? `, with ${Math.ceil(this.#latest.peakBytes / 1e6)} MB at most` : ''
    return `exit code ${code} after ${seconds} s${memory}`
  }

  async #sample(): Promise<void> {
    const spent = await this.#tree.spent()
    // A sample without memory means that the program has ended, or that there is no /proc.
    if (spent.rssBytes > 0) this.#latest = spent
  }
}

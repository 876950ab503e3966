import { shownReadings } from './readings.js'
import type { Sample } from './types.js'

/** How many samples are kept as they came, and how many minutes as means. */
const RECENT = 30
const MINUTES = 55
const PER_MINUTE = 6

const fields = ['at', 'cpu', 'rssBytes', 'lagUs', 'stallUs', 'metric'] as const

/** A sample, or the mean of a minute. `at` is by the monotonic clock. */
export type Point = Readonly<Record<(typeof fields)[number], number>>

/**
 * The last hour of one process: five minutes as it came, the rest minute by minute. Each field has a list of plain numbers,
 * because an object for each point takes three times the memory.
 */
export class Series {
  newest: Sample
  /** When the newest came, by the monotonic clock. */
  at: number
  /** The name of the process' first metric. Only this metric has a history. */
  metric: string | undefined
  /** Oldest first: the minutes, then the recent samples. */
  readonly #columns: Record<keyof Point, number[]> = {
    at: [],
    cpu: [],
    rssBytes: [],
    lagUs: [],
    stallUs: [],
    metric: [],
  }
  #minutes = 0

  constructor(sample: Sample, now: number) {
    this.newest = sample
    this.at = now
    this.add(sample, now)
  }

  add(sample: Sample, now: number): void {
    this.newest = sample
    this.at = now
    this.metric ??= Object.keys(sample.metrics)[0]
    const reading = sample.metrics[this.metric ?? '']
    const point: Point = { ...sample, at: now, metric: (reading && shownReadings({ reading }).reading) ?? 0 }
    for (const field of fields) this.#columns[field].push(point[field])
    if (this.#columns.at.length - this.#minutes === RECENT + PER_MINUTE) this.#foldMinute()
  }

  /** Oldest first. */
  all(): Point[] {
    return this.#columns.at.map(
      (_, index) => Object.fromEntries(fields.map((field) => [field, this.#columns[field][index]])) as Point,
    )
  }

  /** Replaces the oldest minute of samples by its mean, and by its longest stall. */
  #foldMinute(): void {
    for (const [field, column] of Object.entries(this.#columns)) {
      const minute = column.slice(this.#minutes, this.#minutes + PER_MINUTE)
      const folded = field === 'stallUs' ? Math.max(...minute) : minute.reduce((all, value) => all + value) / PER_MINUTE
      column.splice(this.#minutes, PER_MINUTE, folded)
      if (this.#minutes === MINUTES) column.shift()
    }
    this.#minutes = Math.min(MINUTES, this.#minutes + 1)
  }
}

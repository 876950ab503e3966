import { limits } from '../../base/limits.js'
import { runtimeFields, type Sample } from '../../model/samples.js'
import { shownReadings } from './readings.js'

const MINUTE_MS = 60_000
/** Samples keep their full resolution for this long. */
const RECENT_MS = 5 * MINUTE_MS

const fields = ['at', 'cpu', 'rssBytes', 'lagUs', 'stallUs', 'metric', ...runtimeFields] as const
type Field = (typeof fields)[number]
/** A minute has the greatest of these, and the mean of the other fields. */
const peakFields: readonly Field[] = ['stallUs', 'rssBytes', ...runtimeFields]

/** A sample, or a minute of them. A `metric` that was not read is NaN. */
export type Point = Readonly<Record<Field, number>>

export interface Start {
  readonly id: string
  readonly at: number
}

/** The JSON form of a `InstanceSeries`. NaN is stored as null. */
export interface SavedSeries {
  /** Releases before 0.14.0 saved no figures of the runtime. */
  readonly columns: Readonly<Partial<Record<Field, readonly (number | null)[]>>>
  readonly minutes: number
  readonly starts: readonly Start[]
  readonly metric: string | undefined
}

/**
 * The last hour of one instance: five minutes of raw samples, the rest downsampled to minutes. Times are monotonic.
 * The storage is columnar, because an object for each point takes three times the memory.
 */
export class InstanceSeries {
  /** The name of the process's first metric. Only this metric has a history. */
  metric: string | undefined
  /** Oldest first. The last one may be older than the hour. */
  starts: readonly Start[] = []
  /** Oldest first: the minutes, then the recent samples. */
  readonly #columns = Object.fromEntries(fields.map((field): [Field, number[]] => [field, []])) as Record<
    Field,
    number[]
  >
  /** How many leading points are downsampled minutes. */
  #minutes = 0
  /** Samples in a row that had metrics, but not `metric`. */
  #misses = 0

  get length(): number {
    return this.#columns.at.length
  }

  /** Records the start of a process, unless it is recorded already. */
  started(id: string, at: number): void {
    if (this.starts.some((one) => one.id === id)) return
    const recent = this.starts.filter((one) => at - one.at <= limits.seriesMs)
    this.starts = [...recent, { id, at: Math.round(at) }].slice(-limits.seriesPointsMax)
  }

  add(sample: Sample, now: number): void {
    const times = this.#columns.at
    const point: Partial<Point> = { ...sample, at: Math.round(now), metric: this.#metricOf(sample) }
    for (const field of fields) this.#columns[field].push(point[field] ?? 0)
    while (now - (times[this.#minutes] ?? now) >= RECENT_MS + MINUTE_MS) this.#foldMinute()
    while (now - (times[0] ?? now) > limits.seriesMs || times.length > limits.seriesPointsMax) {
      for (const field of fields) this.#columns[field].shift()
      this.#minutes = Math.max(0, this.#minutes - 1)
    }
  }

  /** Oldest first. */
  all(): Point[] {
    return this.#columns.at.map(
      (_, index) => Object.fromEntries(fields.map((field) => [field, this.#columns[field][index]])) as Point,
    )
  }

  saved(): SavedSeries {
    return { columns: this.#columns, minutes: this.#minutes, starts: this.starts, metric: this.metric }
  }

  /** Prepends the points that an earlier run of the keeper saved. `shiftMs` converts them to this run's clock. */
  restore({ columns, minutes, starts, metric }: SavedSeries, shiftMs: number): void {
    const { at: times } = columns
    if (!times || Object.values(columns).some(({ length }) => length !== times.length))
      throw new Error('its columns differ')
    this.metric ??= metric
    for (const field of fields) {
      // Times are shifted. Values of a metric that is no longer the tracked one become NaN.
      const added = field === 'at' ? shiftMs : field === 'metric' && metric !== this.metric ? Number.NaN : 0
      const saved = columns[field] ?? times.map(() => 0)
      this.#columns[field] = saved.map((value) => (value ?? Number.NaN) + added).concat(this.#columns[field])
    }
    this.#minutes = minutes
    const own = this.starts
    this.starts = starts.map(({ id, at }) => ({ id, at: at + shiftMs }))
    for (const { id, at } of own) this.started(id, at)
  }

  /**
   * Returns the value of the tracked metric. If a new process misses that metric in too many samples, its first metric
   * is tracked instead, because a new version may lack the old one. Once the process has reported it, the metric stays.
   */
  #metricOf({ metrics }: Sample): number {
    const [first] = Object.keys(metrics)
    this.metric ??= first
    const isMissed = first !== undefined && !metrics[this.metric ?? ''] && !this.#hasMetricSinceStart()
    this.#misses = isMissed ? this.#misses + 1 : 0
    if (this.#misses > limits.seriesMetricMissesMax) {
      this.metric = first
      this.#columns.metric.fill(Number.NaN)
    }
    const reading = metrics[this.metric ?? '']
    return (reading && shownReadings({ reading }).reading) ?? Number.NaN
  }

  #hasMetricSinceStart(): boolean {
    const { at, metric } = this.#columns
    return (at[metric.findLastIndex((value) => !Number.isNaN(value))] ?? -Infinity) > (this.starts.at(-1)?.at ?? 0)
  }

  /** Folds the oldest minute of raw samples into one point. A restart ends it. */
  #foldMinute(): void {
    const times = this.#columns.at.slice(this.#minutes)
    const [from = 0] = times
    const until = Math.min(from + MINUTE_MS, this.starts.find(({ at }) => at > from)?.at ?? Infinity)
    const count = times.findIndex((at) => at >= until)
    for (const field of fields) {
      const column = this.#columns[field]
      const minute = column.slice(this.#minutes, this.#minutes + count).filter((value) => !Number.isNaN(value))
      const mean = minute.reduce((all, value) => all + value, 0) / minute.length
      const folded = peakFields.includes(field) ? Math.max(...minute) : mean
      column.splice(this.#minutes, count, field === 'metric' ? folded : Math.round(folded))
    }
    this.#minutes++
  }
}

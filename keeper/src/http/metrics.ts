import { Counter, collectDefaultMetrics, Gauge, type Histogram, Registry } from 'prom-client'
import { bucketsMs, type Durations } from '../base/durations.js'

export interface ScrapedMetric {
  readonly name: string
  readonly help: string
  readonly type: 'gauge' | 'counter'
  read(): number
}

/** One value for each combination of labels. */
export interface LabelledReading {
  readonly name: string
  readonly help: string
  /** Default: a gauge. */
  readonly type?: ScrapedMetric['type']
  readonly labels: readonly string[]
  readAll(): Iterable<{ readonly labels: Readonly<Record<string, string>>; readonly value: number }>
}

/** One histogram for each combination of labels. */
export interface HistogramReading {
  readonly name: string
  readonly help: string
  histograms(): readonly { readonly labels: Readonly<Record<string, string>>; readonly durations: Durations }[]
}

const NEVER_MS = 2 ** 31 - 1

/** A registry of the process's own metrics and of `readings`, which replace those of the same name. */
export function createRegistry(readings: readonly (ScrapedMetric | LabelledReading | HistogramReading)[]): Registry {
  const registry = new Registry()
  // `LoopDelays` replaces the library's monitor of the event loop, which cannot be turned off.
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: NEVER_MS })
  for (const reading of readings) {
    registry.removeSingleMetric(reading.name)
    if ('histograms' in reading) registry.registerMetric(histogramOf(reading))
    else if ('readAll' in reading) addLabelled(registry, reading)
    else addLabelled(registry, { ...reading, labels: [], readAll: () => [{ labels: {}, value: reading.read() }] })
  }
  return registry
}

/** Builds a metric that prom-client can print. Its own Histogram cannot take existing bucket counts. */
function histogramOf({ name, help, histograms }: HistogramReading): Histogram {
  const values = (): object[] =>
    histograms().flatMap(({ labels, durations }) => {
      let count = 0
      const buckets = durations.counts.map((more, at) => {
        count += more
        const le = at < bucketsMs.length ? Number(bucketsMs[at]) / 1_000 : '+Inf'
        return { metricName: `${name}_bucket`, labels: { ...labels, le }, value: count }
      })
      const sum = { metricName: `${name}_sum`, labels, value: durations.sumMs / 1_000 }
      return [...buckets, sum, { metricName: `${name}_count`, labels, value: count }]
    })
  return { name, get: () => ({ name, help, type: 'histogram', values: values() }) } as unknown as Histogram
}

function addLabelled(registry: Registry, { name, help, type, labels, readAll }: LabelledReading): void {
  const metric: Counter | Gauge = new (type === 'counter' ? Counter : Gauge)({
    name,
    help,
    labelNames: labels,
    registers: [registry],
    collect() {
      // A Counter has no `set`, so each scrape resets it and adds the total. That also drops the labels that are gone.
      metric.reset()
      for (const one of readAll()) metric.inc(one.labels, one.value)
    },
  })
}

import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client'

/** A number read when Prometheus asks. */
export interface Reading {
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
  readonly type?: Reading['type']
  readonly labels: readonly string[]
  readAll(): Iterable<{ readonly labels: Readonly<Record<string, string>>; readonly value: number }>
}

/** A registry of the process' own metrics and of `readings`. */
export function createRegistry(readings: readonly (Reading | LabelledReading)[]): Registry {
  const registry = new Registry()
  // Its default wakes an idle keeper 100 times a second.
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: 50 })
  for (const reading of readings) {
    if ('readAll' in reading) {
      addLabelled(registry, reading)
      continue
    }
    const { name, help, type, read } = reading
    if (type === 'gauge') {
      new Gauge({
        name,
        help,
        registers: [registry],
        collect() {
          this.set(read())
        },
      })
    } else {
      // A counter only knows `inc`: what it counts is kept elsewhere, so set it anew at each scrape.
      new Counter({
        name,
        help,
        registers: [registry],
        collect() {
          this.reset()
          this.inc(read())
        },
      })
    }
  }
  return registry
}

function addLabelled(registry: Registry, { name, help, type, labels, readAll }: LabelledReading): void {
  const metric: Counter | Gauge = new (type === 'counter' ? Counter : Gauge)({
    name,
    help,
    labelNames: labels,
    registers: [registry],
    collect() {
      // Combinations that are gone leave the answer.
      metric.reset()
      for (const one of readAll()) metric.inc(one.labels, one.value)
    },
  })
}

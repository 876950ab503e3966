import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry, Summary } from 'prom-client'
import { expect, test } from 'vitest'
import { silentLogger } from './logger.js'
import { reportRegistry } from './prometheus.js'
import { Metrics } from './telemetry/metrics.js'
import { VirtualRuntime } from './testing/virtual-runtime.js'

function service() {
  const registry = new Registry()
  const of = (name) => ({ name, help: name, labelNames: ['path'], registers: [registry] })
  const metrics = new Metrics(new VirtualRuntime(), silentLogger)
  const keeper = { metric: (one) => metrics.add(one.name, () => one.get()) } as never
  return { registry, of, metrics, keeper }
}

test('the program’s own metrics are reported, summed over their labels, until they are removed', async () => {
  const { registry, of, metrics, keeper } = service()
  collectDefaultMetrics({ register: registry })
  const [open, requests] = [new Gauge(of('open')), new Counter(of('requests_total'))]
  const seconds = new Histogram({ ...of('seconds'), buckets: [1] })
  new Summary(of('sizes')).observe(1)
  const remove = reportRegistry(keeper, registry)
  const work = () => {
    for (const path of ['a', 'b']) {
      open.inc({ path })
      requests.inc({ path })
      seconds.observe({ path }, 0.5)
    }
    return metrics.read()
  }
  await work()
  const buckets = [
    [1, 2],
    [null, 0],
  ]
  expect(await work()).toEqual({
    open: { value: 4 },
    requests_total: { rate: expect.any(Number) },
    seconds: { buckets },
  })
  remove()
  expect(await work()).toEqual({})
})

test('a registry with too many metrics is refused with their names, and a refusal reports none', async () => {
  const { registry, of, metrics, keeper } = service()
  for (let at = 0; at < 17; at++) new Gauge(of(`g${at}`)).set(at)
  new Summary(of('sizes')).observe(1)
  expect(() => reportRegistry(keeper, registry)).toThrow(/17 metrics to report.*at most 16: name those.*g0, g1/)
  expect(() => reportRegistry(keeper, registry, ['g1', 'g99'])).toThrow('no metric "g99"')
  expect(() => reportRegistry(keeper, registry, ['g1', 'sizes'])).toThrow('use a histogram')
  reportRegistry(keeper, registry, ['g3'])
  expect(await metrics.read()).toEqual({ g3: { value: 3 } })
})

test('a counter does not count twice when the registry adds its default labels', async () => {
  const { registry, of, metrics, keeper } = service()
  registry.setDefaultLabels({ app: 'shop' })
  new Counter(of('requests_total')).inc({ path: 'a' }, 1_000)
  reportRegistry(keeper, registry)
  await metrics.read()
  await registry.getMetricsAsJSON()
  expect(await metrics.read()).toEqual({ requests_total: { rate: 0 } })
})

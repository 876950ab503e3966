import { Counter, Histogram, Summary } from 'prom-client'
import { expect, test } from 'vitest'
import { VirtualRuntime } from '../testing/virtual-runtime.js'
import { Metrics } from './metrics.js'

function metrics() {
  const runtime = new VirtualRuntime()
  const warnings = []
  const log = { info() {}, warn: (_, text) => warnings.push(text) }
  return { runtime, warnings, all: new Metrics(runtime, log) }
}
const counter = (read) => () => ({ type: 'counter', values: read().map((value) => ({ value, labels: {} })) })

test('a number is told as it is, a counter by its rate over all labels, also after it began anew', async () => {
  const { runtime, all } = metrics()
  let sums = [10, 20]
  all.add('open', () => 7)
  all.add(
    'requests',
    counter(() => sums),
  )
  expect(await all.read()).toEqual({ open: { value: 7 } })
  sums = [30, 40]
  await runtime.advance(10_000)
  expect(await all.read()).toEqual({ open: { value: 7 }, requests: { rate: 4 } })
  sums = [5, 0]
  await runtime.advance(10_000)
  expect(await all.read()).toMatchObject({ requests: { rate: 0.5 } })
})

test('a histogram is told by how many fell into each bucket since the last sample', async () => {
  const { all } = metrics()
  let counts = [1, 3, 3]
  const bounds = ['0.1', '0.5', '+Inf']
  const values = () => counts.map((value, at) => ({ value, labels: { le: bounds[at] } }))
  all.add('seconds', () => ({ type: 'histogram', values: values() }))
  await all.read()
  counts = [2, 6, 8]
  expect((await all.read()).seconds).toEqual({
    buckets: [
      [0.1, 1],
      [0.5, 2],
      [null, 2],
    ],
  })
})

test('metrics that fail, hang or give no number are left out within one timeout', async () => {
  const { runtime, all } = metrics()
  all.add('throws', () => {
    throw new Error('no')
  })
  all.add('text', () => 'many')
  all.add('hangs', () => new Promise(() => {}))
  all.add('hangs_too', () => new Promise(() => {}))
  all.add('sound', () => 1)
  const reading = all.read()
  await runtime.advance(1_000)
  expect(await reading).toEqual({ sound: { value: 1 } })
  expect(() => all.add('bad name', () => 1)).toThrow(expect.objectContaining({ code: 'E_INVALID_ARGUMENT' }))
})

test('a gauge that is not finite keeps its value', async () => {
  const { all } = metrics()
  all.add('nan', () => Number.NaN)
  all.add('infinite', () => ({ type: 'gauge', values: [{ value: 1 }, { value: Infinity }] }))
  expect(await all.read()).toEqual({ nan: { value: Number.NaN }, infinite: { value: Infinity } })
})

test('a counter that was NaN once has the right rate afterwards', async () => {
  const { runtime, all } = metrics()
  const sums = [10, Number.NaN, 50]
  all.add(
    'requests',
    counter(() => [sums.shift()]),
  )
  const readings = []
  while (sums.length > 0) {
    readings.push(await all.read())
    await runtime.advance(10_000)
  }
  expect(readings).toEqual([{}, {}, { requests: { rate: 2 } }])
})

test('a histogram of prom-client counts a large observation under infinity, and survives NaN', async () => {
  const { all } = metrics()
  const histogram = new Histogram({ name: 'ms', help: 'ms', buckets: [10], registers: [] })
  all.add('ms', () => histogram.get())
  await all.read()
  histogram.observe(7_000)
  expect(() => histogram.observe(Number.NaN)).toThrow(TypeError)
  expect((await all.read()).ms).toEqual({
    buckets: [
      [10, 0],
      [null, 1],
    ],
  })
})

test('an async metric of a million series is left out and rests', async () => {
  const { warnings, all } = metrics()
  let reads = 0
  all.add('large', async () => ({ type: 'gauge', values: new Array(1e6).fill({ value: ++reads }) }))
  expect([await all.read(), await all.read(), reads, warnings.length]).toEqual([{}, {}, 1, 1])
})

test('a metric rests only after three slow readings in a row, and comes back with the right rate', async () => {
  const { runtime, warnings, all } = metrics()
  const tookMs = [50, 0, 50, 50, 0, 50, 50, 50]
  all.add(
    'requests',
    counter(() => {
      const sum = runtime.monotonicMs()
      runtime.block(tookMs.shift() ?? 0)
      return [sum]
    }),
  )
  const rates = []
  for (let at = 0; at < 40; at++) {
    rates.push(Math.round((await all.read()).requests?.rate ?? 0))
    await runtime.advance(10_000)
  }
  expect(rates).toEqual([0, ...Array(7).fill(1_000), ...Array(29).fill(0), ...Array(3).fill(1_000)])
  expect(warnings).toHaveLength(1)
})

test.each([
  ['counter', Counter, 'inc', ({ rate }) => rate],
  ['histogram', Histogram, 'observe', ({ buckets }) => buckets.reduce((sum, [, count]) => sum + count, 0)],
])('each series of a %s has its own increase', async (_, Kind, verb, totalOf) => {
  const { runtime, all } = metrics()
  const metric = new Kind({ name: 'm', help: 'm', labelNames: ['room'], registers: [] })
  all.add('m', () => metric.get())
  const after = async (removed, added) => {
    for (const room of removed) metric.remove({ room })
    for (const room of added) metric[verb]({ room }, 1)
    await runtime.advance(1_000)
    return totalOf((await all.read()).m)
  }
  await all.read()
  expect(await after('', ''), 'no series').toBe(0)
  expect(await after('', 'aaabbbccc'), 'new series').toBe(9)
  expect(await after('a', 'b'), 'one is deleted').toBe(1)
  expect(await after('b', 'bccccc'), 'one is reset while the sum grows').toBe(6)
  expect(await after('', 'aaaa'), 'one returns with its total').toBe(1)
  expect(await after('abc', ''), 'all are deleted').toBe(0)
})

test('a summary is left out, and the log says so once', async () => {
  const { all, warnings } = metrics()
  const summary = new Summary({ name: 'm', help: 'm', registers: [] })
  all.add('m', () => summary.get())
  expect([await all.read(), await all.read()]).toEqual([{}, {}])
  expect(warnings).toEqual([expect.stringContaining('use a histogram')])
})

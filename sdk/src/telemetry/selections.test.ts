import { Counter, Gauge, Histogram, Registry, Summary } from 'prom-client'
import { describe, expect, test } from 'vitest'
import { reportRegistry } from '../prometheus.js'
import { VirtualRuntime } from '../testing/virtual-runtime.js'
import { Selections } from './selections.js'

const matcher = ([label, operator, value]) => ({
  label,
  value,
  isRegex: operator.endsWith('~'),
  isNegated: operator.startsWith('!'),
})

/** Reads one selector again and again. */
function select(use, source, metric, ...matchers) {
  const selections = new Selections(new VirtualRuntime())
  if (source instanceof Registry)
    reportRegistry({ metricsText: (read) => selections.readFrom(read) } as never, source, [])
  else selections.readFrom(() => source)
  selections.assigned({ sampled: [], counted: [], [use]: [{ text: 'it', metric, matchers: matchers.map(matcher) }] })
  return async () => (await selections.read(use)).it
}
const total = (...args) => select('counted', ...args)()

const TEXT = `# HELP req_total Requests, as in req_total{a="b"} 9
# TYPE req_total counter
req_total{path="/a",status="200"} 1e3
req_total{path="/a",status="500"} 20 1700000000000
req_total{path="x\\",status=\\"500}",status="404",} 4
req_total_other{status="500"} 7
req_created{status="500"} 1.7e9
broken line{
# TYPE open gauge
open{status="1"} 3
`

const OPEN_METRICS = `# TYPE req counter
req_total{status="500"} 20.0 # {trace_id="a} 3"} 1.0 1.7e9
req_created{status="500"} 1.7e9
# EOF
`

describe('a total', () => {
  test.each([
    [[], 1_024],
    [[['status', '=~', '5..']], 20],
    [[['status', '=', '503']], 0],
    [[['path', '!~', '.*']], 0],
    [[['status', '!~', '2..|404']], 20],
    [
      [
        ['status', '!=', '200'],
        ['path', '=', '/a'],
      ],
      20,
    ],
    [[['path', '=', 'x",status="500}']], 4],
  ])('of the series with %j is %d', async (matchers, value) => {
    expect(await total(TEXT, 'req_total', ...matchers)).toEqual({ value })
    expect(await total(TEXT.replaceAll('\n', '\r\n'), 'req_total', ...matchers)).toEqual({ value })
  })

  test.each(['200', '2xx'])('of failures is 0 while all requests have the status %s', async (status) => {
    expect(await total(`req_total{code="${status}"} 9`, 'req_total', ['code', '=~', '5..'])).toEqual({ value: 0 })
  })

  test.each(['req', 'req_total'])('is read from OpenMetrics as %s', async (name) => {
    expect(await total(OPEN_METRICS, name, ['status', '=', '500'])).toEqual({ value: 20 })
  })

  test.each([
    ['a missing metric', TEXT, 'requests_total', [], 'no metric requests_total'],
    ['a misspelled label', TEXT, 'req_total', [['code', '=', '500']], 'no label code, only: path, status'],
    ['the end of a label’s name', TEXT, 'req_total', [['tus', '=', '500']], 'no label tus'],
    ['a misspelled value', TEXT, 'req_total', [['path', '=', '/b']], 'has path="/b": correct the value'],
    ['a class of statuses', TEXT, 'req_total', [['status', '=', '5xx']], 'status="5xx" selects no server error'],
    [
      'a status among classes',
      'req_total{status="2xx"} 1',
      'req_total',
      [['status', '=', '500']],
      'those are status=~',
    ],
    ['the beginning of a status', TEXT, 'req_total', [['status', '=~', '5']], 'status=~"5" selects no'],
    ['a wildcard of a shell', TEXT, 'req_total', [['status', '=~', '5*']], 'status=~"5*" selects no'],
    ['a slip beside a status', TEXT, 'req_total', [['status', '=~', '5xx|429']], 'selects no server error'],
    ['all but the failures', TEXT, 'req_total', [['status', '!~', '5..']], 'status!~"5.." selects no'],
    ['a number that is no status', 'req_total{port="443"} 1', 'req_total', [['port', '=', '444']], 'no series'],
    ['a gauge', TEXT, 'open', [], 'open is a gauge, not a counter'],
    ['a line without a number', 'req_total{a="b"}\n', 'req_total', [], 'not in Prometheus'],
    ['a line that is cut', 'req_total{a="b', 'req_total', [], 'not in Prometheus'],
    ['too many series', 'req_total 1\n'.repeat(100_001), 'req_total', [], 'more than 100000 series'],
  ])('of %s is a fault that says so', async (_, text, name, matchers, fault) => {
    expect(await total(text, name, ...matchers)).toEqual({ fault: expect.stringContaining(fault) })
  })

  test('stops a regular expression that would take for ever', async () => {
    const read = select('counted', `req_total{path="${'a'.repeat(60)}"} 1`, 'req_total', ['path', '=~', '(a+)+b'])
    for (let time = 0; time < 100; time++)
      expect(await read()).toEqual({ fault: expect.stringContaining('simplify it') })
  })

  test('equals the sum of random series that prom-client has printed', async () => {
    let seed = 1
    const below = (limit) => {
      seed = (seed * 48_271) % 2_147_483_647
      return seed % limit
    }
    const pieces = ['"', '\\', '\n', '}', '{', ',', '=', 'b="', ' ', '#', 'n', '房']
    const word = () => Array.from({ length: 1 + below(4) }, () => pieces[below(pieces.length)]).join('')
    for (let round = 0; round < 200; round++) {
      const registry = new Registry()
      const counter = new Counter({ name: 'req_total', help: word(), labelNames: ['a', 'b'], registers: [registry] })
      const words = [word(), word(), word()]
      for (let at = 0; at < 8; at++) counter.inc({ a: words[below(3)], b: words[at % 3] }, below(100))
      const wanted = (await counter.get()).values.filter(({ labels }) => labels.b === words[0])
      const value = wanted.reduce((sum, one) => sum + one.value, 0)
      expect(await total(await registry.metrics(), 'req_total', ['b', '=', words[0]])).toEqual({ value })
    }
  })
})

describe.each([Registry.PROMETHEUS_CONTENT_TYPE, Registry.OPENMETRICS_CONTENT_TYPE])('a registry for %s', (type) => {
  const open = () => {
    const registry = new Registry(type)
    registry.setDefaultLabels({ app: 'shop' })
    return { registry, of: (name) => ({ name, help: name, labelNames: ['route'], registers: [registry] }) }
  }

  test('gives the totals of counters, histograms and summaries, and runs no other collector', async () => {
    const { registry, of } = open()
    new Counter(of('req_total')).inc({ route: 'a' }, 3)
    new Histogram(of('seconds')).observe({ route: 'a' }, 1)
    new Summary(of('sizes')).observe({ route: 'a' }, 1)
    new Gauge({ ...of('other'), collect: () => expect.unreachable() })
    expect(await total(registry, 'req_total', ['app', '=', 'shop'])).toEqual({ value: 3 })
    expect(await total(registry, 'seconds_count', ['route', '=', 'a'])).toEqual({ value: 1 })
    expect(await total(registry, 'sizes_count')).toEqual({ value: 1 })
    expect(await total(registry, 'seconds')).toEqual({ fault: 'seconds is a histogram: write seconds_count' })
  })

  test('gives `expect` the buckets and the gauges of the selected series', async () => {
    const { registry, of } = open()
    const seconds = new Histogram({ ...of('seconds'), buckets: [1] })
    new Gauge(of('open')).set({ route: 'a' }, 7)
    const read = select('sampled', registry, 'seconds', ['route', '=', 'a'])
    for (const route of ['a', 'b']) seconds.observe({ route }, 9)
    expect(await read()).toBeUndefined()
    for (const route of ['a', 'b']) seconds.observe({ route }, 0.5)
    expect(await read()).toEqual({
      buckets: [
        [1, 1],
        [null, 0],
      ],
    })
    expect(await select('sampled', registry, 'seconds', ['route', '=', 'c'])()).toHaveProperty('fault')
    expect(await select('sampled', registry, 'open', ['route', '=', 'a'])()).toEqual({ value: 7 })
    expect(await select('sampled', registry, 'open', ['route', '=', 'b'])()).toEqual({
      fault: expect.stringContaining('no series of open has route="b"'),
    })
  })
})

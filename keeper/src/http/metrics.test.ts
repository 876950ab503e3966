import { expect, test } from 'vitest'
import { Durations } from '../base/durations.js'
import { createRegistry } from './metrics.js'

test('a histogram has cumulative buckets from 1 ms to 8.192 s, each with its upper bound', async () => {
  const durations = new Durations()
  durations.observe(0)
  durations.observe(2, 10)
  durations.observe(8_192)
  durations.observe(9_788)
  const reading = { name: 'a_seconds', help: 'A.', histograms: () => [{ labels: { method: 'Kv.Txn' }, durations }] }
  const lines = (await createRegistry([reading]).getSingleMetricAsString('a_seconds')).split('\n')
  expect(lines).toHaveLength(2 + 15 + 2)
  expect([...lines.slice(1, 4), ...lines.slice(-5)]).toEqual([
    '# TYPE a_seconds histogram',
    'a_seconds_bucket{method="Kv.Txn",le="0.001"} 1',
    'a_seconds_bucket{method="Kv.Txn",le="0.002"} 11',
    'a_seconds_bucket{method="Kv.Txn",le="4.096"} 11',
    'a_seconds_bucket{method="Kv.Txn",le="8.192"} 12',
    'a_seconds_bucket{method="Kv.Txn",le="+Inf"} 13',
    'a_seconds_sum{method="Kv.Txn"} 18',
    'a_seconds_count{method="Kv.Txn"} 13',
  ])
})

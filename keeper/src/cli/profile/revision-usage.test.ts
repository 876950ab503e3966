import { expect, test } from 'vitest'
import { RevisionUsage } from './revision-usage.js'

/** Revisions 44, 43 and so on, each with its CPU and its request time. */
function history(...rows) {
  const revisions = rows.map(([cpu, seconds], at) => ({
    revision: String(44 - at),
    cpu,
    lagUs: 1_000,
    rssBytes: '100000000',
    histograms: ['request_seconds'],
    metricsJson: JSON.stringify({ a: 1, b: 0, c: 1, request_seconds: seconds }),
  }))
  return new RevisionUsage({ revisions, versions: [], unreachableMembers: [] })
}

test.each([
  ['more CPU', history([280, 0.01], [300, 0.01], [120, 0.01]), 'r42'],
  ['slower requests', history([100, 0.05], [100, 0.05], [100, 0.005]), 'r42'],
  ['no difference', history([9, 0.01], [3, 0.01], [2, 0.01]), 'r43'],
])('history with %s since r43 ends with the right rollback', (_, usage, back) => {
  expect(usage.linesBelow('push/room', ['44', '43', '42']).at(-1)).toContain(`keeper rollback push/room --to ${back} `)
})

test('the metric that changed has the first column, and a histogram shows its p99', () => {
  const usage = history([100, 0.05], [100, 0.005])
  expect([usage.head[3], usage.cells('44')[3], usage.cells('7')[3]]).toEqual(['request_seconds p99', '≤ 50 ms', '-'])
})

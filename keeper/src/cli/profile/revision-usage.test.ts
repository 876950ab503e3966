import { expect, test } from 'vitest'
import { RevisionUsage } from './revision-usage.js'

/** Revisions 44, 43 and so on, each with its CPU and its request time. */
function history(...rows) {
  const revisions = rows.map(([cpu, seconds, more], at) => ({
    revision: String(44 - at),
    cpu,
    lagUs: 1_000,
    rssBytes: '100000000',
    histograms: ['request_seconds'],
    metricsJson: JSON.stringify({ a: 1, b: 0, c: 1, request_seconds: seconds }),
    ...more,
  }))
  return new RevisionUsage({ revisions, versions: [], unreachableMembers: [] })
}

const entries = (action = 'apply') =>
  ['44', '43', '42'].map((revision, at) => ({ revision, hash: revision, action: at === 0 ? action : 'apply' }))

test.each([
  ['used less CPU, but far more memory', history([100, 0.01], [20, 0.01, { rssBytes: '900000000' }]), 'apply'],
  [
    'leaked the memory that is still held',
    history([9, 0.01, { rssBytes: '900000000' }], [9, 0.01, { rssGrowthBytes: 8e8 }]),
    'apply',
  ],
  ['was undone', history([100, 0.01], [20, 0.01]), 'undo'],
  ['never ran long enough for figures', history([100, 0.01]), 'apply'],
])('history suggests no rollback to a revision that %s', (_, usage, action) => {
  expect(usage.linesBelow('push/room', entries(action))).toEqual([])
})

test.each([
  ['more CPU', history([280, 0.01], [300, 0.01], [120, 0.01]), 'r42'],
  ['slower requests', history([100, 0.05], [100, 0.05], [100, 0.005]), 'r42'],
  ['no difference', history([9, 0.01], [3, 0.01], [2, 0.01]), 'r43'],
])('history with %s since r43 ends with the right rollback', (_, usage, back) => {
  expect(usage.linesBelow('push/room', entries()).at(-1)).toContain(`keeper rollback push/room --to ${back} `)
})

test.each([{ reverted: true }, { verdict: { state: 'bad' } }])(
  'history never suggests a cheap revision with %o',
  (mark) => {
    const marked = entries().map((entry, at) => (at === 1 ? { ...entry, ...mark } : entry))
    expect(history([100, 0.01], [20, 0.01]).linesBelow('push/room', marked)).toEqual([])
  },
)

test('the metric that changed has the first column, and a histogram shows its p99', () => {
  const usage = history([100, 0.05], [100, 0.005])
  expect([usage.head[3], usage.cells('44')[3], usage.cells('7')[3]]).toEqual(['request_seconds p99', '≤ 50 ms', '-'])
})

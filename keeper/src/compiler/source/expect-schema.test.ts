import { expect, test } from 'vitest'
import { diagnosticsOf } from '../testing/effective.js'

const check = (bounds) => diagnosticsOf({ '_keeper/roles/push/room.yaml': `expect: { latency_ms: ${bounds} }` })

test.each(['{ below: 200ms }', '{ max: 200 }', '{ p99: 200 }', '200', '{}'])('%s gets the right form', (bounds) => {
  expect(check(bounds)[0]).toContain('write METRIC: { below: 200 }')
})

test('bounds that no value can meet are refused', () => {
  expect(check('{ below: 10, above: 20 }')).toEqual([expect.stringContaining('no value is above 20 and below 10')])
  expect(check('{ below: 20, above: 10 }')).toEqual([])
})

const checkRole = (role) => diagnosticsOf({ '_keeper/roles/push/room.json': JSON.stringify(role) })

test.each([
  'requests_total{status=~"5.."}',
  "requests_total{ status != '200', path !~ `/health\\w*`, }",
  'http:requests{code=~"5\\\\d\\\\d|(?i:error)"}',
])('%s is a selector for `errors` and `expect`', (selector) => {
  expect(checkRole({ errors: { failed: selector, all: 'all' }, expect: { [selector]: { below: 1 } } })).toEqual([])
})

test.each([
  ['rate(requests_total[5m])', 'no function'],
  ['requests_total{status=500}', 'expected a metric'],
  ['requests_total{status=~"5.."} > 0', 'expected a metric'],
  ['requests_total{status="5.."}', 'write =~ for ='],
  ['requests_total{code!="OK|Canceled"}', 'write !~ for !='],
  ['{status="500"}', 'expected a metric'],
  ['requests_total{"a.b"="500"}', 'expected a metric'],
  ['requests_total{status=~"5\\d\\d"}', 'write the backslash twice'],
  ['requests_total{status=~"(5"}', 'Unterminated group'],
  ['requests_total{status=~"(?!2).*"}', 'no look-arounds'],
])('%s is refused in `errors` and `expect`', (selector, why) => {
  expect(checkRole({ errors: { failed: selector, all: 'all' } })).toEqual([expect.stringContaining(why)])
  expect(checkRole({ expect: { [selector]: { below: 1 } } })).toEqual([expect.stringContaining(why)])
})

test('`errors` needs two different selectors, and `deploy.metrics` a port that an agent checks', () => {
  expect(checkRole({ errors: { failed: 'a' } })).toEqual([expect.stringContaining('all')])
  expect(checkRole({ errors: { failed: 'a', all: 'a' } })).toEqual([expect.stringContaining('add a matcher')])
  const deploy = { command: ['web'], ports: { http: 9000 } }
  expect(checkRole({ deploy: { ...deploy, metrics: 'http/stats' } })).toEqual([expect.stringContaining('add up: http')])
  expect(checkRole({ deploy: { ...deploy, up: 'http', metrics: 'admin' } })).toEqual([
    expect.stringContaining('no port'),
  ])
})

test.each(['errors: { failed: a{status=~"5.."}, all: a }', 'expect: { a{route="/"}: { below: 1 } }'])(
  'a selector in flow style gets one error that says to quote it: %s',
  (text) => {
    expect(diagnosticsOf({ '_keeper/roles/push/room.yaml': text })).toEqual([
      expect.stringContaining('in single quotes'),
    ])
  },
)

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

import { expect, test } from 'vitest'
import { Totals } from './totals.js'

test('a selector that returns does not count what happened while it was away', () => {
  const totals = new Totals()
  totals.add(1, [{ name: 'failed', value: 10 }])
  totals.restart()
  expect(totals.add(1, [{ name: 'failed', value: 500 }])).toEqual([{ name: 'failed', value: 0 }])
  expect(totals.add(1, [{ name: 'failed', value: 503 }])).toEqual([{ name: 'failed', value: 3 }])
})

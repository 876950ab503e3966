import { expect, test } from 'vitest'
import { errorReadingOf } from './request-counts.js'

test('a sample has only the requests since the sample before', () => {
  const periods = [50, 50, 50, 1].map((failed, at) => ({
    fromMs: at * 5_000,
    toMs: (at + 1) * 5_000,
    failed,
    all: 100,
  }))
  expect(errorReadingOf({ requests: { periods }, samples: { at: 10_001 } })).toEqual({ errors: { value: 0.01 } })
})

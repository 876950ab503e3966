import { expect, test } from 'vitest'
import { Pace } from './pace.js'

const sizes = { bytesMin: 1_000, bytesMax: 10_000 }

/** The size of the next step after each of five. */
const stepsOf = (pace: Pace, msOf: (bytes: number) => number): number[] =>
  Array.from({ length: 5 }, () => {
    pace.took(pace.bytes, msOf(pace.bytes))
    return pace.bytes
  })

test('steps grow to their limit if only the distance takes time', () => {
  expect(stepsOf(new Pace(sizes), () => 200)).toEqual([2_000, 4_000, 8_000, 10_000, 10_000])
})

test('steps stay small on a slow link, and shrink when a link becomes slow', () => {
  const pace = new Pace(sizes)
  expect(stepsOf(pace, (bytes) => bytes)).toEqual(Array(5).fill(1_000))
  stepsOf(pace, () => 0)
  expect(stepsOf(pace, (bytes) => bytes)).toEqual(Array(5).fill(1_000))
})

test('one quick step shows that the peer is near, whatever later ones take', () => {
  const pace = new Pace({ ...sizes, nearMs: 40 })
  pace.took(pace.bytes, 39)
  expect(stepsOf(pace, () => 100)).toEqual(Array(5).fill(1_000))
})

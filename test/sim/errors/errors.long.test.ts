import { expect, test } from 'vitest'
import { seededRandom } from '../../../keeper/src/base/testing/seeded-random.js'
import { bases, rates, shapes, wentBackAfterMs } from './world.js'

test.each(Object.entries(shapes))('under 0.5 % of good changes go back: %s', (_, shape) => {
  const random = seededRandom(1)
  const worlds = rates.flatMap((rate) => bases.map((base) => ({ ...shape, rate, base, rise: 0, isRough: false })))
  const runs = worlds.flatMap((world) =>
    Array.from({ length: shape.steps.length > 1 ? 5 : 50 }, () => wentBackAfterMs(world, random)),
  )
  expect(runs.filter((ms) => ms !== undefined).length / runs.length).toBeLessThan(0.005)
})

test.each(Object.entries(shapes))('a tenth of 50 requests a second is seen in time: %s', (_, shape) => {
  const random = seededRandom(1)
  const world = { ...shape, rate: 50, base: 0, rise: 0.1, isRough: false }
  const times = Array.from({ length: 100 }, () => wentBackAfterMs(world, random) ?? Infinity)
  // A canary among ten has only 5 of those requests.
  const withinMs = shape.steps[0] / shape.steps.at(-1) > 0.1 ? 25_000 : 60_000
  expect(times.filter((ms) => ms <= withinMs).length).toBeGreaterThanOrEqual(95)
})

import { expect, test } from 'vitest'
import { cases } from './ailments.js'
import { AilingWorld } from './world.js'

// `npm run sim:ailing` runs all cases.
test.each([
  ['disk-50ms', 'leader'],
  ['disk-2s', 'leader'],
  ['disk-hung', 'follower'],
  ['paused', 'follower'],
  ['deaf', 'follower'],
  ['starved', 'leader'],
  ['clock-ahead', 'leader'],
  ['all-disks-350ms', 'leader'],
] as const)('%s at the %s reaches no service', async (ailment, victim) => {
  const { failure, figures } = await new AilingWorld({
    seed: 1 + cases.findIndex((one) => one.ailment === ailment && one.victim === victim),
  }).run()
  expect(failure).toBeUndefined()
  expect(figures.drains).toBeGreaterThan(0)
})
